import ArgumentParser
import Drawing
import Engine
import Formats
import Lessons

/// A command of the `:` command line, with its arguments and its parser.
///
/// Completion, the help and the parser all use the table `all`.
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

    let name: String
    var kind = Kind.command
    /// The words that may follow; empty if there is no fixed choice.
    let choices: [String]
    /// An example of the words that may follow; nil if there is none.
    var example: String?
    /// Parses the arguments. Returns nil for settings and faults, which are parsed elsewhere.
    private let action: @Sendable (_ words: [String], _ scenario: Scenario) throws -> Action?

    static let all = commands + settings

    private static let settings = Setting.all.filter { $0.name != "fault" }.flatMap { setting in
        (setting.isFlag ? [setting.name, "no-\(setting.name)"] : [setting.name]).map { name in
            TypedCommand(
                name: name, kind: setting.isFlag ? .flag : .option, choices: setting.choices,
                example: setting.example.isEmpty ? nil : setting.example, action: { _, _ in nil })
        }
    }

    /// The words after `view` that released versions know.
    private static let formerViews: [String: Action] = [
        "projector": .view(.open(.map)), "everything": .view(.open(.statistics)),
        "details": .view(.zoom(true)),
    ]

    private static let commands: [TypedCommand] = [
        fault("cut", example: "n3|n7, n0-n4|n5-n24, n1>n2"),
        fault("partition", choices: PartitionKind.allCases.map(\.rawValue)),
        messageCommand("duplicate", example: "0.3 n0>n1, message 17, or next n1>n4"),
        messageCommand("drop", example: "message 17, next n1>n4, or Enter for the selected one"),
        messageCommand("delay", example: "message 17 500ms, next n1>n4 1s, or 200ms"),
        fault("clog", example: "500ms n0|*"),
        fault("heal", example: "n3|n7, or Enter for all"),
        fault("kill", example: "n3, n0-n4, one, minority"),
        fault("restart", example: "n3, or Enter for all nodes that are down"),
        fault("pause", .time(.pause(true)), example: "n3, or Enter to pause the clock"),
        fault("resume", example: "n3, or Enter for all nodes"),
        edit("link", .cluster(.toggleLink), example: "n0 n24, or n0>n24 for one direction"),
        edit("unlink", example: "n0 n1, or n0>n1 for one direction"),
        edit("add-node", example: "n3 n4, the nodes to link it to"),
        edit("remove-node", .cluster(.removeNode), example: "n7, or Enter for the selected node"),
        command("save", .output(.saveTopology(nil)), example: "mine.dot, mine.json") {
            .output(.saveTopology($0))
        },
        command("play", .time(.pause(false))),
        command("again", .run(.again)),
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
            .message(try MessageAction(filter: $0, nodeCount: $1.nodeCount))
        },
        command("message", choices: ["next", "previous"], example: "17, next, previous") {
            .message(try MessageAction(selecting: $0))
        },
        TypedCommand(name: "log", choices: ["all"] + Journal.Kind.allCases.map(\.word)) {
            .view(.filterLog(try LogFilter(words: $0, nodeCount: $1.nodeCount)))
        },
        command("view", choices: ViewKind.allCases.map(\.rawValue), example: "nodes") {
            try formerViews[$0] ?? .view(.open(choice($0, of: "view")))
        },
        command("tab", choices: PaneKind.shortcuts.map(\.name), example: "load") { name in
            guard let shortcut = PaneKind.shortcuts.first(where: { $0.name == name }) else {
                throw unknown(name, of: "tab", among: PaneKind.shortcuts.map(\.name))
            }
            return .view(.show(shortcut.pane))
        },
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
        TypedCommand(name: "race", choices: Contenders.names) { try race(of: $1, against: $0) },
        command(
            "broadcast", .cluster(.broadcast(at: nil)),
            example: "n3, or Enter for the selected node",
            node: { .cluster(.broadcast(at: $0)) }),
        command("select", example: "n3", node: { .selection(.node($0)) }),
        TypedCommand(name: "lesson", choices: Lesson.completions) { words, _ in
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
        ) { words, _ in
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

    /// Returns a command that starts or ends a fault. `ImmediateFault` parses its arguments;
    /// without arguments, it means `alone` if that is given.
    private static func fault(
        _ name: String, _ alone: Action? = nil, choices: [String] = [], example: String? = nil
    ) -> TypedCommand {
        TypedCommand(name: name, choices: choices, example: example) { words, _ in
            words.isEmpty ? alone : nil
        }
    }

    /// Returns a command that acts on a single message.
    private static func messageCommand(_ name: String, example: String) -> TypedCommand {
        TypedCommand(name: name, choices: [], example: example) { words, scenario in
            try MessageAction(verb: name, words, nodeCount: scenario.nodeCount).map(Action.message)
        }
    }

    /// Returns a command that edits the topology. Without arguments, it means `alone` if given.
    private static func edit(_ name: String, _ alone: Action? = nil, example: String)
        -> TypedCommand
    {
        TypedCommand(name: name, choices: [], example: example) { words, scenario in
            if words.isEmpty, let alone { return alone }
            let edited = try scenario.edited(by: [name] + words)
            return edited.liveChanges(from: scenario).map {
                .cluster(.commands($0.map(LiveCommand.change)))
            }
                ?? .run(.restart(edited))
        }
    }

    /// Returns a command that takes at most one argument. Without an argument it means `alone`. The
    /// argument is parsed by `read`, or is a node name that is passed to `node`.
    private static func command(
        _ name: String, _ alone: Action? = nil, choices: [String] = [], example: String? = nil,
        read: (@Sendable (String) throws -> Action)? = nil,
        node: (@Sendable (NodeID) -> Action)? = nil
    ) -> TypedCommand {
        TypedCommand(name: name, choices: choices, example: example) { words, scenario in
            if words.isEmpty, let alone { return alone }
            if words.count == 1, let read { return try read(words[0]) }
            if words.count == 1, let node {
                return node(try NodeID(name: words[0], nodeCount: scenario.nodeCount))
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
    /// Other names that are accepted after `:`. Completion and the help offer only the main names.
    static let synonyms = [
        "nodes": "node-count", "requests": "rate", "symbols": "glyphs", "colours": "theme",
        "q": "quit",
    ]

    /// Returns the command with this name or synonym; nil if there is none.
    static func named(_ name: some StringProtocol) -> TypedCommand? {
        let name = synonyms[String(name)] ?? String(name)
        return all.first { $0.name == name }
    }

    /// Returns the settings in `words` with their main names. Values are left as they are.
    fileprivate static func resolvingSynonyms(in words: [String]) -> [String] {
        var isValue = false
        return words.map { word in
            let command = isValue ? nil : named(word)
            isValue = command?.kind == .option
            return isValue ? command?.name ?? word : word
        }
    }

    /// Parses `line` for a run of `scenario`. Returns nil for an empty line.
    ///
    /// Throws a `ValidationError` that says what is expected.
    static func action(in line: String, over scenario: Scenario) throws -> Action? {
        let words = LiveCommand.words(of: line)
        guard let name = words.first else { return nil }
        guard let command = named(name) else {
            throw ValidationError(
                "there is no command '\(name)'"
                    + name.suggestion(
                        among: all.map(\.name) + Overlay.choices,
                        or: ": press : and Tab for a list"))
        }
        if let action = try command.action(Array(words.dropFirst()), scenario) { return action }
        if LiveCommand.isFault(words) {
            return .cluster(.commands(try ImmediateFault.commands(in: line, over: scenario)))
        }
        let changed = try scenario.changed(by: words)
        guard changed != scenario else {
            throw ValidationError(
                "nothing to change: \(words.joined(separator: " ")) is set already")
        }
        return changed.liveChanges(from: scenario).map {
            .cluster(.commands($0.map(LiveCommand.change)))
        }
            ?? .run(.restart(changed))
    }
}

/// Completion.
extension TypedCommand {
    /// The words that an empty line offers.
    static let commonWords = [
        "topology", "node-count", "batch-interval", "latency", "loss", "partition", "heal", "kill",
        "race", "seek",
    ]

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
        let arguments = Setting.arguments(for: TypedCommand.resolvingSynonyms(in: words))
        return try ScenarioOptions.parse(reading: arguments).given.interactiveScenario(base: self)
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
