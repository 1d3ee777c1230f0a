package import Engine
import JSON

/// A run in the dashboard, with everything needed to repeat it: its scenario, and the user's
/// commands with their moments.
///
/// A session comes from the dashboard, from a file (`+Reading`), or from a `SessionLine` such as
/// `--do 'kill n3@2s end@9s'`. It can become JSON (`+JSON`), a command line (`+Arguments`), or a
/// scenario with a script (`+Script`).
///
/// The digest shows whether a repetition is exact. Before the repetition, `replayWarning` tells
/// what is known to have changed, such as the version or the protocol file. After it,
/// `mismatchWarning(forDigests:)` compares the run with the `storedResult`.
package struct Session: Equatable {
    /// The scenario at the start of the run.
    package let scenario: Scenario
    package let entries: [RunHistory.Entry]
    /// The latest moment that the run has reached; nil if the session is open-ended.
    package let end: WatchedRun.Moment?
    /// The digest of the events up to `end`; nil if it is not known.
    package let digest: UInt64?
    /// The engine that computed the `digest`.
    package let engine: EngineVersion
    /// The commands as they were typed in `--do`; nil for a session of the dashboard. This has
    /// `kill 30%` where `entries` has the nodes that this run chose.
    package var scriptAsTyped: Script?
    /// True if the run finished by itself at `end`; false if it was stopped there.
    let isFinished: Bool
    /// True if the run treats its faults as *permanent* after its last command. For example, a run
    /// with `--preset epidemic --do 'kill n3@2s'` ends without waiting for n3. It is false for a
    /// run in the dashboard, whose user may still restart n3. In JSON, this is `final-faults`.
    package var hasPermanentFaults = false
    package var challenge: BroadcastChallenge?
    /// True if the stored verdict in the `challenge` includes the runs that it requires.
    package var hasWholeChallenge = false
    package var comparisonFacts = ComparisonFacts()
    /// A warning that the run may not be the one that was saved, for a reason that is known before
    /// it is repeated: `mine.py has changed since this run was saved, so the run may differ`.
    package private(set) var replayWarning: String?
    /// The result with which the run is compared; nil unless another release has saved it.
    private(set) var storedResult: StoredResult?

    package init(
        scenario: Scenario, entries: [RunHistory.Entry], end: WatchedRun.Moment? = nil,
        digest: UInt64? = nil, engine: EngineVersion = .current, isFinished: Bool = false
    ) {
        self.scenario = scenario
        self.entries = entries
        self.end = end
        self.digest = digest
        self.engine = engine
        self.isFinished = isFinished
    }

    /// True if the run has advanced, has commands, or was started by changing an earlier run.
    package var hasActivity: Bool {
        let hasAdvanced = (end ?? .start) > .start
        let typedSteps = scriptAsTyped?.steps ?? []
        let hasCommands = !entries.isEmpty || !typedSteps.isEmpty
        let replacesEarlierRun = comparisonFacts.predecessor != nil
        return hasAdvanced || hasCommands || replacesEarlierRun
    }

    /// True if the settings or the commands may keep values from some nodes, unless anti-entropy
    /// repairs that.
    package var needsAntiEntropy: Bool {
        let run = plannedRun
        return run.hasFaults || run.successiveScenarios.contains(where: \.needsAntiEntropy)
    }

    var plannedRun: PlannedRun { PlannedRun(scenario, commands: entries.map(\.command)) }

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
            texts.append(entry.command.line(over: current))
            if case .change(let change) = entry.command { change.apply(to: &current) }
        }
        return texts
    }

    // MARK: Recording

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
            recorded.append(RunHistory.Entry(moment: moment, command: entry.command))
        }

        // The commands after the end of an uninterrupted run have no effect. They stay at its end.
        if !report.isInterrupted {
            for entry in entries.dropFirst(recorded.count) {
                recorded.append(RunHistory.Entry(moment: end, command: entry.command))
            }
        }
        return recorded
    }

    // MARK: Warnings

    /// The `replayWarning`, and notes on commands that may not do what was meant. The commands are
    /// examined as they were typed in `--do`, or else as they were recorded in `entries`.
    package var notes: [String] {
        var notes: [String] = []
        if let replayWarning { notes.append(replayWarning) }

        if let scriptAsTyped {
            notes += scriptAsTyped.notes(in: scenario)
        } else {
            let isolationNote = entries.map(\.command).isolationNote(in: scenario)
            let idleClientsNote = scenario.idleClientsNote(
                on: entries.map { ($0.moment.instant, $0.command) })
            notes += [isolationNote, idleClientsNote].compactMap(\.self)
        }
        return notes
    }

    func warning(ofChange warning: String) -> Session {
        var session = self
        session.replayWarning = warning
        return session
    }

    func expecting(_ result: StoredResult?) -> Session {
        var session = self
        session.storedResult = result
        return session
    }

    /// The session to run instead of this one, once its commands have failed to reproduce its
    /// result; nil if this release has saved it.
    ///
    /// It has the same commands at the same times. It has no digest, and it does not place its
    /// commands by the saved counts of events, which belong to the run of the other release.
    var approximateReplay: Session? {
        guard let storedResult else { return nil }

        let entriesByTime = entries.map {
            RunHistory.Entry(moment: $0.moment.byTimeOnly, command: $0.command)
        }
        var session = Session(
            scenario: scenario, entries: entriesByTime, end: end?.byTimeOnly, engine: engine,
            isFinished: isFinished)
        session.replayWarning = storedResult.mismatchNotice
        session.scriptAsTyped = scriptAsTyped
        session.hasPermanentFaults = hasPermanentFaults
        session.challenge = challenge
        session.hasWholeChallenge = hasWholeChallenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns a notice if another release has saved the run, and `digests` show that it differs
    /// today. They are those of the repeated run, and of any further seeds.
    package func mismatchWarning(forDigests digests: [UInt64]) -> String? {
        storedResult?.notice(forDigests: digests)
    }

    /// Returns the session with a `replayWarning`, unless a run shows that it has the result that
    /// another release has saved. This is for callers that will have no digest to compare.
    package func checkedByRunning() -> Session {
        guard let storedResult, let replayed = try? replayScenario() else { return self }
        guard let notice = storedResult.noticeAfterRunning(replayed) else { return self }

        let differs = notice == storedResult.mismatchNotice
        var session = (differs ? approximateReplay : nil) ?? self
        session.replayWarning = notice
        session.storedResult = nil
        return session
    }
}

extension WatchedRun.Moment {
    /// The moment after all events of the same instant, however many there are. A moment before
    /// the run's first event stays as it is.
    var byTimeOnly: Self {
        let isBeforeFirstEvent = eventCount == 0
        return Self(instant: instant, eventCount: isBeforeFirstEvent ? 0 : .max)
    }
}

extension Session {
    /// Throws a `ValidationError` if the run, or the run before it, exceeds a limit of
    /// `RunEstimate`.
    package func checkEstimate() throws {
        let commands = entries.map { (instant: $0.moment.instant, command: $0.command) }
        try RunEstimate(scenario, commands: commands, end: end?.instant).check()
        if let predecessor = comparisonFacts.predecessor {
            try RunEstimate(predecessor).check()
        }
    }
}
