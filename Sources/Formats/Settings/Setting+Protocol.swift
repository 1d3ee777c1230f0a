import Engine

/// The rows of the table `Setting.all` that choose and tune the protocol.
///
/// A protocol has two parts. *Dissemination* forwards new values, as with
/// `--dissemination plumtree`. *Anti-entropy* repairs losses by periodic exchanges with random
/// peers, as with `--gossip-mode push`.
///
/// A row begins with the option's name, its group in the menu (`.spreading` or `.repair`), its help
/// and the format of its values. `steps` are the values that the menu steps through. With
/// `isFanout`, a value may not exceed the number of other nodes.
///
/// Most rows are *inactive* under some protocols, which have no use for them. `ifAbsent` gives the
/// reason where `get` returns nil, and `inactivity` gives any other reason. A `neutral` value is
/// accepted even then.
extension Setting {
    // MARK: Dissemination

    static let disseminationSettings = [
        // A value is first offered to the parser `builtInProtocol`, which also accepts names that
        // stand for several settings, such as push-pull.
        Setting(
            "dissemination", .spreading,
            "A built-in protocol, as for --protocol.",
            .choice(among: DisseminationRule.all) { $0.name },
            get: { $0.protocolFile == nil ? $0.broadcastProtocol.rule : nil },
            set: { $0.broadcastProtocol.switchRule($1) }
        ).parsingFirst(builtInProtocol),
        protocolFile, assignments,

        Setting(
            "dissemination-fanout", .spreading,
            "The fan-out: the number of random peers that a node sends a value to. (default: 5)",
            .wholeNumber(1...999_999), example: "5", steps: fanoutSteps, isFanout: true,
            get: { $0.broadcastProtocol.rule.fanout },
            set: { $0.broadcastProtocol.rule.fanout = $1 },
            ifAbsent: Inactivity(
                reason: "no random nodes",
                advice: "needs random nodes to send to: choose '--protocol infect-and-die'.")),

        Setting(
            "retransmit-mult", .spreading,
            """
            memberlist's retransmit multiplier: a node sends a value this many times per decimal \
            digit of the node count. (default: 4)
            """,
            .wholeNumber(1...1_000), example: "4",
            steps: ["1", "2", "3", "4", "5", "6", "8"],
            get: { $0.broadcastProtocol.rule.retransmitMultiplier },
            set: { $0.broadcastProtocol.rule.retransmitMultiplier = $1 },
            ifAbsent: Inactivity(
                reason: "not memberlist",
                advice: "needs a retransmit queue: choose '--protocol memberlist'.")),

        Setting(
            "probes", .spreading,
            """
            Run memberlist's failure detector (SWIM): nodes probe each other, and piggyback \
            updates on the probes. (default: on)
            """, .flag, steps: [], neutral: false,
            get: { $0.broadcastProtocol.rule.runsFailureDetector },
            set: { scenario, isOn in
                scenario.broadcastProtocol.rule.runsFailureDetector = isOn
                if !isOn { scenario.broadcastProtocol = scenario.broadcastProtocol.withoutProbes }
            },
            ifAbsent: Inactivity(
                reason: "not memberlist",
                advice: "needs memberlist: choose '--protocol memberlist'.")),
        legacyMemberlist,

        Setting(
            "graft-after", .spreading,
            """
            Plumtree's graft time-out: the time until a node requests a value that was only \
            announced. (default: 1s)
            """,
            .interval, example: "1s", steps: ["200ms", "500ms", "1s", "2s", "5s"],
            get: { $0.broadcastProtocol.rule.graftTimeout },
            set: { $0.broadcastProtocol.rule.graftTimeout = $1 },
            ifAbsent: Inactivity(
                reason: "not plumtree",
                advice: "needs announcements: choose '--protocol plumtree'.")),

        Setting(
            "batch-interval", .spreading,
            "The batch interval for new values; 0ms sends them at once. (default: 0ms)",
            .duration(in: .milliseconds), example: "50ms, 0ms for at once",
            steps: ["0ms", "10ms", "20ms", "50ms", "100ms", "200ms", "500ms", "1s", "2s"],
            neutral: .zero,
            get: { $0.broadcastProtocol.batching.interval ?? .zero },
            set: { scenario, interval in
                let sendsEmpty = scenario.broadcastProtocol.batching.sendsEmpty
                scenario.broadcastProtocol.batching =
                    interval == .zero ? .eager : .every(interval, sendsEmpty: sendsEmpty)
            },
            inactivity: batchingInactivity),

        Setting(
            "send-empty-batches", .spreading,
            "Send a batch even when there is nothing new. (default: off)", .flag, neutral: false,
            get: { $0.broadcastProtocol.batching.sendsEmpty },
            set: { scenario, sendsEmpty in
                guard let interval = scenario.broadcastProtocol.batching.interval else { return }
                scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: sendsEmpty)
            },
            inactivity: { scenario in
                guard scenario.broadcastProtocol.batching == .eager else { return nil }
                let advice =
                    batchingInactivity(scenario)?.advice
                    ?? "needs batches: add '--batch-interval 50ms'."
                return Inactivity(reason: "no batches", advice: advice)
            }),
    ]

    // The next two rows are not in the list above, because `Setting.all` has them near its end.

    static let retryInterval = Setting(
        "retry-interval", .spreading,
        "The time after which acked-flood resends a value. (default: 1s)",
        .interval, example: "1s", steps: ["100ms", "200ms", "500ms", "1s", "2s", "5s"],
        get: { $0.broadcastProtocol.rule[DisseminationRule.retryInterval] },
        set: { $0.broadcastProtocol.rule[DisseminationRule.retryInterval] = $1 },
        ifAbsent: Inactivity(
            reason: "no acknowledgements",
            advice: "needs acknowledgements: choose '--protocol acked-flood'."))

    static let batchClock = Setting(
        "batch-clock", .spreading,
        """
        The timing of batches: periodic (each node with its own phase), poisson (exponential \
        gaps) or synchronous (together, as in nodes that start together). (default: periodic)
        """,
        SettingFormat<AntiEntropy.Clock>.choice, steps: [], neutral: .periodic,
        get: { $0.broadcastProtocol.batchClock }, set: { $0.broadcastProtocol.batchClock = $1 },
        inactivity: { scenario in
            let broadcastProtocol = scenario.broadcastProtocol
            guard broadcastProtocol.batchTimerInterval == nil else { return nil }
            let reason =
                broadcastProtocol.batching == .eager
                ? "no batches" : "\(broadcastProtocol.rule.name) times its own batches"
            return Inactivity(reason: reason, advice: nil)
        })

    private static let fanoutSteps = ["1", "2", "3", "5", "8", "13"]

    /// Returns the reason why the protocol cannot collect values into batches; nil if it can.
    @Sendable private static func batchingInactivity(_ scenario: Scenario) -> Inactivity? {
        if scenario.protocolFile != nil {
            return Inactivity(
                reason: "the file decides",
                advice:
                    "has no use with '--protocol', whose file decides when to send: leave it out.")
        }

        let traits = scenario.broadcastProtocol.traits
        if traits.sending.decidesWhenToSend {
            return Inactivity(
                reason: "\(traits.name) sends at once",
                advice: "has no use with '--protocol \(traits.name)', which forwards each "
                    + "value by itself: leave one out.")
        }

        if scenario.broadcastProtocol.rule.roundInterval != nil {
            return Inactivity(
                reason: "nodes send in rounds",
                advice: "has no use in a protocol that sends once a round: take '--round-interval'."
            )
        }
        // Textbook gossip (push, pull or push-pull) sends only in the rounds of anti-entropy.
        if let name = scenario.textbookGossipName {
            return Inactivity(
                reason: "nodes send in rounds",
                advice: "has no use with '--protocol \(name)', which sends once a round: take "
                    + "'--gossip-interval'.")
        }

        guard scenario.broadcastProtocol.rule.sendsNothing else { return nil }
        return Inactivity(
            reason: "no dissemination",
            advice: "needs values to batch, and '--protocol none' sends none: leave one out."
        )
    }

    // MARK: Anti-entropy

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

    /// The format of a mode such as `push`, or of `none` for nil.
    private static let modeFormat = SettingFormat<AntiEntropyMode?>.choice(
        among: [nil] + AntiEntropyMode.all, name: { $0?.name ?? "none" })

    /// Returns the reason why anti-entropy has no use; nil if it may be given.
    ///
    /// It has none in a protocol that repairs losses itself and also computes a result instead of
    /// spreading values, as push-sum does with its average.
    @Sendable private static func antiEntropyInactivity(_ scenario: Scenario) -> Inactivity? {
        let traits = scenario.broadcastProtocol.traits
        let repairsLossesItself = traits.recovery.hasBuiltInFullRepair
        let computesResult = traits.goal != nil
        guard repairsLossesItself, computesResult else { return nil }

        return Inactivity(
            reason: "\(traits.name) has no repair",
            advice: "has no use with '--protocol \(traits.name)', whose rounds have "
                + "'--round-interval': leave one out.")
    }

    static let noAntiEntropy = Inactivity(
        reason: "no anti-entropy", advice: "needs anti-entropy: add '--gossip-mode push'.")
}
