import Engine
import JSON

/// The warnings that a repeated *session*, a saved run with the user's commands, may differ from
/// the original run.
///
/// A run's *digest* is the hash of its trace. There are two times to warn:
///
/// - Before the repetition, `replayWarning` tells what is known to have changed.
/// - After it, if the digest differs from the saved one, `mismatchWarning(forDigest:)` gives the
///   likely cause. It knows a cause only if another version of this program saved the session.
///   That version's number is `otherVersion`, which is otherwise nil.
///
/// A *correction* is a change in a later release that gives some runs other results.
extension Session {
    /// The `replayWarning`, and notes on commands that may not do what was meant. The commands are
    /// examined as they were typed in `--do`, or else as they were recorded in `entries`.
    package var notes: [String] {
        var notes: [String] = []
        if let replayWarning { notes.append(replayWarning) }

        if let scriptAsTyped {
            notes += scriptAsTyped.notes(in: scenario)
        } else if let isolationNote = entries.map(\.liveCommand).isolationNote(in: scenario) {
            // The note is on a cut such as `n0-n9|*`, which looks like a partition into two sides,
            // but isolates each of the ten nodes.
            notes.append(isolationNote)
        }
        return notes
    }

    /// A warning before the run is repeated, for the first cause that applies; nil if none does.
    ///
    /// 1. The protocol does not run as it did when the session was saved:
    ///    `mine.py has changed since this run was saved, so the run may differ`.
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

    /// The session to run instead of this one, once its commands have failed to reproduce its
    /// digest; nil if no other version explains that failure.
    ///
    /// It has the same commands at the same times. It has no digest, and it does not place its
    /// commands by the saved counts of events, which belong to the run of the other version.
    var approximateReplay: Session? {
        guard let mismatchCause else { return nil }

        let entriesByTime = entries.map {
            RunHistory.Entry(moment: $0.moment.byTimeOnly, command: $0.liveCommand)
        }
        var session = Session(
            scenario: scenario, entries: entriesByTime, end: end?.byTimeOnly, engine: engine)
        session.protocolWarning = mismatchCause
        session.challenge = challenge
        session.comparisonFacts = comparisonFacts
        return session
    }

    /// Returns the likely cause if `today`, the digest of the repeated run, differs from the saved
    /// digest. Returns nil if they are equal, if none was saved, or if no cause is known.
    package func mismatchWarning(forDigest today: UInt64) -> String? {
        // A session may be read from the report on a run, whose digest is kept as JSON.
        let savedDigest: JSONValue? = reportedDigest ?? digest.map { .string($0.digestText) }
        guard let savedDigest, savedDigest != .string(today.digestText) else { return nil }
        return mismatchCause
    }

    /// The warning for a run that is already known to differ from the saved run. It blames the
    /// `otherVersion` if the protocol is a user's Python file, or if a correction affects the run.
    /// Otherwise it is nil.
    private var mismatchCause: String? {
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

        // A `PlannedRun` is a scenario with its commands.
        if let notice = release.correctionNotice(for: plannedRun) { return notice }

        // Some corrections affect only a script, the form in which `--do` runs its commands. So
        // test the session in that form too.
        guard let scripted = try? scenarioWithCommandsAsScript() else { return nil }
        return release.correctionNotice(for: PlannedRun(scripted))
    }
}

/// A *moment* is a time, and the number of events that the run has had so far.
extension WatchedRun.Moment {
    /// The moment after all events of the same instant, however many there are. A moment before
    /// the run's first event stays as it is.
    var byTimeOnly: Self {
        let isBeforeFirstEvent = eventCount == 0
        return Self(instant: instant, eventCount: isBeforeFirstEvent ? 0 : .max)
    }
}
