import Engine

/// The settings that choose and tune dissemination, as in `--dissemination plumtree`.
extension Setting {
    static let disseminationSettings = [
        // `builtInProtocol` also accepts names that stand for several settings, such as push-pull.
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

                // Suggest a batch interval only if the protocol can use one.
                let advice =
                    batchingInactivity(scenario)?.advice
                    ?? "needs batches: add '--batch-interval 50ms'."
                return Inactivity(reason: "no batches", advice: advice)
            }),
    ]

    // The next three rows are not in the list above, because `Setting.all` has them near its end.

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
        // Batches have the same three kinds of clock as the exchanges of `--gossip-clock`.
        SettingFormat<AntiEntropy.Clock>.choice, steps: [], neutral: .periodic,
        get: { $0.broadcastProtocol.batchClock }, set: { $0.broadcastProtocol.batchClock = $1 },
        inactivity: { scenario in
            let broadcastProtocol = scenario.broadcastProtocol
            let hasBatchTimer = broadcastProtocol.batchTimerInterval != nil
            if hasBatchTimer { return nil }

            let reason =
                broadcastProtocol.batching == .eager
                ? "no batches" : "\(broadcastProtocol.rule.name) times its own batches"
            return Inactivity(reason: reason, advice: nil)
        })

    static let handOff = Setting(
        "hand-off", .spreading, isLive: false,
        """
        In the hub protocol, send a client's value to another node before acknowledging it, so \
        that one crash cannot lose it. (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.broadcastProtocol.rule[DisseminationRule.handOff] ?? false },
        set: { $0.broadcastProtocol.rule[DisseminationRule.handOff] = $1 },
        inactivity: { scenario in
            guard scenario.broadcastProtocol.rule[DisseminationRule.handOff] == nil else {
                return nil
            }
            return Inactivity(
                reason: "not the hub",
                advice: "needs the hub protocol: choose '--preset default-node'.")
        })

    static let fanoutSteps = ["1", "2", "3", "5", "8", "13"]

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

        let ruleSendsInRounds = scenario.broadcastProtocol.rule.roundInterval != nil
        if ruleSendsInRounds {
            return Inactivity(
                reason: "nodes send in rounds",
                advice: "has no use in a protocol that sends once a round: take '--round-interval'."
            )
        }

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

}
