import ArgumentParser
import Engine
import Formats

/// Turns a line that was typed after `:` into its `Action`.
///
/// The first word names a command, whose `parse` closure gets the line first. For settings and most
/// verbs, such as `latency 200` and `kill n3`, that closure returns nil. Such a line is parsed into
/// a `CommandEffect` instead, which becomes commands for the running cluster if possible, or else a
/// new run.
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

        // Settings have other names too, which `Setting` knows.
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
    private static func commandAction(applying commands: [LiveCommand]) -> Action {
        switch commands.first {
        case .broadcast(let node)?: .cluster(.broadcast(at: node))
        case .message(let command)?: .message(.alter(command.effect, command.target))
        default: .cluster(.commands(commands))
        }
    }

    /// Returns the action that leads from `scenario` to `changed`, or throws `NoChange`.
    private static func changeAction(
        from scenario: Scenario, to changed: Scenario, typed words: [String]
    ) throws -> Action {
        guard changed != scenario else { throw NoChange(words: words) }

        // The commands of a run are recorded for replay, and they cannot name a protocol file. So
        // another file needs a new run, as does a setting that a running cluster cannot adopt.
        let keepsProtocolFile = changed.protocolFile == scenario.protocolFile
        guard keepsProtocolFile, let changes = changed.liveChanges(from: scenario) else {
            return .run(.restart(changed))
        }
        return .cluster(.commands(changes.map(LiveCommand.change)))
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
            among: all.map(\.name) + Overlay.choices, or: ": press : and Tab for a list")
        return ValidationError("there is no command '\(name)'" + advice)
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
