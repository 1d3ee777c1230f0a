import Engine
import Text

/// Advice for a command line with a command or an option that does not exist.
///
/// The argument parser suggests by spelling alone, and would offer `--do` for `--json`. These hints
/// also go by meaning: `gossip-lab compare star line` gets "Try: gossip-lab race star line".
///
/// There is also advice for an option that does not exist (`--count 5` gets "Unknown option
/// '--count'. Did you mean '--node-count'?"), and for an option with the wrong kind of value
/// (`--protocol heap`).
enum CommandHints {
    /// Pairs of a suggestion and the words that people try in its place, separated by spaces.
    typealias SynonymTable = KeyValuePairs<String, String>

    /// Our commands, each with the words that people try for it. `PROGRAM` stands for the program
    /// that the user has started.
    private static let commandSynonyms: SynonymTable = [
        "PROGRAM race": "compare diff vs versus race",
        "gossip-tui lesson": "tutorial learn course teach",
        "gossip-tui lesson puzzles": "puzzle",
        "gossip-tui wave": "wave",
        "gossip-lab run": "run simulate sim measure predict",
        "gossip-tui": "watch show view tui dashboard demo play",
        "gossip-lab test": "check verify maelstrom",
        "gossip-lab explain": "explain why follow",
        "gossip-lab sweep": "sweep",
        "gossip-lab advise": "advise tune optimize recommend",
        "gossip-lab topology": "topology graph",
        "PROGRAM help": "describe",
        "gossip-lab bench": "bench benchmark",
        "PROGRAM --version": "version",
    ]

    /// Arguments for the commands that need some, in case the user has typed none.
    private static let exampleArguments = [
        "PROGRAM race": "grid heap",
        "gossip-lab test": "--challenge 3b --bin FILE",
        "gossip-lab explain": "0",
        "gossip-lab sweep": "--topology grid,heap",
        "gossip-lab advise": "--goal 'p99 <= 1s'",
        "gossip-lab topology": "heap",
    ]

    static func suggestions(for word: String, in table: SynonymTable) -> [String] {
        table.filter { $0.value.split(separator: " ").contains(word[...]) }.map(\.key)
    }

    /// Returns the advice for `words` that begin with none of the `commandNames` of `program`; nil
    /// if there is no advice.
    ///
    /// The advice continues a sentence such as "there is no command 'tets'", so it begins with
    /// punctuation: "; did you mean 'test'?"
    static func advice(forCommand words: [String], program: String, commandNames: [String])
        -> String?
    {
        guard let word = words.first else { return nil }

        // A course gets the command that plays it. A program that is built on the library
        // memberlist, such as 'consul', gets the preset that simulates it.
        if MemberlistNames.isMemberlistProgram(word) || BuiltInNames.courseNames.contains(word) {
            return BareWord.advice(for: word)
        }
        if ["new", "init", "template"].contains(word) {
            return ". To write a protocol, copy docs/examples/protocols/flood.py from the manual."
        }
        if word == "replay" {
            return ". Try: gossip-tui FILE for a session or a trace, or gossip-tui --replay FOLDER "
                + "for a test"
        }
        if word == "plot" {
            return ". To draw the runs of a sweep, use 'gossip-lab report FILE.ndjson --svg "
                + "CHART.svg'."
        }
        if word == "export" {
            // Many things can be exported, and a file may contain any of them.
            let arguments = Array(words.dropFirst())
            guard let subject = arguments.first, ClusterTopology.isFilelessTopology(subject) else {
                return nil
            }
            return ". Try: " + commandLine("gossip-lab topology", with: arguments, in: program)
        }
        if let command = suggestions(for: word, in: commandSynonyms).first {
            return ". Try: " + commandLine(command, with: Array(words.dropFirst()), in: program)
        }
        return word.closestMatch(among: commandNames).map { "; did you mean '\($0)'?" }
    }

    /// Returns the advice for a line such as `grid vs heap` or `run star vs ring --seed 3`, which
    /// is to use `race`; nil for any other line.
    static func advice(forVersusLine words: [String], program: String) -> String? {
        let hasSubcommand = ["run", "race"].contains(words.first)
        let arguments = words.dropFirst(hasSubcommand ? 1 : 0)
        let bareWords = arguments.prefix { !$0.hasPrefix("-") }

        // 'vs' needs a word on each side.
        let innerWords = bareWords.dropFirst().dropLast()
        guard let versus = innerWords.first(where: isVersus) else { return nil }

        // The line must begin with something that can race, such as a topology.
        guard let firstRival = bareWords.first, BareWord.option(for: firstRival) != nil else {
            return nil
        }

        let race = commandLine("PROGRAM race", with: Array(arguments), in: program)
        return "'\(versus)' is not a name: 'race' compares clusters. Try: \(race)"
    }

    /// Returns true for a word such as `vs`, unless a file has that name.
    private static func isVersus(_ word: String) -> Bool {
        ["vs", "vs.", "versus"].contains(word) && BareWord.option(for: word) == nil
    }

    /// Returns a line that the user can run, such as `gossip-lab race grid heap`: a command from
    /// `commandSynonyms`, followed by the `typed` arguments or else by an example.
    private static func commandLine(_ command: String, with typed: [String], in program: String)
        -> String
    {
        var arguments = typed.filter { !isVersus($0) }
        // For 'maelstrom test', suggest 'gossip-lab test', and not 'gossip-lab test test'.
        if let first = arguments.first, command.hasSuffix(" \(first)") { arguments.removeFirst() }

        // For 'describe net.dot' or 'describe heap', suggest 'topology'. Unlike 'help', it can also
        // describe a graph in a file.
        var command = command
        if command == "PROGRAM help", let subject = arguments.first, BareWord.isTopology(subject) {
            command = "gossip-lab topology"
        }

        let start = Launcher.asTyped(command.replacing("PROGRAM", with: program))
        if !arguments.isEmpty { return "\(start) \(arguments.shellCommand)" }
        if let example = exampleArguments[command] { return "\(start) \(example)" }
        return start
    }

    // MARK: Unknown options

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

    // MARK: Misplaced values

    /// Returns the advice for a name after the wrong option; nil if there is none.
    ///
    /// `--protocol heap` gets "'heap' is not a protocol. Did you mean '--topology heap'?"
    static func misplacedNameAdvice(in arguments: [String]) -> String? {
        for (option, value) in zip(arguments, arguments.dropFirst())
        where ["--topology", "--protocol", "--preset"].contains(option) {
            let mistake = "'\(value)' is not a \(option.dropFirst(2))"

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
