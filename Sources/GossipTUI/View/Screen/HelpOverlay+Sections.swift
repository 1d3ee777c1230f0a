import Drawing
import Engine
import Text

/// The content of the help: which sections it has, and which of their entries a search finds.
extension HelpOverlay {
    /// The sections, with the entries that match the search if one is open.
    ///
    /// `HelpLayout` relies on the order: the main keys, the two `firstSteps` for a beginner, and
    /// then the other groups of keys.
    var sections: [Section] {
        let isSimulated = state.run.cluster.realNodes == nil
        let isSearching = search != nil

        var all = keySections
        all.insert(contentsOf: firstSteps, at: 1)
        all.append(Section(heading: "Words", entries: Self.glossary))
        if isSimulated { all.append(challenge) }
        all.append(legend)
        if isSearching { all.append(commands) }

        let found = all.map(matches(in:)).filter { !$0.entries.isEmpty }
        return found.isEmpty ? [Section(heading: "No matches.", entries: [])] : found
    }

    /// A section for each group of key bindings, with the keys that currently apply.
    private var keySections: [Section] {
        let inapplicableActions = state.context.inapplicableActions
        let bindings = (keys.mainScreen + keys.partitionMenu).filter {
            !inapplicableActions.contains($0.action) && !$0.keys.isEmpty
        }
        return KeyBinding.Group.allCases.map { group in
            let entries = bindings.filter { $0.group == group }.map {
                Entry(
                    label: StyledText($0.label, .key), summary: $0.summary,
                    keywords: Self.keywords(for: $0))
            }
            return Section(heading: heading(of: group), entries: entries)
        }
    }

    /// Returns the name of a group. The digits that choose a partition work only after one of two
    /// other keys, so their heading names those.
    private func heading(of group: KeyBinding.Group) -> String {
        guard group == .partition else { return group.rawValue }
        let menuKey = keys.label(for: .cluster(.openPartitionMenu))
        let cutKey = keys.label(for: .cluster(.togglePartition))
        return "\(group.rawValue), after \(menuKey) or \(cutKey)"
    }

    /// Returns more words by which a search finds a key: its word in the footer, and its name in a
    /// configuration file. The keys that skip time are also found by `seek`, the similar command.
    private static func keywords(for binding: KeyBinding) -> String {
        let command: String? = if case .time(.skip) = binding.action { "seek" } else { nil }
        return [binding.footerWord, binding.name, command].compactMap(\.self).joined(separator: " ")
    }

    /// The way to try the Fly.io broadcast challenge, an exercise that limits latency and messages.
    private var challenge: Section {
        let menuKey = StyledText(keys.label(for: .menu(.open)), .key)
        let summary =
            "the menu's first line, preset maelstrom-grid, sets the challenge's load; then try topologies and batches"
        return Section(heading: "The challenge", entries: [Entry(label: menuKey, summary: summary)])
    }

    private var legend: Section {
        Section(
            heading: "Symbols",
            entries: ClusterLegend(state.run.cluster, glyphs: state.glyphs).entries)
    }

    /// The commands and their arguments.
    private var commands: Section {
        let entries = TypedCommand.all.map { command -> Entry in
            let choices = command.choices.joined(separator: ", ")
            let arguments = command.choices.isEmpty ? (command.example ?? "") : choices
            return Entry(label: StyledText(command.name, .key), summary: arguments)
        }
        let openCommandLine = Action.input(.openCommandLine(""))
        return Section(
            heading: "Commands, after \(keys.label(for: openCommandLine))", entries: entries)
    }

    // MARK: Searching

    /// Returns the section with the entries that match. Matches in the label come before matches in
    /// the description.
    private func matches(in section: Section) -> Section {
        let byLabel = section.entries.filter(labelMatches)
        let byDescription = section.entries.filter {
            !labelMatches($0) && matchesSearch($0.summary + " " + $0.keywords)
        }
        return Section(heading: section.heading, entries: byLabel + byDescription)
    }

    private func labelMatches(_ entry: Entry) -> Bool {
        matchesSearch(entry.label.spans.map(\.text).joined())
    }

    /// Returns true if `text` contains the search, ignoring case, or if nothing is searched for.
    private func matchesSearch(_ text: String) -> Bool {
        guard let search, !search.isEmpty else { return true }
        return text.lowercased().contains(search.lowercased())
    }
}
