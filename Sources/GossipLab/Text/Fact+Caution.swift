import Engine
import Formats
import Text

extension Fact {
    /// Creates the caution that the model is unreliable for one of `scenarios`; nil if it is not.
    init?(limitOfModelIn scenarios: [Scenario]) {
        let limits = scenarios.lazy.compactMap {
            $0.broadcastProtocol.traits.wording.valueSizeCaveat?($0.workload.valueSize)
        }
        guard let limit = limits.first else { return nil }
        self.init("caution", limit)
    }

    /// Creates the caution that batches arrive just as the receivers' timers tick in one of
    /// `scenarios`; nil if they do in none.
    init?(arrivalsAtTicksIn scenarios: [Scenario]) {
        guard let (latency, interval) = scenarios.lazy.compactMap(\.timesOfArrivalsAtTicks).first
        else { return nil }
        self.init(
            "caution",
            "the latency of \(latency.spaced.nonBreaking) is a multiple of the batch interval of "
                + "\(interval.spaced.nonBreaking), so batches arrive just as the timers tick: real "
                + "nodes may wait up to an interval longer at each hop")
    }

    /// Creates the caution that values arrived only after the run had ended its faults; nil if none
    /// did.
    init?(forcedHealingIn report: RunReport) {
        guard let (instant, count) = report.forcedHealing else { return nil }
        let time = "at \(instant.sinceStart.inSeconds.compactText) s".nonBreaking
        self.init(
            "caution",
            "\(count.groupedWithNoun("value")) reached all nodes only after the run had ended the faults, "
                + time)
    }

    /// Creates that caution for a series of runs.
    init?(forcedHealingIn outcomes: [RunOutcome]) {
        let count = outcomes.count(where: \.neededForcedHealing)
        guard count > 0 else { return nil }
        self.init(
            "caution",
            "in \(count) of \(outcomes.count.groupedWithNoun("run")), values reached all nodes only after "
                + "the run had ended the faults")
    }

    /// Creates the caution that the `metrics` of a protocol file were read after the time limit had
    /// ended the faults; nil if they were not, or if there are none.
    private init?(endOfFaultsIn scenario: Scenario, metrics: ProtocolMetricValues?) {
        guard scenario.protocolFile != nil, metrics?.entries.isEmpty == false,
            let limit = PlannedRun(scenario).forcedEndOfFaults
        else { return nil }
        let end = (scenario.script?.end?.sinceStart ?? limit + scenario.recovery).inSeconds
            .compactText
        let reading =
            scenario.recovery == .zero
            ? "nodes that were down until then do not count"
            : "the recorded numbers and marks were read at \(end) s"
        let option = "'--do end@\(end)s'".nonBreaking
        self.init(
            "caution",
            "all faults had ended by the time limit of \(limit.inSeconds.compactText) s, and \(reading): "
                + "to keep the faults, end the run with \(option) in place of a time limit")
    }

    /// Creates that caution for the first of `series` that needs it.
    init?(endOfFaultsIn series: [RunSeries]) {
        let cautions = series.lazy.compactMap {
            Fact(endOfFaultsIn: $0.scenario, metrics: $0.outcomes.first?.protocolMetrics)
        }
        guard let caution = cautions.first else { return nil }
        self = caution
    }
}

extension Scenario {
    /// The latency and the batch interval, if a fraction of a millisecond decides whether a node
    /// forwards a value with this tick or with the next; otherwise nil.
    fileprivate var timesOfArrivalsAtTicks: (latency: TimeSpan, interval: TimeSpan)? {
        let spreading = broadcastProtocol
        let forwards = !spreading.rule.sendsToAll && nodeCount > 2
        guard forwards, spreading.batchClock == .synchronous, spreading.batching != .eager,
            let interval = spreading.batchTimerInterval, let latency = network.constantLatency,
            latency > .zero, latency.microseconds.isMultiple(of: interval.microseconds)
        else { return nil }
        return (latency, interval)
    }
}

extension Fact {
    /// The advice for a split brain.
    static let rejoinAdvice = Fact(
        "advice",
        "memberlist never contacts a dead node again: add " + "'--rejoin-interval 30s'".nonBreaking)
}
