/// The quantity that the latency histogram shows.
enum LatencyMeasure: String, CaseIterable, Hashable {
    /// The time until a node has a value, with a sample for each node.
    case delivery
    /// The time until the last node has a value.
    case lastNode = "last-node"
    /// The time after which no read misses a value, which is Maelstrom's estimate.
    case stable

    /// The wordings for a title.
    var descriptions: [String] {
        switch self {
        case .delivery: ["time until a node has the value", "time to each node", "each node"]
        case .lastNode: ["time to the last node", "last node"]
        case .stable: ["stable, as Maelstrom measures it", "stable (Maelstrom)", "stable"]
        }
    }

    /// Returns the headings for the largest latency, longest first. `origin` is the name of the
    /// node at which all values began; nil if there are several.
    func maximumHeadings(fromOrigin origin: String?) -> [String] {
        let long: String
        let short: String
        switch self {
        case .delivery, .lastNode:
            // Once a value is complete, its slowest delivery is the one to the last node, so these
            // share a heading.
            long = "max time to the last node"
            short = "time to the last node"
        case .stable:
            long = "max stable latency (Maelstrom)"
            short = "stable latency"
        }

        guard let origin else { return [long] }
        return ["\(long), from \(origin)", "\(short), from \(origin)", "max time from \(origin)"]
    }
}
