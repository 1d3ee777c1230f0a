/// The name of a view of the main screen. Each view declares its own.
struct ViewKind: Hashable, CustomStringConvertible {
    /// The name in the row of views, and after `--view` and `:view`.
    let rawValue: String

    init(named name: String) { rawValue = name }

    var description: String { rawValue }
}
