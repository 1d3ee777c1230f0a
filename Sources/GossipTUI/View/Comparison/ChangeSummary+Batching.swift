import Drawing
import Engine
import Formats
import Text

/// The summary of a change of the batch interval. The bars are its gain, and the histograms its
/// cost.
extension ChangeSummary {
    mutating func compareBatches(
        after change: LatestChange.Comparison, _ trials: LatestChange.Trials?
    ) {
        let scenario = change.since.scenario
        if let interval = scenario.broadcastProtocol.batching.interval?.spaced {
            let isMean = scenario.broadcastProtocol.hasPoissonBatches
            let wait = isMean ? "\(interval) on average" : "up to \(interval)"
            titles = ["batches \(isMean ? "about " : "")every \(interval)"]
            reasons = [
                ["Values wait \(wait) at each hop, and leave together.", "Each hop waits \(wait)."]
            ]
        } else {
            titles = ["no batches"]
            reasons = [
                [
                    "Each value leaves at once, in messages of its own.",
                    "Each value leaves at once.",
                ]
            ]
        }
        guard let trials else { return }

        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        func bar(_ traffic: TrafficCounts, of scenario: Scenario, style: Style) -> Bar {
            let cost =
                (isChallenge ? traffic.messagesPerOperation : traffic.messagesPerBroadcast) ?? 0
            return Bar(
                label: scenario.broadcastProtocol.batching.interval?.spaced ?? "without",
                length: cost,
                number: isChallenge || cost < 9.95 ? cost.withOneDecimal : cost.whole, style: style)
        }
        let before = bar(trials.before, of: change.before.scenario, style: .faint)
        let now = bar(trials.now, of: scenario, style: .bar)
        if isChallenge {
            headings = [
                "messages per operation, under the same load", "msgs/op, under the same load",
            ]
        } else if scenario.workload.isPaced {
            // Without batches, these clients had sent one value at a time.
            let size = Workload.burstSize
            headings = ["\(size) values at a time", "\(size) at once"].map {
                "messages per value, \($0)"
            }
        } else {
            headings = ["under the same load", "same load"].map { "messages per value, \($0)" }
        }
        bars = [before, now]
        result = (now.number, "messages, not \(before.number)")

        let wasUnbatched = change.before.scenario.broadcastProtocol.batching == .eager
        if wasUnbatched, now.length < before.length, now.number != before.number {
            titles = ["batches save messages"]
        }
        // The trial includes the idle time at the end, so with empty batches it has the article's
        // 16.
        if !scenario.broadcastProtocol.batching.sendsEmpty {
            reasons.append(scenario.remarkOnArticle)
        }
        let source = "The bars come from extra runs without faults."
        let repair =
            scenario.broadcastProtocol.antiEntropy == nil ? "" : " They include anti-entropy."
        remarks = [[source + repair, source]]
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
