import Engine

/// Nodes that send each neighbour one message per round, even if nothing is new. For example,
/// a node may send all its values to all its neighbours every 300 ms.
///
/// The cost then depends only on the links and the interval, whether the messages push whole sets
/// or pull differences. So the advice is a star, another interval, or both. Neither change touches
/// the way in which the nodes repair losses.
struct RoundDesign {
    private let advisor: CostAdvisor
    /// The number of one-way links that carry rounds.
    private let linkCount: Int
    private let interval: TimeSpan
    /// 2 if each message gets a reply, and otherwise 1.
    private let messagesPerExchange: Double

    /// Describes the nodes of a run; nil if they do not gossip in rounds.
    ///
    /// With rounds, all links carry about equally many requests (`areUniform`), and the requests
    /// continue in the recovery period. Rounds are ruled out if the nodes use a service, send other
    /// messages too, or let values wait longer than the interval explains.
    init?(_ advisor: CostAdvisor) {
        let countsByLink = advisor.audit.links.values.map(\.requestCount).filter { $0 > 0 }
        let countInRecovery = advisor.audit.requestCountInRecovery
        guard countsByLink.areUniform, countInRecovery > 0, !advisor.usesServices else {
            return nil
        }

        self.advisor = advisor
        linkCount = countsByLink.count

        // Under load, timers may be late, so the interval is measured in the recovery period. If
        // 80 links carry 1,600 messages in its 10 s, each has 20 rounds, which are 500 ms apart.
        interval = advisor.plan.scenario.recovery * Int64(linkCount) / Int64(countInRecovery)
        guard interval > .zero else { return nil }

        let requestCount = Double(countsByLink.reduce(0, +))
        let messageCountWithReplies = Double(advisor.traffic.serverSendCount)
        let messagesPerRequest = messageCountWithReplies / requestCount
        messagesPerExchange = messagesPerRequest.rounded()

        // Allow 10 % more requests than one per link in each round of the whole run.
        let roundCount = advisor.tickCount(every: interval)
        let hasOnlyRounds = requestCount < 1.1 * Double(linkCount) * roundCount
        // 1.5 messages per request would mean that some requests get a reply and others do not.
        let areExchangesAlike = abs(messagesPerRequest - messagesPerExchange) < 0.1
        guard hasOnlyRounds, areExchangesAlike, advisor.timerExplainsWaits(interval) else {
            return nil
        }
    }

    /// The changes that would keep the latency limits: the longest interval that is fast enough,
    /// a star, or both.
    var candidates: [Recommendation] {
        var candidates: [Recommendation] = []
        func add(_ steps: [Recommendation.Step], linkCount: Int, every interval: TimeSpan) {
            let roundCount = advisor.tickCount(every: interval)
            let count = Double(linkCount) * roundCount * messagesPerExchange
            candidates.append(Recommendation(steps: steps, messageCount: count))
        }

        if let longest = advisor.longestInterval(along: advisor.pathLengths) {
            add([.rounds(every: longest)], linkCount: linkCount, every: longest)
        }
        guard !advisor.isStar else { return candidates }

        let star = Recommendation.Step.starForRounds(hub: advisor.hubName)
        if advisor.isFastEnough(along: .star, every: interval) {
            add([star], linkCount: advisor.starLinkCount, every: interval)
        }
        if let longest = advisor.longestInterval(along: .star) {
            add([star, .rounds(every: longest)], linkCount: advisor.starLinkCount, every: longest)
        }
        return candidates
    }
}
