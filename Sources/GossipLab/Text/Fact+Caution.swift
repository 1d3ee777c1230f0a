import Engine
import Formats
import Text

extension Fact {
    /// Creates the caution that the model is unreliable for one of `scenarios`; nil if it is not.
    init?(limitOfModelIn scenarios: [Scenario]) {
        let limits = scenarios.lazy.compactMap {
            $0.broadcastProtocol.traits.limitOfModel?($0.workload.valueSize)
        }
        guard let limit = limits.first else { return nil }
        self.init("caution", limit)
    }

    /// Creates the caution that values arrived only after the run had ended its faults; nil if none
    /// did.
    init?(forcedHealingIn report: RunReport) {
        guard let (instant, count) = report.forcedHealing else { return nil }
        let time = "at \(instant.sinceStart.inSeconds.plain) s".unbroken
        self.init(
            "caution",
            "\(count.grouped("value")) reached all nodes only after the run had ended the faults, "
                + time)
    }

    /// Creates that caution for a series of runs.
    init?(forcedHealingIn outcomes: [RunOutcome]) {
        let count = outcomes.count(where: \.neededForcedHealing)
        guard count > 0 else { return nil }
        self.init(
            "caution",
            "in \(count) of \(outcomes.count.grouped("run")), values reached all nodes only after "
                + "the run had ended the faults")
    }

    /// Creates the caution that the `metrics` of a protocol file were read after the time limit had
    /// ended the faults; nil if they were not, or if there are none.
    private init?(endOfFaultsIn scenario: Scenario, metrics: ProtocolMetricValues?) {
        guard scenario.protocolFile != nil, metrics?.entries.isEmpty == false,
            let limit = PlannedRun(scenario).forcedEndOfFaults
        else { return nil }
        let end = (scenario.script?.end?.sinceStart ?? limit + scenario.recovery).inSeconds.plain
        let reading =
            scenario.recovery == .zero
            ? "nodes that were down until then do not count"
            : "the recorded numbers and marks were read at \(end) s"
        let option = "'--do end@\(end)'".unbroken
        self.init(
            "caution",
            "all faults had ended by the time limit of \(limit.inSeconds.plain) s, and \(reading): "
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

extension Fact {
    /// The advice for a split brain.
    static let rejoinAdvice = Fact(
        "advice",
        "memberlist never contacts a dead node again: add " + "'--rejoin-interval 30s'".unbroken)
}
