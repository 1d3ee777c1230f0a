import Engine

/// The table of settings, in the order of menus and files. A setting may depend on those before it.
extension Setting {
    package static let all: [Setting] = [
        [preset], cluster, clients, [untilConverged], network, [roundTrip], bandwidth, faults,
        disseminationSettings, rounds, antiEntropySettings, gossipPeerSettings, run, [tcp],
        membership, [legacyConvergence], valueScheduleSettings,
        gossipSub, [retryInterval, batchClock, legacyRestarts, legacyCopying],
    ].flatMap { (settings: [Setting]) in settings }

    static let preset = Setting(
        "preset", .run, isLive: false,
        "A named scenario, such as blog-heap; other options override parts of it.",
        discussion: presets.map { "\($0.name): \($0.summary)\n" }.joined()
            + "The blog- presets follow the article \"Efficient Gossip in Distributed Systems\".",
        .choice(among: presets) { $0.name },
        get: { scenario in presets.first { $0.scenario == scenario } },
        set: { $0 = $1.scenario })

    private static let presets = NamedScenario.all

    static let cluster = [
        Setting(
            "node-count", .cluster, isLive: false, "The number of nodes. (default: 25)",
            .wholeNumber(1...1_000_000), example: "25",
            steps: [
                "1", "2", "3", "5", "9", "16", "25", "36", "49", "64", "100", "225", "400", "1000",
            ],
            get: { $0.nodeCount }, set: { $0.nodeCount = $1 }),
        topology, topologyFormat,
    ]

    // MARK: Clients and faults

    static let clients = [
        Setting(
            "rate", .clients, "Client operations per second; 0 for no clients. (default: 100)",
            .number("a number from 0.001 to 1000000, such as 100, or 0 for no clients at all") {
                OptionText.rate($0).flatMap { $0 == 0 || (0.001...1e6).contains($0) ? $0 : nil }
            },
            example: "100, operations a second",
            steps: ["0", "1", "2", "5", "10", "20", "50", "100", "200", "500", "1000"],
            get: { $0.workload.rate },
            set: { LiveChange.rate($1).apply(to: &$0) }),
        Setting(
            "rest", .clients, isLive: false,
            """
            Clients send one value at a time: the next follows this long after the previous value \
            has reached all nodes. (default: requests at random times)
            """,
            .duration(in: .milliseconds), example: "250ms",
            steps: ["100ms", "250ms", "500ms", "1s", "2s"],
            get: { $0.workload.pauseAfterSpread },
            set: { $0.workload.pace = .pauseAfterSpread($1) }),
        Setting(
            "time-limit", .clients, isLive: false,
            "The workload's duration, in seconds. (default: 20)",
            discussion:
                "With memberlist's probes, later faults raise the default to 10 s after the last.",
            .seconds, example: "20, seconds",
            get: { $0.workload.timeLimit }, set: { $0.workload.timeLimit = $1 }),
        Setting(
            "value-size", .clients, isLive: false,
            "The payload size of a value, in bytes. (default: 0)",
            .bytes(upTo: 100_000_000), example: "200, bytes",
            get: { $0.workload.valueSize == 0 ? nil : $0.workload.valueSize },
            set: { $0.workload.valueSize = $1 }),
    ]

    static let valueScheduleSettings = [
        Setting(
            "value-interval", .clients, isLive: false,
            """
            Clients send a value at this interval, each to a random node. (default: requests at \
            random times)
            """,
            .duration(in: .seconds, from: .milliseconds(1)), example: "6s",
            steps: ["100ms", "500ms", "1s", "2s", "6s", "12s"],
            get: { $0.workload.valueInterval },
            set: { $0.workload.pace = .interval($1) }),
        Setting(
            "warm-up", .clients, isLive: false,
            "The time before the first request, as a part of --time-limit. (default: 0s)",
            .duration(in: .seconds), example: "5s",
            get: { $0.workload.warmUp == .zero ? nil : $0.workload.warmUp },
            set: { $0.workload.warmUp = $1 }),
    ]

    static let faults = [
        Setting(
            "nemesis", .faults,
            "The kinds of faults to inject at random during the workload, such as partition,kill. (default: none)",
            discussion: "none, or any of " + families.joined(separator: ","),
            SettingFormat<[Nemesis.Family]>(
                parse: OptionText.families,
                value: {
                    .text($0.isEmpty ? "none" : $0.map(\.rawValue).joined(separator: ","))
                }, choices: ["none"] + families),
            placeholder: "list", steps: ["none"] + families + [families.joined(separator: ",")],
            hasCommas: true,
            get: { $0.nemesis.families }, set: { $0.nemesis.families = $1 }),
        Setting(
            "nemesis-interval", .faults,
            "The mean time between a fault of --nemesis and its end, in seconds. (default: 10)",
            .seconds, example: "10, seconds",
            steps: ["1", "2", "5", "10", "20"],
            get: { $0.nemesis.families.isEmpty ? nil : $0.nemesis.interval },
            set: { $0.nemesis.interval = $1 },
            ifAbsent: Inactivity(
                reason: "no nemesis",
                advice: "needs random faults: add '--nemesis partition'.")),
        fault,
    ]

    private static let families = Nemesis.Family.allCases.map(\.rawValue)

    // MARK: Protocol

    static let disseminationSettings = [
        Setting(
            "dissemination", .spreading,
            "A built-in protocol, as for --protocol.",
            SettingFormat<DisseminationRule>(
                parse: { try OptionText.choice($0, among: rules.map { ($0.name, $0) }) },
                value: { .text($0.name) }, choices: rules.map(\.name)),
            get: { $0.protocolFile == nil ? $0.broadcastProtocol.rule : nil },
            set: { $0.broadcastProtocol.switchRule($1) }
        ).parsingFirst(builtInProtocol),
        protocolFile, assignments,
        Setting(
            "dissemination-fanout", .spreading,
            "The fan-out: the number of random peers that a node sends a value to. (default: 5)",
            .wholeNumber(1...999_999), example: "5", steps: fanouts, isFanout: true,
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
            set: {
                $0.broadcastProtocol.rule.runsFailureDetector = $1
                if !$1 { $0.broadcastProtocol = $0.broadcastProtocol.withoutProbes }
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
            inactivity: noValuesToCollect),
        Setting(
            "send-empty-batches", .spreading,
            "Send a batch even when there is nothing new. (default: off)", .flag, neutral: false,
            get: { $0.broadcastProtocol.batching.sendsEmpty },
            set: { scenario, sendsEmpty in
                guard let interval = scenario.broadcastProtocol.batching.interval else { return }
                scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: sendsEmpty)
            },
            inactivity: {
                if $0.broadcastProtocol.batching != .eager { return nil }
                return Inactivity(
                    reason: "no batches",
                    advice: noValuesToCollect($0)?.advice
                        ?? "needs batches: add '--batch-interval 50ms'.")
            }),
    ]

    private static let retryInterval = Setting(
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
        inactivity: {
            let spreading = $0.broadcastProtocol
            guard spreading.batchTimerInterval == nil else { return nil }
            let reason =
                spreading.batching == .eager
                ? "no batches" : "\(spreading.rule.name) times its own batches"
            return Inactivity(reason: reason, advice: nil)
        })

    private static let rules = DisseminationRule.all

    private static let fanouts = ["1", "2", "3", "5", "8", "13"]

    @Sendable private static func noValuesToCollect(_ scenario: Scenario) -> Inactivity? {
        if scenario.protocolFile != nil {
            return Inactivity(
                reason: "the file decides",
                advice:
                    "has no use with '--protocol', whose file decides when to send: leave it out.")
        }
        if case let traits = scenario.broadcastProtocol.traits, traits.sending.decidesWhenToSend {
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

    static let antiEntropySettings = [
        Setting(
            "gossip-mode", .repair,
            "The anti-entropy mode: periodic exchanges with random peers, which repair losses.",
            discussion: modes.choices.joined(separator: ", "), modes,
            neutral: .some(nil),
            get: { .some($0.broadcastProtocol.antiEntropyMode) },
            set: { $0.broadcastProtocol.antiEntropyMode = $1 },
            inactivity: nothingToRepair),
        Setting(
            "gossip-interval", .repair,
            "The time between a node's anti-entropy exchanges. (default: 5s)",
            .interval, example: "5s",
            steps: ["100ms", "200ms", "500ms", "1s", "2s", "5s", "10s"],
            get: { $0.broadcastProtocol.antiEntropy?.interval },
            set: { $0.broadcastProtocol.antiEntropy?.interval = $1 }, ifAbsent: noRepair,
            inactivity: nothingToRepair),
        Setting(
            "gossip-fanout", .repair,
            "The anti-entropy fan-out: the number of random peers per round. (default: 5)",
            .wholeNumber(1...999_999), example: "5", steps: fanouts, isFanout: true,
            get: { $0.broadcastProtocol.antiEntropy?.fanout },
            set: { $0.broadcastProtocol.antiEntropy?.fanout = $1 }, ifAbsent: noRepair,
            inactivity: nothingToRepair),
        Setting(
            "gossip-clock", .repair,
            """
            The timing of exchanges: periodic (each node with its own phase), poisson (exponential \
            gaps) or synchronous (in rounds). (default: periodic)
            """,
            SettingFormat<AntiEntropy.Clock>.choice,
            get: { $0.broadcastProtocol.antiEntropy?.clock },
            set: { $0.broadcastProtocol.antiEntropy?.clock = $1 }, ifAbsent: noRepair,
            inactivity: nothingToRepair),
        Setting(
            "gossip-relay", .repair,
            "Relay the values that were learned by anti-entropy. (default: on)",
            .flag,
            get: { $0.broadcastProtocol.antiEntropy?.relays },
            set: { $0.broadcastProtocol.antiEntropy?.relays = $1 }, ifAbsent: noRepair,
            inactivity: nothingToRepair),
    ]

    private static let modes = SettingFormat<AntiEntropyMode?>.choice(
        among: [nil] + AntiEntropyMode.all
    ) {
        $0?.name ?? "none"
    }

    @Sendable private static func nothingToRepair(_ scenario: Scenario) -> Inactivity? {
        let traits = scenario.broadcastProtocol.traits
        guard traits.recovery.hasBuiltInFullRepair, traits.goal != nil else { return nil }
        return Inactivity(
            reason: "\(traits.name) has no repair",
            advice: "has no use with '--protocol \(traits.name)', whose rounds have "
                + "'--round-interval': leave one out.")
    }

    private static let noRepair = Inactivity(
        reason: "no anti-entropy", advice: "needs anti-entropy: add '--gossip-mode push'.")

    // MARK: Run

    static let legacyRestarts = Setting(
        "legacy-restarts", .run, isLive: false,
        """
        Restart nodes of the hub protocol as version 0.9.0 did, to repeat its runs: they stay \
        idle until a message arrives. (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.hasLegacyRestarts }, set: { $0.hasLegacyRestarts = $1 })

    static let run = [
        Setting(
            "durable", .run, isLive: false,
            """
            Nodes persist a client's value before they acknowledge it, and recover it after a \
            crash. (default: off)
            """, .flag, neutral: false,
            get: { $0.hasDurableNodes }, set: { $0.hasDurableNodes = $1 }),
        Setting(
            "recovery", .run, isLive: false,
            """
            The quiet time before the final reads. (default: 10s, plus a push/pull interval for \
            memberlist: 40s in memberlist-lan, 70s in memberlist-wan)
            """,
            .duration(in: .seconds), example: "10s",
            get: { $0.recovery }, set: { $0.recovery = $1 }),
        Setting(
            "seed", .run, isLive: false, "The seed of all random numbers. (default: 42)",
            SettingFormat<UInt64>(parse: OptionText.seed, value: { .integer($0) }),
            placeholder: "number", example: "42",
            get: { $0.seed }, set: { $0.seed = $1 }),
    ]
}
