/// Stepping back in a history to the latest event of some kind, such as the arrival of a message.
///
/// A run cannot go backwards, and the history has no list of its events. It has *checkpoints*,
/// stored states from which the run can be replayed. A step back therefore replays the past to find
/// the *moment* of the event (its time and its count of events), and then goes to that moment.
extension RunHistory {
    /// Goes back to the latest milestone before the moment shown. Returns false and changes nothing
    /// if there is none at `limit` or later. For the milestone `.event`, the start of the run
    /// counts as the milestone before the first event.
    ///
    /// The search runs forward from checkpoints, so it may also find a milestone shortly before
    /// `limit`.
    public mutating func stepBack(
        to milestone: WatchedRun.Milestone, since limit: Instant
    ) -> Bool {
        stepBack(toLatest: .milestone(milestone), since: limit)
    }

    /// Goes back to the latest moment at which a node has learned a value. Returns false and
    /// changes nothing if there is none at `limit` or later.
    package mutating func stepBackToLearnedValue(since limit: Instant) -> Bool {
        stepBack(toLatest: .learnedValue, since: limit)
    }

    /// A kind of event at which a step back ends.
    private enum Stop {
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

    /// Goes back to the latest `stop`. Returns false and changes nothing if it finds none.
    private mutating func stepBack(toLatest stop: Stop, since limit: Instant) -> Bool {
        let original = self

        guard let moment = findLatest(stop, since: limit) else {
            self = original
            return false
        }
        revisit(to: moment)
        return true
    }

    /// Returns the moment to which `stepBack` leads, and leaves `run` wherever the search ended.
    ///
    /// The search replays the segments between checkpoints, newest first, until one has a stop:
    ///
    ///     ●──── third ────▶●──── second ────▶●── first ──▶ moment shown
    private mutating func findLatest(_ stop: Stop, since limit: Instant) -> WatchedRun.Moment? {
        let shown = run.moment
        var segmentEnd = shown
        while segmentEnd > beginning {
            guard segmentEnd.instant >= limit else { return nil }
            restoreLastCheckpoint { $0.run.moment < segmentEnd }
            let segmentStart = run.moment
            if let found = replay(to: segmentEnd, findingLast: stop, before: shown) { return found }
            segmentEnd = segmentStart
        }

        // From the first event, a step back leads to the start.
        return stop.isAnyEvent ? .start : nil
    }

    /// Replays up to `segmentEnd`, and returns the last `stop` on the way. A stop at `shown` itself
    /// does not count, because going there would be no step back.
    private mutating func replay(
        to segmentEnd: WatchedRun.Moment, findingLast stop: Stop, before shown: WatchedRun.Moment
    ) -> WatchedRun.Moment? {
        let stopsAtAnyEvent = stop.isAnyEvent
        var lastStop: WatchedRun.Moment?
        var count = stop.count(in: run)
        while run.moment < segmentEnd {
            let before = run.moment
            guard stepOnce(until: segmentEnd.instant), run.moment < shown else { break }
            // `stepOnce` may have repeated a command of the user without advancing the moment. That
            // gives no new moment to go back to.
            guard run.moment > before else { continue }
            if stopsAtAnyEvent || stop.count(in: run) != count {
                count = stop.count(in: run)
                lastStop = run.moment
            }
        }
        return lastStop
    }
}
