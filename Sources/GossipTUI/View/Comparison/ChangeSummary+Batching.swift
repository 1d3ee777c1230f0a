import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval, which trades latency for fewer messages:
///
///     batches save messages                         titles
///     messages per value, at 50 values a second     headings
///     (old interval) ■■■■■■■■■■■■■■■■ 56            bars
///     (new interval) ■■■■             14
///     14 messages, not 56                           mainFigure
///     Values that wait together share a message.    reasonWordings
///     In return, the slowest value needs …          consequenceWordings
///
/// Each `[String]` is one text in several lengths, longest first.
///
/// The two *sides* are the old interval and the new one. The bars come from a *control run*, a
/// second simulation that repeats the same values with the old interval.
extension ChangeSummary {
    /// The effect of the longer interval on the number of messages, according to the bars.
    private enum BatchingOutcome {
        case saving
        case noSaving
        case unknown
    }

    /// Fills in the summary, with the sentences of `BatchingTradeoff`.
    mutating func compareBatches(
        in comparison: Comparison, by measure: LatencyMeasure, with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let tradeoff = BatchingTradeoff(comparison, measure: measure, snapshot: snapshot)
        let costBars = addCostBars(of: comparison, tradeoff, in: snapshot.scenario)
        let outcome = Self.outcome(of: tradeoff, by: costBars)

        switch outcome {
        case .saving:
            let subject = tradeoff.hasUnbatchedSide ? "batches" : "longer batches"
            titles = ["\(subject) save messages"]
            reasonWordings = tradeoff.messageEffectWordings
        case .noSaving:
            titles = [tradeoff.title]  // Only the setting: "batches every 50 ms".
            reasonWordings = tradeoff.noSavingWordings
        case .unknown:
            titles = [tradeoff.title]
            reasonWordings = tradeoff.messageEffectWordings
        }

        // Any advice takes the place of the last sentence: "Broadcast a value … to compare."
        let advice = comparison.nextStepAdvice(
            to: ["see the effect of batches", "compare"], with: commands)
        if advice.isEmpty {
            // "In return, …" would make no sense after the reason why nothing was saved.
            consequenceWordings = tradeoff.latencyEffectWordings(
                startsWithInReturn: outcome != .noSaving)
        } else {
            consequenceWordings = advice
        }
    }

    /// Sets the `bars`, their `headings` and the `mainFigure`, and returns the bars. Returns nil,
    /// and sets nothing, unless both sides have been measured under the same load.
    private mutating func addCostBars(
        of comparison: Comparison, _ tradeoff: BatchingTradeoff, in scenario: Scenario
    ) -> Pair<Bar>? {
        guard comparison.measuredSides != nil, let controlRun = comparison.controlRunResult,
            !tradeoff.didUnbatchingChangeLoad
        else { return nil }

        let names = comparison.change.difference.sideLabels.map(\.short)
        let pair = Self.costBars(controlRun.costs, named: names, in: scenario)
        bars = pair.both
        headings = Self.costHeadings(in: scenario)
        let areCostsKnown = controlRun.costs != nil
        if areCostsKnown {
            mainFigure = (
                number: pair.changed.number, unit: "messages, not \(pair.baseline.number)"
            )
        }
        return pair
    }

    /// Returns what the `bars` say about the batches. They say nothing if both are empty, as for a
    /// single node, or if another setting may have caused their difference.
    private static func outcome(of tradeoff: BatchingTradeoff, by bars: Pair<Bar>?)
        -> BatchingOutcome
    {
        guard let bars else { return .unknown }
        let hasMessages = bars.both.contains { $0.length > 0 }
        guard hasMessages, !tradeoff.hasOtherChanges else { return .unknown }
        return showsSaving(bars, on: tradeoff.sideWithLongerInterval) ? .saving : .noSaving
    }

    /// Returns true if the bar of `side` is the shorter one, and by enough that the numbers beside
    /// the bars differ too.
    private static func showsSaving(_ bars: Pair<Bar>, on side: ComparisonSide) -> Bool {
        let own = bars[side]
        let other = bars[side.opposite]
        return own.length < other.length && own.number != other.number
    }

    /// Returns a bar for the messages of each side; empty bars while the `costs` are unknown.
    ///
    /// The bars count messages per value. In the scenario of a Fly.io challenge, they count
    /// messages per client operation, as the challenge's limits do, and always have a decimal.
    private static func costBars(
        _ costs: Pair<SpreadingCost>?, named names: Pair<String>, in scenario: Scenario
    ) -> Pair<Bar> {
        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        return Pair<Bar> { side in
            guard let cost = costs?[side] else {
                return Bar(label: names[side], length: 0, number: "pending")
            }
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            let roundsBelowTen = count < 9.95  // 9.94 shows as "9.9", and 9.96 as "10".
            let number = isChallenge || roundsBelowTen ? count.withOneDecimal : count.withNoDecimals
            let style: Style = side == .baseline ? .faint : .bar
            return Bar(label: names[side], length: count, number: number, style: style)
        }
    }

    /// Returns the heading of the `costBars`, in several lengths. It names the load if clients
    /// send several values at a time, or more than one a second.
    private static func costHeadings(in scenario: Scenario) -> [String] {
        if ChallengeLimits.areMeant(for: scenario) {
            return ["messages per operation, under the same load", "msgs/op, under the same load"]
        }

        let workload = scenario.workload
        let plain = "messages per value"

        // Clients that pause after each spread send a *burst* of several values while batching is
        // on, because a single value would leave nothing to batch.
        let sendsBursts = workload.rate > 0 && workload.pauseAfterSpread != nil
        if sendsBursts {
            return ["\(Workload.burstSize) values at a time", "\(Workload.burstSize) at once"]
                .map { "\(plain), \($0)" }
        }

        // `valueRate` counts only the broadcasts per second, and not the clients' reads.
        guard workload.valueRate > 1 else { return [plain] }

        let rate = workload.valueRateText
        return ["\(plain), at \(rate) values a second", "\(plain), at \(rate)/s", plain]
    }
}
