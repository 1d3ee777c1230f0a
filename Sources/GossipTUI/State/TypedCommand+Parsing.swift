import ArgumentParser
import Engine
import Formats

/// The way from a line that was typed after `:` to its `Action`.
///
/// The command that the first word names parses the line first. If it leaves the line to
/// `CommandEffect`, as settings and most verbs do, that effect is turned into an action: commands
/// for the running cluster if possible, or else a new run.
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

        let command = named(name)
        let nodes = nodes ?? NodeResolver(scenario)
        let arguments = Arguments(
            line: line, words: Array(words.dropFirst()), scenario: scenario, nodes: nodes)
        if let action = try command?.parse(arguments) { return action }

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
            // A line that ends with a time gets a more helpful error. We look for the time only
            // after a failure, because 'at' and '@' may be parts of names.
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

extension Scenario {
    /// Returns the scenario with the settings in `words`, which are written as on the command line.
    func changed(by words: [String]) throws -> Scenario {
        let arguments = Setting.arguments(for: words)
        return try ScenarioOptions.parse(reading: arguments, isTyped: true).given
            .interactiveScenario(base: self)
    }
}
