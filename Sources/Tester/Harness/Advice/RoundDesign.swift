import Engine

/// Nodes that send each neighbour one message per round, even if nothing is new.
///
/// The cost then depends only on the links and the interval, whether the messages push whole sets
/// or pull differences. Neither change touches the way in which the nodes repair losses.
struct RoundDesign {
    private let advisor: CostAdvisor
    private let linkCount: Int
    private let interval: TimeSpan
    /// 2 if each message gets a reply, and otherwise 1.
    private let exchangeSize: Double

    /// Describes the nodes of a run; nil if they do not gossip in rounds.
    init?(_ advisor: CostAdvisor) {
        let counts = advisor.audit.links.values.map(\.requestCount).filter { $0 > 0 }
        let idleCount = advisor.audit.idleRequestCount
        guard counts.areUniform, idleCount > 0, !advisor.usesServices else { return nil }

        self.advisor = advisor
        linkCount = counts.count
        // Under load, timers may be late.
        interval = advisor.plan.scenario.recovery * Int64(linkCount) / Int64(idleCount)
        guard interval > .zero else { return nil }

        let requestCount = Double(counts.reduce(0, +))
        let size = Double(advisor.traffic.serverSendCount) / requestCount
        exchangeSize = size.rounded()

        let hasOnlyRounds =
            requestCount < 1.1 * Double(linkCount) * advisor.tickCount(every: interval)
        guard hasOnlyRounds, abs(size - exchangeSize) < 0.1, advisor.explainsWaits(interval) else {
            return nil
        }
    }

    /// The changes that would keep the latency limits.
    var candidates: [Recommendation] {
        var candidates: [Recommendation] = []
        func add(_ steps: [Recommendation.Step], linkCount: Int, every interval: TimeSpan) {
            let count = Double(linkCount) * advisor.tickCount(every: interval) * exchangeSize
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
