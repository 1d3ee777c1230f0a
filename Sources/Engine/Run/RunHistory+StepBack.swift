/// Stepping back to the latest event of some kind. A run cannot go backwards, so a step back
/// replays the past to find the moment of the event, and then goes to that moment.
extension RunHistory {
    /// Goes back to the latest event of the kind `milestone`.
    ///
    /// The search goes back as far as the last checkpoint before `limit`. If it finds no such
    /// event, the method returns false and changes nothing.
    package mutating func stepBack(
        to milestone: WatchedRun.Milestone, since limit: Instant
    ) -> Bool {
        stepBack(toLatest: .milestone(milestone), since: limit)
    }

    /// Goes back to the latest event at which a node has learned a value. `limit` and the result
    /// are as in `stepBack(to:since:)`.
    package mutating func stepBackToLearnedValue(since limit: Instant) -> Bool {
        stepBack(toLatest: .learnedValue, since: limit)
    }

    private enum EventKind {
        case milestone(WatchedRun.Milestone)
        case learnedValue

        var isAnyEvent: Bool {
            if case .milestone(.event) = self { true } else { false }
        }

        /// Returns a counter of `run` that changes with each event of this kind.
        func count(in run: WatchedRun) -> Int {
            switch self {
            case .milestone(let milestone): run.count(of: milestone)
            case .learnedValue: run.learnedCount
            }
        }
    }

    private mutating func stepBack(toLatest kind: EventKind, since limit: Instant) -> Bool {
        // The search itself moves `run`, the state that is shown, so a failure must be undone.
        let original = self
        guard let moment = findLatest(kind, since: limit) else {
            self = original
            return false
        }
        revisit(to: moment)
        return true
    }

    /// Returns the moment of the latest event of `kind` before the moment shown; nil if it finds
    /// none. It replays the segments between checkpoints, newest first, until one has a match:
    ///
    ///     ●──── third ────▶●──── second ────▶●── first ──▶ moment shown
    private mutating func findLatest(
        _ kind: EventKind, since limit: Instant
    ) -> WatchedRun.Moment? {
        let shown = run.moment
        var segmentEnd = shown

        while segmentEnd > beginning {
            guard segmentEnd.instant >= limit else { return nil }
            restoreLastCheckpoint { $0.run.moment < segmentEnd }
            leaveNearbyCheckpoints(before: segmentEnd.instant)
            // The segment must begin at a checkpoint, and the last state may not have been kept.
            restoreLastCheckpoint { $0.run.moment < segmentEnd }
            let segmentStart = run.moment
            if let found = replay(to: segmentEnd, findingLast: kind, before: shown) { return found }
            segmentEnd = segmentStart
        }

        // The history has no earlier event of this kind. A user who steps back event by event
        // should still arrive at the start of the run.
        return kind.isAnyEvent ? .start : nil
    }

    /// Replays up to `segmentEnd`, and returns the moment of the last event of `kind` on the way.
    /// An event at `shown` itself does not count, because going there would be no step back.
    private mutating func replay(
        to segmentEnd: WatchedRun.Moment, findingLast kind: EventKind,
        before shown: WatchedRun.Moment
    ) -> WatchedRun.Moment? {
        let matchesAnyEvent = kind.isAnyEvent
        var lastMatch: WatchedRun.Moment?
        var count = kind.count(in: run)
        while run.moment < segmentEnd {
            let before = run.moment
            guard stepOnce(until: segmentEnd.instant), run.moment < shown else { break }
            // A replay also repeats the user's commands. Such a step may leave the moment as it
            // was, and then gives no new moment to go back to.
            guard run.moment > before else { continue }
            if matchesAnyEvent || kind.count(in: run) != count {
                count = kind.count(in: run)
                lastMatch = run.moment
            }
        }
        return lastMatch
    }
}
