import Engine
import JSON

/// The warnings that a repeated *session*, a saved run with the user's commands, may differ from
/// the original run.
///
/// There are two times to warn:
///
/// - Before the repetition, `replayWarning` tells what is known to have changed.
/// - After it, `mismatchWarning(forDigests:)` compares the run with the `storedResult`.
extension Session {
    /// The `replayWarning`, and notes on commands that may not do what was meant. The commands are
    /// examined as they were typed in `--do`, or else as they were recorded in `entries`.
    package var notes: [String] {
        var notes: [String] = []
        if let replayWarning { notes.append(replayWarning) }

        if let scriptAsTyped {
            notes += scriptAsTyped.notes(in: scenario)
        } else {
            // The note is on a cut such as `n0-n9|*`, which looks like a partition into two sides,
            // but isolates each of the ten nodes.
            let isolationNote = entries.map(\.liveCommand).isolationNote(in: scenario)
            let idleClientsNote = scenario.idleClientsNote(
                on: entries.map { ($0.moment.instant, $0.liveCommand) })
            notes += [isolationNote, idleClientsNote].compactMap(\.self)
        }
        return notes
    }

    /// A warning before the run is repeated, for the first cause that applies; nil if none does.
    ///
    /// 1. The protocol file or the simulation may have changed since the session was saved:
    ///    `mine.py has changed since this run was saved, so the run may differ`.
    /// 2. An earlier release seems to have printed the `--do` line, so the run imitates it:
    ///    `memberlist as in 0.6.0; for today's, begin '--do' with version=0.15.0`.
    /// 3. The session is from a version of the simulation engine that gives other events.
    package var replayWarning: String? {
        if let changeWarning { return changeWarning }
        if let model = assumedLegacyModel {
            return "\(model.title); for today's, begin '--do' with "
                + "\(SessionLine.versionPrefix)\(ReleaseNumber.current)"
        }
        return engine.replayWarning
    }

    /// The session to run instead of this one, once its commands have failed to reproduce its
    /// result; nil if this release has saved it.
    ///
    /// It has the same commands at the same times. It has no digest, and it does not place its
    /// commands by the saved counts of events, which belong to the run of the other release.
    var approximateReplay: Session? {
        guard let storedResult else { return nil }

        let entriesByTime = entries.map {
            RunHistory.Entry(moment: $0.moment.byTimeOnly, command: $0.liveCommand)
        }
        var session = Session(
            scenario: scenario, entries: entriesByTime, end: end?.byTimeOnly, engine: engine)
        session.changeWarning = storedResult.mismatchNotice
        session.scriptAsTyped = scriptAsTyped
        session.isFinished = isFinished
        session.hasPermanentFaults = hasPermanentFaults
        session.challenge = challenge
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
        session.changeWarning = notice
        session.storedResult = nil
        return session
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
