/// The views of the main screen, in the order of their row.
enum ViewKind: String, CaseIterable, Hashable {
    case map
    case messages
    case nodes
    case statistics
    case log

    /// The pane that has priority unless the user asks for another.
    var mainPane: PaneKind {
        switch self {
        case .map: .cluster
        case .messages: .messages
        case .nodes: .values
        case .statistics: .latency
        case .log: .log
        }
    }
}
