import ArgumentParser
import Engine
import Files
import Text

/// The topology, and the settings that say how its file is read.
extension Setting {
    /// A mistake in a file is reported once all settings are known, since `--topology-format` may
    /// remove it.
    static let topology: Setting = {
        var setting = Setting(
            "topology", .cluster,
            "The topology: grid, heap, tree4, line, star, a file with a graph, and more. (default: grid)",
            discussion: Overlay.help,
            SettingFormat<Overlay>(
                parse: { try Overlay.read($0) }, value: { .text($0.name) },
                choices: Overlay.choices,
                placeholder: "name|file"),
            get: { $0.overlay }, set: { $0.use($1) })
        setting.parse = { [read = setting.parse] text in
            do {
                return try read(text)
            } catch let error as GraphFileError {
                guard text == "-" || error.file.map(LineFile.exists) == true else {
                    throw ValidationError("\(error)")
                }
                return GivenSetting(name: "topology", text: text, fileError: error) { _ in }
            }
        }
        return setting
    }()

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
            return metadata.isFormatGiven
                ? metadata.format.flatMap(GraphFormat.init(rawValue:)) : nil
        }, set: { _, _ in },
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
        inactivity: {
            $0.overlay.givenGraph == nil && $0.network.linkLatencies == nil ? noGraphFile : nil
        }
    ).parsingFirst { text in
        try InlineFile(word: text).map {
            GivenSetting(try LinkLatencies($0.contents, called: $0.name))
        }
    }

    private static let noGraphFile = Inactivity(
        reason: "no graph file", advice: "needs a graph in a file: add '--topology FILE'.")
}

extension GraphFormat {
    /// Parses the value of `--topology-format`. Throws a `ValidationError`.
    fileprivate init(text: String) throws {
        let synonyms: [String: GraphFormat] = [
            "edgelist": .edgeList, "edges": .edgeList, "neighbourlist": .neighborList,
            "neighbours": .neighborList, "neighbors": .neighborList, "adjlist": .neighborList,
            "adjacencylist": .neighborList, "adjacencymatrix": .matrix, "graphviz": .dot,
        ]
        let plain = { (name: String) in name.lowercased().filter(\.isLetter) }
        let words = [plain(text), String(plain(text).dropLast(text.hasSuffix("s") ? 1 : 0))]
        let known = words.compactMap { word in
            synonyms[word] ?? Self.allCases.first { plain($0.rawValue) == word }
        }
        self =
            try known.first
            ?? OptionText.choice(text, among: Self.allCases.map { ($0.rawValue, $0) })
    }
}

extension GivenSetting {
    /// Creates the setting `--topology` with `overlay`.
    init(_ overlay: Overlay) {
        self.init(name: Setting.topology.name, text: overlay.name) { $0.use(overlay) }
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
    fileprivate mutating func use(_ topology: Overlay) {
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
            guard latencies.nodeCount != nodeCount || overlay.edits.contains(where: \.changesNodes)
            else { return }
            throw ValidationError(
                "'--link-latency \(latencies.name)' is for the \(latencies.nodeCount) nodes of "
                    + "\(latencies.file): keep these nodes, or give '--link-latency none'.")
        }
        guard let given, !given.isNeutral, let file = overlay.givenGraph?.name else { return }
        _ = try LinkLatencyReader(overlay)?.latencies(given.text)
        throw ValidationError(
            "a stored graph has no columns: give '--topology \(file)' with '--link-latency'.")
    }
}
