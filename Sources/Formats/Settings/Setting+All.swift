import Engine

/// The table of all settings, and its rows for the cluster, the clients, the faults and the run.
extension Setting {
    /// The table, in the order of files. Given values are applied in this order too, so a
    /// setting may depend on those before it.
    ///
    /// Brackets enclose single rows; the other names are lists of rows.
    package static let all: [Setting] = [
        [preset], cluster, clients, [untilConverged], network, [roundTrip], bandwidth, faults,
        disseminationSettings, rounds, antiEntropySettings, gossipPeerSettings, run, [tcp],
        membership, valueScheduleSettings,
        gossipSub, [retryInterval, batchClock, handOff],
    ].flatMap { (settings: [Setting]) in settings }

    // MARK: Preset and cluster

    static let preset = Setting(
        "preset", .run, isLive: false,
        "A named scenario, such as blog-heap; other options override parts of it.",
        discussion: presets.map { "\($0.name): \($0.summary)\n" }.joined()
            + "The blog- presets follow the article \"Efficient Gossip in Distributed Systems\".",
        .choice(among: presets) { $0.name },
        get: { scenario in presets.first { $0.scenario == scenario } },
        set: { scenario, preset in scenario = preset.scenario })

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
                text in
                guard let rate = OptionText.rate(text) else { return nil }
                let isValid = rate == 0 || (0.001...1e6).contains(rate)
                return isValid ? rate : nil
            },
            example: "100, operations a second",
            steps: ["0", "1", "2", "5", "10", "20", "50", "100", "200", "500", "1000"],
            get: { $0.workload.rate },
            // As in a running cluster, a new rate cancels `--rest` and `--value-interval`, unless
            // the previous rate was 0.
            set: { scenario, rate in ScenarioChange.rate(rate).apply(to: &scenario) }),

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
            discussion: "none, or any of " + familyNames.joined(separator: ","),
            familyListFormat, placeholder: "list",
            steps: ["none"] + familyNames + [familyNames.joined(separator: ",")],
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

    private static let familyNames = Nemesis.Family.allCases.map(\.rawValue)

    /// The format of `partition,kill` and `none`.
    private static let familyListFormat = SettingFormat<[Nemesis.Family]>(
        parse: OptionText.families,
        value: { families in
            .text(families.isEmpty ? "none" : families.map(\.rawValue).joined(separator: ","))
        },
        choices: ["none"] + familyNames)

    // MARK: Run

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
