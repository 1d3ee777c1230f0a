import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom

package func runMaelstromBroadcast() { MaelstromBroadcast.main() }

/// The command that serves Maelstrom's broadcast workload on stdin and stdout.
///
/// This type parses the arguments. `NodeOptions` decides which protocol they select, and
/// `NodeProcess` runs the node.
///
/// A challenge, such as `3c`, is chosen on Maelstrom's command line and not on the node's, so
/// `maelstrom-broadcast 3c` is refused as a mistake. The explicit option `--challenge 3c`, which
/// the node shares with the simulator, is accepted.
struct MaelstromBroadcast: DocumentedCommand {
    /// The bare words: arguments without an option before them. `validate` moves them to `options`.
    @Argument(
        help: ArgumentHelp(
            "A preset, a topology or a protocol, such as blog-heap, tree4 or plumtree.",
            valueName: "name"), completion: .list(BareWord.allNames))
    var words: [String] = []

    @Option(
        help: ArgumentHelp(
            "Keep the values of clients in this folder, so that no crash loses them.",
            valueName: "folder"),
        completion: .directory)
    var dataDir: String?

    /// The options that the node shares with the simulator.
    @OptionGroup(title: "Protocol") var options: ScenarioOptions

    // MARK: Parsing

    static func main() {
        let hasOnlyProgramName = CommandLine.arguments.count == 1
        guard hasOnlyProgramName else { runAndExit() }

        // Without arguments, skip the parser and start the default node directly. Running the
        // parser would treble the time until the node's first reply.
        exit(after: { try serve(NamedScenario.defaultNode.scenario, with: NodeOptions()) })
    }

    private var nodeOptions: NodeOptions { NodeOptions(given: options.given, dataFolder: dataDir) }

    /// Turns each bare word into its option, such as `tree4` into `--topology tree4`, and then
    /// checks all options.
    mutating func validate() throws {
        for word in words { try addOption(for: word) }
        words = []
        try nodeOptions.validate()
    }

    private mutating func addOption(for word: String) throws {
        let isHarnessCommand = word == "test" && BareWord.option(for: word) == nil
        if isHarnessCommand { throw ValidationError("'\(word)' \(Self.harnessAdvice)") }
        try checkIsNoChallenge(word)

        let option = try BareWord.requireOption(for: word)
        // A file that is neither a protocol nor a graph is taken for a stored run (`--scenario`),
        // which only the simulator can repeat.
        guard option != "--scenario" else {
            throw ValidationError(
                "'\(word)' is not a graph, and a node cannot repeat a stored run: name a "
                    + "preset, a topology or a protocol.")
        }

        // Two words for one option, such as `grid heap`, are an error. It suggests comparing them
        // with the `race` command.
        try options.addBareWord(option, word, raceCommand: "gossip-lab race")
    }

    /// Throws for the name of a challenge, even if it also names a topology, as `3d` does.
    private func checkIsNoChallenge(_ word: String) throws {
        guard BroadcastChallenge.named(word.lowercased()) != nil else { return }

        var message = "'\(word)' is a challenge, which Maelstrom's options select: leave it out."
        if let topology = ClusterTopology.named(word) {
            message += " For the topology, write '\(topology.name)'."
        }
        throw ValidationError(message)
    }

    // MARK: Running

    func run() throws {
        let scenario = try nodeOptions.scenario()
        for warning in nodeOptions.ignoredOptionWarnings(in: scenario) {
            StandardError.writeLine("maelstrom-broadcast: \(warning)")
        }
        try Self.serve(scenario, with: nodeOptions)
    }

    private static func serve(_ scenario: Scenario, with nodeOptions: NodeOptions) throws {
        let settings = nodeOptions.settings(in: scenario)
        var process = NodeProcess(
            settings: settings, introduction: nodeOptions.startupLogLines(of: settings),
            folder: try nodeOptions.dataFolder.map(folder))
        do {
            try process.run()
        } catch let failure as ProtocolFailure {
            // This error is printed without the usage.
            throw InputFailure("\(failure)")
        }
    }

    private static func folder(at path: String) throws -> DataFolder {
        do {
            return try DataFolder(path: path)
        } catch {
            throw ValidationError("'--data-dir \(path)' cannot be used: \(error).")
        }
    }
}
