/// Settings as the words of a command: `rate 50 no-gossip-relay`.
///
/// A *word* is a name without dashes, such as `rate`, and an *option* has them: `--rate`.
extension Setting {
    /// Other names that commands accept. Completion and the help offer only the main names.
    private static let synonyms = ["nodes": "node-count", "requests": "rate"]

    /// The settings of all options, by their names without dashes.
    private static let byOption = Dictionary(
        uniqueKeysWithValues: zip(allOptions.map(\.name), allOptions))

    /// Creates the setting of an option such as `--rate`; nil if there is none. `--no-tcp` has the
    /// same setting as `--tcp`.
    package init?(option: String) {
        guard option.hasPrefix("--") else { return nil }
        let name = option.dropFirst(2).trimmingPrefix("no-")
        guard let setting = Self.byOption[String(name)] else { return nil }
        self = setting
    }

    /// Creates the setting that a word of a command names; nil if there is none.
    package init?(word: String) { self.init(option: Self.option(for: word)) }

    private static func option(for word: String) -> String { "--\(synonyms[word] ?? word)" }

    /// Returns true if `argument` is an option whose value is the next argument: `--rate`, but not
    /// `--rate=50` or a flag such as `--tcp`. An unknown option is assumed to have a value.
    package static func takesNextWord(_ argument: String) -> Bool {
        guard argument.hasPrefix("-"), !argument.contains("=") else { return false }
        guard let setting = Setting(option: argument) else { return true }
        return !setting.isFlag
    }

    /// Returns `words` as command-line arguments, with the options in place of the names of
    /// settings. Values are left as they are.
    ///
    /// For example, `nodes 9 no-gossip-relay` becomes `--node-count 9 --no-gossip-relay`.
    package static func arguments(for words: [String]) -> [String] {
        var arguments: [String] = []
        var expectsValue = false
        for word in words {
            if expectsValue {
                arguments.append(word)
                expectsValue = false
            } else if let setting = Setting(word: word) {
                arguments.append(option(for: word))
                expectsValue = !setting.isFlag
            } else {
                // The word may already be an option.
                arguments.append(word)
                if let setting = Setting(option: word) { expectsValue = !setting.isFlag }
            }
        }
        return arguments
    }
}
