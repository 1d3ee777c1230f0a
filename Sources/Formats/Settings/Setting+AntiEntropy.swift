import Engine

/// The settings of anti-entropy: `--gossip-mode push --gossip-interval 1s`.
extension Setting {
    static let antiEntropySettings = [
        Setting(
            "gossip-mode", .repair,
            "The anti-entropy mode: periodic exchanges with random peers, which repair losses.",
            discussion: modeFormat.choices.joined(separator: ", "), modeFormat,
            // `.some(nil)` is the mode `none`. A plain nil would mean that there is no value.
            neutral: .some(nil),
            get: { .some($0.broadcastProtocol.antiEntropyMode) },
            set: { $0.broadcastProtocol.antiEntropyMode = $1 },
            inactivity: antiEntropyInactivity),

        Setting(
            "gossip-interval", .repair,
            "The time between a node's anti-entropy exchanges. (default: 5s)",
            .interval, example: "5s",
            steps: ["100ms", "200ms", "500ms", "1s", "2s", "5s", "10s"],
            get: { $0.broadcastProtocol.antiEntropy?.interval },
            set: { $0.broadcastProtocol.antiEntropy?.interval = $1 }, ifAbsent: noAntiEntropy,
            inactivity: antiEntropyInactivity),

        Setting(
            "gossip-fanout", .repair,
            "The anti-entropy fan-out: the number of random peers per round. (default: 5)",
            .wholeNumber(1...999_999), example: "5", steps: fanoutSteps, isFanout: true,
            get: { $0.broadcastProtocol.antiEntropy?.fanout },
            set: { $0.broadcastProtocol.antiEntropy?.fanout = $1 }, ifAbsent: noAntiEntropy,
            inactivity: antiEntropyInactivity),

        Setting(
            "gossip-clock", .repair,
            """
            The timing of exchanges: periodic (each node with its own phase), poisson (exponential \
            gaps) or synchronous (in rounds). (default: periodic)
            """,
            SettingFormat<AntiEntropy.Clock>.choice,
            get: { $0.broadcastProtocol.antiEntropy?.clock },
            set: { $0.broadcastProtocol.antiEntropy?.clock = $1 }, ifAbsent: noAntiEntropy,
            inactivity: antiEntropyInactivity),

        Setting(
            "gossip-relay", .repair,
            "Relay the values that were learned by anti-entropy. (default: on)",
            .flag,
            get: { $0.broadcastProtocol.antiEntropy?.relays },
            set: { $0.broadcastProtocol.antiEntropy?.relays = $1 }, ifAbsent: noAntiEntropy,
            inactivity: antiEntropyInactivity),
    ]

    /// The format of a mode such as `push`. The mode `none` is nil.
    private static let modeFormat = SettingFormat<AntiEntropyMode?>.choice(
        among: [nil] + AntiEntropyMode.all, name: { $0?.name ?? "none" })

    /// Returns the reason why anti-entropy has no use; nil if it may be given.
    ///
    /// Anti-entropy has no use if the protocol both repairs losses itself and computes a result
    /// (its `goal`) instead of spreading values, as push-sum does with its average.
    @Sendable private static func antiEntropyInactivity(_ scenario: Scenario) -> Inactivity? {
        let traits = scenario.broadcastProtocol.traits
        let repairsLossesItself = traits.recovery.hasBuiltInFullRepair
        let computesResult = traits.goal != nil
        guard repairsLossesItself, computesResult else { return nil }

        // Here "repair" is the menu's group of options, which such a protocol does not take.
        return Inactivity(
            reason: "\(traits.name) has no repair",
            advice: "has no use with '--protocol \(traits.name)', whose rounds have "
                + "'--round-interval': leave one out.")
    }

    static let noAntiEntropy = Inactivity(
        reason: "no anti-entropy", advice: "needs anti-entropy: add '--gossip-mode push'.")
}
