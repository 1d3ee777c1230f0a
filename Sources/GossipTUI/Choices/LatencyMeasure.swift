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

    /// Returns the headings of the maximum, longest first. `origin` is the name of the node at
    /// which all values began; nil if there are several.
    func maximumHeadings(from origin: String?) -> [String] {
        let heading =
            self == .stable ? "max stable latency (Maelstrom)" : "max time to the last node"
        guard let origin else { return [heading] }
        let short = self == .stable ? "stable latency" : "time to the last node"
        return [heading, short].map { "\($0), from \(origin)" } + ["max time from \(origin)"]
    }
}
