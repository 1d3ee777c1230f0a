import ArgumentParser

/// A command that must be the first word. As a subcommand, it would lose the options that
/// `gossip-tui` takes for its own.
protocol FirstWordCommand: ParsableCommand {
    /// The command's name after `gossip-tui`.
    static var word: String { get }
    /// Returns the configuration of the command with this name in its help.
    static func command(called name: String) -> CommandConfiguration
}

extension FirstWordCommand {
    static var configuration: CommandConfiguration { command(called: FirstWords.name(of: word)) }

    fileprivate static var misplaced: any ParsableCommand.Type { MisplacedCommand<Self>.self }
}

/// All such commands.
enum FirstWords {
    static let commands: [any FirstWordCommand.Type] = [
        WaveCommand.self, WatchTestCommand.self, WatchRaceCommand.self, LessonCommand.self,
    ]

    /// Their entries in the list of subcommands.
    static let subcommands: [any ParsableCommand.Type] = commands.map {
        areDescribed ? $0 : $0.misplaced
    }

    /// True if the program only describes itself, for its manual or for completions, which need all
    /// options.
    private static let areDescribed = [
        "--experimental-dump-help", "--generate-completion-script",
    ].contains(Swift.CommandLine.arguments.dropFirst().first)

    /// Returns the name of the command that `word` begins, as its help shows it.
    static func name(of word: String) -> String { areDescribed ? word : "gossip-tui \(word)" }
}

/// Such a command as a subcommand, for the help and for a clear error if it is not the first word.
struct MisplacedCommand<Command: FirstWordCommand>: ParsableCommand {
    static var configuration: CommandConfiguration { Command.command(called: Command.word) }

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @Argument(parsing: .allUnrecognized, help: .hidden) var arguments: [String] = []

    func validate() throws {
        throw ValidationError(
            "'\(Command.word)' comes before its options: gossip-tui \(Command.word) "
                + "\(arguments.joined(separator: " ")) ...")
    }
}
