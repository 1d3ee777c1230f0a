/// Advice for an option that a command does not have.
///
/// For example, `--count 5` gets "Unknown option '--count'. Did you mean '--node-count'?" A command
/// is described by its `entries`: one `HelpEntry` for each option and argument that it accepts.
extension CommandHints {
    /// Returns the error for the first option in `arguments` that is none of the `entries`; nil if
    /// all options exist.
    ///
    /// `otherPages` returns the help of each other subcommand that takes all of the options.
    /// `commandAdvice` returns the advice for an option that only the command itself can give.
    static func unknownOptionError(
        in arguments: [String], among entries: [HelpEntry],
        otherPages: () -> [HelpPage] = { [] }, commandAdvice: (String) -> String? = { _ in nil }
    ) -> String? {
        guard let index = indexOfUnknownOption(in: arguments, among: entries) else { return nil }
        let option = optionName(in: arguments[index])

        // The value may show what was meant, as in '--kill n5'. Otherwise, guess from the name.
        let byValue = MistakenOption(at: index, in: arguments, among: entries)
        let byName = OptionNameGuesser(option: option, arguments: arguments, entries: entries)
        let hint =
            byValue.advice ?? byName.hint(otherPages: otherPages, commandAdvice: commandAdvice)

        let error = "Unknown option '\(option)'."
        guard let hint else { return error }
        return "\(error) \(hint)"
    }

    private static func indexOfUnknownOption(in arguments: [String], among entries: [HelpEntry])
        -> Int?
    {
        // The words after '--' are no options of this command.
        var rest = arguments.prefix { $0 != "--" }.indices
        while let index = rest.popFirst() {
            let word = arguments[index]
            let option = optionName(in: word)
            // Such as '--loss' or '-memberlist.gossip-interval', but not the number '-5'.
            let isOption = option.wholeMatch(of: /--?[A-Za-z][A-Za-z0-9_.-]*/) != nil
            guard isOption, !["--help", "--version"].contains(option) else { continue }

            if let entry = entries.entry(ofOption: option) {
                // Skip the value, which may look like an option. In '--loss=0.1', it is in this
                // word.
                let isValueNextWord = entry.takesValue && word == option
                if isValueNextWord { _ = rest.popFirst() }
                continue
            }

            // A short option may be joined to its value, as in '-wecho'.
            let shortOption = String(option.prefix(2))
            if !entries.hasOption(shortOption) { return index }
        }
        return nil
    }

    /// Returns `--loss` for both `--loss` and `--loss=0.1`.
    private static func optionName(in word: String) -> String {
        String(word.prefix { $0 != "=" })
    }
}
