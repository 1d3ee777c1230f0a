import ArgumentParser
import Engine
import Files

/// The setting that gives each link its own latency, from a column of the topology's file:
///
///     --topology net.csv --link-latency latency_ms
extension Setting {
    /// The setting's `set` cannot throw. If the file lacks the column, it leaves no latencies, and
    /// `Scenario.checkLinkLatencies` reports the mistake once all settings are applied.
    static let linkLatency = Setting(
        "link-latency", .network, isLive: false,
        """
        Give each link its own latency, from the topology's file: the name of a column or \
        attribute, distance, or none. (default: the column of latencies, if there is one)
        """,
        discussion: """
            Numbers are milliseconds, unless they or the name end in s, us or km. A column without \
            a heading goes by its number, such as 3. distance uses the nodes' longitudes and \
            latitudes, and the speed of light in fibre, 200 km per ms.
            """,
        SettingFormat<String>(parse: { $0 }, value: { .text($0) }), placeholder: "column",
        example: "latency_ms, a column of the topology's file, or distance", neutral: "none",
        get: { $0.network.linkLatencies?.name },
        set: { scenario, name in
            let latencies = try? LinkLatencyReader(scenario.topology)?.latencies(name)
            scenario.useLinkLatencies(latencies)
        },
        inactivity: { scenario in
            let hasGraphFile = scenario.topology.givenGraph != nil
            let hasLatencies = scenario.network.linkLatencies != nil
            return (hasGraphFile || hasLatencies) ? nil : noGraphFile
        }
    ).parsingFirst { text in
        // A command that repeats a run may carry the latencies: `inline:NAME:CONTENTS`.
        guard let file = InlineFile(word: text) else { return nil }
        return GivenSetting(try LinkLatencies(file.contents, called: file.name))
    }
}

extension GivenSetting {
    /// Creates the setting `--link-latency` with the latencies of a stored run, which need no file.
    init(_ latencies: LinkLatencies) {
        self.init(name: Setting.linkLatency.name, text: latencies.name, isFromStoredRun: true) {
            $0.useLinkLatencies(latencies)
        }
    }
}

extension Scenario {
    /// Makes `latencies` the source of the links' latencies; nil only removes the present ones.
    mutating func useLinkLatencies(_ latencies: LinkLatencies?) {
        if latencies != nil { network.prepareForPerLinkLatencies() }
        network.linkLatencies = latencies
    }

    /// Throws a `ValidationError` if the links' latencies were read for other nodes. Also throws if
    /// the user gave `--link-latency`, but no latencies could be read. `given` is that option with
    /// its value; nil if the user did not give it.
    func checkLinkLatencies(given: GivenSetting?) throws {
        if let latencies = network.linkLatencies {
            let hasSameNodes =
                latencies.nodeCount == nodeCount && !topology.edits.contains(where: \.changesNodes)
            if hasSameNodes { return }
            throw ValidationError(
                "'--link-latency \(latencies.name)' is for the \(latencies.nodeCount) nodes of "
                    + "\(latencies.file): keep these nodes, or give '--link-latency none'.")
        }

        // No latencies are expected after the neutral value, `none`, or without a graph file.
        guard let given, !given.isNeutral, let file = topology.givenGraph?.name else { return }

        // Reading has failed in `set`, which dropped the error. Read again to throw that error.
        _ = try LinkLatencyReader(topology)?.latencies(given.text)

        // There was no reader, because the graph comes from a stored run and not from its file.
        throw ValidationError(
            "a stored graph has no columns: give '--topology \(file)' with '--link-latency'.")
    }
}
