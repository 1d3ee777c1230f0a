import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval. The bars are its gain, in messages per value, and
/// the histograms its cost. The messages include those of up to 400 values that are simulated
/// ahead. Gossip is counted separately, except in a challenge.
extension ChangeSummary {
    mutating func compareBatches(
        after change: LatestChange.Comparison, in snapshot: ClusterSnapshot
    ) {
        let scenario = snapshot.scenario
        describeBatches(of: scenario.broadcastProtocol)
        reasons.append(change.obstacle(in: snapshot))
        guard change.sides != nil, let outcome = change.result else { return }

        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        let names = SettingName.pair(change.baseline, scenario)
        headings = Self.costHeadings(in: scenario)
        reasons += [change.shortcut(names, in: snapshot), change.sharedFault]
        guard let costs = outcome.costs else {
            return bars = names.map { Bar(label: $0.short, length: 0, number: "pending") }
        }

        func bar(_ cost: SpreadingCost, _ name: SettingName, style: Style) -> Bar {
            let count = isChallenge ? cost.messagesPerOperation : cost.messagesPerValue
            let number = isChallenge ? count.withOneDecimal : Self.text(ofCount: count)
            return Bar(label: name.short, length: count, number: number, style: style)
        }
        bars = [
            bar(costs.control, names[0], style: .faint), bar(costs.live, names[1], style: .bar),
        ]
        result = (bars[1].number, "messages, not \(bars[0].number)")
        if !names[0].isCombination { claimSaving(between: [change.baseline, scenario]) }

        // A challenge limits all messages, so there the bars include gossip.
        if !isChallenge { reasons.append(Self.gossipCost(costs)) }
        if bars[0].number == bars[1].number, !names[0].isCombination {
            reasons.append([
                "A longer wait saves messages only if more values arrive during it.",
                "No further values to batch.",
            ])
        }
        if !scenario.broadcastProtocol.batching.sendsEmpty || snapshot.phase == .operating {
            reasons.append(scenario.remarkOnArticle)
        }
        if case let aheadCount = costs.live.valueCount - outcome.valueCount, aheadCount > 0 {
            remarks = [["Both bars also count \(aheadCount.grouped("value")) to come."]]
        }
    }

    private mutating func describeBatches(of spreading: BroadcastProtocol) {
        guard let interval = spreading.batching.interval?.spaced else {
            titles = ["no batches"]
            let fact = "Each value leaves at once"
            return reasons = [["\(fact), in messages of its own.", "\(fact)."]]
        }

        let isMean = spreading.hasPoissonBatches
        let wait = isMean ? "\(interval) on average" : "up to \(interval)"
        titles = ["batches \(isMean ? "about " : "")every \(interval)"]
        reasons = [
            ["Values wait \(wait) at each hop, and leave together.", "Each hop waits \(wait)."]
        ]
    }

    /// Puts the saving into the title, if the bar of the longer interval shows one.
    private mutating func claimSaving(between scenarios: [Scenario]) {
        let intervals = scenarios.map { $0.broadcastProtocol.batching.interval ?? .zero }
        let (shorter, longer) =
            intervals[0] < intervals[1] ? (bars[0], bars[1]) : (bars[1], bars[0])
        guard longer.length < shorter.length, longer.number != shorter.number else { return }
        titles = [
            intervals.contains(.zero) ? "batches save messages" : "longer batches save messages"
        ]
    }

    private static func costHeadings(in scenario: Scenario) -> [String] {
        if ChallengeLimits.areMeant(for: scenario) {
            return ["messages per operation, under the same load", "msgs/op, under the same load"]
        }
        guard scenario.workload.rest != nil, scenario.workload.valueInterval == nil,
            scenario.workload.rate > 0
        else {
            return ["under the same load", "same load"].map { "messages per value, \($0)" }
        }

        // These clients send bursts only while the live nodes batch.
        let size = scenario.broadcastProtocol.batching == .eager ? 1 : Workload.burstSize
        return ["\(size.grouped("value")) at a time", "\(size) at once"].map {
            "messages per value, \($0)"
        }
    }

    private static func text(ofCount count: Double) -> String {
        count < 9.95 ? count.withOneDecimal : count.whole
    }

    /// Returns the messages of anti-entropy, which the bars leave out; nothing if there are none.
    private static func gossipCost(_ costs: ControlledResult.Costs) -> [String] {
        let counts = [costs.control.gossipPerValue, costs.live.gossipPerValue]
        guard counts.contains(where: { $0 >= 0.05 }) else { return [] }

        let texts = counts.map(text(ofCount:))
        return texts[0] == texts[1]
            ? [
                "Gossip costs another \(texts[0]) on each side.",
                "Gossip costs another \(texts[0]).",
            ]
            : ["Gossip costs another \(texts[0]) and \(texts[1])."]
    }
}

extension Scenario {
    /// The reason why the article's batched heap has another cost than the screen, in several
    /// lengths; empty for any other cluster.
    var remarkOnArticle: [String] {
        let article = NamedScenario.blogHeapBatched.scenario
        let batching = broadcastProtocol.batching
        guard overlay == article.overlay, broadcastProtocol.rule.floods,
            batching.interval == article.broadcastProtocol.batching.interval,
            ChallengeLimits.areMeant(for: self)
        else { return [] }

        return batching.sendsEmpty
            ? [
                "Empty batches after the last request will raise it to about 16.",
                "rises to about 16 once the clients stop", "will rise to about 16",
            ]
            : [
                "The article has 16, because it also sends empty batches.",
                "article: 16, as it sends empty batches too", "article: 16 with empty batches",
            ]
    }
}
