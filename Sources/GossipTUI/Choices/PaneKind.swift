/// The name of a pane of the main screen. Each view declares its own panes, and its layout may also
/// place those of other views.
struct PaneKind: Hashable {
    /// The name before the pane's summary line.
    let name: String
    /// The view that opens when the user asks for this pane.
    let view: ViewKind

    init(_ name: String, in view: ViewKind) {
        self.name = name
        self.view = view
    }

    /// The panes that the keys 1 to 6 show, with their names after `:tab`.
    static let shortcuts: [(name: String, pane: PaneKind)] = [
        ("flight", .messages), ("node", .node), ("value", .value), ("load", .load),
        ("trade", .tradeOff), ("log", .log),
    ]
}
