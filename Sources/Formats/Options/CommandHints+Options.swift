import Engine
import Text

/// Advice for an option that a command does not have, or that has the wrong kind of value.
///
/// For example, `--count 5` gets "Unknown option '--count'. Did you mean '--node-count'?" A command
/// is described by its `entries`: one `HelpEntry` for each option and argument that it accepts.
extension CommandHints {
    // MARK: Unknown options

    /// Returns the error for the first option in `arguments` that is none of the `entries`; nil if
    /// all options exist.
    ///
    /// `otherPages` returns the pages of the program's other commands that take all of the options.
    static func unknownOptionError(
        in arguments: [String], among entries: [HelpEntry],
        otherPages: () -> [HelpPage] = { [] }
    ) -> String? {
        guard let index = indexOfUnknownOption(in: arguments, among: entries) else { return nil }
        let option = optionName(in: arguments[index])

        let byValue = MistakenOption(at: index, in: arguments, among: entries)
        let byName = OptionNameGuesser(option: option, arguments: arguments, entries: entries)
        let error = "Unknown option '\(option)'."
        guard let hint = byValue.advice ?? byName.hint(otherPages: otherPages) else { return error }
        return "\(error) \(hint)"
    }

    private static func indexOfUnknownOption(in arguments: [String], among entries: [HelpEntry])
        -> Int?
    {
        var rest = arguments.prefix { $0 != "--" }.indices
        while let index = rest.popFirst() {
            let word = arguments[index]
            let option = optionName(in: word)
            // Such as '--loss' or '-memberlist.gossip-interval', but not the number '-5'.
            let isOption = option.wholeMatch(of: /--?[A-Za-z][A-Za-z0-9_.-]*/) != nil
            guard isOption, !["--help", "--version"].contains(option) else { continue }

            if let entry = entries.entry(ofOption: option) {
                // Skip the value, which may look like an option.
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

    // MARK: Misplaced values

    /// Returns the advice for a name after the wrong option; nil if there is none.
    ///
    /// `--protocol heap` gets "'heap' is not a protocol. Did you mean '--topology heap'?"
    static func misplacedNameAdvice(in arguments: [String]) -> String? {
        for (option, value) in zip(arguments, arguments.dropFirst())
        where ["--topology", "--protocol", "--preset"].contains(option) {
            let mistake = "'\(value)' is not a \(option.dropFirst(2))"

            // A program such as 'consul' gets the advice to simulate it with a preset.
            if MemberlistNames.isMemberlistProgram(value),
                let restOfSentence = BareWord.advice(for: value)
            {
                return mistake + restOfSentence
            }

            // A bare word is a name that implies its option, as 'heap' implies '--topology'.
            let names = value.split(separator: ",").map(String.init)
            guard names.allSatisfy(BareWord.allNames.contains), let firstName = names.first else {
                continue
            }
            if let rightOption = BareWord.option(for: firstName), rightOption != option {
                return "\(mistake). Did you mean '\(rightOption) \(value)'?"
            }
        }
        return nil
    }

    /// Returns the advice for a list after an option that takes one value, as in
    /// `run --node-count 10,100`; nil if there is none.
    static func misplacedListAdvice(in arguments: [String]) -> String? {
        let takesLists = ["sweep", "advise"].contains(arguments.first)
        guard !takesLists else { return nil }

        let words = arguments.flatMap { $0.split(separator: "=", maxSplits: 1).map(String.init) }
        for (option, value) in zip(words, words.dropFirst()) {
            guard let setting = Setting(option: option), setting.isListOfValues(value) else {
                continue
            }
            let advice = "only a sweep takes a list. Try: gossip-lab sweep \(option) \(value)"

            // '0,5' may be one number with a decimal comma.
            let decimal = value.split(separator: ",").joined(separator: ".")
            let mayBeDecimal = value.contains(/^0,\d+$/) && setting.accepts(decimal)
            return mayBeDecimal ? "\(advice)\n  For one number, write \(decimal)." : advice
        }
        return nil
    }
}

extension Setting {
    fileprivate func accepts(_ text: String) -> Bool { (try? parse(text)) != nil }

    /// Returns true if `text` is several values of this setting, such as `10,100` or `grid,heap`.
    fileprivate func isListOfValues(_ text: String) -> Bool {
        let items = text.split(separator: ",").map(String.init)
        let mayValueContainCommas = valuesContainCommas
        guard !mayValueContainCommas, items.count > 1 else { return false }

        // In '1,000', the comma groups digits.
        let groupsDigits = text.contains(/,0\d/)
        guard !groupsDigits, items.allSatisfy(accepts) else { return false }

        // A text that is also valid as one value counts as a list only if it has built-in names.
        let areBuiltInNames = items.allSatisfy(BareWord.allNames.contains)
        return areBuiltInNames || !accepts(text)
    }
}
