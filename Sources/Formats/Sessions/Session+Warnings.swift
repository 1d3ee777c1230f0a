import Engine
import JSON

/// The warnings that a repeated session may differ from the run that was saved.
///
/// There are two times to warn:
///
/// - Before the repetition, `replayWarning` tells what is known to have changed.
/// - After it, `mismatchWarning(forDigest:)` explains why its *digest*, the hash of its trace,
///   differs from the saved one. It does so only if another version of this program saved the
///   session. That version's number is `otherVersion`.
extension Session {
    /// The `replayWarning`, and notes on commands that may not do what was meant.
    package var notes: [String] {
        var notes: [String] = []
        if let replayWarning { notes.append(replayWarning) }

        if let scriptAsTyped {
            notes += scriptAsTyped.notes(in: scenario)
        } else if let isolationNote = entries.map(\.liveCommand).isolationNote(in: scenario) {
            // A cut between `*` and a list of nodes isolates each of them, and makes no two sides.
            notes.append(isolationNote)
        }
        return notes
    }

    /// A warning before the run is repeated, for the first cause that applies; nil if none does.
    ///
    /// 1. The protocol does not run as it did when the session was saved.
    /// 2. An earlier release seems to have printed the `--do` line, so the run imitates it:
    ///    `memberlist as in 0.6.0; for today's, begin '--do' with version=0.14.0`.
    /// 3. The session is from a version of the simulation engine that gives other events.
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
        // A report has its digest as a JSON string, and a session as a number.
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

        // Some corrections affect only commands that run as the scenario's script.
        guard let scripted = try? scenarioWithCommandsAsScript() else { return nil }
        return release.correctionNotice(for: PlannedRun(scripted))
    }
}

extension WatchedRun.Moment {
    /// The moment after all events of the same instant, however many there are. A moment before
    /// the run's first event stays as it is.
    var byTimeOnly: Self {
        Self(instant: instant, eventCount: eventCount == 0 ? 0 : .max)
    }
}
