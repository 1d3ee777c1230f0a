import Engine
import Formats

/// Builds the entries of the table `TypedCommand.all` for verbs, such as `kill n3`, and for
/// settings, such as `latency 200`. Completion and the help take names and examples from them.
///
/// Verbs and settings also exist outside the dashboard, and have a shared parser, `CommandEffect`.
/// An entry hands a line on to that parser by returning nil from its `parse` closure. It parses
/// only the *short forms* itself, which the dashboard adds to some verbs: `drop` without arguments,
/// for example, drops the selected message.
extension TypedCommand {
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
    static let verbs: [TypedCommand] = CommandSyntax.all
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
    static let settings: [TypedCommand] = (Setting.all + [.fanout])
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
}
