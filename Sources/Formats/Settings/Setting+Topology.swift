import ArgumentParser
import Engine
import Files
import Text

/// The topology, and the setting that says how its file is read.
///
/// A topology is built in (`--topology grid`) or is a graph in a file (`--topology net.txt
/// --topology-format edge-list`).
///
/// Each option is parsed by itself, so a file is read in two steps:
///
/// 1. `--topology` reads it in the format that its content suggests, and keeps any mistake.
/// 2. Once all settings are known, `rereadingTopology(as:)` reads the file again if there is a
///    `--topology-format`, and otherwise throws that mistake.
extension Setting {
    static let topology = Setting(
        "topology", .cluster,
        "The topology: grid, heap, tree4, line, star, a file with a graph, and more. (default: grid)",
        discussion: ClusterTopology.help,
        SettingFormat<ClusterTopology>(
            parse: { try ClusterTopology.read($0) }, value: { .text($0.name) },
            choices: ClusterTopology.choices, placeholder: "name|file"),
        get: { $0.topology }, set: { $0.useTopology($1) }
    ).deferringFileErrors()

    /// The `set` of `--topology-format` does nothing, because the format takes effect in step 2.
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
            let metadata = scenario.topology.metadata
            // A format that was detected from the content is not a value of this option.
            guard metadata.isFormatGiven else { return nil }
            return metadata.format.flatMap(GraphFormat.init(rawValue:))
        },
        set: { _, _ in },
        inactivity: { scenario in
            let hasGraphFile = scenario.topology.givenGraph != nil
            return hasGraphFile ? nil : noGraphFile
        })

    static let noGraphFile = Inactivity(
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
    init(_ topology: ClusterTopology) {
        self.init(name: Setting.topology.name, text: topology.name) { $0.useTopology(topology) }
    }

    /// The topology that this `--topology` selects.
    var topology: ClusterTopology {
        var scenario = Scenario()
        apply(&scenario)
        return scenario.topology
    }

    /// The number of nodes of that topology; nil if it is not fixed.
    package var requiredNodeCount: Int? { topology.requiredNodeCount }

    /// Performs step 2: returns this `--topology` with its file read in the `--topology-format`,
    /// or unchanged if `format` is nil. Throws a `ValidationError` for a mistake in the file.
    package func rereadingTopology(as format: GivenSetting?) throws -> GivenSetting {
        guard let format else {
            if let fileError { throw ValidationError("\(fileError)") }
            return self
        }

        do {
            // A lesson's settings may not read arbitrary files. `fileScope` is the restriction that
            // was in force when the format was parsed, and it must hold for this reading too.
            return try FileScope.$current.withValue(format.fileScope) {
                GivenSetting(try ClusterTopology.read(text, format: GraphFormat(text: format.text)))
            }
        } catch let error as GraphFileError {
            throw ValidationError("\(error)")
        }
    }
}

extension Scenario {
    /// Sets the topology, and the number of nodes if the topology determines it.
    ///
    /// If the links' latencies came from a column of another file, such as `latency_ms`, they are
    /// reread from that column of this topology's file.
    fileprivate mutating func useTopology(_ topology: ClusterTopology) {
        self.topology = topology
        nodeCount = topology.requiredNodeCount ?? nodeCount

        guard let oldLatencies = network.linkLatencies, let newFile = topology.givenGraph?.name,
            newFile != oldLatencies.file
        else { return }

        let column = oldLatencies.name
        network.linkLatencies = try? LinkLatencyReader(topology)?.latencies(column)
        if oldLatencies.isRoundTrip { network.linkLatencies?.isRoundTrip = true }
    }
}
