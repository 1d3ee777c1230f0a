import Drawing
import Engine
import Formats
import Text

/// The sentences about a change of the batch interval. Each comes in several lengths, longest
/// first.
struct BatchingTrade {
    private let change: LatestChange.Comparison
    private let measure: LatencyMeasure
    @Indirect private var snapshot: ClusterSnapshot
    /// The batch intervals without and with the change; zero for no batches.
    private let oldInterval: TimeSpan
    private let interval: TimeSpan

    init(_ change: LatestChange.Comparison, measure: LatencyMeasure, snapshot: ClusterSnapshot) {
        self.change = change
        self.measure = measure
        self.snapshot = snapshot
        oldInterval = change.baseline.broadcastProtocol.batching.interval ?? .zero
        interval = snapshot.scenario.broadcastProtocol.batching.interval ?? .zero
    }

    private var spreading: BroadcastProtocol { snapshot.scenario.broadcastProtocol }

    var waitsLonger: Bool { interval > oldInterval }
    var hasUnbatchedSide: Bool { min(interval, oldInterval) == .zero }

    /// True if switching batches off has also ended the load. Clients that wait for each value send
    /// bursts only while the nodes batch, so their values no longer show what batches had done.
    var hasLoadEnded: Bool { snapshot.scenario.workload.rest != nil && interval == .zero }

    /// True if other settings have changed too, so that the batches alone explain nothing.
    var hasOtherChanges: Bool {
        SettingName.pair(change.baseline, snapshot.scenario)[0].isCombination
    }

    /// The title while no saving is known.
    var title: String {
        guard interval > .zero else { return "no batches" }
        return "batches \(spreading.hasPoissonBatches ? "about " : "")every \(interval.spaced)"
    }

    // MARK: Messages

    /// The effect of the change on the number of messages.
    var gain: [String] {
        if interval == .zero {
            return ["Each value needs messages of its own.", "No values share a message."]
        }
        if oldInterval == .zero {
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
    var lackOfGain: [String] {
        let batchings = [change.baseline.broadcastProtocol.batching, spreading.batching]
        guard !batchings.contains(where: \.sendsEmpty) else {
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

    /// Returns the effect on the latency: the maxima of the histograms once they are known, and
    /// until then the wait at each hop. `followsGain` is true if the previous sentence is the gain.
    func price(followsGain: Bool) -> [String] {
        let clauses: [String]
        if let (old, new) = maxima {
            let agreesWithIntervals = old != new && (new > old) == waitsLonger
            guard agreesWithIntervals else { return luck(of: waitsLonger ? new : old) }
            clauses = measuredPrice(new.wholeMilliseconds, insteadOf: old.wholeMilliseconds)
        } else {
            clauses = waitAtEachHop
        }
        return clauses.map { clause in
            followsGain
                ? "In return, \(clause)." : clause.prefix(1).uppercased() + "\(clause.dropFirst())."
        }
    }

    /// The maxima in whole milliseconds; nil until both are known, and if they are not the effect
    /// of the batches.
    private var maxima: (old: TimeSpan, new: TimeSpan)? {
        guard let sides = change.sides, !hasOtherChanges, !hasLoadEnded,
            !sides.both.contains(where: \.backlog.isDisturbed)
        else { return nil }

        let times = sides.maxima(measure, in: snapshot).map { time in
            TimeSpan.milliseconds(Int64(time.inMilliseconds.rounded()))
        }
        return times.count == 2 ? (times[0], times[1]) : nil
    }

    private func measuredPrice(_ new: String, insteadOf old: String) -> [String] {
        guard measure != .stable else {
            return [
                "a read can miss a value for up to \(new) ms instead of \(old)",
                "reads lag up to \(new) ms, not \(old)",
            ]
        }
        return [
            "the slowest value needs \(new) ms to reach every node, instead of \(old)",
            "the slowest value needs \(new) ms instead of \(old)",
            "the slowest value needs \(new) ms, not \(old)",
        ]
    }

    private var waitAtEachHop: [String] {
        guard interval > .zero else { return ["no value waits for a batch"] }
        let wait =
            spreading.hasPoissonBatches
            ? "\(interval.spaced) on average" : "up to \(interval.spaced)"
        return ["a value waits \(waitsLonger ? "" : "only ")\(wait) at each hop"]
    }

    /// Returns the remark on the `maximum` of the longer interval, if that is not the higher one.
    private func luck(of maximum: TimeSpan) -> [String] {
        let fact = "The \(maximum.wholeMilliseconds) ms is luck"
        let longer = max(interval, oldInterval).spaced
        return [
            "\(fact): \(longer) batches usually make values slower.",
            "\(fact): batches add delay.",
        ]
    }
}
