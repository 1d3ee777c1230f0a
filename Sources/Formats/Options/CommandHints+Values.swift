import Engine
import Text

/// Advice for an option that exists, but has the wrong kind of value: a name that belongs to
/// another option (`--protocol heap`), or a list in place of one value (`--node-count 10,100`).
///
/// `BareWord` knows the built-in names (`allNames`), and the option to which each belongs:
/// `option(for: "heap")` is `--topology`.
extension CommandHints {
    /// Returns the advice for a name after the wrong option; nil if there is none.
    ///
    /// `--protocol heap` gets "'heap' is not a protocol. Did you mean '--topology heap'?"
    static func misplacedNameAdvice(in arguments: [String]) -> String? {
        for (option, value) in zip(arguments, arguments.dropFirst())
        where ["--topology", "--protocol", "--preset"].contains(option) {
            let mistake = "'\(value)' is not a \(option.dropFirst(2))"

            // A program that is built on the library memberlist, as in '--protocol consul', gets
            // the advice to simulate it with a preset.
            if MemberlistNames.isMemberlistProgram(value),
                let restOfSentence = BareWord.advice(for: value)
            {
                return mistake + restOfSentence
            }

            // The value may be a list of names, such as 'heap,grid'. The first name then decides.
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
        // The first argument is the subcommand.
        let takesLists = ["sweep", "advise"].contains(arguments.first)
        guard !takesLists else { return nil }

        // '--node-count=10,100' becomes two words.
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
        // For some settings, a comma is a normal part of one value, and so shows no list.
        guard !valuesContainCommas, items.count > 1 else { return false }

        // In '1,000', the comma groups digits.
        let groupsDigits = text.contains(/,0\d/)
        guard !groupsDigits, items.allSatisfy(accepts) else { return false }

        // Built-in names, as in 'grid,heap', are a list in any case. Other text is a list only if
        // it is not also valid as one value.
        let areBuiltInNames = items.allSatisfy(BareWord.allNames.contains)
        return areBuiltInNames || !accepts(text)
    }
}
