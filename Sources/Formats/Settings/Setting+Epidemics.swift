import Engine

/// The settings of epidemic protocols: gossip in rounds, and among neighbours. For example,
/// `--protocol rumor --rumor-counter 4 --gossip-peers neighbors --until-converged`.
extension Setting {
    /// The settings that logs and traces leave out while they have these default values. The log of
    /// a run that keeps the defaults thus reads as in releases that lacked the settings.
    static let defaultsOmittedFromLogs: [String: SettingValue] = [
        "gossip-peers": .text("all"), "strict-rounds": .flag(false),
        "batch-clock": .text("periodic"),
    ]

    static let rounds = [
        Setting(
            "round-interval", .spreading,
            """
            The length of a round of rumor and push-sum. It should be more than twice the latency. \
            (default: 250ms)
            """,
            .interval, example: "250ms", steps: ["100ms", "250ms", "500ms", "1s", "2s"],
            get: { $0.broadcastProtocol.rule.roundInterval },
            set: { $0.broadcastProtocol.rule.roundInterval = $1 },
            ifAbsent: Inactivity(
                reason: "not rumor or push-sum",
                advice: "needs '--protocol rumor' or 'push-sum'; the rounds of anti-entropy "
                    + "have '--gossip-interval'.")),
        Setting(
            "rumor-counter", .spreading,
            """
            The counter k of rumour mongering: a node stops spreading a value after k peers in a \
            row knew it. (default: 2)
            """,
            .wholeNumber(1...1_000), placeholder: "k", example: "2",
            steps: ["1", "2", "3", "4", "5", "8"],
            get: { $0.broadcastProtocol.rule.rumorCounter },
            set: { $0.broadcastProtocol.rule.rumorCounter = $1 },
            ifAbsent: Inactivity(
                reason: "not rumor", advice: "needs a rumour: choose '--protocol rumor'.")),
    ]

    static let gossipPeerSettings = [
        Setting(
            "gossip-peers", .repair,
            """
            The nodes from which random peers are drawn: all, or the neighbors in the topology. \
            (default: all)
            """,
            peersFormat, neutral: false,
            get: { $0.broadcastProtocol.gossipsWithNeighbors },
            set: { $0.broadcastProtocol.gossipsWithNeighbors = $1 }, inactivity: ifNoRandomPeers),
        Setting(
            "strict-rounds", .repair,
            """
            Replies in anti-entropy have only the values from the start of the round, as in \
            textbooks, so that a value travels one hop per round. (default: off)
            """, .flag, neutral: false,
            get: { $0.broadcastProtocol.antiEntropy?.hasStrictRounds ?? false },
            set: { $0.broadcastProtocol.antiEntropy?.hasStrictRounds = $1 },
            inactivity: { scenario in
                guard scenario.broadcastProtocol.antiEntropy == nil else { return nil }
                return noAntiEntropy
            }),
    ]

    /// The format of `gossipsWithNeighbors`: `all` for false, `neighbors` or `neighbours` for true.
    private static let peersFormat = SettingFormat<Bool>(
        parse: { text in
            if text == "neighbours" { return true }
            return try OptionText.choice(text, among: [("all", false), ("neighbors", true)])
        },
        value: { .text($0 ? "neighbors" : "all") }, choices: ["all", "neighbors"])

    static let untilConverged = Setting(
        "until-converged", .clients, isLive: false,
        """
        Broadcast a single value instead of --rate, and end the run once all live nodes have it, \
        it can spread no further, or push-sum has converged; at --time-limit at the latest. \
        (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.workload.isUntilConverged }, set: { $0.workload.isUntilConverged = $1 })

    @Sendable private static func ifNoRandomPeers(_ scenario: Scenario) -> Inactivity? {
        let broadcastProtocol = scenario.broadcastProtocol
        guard broadcastProtocol.canGossipWithNeighbors else {
            let ruleName = broadcastProtocol.rule.name
            return Inactivity(
                reason: "\(ruleName) knows all nodes",
                advice: "has no use with '--protocol \(ruleName)', in which every "
                    + "node knows all others: leave one out.")
        }

        let drawsRandomPeers =
            broadcastProtocol.traits.routing == .random || broadcastProtocol.antiEntropy != nil
        return drawsRandomPeers ? nil : Inactivity(reason: "no random peers", advice: nil)
    }
}
