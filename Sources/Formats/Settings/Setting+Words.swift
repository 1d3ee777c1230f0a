/// Settings as the words of a command: `rate 50 no-gossip-relay`.
extension Setting {
    /// Other names that commands accept. Completion and the help offer only the main names.
    private static let synonyms = ["nodes": "node-count", "requests": "rate"]

    private static let byOption = Dictionary(
        uniqueKeysWithValues: zip(allOptions.map(\.name), allOptions))

    /// Creates the setting of an option such as `--no-gossip-relay`; nil if there is none.
    package init?(option: String) {
        guard option.hasPrefix("--"),
            let setting = Self.byOption[String(option.dropFirst(2).trimmingPrefix("no-"))]
        else { return nil }
        self = setting
    }

    /// Creates the setting that a word of a command names; nil if there is none.
    package init?(word: String) { self.init(option: Self.option(for: word)) }

    private static func option(for word: String) -> String { "--\(synonyms[word] ?? word)" }

    /// Returns true if `word` is an option whose value is the next argument. An unknown option is
    /// assumed to have a value.
    package static func takesNextWord(_ word: String) -> Bool {
        word.hasPrefix("-") && !word.contains("=") && Setting(option: word)?.isFlag != true
    }

    /// Returns `words` as command-line arguments, with the options in place of the names of
    /// settings. Values are left as they are.
    package static func arguments(for words: [String]) -> [String] {
        var isValue = false
        return words.map { word in
            let setting = isValue ? nil : Setting(word: word)
            isValue = !isValue && (setting ?? Setting(option: word))?.isFlag == false
            return setting == nil ? word : option(for: word)
        }
    }
}
