import Engine
import Formats

/// The rows of `TypedCommand.all` for verbs, such as `kill n3`, and for settings, such as
/// `latency 200`.
///
/// These rows mainly serve completion and the help. Unless a line is a `ShortForm`, their `parse`
/// closures return nil, which leaves the line to `CommandEffect`.
extension TypedCommand {
    // MARK: Verbs

    /// A shorter way to type a verb, which only the dashboard has. For example, `drop` without
    /// arguments drops the selected message.
    private struct ShortForm {
        /// The action of the verb without arguments; nil to leave that line to `CommandEffect`.
        var alone: Action?
        /// The hint at the short form, which follows the verb's own examples. "Enter" means
        /// pressing that key right after the verb.
        var example: String?
    }

    private static let shortForms: [String: ShortForm] = [
        "duplicate": ShortForm(alone: .message(.alter(.duplicate))),
        "drop": ShortForm(alone: .message(.alter(.drop)), example: "Enter for the selected one"),
        "delay": ShortForm(alone: .message(.delay), example: "200ms"),
        "heal": ShortForm(example: "Enter for all"),
        "restart": ShortForm(example: "Enter for all nodes that are down"),
        "resume": ShortForm(example: "Enter for all nodes"),
        "pause": ShortForm(alone: .time(.pause(true)), example: "Enter to pause the clock"),
        "broadcast": ShortForm(
            alone: .cluster(.broadcast(at: nil)), example: "Enter for the selected node"),
        "link": ShortForm(alone: .cluster(.toggleLink)),
        "remove-node": ShortForm(
            alone: .cluster(.removeNode), example: "Enter for the selected node"),
    ]

    /// The verbs that act on the cluster, except for those that are also the name of a setting.
    static let verbs: [TypedCommand] = CommandSyntax.all
        .filter { Setting.named($0.name) == nil }
        .map(row(for:))

    private static func row(for verb: CommandSyntax) -> TypedCommand {
        let form = shortForms[verb.name]
        let examples = [verb.examples, form?.example].compactMap(\.self).joined(separator: ", or ")
        return TypedCommand(name: verb.name, choices: verb.choices, example: examples) {
            try shortFormAction(of: verb.name, followedBy: $0.words)
        }
    }

    /// Returns the action if `verb` and `words` are a short form; nil for any other line.
    private static func shortFormAction(of verb: String, followedBy words: [String]) throws
        -> Action?
    {
        if words.isEmpty { return shortForms[verb]?.alone }

        // Only one short form has an argument: `delay 200ms` delays the selected message.
        guard verb == "delay" else { return nil }
        return try MessageAction(delay: words).map(Action.message)
    }

    // MARK: Settings

    /// The settings that the table leaves out. If `topology-format` were listed, `topol` would have
    /// two completions, and Tab could not finish `topology`.
    private static let unlisted = ["fault", "topology-format"]

    /// The settings, and `fanout`. That word is not in `Setting.all`, because it only passes its
    /// value on to the fan-out setting of the protocol in use.
    static let settings: [TypedCommand] = (Setting.all + [.fanout])
        .filter { !unlisted.contains($0.name) }
        .flatMap(rows(for:))

    /// Returns one row for an option, and two for a flag, such as `durable` and `no-durable`.
    private static func rows(for setting: Setting) -> [TypedCommand] {
        let names = setting.isFlag ? [setting.name, "no-\(setting.name)"] : [setting.name]
        return names.map { name in
            TypedCommand(
                name: name, kind: setting.isFlag ? .flag : .option, choices: setting.choices,
                example: setting.example.isEmpty ? nil : setting.example, parse: { _ in nil })
        }
    }
}
