import ArgumentParser
import Formats

/// A command that must be the first argument, such as `race` in `gossip-tui race grid heap`.
///
/// As an ordinary subcommand, it would lose the options that it shares with `gossip-tui`, because
/// the parent parses them first. So `GossipTUI.main` runs it as a root command of its own, and the
/// parent's list of subcommands has a `MisplacedCommand` in its place.
protocol FirstWordCommand: ParsableCommand {
    /// The command's name after `gossip-tui`.
    static var word: String { get }
    /// Returns the configuration of the command with this name in its help.
    static func command(called name: String) -> CommandConfiguration
}

extension FirstWordCommand {
    static var configuration: CommandConfiguration {
        command(called: LeadingCommands.name(of: word))
    }

    /// The placeholder for this command.
    fileprivate static var misplaced: any ParsableCommand.Type { MisplacedCommand<Self>.self }
}

/// The commands that may be the first word after `gossip-tui`.
enum LeadingCommands {
    /// The tester that the program is built with.
    @TaskLocal static var tester: any NodeTester.Type = MissingTester.self

    static let commands: [any FirstWordCommand.Type] = [
        WaveCommand.self, tester.command, WatchRaceCommand.self, PlayLessonCommand.self,
    ]

    /// The subcommands of `gossip-tui`: placeholders, except in the manual and the completions.
    static let subcommands: [any ParsableCommand.Type] = commands.map {
        isGeneratingDocumentation ? $0 : $0.misplaced
    }

    /// True if the program was started to generate its manual or shell completions, which need all
    /// options.
    private static let isGeneratingDocumentation = [
        "--experimental-dump-help", "--generate-completion-script",
    ].contains(Swift.CommandLine.arguments.dropFirst().first)

    /// Returns the name of the command that `word` begins, as its help shows it.
    static func name(of word: String) -> String {
        isGeneratingDocumentation ? word : "gossip-tui \(word)"
    }
}

/// A placeholder subcommand that lists a `FirstWordCommand` in the help, and reports a clear error
/// if it is not the first argument.
struct MisplacedCommand<Command: FirstWordCommand>: ParsableCommand {
    static var configuration: CommandConfiguration { Command.command(called: Command.word) }

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @Argument(parsing: .allUnrecognized, help: .hidden) var arguments: [String] = []

    func validate() throws {
        throw ValidationError(
            "'\(Command.word)' comes before its options: gossip-tui \(Command.word) "
                + "\(arguments.shellCommand) ...")
    }
}
