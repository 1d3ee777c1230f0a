import Engine
import Formats

/// *Replaying*: repeating the runs on the screen after the user has saved a new version of a
/// protocol file, which is a protocol written in Python.
///
/// The screen returns to the moment that it showed, unless a mistake in a file stops a run earlier.
extension Clusters {
    /// Repeats runs with new versions of their protocol files, and returns to the same moment, or
    /// to an earlier failure. Ends early if `isCancelled` returns true.
    ///
    /// `files` has an entry for each cluster, in the order of `all`. A cluster is not repeated if
    /// its entry is nil, or is the version that it already runs.
    mutating func replay(with files: [ProtocolFile?], unless isCancelled: () -> Bool) {
        // If a failure has kept the previous replay from its moment, aim for that moment again.
        var target = now
        if protocolFailure != nil, let unreachedMoment { target = max(target, unreachedMoment) }

        let failureTimes = replayEach(with: files, unless: isCancelled)
        guard !isCancelled() else { return }

        if let failureTime = failureTimes.min(), failureTime < target {
            seek(to: failureTime)
            unreachedMoment = target
        } else {
            seek(to: target)
            unreachedMoment = nil
        }
        loadTest = nil
        discardReplacedRunsInRace()
    }

    /// Repeats each run that has a new version in `files`. Returns the times of their failures.
    private mutating func replayEach(with files: [ProtocolFile?], unless isCancelled: () -> Bool)
        -> [Instant]
    {
        var failureTimes: [Instant] = []
        var remainingFiles = files[...]
        changeAll { run in
            guard let entry = remainingFiles.popFirst() else { return }
            guard let file = entry, file != run.protocolFile else { return }

            run.replay(with: file, unless: isCancelled)
            if run.protocolFailure != nil { failureTimes.append(run.now) }
        }
        return failureTimes
    }
}
