/// The identity of a pane, which is one part of the main screen, such as the log.
///
/// This is not an enum, so that each view can declare its own panes, such as `.log`, in an
/// extension. A view may also show the panes of other views.
struct PaneKind: Hashable {
    /// The label in front of the line that summarizes the pane.
    let name: String
    /// The view that opens when the user asks for this pane.
    let view: ViewKind

    init(_ name: String, in view: ViewKind) {
        self.name = name
        self.view = view
    }

    /// The panes that the keys 1 to 6 show, each with its name in the command `:tab NAME`.
    static let shortcuts: [(name: String, pane: PaneKind)] = [
        ("flight", .messages), ("node", .node), ("value", .value), ("load", .load),
        ("trade", .tradeOff), ("log", .log),
    ]
}
