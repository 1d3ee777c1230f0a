import ArgumentParser
import Engine
import Formats

/// A word with which a line of the `:` command line can begin, and the parser for the rest of it.
///
/// Completion, the help and the parser all use the table `all`, which joins three lists:
///
///     list                  example       purpose
///     `verbs`               kill n3       acts on the cluster
///     `dashboardCommands`   view nodes    controls the dashboard itself
///     `settings`            latency 200   changes the scenario
///
/// `action(in:over:)` turns a whole line into an `Action`. `+Dashboard` has the table of
/// `dashboardCommands`, and `+Race` parses the most complex of them.
struct TypedCommand: Sendable {
    /// The grammar of the words that follow the name.
    enum Kind {
        /// A setting with one value, which other settings may follow: `latency 200 seed 5`.
        case option
        /// A setting without a value, which other settings may follow: `durable seed 5`.
        case flag
        /// Not a setting. The rest of the line is its arguments: `kill n3`, `view nodes`.
        case command
    }

    /// The input of `parse`: a typed line, and the run that it is for.
    struct Arguments {
        /// The whole line, including the name.
        let line: String
        /// The words after the name, without quotes. A number and its unit are one word.
        let words: [String]
        let scenario: Scenario
        let nodes: NodeResolver

        /// The words after the name, read as a list of nodes: `n1 n4` or `n1,n4`.
        var nodeReferences: [NodeReference] {
            CommandWord.split(line, punctuation: ",").dropFirst().map(\.text).filter { $0 != "," }
                .map(NodeReference.init)
        }
    }

    let name: String
    private(set) var kind = Kind.command
    /// The words that may follow; empty if there is no fixed choice.
    let choices: [String]
    /// An example of the words that may follow; nil if there is none.
    private(set) var example: String?
    /// The parser of a line that begins with `name`. It returns the action of a line that only the
    /// dashboard understands, such as `view nodes`. For a line such as `kill n3` or `latency 200`
    /// it returns nil, which leaves the line to `CommandEffect`, the parser of verbs and settings.
    let parse: @Sendable (Arguments) throws -> Action?

    static let all = verbs + dashboardCommands + settings

    // MARK: Verbs

    /// The short forms without arguments: the action of a line that has only the verb.
    private static let actionsOfLoneVerbs: [String: Action] = [
        "duplicate": .message(.alter(.duplicate)),
        "drop": .message(.alter(.drop)),
        "delay": .message(.delay),
        "pause": .time(.pause(true)),
        "broadcast": .cluster(.broadcast(at: nil)),
        "link": .cluster(.pickLinkEnd),
        "remove-node": .cluster(.removeNode),
    ]

    /// The hints that follow a verb's own examples. "Enter" means pressing that key right after the
    /// verb. The shared parser accepts `heal`, `restart` and `resume` alone, so they need no
    /// action.
    private static let extraExamples: [String: String] = [
        "drop": "Enter for the selected one",
        "delay": "200ms",
        "heal": "Enter for all",
        "restart": "Enter for all nodes that are down",
        "resume": "Enter for all nodes",
        "pause": "Enter to pause the clock",
        "broadcast": "Enter for the selected node",
        "remove-node": "Enter for the selected node",
    ]

    /// The verbs that act on the cluster, except for those that are also the name of a setting.
    /// Their entries parse only the *short forms*, which the dashboard adds to some verbs: `drop`
    /// without arguments, for example, drops the selected message.
    private static let verbs: [TypedCommand] = CommandSyntax.all
        .filter { Setting.named($0.name) == nil }
        .map(entry(for:))

    private static func entry(for verb: CommandSyntax) -> TypedCommand {
        let extraExample = extraExamples[verb.name]
        let examples = [verb.examples, extraExample].compactMap(\.self).joined(separator: ", or ")
        return TypedCommand(name: verb.name, choices: verb.choices, example: examples) {
            try shortFormAction(of: verb.name, followedBy: $0.words)
        }
    }

    /// Returns the action if `verb` and `words` are a short form; nil for any other line.
    private static func shortFormAction(of verb: String, followedBy words: [String]) throws
        -> Action?
    {
        if words.isEmpty { return actionsOfLoneVerbs[verb] }

        // Only one short form has an argument: `delay 200ms` delays the selected message.
        guard verb == "delay" else { return nil }
        return try MessageAction(delay: words).map(Action.message)
    }

    // MARK: Settings

    /// The settings that the table leaves out.
    private static let unlisted = [
        // It schedules a fault for some time. Here, faults are typed as verbs, and begin at once.
        "fault",
        // With it, `topol` would have two completions, and Tab could not finish `topology`.
        "topology-format",
    ]

    /// The settings, and `fanout`. That word is not in `Setting.all`, because it only passes its
    /// value on to the fan-out setting of the protocol in use.
    private static let settings: [TypedCommand] = (Setting.all + [.fanout])
        .filter { !unlisted.contains($0.name) }
        .flatMap(entries(for:))

    /// Returns one entry for an option, and two for a flag, such as `durable` and `no-durable`.
    private static func entries(for setting: Setting) -> [TypedCommand] {
        let names = setting.isFlag ? [setting.name, "no-\(setting.name)"] : [setting.name]
        return names.map { name in
            TypedCommand(
                name: name, kind: setting.isFlag ? .flag : .option, choices: setting.choices,
                example: setting.example.isEmpty ? nil : setting.example, parse: { _ in nil })
        }
    }

    // MARK: Parsing a line

    // A line that its command's `parse` leaves to `CommandEffect` becomes commands for the running
    // cluster if possible, or else a new run.

    /// The error of a line that sets only what is set already.
    struct NoChange: Error, CustomStringConvertible {
        let words: [String]

        var description: String {
            "nothing to change: \(words.joined(separator: " ")) is set already"
        }
    }

    /// Other names that are accepted after `:`. Completion and the help offer only the main names.
    private static let synonyms = ["symbols": "glyphs", "colours": "theme", "q": "quit"]

    static func named(_ word: some StringProtocol) -> TypedCommand? {
        if let command = all.first(where: { $0.name == word }) { return command }

        let mainName = synonyms[String(word)] ?? Setting(word: String(word))?.name
        return all.first { $0.name == mainName }
    }

    /// Parses `line` for a run of `scenario`. Returns nil for an empty line.
    ///
    /// - Parameters:
    ///   - nodes: The lookup of real nodes, which have their own names; nil for simulated nodes.
    ///   - settingsBase: The scenario to which a line of settings is applied; nil for `scenario`.
    ///     For example, `gossip-interval 200ms` may be applied to a copy of `scenario` with gossip
    ///     switched on. The action then both switches gossip on and sets its interval.
    /// - Throws: A `ValidationError` that says what is expected, or `NoChange`.
    static func action(
        in line: String, over scenario: Scenario, nodes: NodeResolver? = nil,
        settingsBase: Scenario? = nil
    ) throws -> Action? {
        let words = Command.words(of: line)
        guard let name = words.first else { return nil }

        guard let command = named(name) else {
            throw errorAboutTypedTime(in: line) ?? unknownCommand(name)
        }

        let nodes = nodes ?? NodeResolver(scenario)
        let arguments = Arguments(
            line: line, words: Array(words.dropFirst()), scenario: scenario, nodes: nodes)
        if let action = try command.parse(arguments) { return action }

        do {
            switch try CommandEffect(line: line, in: scenario, resolver: nodes) {
            case .commands(let commands): return commandAction(applying: commands)
            case .edit(let edited):
                return try changeAction(from: scenario, to: edited, typed: words)
            case .settings(let settings):
                let changed = try (settingsBase ?? scenario).changed(by: settings)
                return try changeAction(from: scenario, to: changed, typed: words)
            }
        } catch {
            // If the line has a time, as in `kill n3 at 5s`, point that out instead.
            throw errorAboutTypedTime(in: line) ?? error
        }
    }

    /// Returns the action that applies the `commands` of one line. A line that broadcasts or alters
    /// a message yields exactly one command, which has an action of its own.
    private static func commandAction(applying commands: [ClusterCommand]) -> Action {
        switch commands.first {
        case .broadcast(let node)?: .cluster(.broadcast(at: node))
        case .message(let command)?: .message(.alter(command.effect, command.target))
        default: .cluster(.commands(commands))
        }
    }

    private static func changeAction(
        from scenario: Scenario, to changed: Scenario, typed words: [String]
    ) throws -> Action {
        guard changed != scenario else { throw NoChange(words: words) }

        // The commands of a run are recorded for replay, and they cannot name a protocol file. So
        // another file needs a new run, as does a setting that a running cluster cannot adopt.
        let keepsProtocolFile = changed.protocolFile == scenario.protocolFile
        guard keepsProtocolFile, let changes = changed.changes(from: scenario) else {
            return .run(.restart(changed))
        }
        return .cluster(.commands(changes.map(ClusterCommand.change)))
    }

    // MARK: Errors

    /// Returns the error for a line with a time, such as `kill n3 at 5s`; nil if it has none.
    ///
    /// Ask only about a line that has failed to parse, because 'at' and '@' may be parts of names
    /// in a correct line.
    private static func errorAboutTypedTime(in line: String) -> ValidationError? {
        guard let time = (try? TimedCommandText(line))?.time else { return nil }
        return ValidationError("a typed command takes effect at once: remove '\(time.text)'")
    }

    private static func unknownCommand(_ name: String) -> ValidationError {
        let advice = name.didYouMeanSuffix(
            among: all.map(\.name) + ClusterTopology.choices, or: ": press : and Tab for a list")
        return ValidationError("there is no command '\(name)'" + advice)
    }

    // MARK: Completion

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
        return allowedWords(atEndOf: words).filter { $0.hasPrefix(last) && $0 != last }
    }

    private static func allowedWords(atEndOf words: [Substring]) -> [String] {
        if let command = commandExpectingArgument(atEndOf: words) { return command.choices }
        if words.count < 2 { return firstWords }

        // Settings can be chained, as in `latency 50 topology grid`, so another setting may follow.
        // After a command such as `kill n3`, there is nothing more to offer.
        let beginsWithCommand = named(words[0])?.kind == .command
        return beginsWithCommand ? [] : settings.map(\.name)
    }

    /// Returns an example of the value expected at the end of `line`, such as `50ms`; nil if none
    /// is expected or there are no examples.
    static func example(after line: String) -> String? {
        let words = words(of: line)
        let isAtStartOfWord = words.last == ""
        return isAtStartOfWord ? commandExpectingArgument(atEndOf: words)?.example : nil
    }

    /// Splits `line` at its blanks. After a trailing blank, the last word is empty.
    private static func words(of line: String) -> [Substring] {
        line.drop { $0 == " " }.split(separator: " ", omittingEmptySubsequences: false)
    }

    /// Returns the command whose argument is the last of `words`, such as `topology` in
    /// `latency 50 topology gr`; nil if the last word does not directly follow such a command.
    private static func commandExpectingArgument(atEndOf words: [Substring]) -> TypedCommand? {
        // Read from the left, where names and arguments alternate. A flag takes no argument.
        var expecting: TypedCommand?
        for word in words.dropLast() {
            if expecting != nil {
                // This word is the argument, even if it has the name of a command.
                expecting = nil
            } else if let command = named(word), command.kind != .flag {
                expecting = command
            }
        }
        return expecting
    }
}

extension Scenario {
    /// Returns the scenario with the settings in `words`, which are written as on the command line.
    func changed(by words: [String]) throws -> Scenario {
        let arguments = Setting.arguments(for: words)
        let settings = try ScenarioOptions.parse(reading: arguments, isTyped: true).given
        return try settings.interactiveScenario(base: self)
    }
}
