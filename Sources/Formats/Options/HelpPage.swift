package import ArgumentParser
import JSON
import Text

/// The help of a command: a short page for `--help`, and all options by subject for `--help-all`.
///
/// It lays out the argument parser's description of the command, because that library has no short
/// help. A page has the command's abstract, its examples, the usage line, and then sections of
/// entries, such as "ARGUMENTS:" and "OPTIONS:".
///
/// The entries of the `ScenarioOptions`, which many commands share, come from the table of all
/// `Setting`s, and not from the parser.
package struct HelpPage {
    package struct Section {
        package let title: String
        package fileprivate(set) var entries: [HelpEntry]
    }

    /// The words that start the command, such as `gossip-lab run`.
    package let name: String
    package let configuration: CommandConfiguration
    private let shortHelp: ShortHelp
    /// The command's own arguments and options, including hidden ones, but without the options of
    /// a scenario.
    private var ownSections: [Section] = []

    package static var scenarioSections: [Section] {
        let sections = Setting.bySubject.map { subject in
            Section(title: subject.title, entries: subject.settings.map(HelpEntry.init))
        }
        return removingHiddenEntries(from: sections)
    }

    package init(_ command: any ParsableCommand.Type, called name: String) {
        self.name = name
        configuration = command.configuration
        shortHelp = (command as? any DocumentedCommand.Type)?.shortHelp ?? ShortHelp([])

        // The parser describes the command as `{"command": {"arguments": [{…}, …], …}, …}`.
        let description = try? JSONValue(parsing: Array(command._dumpHelp().utf8)[...])
        let arguments = description?.value(at: "command")?.list(at: "arguments") ?? []
        for argument in arguments {
            let entry = HelpEntry(argument: argument)
            guard !entry.optionNames.contains("--help"), !isScenarioOption(entry) else { continue }
            add(entry, inGroup: argument.text(at: "sectionTitle"))
        }
    }

    private func isScenarioOption(_ entry: HelpEntry) -> Bool {
        guard takesScenario, let option = entry.optionNames.first else { return false }
        return Setting(option: option) != nil
    }

    /// Adds `entry` to its section. `group` is the title of its option group, or empty.
    private mutating func add(_ entry: HelpEntry, inGroup group: String) {
        let isPositional = entry.optionNames.isEmpty
        let optionsTitle = group.isEmpty ? "Options" : group
        let title = isPositional ? "Arguments" : optionsTitle

        guard let index = ownSections.firstIndex(where: { $0.title == title }) else {
            let section = Section(title: title, entries: [entry])
            ownSections.insert(section, at: isPositional ? 0 : ownSections.count)
            return
        }

        // The parser describes '--intro' and '--no-intro' one after the other. They share an entry.
        let last = ownSections[index].entries.count - 1
        let isAbsorbed = ownSections[index].entries[last].absorb(inverse: entry)
        if !isAbsorbed { ownSections[index].entries.append(entry) }
    }

    // MARK: Entries

    package var takesScenario: Bool { shortHelp.takesScenario }

    /// The command's own arguments and options.
    package var sections: [Section] { Self.removingHiddenEntries(from: ownSections) }

    /// Everything that the command accepts.
    var entries: [HelpEntry] {
        let scenarioEntries = takesScenario ? Setting.allOptions.map(HelpEntry.init) : []
        return ownSections.flatMap(\.entries) + scenarioEntries
    }

    /// The subcommands. A program that has any also gets `list` and `help`, which the argument
    /// parser does not describe.
    package var subcommands: Section {
        let shown = configuration.subcommands.map { $0.configuration }.filter(\.shouldDisplay)
        var entries = shown.map { HelpEntry(label: $0.commandName ?? "", summary: $0.abstract) }
        if !entries.isEmpty { entries += BuiltInNames.subcommandEntries.map(\.value) }
        return Section(title: "Subcommands", entries: entries)
    }

    /// The options that this command shares with others, but with its own meaning or default.
    package var overriddenEntries: [HelpEntry] {
        entries.filter { $0.isShown && adapted($0).summary != $0.summary }.map(adapted)
    }

    /// Returns `entry` with the command's own summary and default.
    private func adapted(_ entry: HelpEntry) -> HelpEntry {
        guard let option = entry.optionNames.first else { return entry }
        let name = String(option.dropFirst(2))

        var adapted = entry
        adapted.summary = shortHelp.summaryOverrides[name] ?? entry.summary
        if let value = shortHelp.defaultOverrides[name] {
            adapted.summary = "\(adapted.summary.removingDefault) (default: \(value))"
        }
        return adapted
    }

    private static func removingHiddenEntries(from sections: [Section]) -> [Section] {
        sections.map { Section(title: $0.title, entries: $0.entries.filter(\.isShown)) }
            .filter { !$0.entries.isEmpty }
    }

    // MARK: Text

    /// The answer to `--help`.
    var shortText: String {
        let shown = entries.filter(\.isShown)
        let arguments = shown.filter(\.optionNames.isEmpty)
        let allOptions = shown.filter { !$0.optionNames.isEmpty }
        let chosenOptions = shortHelp.shownOptionNames?.compactMap {
            shown.entry(ofOption: "--\($0)")
        }

        let sections = [
            Section(title: "Arguments", entries: arguments),
            subcommands,
            Section(title: "Options", entries: chosenOptions ?? allOptions),
        ]
        let footer = pointerToMoreHelp.helpLines().joined(separator: "\n")
        return text(with: sections, hasDetails: false) + "\n\n" + footer
    }

    /// The last sentence of the short page.
    private var pointerToMoreHelp: String {
        // The discussion is the text that `--help-all` adds. A command without one is taken for a
        // program that only groups its subcommands.
        if configuration.discussion.isEmpty {
            return "'\(name) <subcommand> --help' introduces each subcommand."
        }
        let showsAllOptions = shortHelp.shownOptionNames == nil
        if showsAllOptions { return "'\(name) --help-all' explains more." }
        return "'\(name) --help-all' explains more, and lists all options."
    }

    /// The answer to `--help-all`.
    var fullText: String {
        var allSections = [subcommands] + sections
        if takesScenario { allSections += Self.scenarioSections }
        return text(with: allSections, hasDetails: true)
    }

    /// The form of a command line, such as `gossip-lab report [<options>] <file> ...`.
    private var usage: String {
        if let usage = configuration.usage { return usage }
        let arguments = entries.filter(\.isShown).compactMap(\.usage)
        return ([name, "[<options>]"] + arguments).joined(separator: " ")
    }

    /// Returns a page with `sections`. `hasDetails` adds the longer texts of `--help-all`.
    private func text(with sections: [Section], hasDetails: Bool) -> String {
        var paragraphs = [configuration.abstract.helpLines()]
        if !shortHelp.examples.isEmpty {
            paragraphs.append(["EXAMPLES:"] + shortHelp.examples.map { "  " + $0 })
        }
        paragraphs.append("USAGE: \(usage)".helpLines())
        if hasDetails, !configuration.discussion.isEmpty {
            paragraphs.append(configuration.discussion.helpLines())
        }

        for section in sections where !section.entries.isEmpty {
            let heading = section.title.uppercased() + ":"
            let lines = section.entries.flatMap { adapted($0).lines(hasDetails: hasDetails) }
            paragraphs.append([heading] + lines)
        }

        let texts = paragraphs.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
        return texts.joined(separator: "\n\n")
    }
}
