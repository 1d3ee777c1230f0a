import Engine

/// A `--do` line with its options, as a candidate for a line that an earlier release has printed.
///
/// The lines that those releases composed have one form of each option and command, and no bare
/// name. A line that a report merely echoed counts as typed. The order of options is not compared.
/// For example, `kill n3@2 end@9` may have been printed, but not `kill n3@2s end@9s`, nor a line
/// without an `end`. The line of a sweep or a race is always typed.
struct LegacyLineDetector {
    let line: SessionLine
    let given: GivenSettings
    /// The line's session under today's models.
    let session: Session

    /// The release that has printed the line and would run it differently; nil if there is none.
    ///
    /// If several releases print the same line, it counts as a line of the latest.
    var printingRelease: ReleaseNumber? {
        let affecting = session.plannedRun.modelsOfUnmarkedLines
        guard !affecting.isEmpty, session.end != nil, hasPrintedValues, hasPrintedCommands else {
            return nil
        }
        return affecting.map(\.lastRelease).first { release in
            hasStart(of: release, needsEngine: affecting.contains { $0.lastRelease < release })
                && words(of: release).allSatisfy(release.hasInVocabulary)
        }
    }

    /// Returns true if the words before the first command are those of `release`.
    private func hasStart(of release: ReleaseNumber, needsEngine: Bool) -> Bool {
        guard line.release == nil, line.originWord == nil else { return false }
        let hasLatencyMap = given.contains("latency-map")
        guard let engine = line.engine else {
            return !needsEngine && !line.isEndless && !hasLatencyMap
        }

        // Version 0.7.0 named the engine only where later versions do, too.
        guard engine.number == 4, release >= ReleaseNumber(0, 8) else { return false }
        let isFromLaboratory =
            given.presetName == NamedScenario.maelstromGrid.name && given.contains("seed")
        return isFromLaboratory || (needsEngine && !hasLatencyMap)
    }

    /// True if the numbers, durations and faults among the options have their printed forms.
    private var hasPrintedValues: Bool {
        let scenario = session.scenario
        let faults = scenario.faults.flatMap { ["\($0)", scenario.text(of: $0)] }
        guard hasNames || given.faultTexts.allSatisfy(faults.contains) else { return false }

        return given.settingsByName.values.allSatisfy { given in
            switch Setting.named(given.name)?.value(scenario) {
            case .integer?, .number?, .duration?: given.text == scenario.text(of: given.name)
            default: true
            }
        }
    }

    /// True if the times and the commands have their printed forms. The words of a change of
    /// settings varied between releases, and are left to `words(of:)`.
    private var hasPrintedCommands: Bool {
        let commands = commands
        guard commands.count == line.timedCommands.count - 1, !line.hasCommas else { return false }

        let moments = commands.map(\.entry.moment) + [session.end].compactMap(\.self)
        guard line.timedCommands.map(\.time?.text) == moments.map({ "@\($0.instant.secondsText)" })
        else {
            return false
        }
        return zip(line.timedCommands, commands).allSatisfy { typed, command in
            guard command.entry.liveCommand.changesSettings else {
                return hasNames || typed.command == command.text
            }
            // Commands have always used the names that files use.
            return !typed.settingWords.contains { Setting.named($0) == nil || $0 == "protocol" }
        }
    }

    /// The session's commands with their printed texts, without the first broadcast of an endless
    /// run, which a line leaves out.
    private var commands: [(entry: RunHistory.Entry, text: String)] {
        let skippedCount = session.scenario.firstBroadcast == nil ? 0 : 1
        return zip(session.entries, session.commandTexts).dropFirst(skippedCount).map { ($0, $1) }
    }

    /// True if the nodes may have names, whose quoting has changed.
    private var hasNames: Bool { session.scenario.overlay.givenGraph != nil }

    /// Returns the names of the options, presets, protocols and features that the line needs.
    private func words(of release: ReleaseNumber) -> [String] {
        let scenarios = session.plannedRun.successiveScenarios
        var words = given.settingsByName.values.map { $0.typedOptionName ?? $0.name }
        words += ["preset", "dissemination"].compactMap { given.settingsByName[$0]?.text }
        words += scenarios.filter { $0.protocolFile == nil }.map(\.broadcastProtocol.rule.name)

        for (typed, entry) in zip(line.timedCommands, commands.map(\.entry)) {
            if entry.liveCommand.changesSettings { words += typed.settingWords }
            if case .message = entry.liveCommand {
                words.append(ReleaseNumber.singleMessagesFeature)
            }
        }
        if session.scenario.faults.contains(where: { $0.share != nil }) {
            words.append(ReleaseNumber.percentagesFeature)
        }
        if !release.hasInVocabulary(ReleaseNumber.anyGraphFeature) {
            words += scenarios.map(\.overlay.text)
        }
        return words
    }
}

extension LiveCommand {
    /// True if the command changes settings other than the topology.
    fileprivate var changesSettings: Bool {
        if case .change(let change) = self { change.overlay == nil } else { false }
    }
}

extension TimedCommandText {
    /// The words of the command that name settings, without `no-`.
    fileprivate var settingWords: [String] {
        command.split(separator: " ").map { String($0.trimmingPrefix("no-")) }
            .filter { Setting(word: $0) != nil }
    }
}
