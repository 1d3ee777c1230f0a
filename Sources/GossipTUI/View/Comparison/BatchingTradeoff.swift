import Drawing
import Engine
import Formats
import Text

/// The sentences of a `ChangeSummary` about a change of the batch interval. Each comes in several
/// lengths, longest first.
///
/// Batching is a trade-off: values that wait for a batch share a message, but arrive later. The
/// `baseline` side has the old interval, and the `changed` side the present one.
struct BatchingTradeoff {
    private let comparison: Comparison
    /// The kind of latency that the sentences report.
    private let measure: LatencyMeasure
    @Indirect private var snapshot: ClusterSnapshot
    private let batchings: Pair<Batching>

    init(_ comparison: Comparison, measure: LatencyMeasure, snapshot: ClusterSnapshot) {
        self.comparison = comparison
        self.measure = measure
        self.snapshot = snapshot
        batchings = comparison.change.difference.scenarios.map(\.broadcastProtocol.batching)
    }

    private var broadcastProtocol: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    /// The batch intervals; zero for no batches.
    private var intervals: Pair<TimeSpan> { batchings.map { $0.interval ?? .zero } }
    /// The present interval.
    private var interval: TimeSpan { intervals.changed }

    private var waitsLonger: Bool { intervals.changed > intervals.baseline }
    /// The side with the longer interval.
    var sideWithLongerInterval: ComparisonSide { waitsLonger ? .changed : .baseline }
    var hasUnbatchedSide: Bool { intervals[sideWithLongerInterval.opposite] == .zero }

    /// True if switching batching off has changed the load too, so that the sides cannot show what
    /// batches save.
    ///
    /// This happens with clients that pause after each spread. They send several values at a time
    /// while batching is on, and single values once it is off.
    var didUnbatchingChangeLoad: Bool {
        let isBatchingOff = interval == .zero
        return isBatchingOff && snapshot.scenario.workload.pauseAfterSpread != nil
    }

    /// True if other settings have changed too, so that a difference between the sides cannot be
    /// put down to the batches.
    var hasOtherChanges: Bool {
        comparison.change.difference.sideLabels.changed.differsInSeveralSettings
    }

    /// The title that only states the present interval, for use while no saving is known.
    var title: String {
        guard interval > .zero else { return "no batches" }

        // Poisson batches leave at random times, and the interval is only their mean gap.
        let about = broadcastProtocol.hasPoissonBatches ? "about " : ""
        return "batches \(about)every \(interval.spaced)"
    }

    // MARK: Messages

    /// The effect of the change on the number of messages.
    var messageEffectWordings: [String] {
        if interval == .zero {
            return ["Each value needs messages of its own.", "No values share a message."]
        }
        if intervals.baseline == .zero {
            return ["Values that wait together share a message.", "Values wait to share messages."]
        }
        return waitsLonger
            ? [
                "A longer wait puts more values into each message.",
                "More values share a message.",
            ]
            : [
                "A shorter wait puts fewer values into each message.",
                "Fewer values share a message.",
            ]
    }

    /// The reason why the longer interval has saved nothing.
    var noSavingWordings: [String] {
        guard !batchings.both.contains(where: \.sendsEmpty) else {
            return [
                "These nodes send a batch even if it is empty, which costs messages too.",
                "Empty batches cost messages.",
            ]
        }
        return [
            "A longer wait saves messages only if more values arrive during it.",
            "Values are too rare to batch.",
        ]
    }

    // MARK: Time

    /// Returns the effect on the latency: the two sides' maximum latencies once they are known, and
    /// until then the wait at each hop. If the longer interval was no slower, calls that luck.
    func latencyEffectWordings(startsWithInReturn: Bool) -> [String] {
        let clauses: [String]
        if let maxima {
            let isLongerIntervalSlower =
                maxima[sideWithLongerInterval] > maxima[sideWithLongerInterval.opposite]
            guard isLongerIntervalSlower else {
                return luckRemark(on: maxima[sideWithLongerInterval])
            }
            clauses = measuredLatencyClauses(maxima.map(\.wholeMilliseconds))
        } else {
            clauses = waitAtEachHopClauses
        }

        if startsWithInReturn { return clauses.map { "In return, \($0)." } }
        return clauses.map { $0.prefix(1).uppercased() + "\($0.dropFirst())." }
    }

    /// The sides' maximum latencies, rounded to whole milliseconds. Nil until both are known, and
    /// nil if they would not show the effect of the batches.
    private var maxima: Pair<TimeSpan>? {
        guard let sides = comparison.measuredSides, !hasOtherChanges, !didUnbatchingChangeLoad
        else { return nil }

        // A side is *disturbed* if some delivery will be late, or will never happen.
        guard !sides.isDisturbed, let maxima = sides.maxima(measure, in: snapshot) else {
            return nil
        }
        return maxima.map { .milliseconds(Int64($0.inMilliseconds.rounded())) }
    }

    /// Returns the clauses that compare the maxima, whose `times` are in milliseconds.
    private func measuredLatencyClauses(_ times: Pair<String>) -> [String] {
        let time = "\(times.changed) ms"

        // The stable latency is the time for which the clients' reads have missed a value.
        if measure == .stable {
            return [
                "a read can miss a value for up to \(time) instead of \(times.baseline)",
                "reads lag up to \(time), not \(times.baseline)",
            ]
        }
        return [
            "the slowest value needs \(time) to reach every node, instead of \(times.baseline)",
            "the slowest value needs \(time) instead of \(times.baseline)",
            "the slowest value needs \(time), not \(times.baseline)",
        ]
    }

    /// The clauses that say how long a value waits for a batch.
    private var waitAtEachHopClauses: [String] {
        guard interval > .zero else { return ["no value waits for a batch"] }
        let wait =
            broadcastProtocol.hasPoissonBatches
            ? "\(interval.spaced) on average" : "up to \(interval.spaced)"
        return ["a value waits \(waitsLonger ? "" : "only ")\(wait) at each hop"]
    }

    /// Returns the remark for the case that the side with the longer interval was no slower than
    /// the other side. `maximum` is its maximum latency.
    private func luckRemark(on maximum: TimeSpan) -> [String] {
        let fact = "The \(maximum.wholeMilliseconds) ms is luck"
        let longer = intervals[sideWithLongerInterval].spaced
        return [
            "\(fact): \(longer) batches usually make values slower.",
            "\(fact): batches add delay.",
        ]
    }
}
