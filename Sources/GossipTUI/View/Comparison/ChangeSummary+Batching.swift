import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval. Batching is a trade: the bars and the first
/// sentence show its gain in messages, and the histograms and the second sentence its price
/// in time.
extension ChangeSummary {
    mutating func compareBatches(
        after change: LatestChange.Comparison, by measure: LatencyMeasure,
        with commands: ClusterCommands
    ) {
        let snapshot = commands.snapshot
        let scenario = snapshot.scenario
        let trade = BatchingTrade(change, measure: measure, snapshot: snapshot)
        titles = [trade.title]

        if change.sides != nil, let outcome = change.result, !trade.hasLoadEnded {
            let names = SettingName.pair(change.baseline, scenario)
            show(outcome.costs, named: names, in: scenario)
        }

        let remark = remark(on: trade)
        reason = remark.isEmpty ? trade.gain : remark

        let step = change.requiredStep(
            to: ["see the effect of batches", "compare"], with: commands)
        consequence = step.isEmpty ? trade.price(followsGain: remark.isEmpty) : step
    }

    /// Shows the `costs` as bars, which are empty while those are nil.
    private mutating func show(
        _ costs: ControlledResult.Costs?, named names: [SettingName], in scenario: Scenario
    ) {
        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        headings =
            isChallenge
            ? ["messages per operation, under the same load", "msgs/op, under the same load"]
            : Self.costHeadings(under: scenario.workload)
        guard let costs else {
            return bars = names.map { Bar(label: $0.short, length: 0, number: "pending") }
        }

        func bar(_ cost: SpreadingCost, _ name: SettingName, style: Style) -> Bar {
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            let number = isChallenge || count < 9.95 ? count.withOneDecimal : count.whole
            return Bar(label: name.short, length: count, number: number, style: style)
        }
        bars = [
            bar(costs.control, names[0], style: .faint), bar(costs.live, names[1], style: .bar),
        ]
        result = (bars[1].number, "messages, not \(bars[0].number)")
    }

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
    private mutating func remark(on trade: BatchingTrade) -> [String] {
        // A single node sends nothing, so no bar needs explaining.
        guard bars.contains(where: { $0.length > 0 }), !trade.hasOtherChanges else { return [] }

        let shorter = bars[trade.waitsLonger ? 0 : 1]
        let longer = bars[trade.waitsLonger ? 1 : 0]
        guard longer.length < shorter.length, longer.number != shorter.number else {
            return trade.lackOfGain
        }

        titles = [trade.hasUnbatchedSide ? "batches save messages" : "longer batches save messages"]
        return []
    }
}
