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
            if MemberlistNames.isMemberlistProgram(value), let advice = BareWord.advice(for: value)
            {
                return mistake + advice
            }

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
        guard !hasCommas, items.count > 1 else { return false }

        // In '1,000', the comma groups digits.
        let groupsDigits = text.contains(/,0\d/)
        guard !groupsDigits, items.allSatisfy(accepts) else { return false }

        return items.allSatisfy(BareWord.allNames.contains) || !accepts(text)
    }
}

/// Guesses from the name of an unknown option what the user has meant.
private struct OptionNameGuesser {
    /// Our options. The first suggestion for a word that the command accepts is shown.
    private static let optionSynonyms: CommandHints.SynonymTable = [
        "--node-count": "n node nodes count numNodes num-nodes cluster-size",
        "--protocol": "p algorithm algo strategy mode",
        "--topology": "t graph overlay",
        "--batch-interval": "batch batches batching",
        "--retransmit-mult": "retransmit",
        "--time-limit": "duration time seconds timeout",
        "--latency": "latency-ms delay",
        "--loss": "packet-loss drop drop-rate loss-rate",
        "--rate": "ops qps load",
        "--fault": "faults",
        "--nemesis partition": "partition partitions split",
        "--nemesis kill": "crashes churn",
        "--latency-dist uniform": "jitter",
        "--gossip-mode push": "anti-entropy gossip repair",
        "--protocol acked-flood": "ack acks retry retries",
        "--fanout": "f peers",
        "--gossip-peers neighbors": "neighbors neighbours",
        "--rumor-counter": "k counter",
        "--runs": "repeat repeats trials iterations",
        "--format json": "json",
        "--format ndjson": "json ndjson",
        "--format csv": "csv",
        "--format dot": "dot",
        "--output": "o out save",
        "--svg": "plot chart",
        "--print 120x40": "headless screenshot",
        "--bin": "binary program exec cmd",
        "--d": "D",
        "--topology random-regular:4": "degree",
        "--value-size": "payload message-size",
        "--d-low": "D_low Dlo",
        "--d-high": "D_high Dhi",
        "--d-lazy": "D_lazy",
        "--d-out": "D_out",
        "--heartbeat-interval": "heartbeat",
        "--mcache-len": "history-length",
        "--mcache-gossip": "history-gossip",
        "--prune-backoff": "backoff",
        "--theme monochrome": "no-color no-colour no-colors nocolor monochrome",
    ]

    /// The unknown option, such as `--count`.
    private let option: String
    /// The option without its dashes: `count`.
    private let word: String
    private let arguments: [String]
    private let entries: [HelpEntry]
    /// The long options that the command's help shows, without their dashes.
    private let shownNames: [String]

    init(option: String, arguments: [String], entries: [HelpEntry]) {
        self.option = option
        self.arguments = arguments
        self.entries = entries
        word = String(option.drop { $0 == "-" })

        let shownOptions = entries.filter(\.isShown).flatMap(\.optionNames)
        shownNames = shownOptions.filter { $0.hasPrefix("--") }.map { String($0.dropFirst(2)) }
    }

    /// Returns the hint of the first rule that applies; nil if none does.
    ///
    /// 1. The command has an option with the same meaning.
    /// 2. The word is a common wish that has an answer of its own.
    /// 3. The option belongs to one of the `otherPages`.
    /// 4. The command has an option with a similar spelling.
    func hint(otherPages: () -> [HelpPage]) -> String? {
        if let meant = suggestionsByMeaning.first(where: isAccepted) {
            return "Did you mean '\(meant)'?"
        }
        if let answer = answerToCommonWish { return answer }
        if let owner = otherPages().first(where: { $0.entries.hasOption(option) }) {
            return "It is an option of '\(owner.name)'."
        }
        return similarName.map { "Did you mean '--\($0)'?" }
    }

    /// The options that mean the same as `word`, whether or not the command has them.
    private var suggestionsByMeaning: [String] {
        var suggestions = CommandHints.suggestions(for: word, in: Self.optionSynonyms)
        // Beside a protocol, '--retry' means one of its settings, and not another protocol.
        if arguments.contains(where: BareWord.protocolNames.contains) {
            suggestions.removeAll { $0.hasPrefix("--protocol ") }
        }

        // memberlist's '--gossip_interval' is our '--batch-interval'.
        if let name = MemberlistNames.settingName(of: word) {
            suggestions.append("--" + Setting.usualName(of: name))
        }

        // '--heap' means '--topology heap'.
        if BareWord.allNames.contains(word), let rightOption = BareWord.option(for: word) {
            suggestions.append("\(rightOption) \(word)")
        }
        return suggestions
    }

    /// Returns true if the command takes a `suggestion` such as `--runs` or `--format csv`.
    private func isAccepted(_ suggestion: String) -> Bool {
        let words = suggestion.split(separator: " ").map(String.init)
        if words[0] == "--format" { return entries.contains { $0.offers(format: words[1]) } }
        return entries.hasOption(words[0])
    }

    /// The answer to a word that no single option replaces. The command is recognized by its
    /// options.
    private var answerToCommonWish: String? {
        if entries.contains(where: { $0.label == "<\(word)>" }) {
            return "Give the \(word) without an option."
        }
        if word == "size", shownNames.contains("value-size") {
            return "Did you mean '--node-count' or '--value-size'?"
        }
        if word == "trace", shownNames.contains("do") {
            return "To record the events, use 'gossip-lab trace --output FILE'."
        }
        if word.hasPrefix("list") { return requestedList }
        if ["paused", "start-paused"].contains(word), shownNames.contains("speed") {
            return
                "Space pauses the dashboard, and '--speed 0.01' starts it in extreme slow motion."
        }
        return nil
    }

    /// The names that an option such as `--list` or `--list-presets` asks for.
    private var requestedList: String {
        let isLessonCommand = shownNames.contains("solution") || shownNames.contains("grade")
        if isLessonCommand { return BuiltInNames.Kind.courses.list }

        let subject = String(word.dropFirst("list-".count))
        return BuiltInNames.Kind(word: subject)?.list ?? BuiltInNames.scenarioLists
    }

    /// The name that `word` misspells, or else the only name that it abbreviates.
    private var similarName: String? {
        if let name = word.closestMatch(among: shownNames) { return name }

        guard word.count > 2 else { return nil }
        let completions = shownNames.filter { $0.hasPrefix(word) }
        return completions.count == 1 ? completions[0] : nil
    }
}
