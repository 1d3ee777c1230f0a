import Engine

/// The settings of the network between nodes, such as `--latency 50 --loss 0.05`.
///
/// Latencies come from one of three sources: a mean for all messages (`--latency`), a `LatencyMap`
/// (`--latency-map`), or the links in the topology's file (`--link-latency`).
extension Setting {
    static let network = [
        Setting(
            "latency", .network,
            "The mean latency between nodes, in milliseconds. (default: 100)",
            .milliseconds, placeholder: "ms", example: "100, milliseconds",
            steps: ["0", "1", "5", "10", "20", "50", "100", "200", "500", "1000"],
            get: { $0.network.latencyMap == nil ? $0.network.latency.mean : nil },
            set: { scenario, mean in
                scenario.network.latency.mean = mean
                scenario.network.removePerLinkLatencies()
            },
            ifAbsent: Inactivity(reason: "the run has a latency map", advice: nil)),
        latencyMap, linkLatency,
        Setting(
            "latency-dist", .network,
            """
            The latency distribution: constant, uniform or exponential. As in Maelstrom, a slow \
            message holds up later ones to the same node; '--network ideal' makes the delays \
            independent. (default: constant)
            """,
            SettingFormat<LatencyModel.Distribution>.choice,
            get: { $0.network.latency.distribution },
            set: { $0.network.latency.distribution = $1 }),
        Setting(
            "loss", .network,
            "The probability that a message between nodes is lost. (default: 0)",
            .share, placeholder: "0...1", example: "0.05 of all messages, or 0.3 n0>n1",
            steps: ["0", "0.01", "0.05", "0.1", "0.2", "0.5"],
            get: { $0.network.loss }, set: { $0.network.loss = $1 }),
        Setting(
            "network", .network, isLive: false,
            """
            The network model: maelstrom (with a queue per receiver) or ideal (no queues). \
            (default: maelstrom, but ideal with a latency map or latencies of links)
            """,
            SettingFormat<NetworkModel.Delivery>.choice, steps: [],
            get: { $0.network.delivery }, set: { $0.network.delivery = $1 }),
    ]

    /// A map resets `--latency` to its default, which is then unused.
    static let latencyMap = Setting(
        "latency-map", .network, isLive: false,
        "A file with groups of nodes and the mean latency from group to group. (default: no map)",
        discussion: """
            Lines such as 'eu n0-n8', a group and its nodes, and 'eu us 80', the milliseconds \
            that a message takes, both ways unless 'us eu 90' is there too. Or a table from a \
            spreadsheet: a matrix with the groups in its first row and column, or a line for each \
            pair. Without lines for nodes, the groups share them evenly, and each gets at least one.
            """,
        SettingFormat<LatencyMap>(
            parse: LatencyMapParser.readMap(fromFileAt:), value: { .text($0.name) }),
        placeholder: "file", example: "the name of a file with groups and latencies",
        hasCommas: true,
        get: { $0.network.latencyMap }, set: { $0.useLatencyMap($1) })

    /// The flag is stored in the latency map or in the links' latencies, so it does not pass to a
    /// new map.
    static let roundTrip = Setting(
        "round-trip", .network, isLive: false,
        """
        The latency map, or the column of --link-latency, has round-trip times, as cloud providers \
        publish them. They are halved; a map's are rounded up to whole milliseconds. (default: off, \
        unless the file says so)
        """, .flag, steps: [], neutral: false,
        get: { scenario in
            let network = scenario.network
            return network.latencyMap?.isRoundTrip ?? network.linkLatencies?.isRoundTrip ?? false
        },
        set: { scenario, isRoundTrip in
            scenario.network.latencyMap?.isRoundTrip = isRoundTrip
            scenario.network.linkLatencies?.isRoundTrip = isRoundTrip
        },
        inactivity: { scenario in
            // The flag needs latencies from a table: a column of the topology's file (`arcs`), or a
            // map. It does not apply to latencies that are computed from distances.
            if case .arcs? = scenario.network.linkLatencies?.basis { return nil }
            if scenario.network.latencyMap != nil { return nil }
            return Inactivity(
                reason: "no latency map",
                advice: "needs a table of latencies: add '--latency-map FILE'.")
        })

    /// Returns the setting with the latency map in `text`, as a run has stored it under `name`.
    ///
    /// Throws a `ValidationError` if `text` is not a latency map.
    static func latencyMap(_ text: String, called name: String) throws -> GivenSetting {
        let map = try LatencyMapParser.parseStoredMap(from: text, fileName: name)
        return GivenSetting(name: "latency-map", text: name, apply: { $0.useLatencyMap(map) })
    }

    static let tcp = Setting(
        "tcp", .network, isLive: false,
        """
        Open a TCP connection for each message, as Mimir and Loki do: it takes three latencies to \
        arrive, and memberlist packets can be up to 10 MiB. (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.network.opensConnections }, set: { $0.network.opensConnections = $1 })
}

extension NetworkModel {
    /// Removes the links' own latencies, to make way for others. If there were none, the links
    /// become independent, because in Maelstrom's queues a fast message would wait behind a slow
    /// one. `--network` comes later in the table of settings, and so overrides that.
    mutating func prepareForPerLinkLatencies() {
        if hasSingleMeanLatency { delivery = .ideal }
        removePerLinkLatencies()
    }
}

extension Scenario {
    /// Makes `map` the only source of latencies. If the map assigns no nodes to its groups, the
    /// cluster's nodes are divided evenly among the groups. The cluster grows until each has one;
    /// `GivenSettings` refuses that if the user has fixed its size.
    fileprivate mutating func useLatencyMap(_ map: LatencyMap) {
        network.prepareForPerLinkLatencies()
        if map.nodeCount == 0 { nodeCount = max(nodeCount, map.groups.count) }
        network.latencyMap = map.nodeCount > 0 ? map : map.divided(among: nodeCount)

        let defaultNetwork = NetworkModel()
        network.latency.meanMilliseconds = defaultNetwork.latency.meanMilliseconds
    }
}
