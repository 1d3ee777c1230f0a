import Engine

extension RaceCourse {
    /// One value of a race, and its spread through all clusters. A *side* is a cluster's index.
    ///
    /// The value has one `Run` in each cluster. A run has *finished* if all live nodes have the
    /// value. It has *stopped* if some lack the value, and it is no longer on its way to them.
    ///
    /// A fault *interrupts* a heat if it changes the conditions while the value is spreading. The
    /// heat then does not count, and its origin gets another turn.
    ///
    ///     the heat                      ├──────────────┤
    ///     a fault that begins in it            ├──────────────┤    interrupts at its start
    ///     a fault that ends in it   ├──────────┤                   interrupts at its end
    ///     a fault that outlasts it  ├─────────────────────────┤    does not interrupt
    struct Heat: Hashable {
        let value: ValueID
        let origin: NodeID
        let start: Instant
        /// Entry i is the spread through cluster i.
        private(set) var runs: [Run]
        /// The time at which a fault interrupted the heat; nil if none has.
        private var interruption: Instant?

        /// Creates a heat that is not measured yet, with the origin and the start of `path`.
        init(of value: ValueID, along path: ValueArrivals, clusterCount: Int) {
            self.value = value
            origin = path.origin
            start = path.acceptedAt
            runs = Array(repeating: Run(), count: clusterCount)
        }

        var isFinishedInAllClusters: Bool { runs.allSatisfy(\.isFinished) }

        var isInterrupted: Bool { interruption != nil }

        /// True if the heat counts: every run has finished or stopped, without an interruption.
        var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.isFinished || $0.hasStopped } }

        /// The time of the latest arrival in any cluster.
        var latestArrivalTime: Instant {
            start + runs.map(\.timeToLatestArrival).reduce(.zero, max)
        }

        /// Returns true if the heat must be measured again: some run has not finished, or the
        /// latest arrival is not yet in the past, as after a rewind.
        func mayChange(at now: Instant) -> Bool {
            !isFinishedInAllClusters || latestArrivalTime >= now
        }
    }
}

// MARK: Following the clusters

extension RaceCourse.Heat {
    /// The later events of the race that limit which faults can interrupt a heat. Each is
    /// `distantFuture` until it has happened.
    struct Horizon {
        let nextHeatStart: Instant
        /// The end of the heat's lap, the series of heats in which each node is the origin once.
        let lapEnd: Instant
    }

    /// Measures the runs again, and looks for an interruption by one of the `faults`. `arrivals`
    /// returns the path of a value on one side.
    mutating func update(
        from clusters: [ClusterSnapshot], faults: [FaultLog.Period], within horizon: Horizon,
        _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        let wasScored = isScored
        measureRuns(in: clusters, arrivals)

        // The log of faults forgets old faults, so a known interruption might not be found again.
        // Keep it, unless a rewind has gone back to before it.
        if let interruption, interruption <= clusters[0].now { return }

        interruption = faults.compactMap { fault in
            fault.start > start
                ? interruptionTime(byStartOf: fault, within: horizon, wasScored: wasScored)
                : interruptionTime(byEndOf: fault, within: horizon)
        }.min()
    }

    /// Updates the run in each cluster that knows the arrivals of the value.
    private mutating func measureRuns(
        in clusters: [ClusterSnapshot], _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        for side in clusters.indices {
            guard let path = arrivals(side, value) else { continue }
            var run = RaceCourse.Run.measure(
                value, along: path, in: clusters[side], previous: runs[side])
            if run.isFinished, let length = clusters.commonRoundLength {
                let finish = path.acceptedAt + run.timeToLatestArrival
                run.roundCount = path.round(at: finish, length: length)
            }
            runs[side] = run
        }
    }

    /// Returns the start of a fault that began after the heat's start; nil if it is too late to
    /// interrupt. `wasScored` is true if an earlier update has scored the heat.
    private func interruptionTime(
        byStartOf fault: FaultLog.Period, within horizon: Horizon, wasScored: Bool
    ) -> Instant? {
        // A new fault cannot take a result away.
        guard !wasScored, isDuringHeat(fault.start, within: horizon) else { return nil }

        // A jump in time can skip the update that would have scored the heat. So a fault is also
        // too late once the value has had its latest arrival and the next heat has started.
        let isTooLate = fault.start >= max(latestArrivalTime, horizon.nextHeatStart)
        return isTooLate ? nil : fault.start
    }

    /// Returns the end of a fault that had begun by the heat's start; nil unless it ended during
    /// the heat. This can interrupt even a scored heat, because a stopped value may then go on.
    private func interruptionTime(byEndOf fault: FaultLog.Period, within horizon: Horizon)
        -> Instant?
    {
        isDuringHeat(fault.end, within: horizon) ? fault.end : nil
    }

    /// Returns true if `time` lies in the heat. A heat ends with its latest arrival if all runs
    /// have finished, and at the latest with its lap.
    private func isDuringHeat(_ time: Instant, within horizon: Horizon) -> Bool {
        guard start < time, time < horizon.lapEnd else { return false }
        return !isFinishedInAllClusters || time <= latestArrivalTime
    }
}

// MARK: The result

extension RaceCourse.Heat {
    /// Returns the clusters that were first, within the margin of a tie; empty if that is not
    /// decided yet, or if the heat was interrupted.
    func leaders(at now: Instant) -> [Int] {
        // A run has a `time` only once it has finished.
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
