import Engine
import Formats
import Text

/// The `caution` lines of a report, which warn that a result may not mean what it seems to:
///
///     caution      3 values reached all nodes only after the run had ended the faults, at 20 s
///
/// A `Fact` is such a line: a name, and the text beside it. Text that is `nonBreaking` is never
/// wrapped. Each initializer returns nil if its caution does not apply.
extension Fact {
    /// The advice for a *split brain*: the two sides of a network partition have declared each
    /// other dead, and stay apart after it has healed.
    static let rejoinAdvice = Fact(
        "advice",
        "memberlist never contacts a dead node again: add " + "'--rejoin-interval 30s'".nonBreaking)

    // MARK: Limits of the model

    /// Creates the caution that the simulation of a protocol is unreliable for values as large as
    /// those in one of `scenarios`. The protocol supplies the words.
    init?(limitOfModelIn scenarios: [Scenario]) {
        let caveats = scenarios.lazy.compactMap { scenario in
            scenario.broadcastProtocol.traits.wording.valueSizeCaveat?(scenario.workload.valueSize)
        }
        guard let caveat = caveats.first else { return nil }
        self.init("caution", caveat)
    }

    /// Creates the caution that batches arrive just as the receivers' timers tick in one of
    /// `scenarios`. A *batch* is the values that a node collects, and sends at its next tick.
    init?(arrivalsAtTicksIn scenarios: [Scenario]) {
        guard let timing = scenarios.lazy.compactMap(\.timingOfArrivalsAtTicks).first else {
            return nil
        }

        let latency = timing.latency.spaced.nonBreaking
        let interval = timing.batchInterval.spaced.nonBreaking
        self.init(
            "caution",
            "the latency of \(latency) is a multiple of the batch interval of \(interval), so "
                + "batches arrive just as the timers tick: real nodes may wait up to an interval "
                + "longer at each hop")
    }

    // MARK: Faults that the run itself has ended

    /// Creates the caution that values arrived only after the run had ended its faults. A run
    /// does that at its time limit, which is called *forced healing*.
    init?(forcedHealingIn report: RunReport) {
        guard let healing = report.forcedHealing else { return nil }

        let values = healing.valueCount.groupedWithNoun("value")
        let time = "at \(healing.instant.sinceStart.inSeconds.compactText) s".nonBreaking
        self.init(
            "caution",
            "\(values) reached all nodes only after the run had ended the faults, \(time)")
    }

    /// Creates the caution that in some runs of a series, values arrived only after the run had
    /// ended its faults.
    init?(forcedHealingIn outcomes: [RunOutcome]) {
        let healedCount = outcomes.count(where: \.neededForcedHealing)
        guard healedCount > 0 else { return nil }

        let runs = "\(healedCount) of \(outcomes.count.groupedWithNoun("run"))"
        self.init(
            "caution",
            "in \(runs), values reached all nodes only after the run had ended the faults")
    }

    /// Creates the caution that the metrics of a *protocol file*, a user's protocol in Python, were
    /// read after the time limit had ended the faults. A series is the runs of one scenario, and
    /// the caution describes the first series to which it applies.
    init?(endOfFaultsIn allSeries: [RunSeries]) {
        let cautions = allSeries.lazy.compactMap { series in
            Fact(endOfFaultsIn: series.scenario, metrics: series.outcomes.first?.protocolMetrics)
        }
        guard let caution = cautions.first else { return nil }
        self = caution
    }

    /// A run ends all faults at its time limit, and then goes on for the recovery period. The
    /// `metrics` of a protocol file, the numbers and marks that its nodes have recorded, are read
    /// only after that. So they may not show the faults:
    ///
    ///     all faults had ended by the time limit of 20 s, and the recorded numbers and marks were
    ///     read at 30 s: to keep the faults, end the run with '--do end@30s' in place of a time
    ///     limit
    private init?(endOfFaultsIn scenario: Scenario, metrics: ProtocolMetricValues?) {
        guard scenario.protocolFile != nil, let metrics, !metrics.entries.isEmpty else {
            return nil
        }
        guard let timeLimit = PlannedRun(scenario).forcedEndOfFaults else { return nil }

        // A command such as `--do end@30s` overrides the regular end.
        let commandedEnd = scenario.script?.end?.sinceStart
        let endOfRun = commandedEnd ?? (timeLimit + scenario.recovery)
        let endSeconds = endOfRun.inSeconds.compactText
        let limitSeconds = timeLimit.inSeconds.compactText

        // Without a recovery period, the caution is about the nodes that were down instead.
        let isReadAtTimeLimit = scenario.recovery == .zero
        let consequence =
            isReadAtTimeLimit
            ? "nodes that were down until then do not count"
            : "the recorded numbers and marks were read at \(endSeconds) s"
        let option = "'--do end@\(endSeconds)s'".nonBreaking
        self.init(
            "caution",
            "all faults had ended by the time limit of \(limitSeconds) s, and \(consequence): "
                + "to keep the faults, end the run with \(option) in place of a time limit")
    }
}

/// The two times that decide when a batch arrives, relative to the receiver's timer.
private struct BatchTiming {
    let latency: TimeSpan
    let batchInterval: TimeSpan
}

extension Scenario {
    /// The latency and the batch interval, if batches arrive just as the timers tick; otherwise
    /// nil. A fraction of a millisecond then decides whether a node forwards a value with this tick
    /// or with the next.
    fileprivate var timingOfArrivalsAtTicks: BatchTiming? {
        // No node forwards a value if its origin sends it to all, or if there are only two nodes.
        let forwardsValues = !broadcastProtocol.rule.sendsToAll && nodeCount > 2
        guard forwardsValues else { return nil }

        let sendsAtOnce = broadcastProtocol.batching == .eager
        if sendsAtOnce { return nil }

        let allTimersTickTogether = broadcastProtocol.batchClock == .synchronous
        guard allTimersTickTogether, let interval = broadcastProtocol.batchTimerInterval else {
            return nil
        }

        guard let latency = network.constantLatency, latency > .zero else { return nil }
        guard latency.microseconds.isMultiple(of: interval.microseconds) else { return nil }
        return BatchTiming(latency: latency, batchInterval: interval)
    }
}
