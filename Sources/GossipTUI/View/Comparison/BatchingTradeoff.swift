import Drawing
import Engine
import Formats
import Text

/// The wordings of a `ChangeSummary` about a change of the batch interval.
///
/// Batching is a trade-off: values that wait for a batch share a message, but arrive later.
struct BatchingTradeoff {
    private let comparison: Comparison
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
        comparison.change.difference.changesSeveralSettings
    }

    /// The title that only states the present interval, for use while no saving is known.
    var title: String {
        guard interval > .zero else { return "no batches" }

        // Poisson batches leave at random times, and the interval is only their mean gap.
        let about = broadcastProtocol.hasPoissonBatches ? "about " : ""
        return "batches \(about)every \(interval.spaced)"
    }

    /// The titles that name the gain and the price of the change.
    var tradeTitles: [String] {
        let trade = waitsLonger ? "fewer messages, but slower" : "more messages, but faster"
        let subject = waitsLonger ? "batches" : interval > .zero ? "shorter" : "no batches"
        return ["\(subject): \(trade)", trade]
    }

    // MARK: Messages

    var messageEffectWordings: [String] {
        if interval == .zero {
            return ["Each value needs messages of its own.", "No values share a message."]
        }
        if intervals.baseline == .zero {
            return ["Values wait at each hop to share messages.", "Values wait to share messages."]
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

    /// Returns the sentence that says how long a value waits for a batch, for use while no table
    /// shows the latencies.
    func waitWordings(startsWithInReturn: Bool) -> [String] {
        let wait =
            broadcastProtocol.hasPoissonBatches
            ? "\(interval.spaced) on average" : "up to \(interval.spaced)"
        let clause =
            interval > .zero
            ? "a value waits \(waitsLonger ? "" : "only ")\(wait) at each hop"
            : "no value waits for a batch"
        if startsWithInReturn { return ["In return, \(clause)."] }
        return ["\(clause.withCapitalInitial)."]
    }

    /// The remark for the case that the side with the longer interval was no slower than the other
    /// side; otherwise empty.
    var luckRemark: [String] {
        guard !hasOtherChanges, !didUnbatchingChangeLoad,
            let maxima = comparison.expectedMaxima(measure, in: snapshot)?.map({
                $0.inMilliseconds.rounded()
            }),
            maxima[sideWithLongerInterval] <= maxima[sideWithLongerInterval.opposite]
        else { return [] }

        let fact = "The \(maxima[sideWithLongerInterval].withNoDecimals) ms is luck"
        let longer = intervals[sideWithLongerInterval].spaced
        return [
            "\(fact): \(longer) batches usually make values slower.",
            "\(fact): batches add delay.",
        ]
    }
}
