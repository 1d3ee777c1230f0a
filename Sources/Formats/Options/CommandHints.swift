import Engine
import Text

/// Advice for an option or a command that does not exist.
///
/// The argument parser suggests by spelling alone, and would offer `--do` for `--json`.
enum CommandHints {
    /// Our options, each with the names that people try in its place.
    private static let synonyms: KeyValuePairs<String, String> = [
        "--node-count": "n node nodes count numNodes num-nodes cluster-size",
        "--protocol": "p algorithm algo strategy mode", "--topology": "t graph overlay",
        "--batch-interval": "batch batches batching", "--retransmit-mult": "retransmit",
        "--time-limit": "duration time seconds timeout", "--latency": "latency-ms delay",
        "--loss": "packet-loss drop drop-rate loss-rate", "--rate": "ops qps load",
        "--fault": "faults",
        "--nemesis partition": "partition partitions split",
        "--nemesis kill": "crashes churn",
        "--latency-dist uniform": "jitter", "--gossip-mode push": "anti-entropy gossip repair",
        "--protocol acked-flood": "ack acks retry retries", "--fanout": "f peers",
        "--gossip-peers neighbors": "neighbors neighbours", "--rumor-counter": "k counter",
        "--runs": "repeat repeats trials iterations",
        "--format json": "json", "--format ndjson": "json ndjson", "--format csv": "csv",
        "--format dot": "dot",
        "--output": "o out save", "--svg": "plot chart", "--print 120x40": "headless screenshot",
        "--bin": "binary program exec cmd", "--d": "D", "--topology random-regular:4": "degree",
        "--value-size": "payload message-size", "--d-low": "D_low Dlo",
        "--d-high": "D_high Dhi",
        "--d-lazy": "D_lazy", "--d-out": "D_out", "--heartbeat-interval": "heartbeat",
        "--mcache-len": "history-length", "--mcache-gossip": "history-gossip",
        "--prune-backoff": "backoff",
        "--theme monochrome": "no-color no-colour no-colors nocolor monochrome",
    ]

    /// Commands, each with the words that people try in its place.
    private static let commands: KeyValuePairs<String, String> = [
        "PROGRAM race": "compare diff vs versus race",
        "gossip-tui lesson": "tutorial learn course teach",
        "gossip-tui lesson puzzles": "puzzle", "gossip-tui wave": "wave",
        "gossip-lab run": "run simulate sim measure predict",
        "gossip-tui": "watch show view tui dashboard demo play",
        "gossip-lab test": "check verify maelstrom", "gossip-lab explain": "explain why follow",
        "gossip-lab sweep": "sweep plot", "gossip-lab advise": "advise tune optimize recommend",
        "gossip-lab topology": "topology graph", "PROGRAM help": "describe",
        "gossip-lab bench": "bench benchmark", "PROGRAM --version": "version",
    ]

    /// Arguments for the commands that need some, in case the user has typed none.
    private static let examples = [
        "PROGRAM race": "grid heap", "gossip-lab test": "--challenge 3b --bin FILE",
        "gossip-lab explain": "0", "gossip-lab sweep": "--topology grid,heap",
        "gossip-lab advise": "--goal 'p99 <= 1s'", "gossip-lab topology": "heap",
    ]

    private static func meanings(of word: String, in table: KeyValuePairs<String, String>)
        -> [String]
    {
        table.filter { $0.value.split(separator: " ").contains(word[...]) }.map(\.key)
    }

    /// Returns the error for the first of `arguments` that is none of the `entries`; nil if all
    /// exist.
    ///
    /// `others` returns the pages of the program's other commands that take all of the options.
    static func unknownOptionError(
        in arguments: [String], among entries: [HelpEntry],
        otherPages others: () -> [HelpPage] = { [] }
    ) -> String? {
        var rest = arguments.prefix { $0 != "--" }
        while let word = rest.popFirst() {
            let option = String(word.prefix { $0 != "=" })
            guard option.wholeMatch(of: /--?[A-Za-z][A-Za-z0-9_.-]*/) != nil,
                !["--help", "--version"].contains(option)
            else { continue }
            if let entry = entries.first(where: { $0.optionNames.contains(option) }) {
                if entry.label.hasSuffix(">"), word == option { _ = rest.popFirst() }
            } else if !entries.contains(where: { $0.optionNames.contains(String(option.prefix(2))) }
            ) {
                let use = MistakenOption(at: rest.startIndex - 1, in: arguments, among: entries)
                let hint = use.advice ?? hint(for: option, in: arguments, among: entries, others)
                return "Unknown option '\(option)'." + (hint.map { " " + $0 } ?? "")
            }
        }
        return nil
    }

    private static func hint(
        for option: String, in arguments: [String], among entries: [HelpEntry],
        _ others: () -> [HelpPage]
    ) -> String? {
        let word = String(option.drop { $0 == "-" })
        let names = entries.filter(\.isShown).flatMap(\.optionNames).filter { $0.hasPrefix("--") }
            .map {
                String($0.dropFirst(2))
            }
        // Beside a protocol, '--retry' means one of its settings, and not another protocol.
        let hasProtocol = arguments.contains(where: BareWord.protocolNames.contains)
        let byMeaning =
            meanings(of: word, in: synonyms).filter {
                !(hasProtocol && $0.hasPrefix("--protocol "))
            }
            + [
                MemberlistNames.settingName(of: word).map { "--" + Setting.usualName(of: $0) },
                BareWord.allNames.contains(word)
                    ? BareWord.option(for: word).map { "\($0) \(word)" } : nil,
            ].compactMap(\.self)
        let works = { (text: String) in
            let words = text.split(separator: " ").map(String.init)
            return entries.contains {
                $0.optionNames.contains(words[0])
                    && (words[0] != "--format" || $0.offers(format: words[1]))
            }
        }
        if let meant = byMeaning.first(where: works) { return "Did you mean '\(meant)'?" }
        if entries.contains(where: { $0.label == "<\(word)>" }) {
            return "Give the \(word) without an option."
        }
        if word == "size", names.contains("value-size") {
            return "Did you mean '--node-count' or '--value-size'?"
        }
        if word == "trace", names.contains("do") {
            return "To record the events, use 'gossip-lab trace --output FILE'."
        }
        if word.hasPrefix("list") {
            let isLesson = names.contains("solution") || names.contains("grade")
            let kind = isLesson ? .courses : BuiltInNames.Kind(word: String(word.dropFirst(5)))
            return kind?.list ?? BuiltInNames.scenarioLists
        }
        if ["paused", "start-paused"].contains(word), names.contains("speed") {
            return
                "Space pauses the dashboard, and '--speed 0.01' starts it in extreme slow motion."
        }
        if let owner = others().first(where: {
            $0.entries.contains { $0.optionNames.contains(option) }
        }) {
            return "It is an option of '\(owner.name)'."
        }
        let longer = names.filter { word.count > 2 && $0.hasPrefix(word) }
        return (word.closestMatch(among: names) ?? (longer.count == 1 ? longer[0] : nil)).map {
            "Did you mean '--\($0)'?"
        }
    }

    /// Returns the advice for a name after the wrong option; nil if there is none.
    static func misplacedNameAdvice(in arguments: [String]) -> String? {
        for (option, value) in zip(arguments, arguments.dropFirst())
        where ["--topology", "--protocol", "--preset"].contains(option) {
            if MemberlistNames.isMemberlistProgram(value), let advice = BareWord.advice(for: value)
            {
                return "'\(value)' is not a \(option.dropFirst(2))\(advice)"
            }
            let names = value.split(separator: ",").map(String.init)
            guard names.allSatisfy(BareWord.allNames.contains),
                let right = names.first.flatMap(BareWord.option)
            else { continue }
            if right != option {
                return
                    "'\(value)' is not a \(option.dropFirst(2)). Did you mean '\(right) \(value)'?"
            }
        }
        return nil
    }

    /// Returns the advice for a list of values after an option that takes one; nil if there is
    /// none.
    static func misplacedListAdvice(in arguments: [String]) -> String? {
        guard !["sweep", "advise"].contains(arguments.first) else { return nil }
        let words = arguments.flatMap { $0.split(separator: "=", maxSplits: 1).map(String.init) }
        for (option, value) in zip(words, words.dropFirst()) {
            let items = value.split(separator: ",").map(String.init)
            // In '1,000', the comma groups digits.
            guard let setting = Setting(option: option), !setting.hasCommas, items.count > 1,
                !value.contains(/,0\d/), items.allSatisfy({ (try? setting.parse($0)) != nil }),
                items.allSatisfy(BareWord.allNames.contains) || (try? setting.parse(value)) == nil
            else { continue }

            let advice = "only a sweep takes a list. Try: gossip-lab sweep \(option) \(value)"
            let decimal = items.joined(separator: ".")
            let mayBeDecimal = value.contains(/^0,\d+$/) && (try? setting.parse(decimal)) != nil
            return mayBeDecimal ? "\(advice)\n  For one number, write \(decimal)." : advice
        }
        return nil
    }

    /// Returns the advice if the first of `words` is not among the `names` of the commands of
    /// `program`; nil if there is none.
    static func advice(forCommand words: [String], program: String, commandNames names: [String])
        -> String?
    {
        guard let word = words.first else { return nil }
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
        guard let command = meanings(of: word, in: commands).first else {
            return word.closestMatch(among: names).map { "; did you mean '\($0)'?" }
        }
        return ". Try: " + line(command, with: Array(words.dropFirst()), in: program)
    }

    /// Returns the advice for a line such as `grid vs heap`; nil for any other.
    static func advice(forVersusLine words: [String], program: String) -> String? {
        let rivals = words.dropFirst(["run", "race"].contains(words.first) ? 1 : 0)
        let names = rivals.prefix { !$0.hasPrefix("-") }
        guard let word = names.dropFirst().dropLast().first(where: isVersus),
            names.first.flatMap(BareWord.option) != nil
        else { return nil }

        let race = line("PROGRAM race", with: Array(rivals), in: program)
        return "'\(word)' is not a name: 'race' compares clusters. Try: \(race)"
    }

    /// Returns true if `word` stands between two rivals, and is not the name of a file.
    private static func isVersus(_ word: String) -> Bool {
        ["vs", "vs.", "versus"].contains(word) && BareWord.option(for: word) == nil
    }

    /// Returns one of the `commands` with the words that the user has typed after its name.
    private static func line(_ command: String, with typed: [String], in program: String) -> String
    {
        var command = command
        var typed = typed.filter { !isVersus($0) }
        // 'maelstrom test' has the subcommand already.
        if let first = typed.first, command.hasSuffix(" \(first)") { typed.removeFirst() }
        // The help knows only built-in names.
        if command == "PROGRAM help", typed.first.map(BareWord.isTopology) == true {
            command = "gossip-lab topology"
        }

        let arguments = typed.isEmpty ? examples[command] : typed.shellCommand
        let parts = [command.replacing("PROGRAM", with: program), arguments]
        return parts.compactMap(\.self).joined(separator: " ")
    }
}
