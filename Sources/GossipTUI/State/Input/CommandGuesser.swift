import Engine
import Formats

/// The lines that a user may have meant by a refused command, such as `partition n3,n4` for
/// `isolate 3 4`.
///
/// The guesses need not be valid: `CommandCorrection` tries them in order, and suggests the first
/// that works. Each guess combines one of the `likelyCommandNames` for the first word with one of
/// the `spellings` of the arguments.
struct CommandGuesser {
    /// The first word in lower case, without the punctuation of other command lines: `latency` for
    /// `--latency=200`.
    private let verb: String
    /// The words after the verb, without filler words such as `to`.
    private let arguments: [String]

    /// Each command, with the other words that users may type for it.
    private static let otherWords: KeyValuePairs<String, [String]> = [
        "cut": ["partition", "block", "break", "disconnect"],
        "partition": ["isolate", "split", "disconnect", "separate", "cutoff", "cut-off", "cut"],
        "heal": ["repair", "fix", "reconnect", "uncut", "unpartition"],
        "kill": ["crash", "stop", "fail"],
        "restart": ["revive", "recover", "start"],
        "broadcast": ["send"],
        "link": ["connect"],
        "select": ["node"],
        "gossip-mode": ["gossip", "anti-entropy", "antientropy"],
        "gossip-fanout": ["fanout", "fan-out"],
        "batch-interval": ["batch", "batches", "batching"],
        "node-count": ["size", "node"],
        "latency": ["lag", "delay"],
        "clog": ["lag", "delay", "latency"],
        "loss": ["drop", "packet-loss"],
        "rate": ["load"],
        "back": ["rewind"],
        "seek": ["goto"],
        "preset maelstrom-grid": ["challenge"],
        "view statistics": ["stats"],
        "reset": ["default", "defaults", "clear", "home", "new"],
        "quit": ["exit"],
    ]

    /// The values that users may mean by `on` and `off`. They are tried with any command, which
    /// refuses those that do not fit: `gossip on` becomes `gossip-mode push`, and `batching on`
    /// becomes `batch-interval 50ms`.
    private static let valuesForOnAndOff = ["off": ["none", "0"], "on": ["push", "50ms"]]

    private static let fillerWords = ["set", "and", "to"]
    /// The fewest characters that are taken for the start of a command's name.
    private static let minAbbreviationLength = 3

    init(_ line: String) {
        let withoutPunctuation = String(line.drop { ":- ".contains($0) }).replacing("=", with: " ")
        // In `rewind to 2s`, the word `to` is no filler: it makes the time a destination.
        let text = withoutPunctuation.replacing(/^rewind to\b/, with: "goto")
        let words = CommandWord.split(text).map(\.text).filter {
            !Self.fillerWords.contains($0)
        }
        verb = words.first?.lowercased() ?? ""
        arguments = Array(words.dropFirst())
    }

    // MARK: Guesses

    /// The commands that the first word may stand for, the most likely first.
    private var likelyCommandNames: [String] {
        let meant = Self.otherWords.filter { $0.value.contains(verb) }.map(\.key)
        if let known = TypedCommand.named(verb) { return [known.name] + meant }
        guard meant.isEmpty else { return meant }

        // The verb may be misspelt or abbreviated. The name of a topology, such as `heap`, is a
        // valid line by itself, so it counts as a command here.
        let names = TypedCommand.all.map(\.name)
        let respelling = verb.closestMatch(among: names + ClusterTopology.choices)
        let mayBeAbbreviation = verb.count >= Self.minAbbreviationLength
        let completion = mayBeAbbreviation ? names.first { $0.hasPrefix(verb) } : nil
        return [respelling, completion].compactMap(\.self)
    }

    /// The lines that may mean what was typed, the most likely first.
    var guesses: [String] {
        var lines: [String] = []
        if verb == "preset", ["none", "default"].contains(arguments.first) {
            lines.append("reset")
        }
        // A single unknown word may be a value whose command is missing, as in `plumtree` for
        // `protocol plumtree`.
        if arguments.isEmpty, TypedCommand.named(verb) == nil {
            lines += ["preset", "view", "select"].map { "\($0) \(verb)" }
            if BareWord.allNames.contains(verb) { lines.append("protocol \(verb)") }
        }

        for command in likelyCommandNames {
            lines += spellings(for: command).map { $0.isEmpty ? command : "\(command) \($0)" }
            // A flag is switched off by its prefix, as in `no-durable`.
            if arguments == ["off"] { lines.append("no-\(command)") }
        }
        return lines
    }

    // MARK: Spellings of the arguments

    /// Returns ways to write the arguments for `command`, the most likely first. An empty string
    /// stands for no arguments.
    private func spellings(for command: String) -> [String] {
        let typed = arguments.joined(separator: " ")
        var spellings = [typed] + (Self.valuesForOnAndOff[typed] ?? [])
        spellings += nodeSpellings

        // `clog`, which slows links down, wants the delay first, but the user may have put it last.
        if command == "clog", let last = arguments.last {
            spellings.append(([last] + arguments.dropLast()).joined(separator: " "))
        }
        // `loss 5` may mean `loss 5%`.
        if command == "loss" { spellings.append("\(typed)%") }
        // The argument may be a misspelling of one of the command's fixed choices.
        if let choice = typed.closestMatch(among: TypedCommand.named(command)?.choices ?? []) {
            spellings.append(choice)
        }

        // Some commands work without arguments, and so does a flag: `durable` for `durable on`.
        let needsNoArguments = ["heal", "help", "reset"].contains(command)
        if needsNoArguments || typed == "on" { spellings.append("") }
        return spellings
    }

    /// The arguments rewritten as names of nodes: `n3,n4` and `n3 n4` for `3 4`.
    private var nodeSpellings: [String] {
        // In `kill 3 nodes`, the number is a count, and not a node.
        guard arguments.last != "nodes" else { return [] }

        // Drop the words that name no node, as in `cut off node 3`. Then write `3` and `N3` as
        // `n3`, at the start of a word and after a separator, as in `3,4` or `3-4`.
        let words = arguments.filter { !["off", "node", "nodes"].contains($0) }
        let nodes = words.map { word in
            word.replacing(/(?<separator>^|[,|>-])N?(?<number>\d+)/) {
                "\($0.output.separator)n\($0.output.number)"
            }
        }
        guard !nodes.isEmpty else { return [] }

        let withCommas = nodes.flatMap { $0.split(separator: ",") }.joined(separator: ",")
        let withSpaces = nodes.joined(separator: " ")

        // `cut off 3 4` means `partition n3,n4`. The form with spaces must be left out for it,
        // because `cut n3 n4` would be accepted first, and cuts only the link between the two.
        let meansIsolation = arguments.first == "off"
        return meansIsolation ? [withCommas] : [withCommas, withSpaces]
    }

    // MARK: Examples

    /// Lines that show how the command is used, for a line whose meaning could not be guessed. They
    /// ignore the typed arguments and, like the guesses, need not be valid.
    var examples: [String] {
        // If the command is only a guess and the user gave arguments, an example might do the
        // opposite of what those arguments ask for.
        let isCommandGuessed = TypedCommand.named(verb) == nil
        if isCommandGuessed && !arguments.isEmpty { return [] }

        // `race` gets no example. Its error for an unknown rival already says what to type.
        guard let name = likelyCommandNames.first, name != "race",
            let command = TypedCommand.named(name)
        else { return [] }

        // Leave out names of protocol files, because trying such a line would read the file.
        let sampleArguments = Self.exampleArguments(for: command, named: name).filter {
            !BareWord.isProtocolFile($0)
        }
        return sampleArguments.map { "\(name) \($0)" } + [name]
    }

    /// Returns the arguments to try in an example of `command`, in order of preference.
    private static func exampleArguments(for command: TypedCommand, named name: String) -> [String]
    {
        var candidates: [String] = []
        // `example` may list alternatives, separated by commas.
        if let firstExample = command.example?.split(separator: ", ").first {
            candidates.append(String(firstExample))
        }
        candidates += command.choices

        // For a setting, try the values that the settings menu offers, the larger half first.
        let menuValues = Setting.named(name)?.menuSteps ?? []
        candidates += menuValues.dropFirst(menuValues.count / 2)
        candidates += menuValues

        // The command may take one node, or two.
        candidates += ["n1", "n0 n1"]
        return candidates
    }
}
