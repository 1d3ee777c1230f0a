import Engine

/// Guesses whether an earlier release has printed a `--do` line and its options.
///
/// A report prints a command line that repeats its run, with the timed commands in `--do`. Early
/// releases printed that line without a version. To repeat the same run, such a line needs the
/// `LegacyModel`s of its release.
///
/// For example, `--preset memberlist-lan --do 'kill n3@2 end@12'` is taken for a line of 0.6.0:
/// that release had another model of memberlist, and would have printed exactly these words.
///
/// Those releases wrote each option and command in one form, so any other form shows that a person
/// has typed the line:
///
///     kill n3@2 end@9       may have been printed
///     kill n3@2s end@9s     typed, because the times have units
///     kill n3@2             typed, because it has no `end`
///
/// The order of options is not compared.
struct LegacyLineDetector {
    private struct PrintedCommand {
        let entry: RunHistory.Entry
        let text: String
    }

    /// The text of `--do`. Its *marks* are the words before the commands, such as `version=0.8.0`.
    let line: SessionLine
    let given: GivenSettings
    /// The scenario and the commands that the line gives today, without any old model.
    let session: Session

    /// The release that has printed the line and would run it differently; nil if there is none.
    ///
    /// A release has printed the line if all of these hold:
    ///
    /// 1. The line has an `end`, and its values and commands have their printed forms.
    /// 2. The line has one of the release's three layouts (see `hasLayout`).
    /// 3. The release knew every name in the line.
    var printingRelease: ReleaseNumber? {
        // Each old model that would change this run gives one candidate: the last release that had
        // the model, such as 0.6.0 for memberlist. The candidates ascend, and the first that fits
        // wins.
        let candidates = session.plannedRun.modelsAssumedWithoutVersion.map(\.lastRelease)
        guard !candidates.isEmpty else { return nil }
        guard session.end != nil, hasPrintedValues, hasPrintedCommands else { return nil }

        return candidates.first { release in
            // A mark tells a later candidate from the oldest. With the candidates 0.6.0 and 0.9.0,
            // `kill n3@2 end@9` is taken for 0.6.0, and `engine=4 kill n3@2 end@9` for 0.9.0.
            let needsEngineMark = candidates.contains { $0 < release }
            return hasLayout(of: release, needsEngineMark: needsEngineMark)
                && neededWords(for: release).allSatisfy(release.couldPrint)
        }
    }

    /// Returns true if `release` would have printed the line with these marks and options.
    ///
    /// In place of a version, early releases could name their engine, which is 4 since 0.7.0. Their
    /// lines had three layouts:
    ///
    /// 1. Short, without an engine, unless `needsEngineMark`:
    ///    `--dissemination hub --do 'kill n0@2 end@14'`.
    /// 2. Short, with `engine=4` before the commands, if `needsEngineMark`.
    /// 3. Full, in the reports of `gossip-lab`, always with the engine, a seed and this preset:
    ///
    ///        --protocol hub --seed 42 --preset maelstrom-grid
    ///        --do 'engine=4 endless kill n0@2 end@14'
    ///
    /// A run with `--latency-map` has no short layout.
    private func hasLayout(of release: ReleaseNumber, needsEngineMark: Bool) -> Bool {
        // A line with a mark such as `version=0.8.0` or `origin=n0` is never taken for an old one.
        guard line.release == nil, line.origin == nil else { return false }

        // Layout 1, which never has the mark `endless`.
        let mayBeShort = !given.contains("latency-map")
        guard let engine = line.engine else {
            return mayBeShort && !needsEngineMark && !line.isEndless
        }

        // A line with `engine=4` is never taken for 0.7.0, because later releases printed the same.
        guard engine.number == 4, release >= ReleaseNumber(0, 8) else { return false }

        // Layout 2 or layout 3.
        let isShortWithEngine = mayBeShort && needsEngineMark
        let isFull =
            given.presetName == NamedScenario.maelstromGrid.name && given.contains("seed")
        return isShortWithEngine || isFull
    }

    /// True if the numbers, durations and faults among the options have their printed forms, as in
    /// `--rest 250ms --fault 'kill n3 at 1s'`.
    private var hasPrintedValues: Bool {
        let scenario = session.scenario

        // A fault may have been printed with either of these two texts.
        let printedFaults = scenario.faults.flatMap { ["\($0)", scenario.text(of: $0)] }
        let areFaultsComparable = !mayHaveNodeNames
        if areFaultsComparable, !given.faultTexts.allSatisfy(printedFaults.contains) {
            return false
        }

        // A number or a duration must be spelled as the scenario prints it: `250ms`, not `0.25s`.
        return given.settingsByName.values.allSatisfy { option in
            switch Setting.named(option.name)?.value(scenario) {
            case .integer?, .number?, .duration?: option.text == scenario.text(of: option.name)
            default: true
            }
        }
    }

    /// True if the times and the commands have their printed forms, as in `kill n6@7.2 end@37`.
    private var hasPrintedCommands: Bool {
        let commands = printedCommands
        let typedCountWithoutEnd = line.timedCommands.count - 1
        guard commands.count == typedCountWithoutEnd else { return false }

        // No release has printed a comma as in `kill n3@2, end@9`.
        guard !line.hasCommaAfterTime else { return false }

        // Times were printed in seconds, without a unit.
        var moments = commands.map(\.entry.moment)
        if let end = session.end { moments.append(end) }
        let printedTimes: [String?] = moments.map { "@\($0.instant.secondsText)" }
        guard line.timedCommands.map(\.time?.text) == printedTimes else { return false }

        return zip(line.timedCommands, commands).allSatisfy { typed, printed in
            isSpelling(typed, of: printed)
        }
    }

    /// Returns true if a release may have printed `typed` for this command.
    private func isSpelling(_ typed: TimedCommandText, of printed: PrintedCommand) -> Bool {
        guard printed.entry.liveCommand.changesSettings else {
            return mayHaveNodeNames || typed.command == printed.text
        }

        // The text of a change of settings varied between releases, so it is not compared. But
        // every release printed a setting's main name, such as `dissemination` or `node-count`, and
        // never `protocol` or the synonym `nodes`. `Setting.named` accepts only main names.
        return typed.settingWords.allSatisfy { Setting.named($0) != nil && $0 != "protocol" }
    }

    /// The commands that a line would show. The automatic broadcast that may begin a run is left
    /// out.
    private var printedCommands: [PrintedCommand] {
        zip(session.entries, session.commandTexts)
            .dropFirst(session.scenario.firstBroadcastCount)
            .map { entry, text in PrintedCommand(entry: entry, text: text) }
    }

    /// True if the topology is a graph that the user has supplied, whose nodes may have names. The
    /// quoting of names has changed between releases, so texts with nodes cannot be compared.
    private var mayHaveNodeNames: Bool { session.scenario.overlay.givenGraph != nil }

    /// Returns the names of the options, presets, protocols and features that `release` must have
    /// known to print the line.
    private func neededWords(for release: ReleaseNumber) -> [String] {
        let scenarios = session.plannedRun.successiveScenarios

        var words = given.settingsByName.values.map { $0.typedOptionName ?? $0.name }
        words += ["preset", "dissemination"].compactMap { given.settingsByName[$0]?.text }
        words += scenarios.filter { $0.protocolFile == nil }.map(\.broadcastProtocol.rule.name)

        for (typed, printed) in zip(line.timedCommands, printedCommands) {
            let command = printed.entry.liveCommand
            if command.changesSettings { words += typed.settingWords }
            if case .message = command { words.append(ReleaseNumber.singleMessagesFeature) }
        }

        if session.scenario.faults.contains(where: { $0.share != nil }) {
            words.append(ReleaseNumber.percentagesFeature)
        }

        // Up to 0.6.0, a release knew only a fixed list of topologies, such as `grid` and `heap`.
        // Later releases take any graph.
        let takesAnyGraph = release.couldPrint(ReleaseNumber.anyGraphFeature)
        if !takesAnyGraph { words += scenarios.map(\.overlay.text) }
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
    /// The words of the command that name settings. A flag that is turned off, such as
    /// `no-gossip-relay`, counts as `gossip-relay`.
    fileprivate var settingWords: [String] {
        command.split(separator: " ")
            .map { String($0.trimmingPrefix("no-")) }
            .filter { Setting(word: $0) != nil }
    }
}
