import ArgumentParser
import Formats

/// Command-line options that several subcommands share. With `.unconditional`, even `-3` is taken
/// as the value, and gets the error about the range.
extension Option where Value == Int? {
    init(runs help: String, in range: ClosedRange<Int> = 1...100_000) {
        self.init(
            name: .customLong("runs"), parsing: .unconditional,
            help: ArgumentHelp(help, valueName: "n"),
            transform: { try OptionText.wholeNumber($0, in: range) })
    }

    init(_ help: String, in range: ClosedRange<Int>) {
        self.init(
            parsing: .unconditional, help: ArgumentHelp(help, valueName: "n"),
            transform: { try OptionText.wholeNumber($0, in: range) })
    }
}

extension ArgumentHelp {
    /// The help for `--do` in a command that compares several scenarios.
    static var commandsForEveryRun: ArgumentHelp {
        ArgumentHelp(
            "Commands with their times for every run, as for 'gossip-lab run'.",
            valueName: "commands")
    }
}
