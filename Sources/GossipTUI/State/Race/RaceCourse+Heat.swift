import Engine

extension RaceCourse {
    /// One value of a race, and its `Run` through each cluster.
    ///
    /// Once every run has finished or stopped, the heat is *scored*: it counts in the results. But
    /// a fault that changes the conditions during the heat *interrupts* it. The heat then does not
    /// count, and its origin gets another turn. `interruptionTime` has the rules.
    struct Heat: Hashable {
        let value: ValueID
        let origin: NodeID
        let start: Instant
        /// Entry i is the spread through cluster i.
        private(set) var runs: [Run]
        /// The time at which a fault interrupted the heat; nil if none has.
        private var interruption: Instant?

        /// Creates a heat that is not measured yet, with the origin and the start of `arrivals`.
        init(of value: ValueID, along arrivals: ValueArrivals, runs: [Run]) {
            self.value = value
            origin = arrivals.origin
            start = arrivals.acceptedAt
            self.runs = runs
        }

        var isFinishedInAllClusters: Bool { runs.allSatisfy(\.isFinished) }

        var isInterrupted: Bool { interruption != nil }

        var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.isFinished || $0.hasStopped } }

        /// The time of the latest arrival in any cluster.
        var latestArrivalTime: Instant {
            start + runs.map(\.timeToLatestArrival).reduce(.zero, max)
        }

        /// Returns true if the heat must be measured again: some run has not finished, or the
        /// latest arrival is not in the past. The measurements survive a rewind, so they can lie
        /// ahead of `now`.
        func mayChange(at now: Instant) -> Bool {
            !isFinishedInAllClusters || latestArrivalTime >= now
        }
    }
}

// MARK: Following the clusters

extension RaceCourse.Heat {
    /// The times at which the race went on after a heat. Each is `distantFuture` until then.
    struct LaterEvents {
        let nextHeatStart: Instant
        let lapEnd: Instant
    }

    /// Measures the runs again, and looks for an interruption by one of the `faults`.
    mutating func update(
        from clusters: [ClusterSnapshot], faults: [FaultLog.Period], _ later: LaterEvents,
        _ arrivalsOnSide: (_ side: Int, _ value: ValueID) -> ValueArrivals?
    ) {
        let wasScored = isScored
        measureRuns(in: clusters, arrivalsOnSide)

        // The log of faults forgets old faults, so a known interruption might not be found again.
        // Keep it, unless a rewind has gone back to before it.
        if let interruption, interruption <= clusters[0].now { return }

        interruption = faults.compactMap { interruptionTime(by: $0, later, wasScored: wasScored) }
            .min()
    }

    private mutating func measureRuns(
        in clusters: [ClusterSnapshot],
        _ arrivalsOnSide: (_ side: Int, _ value: ValueID) -> ValueArrivals?
    ) {
        for side in clusters.indices {
            guard let arrivals = arrivalsOnSide(side, value) else { continue }
            var run = RaceCourse.Run.measure(
                value, along: arrivals, in: clusters[side], previous: runs[side])
            if run.isFinished, let length = clusters.commonRoundLength {
                let finish = arrivals.acceptedAt + run.timeToLatestArrival
                run.roundCount = arrivals.round(at: finish, length: length)
            }
            runs[side] = run
        }
    }

    // MARK: Interruptions

    /// Returns the time at which `fault` interrupts the heat; nil if it does not.
    ///
    ///     the heat                           ├──────────────┤
    ///     an old fault that ends in it    ├─────────┤                   interrupts at its end
    ///     an old fault that outlasts it   ├────────────────────────┤    does not interrupt
    ///     a new fault, which begins in it           ├──────────────┤    interrupts at its start,
    ///                                                                   unless there was a result
    ///
    /// - Parameter wasScored: True if an earlier update has scored the heat.
    private func interruptionTime(by fault: FaultLog.Period, _ later: LaterEvents, wasScored: Bool)
        -> Instant?
    {
        let isOldFault = fault.start <= start
        if isOldFault {
            // This applies even to a scored heat: the end of the fault may let a stopped value go
            // on, so that the score no longer holds.
            return isDuringHeat(fault.end, later) ? fault.end : nil
        }

        // A new fault cannot have influenced a result that was there before it.
        let hadResult = wasScored || hadRaceMovedOn(by: fault.start, later)
        if hadResult { return nil }
        return isDuringHeat(fault.start, later) ? fault.start : nil
    }

    /// Returns true if `time` lies in the heat. If all runs have finished, the heat ends with the
    /// latest arrival. Otherwise it lasts to the end of its lap, because even a stopped value may
    /// go on.
    private func isDuringHeat(_ time: Instant, _ later: LaterEvents) -> Bool {
        guard start < time, time < later.lapEnd else { return false }
        if isFinishedInAllClusters { return time <= latestArrivalTime }
        return true
    }

    /// Returns true if, by `time`, the value had made its last arrival and the next heat had begun.
    ///
    /// The race itself begins the next heat only once a value has finished or stopped. So this heat
    /// is taken to have had a result by then, even if no update has scored it, as after a skip.
    private func hadRaceMovedOn(by time: Instant, _ later: LaterEvents) -> Bool {
        latestArrivalTime <= time && later.nextHeatStart <= time
    }
}

// MARK: The result

extension RaceCourse.Heat {
    /// Returns the clusters that were first, within the margin of a tie; empty if that is not
    /// decided yet, or if the heat was interrupted.
    func leaders(at now: Instant) -> [Int] {
        guard !isInterrupted, let best = runs.compactMap(\.time).min() else { return [] }

        // A cluster that has not finished will need at least the time that has passed so far.
        let candidates = runs.indices.filter { side in
            guard !runs[side].hasStopped else { return false }
            let timeSoFar = max(now - start, runs[side].timeToLatestArrival)
            let time = runs[side].time ?? timeSoFar
            return time <= best || RaceCourse.areTied(time, best)
        }

        // The result is not decided while an unfinished cluster may still tie.
        let isDecided = candidates.allSatisfy { runs[$0].isFinished }
        return isDecided ? candidates : []
    }

    /// Returns the result; nil if the heat has no `leaders`.
    func outcome(at now: Instant) -> RaceCourse.Outcome? {
        let leaders = leaders(at: now)
        guard let leader = leaders.first else { return nil }
        return leaders.count > 1 ? .tie : .first(leader)
    }
}
