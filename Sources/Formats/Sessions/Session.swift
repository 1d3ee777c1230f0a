package import Engine
import JSON

/// A run in the dashboard, with everything needed to repeat it: its scenario, and the user's
/// commands with their times.
///
/// A session comes from the dashboard, from a file (see `Session+Reading.swift`), or from a line
/// such as `--do 'kill n3@2s end@9s'` (see `SessionLine`). Its *digest*, a hash of the run's
/// events, shows whether a repetition is exact. If another version or a change in the user's own
/// protocol file may run it differently, the session has a warning (see `Session+Warnings.swift`).
///
/// A *moment* is a time together with the number of events so far, which orders what happens at the
/// same time. A *script* is a list of timed commands that is part of a scenario, and works with any
/// seed.
package struct Session: Equatable {
    /// The scenario at the start of the run.
    package let scenario: Scenario
    /// The commands with their moments, in order.
    package let entries: [RunHistory.Entry]
    /// The latest moment that the run has reached; nil if the session is open-ended.
    package let end: WatchedRun.Moment?
    /// The digest of the events up to `end`; nil if it is not known.
    package let digest: UInt64?
    /// The revision of the simulator that made the run. Another revision may differ in details.
    package let engine: EngineVersion
    /// The commands as they were typed in `--do`; nil for a session of the dashboard. This has
    /// `kill 30%` where `entries` has the nodes that this run chose.
    package var scriptAsTyped: Script?
    /// True if the run finished by itself at `end`; false if it was stopped there.
    var isFinished = false
    /// True if the run treats its faults as *permanent* after its last command. For example, a run
    /// with `--preset epidemic --do 'kill n3@2s'` ends without waiting for n3. It is false for a
    /// run in the dashboard, whose user may still restart n3. In JSON, this is `final-faults`.
    package var hasPermanentFaults = false
    /// A behaviour of an earlier release that the run imitates, such as "memberlist as in 0.6.0".
    ///
    /// Releases print `--do` lines that repeat a run. If a line seems to come from an earlier
    /// release, its run gets that release's behaviours. This is the oldest of them, which a warning
    /// names; nil if there is none.
    var assumedLegacyModel: LegacyModel?
    /// The challenge (an exercise with goals) in which the run is judged; nil if there is none.
    package var challenge: BroadcastChallenge?
    /// The state of the dashboard's comparison of the cluster with and without a change.
    package var comparisonFacts = ComparisonFacts()
    /// A warning that the run may not be the one that was saved, for a reason that is known before
    /// it is repeated.
    var changeWarning: String?
    /// The result with which the run is compared; nil unless another release has saved it.
    var storedResult: StoredResult?

    /// Creates a session from a run of `scenario` up to `end`.
    package init(
        scenario: Scenario, entries: [RunHistory.Entry], end: WatchedRun.Moment? = nil,
        digest: UInt64? = nil, engine: EngineVersion = .current
    ) {
        self.scenario = scenario
        self.entries = entries
        self.end = end
        self.digest = digest
        self.engine = engine
    }

    /// True if the run has advanced, has commands, or was started by changing an earlier run.
    package var hasActivity: Bool {
        let hasAdvanced = (end ?? .start) > .start
        let typedSteps = scriptAsTyped?.steps ?? []
        let hasCommands = !entries.isEmpty || !typedSteps.isEmpty
        let replacesEarlierRun = comparisonFacts.predecessor != nil
        return hasAdvanced || hasCommands || replacesEarlierRun
    }

    /// The scenario with the commands, but without their times.
    var plannedRun: PlannedRun { PlannedRun(scenario, commands: entries.map(\.liveCommand)) }

    /// The run of the session, repeated up to `end`, or else up to the last command.
    package var history: RunHistory {
        let end = end ?? entries.last?.moment ?? .start
        // Only a run that follows a script treats faults as permanent, so the commands then become
        // the scenario's script.
        if hasPermanentFaults, let scripted = try? scenarioWithCommandsAsScript() {
            return RunHistory(scripted, repeating: [], to: end)
        }
        return RunHistory(scenario, repeating: entries, to: end)
    }

    /// The commands as text. A command's text depends on the scenario, which earlier commands may
    /// have changed.
    var commandTexts: [String] {
        var texts: [String] = []
        var current = scenario
        for entry in entries {
            texts.append(entry.liveCommand.line(over: current))
            if case .change(let change) = entry.liveCommand { change.apply(to: &current) }
        }
        return texts
    }
}

// MARK: Recording

extension Session {
    /// Returns the session with the moments and the digest that its run had in `report`.
    ///
    /// A report is *interrupted* if the caller stopped the run. It is *partial* if the run was
    /// interrupted, or was cut short by a command such as `end@9`.
    package func recorded(by report: RunReport) -> Session {
        let end = WatchedRun.Moment(instant: .zero + report.duration, eventCount: report.eventCount)
        var session = Session(
            scenario: scenario, entries: recordedEntries(in: report, until: end), end: end,
            digest: report.digest)

        // Turn the entries back into a script, which needs an `end@…` only if the run was partial.
        let scriptEnd = report.isPartial ? end.instant : nil
        let scriptOfEntries = session.recordedScript(endingAt: scriptEnd)
        // The typed script may differ from the entries, as `kill 30%` does from `kill n3`. Keep it
        // in that case, except for an interrupted run.
        if !report.isInterrupted, scriptAsTyped != scriptOfEntries {
            session.scriptAsTyped = scriptAsTyped
        }

        // A partial run is repeated as a script with an end, and such a script has no permanent
        // faults.
        session.hasPermanentFaults = report.scenario.hasPermanentScriptedFaults && !report.isPartial
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns the `entries` with their exact moments: each keeps its time, and gets the number of
    /// events that preceded its command in the run of `report`.
    private func recordedEntries(
        in report: RunReport, until end: WatchedRun.Moment
    ) -> [RunHistory.Entry] {
        // If the scenario has a script of its own, the report's counts include that script's
        // commands, and do not line up with `entries`. The entries then keep their moments.
        guard scenario.script == nil else { return entries.filter { $0.moment <= end } }

        var recorded: [RunHistory.Entry] = []
        for (entry, eventCount) in zip(entries, report.scriptResult.eventCountsAtCommands) {
            let moment = WatchedRun.Moment(instant: entry.moment.instant, eventCount: eventCount)
            recorded.append(RunHistory.Entry(moment: moment, command: entry.liveCommand))
        }

        // The commands after the end of an uninterrupted run have no effect. They stay at its end.
        if !report.isInterrupted {
            for entry in entries.dropFirst(recorded.count) {
                recorded.append(RunHistory.Entry(moment: end, command: entry.liveCommand))
            }
        }
        return recorded
    }
}
