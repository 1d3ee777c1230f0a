import Drawing
import Engine
import Text

/// The numbers in the table of a race: a row for each metric, with an entry for each cluster. A
/// *side* is the index of a cluster.
extension RaceTable {
    /// Values that differ by at most this share are equal: the quantiles are no more exact.
    private static let tieTolerance = 0.01

    /// The latencies are quantiles: 0.5 is the median, and 1 the maximum.
    private static let medianLatency = Metric.latency(0.5)
    static let maxLatency = Metric.latency(1)
    /// The median and the maximum of the latencies that are estimated from the clients' reads.
    private static let stableLatencies: [Metric] = [.stableLatency(0.5), .stableLatency(1)]

    /// The metrics that a small table keeps.
    private static let mainMetrics: [Metric] = [
        medianLatency, maxLatency, .missing, .messagesPerOperation,
    ]

    /// One metric for all clusters, with nil for a missing measurement. Lower is better.
    struct Row {
        let title: String
        let values: [Double?]
        var hasDecimals = false
        /// False if no value should be marked as better.
        var marksBest = true
        /// True if the row is kept in a small table.
        var isMain = false

        /// True if the metric was measured in all clusters.
        var isComparable: Bool { !values.contains(nil) }

        /// The sides with the lowest value; empty if all are equal, if a value is missing, or if
        /// `marksBest` is false.
        var bestSides: [Int] {
            let known = values.compactMap(\.self)
            guard marksBest, isComparable, let lowest = known.min() else { return [] }
            let sides = known.indices.filter {
                known[$0] - lowest <= RaceTable.tieTolerance * known[$0]
            }
            return sides.count == known.count ? [] : sides
        }
    }

    /// The rows of a table that has room for all of them.
    var allRows: [Row] {
        let latencies = ([Self.medianLatency, Self.maxLatency] + Self.stableLatencies).map(row)
        let costs = [row(.messagesPerOperation), messagesPerValueRow, row(.redundantShare)]

        // A cluster looks fast and cheap if its broadcasts reach few nodes. So if any cluster
        // lacks values, only the row of missing values gets a tick.
        let areAllComplete = sidesWithAllValues.count >= names.count
        func markedIfComplete(_ row: Row) -> Row {
            var row = row
            row.marksBest = areAllComplete
            return row
        }
        var rows = latencies.map(markedIfComplete)
        rows.append(row(.missing))
        return rows + costs.map(markedIfComplete)
    }

    /// The row of messages per value. A cluster has no entry until some value has finished
    /// spreading, because the cost is too low before that.
    private var messagesPerValueRow: Row {
        Row(
            title: Metric.messagesPerValue.heading,
            values: snapshots.map { $0.valueOnceSpread(.messagesPerValue) }, hasDecimals: true)
    }

    func row(_ metric: Metric) -> Row {
        Row(
            title: metric.heading, values: values(of: metric), hasDecimals: metric.unit == .number,
            isMain: Self.mainMetrics.contains(metric))
    }

    /// Returns a metric of each cluster as the table shows it; nil where it was not measured.
    func values(of metric: Metric) -> [Double?] {
        snapshots.map { snapshot in
            guard let value = snapshot[metric] else { return nil }
            if metric.isTime { return withoutJitter(milliseconds: value, of: metric, in: snapshot) }
            // The factor turns a share into percent, and is 1 for other metrics.
            return value * metric.displayFactor
        }
    }

    /// Rounds a time that is close to a whole number of hops. Messages arrive slightly early or
    /// late, so six hops of 100 ms may take 599 ms in one cluster and 603 ms in another, which
    /// would suggest a winner where there is none.
    private func withoutJitter(
        milliseconds: Double, of metric: Metric, in snapshot: ClusterSnapshot
    )
        -> Double
    {
        // After a fault, the time may be that of a repair, which is no whole number of hops.
        guard !snapshot.disturbances.hasFaults else { return milliseconds }

        let measured = TimeSpan.microseconds(Int64((milliseconds * 1_000).rounded()))
        let rounded = snapshot.scenario.timeWithoutJitter(measured).inMilliseconds

        // A stable latency ends at a client's read, which can come at any time. So 599 ms may be
        // its true value, and it is only rounded down.
        let isMeasuredByReads = Self.stableLatencies.contains(metric)
        return isMeasuredByReads ? min(milliseconds, rounded) : rounded
    }

    /// The sides of the clusters in which no broadcast value is missing.
    var sidesWithAllValues: [Int] {
        snapshots.indices.filter { snapshots[$0].missingValues.isEmpty }
    }
}
