/// The numbers (`self.record`) and the marks (`self.mark`) of the live nodes of a protocol file, at
/// one instant.
struct NodeCensus: Sendable {
    /// The statistics of one recorded number over the nodes that have it.
    struct Summary: Sendable {
        let name: String
        private(set) var count = 0
        private(set) var mean = 0.0
        private(set) var range = 0.0...0.0
        /// The sum of the squared distances from the mean.
        private var squares = 0.0

        init(_ name: String) { self.name = name }

        /// The population variance, which divides by the count; 0 if no node has the number.
        var variance: Double { max(0, squares) / Double(max(1, count)) }

        mutating func add(_ number: Double) {
            if count == 0 {
                range = number...number
            } else {
                range = min(number, range.lowerBound)...max(number, range.upperBound)
            }
            count += 1

            // This is Welford's method. Unlike a plain sum of squares, it does not lose the
            // variance to rounding when the nodes' numbers are nearly equal.
            let distance = number - mean
            mean += distance / Double(count)
            squares += distance * (number - mean)
        }

        /// The count, mean, variance, minimum and maximum, as `ProtocolMetric.statistics` lists
        /// them. All but the count are nil if no node has the number.
        var values: [Double?] {
            [Double(count)]
                + [mean, variance, range.lowerBound, range.upperBound].map { count > 0 ? $0 : nil }
        }
    }

    let instant: Instant
    /// A summary for each name of a number, in order. A name that the file's code mentions has
    /// a summary even if no node has recorded it.
    private(set) var summaries: [Summary]
    /// The number of nodes with each mark, sorted by the mark's character.
    private(set) var marks: [ProtocolChart.Part] = []
    let inFlightCount: Int
    /// True if the file has `on_stop`, a handler for the end of the run, but there is no time
    /// limit. The monitor points that out to the user.
    let stopHandlerLacksTimeLimit: Bool

    init(_ cluster: MonitoredCluster) {
        instant = cluster.now
        inFlightCount = cluster.inFlightCount
        let declarations = cluster.broadcastProtocol.traits.file?.declarations
        let hasStopHandler = declarations?.handlesStopEvent ?? false
        stopHandlerLacksTimeLimit = hasStopHandler && !cluster.hasTimeLimit
        summaries = (declarations?.recordNames ?? []).map(Summary.init)

        for (id, node) in cluster.liveNodes(running: FileNode.self) {
            // Leave out a node that was down until the end of the run, and was restarted only so
            // that clients could read its values.
            if cluster.nodesDownUntilFinalReads.contains(id) { continue }

            for (name, number) in node.records { add(number, named: name) }
            if let symbol = node.mark { addNode(marked: symbol) }
        }
    }

    private mutating func add(_ number: Double, named name: String) {
        let place = summaries.firstIndex { $0.name >= name } ?? summaries.count
        if place == summaries.count || summaries[place].name != name {
            summaries.insert(Summary(name), at: place)
        }
        summaries[place].add(number)
    }

    private mutating func addNode(marked symbol: Unicode.Scalar) {
        let place = marks.firstIndex { $0.symbol >= symbol } ?? marks.count
        if place == marks.count || marks[place].symbol != symbol {
            marks.insert(ProtocolChart.Part(symbol: symbol), at: place)
        }
        marks[place].count += 1
    }

    /// The statistics of the number called `name`; nil if no node has it.
    subscript(name: String) -> Summary? { summaries.first { $0.name == name && $0.count > 0 } }

    var metrics: ProtocolMetricValues {
        let recorded = summaries.flatMap { zip(ProtocolMetric.statistics(of: $0.name), $0.values) }
        return ProtocolMetricValues(
            recorded + marks.map { (.nodes(marked: $0.symbol), Double($0.count)) })
    }
}
