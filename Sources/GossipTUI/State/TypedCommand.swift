import ArgumentParser
import Drawing
import Engine
import Formats
import Lessons

/// A command of the `:` command line, with its arguments and its parser.
///
/// Completion, the help and the parser all use the table `all`. It adds the commands that concern
/// only the screen to the verbs of `CommandSyntax` and the settings.
struct TypedCommand: Sendable {
    /// The kind of a word.
    enum Kind {
        /// A setting of a scenario with its value. Other settings may follow.
        case option
        /// A setting that is either on or off.
        case flag
        /// A command that takes effect at once.
        case command
    }

    /// The arguments of a command, and the run that it is for.
    private struct Arguments {
        let line: String
        /// The words, without quotes. A number and its unit are one word.
        let words: [String]
        let scenario: Scenario
        let nodes: NodeResolver

        /// The words as nodes, between which there may be commas.
        var references: [NodeReference] {
            CommandWord.split(line, signs: ",").dropFirst().map(\.text).filter { $0 != "," }
                .map(NodeReference.init)
        }
    }

    let name: String
    var kind = Kind.command
    /// The words that may follow; empty if there is no fixed choice.
    let choices: [String]
    /// An example of the words that may follow; nil if there is none.
    var example: String?
    /// Parses the arguments. Returns nil if the line is a `Command`, as everywhere else.
    private let action: @Sendable (Arguments) throws -> Action?

    static let all = verbs + commands + settings

    /// The actions of verbs without arguments, and the examples that only the dashboard accepts.
    private static let shortForms: [String: (alone: Action?, example: String?)] = [
        "duplicate": (.message(.alter(.duplicate)), nil),
        "drop": (.message(.alter(.drop)), "Enter for the selected one"),
        "delay": (.message(.delay), "200ms"),
        "heal": (nil, "Enter for all"),
        "restart": (nil, "Enter for all nodes that are down"),
        "resume": (nil, "Enter for all nodes"),
        "pause": (.time(.pause(true)), "Enter to pause the clock"),
        "broadcast": (.cluster(.broadcast(at: nil)), "Enter for the selected node"),
        "link": (.cluster(.toggleLink), nil),
        "remove-node": (.cluster(.removeNode), "Enter for the selected node"),
    ]

    private static let verbs = CommandSyntax.all.filter { Setting.named($0.name) == nil }.map {
        verb in
        let form = shortForms[verb.name]
        let examples = [verb.examples, form?.example].compactMap(\.self).joined(separator: ", or ")
        return TypedCommand(
            name: verb.name, choices: verb.choices, example: examples
        ) {
            if $0.words.isEmpty { return form?.alone }
            return verb.name == "delay"
                ? try MessageAction(delay: $0.words).map(Action.message) : nil
        }
    }

    /// Completing `topology-format` would keep Tab from finishing `topology`.
    private static let unlisted = ["fault", "topology-format"]

    private static let settings = (Setting.all + [.fanout]).filter { !unlisted.contains($0.name) }
        .flatMap {
            setting in
            (setting.isFlag ? [setting.name, "no-\(setting.name)"] : [setting.name]).map { name in
                TypedCommand(
                    name: name, kind: setting.isFlag ? .flag : .option, choices: setting.choices,
                    example: setting.example.isEmpty ? nil : setting.example, action: { _ in nil })
            }
        }

    /// The words after `view` that released versions know.
    private static let formerViews: [String: Action] = [
        "projector": .view(.open(.map)), "everything": .view(.open(.statistics)),
        "details": .view(.zoom(true)),
    ]

    /// The commands that concern only the screen.
    static let commands: [TypedCommand] = [
        command("save", .output(.saveTopology(nil)), example: "mine.dot, mine.json") {
            .output(.saveTopology($0))
        },
        command("play", .time(.pause(false))),
        command("again", .run(.again)),
        command("reset", .run(.reset)),
        command("shortest", .run(.shrink)),
        command("step", .time(.step(nil)), choices: StepUnit.all.map(\.name)) {
            .time(.step(try StepUnit(text: $0)))
        },
        command("back", .time(.stepBack(nil)), choices: StepUnit.all.map(\.name)) {
            .time(.stepBack(try StepUnit(text: $0)))
        },
        command("seek", example: "8.2, 1:08, or live") {
            $0 == "live" ? .time(.goLive) : .time(.seek(try Instant(text: $0)))
        },
        command("value", .selection(.toggleValue), example: "124, slowest, or Enter for the newest")
        {
            $0 == "slowest" ? .selection(.slowestValue) : .selection(.follow(try ValueID(text: $0)))
        },
        TypedCommand(name: "messages", choices: MessageAction.scopeWords, example: "all, or n1 n4")
        {
            .message(try MessageAction(filter: $0.references, nodes: $0.nodes))
        },
        command("message", choices: ["next", "previous"], example: "17, next, previous") {
            .message(try MessageAction(selecting: $0))
        },
        TypedCommand(name: "log", choices: LogFilter.choices) {
            .view(.filterLog(try LogFilter(words: $0.references, nodes: $0.nodes)))
        },
        command("view", choices: ViewKind.named.map(\.rawValue), example: "nodes") {
            try formerViews[$0] ?? .view(.open(choice($0, of: "view")))
        },
        command("tab", choices: PaneKind.shortcuts.map(\.name), example: "load") { name in
            guard let shortcut = PaneKind.shortcuts.first(where: { $0.name == name }) else {
                throw unknown(name, of: "tab", among: PaneKind.shortcuts.map(\.name))
            }
            return .view(.show(shortcut.pane))
        },
        command("uplink", .view(.toggleUplink)),
        command("zoom", .view(.zoom(nil))),
        command(
            "histogram", .display(.histogram(nil)), choices: LatencyMeasure.allCases.map(\.rawValue)
        ) {
            .display(.histogram(try choice($0, of: "measure")))
        },
        command("speed", choices: Speed.all.map(\.label), example: "x0.5") {
            .time(.speed(try Speed(text: $0)))
        },
        command("theme", choices: Theme.allCases.map(\.rawValue), example: "monochrome") {
            .display(.theme(try choice($0, of: "theme")))
        },
        command("glyphs", choices: GlyphSet.allCases.map(\.rawValue), example: "blocks") {
            .display(.glyphs(try choice($0, of: "set of symbols")))
        },
        TypedCommand(name: "race", choices: BareWord.names) {
            try race(of: $0.scenario, against: $0.words)
        },
        command("select", example: "n3", node: { .selection(.node($0)) }),
        TypedCommand(name: "lesson", choices: Lesson.completions) { arguments in
            let words = arguments.words
            guard let word = words.first else { return .lesson(.chapter(nil)) }
            guard words.count <= 2 else {
                throw ValidationError("'lesson' does not need '\(words[2])': leave it out")
            }
            let (lesson, index) = try Lesson.find(word, chapter: words.dropFirst().first)
            return .lesson(.open(lesson, chapter: index))
        },
        TypedCommand(
            name: "export", choices: [],
            example:
                "run.json, run.csv, screen.svg, screen.txt, last.cast, messages, or Enter for all"
        ) { arguments in
            let words = arguments.words
            if words.first == "messages", words.count <= 2 {
                return .message(.export(words.dropFirst().first))
            }
            guard words.count <= 1 else {
                throw ValidationError("'export' does not need '\(words.last ?? "")': leave it out")
            }
            if let path = words.first, path.hasSuffix(".dot") || path.hasSuffix(".gv") {
                return .output(.saveTopology(path))
            }
            let isMermaid = words.first?.hasSuffix(".mmd") ?? false
            return isMermaid ? .message(.export(words.first)) : .output(.export(words.first))
        },
        command("share", .output(.share)),
        command("help", .help(.toggle)),
        command("quit", .quit),
    ]

    /// Returns a command that takes at most one argument. Without an argument it means `alone`. The
    /// argument is parsed by `read`, or is a node name that is passed to `node`.
    private static func command(
        _ name: String, _ alone: Action? = nil, choices: [String] = [], example: String? = nil,
        read: (@Sendable (String) throws -> Action)? = nil,
        node: (@Sendable (NodeID) -> Action)? = nil
    ) -> TypedCommand {
        TypedCommand(name: name, choices: choices, example: example) { arguments in
            let words = arguments.words
            if words.isEmpty, let alone { return alone }
            if words.count == 1, let read { return try read(words[0]) }
            if let node, arguments.references.count == 1 {
                return node(try arguments.nodes.node(arguments.references[0]))
            }
            let sample = (example ?? "").prefix { $0 != "," }
            throw ValidationError(
                alone == nil
                    ? "'\(name)' needs one word, such as '\(name) \(sample)'"
                    : "'\(name)' does not need '\(words.last ?? "")': leave it out")
        }
    }

    private static func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ text: String, of noun: String
    ) throws -> Choice {
        if let choice = Choice(rawValue: text) { return choice }
        throw unknown(text, of: noun, among: Choice.allCases.map(\.rawValue))
    }

    private static func unknown(
        _ text: String, of noun: String, among names: [String]
    ) -> ValidationError {
        ValidationError(
            "there is no \(noun) '\(text)'"
                + text.suggestion(among: names, or: ": use one of \(names.joined(separator: ", "))")
        )
    }
}

/// Parsing.
extension TypedCommand {
    /// The error of a line that sets only what is set already.
    struct NoChange: Error, CustomStringConvertible {
        let words: [String]

        var description: String {
            "nothing to change: \(words.joined(separator: " ")) is set already"
        }
    }

    /// Other names that are accepted after `:`. Completion and the help offer only the main names.
    private static let synonyms = ["symbols": "glyphs", "colours": "theme", "q": "quit"]

    /// Returns the command with this name or synonym; nil if there is none.
    static func named(_ word: some StringProtocol) -> TypedCommand? {
        if let command = all.first(where: { $0.name == word }) { return command }
        let name = synonyms[String(word)] ?? Setting(word: String(word))?.name
        return all.first { $0.name == name }
    }

    /// Parses `line` for a run of `scenario`. Returns nil for an empty line. Real nodes have their
    /// own names, which `nodes` resolves. Settings apply to `base` if it is given.
    ///
    /// Throws a `ValidationError` that says what is expected, or `NoChange`.
    static func action(
        in line: String, over scenario: Scenario, nodes: NodeResolver? = nil, base: Scenario? = nil
    ) throws -> Action? {
        let words = Command.words(of: line)
        guard let name = words.first else { return nil }
        let (command, nodes) = (named(name), nodes ?? NodeResolver(scenario))
        let arguments = Arguments(
            line: line, words: Array(words.dropFirst()), scenario: scenario, nodes: nodes)
        if let action = try command?.action(arguments) { return action }
        do {
            guard command != nil else {
                throw ValidationError(
                    "there is no command '\(name)'"
                        + name.suggestion(
                            among: all.map(\.name) + Overlay.choices,
                            or: ": press : and Tab for a list"))
            }
            let effect = try CommandEffect(of: line, in: scenario, nodes: nodes)
            return try action(with: effect, over: scenario, base: base ?? scenario, typed: words)
        } catch {
            // Only now, because 'at' and '@' may be parts of names.
            guard let time = (try? TimedText(line))?.time else { throw error }
            throw ValidationError("a typed command takes effect at once: remove '\(time.text)'")
        }
    }

    /// Returns the action that has `effect`: in the running cluster if possible, or by a new run.
    private static func action(
        with effect: CommandEffect, over scenario: Scenario, base: Scenario, typed words: [String]
    ) throws -> Action {
        let changed: Scenario
        switch effect {
        case .commands(let commands):
            return switch commands.first {
            case .broadcast(let node)?: .cluster(.broadcast(at: node))
            case .message(let command)?: .message(.alter(command.effect, command.target))
            default: .cluster(.commands(commands))
            }
        case .edit(let edited): changed = edited
        case .settings(let arguments): changed = try base.changed(by: arguments)
        }
        guard changed != scenario else { throw NoChange(words: words) }
        // Recorded commands never name a protocol file, so a run keeps the file that it began with.
        guard changed.protocolFile == scenario.protocolFile,
            let changes = changed.liveChanges(from: scenario)
        else {
            return .run(.restart(changed))
        }
        return .cluster(.commands(changes.map(LiveCommand.change)))
    }
}

/// Completion.
extension TypedCommand {
    /// The commands that an empty line offers, with their meanings.
    static let common: KeyValuePairs<String, String> = [
        "partition": "cut nodes off, such as n3,n4", "cut": "cut a link, such as n1|n2",
        "heal": "make all links work again", "reset": "back to the opening cluster",
        "latency": "the delay of a link", "topology": "the links: grid, heap, or a file",
        "node-count": "the size of the cluster", "loss": "the share of messages that are lost",
        "kill": "crash a node", "gossip-mode": "anti-entropy: push, or none",
        "batch-interval": "collect values, and send them together",
        "rate": "the clients' requests per second",
        "race": "compare with another cluster", "seek": "go to a time",
        "preset": "a scenario; maelstrom-grid has the challenge's load",
    ]
    static let commonWords = common.map(\.key)

    /// All words that can begin a line, the common words first.
    private static let firstWords =
        commonWords + all.map(\.name).filter { !commonWords.contains($0) }

    /// Returns the possible completions of the last word of `line`.
    static func candidates(after line: String) -> [String] {
        let words = words(of: line)
        let last = words.last ?? ""
        let isSetting = named(words.first ?? "")?.kind != .command
        let next =
            owner(ofLast: words)?.choices
            ?? (words.count < 2 ? firstWords : isSetting ? settings.map(\.name) : [])
        return next.filter { $0.hasPrefix(last) && $0 != last }
    }

    /// Returns an example of the value expected at the end of `line`, such as `50ms`; nil if none
    /// is expected or there are no examples.
    static func example(after line: String) -> String? {
        let words = words(of: line)
        return words.last == "" ? owner(ofLast: words)?.example : nil
    }

    private static func words(of line: String) -> [Substring] {
        line.drop { $0 == " " }.split(separator: " ", omittingEmptySubsequences: false)
    }

    /// Returns the command to which the last word belongs; nil if it is a command itself.
    private static func owner(ofLast words: [Substring]) -> TypedCommand? {
        words.dropLast().reduce(nil) { owner, word in
            // A value may have the name of a command.
            owner == nil ? named(word).flatMap { $0.kind == .flag ? nil : $0 } : nil
        }
    }
}

extension Scenario {
    /// Returns the scenario with the settings in `words`, which are written as on the command line.
    func changed(by words: [String]) throws -> Scenario {
        let arguments = Setting.arguments(for: words)
        return try ScenarioOptions.parse(reading: arguments, isTyped: true).given
            .interactiveScenario(base: self)
    }
}

extension ValueID {
    fileprivate init(text: String) throws {
        guard let number = Int32(text), number >= 0 else {
            throw ValidationError("'\(text)' is not a value: values are 0, 1, 2 and so on")
        }
        self.init(Int(number))
    }
}
