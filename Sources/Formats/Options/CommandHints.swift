import Engine
import Text

/// Advice for a command line with a command or an option that does not exist.
///
/// The argument parser suggests by spelling alone, and would offer `--do` for `--json`. These hints
/// also go by meaning: `gossip-lab compare star line` gets "Try: gossip-lab race star line".
///
/// This file is about commands; its extensions are about options and their values. A *bare word* is
/// a name or a file that needs no option: `BareWord.option(for: "star")` is `--topology`. For a
/// word that names nothing, it is nil.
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

    /// Returns the suggestions that `table` has for `word`, in the order of the table.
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
            guard let subject = arguments.first, Overlay.isFilelessTopology(subject) else {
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
}
