/// The name of a view of the main screen, such as `map` or `statistics`. A view is one arrangement
/// of panes, and Tab moves to the next view.
///
/// This is not an enum, so that each view can declare its own name in an extension.
struct ViewKind: Hashable, CustomStringConvertible {
    /// The name in the row of views, and after `--view` and `:view`.
    let rawValue: String

    init(named name: String) { rawValue = name }

    var description: String { rawValue }
}
