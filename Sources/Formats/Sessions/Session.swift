package import Engine
import JSON

/// A run in the dashboard, with everything needed to repeat it: its scenario, and the user's
/// commands with their times.
///
/// A session comes from the dashboard, from a file (see `Session+JSON.swift`), or from a line such
/// as `--do 'kill n3@2s end@9s'` (see `SessionLine`). Its *digest*, a hash of the run's trace,
/// shows whether a repetition is exact. If another version or a changed protocol file may run it
/// differently, the session has a warning.
package struct Session: Equatable {
    /// The scenario at the start of the run.
    package let scenario: Scenario
    /// The commands with their moments, in order.
    package let entries: [RunHistory.Entry]
    /// The latest moment that the run has reached; nil if the session is open-ended.
    package let end: WatchedRun.Moment?
    /// The digest of the trace up to `end`; nil if it is not known.
    package let digest: UInt64?
    /// The engine of the run. Another engine may differ in details.
    package let engine: EngineVersion
    /// The commands as they were typed in `--do`, where `entries` has the nodes that this run chose
    /// for them; nil for a session of the dashboard.
    package var scriptAsTyped: Script?
    /// True if the run was over at `end`, and nobody stopped it there.
    var isFinished = false
    /// True if the stored run treated its faults as permanent after its last command. A session of
    /// the dashboard cannot do that, since another command may come. In JSON, this is
    /// `final-faults`.
    package var hasPermanentFaults = false
    /// The oldest model that a `--do` line got because an earlier release seems to have printed it;
    /// nil if there is none.
    var assumedLegacyModel: LegacyModel?
    /// The challenge in which the run is judged; nil if there is none.
    package var challenge: BroadcastChallenge?
    package var comparisonFacts = ComparisonFacts()
    /// A warning that the protocol does not run as it did when the session was saved.
    var protocolWarning: String?
    /// The version that has saved the session; nil unless that is another version.
    var otherVersion: String?
    /// The digest in the report of an ordinary run; nil for anything else.
    var reportedDigest: JSONValue?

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

    /// True if the run has advanced, or the user has given commands or has changed an earlier run.
    package var hasActivity: Bool {
        let hasAdvanced = (end ?? .start) > .start
        let typedSteps = scriptAsTyped?.steps ?? []
        let hasCommands = !entries.isEmpty || !typedSteps.isEmpty
        return hasAdvanced || hasCommands || comparisonFacts.predecessor != nil
    }

    var plannedRun: PlannedRun { PlannedRun(scenario, commands: entries.map(\.liveCommand)) }

    /// The repeated run, at the end of the session.
    package var history: RunHistory {
        let end = end ?? entries.last?.moment ?? .start
        // Only a run that follows a script treats faults as permanent.
        if hasPermanentFaults, let scripted = try? scriptedScenario() {
            return RunHistory(scripted, repeating: [], to: end)
        }
        return RunHistory(scenario, repeating: entries, to: end)
    }

    /// The commands as text, each for the scenario in force at its moment.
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
    package func recorded(by report: RunReport) -> Session {
        let end = WatchedRun.Moment(instant: .zero + report.duration, eventCount: report.eventCount)
        var session = Session(
            scenario: scenario, entries: recordedEntries(in: report, until: end), end: end,
            digest: report.digest)

        // The typed line is kept only if it says more than the entries.
        let scriptOfEntries = session.recordedScript(endingAt: report.isPartial ? end.instant : nil)
        if !report.isInterrupted, scriptAsTyped != scriptOfEntries {
            session.scriptAsTyped = scriptAsTyped
        }

        session.hasPermanentFaults = report.scenario.hasPermanentScriptedFaults && !report.isPartial
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns the `entries` with the numbers of events that came before them in `report`.
    private func recordedEntries(
        in report: RunReport, until end: WatchedRun.Moment
    ) -> [RunHistory.Entry] {
        // The report's counts would include the commands of the scenario's own script.
        guard scenario.script == nil else { return entries.filter { $0.moment <= end } }

        var recorded: [RunHistory.Entry] = []
        for (entry, eventCount) in zip(entries, report.scriptResult.eventCountsAtCommands) {
            let moment = WatchedRun.Moment(instant: entry.moment.instant, eventCount: eventCount)
            recorded.append(RunHistory.Entry(moment: moment, command: entry.liveCommand))
        }

        // The commands after the end of a whole run have no effect, and are kept at its end.
        if !report.isInterrupted {
            for entry in entries.dropFirst(recorded.count) {
                recorded.append(RunHistory.Entry(moment: end, command: entry.liveCommand))
            }
        }
        return recorded
    }
}

// MARK: Warnings

extension Session {
    /// The `replayWarning`, and notes on commands that may not do what was meant.
    package var notes: [String] {
        var notes: [String] = []
        if let replayWarning { notes.append(replayWarning) }

        if let scriptAsTyped {
            notes += scriptAsTyped.notes(in: scenario)
        } else if let isolationNote = entries.map(\.liveCommand).isolationNote(in: scenario) {
            notes.append(isolationNote)
        }
        return notes
    }

    /// A warning that the run may differ from the one that was saved or meant; otherwise nil.
    ///
    ///     memberlist as in 0.6.0; for today's, begin '--do' with version=0.14.0
    package var replayWarning: String? {
        if let protocolWarning { return protocolWarning }
        if let model = assumedLegacyModel {
            return "\(model.title); for today's, begin '--do' with "
                + "\(SessionLine.versionPrefix)\(ReleaseNumber.current)"
        }
        return engine.replayWarning
    }

    /// The same commands at the same times, for a session of another version whose protocol
    /// gives other events today; nil for any other session.
    var approximateReplay: Session? {
        guard let versionWarning else { return nil }

        let entriesByTime = entries.map {
            RunHistory.Entry(moment: $0.moment.byTimeOnly, command: $0.liveCommand)
        }
        var session = Session(
            scenario: scenario, entries: entriesByTime, end: end?.byTimeOnly, engine: engine)
        session.protocolWarning = versionWarning
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns a warning if another version has saved the session or report with a different
    /// digest than `today`, and may have run its protocol differently; otherwise nil.
    package func mismatchWarning(forDigest today: UInt64) -> String? {
        let savedDigest: JSONValue? = reportedDigest ?? digest.map { .string($0.digestText) }
        guard let savedDigest, savedDigest != .string(today.digestText) else { return nil }
        return versionWarning
    }

    /// A reason why the `otherVersion` may have run the session differently: it has a protocol
    /// file, or a later correction affects it. Nil if there is no such reason.
    private var versionWarning: String? {
        guard let otherVersion else { return nil }
        guard let file = scenario.protocolFile else { return correctionWarning }
        return "this run differs from the saved run: version \(otherVersion), or its Python, "
            + "may have run \(file.name) differently"
    }

    /// A warning if a correction after the `otherVersion` affects the run; otherwise nil.
    ///
    ///     the protocol was corrected after version 0.12.0, so details may differ
    var correctionWarning: String? {
        guard let otherVersion, let release = ReleaseNumber(otherVersion) else { return nil }
        if let notice = release.correctionNotice(for: plannedRun) { return notice }

        // Some corrections affect only commands that run as a script.
        guard let scripted = try? scriptedScenario() else { return nil }
        return release.correctionNotice(for: PlannedRun(scripted))
    }
}

extension WatchedRun.Moment {
    /// The moment after all events of the same instant, unless it is before the first event.
    var byTimeOnly: Self {
        Self(instant: instant, eventCount: eventCount == 0 ? 0 : .max)
    }
}
