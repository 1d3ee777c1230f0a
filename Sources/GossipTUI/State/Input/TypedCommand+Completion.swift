/// The words and examples that `CommandLine` offers while the user types a line after `:`.
extension TypedCommand {
    /// The commands that an empty line offers, with their meanings.
    static let common: KeyValuePairs<String, String> = [
        "partition": "cut nodes off, such as n3,n4", "cut": "cut a link, such as n1|n2",
        "heal": "make all links work again", "reset": "back to the opening cluster",
        "latency": "the delay of a link", "topology": "the links: grid, heap, or a file",
        "node-count": "the size of the cluster", "loss": "the share of messages that are lost",
        "kill": "crash a node", "gossip-mode": "anti-entropy: push, or none",
        "batch-interval": "collect values, and send them together",
        "rate": "the clients' requests per second",
        "race": "compare with another cluster", "seek": "go to a time",
        "preset": "a scenario; maelstrom-grid has the challenge's load",
    ]
    /// The names of the `common` commands.
    static let commonWords = common.map(\.key)

    /// All words that can begin a line, the common words first.
    private static let firstWords =
        commonWords + all.map(\.name).filter { !commonWords.contains($0) }

    /// Returns the possible completions of the last word of `line`.
    static func candidates(after line: String) -> [String] {
        let words = words(of: line)
        let last = words.last ?? ""
        return allowedWords(atEndOf: words).filter { $0.hasPrefix(last) && $0 != last }
    }

    /// Returns all words that may stand in the place of the last of `words`.
    private static func allowedWords(atEndOf words: [Substring]) -> [String] {
        if let command = commandExpectingArgument(atEndOf: words) { return command.choices }
        if words.count < 2 { return firstWords }

        // Settings can be chained, as in `latency 50 topology grid`, so another setting may follow.
        // After a command such as `kill n3`, there is nothing more to offer.
        let beginsWithCommand = named(words[0])?.kind == .command
        return beginsWithCommand ? [] : settings.map(\.name)
    }

    /// Returns an example of the value expected at the end of `line`, such as `50ms`; nil if none
    /// is expected or there are no examples.
    static func example(after line: String) -> String? {
        let words = words(of: line)
        let isAtStartOfWord = words.last == ""
        return isAtStartOfWord ? commandExpectingArgument(atEndOf: words)?.example : nil
    }

    /// Splits `line` at its blanks. After a trailing blank, the last word is empty.
    private static func words(of line: String) -> [Substring] {
        line.drop { $0 == " " }.split(separator: " ", omittingEmptySubsequences: false)
    }

    /// Returns the command whose argument is the last of `words`, such as `topology` in
    /// `latency 50 topology gr`; nil if the last word does not directly follow such a command.
    private static func commandExpectingArgument(atEndOf words: [Substring]) -> TypedCommand? {
        // Read from the left, where names and arguments alternate. A flag takes no argument.
        var expecting: TypedCommand?
        for word in words.dropLast() {
            if expecting != nil {
                // This word is the argument, even if it has the name of a command.
                expecting = nil
            } else if let command = named(word), command.kind != .flag {
                expecting = command
            }
        }
        return expecting
    }
}
