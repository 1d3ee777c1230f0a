import Text

/// Guesses from the name of an unknown option what the user has meant.
///
/// For example, `--count` gets "Did you mean '--node-count'?"
struct OptionNameGuesser {
    /// Our options, each with the words that people try in its place. If a word is in several rows,
    /// the first option that the command accepts is suggested.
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
        "--runs": "run seeds repeat repeats trials iterations",
        "--format json": "json",
        "--format ndjson": "json ndjson",
        "--format csv": "csv",
        "--format dot": "dot",
        "--output": "o out save",
        "--svg": "plot chart",
        "--print 120x40": "headless",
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
    /// 3. There is `commandAdvice` for the option.
    /// 4. The option belongs to another subcommand, whose help is among the `otherPages`.
    /// 5. The command has an option with a similar spelling.
    func hint(otherPages: () -> [HelpPage], commandAdvice: (String) -> String?) -> String? {
        if let meant = suggestionsByMeaning.first(where: isAccepted) {
            return "Did you mean '\(meant)'?"
        }
        if let answer = answerToCommonWish { return answer }
        if let advice = commandAdvice(option) { return advice }
        if let owner = otherPages().first(where: { $0.entries.hasOption(option) }) {
            return "It is an option of '\(owner.name)'."
        }
        return similarName.map { "Did you mean '--\($0)'?" }
    }

    /// The options that mean the same as `word`, whether or not the command has them.
    private var suggestionsByMeaning: [String] {
        var suggestions = CommandHints.suggestions(for: word, in: Self.optionSynonyms)
        // If the line already names a protocol, do not suggest another one: in 'plumtree --retry',
        // the user means a setting of plumtree, and not '--protocol acked-flood'.
        if arguments.contains(where: BareWord.protocolNames.contains) {
            suggestions.removeAll { $0.hasPrefix("--protocol ") }
        }

        // People may use the names of the library memberlist: its '--gossip_interval' is our
        // '--batch-interval'.
        if let name = MemberlistNames.settingName(of: word) {
            suggestions.append("--" + Setting.usualName(of: name))
        }

        // A built-in name may have been written as an option: '--heap' means '--topology heap'.
        if BareWord.allNames.contains(word), let rightOption = BareWord.option(for: word) {
            suggestions.append("\(rightOption) \(word)")
        }
        return suggestions
    }

    /// Returns true if the command takes a `suggestion` such as `--runs` or `--format csv`.
    private func isAccepted(_ suggestion: String) -> Bool {
        let words = suggestion.split(separator: " ").map(String.init)
        if words[0] == "--format" {
            return entries.contains { $0.isFormatOption(offering: words[1]) }
        }
        return entries.hasOption(words[0])
    }

    /// The answer to a word that no single option replaces. The command is recognized by its
    /// options.
    private var answerToCommonWish: String? {
        // '--file' for a command that takes the argument '<file>'.
        let isPositionalArgument = entries.contains { $0.label == "<\(word)>" }
        if isPositionalArgument {
            return "Give the \(word) without an option."
        }
        if word == "size", shownNames.contains("value-size") {
            return "Did you mean '--node-count' or '--value-size'?"
        }

        if word.trimmingPrefix("no-").hasPrefix("legacy-") {
            return "The simulator has only today's models: leave it out."
        }

        let runsSimulation = shownNames.contains("do")
        if word == "trace", runsSimulation {
            return "To record the events, use 'gossip-lab trace --output FILE'."
        }
        if word.hasPrefix("list") { return requestedList }

        let hasDashboard = shownNames.contains("speed")
        if ["paused", "start-paused"].contains(word), hasDashboard {
            return
                "Space pauses the dashboard, and '--speed 0.01' starts it in extreme slow motion."
        }
        return nil
    }

    /// The names that an option such as `--list` or `--list-presets` asks for.
    private var requestedList: String {
        let isLessonCommand = shownNames.contains("solution") || shownNames.contains("grade")
        if isLessonCommand { return BuiltInNames.Kind.courses.namesSentence }

        // Without a known subject, list the topologies, the protocols and the presets.
        let subject = String(word.dropFirst("list-".count))
        return BuiltInNames.Kind(word: subject)?.namesSentence ?? BuiltInNames.scenarioLists
    }

    /// The name that `word` misspells, or else the only name that it abbreviates.
    private var similarName: String? {
        if let name = word.closestMatch(among: shownNames) { return name }

        guard word.count > 2 else { return nil }
        let completions = shownNames.filter { $0.hasPrefix(word) }
        return completions.count == 1 ? completions[0] : nil
    }
}
