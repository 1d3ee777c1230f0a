/// The panes of the main screen.
enum PaneKind: CaseIterable, Hashable {
    case cluster
    case values
    case latency
    case traffic
    /// The verdict on the challenges, or on real nodes.
    case challenge
    /// A few statistics in large type.
    case statistics
    /// The events of the minimal failing run.
    case minimalRun
    /// The table of the topologies tried.
    case topologies
    case messages
    /// The selected node.
    case node
    /// The matrix of who considers whom alive.
    case membership
    /// The path of the followed value.
    case value
    /// Messages per node.
    case load
    case tradeOff
    case log

    /// The panes that the keys 1 to 6 show, with their names after `:tab`.
    static let shortcuts: [(name: String, pane: PaneKind)] = [
        ("flight", .messages), ("node", .node), ("value", .value), ("load", .load),
        ("trade", .tradeOff), ("log", .log),
    ]

    /// The view that opens when the user asks for this pane.
    var view: ViewKind {
        switch self {
        case .cluster, .statistics, .minimalRun: .map
        case .messages: .messages
        case .values, .node, .membership, .load: .nodes
        case .latency, .traffic, .challenge, .topologies, .value, .tradeOff: .statistics
        case .log: .log
        }
    }
}
