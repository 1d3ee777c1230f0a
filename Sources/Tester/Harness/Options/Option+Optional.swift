package import ArgumentParser
import Formats

/// Short declarations of command-line options that are nil unless the user gives them:
///
///     @Option(text: "file", "The program that each node runs.")
///     var bin: String?
///
/// `valueName` is the placeholder in the help, here the `file` of `--bin <file>`.
extension Option {
    package init(text valueName: String, _ help: String, completion: CompletionKind? = nil)
    where Value == String? {
        self.init(help: ArgumentHelp(help, valueName: valueName), completion: completion)
    }

    /// A number outside `range` is an error.
    package init(numberIn range: ClosedRange<Int>, _ help: String) where Value == Int? {
        self.init(help: ArgumentHelp(help, valueName: "n")) {
            try OptionText.wholeNumber($0, in: range)
        }
    }

    /// Creates an option that simulated runs have too, such as `--latency 100`, with its own help.
    ///
    /// `name` is the name of the simulator's `Setting`, here `latency`, whose parser turns the text
    /// into a `GivenSetting`.
    init(setting name: String, _ valueName: String, _ help: String) where Value == GivenSetting? {
        self.init(
            help: ArgumentHelp(help, valueName: valueName), transform: Setting.parser(of: name))
    }
}
