import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom

/// Runs the program `maelstrom-broadcast`.
package func runMaelstromBroadcast() { MaelstromBroadcast.main() }

/// The command that serves Maelstrom's broadcast workload on stdin and stdout.
struct MaelstromBroadcast: DocumentedCommand {
    static let shortHelp = ShortHelp(
        [
            "maelstrom-broadcast", "maelstrom-broadcast blog-heap-batched",
            "maelstrom-broadcast default-node --batch-interval 200ms",
            "maelstrom-broadcast --topology heap --batch-interval 50ms --gossip-mode push",
        ],
        options: [
            "protocol", "topology", "fanout", "batch-interval", "gossip-mode", "preset", "data-dir",
        ], takesScenario: true,
        summaries: [
            "protocol": """
            A built-in protocol, such as hub or acked-flood, or a Python file. (default: hub; \
            flood with --topology, --batch-interval or any other option of a protocol)
            """,
            "topology": """
            The links of a flood: grid, heap, tree4, a file, and more. The hub needs none. \
            (default: Maelstrom's)
            """,
            "batch-interval": """
            The batch interval; 0ms sends values at once. (default: 100ms; 0ms with \
            --protocol, --topology or any other option of a protocol)
            """,
            "gossip-mode": """
            The anti-entropy mode, such as push or vectors. (default: vectors; none with \
            --protocol, --topology or any other option of a protocol)
            """,
            "challenge": """
            Selects the plain flood with which the simulator runs a challenge. To pass the \
            challenges, leave it out.
            """,
            "seed": "The seed of the node's random numbers. (default: random)",
        ],
        defaults: [
            "gossip-interval": "1s in default-node, otherwise 5s",
            "gossip-fanout": "1 in default-node, otherwise 5",
        ])

    static let configuration = CommandConfiguration(
        commandName: "maelstrom-broadcast",
        abstract:
            "A node for Maelstrom's broadcast workload. Without options, it passes challenges 3a to 3e.",
        usage: "maelstrom-broadcast [<name> ...] [<options>]",
        discussion: """
            Reads requests from stdin and writes replies to stdout, one JSON object per line. \
            Diagnostics go to stderr.

            Without options, the node runs the preset 'default-node': a hub collects all values and \
            sends them to the other nodes ten times a second, and anti-entropy takes them around \
            cuts and dead nodes. The article's designs are 'blog-heap' and 'blog-heap-batched'.

            To change one option of a preset, name the preset too. Otherwise '--topology' or any \
            option of a protocol selects the simulator's defaults: a flood without batches. A flood \
            sends each value only once, so partitions and crashes need anti-entropy, such as \
            '--gossip-mode push'. The node logs its protocol when it starts. Without \
            '--topology' or '--preset', the node uses the neighbours that Maelstrom suggests, and \
            all nodes until then. Without '--seed', the seed is random, but a random topology is \
            the same for all nodes.

            '--node-count' and the options for clients, the network and faults have no effect \
            here, because Maelstrom provides those.
            """,
        version: Release.description)

    @Argument(
        help: ArgumentHelp(
            "A preset, a topology or a protocol, such as blog-heap, tree4 or plumtree.",
            valueName: "name"), completion: .list(BareWord.names))
    var words: [String] = []

    @Option(
        help: ArgumentHelp(
            "Keep the values of clients in this folder, so that no crash loses them.",
            valueName: "folder"),
        completion: .directory)
    var dataDir: String?
    @OptionGroup(title: "Protocol") var options: ScenarioOptions

    static func main() {
        guard CommandLine.arguments.count == 1 else { runAndExit() }
        // Without options there is nothing to parse. The parser would treble the time to the first
        // reply.
        exit(after: { try serve(settings(of: standard), in: nil) })
    }

    /// The scenario whose protocol the node uses unless an option selects another.
    private static var standard: Scenario { NamedScenario.defaultNode.scenario }

    mutating func validate() throws {
        for word in words {
            let option = try BareWord.requireOption(for: word)
            guard option != "--scenario" else {
                throw ValidationError(
                    "'\(word)' is not a graph, and a node cannot repeat a stored run: name a "
                        + "preset, a topology or a protocol.")
            }
            try options.add(option, word)
        }
        words = []

        if options.given.contains("durable") {
            throw ValidationError(
                "'--durable' is for simulated nodes: a real one needs a folder for its values, "
                    + "'--data-dir FOLDER'.")
        }
        _ = try scenario
    }

    func run() throws {
        for setting in Setting.all
        where options.given.contains(setting.name)
            && ([.clients, .network, .faults].contains(setting.group)
                || setting.name == "node-count")
        {
            StandardError.writeLine(
                "maelstrom-broadcast: '--\(setting.name)' has no effect here: Maelstrom plays the clients and the network"
            )
        }
        let scenario = try scenario
        var warnings = options.given.ambiguities(in: [scenario])
        if options.given.contains("topology"), let remark = scenario.unusedTopologyRemark {
            warnings.append("warning: \(remark)")
        }
        for warning in warnings {
            StandardError.writeLine("maelstrom-broadcast: \(warning)")
        }
        try Self.serve(Self.settings(of: scenario, given: options.given.contains), in: try folder)
    }

    private var folder: DataFolder? {
        get throws {
            do throws(SystemFailure) {
                return try dataDir.map(DataFolder.init)
            } catch {
                throw ValidationError("'--data-dir \(dataDir ?? "")' cannot be used: \(error).")
            }
        }
    }

    private static func serve(_ settings: NodeSettings, in folder: DataFolder?) throws {
        var process = NodeProcess(settings: settings, folder: folder)
        do {
            try process.run()
        } catch let failure as ProtocolFailure {
            throw InputFailure("\(failure)")
        }
    }

    private var scenario: Scenario {
        get throws {
            let base = hasProtocolOptions && !impliesHub ? Scenario() : Self.standard
            return try options.scenario(base: base, knowsNodeCount: false)
        }
    }

    /// True if the options ask for version vectors, which a flood lacks, and name no protocol.
    private var impliesHub: Bool {
        options.given.text(of: "gossip-mode") == AntiEntropyMode.vectorsName
            && !["protocol", "dissemination", "preset"].contains(where: options.given.contains)
    }

    /// True if an option selects or changes the protocol or the topology.
    private var hasProtocolOptions: Bool {
        (Setting.all + [.fanout]).filter { options.given.contains($0.name) }.contains {
            [.spreading, .repair].contains($0.group) || ["preset", "topology"].contains($0.name)
        }
    }

    /// Returns the node's settings from a scenario. The topology and the seed count only if the
    /// user chose them.
    private static func settings(
        of scenario: Scenario, given isGiven: (String) -> Bool = { _ in false }
    ) -> NodeSettings {
        var settings = NodeSettings(
            broadcastProtocol: scenario.broadcastProtocol,
            seed: isGiven("seed") ? scenario.seed : .random(in: .min ... .max))
        if isGiven("topology") || isGiven("preset") { settings.overlay = scenario.overlay }
        return settings
    }
}
