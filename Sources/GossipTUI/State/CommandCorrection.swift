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
    /// The first word as it was typed.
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

    /// The values that users may mean by `on` and `off`.
    private static let switches = ["off": ["none", "0"], "on": ["push", "50ms"]]

    init(of line: String, in context: ActionContext) {
        self.context = context
        self.line = line
        typedWord = Command.words(of: line).first ?? ""

        let plain = String(line.drop { ":- ".contains($0) }).replacing("=", with: " ")
        let words = CommandWord.split(plain).map(\.text).filter {
            !["set", "and", "to"].contains($0)
        }
        verb = words.first?.lowercased() ?? ""
        arguments = Array(words.dropFirst())
    }

    /// Returns the notice for `error`, with the first guess or example that `accepts` approves.
    func refusal(after error: any Error, trying accepts: (String) throws -> Bool) -> ActionResult {
        // The dashboard's command line does not need the dashes before options.
        let oneLine = "\(error)".replacing("\n", with: " ")
        let text = oneLine.replacing(/(?<before>^|[ '])--(?=[a-z])/) { $0.output.before }
        if error is TypedCommand.NoChange { return .notice(text) }

        for guess in guesses {
            do {
                guard try accepts(guess) else { continue }
                // The error's own advice might contradict the guess.
                let reason = unknownWordReason ?? "'\(line)' does not work"
                return ActionResult(notice: reason, advice: "try \(context.typing(guess))")
            } catch {
                // The cluster already is as the user wants it. Any other error rules the guess out.
                if error is TypedCommand.NoChange { return .notice("\(error)") }
            }
        }

        guard let example = examples.first(where: { (try? accepts($0)) == true })
        else { return .notice(text) }
        return ActionResult(
            notice: unknownWordReason ?? reason(in: text),
            advice: "an example is \(context.typing(example))")
    }

    private var unknownWordReason: String? {
        TypedCommand.named(typedWord) == nil ? "there is no command '\(typedWord)'" : nil
    }

    /// Returns the `text` of an error without its general advice, which a tried line replaces.
    private func reason(in text: String) -> String {
        let advice = CommandSyntax.named(typedWord).map { CommandSyntax.ending(with: $0.example) }
        let ending = [advice, ".", "?"].compactMap(\.self).first(where: text.hasSuffix)
        return String(text.dropLast(ending?.count ?? 0))
    }

    /// The commands that the first word may stand for, the most likely first.
    private var commands: [String] {
        let meant = Self.meanings.filter { $0.value.contains(verb) }.map(\.key)
        if let known = TypedCommand.named(verb) { return [known.name] + meant }
        guard meant.isEmpty else { return meant }

        // The verb may be misspelt, or abbreviated.
        let names = TypedCommand.all.map(\.name)
        let completion = verb.count >= 3 ? names.first { $0.hasPrefix(verb) } : nil
        return [verb.nearest(among: names + Overlay.choices), completion].compactMap(\.self)
    }

    /// The lines that may mean what was typed, the most likely first.
    private var guesses: [String] {
        var lines: [String] = []
        if verb == "preset", ["none", "default"].contains(arguments.first) {
            lines.append("reset")
        }
        // The word may be a value without its command, as `plumtree` is.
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
        var spellings = [typed] + (Self.switches[typed] ?? [])
        spellings += nodeSpellings

        // The delay of `clog` stands before its links.
        if command == "clog", let last = arguments.last {
            spellings.append(([last] + arguments.dropLast()).joined(separator: " "))
        }
        if command == "loss" { spellings.append("\(typed)%") }
        if let choice = typed.nearest(among: TypedCommand.named(command)?.choices ?? []) {
            spellings.append(choice)
        }
        if ["heal", "help", "reset"].contains(command) || typed == "on" { spellings.append("") }
        return spellings
    }

    /// The arguments rewritten as names of nodes: `n3,n4` and `n3 n4` for `3 4`.
    private var nodeSpellings: [String] {
        // A number may be a node, and `cut off n3` has a word too many.
        let nodes = arguments.filter { !["off", "node", "nodes"].contains($0) }.map { word in
            word.replacing(/(?<separator>^|[,|>-])N?(?<number>\d+)/) {
                "\($0.output.separator)n\($0.output.number)"
            }
        }
        // In `kill 3 nodes`, the number is a count.
        guard !nodes.isEmpty, arguments.last != "nodes" else { return [] }

        let list = nodes.flatMap { $0.split(separator: ",") }.joined(separator: ",")
        // For `cut`, two words are the ends of a link, which is not what `cut off` means.
        return arguments.first == "off" ? [list] : [list, nodes.joined(separator: " ")]
    }

    /// Lines with the command that was typed, whatever their arguments. A guessed command gets none
    /// if it had arguments, because its example might do the opposite of what they ask for.
    private var examples: [String] {
        guard TypedCommand.named(verb) != nil || arguments.isEmpty else { return [] }

        // The errors of a race suggest rivals themselves.
        guard let name = commands.first, name != "race", let command = TypedCommand.named(name)
        else { return [] }

        // The arguments to try, in order. The steps are the values that the menu offers.
        let firstExample = command.example?.split(separator: ", ").first.map(String.init)
        let steps = Setting.named(name)?.steps ?? []
        let upperSteps = Array(steps.dropFirst(steps.count / 2))
        let candidates: [[String]] = [
            [firstExample].compactMap(\.self), command.choices, upperSteps, steps, ["n1", "n0 n1"],
        ]

        // Trying a line must not read a file.
        let values = candidates.joined().filter { !BareWord.isProtocolFile($0) }
        return values.map { "\(name) \($0)" } + [name]
    }
}
