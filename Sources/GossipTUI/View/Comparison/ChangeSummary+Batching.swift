import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval. Batching is a trade: the bars and the first
/// sentence show its gain in messages, and the histograms and the second sentence its price
/// in time.
extension ChangeSummary {
    /// Fills in the summary, with the sentences of `BatchingTrade`.
    mutating func compareBatches(
        in comparison: Comparison, by measure: LatencyMeasure, with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let trade = BatchingTrade(comparison, measure: measure, snapshot: snapshot)
        titles = [trade.title]

        // The bars. They need the result of the control run, which repeats the same values with the
        // old interval.
        var hasSavedNothing = false
        let isCompared = comparison.sides != nil
        if isCompared, let controlled = comparison.result, !trade.haveBurstsEnded {
            let names = comparison.change.difference.names.map(\.short)
            let pair = Self.costBars(controlled.costs, named: names, in: snapshot.scenario)
            bars = pair.both
            headings = Self.costHeadings(in: snapshot.scenario)
            let areCostsKnown = controlled.costs != nil
            if areCostsKnown {
                result = (pair.changed.number, "messages, not \(pair.baseline.number)")
            }

            // Judge the batches by the bars, unless both bars are empty, as for a single node, or
            // another setting may have caused their difference.
            let hasMessages = pair.both.contains { $0.length > 0 }
            if hasMessages, !trade.hasOtherChanges {
                if Self.showsSaving(pair, on: trade.longerSide) {
                    let subject = trade.hasUnbatchedSide ? "batches" : "longer batches"
                    titles = ["\(subject) save messages"]
                } else {
                    hasSavedNothing = true
                }
            }
        }

        // The first sentence: the gain, or why the bars show none.
        reason = hasSavedNothing ? trade.lackOfGain : trade.gain

        // The second sentence: what the user must do to get a comparison, or else the price.
        let step = comparison.requiredStep(
            to: ["see the effect of batches", "compare"], with: commands)
        consequence = step.isEmpty ? trade.price(followsGain: !hasSavedNothing) : step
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
                return Bar(label: names[side], length: 0, number: "pending")
            }
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            let roundsBelowTen = count < 9.95
            let number = isChallenge || roundsBelowTen ? count.withOneDecimal : count.whole
            let style: Style = side == .baseline ? .faint : .bar
            return Bar(label: names[side], length: count, number: number, style: style)
        }
    }

    /// Returns the heading of the `costBars`, in several lengths. It names the load if that has
    /// bursts, or more than one value a second.
    private static func costHeadings(in scenario: Scenario) -> [String] {
        if ChallengeLimits.areMeant(for: scenario) {
            return ["messages per operation, under the same load", "msgs/op, under the same load"]
        }

        let workload = scenario.workload
        let plain = "messages per value"

        // While nodes batch, clients that rest between their broadcasts send values in bursts.
        let clientsSendBursts = workload.rate > 0 && workload.rest != nil
        if clientsSendBursts {
            return ["\(Workload.burstSize) values at a time", "\(Workload.burstSize) at once"]
                .map { "\(plain), \($0)" }
        }
        guard workload.valueRate > 1 else { return [plain] }

        let rate = workload.valueRateText
        return ["\(plain), at \(rate) values a second", "\(plain), at \(rate)/s", plain]
    }
}
