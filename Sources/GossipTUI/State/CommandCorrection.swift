import Engine
import Formats

/// The search for a line that works in place of a refused command.
///
/// It guesses freely at what was meant, such as `partition n3,n4` for `isolate 3 4`. That is safe
/// because each guess is tried on the present cluster before the user sees it.
struct CommandCorrection {
    private let context: ActionContext
    private let line: String
    /// The first word as it was typed.
    private let word: String
    /// The words without the punctuation of other command lines, such as `--latency=200`.
    private let verb: String
    private let arguments: [String]

    /// The commands that users may mean by other words.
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
        word = Command.words(of: line).first ?? ""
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
        let text = "\(error)".replacing("\n", with: " ").replacing(/(^|[ '])--(?=[a-z])/) {
            $0.output.1
        }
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
        TypedCommand.named(word) == nil ? "there is no command '\(word)'" : nil
    }

    /// Returns the `text` of an error without its general advice, which a tried line replaces.
    private func reason(in text: String) -> String {
        let ending = CommandSyntax.named(word).map { CommandSyntax.ending(with: $0.example) }
        let ownEnding = [ending, ".", "?"].compactMap(\.self).first(where: text.hasSuffix)
        return String(text.dropLast(ownEnding?.count ?? 0))
    }

    /// The commands that the first word may stand for, the most likely first.
    private var commands: [String] {
        let meant = Self.meanings.filter { $0.value.contains(verb) }.map(\.key)
        if let known = TypedCommand.named(verb) { return [known.name] + meant }
        guard meant.isEmpty else { return meant }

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
            if arguments == ["off"] { lines.append("no-\(command)") }
        }
        return lines
    }

    /// Returns ways to write the arguments for `command`.
    private func spellings(for command: String) -> [String] {
        let typed = arguments.joined(separator: " ")
        // A number may be a node, and `cut off n3` has a word too many.
        let nodes = arguments.filter { !["off", "node", "nodes"].contains($0) }.map {
            $0.replacing(/(^|[,|>-])N?(\d+)/) { "\($0.1)n\($0.2)" }
        }
        let list = nodes.flatMap { $0.split(separator: ",") }.joined(separator: ",")

        var spellings = [typed] + (Self.switches[typed] ?? [])
        // In `kill 3 nodes`, the number is a count.
        if !nodes.isEmpty, arguments.last != "nodes" {
            // For `cut`, two words are the ends of a link, which is not what `cut off` means.
            spellings += arguments.first == "off" ? [list] : [list, nodes.joined(separator: " ")]
        }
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

    /// Lines with the command that was typed, whatever their arguments. A guessed command gets none
    /// if it had arguments, because its example might do the opposite of what they ask for.
    private var examples: [String] {
        guard TypedCommand.named(verb) != nil || arguments.isEmpty else { return [] }

        // The errors of a race suggest rivals themselves.
        guard let name = commands.first, name != "race", let command = TypedCommand.named(name)
        else { return [] }
        let own = command.example?.split(separator: ", ").first.map(String.init)
        let steps = Setting.named(name)?.steps ?? []
        let values: [[String]] = [
            [own].compactMap(\.self), command.choices, Array(steps.dropFirst(steps.count / 2)),
            steps, ["n1", "n0 n1"],
        ]
        return values.joined().filter { !BareWord.isProtocolFile($0) }.map { "\(name) \($0)" } + [
            name
        ]
    }
}
