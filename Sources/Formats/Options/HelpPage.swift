package import ArgumentParser
import JSON
import Text

/// The part of a command's help that the argument parser does not know.
package struct ShortHelp: Sendable {
    /// Whole commands, which must work as they stand.
    package let examples: [String]
    /// The options that `--help` shows, without their dashes; nil for all.
    let shownOptionNames: [String]?
    /// True if the command takes the options of a scenario.
    let takesScenario: Bool
    /// The summaries of shared options whose meaning differs here, by name.
    let summaryOverrides: [String: String]
    /// The defaults of shared options that differ here, by name.
    let defaultOverrides: [String: String]

    /// The most common options of a scenario.
    package static let commonScenarioOptions = [
        "topology", "protocol", "fanout", "batch-interval", "node-count", "latency", "rate", "loss",
        "nemesis",
    ]

    package init(
        _ examples: [String], options: [String]? = nil, takesScenario: Bool = false,
        summaries: [String: String] = [:], defaults: [String: String] = [:]
    ) {
        self.examples = examples
        self.shownOptionNames = options
        self.takesScenario = takesScenario
        self.summaryOverrides = summaries
        self.defaultOverrides = defaults
    }
}

/// A command whose `--help` begins with examples.
package protocol DocumentedCommand: ParsableCommand {
    static var shortHelp: ShortHelp { get }
}

/// The help of a command: a short page for `--help`, and all options by subject for `--help-all`.
///
/// It lays out the argument parser's description of the command, because that library has no short
/// help.
package struct HelpPage {
    package typealias Section = (title: String, entries: [HelpEntry])

    /// The words that start the command, such as `gossip-lab run`.
    package let name: String
    package let configuration: CommandConfiguration
    private let short: ShortHelp
    /// The command's own arguments and options, including hidden ones.
    private var own: [Section] = []

    /// The options of a scenario, by subject.
    package static var scenarioSections: [Section] {
        shown(Setting.bySubject.map { ($0.title, $0.settings.map(HelpEntry.init)) })
    }

    package init(_ command: any ParsableCommand.Type, called name: String) {
        (self.name, configuration) = (name, command.configuration)
        short = (command as? any DocumentedCommand.Type)?.shortHelp ?? ShortHelp([])
        let json = try? JSONValue(parsing: Array(command._dumpHelp().utf8)[...])
        for argument in json?.value(at: "command")?.list(at: "arguments") ?? [] {
            let entry = HelpEntry(argument: argument)
            if entry.optionNames.contains("--help") { continue }
            if short.takesScenario, entry.optionNames.first.flatMap(Setting.init(option:)) != nil {
                continue
            }
            let group = argument.text(at: "sectionTitle")
            let title = entry.optionNames.isEmpty ? "Arguments" : group.isEmpty ? "Options" : group
            if !own.contains(where: { $0.title == title }) {
                own.insert((title, []), at: entry.optionNames.isEmpty ? 0 : own.count)
            }
            guard let index = own.firstIndex(where: { $0.title == title }) else { continue }
            if let last = own[index].entries.indices.last,
                own[index].entries[last].absorb(inverse: entry)
            {
                continue
            }
            own[index].entries.append(entry)
        }
    }

    private static func shown(_ sections: [Section]) -> [Section] {
        sections.map { ($0.title, $0.entries.filter(\.isShown)) }.filter { !$0.entries.isEmpty }
    }

    package var takesScenario: Bool { short.takesScenario }

    /// The command's own arguments and options.
    package var sections: [Section] { Self.shown(own) }

    /// Everything that the command accepts.
    var entries: [HelpEntry] {
        own.flatMap(\.entries) + (takesScenario ? Setting.allOptions.map(HelpEntry.init) : [])
    }

    var shortText: String {
        let entries = entries.filter(\.isShown)
        let options = short.shownOptionNames?.compactMap { name in
            entries.first { $0.optionNames.contains("--\(name)") }
        }
        let arguments = entries.filter(\.optionNames.isEmpty)
        let sections = [
            ("Arguments", arguments), subcommands,
            ("Options", options ?? entries.filter { !$0.optionNames.isEmpty }),
        ]
        let more =
            configuration.discussion.isEmpty
            ? "'\(name) <subcommand> --help' introduces each subcommand."
            : "'\(name) --help-all' explains more\(options == nil ? "" : ", and lists all options")."
        return text(sections, hasDetails: false) + "\n\n" + more.helpLines().joined(separator: "\n")
    }

    var fullText: String {
        text(
            [subcommands] + sections + (takesScenario ? Self.scenarioSections : []),
            hasDetails: true)
    }

    /// The options that this command shares with others, but with its own meaning or default.
    package var overriddenEntries: [HelpEntry] {
        entries.filter { $0.isShown && adapted($0).summary != $0.summary }.map(adapted)
    }

    /// Returns `entry` with the command's own summary and default.
    private func adapted(_ entry: HelpEntry) -> HelpEntry {
        guard let name = entry.optionNames.first.map({ String($0.dropFirst(2)) }) else {
            return entry
        }

        var adapted = entry
        adapted.summary = short.summaryOverrides[name] ?? entry.summary
        if let value = short.defaultOverrides[name] {
            adapted.summary.replace(/\ \(default: [^)]*\)/, with: "")
            adapted.summary += " (default: \(value))"
        }
        return adapted
    }

    /// The subcommands, including those that `runAndExit` answers itself.
    package var subcommands: Section {
        let shown = configuration.subcommands.map { $0.configuration }.filter(\.shouldDisplay)
        let entries = shown.map { HelpEntry(label: $0.commandName ?? "", summary: $0.abstract) }
        return (
            "Subcommands",
            entries.isEmpty ? [] : entries + BuiltInNames.subcommandEntries.map(\.value)
        )
    }

    private func text(_ sections: [Section], hasDetails: Bool) -> String {
        let arguments = entries.filter(\.isShown).compactMap(\.usage)
        let usage =
            configuration.usage ?? ([name, "[<options>]"] + arguments).joined(separator: " ")
        var parts: [[String]] = [
            configuration.abstract.helpLines(),
            short.examples.isEmpty ? [] : ["EXAMPLES:"] + short.examples.map { "  " + $0 },
            "USAGE: \(usage)".helpLines(),
        ]
        if hasDetails, !configuration.discussion.isEmpty {
            parts.append(configuration.discussion.helpLines())
        }
        for section in sections where !section.entries.isEmpty {
            parts.append(
                [section.title.uppercased() + ":"]
                    + section.entries.flatMap { adapted($0).lines(hasDetails: hasDetails) })
        }
        return parts.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }.joined(
            separator: "\n\n")
    }
}
