import Engine
import Formats

extension Session {
    /// Replays the session up to its end or, if it has none, to the end of its scenario.
    ///
    /// It calls `shouldContinue` regularly with the simulated time, and stops if that returns
    /// false.
    func repeated(while shouldContinue: (Instant) -> Bool) -> RunHistory {
        var history = RunHistory(scenario)
        func advance(to instant: Instant) -> Bool {
            while history.run.now < instant, history.run.phase != .finished {
                guard shouldContinue(history.run.now) else { return false }
                history.advance(to: min(instant, history.run.now + .milliseconds(100)))
            }
            return true
        }
        for entry in entries {
            guard advance(to: entry.moment.instant) else { return history }
            history.apply(entry.liveCommand)
        }
        guard let end else {
            _ = advance(to: .distantFuture)
            return history
        }
        // The session may have ended between two events of its last instant.
        if advance(to: end.instant - .microseconds(1)) { history.advance(to: end) }
        return history
    }

    /// Prints a warning if the protocol file has led to another `digest` than in the version that
    /// saved the session. An interrupted run is not compared.
    func announceDifference(from digest: UInt64?, replacing line: ProgressLine) {
        guard !ProgressLine.isInterrupted, let remark = digest.flatMap(remark(onDigest:)) else {
            return
        }
        line.clear()
        Scenario.announce([remark])
    }
}
