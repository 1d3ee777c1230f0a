import Engine
import Files
import Formats
import Text

/// The runs of one scenario, which differ only in their seeds.
typealias RunSeries = (scenario: Scenario, outcomes: [RunOutcome])

/// The notices that qualify a verdict, such as `caution` and `PARTIAL`. All reports have them in
/// the same words.
extension Fact {
    /// Returns the lines that say why the results may mislead, for each of these that applies:
    ///
    /// 1. The metrics of a Python protocol were read after the time limit had ended the faults.
    /// 2. The values are so large that the protocol's model is unreliable.
    /// 3. Batches arrive just as the timers of their receivers tick.
    static func cautionLines(on series: [RunSeries], columns: Int = 80) -> [String] {
        let scenarios = series.map(\.scenario)
        let cautions = [
            Fact(endOfFaultsIn: series), Fact(limitOfModelIn: scenarios),
            Fact(arrivalsAtTicksIn: scenarios),
        ]
        return cautions.compactMap(\.self).flatMap { $0.lines(columns: columns) }
    }

    /// Creates the verdict on the runs that their script has ended early; nil if there are none.
    ///
    ///     PARTIAL      2 of 5 runs ended after 3.000 simulated seconds, before the final
    ///                  reads: such a run is neither valid nor invalid
    init?(earlyEndsIn series: [RunSeries]) {
        let earlySeries = series.filter { $0.outcomes.contains(where: \.endsEarly) }
        guard let scenario = earlySeries.first?.scenario, let end = scenario.script?.end else {
            return nil
        }

        // The text names the time of the end only if it is the same for all these runs.
        let hasOneEnd = earlySeries.allSatisfy { $0.scenario.script?.end == end }
        let ending = scenario.earlyEndText(after: hasOneEnd ? end.sinceStart : nil)

        let outcomes = series.flatMap(\.outcomes)
        let earlyCount = outcomes.count(where: \.endsEarly)
        let runs = "\(earlyCount) of \(outcomes.count.groupedWithNoun("run"))"
        var text = "\(runs) \(ending): such a run is neither valid nor invalid"

        let stoppedCount = outcomes.count(where: \.hasStoppedValues)
        if stoppedCount > 0 { text += ", but in \(stoppedCount), a value had stopped spreading" }
        self.init("PARTIAL", text)
    }

    /// Creates the fact that says how many nodes were down at the end of the runs; nil if none was.
    ///
    ///     down         2 to 3 nodes at the end of a run: the results are about the live nodes
    init?(downNodesOf outcomes: [RunOutcome]) {
        let downCounts = outcomes.map { outcome in Int(Metric.down.value(in: outcome) ?? 0) }
        guard let fewest = downCounts.min(), let most = downCounts.max(), most > 0 else {
            return nil
        }

        let nodes =
            fewest == most
            ? most.groupedWithNoun("node") : "\(fewest.grouped) to \(most.grouped) nodes"
        self.init("down", "\(nodes) at the end of a run: the results are about the live nodes")
    }

    /// The advice for a split brain that outlasts its partition.
    static let rejoinAdvice = Fact(
        "advice",
        "memberlist never contacts a dead node again: add " + "'--rejoin-interval 30s'".nonBreaking)

    // MARK: Limits of the model

    /// Creates the caution that a protocol's model is unreliable for values as large as those in
    /// one of `scenarios`. The protocol supplies the words.
    private init?(limitOfModelIn scenarios: [Scenario]) {
        guard let caveat = scenarios.lazy.compactMap(\.modelCaveat).first else { return nil }
        self.init("caution", caveat)
    }

    private init?(arrivalsAtTicksIn scenarios: [Scenario]) {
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

    init?(forcedHealingIn outcomes: [RunOutcome]) {
        let healedCount = outcomes.count(where: \.neededForcedHealing)
        guard healedCount > 0 else { return nil }

        let runs = "\(healedCount) of \(outcomes.count.groupedWithNoun("run"))"
        self.init(
            "caution",
            "in \(runs), values reached all nodes only after the run had ended the faults")
    }

    /// Creates the caution that the metrics of a protocol file were read after the time limit had
    /// ended the faults. It describes the first series to which it applies.
    private init?(endOfFaultsIn allSeries: [RunSeries]) {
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

/// The notices about a run's script.
extension Scenario {
    /// Returns the words for a run that its commands have ended early, such as `ended after 3.000
    /// simulated seconds, before convergence`. Without a `duration`, they name no time.
    func earlyEndText(after duration: TimeSpan?) -> String {
        let regularEnd = endsAtConvergence ? "convergence" : "the final reads"
        guard let duration else { return "ended before \(regularEnd)" }
        return "ended after \(duration.inSeconds.fixed(3)) simulated seconds, before \(regularEnd)"
    }

    /// The fact with the commands of the run; nil if there are none, or if the script has not kept
    /// their text.
    var commandsFact: Fact? {
        guard let lines = script?.lines, !lines.isEmpty else { return nil }
        return Fact("commands", lines.listed(atMost: 12))
    }

    /// Prints a warning for each command about a message, such as one to drop it, that had no
    /// effect in any of the `outcomes`.
    static func warnAboutUnusedCommands(in outcomes: [RunOutcome]) {
        guard let first = outcomes.first else { return }
        let neverUsed = first.unusedCommands.filter { command in
            outcomes.allSatisfy { $0.unusedCommands.contains(command) }
        }
        warnAboutUnusedCommands(listedIn: neverUsed)
    }

    static func warnAboutUnusedCommands(listedIn commands: [MessageCommand]) {
        printWarnings(commands.map { "'\($0.line)' had no effect: no such message was sent" })
    }
}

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
