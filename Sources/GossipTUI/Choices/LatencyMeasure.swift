/// The quantity that the latency histogram shows.
enum LatencyMeasure: String, CaseIterable, Hashable {
    /// The time until a node has a value, with a sample for each node.
    case delivery
    /// The time until the last node has a value.
    case lastNode = "last-node"
    /// Maelstrom's stable latency, an estimate from reads.
    case stable

    /// Descriptions for a title, longest first.
    var descriptions: [String] {
        switch self {
        case .delivery: ["time until a node has the value", "time to each node", "each node"]
        case .lastNode: ["time to the last node", "last node"]
        case .stable: ["stable, as Maelstrom measures it", "stable (Maelstrom)", "stable"]
        }
    }

    /// The heading of the maximum, which fits the narrowest pane.
    var maximumHeading: String {
        self == .stable ? "max stable latency (Maelstrom)" : "max time to the last node"
    }
}
