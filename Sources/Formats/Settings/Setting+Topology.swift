import ArgumentParser
import Engine
import Files
import Text

/// The topology, and the settings that say how its file is read.
///
/// A topology is built in (`--topology grid`) or is a graph in a file. For a file, two more options
/// apply: `--topology net.txt --topology-format edge-list --link-latency latency_ms`.
extension Setting {
    static let topology = Setting(
        "topology", .cluster,
        "The topology: grid, heap, tree4, line, star, a file with a graph, and more. (default: grid)",
        discussion: Overlay.help,
        SettingFormat<Overlay>(
            parse: { try Overlay.read($0) }, value: { .text($0.name) },
            choices: Overlay.choices, placeholder: "name|file"),
        get: { $0.overlay }, set: { $0.useTopology($1) }
    ).deferringFileErrors()

    /// Returns the same setting, which keeps a mistake in a graph file as `fileError` instead of
    /// throwing it.
    ///
    /// The mistake is reported once all settings are known, since `--topology-format` may remove
    /// it. A file that does not exist is reported at once.
    private func deferringFileErrors() -> Setting {
        var setting = self
        setting.parse = { [parse, name] text in
            do {
                return try parse(text)
            } catch let error as GraphFileError {
                let isStandardInput = text == "-"
                guard isStandardInput || (error.file.map(LineFile.exists) ?? false) else {
                    throw ValidationError("\(error)")
                }
                return GivenSetting(name: name, text: text, fileError: error) { _ in }
            }
        }
        return setting
    }

    /// `GivenSettings` applies it, together with the topology.
    static let topologyFormat = Setting(
        "topology-format", .cluster, isLive: false,
        """
        The format of the topology's file: \(GraphFormat.allCases.map(\.rawValue).joined(separator: ", ")). \
        (default: by its content)
        """,
        SettingFormat<GraphFormat>(
            parse: GraphFormat.init(text:), value: { .text($0.rawValue) },
            choices: GraphFormat.allCases.map(\.rawValue), placeholder: "format"), steps: [],
        get: { scenario in
            let metadata = scenario.overlay.metadata
            guard metadata.isFormatGiven else { return nil }
            return metadata.format.flatMap(GraphFormat.init(rawValue:))
        },
        set: { _, _ in },
        inactivity: { $0.overlay.givenGraph == nil ? noGraphFile : nil })

    /// A column that the file lacks leaves no latencies, and `GivenSettings` then says why.
    static let linkLatency = Setting(
        "link-latency", .network, isLive: false,
        """
        Give each link its own latency, from the topology's file: the name of a column or \
        attribute, or distance. (default: none)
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
            let latencies = try? LinkLatencyReader(scenario.overlay)?.latencies(name)
            scenario.network.linkLatencies = latencies
            if latencies != nil { scenario.network.latencyMap = nil }
        },
        inactivity: { scenario in
            let hasSource =
                scenario.overlay.givenGraph != nil || scenario.network.linkLatencies != nil
            return hasSource ? nil : noGraphFile
        }
    ).parsingFirst { text in
        // A command that repeats a run may carry the latencies: `inline:NAME:CONTENTS`.
        guard let file = InlineFile(word: text) else { return nil }
        return GivenSetting(try LinkLatencies(file.contents, called: file.name))
    }

    private static let noGraphFile = Inactivity(
        reason: "no graph file", advice: "needs a graph in a file: add '--topology FILE'.")
}

extension GraphFormat {
    private static let synonyms: [String: GraphFormat] = [
        "edgelist": .edgeList, "edges": .edgeList, "neighbourlist": .neighborList,
        "neighbours": .neighborList, "neighbors": .neighborList, "adjlist": .neighborList,
        "adjacencylist": .neighborList, "adjacencymatrix": .matrix, "graphviz": .dot,
    ]

    /// Parses the value of `--topology-format`: `edge-list`, or loosely `Edge_Lists`. Throws a
    /// `ValidationError`.
    fileprivate init(text: String) throws {
        let word = Self.lowercaseLetters(of: text)
        if let format = Self.format(called: word) {
            self = format
        } else if text.hasSuffix("s"), let singular = Self.format(called: String(word.dropLast())) {
            self = singular
        } else {
            // This throws the error that lists the formats.
            self = try OptionText.choice(text, among: Self.allCases.map { ($0.rawValue, $0) })
        }
    }

    /// Returns the format whose name or synonym is `word`, which has only lowercase letters.
    private static func format(called word: String) -> GraphFormat? {
        synonyms[word] ?? allCases.first { lowercaseLetters(of: $0.rawValue) == word }
    }

    private static func lowercaseLetters(of name: String) -> String {
        name.lowercased().filter(\.isLetter)
    }
}

extension GivenSetting {
    /// Creates the setting `--topology` with `overlay`.
    init(_ overlay: Overlay) {
        self.init(name: Setting.topology.name, text: overlay.name) { $0.useTopology(overlay) }
    }

    /// Creates the setting `--link-latency` with latencies that were stored.
    init(_ latencies: LinkLatencies) {
        self.init(name: Setting.linkLatency.name, text: latencies.name, isStored: true) {
            $0.network.linkLatencies = latencies
        }
    }

    /// The number of nodes that the setting demands as a topology; nil if it demands none.
    package var requiredNodeCount: Int? {
        var scenario = Scenario()
        apply(&scenario)
        return scenario.overlay.requiredNodeCount
    }

    /// Returns this topology with its file read in the format that `format` names. Throws a
    /// `ValidationError` for a mistake in the file.
    package func topology(in format: GivenSetting?) throws -> GivenSetting {
        guard let format else {
            if let fileError { throw ValidationError("\(fileError)") }
            return self
        }

        do {
            return try FileScope.$current.withValue(format.scope) {
                GivenSetting(try Overlay.read(text, format: GraphFormat(text: format.text)))
            }
        } catch let error as GraphFileError {
            throw ValidationError("\(error)")
        }
    }
}

extension Scenario {
    /// Sets the topology, and the number of nodes if the topology determines it. The latencies of
    /// another file's links give way to the same column of this file.
    fileprivate mutating func useTopology(_ topology: Overlay) {
        overlay = topology
        nodeCount = topology.requiredNodeCount ?? nodeCount

        guard let old = network.linkLatencies, let file = topology.givenGraph?.name,
            file != old.file
        else { return }
        network.linkLatencies = try? LinkLatencyReader(topology)?.latencies(old.name)
        network.linkLatencies?.isRoundTrip = old.isRoundTrip
    }

    /// Throws if the latencies called `given` could not be read, or are those of other nodes.
    func checkLinkLatencies(given: GivenSetting?) throws {
        if let latencies = network.linkLatencies {
            let hasSameNodes =
                latencies.nodeCount == nodeCount && !overlay.edits.contains(where: \.changesNodes)
            if hasSameNodes { return }
            throw ValidationError(
                "'--link-latency \(latencies.name)' is for the \(latencies.nodeCount) nodes of "
                    + "\(latencies.file): keep these nodes, or give '--link-latency none'.")
        }

        guard let given, !given.isNeutral, let file = overlay.givenGraph?.name else { return }

        // The setting has left no latencies, and dropped the error. Reading again throws that
        // error, unless the graph is a stored one, for which there is no reader.
        _ = try LinkLatencyReader(overlay)?.latencies(given.text)
        throw ValidationError(
            "a stored graph has no columns: give '--topology \(file)' with '--link-latency'.")
    }
}
