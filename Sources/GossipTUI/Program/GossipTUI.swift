import ArgumentParser
import Engine
import Files
import Formats

/// Runs the program `gossip-tui`. Without a `tester`, it refuses `test` and `--replay`.
package func runGossipTUI(tester: (any NodeTester.Type)? = nil) {
    UnoptimizedBuild.adviseIfSlowToStart()
    LeadingCommands.$tester.withValue(tester ?? MissingTester.self) { GossipTUI.main() }
}

/// The dashboard's command line.
struct GossipTUI: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gossip-tui",
        abstract: "Watch values spread through a gossiping cluster. Press ? for the keys.",
        usage: "gossip-tui [<name> ... | <subcommand>] [<options>]",
        discussion: """
            Without options, it opens on a grid of 25 nodes to experiment with. A preset or a \
            challenge replaces the defaults below with its own.
            """,
        version: Release.description,
        subcommands: LeadingCommands.subcommands)

    private enum CodingKeys: CodingKey {
        case options, repetition, replay, screen, intro, output
    }

    @OptionGroup(title: "Scenario") var options: ScenarioOptions

    @OptionGroup(title: "Repeat a run") var repetition: SessionOptions

    @Option(
        help: ArgumentHelp(
            "Replay a run of 'gossip-tui test' or 'gossip-lab test', such as store/latest.",
            valueName: "folder"), completion: .directory)
    var replay: String?

    /// The session that the options describe; a file may be readable only once.
    private var session: Session?

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @Flag(
        inversion: .prefixedNo,
        help: "Whether to begin with a 14 s introduction to gossip. (default: no)")
    var intro: Bool?

    @OptionGroup(title: "Output without a terminal")
    var output: PrintOptions

    mutating func validate() throws {
        if let word = repetition.words.first,
            LeadingCommands.commands.contains(where: { $0.word == word })
        {
            throw ValidationError(
                "'\(word)' comes before its options: gossip-tui \(repetition.words.shellCommand) ..."
            )
        }
        options = try repetition.movingWords(to: options)
        if let replay, repetition.areGiven || !options.given.isEmpty {
            throw ValidationError(
                "'--replay \(replay)' describes the whole run: leave the other scenario options out."
            )
        }
        if intro == true, replay != nil || repetition.areGiven || !options.given.isEmpty {
            throw ValidationError(
                "'--intro' ends in the default cluster: leave it out to open another scenario.")
        }
        session = try repetition.session(with: options)
    }

    func run() throws {
        // `--print` ignores the default configuration file, so that its output is the same for
        // everybody.
        var configuration = try screen.configuration(readsDefaultFile: output.print == nil)
        configuration.challenge = options.given.challenge ?? session?.challenge
        if let session { return try open(session, configuration) }
        if let replay {
            let run = ClusterRun(try LeadingCommands.tester.replay(replay))
            if try output.write(run, at: .distantFuture, speed: .real, configuration) { return }
            return try screen.openDashboard(on: run, speed: .real, configuration)
        }
        let opening = configuration.scenario ?? .standard
        let scenario = try opening.scenario(with: options)
        UnoptimizedBuild.handOver(ifLarge: [scenario])
        let defersAntiEntropy = opening.defersAntiEntropy(in: scenario, with: options)
        let run = ClusterRun(defersAntiEntropy ? scenario.withoutAntiEntropy : scenario)
        let warnings = scenario.warnings + options.given.warnings(in: [scenario])
        if output.print != nil {
            for warning in warnings { StandardError.writeLine("gossip-tui: \(warning)") }
        }
        // A preset runs at normal speed, the opening scenario slowly.
        let speed = options.presetWasGiven ? .real : opening.speed
        let isUsualStart =
            configuration.scenario == nil && options.given.isEmpty && configuration.speed == nil
            && configuration.view == nil
        let hasIntro = intro ?? (configuration.hasIntro && isUsualStart)
        let isWritten = try output.write(
            hasIntro ? ClusterRun(Intro.scene) : run, speed: hasIntro ? .real : speed,
            configuration
        ) { if hasIntro { $0.run.mode = .intro(IntroMode()) } }
        if isWritten { return }
        try screen.openDashboard(on: run, speed: speed, configuration) {
            if let warning = warnings.last { $0.announce(Notice(warning)) }
            $0.state.run.exploration.defersAntiEntropy = defersAntiEntropy
            $0.state.run.exploration.hasChosenPace = scenario.hasChosenPace(with: options)
            $0.noteOpening()
            if hasIntro { $0.begin(with: .run(.intro), speed: .real) }
        }
    }

    /// Opens an exported session at its end. Other sessions play from the start.
    private func open(_ session: Session, _ configuration: Configuration) throws {
        UnoptimizedBuild.handOver(ifLarge: [session.scenario])
        let isExported = session.digest != nil
        // Other sessions are simulated to their end only as they play.
        let known =
            isExported ? session : Session(scenario: session.scenario, entries: session.entries)
        var run = session.isRecorded ? ClusterRun(known) : ClusterRun(session.scenario)
        if isExported,
            let substitute = try repetition.substitute(for: session, endingWith: run.session.digest)
        {
            return try open(substitute, configuration)
        }
        let speed: Speed =
            isExported || !session.isRecorded || options.presetWasGiven ? .real : .opening
        if output.print != nil {
            for note in session.notes { StandardError.writeLine("gossip-tui: \(note)") }
        }
        // A session may end between two events of the same instant.
        let moment =
            (isExported ? nil : session.end?.instant)
            ?? (session.isRecorded ? nil : PrintOptions.defaultMoment)
        if try output.write(run, at: moment, speed: speed, configuration) { return }
        if !isExported { run.seek(to: .zero) }
        try screen.openDashboard(on: run, speed: speed, configuration) {
            $0.state.run.clock.playback = isExported ? .paused : .playing
            $0.state.run.clock.sessionEnd = isExported ? nil : session.end?.instant
            // Its options do not count, because a printed command spells out the opening pace.
            $0.state.run.exploration.hasChosenPace = session.scenario.workload.valueInterval != nil
            $0.noteOpening()
            $0.hint(session.notes)
        }
    }

    /// Advice for users who have not written a node yet.
    private static let testIntroduction = """
        A node is a program that reads a JSON message per line from standard input, and prints its replies.
        This one of 30 lines works; change it, or write your own in any language:
          gossip-tui test --challenge 3b --bin docs/examples/node.py
        """

    static func main() {
        var words = Swift.CommandLine.arguments.dropFirst()
        if words.first == "help", words.count > 1 { words = words.dropFirst() + ["--help"] }
        if words == [LeadingCommands.tester.command.word] {
            StandardError.writeLine(testIntroduction)
            exit(withError: ExitCode.usageError)
        }
        if let command = LeadingCommands.commands.first(where: { $0.word == words.first }) {
            command.runAndExit(Array(words.dropFirst()))
        }
        runAndExit()
    }
}
