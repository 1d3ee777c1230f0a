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

        // The bars, and the first sentence: the gain, or a remark on why the bars show none.
        var remark: [String] = []
        if comparison.sides != nil, let outcome = comparison.result, !trade.hasLoadEnded {
            let names = comparison.change.difference.names.map(\.short)
            let pair = show(outcome.costs, named: names, in: snapshot.scenario)
            remark = self.remark(on: pair, of: trade)
        }
        reason = remark.isEmpty ? trade.gain : remark

        // The second sentence: what the user must do to get a comparison, or else the price.
        let step = comparison.requiredStep(
            to: ["see the effect of batches", "compare"], with: commands)
        consequence = step.isEmpty ? trade.price(followsGain: remark.isEmpty) : step
    }

    /// Shows the `costs` as bars, which are empty while those are nil. Returns the bars.
    private mutating func show(
        _ costs: Pair<SpreadingCost>?, named names: Pair<String>, in scenario: Scenario
    ) -> Pair<Bar> {
        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        headings =
            isChallenge
            ? ["messages per operation, under the same load", "msgs/op, under the same load"]
            : Self.costHeadings(under: scenario.workload)

        let pair = Pair<Bar> { side in
            guard let cost = costs?[side] else {
                return Bar(label: names[side], length: 0, number: "pending")
            }
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            // From 9.95 on, a count would round to 10.0, and so goes without its decimal.
            let number = isChallenge || count < 9.95 ? count.withOneDecimal : count.whole
            let style: Style = side == .baseline ? .faint : .bar
            return Bar(label: names[side], length: count, number: number, style: style)
        }

        bars = pair.both
        if costs != nil { result = (pair.changed.number, "messages, not \(pair.baseline.number)") }
        return pair
    }

    /// Returns the headings of the bars. They name the load if it has bursts, or more than one
    /// value a second.
    private static func costHeadings(under workload: Workload) -> [String] {
        let plain = "messages per value"
        if workload.rate > 0, workload.rest != nil {
            return ["\(Workload.burstSize) values at a time", "\(Workload.burstSize) at once"]
                .map { "\(plain), \($0)" }
        }
        guard workload.valueRate > 1 else { return [plain] }

        let rate = workload.valueRateText
        return ["\(plain), at \(rate) values a second", "\(plain), at \(rate)/s", plain]
    }

    /// Puts the saving into the title if the bars show one. Returns the remark that must take the
    /// place of the reason; empty if the bars need none.
    private mutating func remark(on pair: Pair<Bar>, of trade: BatchingTrade) -> [String] {
        // A single node sends nothing, so no bar needs explaining.
        guard pair.both.contains(where: { $0.length > 0 }), !trade.hasOtherChanges else {
            return []
        }

        let shorter = pair[trade.longerSide.opposite]
        let longer = pair[trade.longerSide]
        let showsSaving = longer.length < shorter.length && longer.number != shorter.number
        guard showsSaving else { return trade.lackOfGain }

        titles = [trade.hasUnbatchedSide ? "batches save messages" : "longer batches save messages"]
        return []
    }
}
