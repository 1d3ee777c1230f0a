import Engine
import Formats

/// The search for a line that works in place of a refused command.
///
/// It guesses freely at what was meant, such as `partition n3,n4` for `isolate 3 4`. That is safe
/// because each guess is tried on the present cluster before the user sees it.
///
/// The search has three steps: find the `commands` that the first word may stand for, combine each
/// with `spellings` of the arguments to get the `guesses`, and fall back on `examples` if no guess
/// works. `DashboardState.runCommand` shows the result.
struct CommandCorrection {
    private let context: ActionContext
    private let line: String
    /// The first word as it was typed. Errors quote it, whereas the search uses `verb`.
    private let typedWord: String
    /// The first word in lower case, without the punctuation of other command lines: `latency` for
    /// `--latency=200`.
    private let verb: String
    /// The words after the verb, without filler words such as `to`.
    private let arguments: [String]

    /// Each command, with the other words that users may type for it.
    private static let meanings: KeyValuePairs<String, [String]> = [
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
        "seek": ["rewind", "goto"],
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

    init(of line: String, in context: ActionContext) {
        self.context = context
        self.line = line
        typedWord = Command.words(of: line).first ?? ""

        let withoutPunctuation = String(line.drop { ":- ".contains($0) }).replacing("=", with: " ")
        let words = CommandWord.split(withoutPunctuation).map(\.text).filter {
            !Self.fillerWords.contains($0)
        }
        verb = words.first?.lowercased() ?? ""
        arguments = Array(words.dropFirst())
    }

    /// Returns the notice for the `error` of the typed line, with the first guess or example that
    /// works.
    ///
    /// `accepts` tries a line without changing the dashboard. It returns true if the line would do
    /// something, and throws the error that the line would show. The error `NoChange` means that
    /// the line asks for what the cluster already has.
    func refusal(after error: any Error, trying accepts: (String) throws -> Bool) -> ActionResult {
        let errorText = Self.dashboardText(of: error)
        if error is TypedCommand.NoChange { return .notice(errorText) }

        for guess in guesses {
            do {
                guard try accepts(guess) else { continue }
                // Leave out `errorText`, which may have advice that contradicts the guess.
                let reason = unknownWordReason ?? "'\(line)' does not work"
                return ActionResult(notice: reason, advice: "try \(context.typing(guess))")
            } catch let noChange as TypedCommand.NoChange {
                // The guess is a valid line, but the cluster already has what it asks for.
                return .notice("\(noChange)")
            } catch {
                // Any other error rules this guess out.
                continue
            }
        }

        guard let example = examples.first(where: { (try? accepts($0)) ?? false })
        else { return .notice(errorText) }
        return ActionResult(
            notice: unknownWordReason ?? removingEnding(from: errorText),
            advice: "an example is \(context.typing(example))")
    }

    // MARK: The text of the notice

    /// Returns the text of `error` on one line, with `latency` in place of `--latency`: the
    /// dashboard's command line does not need the dashes before options.
    private static func dashboardText(of error: any Error) -> String {
        let oneLine = "\(error)".replacing("\n", with: " ")
        return oneLine.replacing(/(?<before>^|[ '])--(?=[a-z])/) { $0.output.before }
    }

    /// The reason for the refusal if the first word is no command; otherwise nil.
    private var unknownWordReason: String? {
        TypedCommand.named(typedWord) == nil ? "there is no command '\(typedWord)'" : nil
    }

    /// Returns `errorText` without its ending, so that an example that works can follow.
    private func removingEnding(from errorText: String) -> String {
        var endings = [".", "?"]
        // An error may already end with its command's standard example: "; an example is …".
        if let syntax = CommandSyntax.named(typedWord) {
            endings.insert(CommandSyntax.ending(with: syntax.example), at: 0)
        }

        guard let ending = endings.first(where: errorText.hasSuffix) else { return errorText }
        return String(errorText.dropLast(ending.count))
    }

    // MARK: Guesses

    /// The commands that the first word may stand for, the most likely first.
    private var commands: [String] {
        let meant = Self.meanings.filter { $0.value.contains(verb) }.map(\.key)
        if let known = TypedCommand.named(verb) { return [known.name] + meant }
        guard meant.isEmpty else { return meant }

        // The verb may be misspelt or abbreviated. The name of a topology, such as `heap`, is a
        // valid line by itself, so it counts as a command here.
        let names = TypedCommand.all.map(\.name)
        let respelling = verb.nearest(among: names + Overlay.choices)
        let mayBeAbbreviation = verb.count >= Self.minAbbreviationLength
        let completion = mayBeAbbreviation ? names.first { $0.hasPrefix(verb) } : nil
        return [respelling, completion].compactMap(\.self)
    }

    /// The lines that may mean what was typed, the most likely first.
    private var guesses: [String] {
        var lines: [String] = []
        if verb == "preset", ["none", "default"].contains(arguments.first) {
            lines.append("reset")
        }
        // A single unknown word may be a value whose command is missing, as in `plumtree` for
        // `protocol plumtree`.
        if arguments.isEmpty, TypedCommand.named(verb) == nil {
            lines += ["preset", "view", "select"].map { "\($0) \(verb)" }
            if BareWord.names.contains(verb) { lines.append("protocol \(verb)") }
        }

        for command in commands {
            lines += spellings(for: command).map { $0.isEmpty ? command : "\(command) \($0)" }
            // A flag is switched off by its prefix, as in `no-durable`.
            if arguments == ["off"] { lines.append("no-\(command)") }
        }
        return lines
    }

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
        if command == "loss" { spellings.append("\(typed)%") }
        // The argument may be a misspelling of one of the command's fixed choices.
        if let choice = typed.nearest(among: TypedCommand.named(command)?.choices ?? []) {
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
        // `cut off 3 4` asks to isolate the nodes, but `cut n3 n4` would only cut the link between
        // them. `cut` refuses the form with commas, so the search goes on to `partition n3,n4`.
        return arguments.first == "off" ? [withCommas] : [withCommas, withSpaces]
    }

    // MARK: Examples

    /// Lines that show how the command is used, without regard to the typed arguments.
    private var examples: [String] {
        // If the command is only a guess and the user gave arguments, an example might do the
        // opposite of what those arguments ask for.
        let isCommandGuessed = TypedCommand.named(verb) == nil
        if isCommandGuessed && !arguments.isEmpty { return [] }

        // `race` needs no example, because its errors already suggest a cluster to race against.
        guard let name = commands.first, name != "race", let command = TypedCommand.named(name)
        else { return [] }

        // Trying a line must not read a file.
        let values = Self.exampleArguments(for: command, named: name).filter {
            !BareWord.isProtocolFile($0)
        }
        return values.map { "\(name) \($0)" } + [name]
    }

    /// Returns the arguments to try in an example of `command`, in order of preference.
    private static func exampleArguments(for command: TypedCommand, named name: String) -> [String]
    {
        var arguments: [String] = []
        if let firstExample = command.example?.split(separator: ", ").first {
            arguments.append(String(firstExample))
        }
        arguments += command.choices

        // The settings menu offers ascending values. Prefer the middle value, or one above it.
        let menuValues = Setting.named(name)?.steps ?? []
        arguments += menuValues.dropFirst(menuValues.count / 2)
        arguments += menuValues

        // The command may take one node, or two.
        arguments += ["n1", "n0 n1"]
        return arguments
    }
}
