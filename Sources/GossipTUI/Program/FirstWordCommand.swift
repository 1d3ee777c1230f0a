import ArgumentParser
import Formats

/// A command that must be the first argument, such as `race` in `gossip-tui race grid heap`.
///
/// It cannot be an ordinary subcommand. The argument parser lets the parent command take its
/// options first, so the subcommand would never get an option that `gossip-tui` has too, such as
/// `--speed`. Instead, `GossipTUI.main` looks at the first argument, and runs the command as a root
/// command of its own.
protocol FirstWordCommand: StandaloneSubcommand {
    /// The command's name after `gossip-tui`.
    static var word: String { get }
    /// Returns the command's configuration, under a `name` such as `race` or `gossip-tui race`.
    static func command(called name: String) -> CommandConfiguration
}

extension FirstWordCommand {
    static var configuration: CommandConfiguration {
        command(called: FirstWordCommands.name(of: word))
    }

    static var siblingNames: [String] { FirstWordCommands.commands.map { $0.word } }

    fileprivate static var placeholder: any ParsableCommand.Type { MisplacedCommand<Self>.self }
}

/// The commands that may be the first word after `gossip-tui`.
enum FirstWordCommands {
    /// The tester that the program is built with, which supplies the command `test`.
    /// `runGossipTUI` sets it once for the whole program, before `commands` is first read.
    @TaskLocal static var tester: any NodeTester.Type = MissingTester.self

    static let commands: [any FirstWordCommand.Type] = [
        WaveCommand.self, tester.command, WatchRaceCommand.self, PlayLessonCommand.self,
    ]

    /// The parent's list of subcommands. It has placeholders, unless the parser is generating
    /// documentation: that needs the real commands, with all their options.
    static let subcommands: [any ParsableCommand.Type] = commands.map { command in
        isGeneratingDocumentation ? command : command.placeholder
    }

    /// True if the program's first argument asks the parser for the data of the manual, or for
    /// shell completions.
    private static let isGeneratingDocumentation = [
        "--experimental-dump-help", "--generate-completion-script",
    ].contains(Swift.CommandLine.arguments.dropFirst().first)

    /// Returns the name that the help shows for the command `word`. It includes the program's name,
    /// except in generated documentation, where the parser adds that.
    static func name(of word: String) -> String {
        isGeneratingDocumentation ? word : "gossip-tui \(word)"
    }
}

/// A placeholder subcommand that lists a `FirstWordCommand` in the help, and reports a clear error
/// if it is not the first argument, as in `gossip-tui --speed 2 race grid heap`.
struct MisplacedCommand<Command: FirstWordCommand>: ParsableCommand {
    static var configuration: CommandConfiguration { Command.command(called: Command.word) }

    /// The screen options, which the real commands have too. Their values are not used here.
    @OptionGroup(title: "Screen") var screen: ScreenOptions

    /// Any other arguments. Accepting them lets parsing get as far as `validate`.
    @Argument(parsing: .allUnrecognized, help: .hidden) var arguments: [String] = []

    func validate() throws {
        throw ValidationError(
            "'\(Command.word)' comes before its options: gossip-tui \(Command.word) "
                + "\(arguments.shellCommand) ...")
    }
}
