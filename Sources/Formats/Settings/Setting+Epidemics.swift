import Engine
import Text

/// The settings of epidemic protocols: gossip in rounds, and among neighbours. For example,
/// `--protocol rumor --rumor-counter 4 --gossip-peers neighbors --until-converged`.
///
/// Each `Setting` lists the option's name, its group in the menu, its help, and the format of its
/// value. Of the labelled arguments:
///
/// - `steps` are the values that the menu offers.
/// - `isLive: false` means that a change restarts the run.
/// - `inactivity` says why the setting has no effect in a scenario. `ifAbsent` says so for the
///   scenarios in which `get` returns nil.
/// - `neutral` is a value that is accepted even where the setting has no effect.
extension Setting {
    /// The default values that logs and traces leave out, although every protocol has these
    /// settings. A run that does not use them thus reads as in earlier versions.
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

    /// `all` is false, and `neighbors` or `neighbours` is true.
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

    static let legacyConvergence = Setting(
        "legacy-convergence", .run, isLive: false,
        """
        Treat faults under --until-converged as version 0.7.0 did, to repeat its runs: the value \
        may start at a node that is down, and all nodes restart for the verdict. (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.workload.hasLegacyConvergence }, set: { $0.workload.hasLegacyConvergence = $1 },
        inactivity: { scenario in
            guard !scenario.workload.isUntilConverged else { return nil }
            return Inactivity(reason: "not until converged", advice: "needs '--until-converged'.")
        })

    /// Returns the protocol called `text`, in any case and with any hyphens; nil for none.
    ///
    /// The `gossip` of course assignments is a rumour that a node gives up after ten tries.
    static func rule(called text: String) -> DisseminationRule? {
        let key = text.normalizedName
        return switch key {
        case "swim": rule(called: "memberlist")
        case "gossip": .rumor(counter: 10)
        case "rumour", "rumormongering", "rumourmongering": .rumor()
        default: DisseminationRule.all.first { $0.name.normalizedName == key }
        }
    }

    /// Returns the reason why `--gossip-peers` is inactive; nil if it is active.
    @Sendable private static func ifNoRandomPeers(_ scenario: Scenario) -> Inactivity? {
        let spreading = scenario.broadcastProtocol
        guard spreading.canGossipWithNeighbors else {
            return Inactivity(
                reason: "\(spreading.rule.name) knows all nodes",
                advice: "has no use with '--protocol \(spreading.rule.name)', in which every "
                    + "node knows all others: leave one out.")
        }

        let drawsRandomPeers = spreading.traits.routing == .random || spreading.antiEntropy != nil
        return drawsRandomPeers ? nil : Inactivity(reason: "no random peers", advice: nil)
    }
}
