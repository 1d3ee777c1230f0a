import ArgumentParser
import Engine
import Formats

/// `gossip-tui test`: shows the user's real nodes while they are tested. The `Tester` supplies the
/// options of the test, and runs it.
struct WatchTestCommand<Tester: NodeTester>: FirstWordCommand {
    static var word: String { "test" }

    static func command(called name: String) -> CommandConfiguration {
        CommandConfiguration(
            commandName: name,
            abstract: "Watch your own node while it is tested.",
            discussion: """
                The node may be in any language, and is checked as Maelstrom would. Takes the options of \
                'gossip-lab test', which are those of './maelstrom test'. The keys that \
                cut, heal, kill, pause and broadcast work on the real processes. R runs the program \
                again after a change, and S shrinks a failure to a minimal run. The results are \
                in store/latest, and 'gossip-tui --replay store/latest' shows the run again.
                """,
            version: Release.description)
    }

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @OptionGroup(title: "Test") var options: Tester

    @Option(help: ArgumentHelp("The folder for the results of all runs.", valueName: "folder"))
    var store = "store"

    @Flag(help: "Stop all nodes at the first mistake; the key ! does the same.")
    var stopAtMistake = false

    @Flag(help: "Run the nodes in real time, whatever the playback speed.")
    var realTime = false

    func validate() throws { try options.check() }

    func run() throws {
        let configuration = try screen.configuration(readsDefaultFile: true)
        let nodes = try options.start(storingIn: store, inRealTime: realTime)
        try screen.openDashboard(on: ClusterRun(nodes), speed: .realTime, configuration) { model in
            model.state.run.clock.stopsAtMistake = stopAtMistake
            model.announceWarnings(options.warnings)
        }
    }
}
