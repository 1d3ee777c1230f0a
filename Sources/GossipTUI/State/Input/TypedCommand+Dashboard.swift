import ArgumentParser
import Drawing
import Engine
import Formats
import Lessons

/// The commands after `:` that exist only on the dashboard, such as `view nodes` and `seek 8.2`.
extension TypedCommand {
    /// The table of commands. A `simple` command takes at most one word: `alone` is its action
    /// without the word, and its closure gets the word as `$0`.
    static let dashboardCommands: [TypedCommand] = [
        simple("save", alone: .saveTopologyToNewFile, example: "mine.dot, mine.json") {
            .output(.saveTopology($0))
        },
        simple("play", alone: .time(.pause(false))),
        simple("again", alone: .run(.again)),
        simple("reset", alone: .run(.reset)),
        simple("shortest", alone: .run(.shrink)),
        simple("step", alone: .stepByLastUnit, choices: StepUnit.all.map(\.name)) {
            .time(.step(try StepUnit(text: $0)))
        },
        simple("back", alone: .stepBackByLastUnit, choices: StepUnit.all.map(\.name)) {
            .time(.stepBack(try StepUnit(text: $0)))
        },
        simple("seek", example: "8.2, 1:08, or live") {
            $0 == "live" ? .time(.goLive) : .time(.seek(try Instant(text: $0)))
        },
        simple(
            "value", alone: .selection(.toggleFollowing),
            example: "124, slowest, or Enter for the newest"
        ) {
            $0 == "slowest" ? .selection(.slowestValue) : .selection(.follow(try ValueID(text: $0)))
        },
        TypedCommand(
            name: "messages", choices: MessageAction.scopeWords, example: "all, or n1 n4"
        ) { arguments in
            .message(try MessageAction(filter: arguments.nodeReferences, nodes: arguments.nodes))
        },
        simple("message", choices: ["next", "previous"], example: "17, next, previous") {
            .message(try MessageAction(selecting: $0))
        },
        TypedCommand(name: "log", choices: LogFilter.choices) { arguments in
            .view(
                .filterLog(try LogFilter(words: arguments.nodeReferences, nodes: arguments.nodes)))
        },
        simple("view", choices: ViewKind.typeableKinds.map(\.rawValue), example: "nodes") {
            try .view(.open(choice($0, of: "view")))
        },
        simple("tab", choices: PaneKind.shortcuts.map(\.name), example: "load") { name in
            guard let shortcut = PaneKind.shortcuts.first(where: { $0.name == name }) else {
                throw unknown(name, of: "tab", among: PaneKind.shortcuts.map(\.name))
            }
            return .view(.show(shortcut.pane))
        },
        simple("uplink", alone: .view(.toggleUplink)),
        simple("zoom", alone: .toggleZoom),
        simple(
            "histogram", alone: .nextHistogramMeasure,
            choices: LatencyMeasure.allCases.map(\.rawValue)
        ) {
            .display(.histogram(try choice($0, of: "measure")))
        },
        simple("speed", choices: Speed.all.map(\.label), example: "x0.5") {
            .time(.speed(try Speed(text: $0)))
        },
        simple("theme", choices: Theme.allCases.map(\.rawValue), example: "monochrome") {
            .display(.theme(try choice($0, of: "theme")))
        },
        simple("glyphs", choices: GlyphSet.allCases.map(\.rawValue), example: "blocks") {
            .display(.glyphs(try choice($0, of: "set of symbols")))
        },
        TypedCommand(name: "race", choices: BareWord.allNames) { arguments in
            try race(of: arguments.scenario, against: arguments.words)
        },
        TypedCommand(name: "select", choices: [], example: "n3") { arguments in
            try selectAction(arguments)
        },
        TypedCommand(name: "lesson", choices: Lesson.completions) { arguments in
            try lessonAction(arguments.words)
        },
        TypedCommand(
            name: "export", choices: [],
            example:
                "run.json, run.csv, screen.svg, screen.txt, last.cast, messages, or Enter for all"
        ) { arguments in try exportAction(arguments.words) },
        simple("share", alone: .output(.share)),
        simple("help", alone: .help(.toggle)),
        simple("quit", alone: .quit),
    ]

    // MARK: Parsing arguments

    /// Returns a command that takes at most one word as its argument.
    ///
    /// - Parameters:
    ///   - alone: The action without an argument; nil if the argument is required.
    ///   - example: Examples of the argument, separated by commas.
    ///   - parseArgument: Returns the action for an argument; nil if the command takes none.
    private static func simple(
        _ name: String, alone: Action? = nil, choices: [String] = [], example: String? = nil,
        parseArgument: (@Sendable (String) throws -> Action)? = nil
    ) -> TypedCommand {
        TypedCommand(name: name, choices: choices, example: example) { arguments in
            let words = arguments.words
            if words.isEmpty, let alone { return alone }
            if words.count == 1, let parseArgument { return try parseArgument(words[0]) }

            let isArgumentRequired = alone == nil
            if isArgumentRequired {
                let firstExample = (example ?? "").prefix { $0 != "," }
                throw ValidationError(
                    "'\(name)' needs one word, such as '\(name) \(firstExample)'")
            }
            throw ValidationError("'\(name)' does not need '\(words.last ?? "")': leave it out")
        }
    }

    /// Parses the arguments of `select NODE`.
    private static func selectAction(_ arguments: Arguments) throws -> Action {
        let references = arguments.nodeReferences
        guard references.count == 1 else {
            throw ValidationError("'select' needs one word, such as 'select n3'")
        }
        return .selection(.node(try arguments.nodes.node(references[0])))
    }

    /// Parses the arguments of `lesson [NAME [CHAPTER]]`.
    private static func lessonAction(_ words: [String]) throws -> Action {
        guard let name = words.first else { return .resumeOrLeaveLesson }
        guard words.count <= 2 else {
            throw ValidationError("'lesson' does not need '\(words[2])': leave it out")
        }

        let (lesson, index) = try Lesson.find(name, chapter: words.dropFirst().first)
        return .lesson(.openLesson(lesson, chapter: index))
    }

    /// Parses the arguments of `export messages [PATH]` or `export [PATH]`.
    private static func exportAction(_ words: [String]) throws -> Action {
        if words.first == "messages", words.count <= 2 {
            return .message(.export(words.dropFirst().first))
        }
        guard words.count <= 1 else {
            throw ValidationError("'export' does not need '\(words.last ?? "")': leave it out")
        }
        guard let path = words.first else { return .exportAllKindsOfFiles }

        // The extension says what to write: a topology, a diagram of messages, or anything else.
        let isGraphviz = path.hasSuffix(".dot") || path.hasSuffix(".gv")
        if isGraphviz { return .output(.saveTopology(path)) }

        let isMermaid = path.hasSuffix(".mmd")
        return isMermaid ? .message(.export(path)) : .output(.export(path))
    }

    /// Returns the case called `text`. The error calls it a `noun`: "there is no theme 'x'".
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
                + text.didYouMeanSuffix(
                    among: names, or: ": use one of \(names.joined(separator: ", "))")
        )
    }
}

/// Names for the actions whose argument is nil, because the user has typed none.
extension Action {
    fileprivate static let saveTopologyToNewFile = Action.output(.saveTopology(nil))
    fileprivate static let stepByLastUnit = Action.time(.step(nil))
    fileprivate static let stepBackByLastUnit = Action.time(.stepBack(nil))
    fileprivate static let toggleZoom = Action.view(.zoom(nil))
    fileprivate static let nextHistogramMeasure = Action.display(.histogram(nil))
    fileprivate static let resumeOrLeaveLesson = Action.lesson(.openChapter(nil))
    fileprivate static let exportAllKindsOfFiles = Action.output(.export(nil))
}

extension ValueID {
    fileprivate init(text: String) throws {
        guard let number = Int32(text), number >= 0 else {
            throw ValidationError("'\(text)' is not a value: values are 0, 1, 2 and so on")
        }
        self.init(Int(number))
    }
}
