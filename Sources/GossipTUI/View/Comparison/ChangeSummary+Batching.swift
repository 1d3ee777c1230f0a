import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval:
///
///     batches: fewer messages, but slower           titles
///     (a row for each interval tried)               intervals
///     Values wait at each hop to share messages.    reasonWordings
///
/// If other settings have changed too, two bars show only the messages.
extension ChangeSummary {
    /// The effect of the longer interval on the number of messages, according to the bars.
    private enum BatchingOutcome {
        case saving
        case noSaving
        case unknown
    }

    mutating func compareBatches(
        in comparison: Comparison, by measure: LatencyMeasure, with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let tradeoff = BatchingTradeoff(comparison, measure: measure, snapshot: snapshot)
        let costBars = addCostBars(of: comparison, tradeoff, in: snapshot.scenario)
        let outcome = Self.outcome(of: tradeoff, by: costBars)

        if costBars != nil, !tradeoff.hasOtherChanges {
            intervals = IntervalTable(comparison, by: measure, in: snapshot)
        }
        let showsPrice = intervals?.rows.allSatisfy { $0.time != nil } ?? false
        let luckRemark = tradeoff.luckRemark

        switch outcome {
        case .saving where showsPrice && luckRemark.isEmpty:
            titles = tradeoff.tradeTitles
            reasonWordings = tradeoff.messageEffectWordings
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

        let advice = comparison.nextStepAdvice(
            to: ["see the effect of batches", "compare"], with: commands)
        if !advice.isEmpty {
            consequenceWordings = advice
        } else if !luckRemark.isEmpty {
            consequenceWordings = luckRemark
        } else if !showsPrice {
            // "In return, …" would make no sense after the reason why nothing was saved.
            consequenceWordings = tradeoff.waitWordings(startsWithInReturn: outcome != .noSaving)
        }
    }

    /// Sets the `bars` and their `headings`, and returns the bars. Returns nil, and sets
    /// nothing, unless both sides have been measured under the same load.
    private mutating func addCostBars(
        of comparison: Comparison, _ tradeoff: BatchingTradeoff, in scenario: Scenario
    ) -> Pair<Bar>? {
        guard comparison.measuredSides != nil, let controlRun = comparison.controlRunResult,
            !tradeoff.didUnbatchingChangeLoad
        else { return nil }

        let names = comparison.change.difference.sideLabels.map(\.short)
        let pair = Self.costBars(controlRun.costs, named: names, in: scenario)
        bars = pair.both
        let unit = ChallengeLimits.areMeant(for: scenario) ? "operation" : "value"
        headings = ["messages per \(unit), under the same load", "messages per \(unit)"]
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
    /// messages per client operation, as the challenge's limits do.
    private static func costBars(
        _ costs: Pair<SpreadingCost>?, named names: Pair<String>, in scenario: Scenario
    ) -> Pair<Bar> {
        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        return Pair<Bar> { side in
            guard let cost = costs?[side] else {
                return Bar(label: names[side], length: 0, number: "under way")
            }
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            let number = isChallenge ? OperationCost.text(of: count) : count.asMessageCount
            let style: Style = side == .baseline ? .faint : .bar
            return Bar(label: names[side], length: count, number: number, style: style)
        }
    }
}
