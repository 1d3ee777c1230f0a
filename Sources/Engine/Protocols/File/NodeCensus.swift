/// The numbers that the live nodes of a protocol file have recorded, and their marks, at one
/// instant.
struct NodeCensus: Sendable {
    /// The statistics of one recorded number over the nodes that have it.
    struct Summary: Sendable {
        let name: String
        private(set) var count = 0
        private(set) var mean = 0.0
        private(set) var range = 0.0...0.0
        private var squares = 0.0

        init(_ name: String) { self.name = name }

        /// The variance of the nodes as a whole population.
        var variance: Double { max(0, squares) / Double(max(1, count)) }

        /// Adds a node's number. Welford's method stays exact when the nodes nearly agree.
        mutating func add(_ number: Double) {
            range =
                count == 0
                ? number...number : min(number, range.lowerBound)...max(number, range.upperBound)
            count += 1
            let distance = number - mean
            mean += distance / Double(count)
            squares += distance * (number - mean)
        }

        /// The values of `ProtocolMetric.statistics`.
        var values: [Double?] {
            [Double(count)]
                + [mean, variance, range.lowerBound, range.upperBound].map { count > 0 ? $0 : nil }
        }
    }

    let instant: Instant
    /// The recorded numbers by name, including those in the file's code that no node has.
    private(set) var summaries: [Summary]
    /// The number of nodes with each mark, by character.
    private(set) var marks: [ProtocolChart.Part] = []
    let inFlightCount: Int
    /// True if the nodes have an `on_stop`, and the run has no end.
    let missesStop: Bool

    init(_ cluster: MonitoredCluster) {
        (instant, inFlightCount) = (cluster.now, cluster.inFlightCount)
        let declarations = cluster.broadcastProtocol.traits.file?.declarations
        missesStop = declarations?.stops == true && !cluster.hasTimeLimit
        summaries = (declarations?.records ?? []).map(
            Summary.init)
        for (id, node) in cluster.liveNodes(running: FileNode.self)
        where !cluster.lateRestarts.contains(id) {
            for (name, number) in node.records {
                let place = summaries.firstIndex { $0.name >= name } ?? summaries.count
                if place == summaries.count || summaries[place].name != name {
                    summaries.insert(Summary(name), at: place)
                }
                summaries[place].add(number)
            }
            guard let symbol = node.mark else { continue }
            let place = marks.firstIndex { $0.symbol >= symbol } ?? marks.count
            if place == marks.count || marks[place].symbol != symbol {
                marks.insert(ProtocolChart.Part(symbol: symbol), at: place)
            }
            marks[place].count += 1
        }
    }

    /// The statistics of the number called `name`; nil if no node has it.
    subscript(name: String) -> Summary? { summaries.first { $0.name == name && $0.count > 0 } }

    var metrics: ProtocolMetricValues {
        let recorded = summaries.flatMap { zip(ProtocolMetric.statistics(of: $0.name), $0.values) }
        return ProtocolMetricValues(
            recorded + marks.map { (.nodes(marked: $0.symbol), Double($0.count)) })
    }
}
