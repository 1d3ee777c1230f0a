import Engine

extension RaceCourse {
    /// One value of a race, and its spread through all clusters. A *side* is a cluster's index.
    ///
    /// The value has one `Run` in each cluster. Two words describe a run, and two the whole heat:
    ///
    ///     a run has finished   all live nodes have the value
    ///     a run has stopped    some lack it, and it is no longer on its way to them
    ///     the heat is over     every run has finished
    ///     the heat is scored   every run has finished or stopped, and no fault has interrupted it
    struct Heat: Hashable {
        let value: ValueID
        let origin: NodeID
        let start: Instant
        /// Entry i is the spread through cluster i.
        private(set) var runs: [Run]
        /// The time at which a fault began or ended while the value spread; nil if none did.
        private var interruption: Instant?

        /// Creates a heat that is not measured yet, with the origin and the start of `path`.
        init(of value: ValueID, along path: ValueArrivals, clusterCount: Int) {
            self.value = value
            origin = path.origin
            start = path.acceptedAt
            runs = Array(repeating: Run(), count: clusterCount)
        }

        /// True if the value has finished in every cluster. A heat with a stopped run is not over,
        /// because the value may go on when a fault ends.
        var isOver: Bool { runs.allSatisfy(\.isFinished) }

        /// True if a fault began or ended while the value spread. The result would then depend on
        /// the timing of the fault, so the heat is not counted, and its origin gets another turn.
        var isInterrupted: Bool { interruption != nil }

        /// True if the value has finished or stopped in every cluster, without an interruption.
        var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.isFinished || $0.hasStopped } }

        /// The time of the latest arrival in any cluster.
        var latest: Instant { start + runs.map(\.timeToLatestArrival).reduce(.zero, max) }

        /// Returns true if the heat must be measured again: it is not over, or its latest arrival
        /// is not yet in the past, as after a rewind.
        func mayChange(at now: Instant) -> Bool { !isOver || latest >= now }
    }
}

// MARK: Following the clusters

/// A fault *interrupts* a heat if it changes the conditions while the value is spreading:
///
///     the heat                      ├──────────────┤
///     a fault that begins in it            ├──────────────┤    interrupts at its start
///     a fault that ends in it   ├──────────┤                   interrupts at its end
///     a fault that outlasts it  ├─────────────────────────┤    does not interrupt
///
/// If the heat is over, its bar ends with its latest arrival. Otherwise the value may yet go on,
/// for example when a partition heals, and the bar extends to the end of the lap.
extension RaceCourse.Heat {
    /// The later events of the race that limit which faults can interrupt a heat. Each is
    /// `distantFuture` until it has happened.
    struct Horizon {
        let nextHeatStart: Instant
        /// The end of the heat's *lap*, in which each running node is the origin once.
        let lapEnd: Instant
    }

    /// Measures the runs again, and looks for an interruption by one of the `faults`. `arrivals`
    /// returns the path of a value on one side.
    mutating func update(
        from clusters: [ClusterSnapshot], faults: [FaultLog.Period], within horizon: Horizon,
        _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        let wasAlreadyScored = isScored
        measureRuns(in: clusters, arrivals)

        // The log of faults forgets old faults, so a known interruption might not be found again.
        // Keep it, unless a rewind has gone back to before it.
        if let interruption, interruption <= clusters[0].now { return }

        // Once a heat is scored, a fault that begins cannot take its result away. The end of an old
        // fault still can, because it may let a stopped value go on.
        let byNewFault = wasAlreadyScored ? [] : interruptingStarts(of: faults, within: horizon)
        let byEndOfFault = interruptingEnds(of: faults, within: horizon)
        interruption = (byNewFault + byEndOfFault).min()
    }

    /// Updates the run in each cluster that knows the arrivals of the value.
    private mutating func measureRuns(
        in clusters: [ClusterSnapshot], _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        for side in clusters.indices {
            guard let path = arrivals(side, value) else { continue }
            var run = RaceCourse.Run.measure(
                value, along: path, in: clusters[side], previous: runs[side])
            if run.isFinished, let length = clusters.commonRound {
                let finish = path.acceptedAt + run.timeToLatestArrival
                run.roundCount = path.round(at: finish, length: length)
            }
            runs[side] = run
        }
    }

    /// Returns the times at which faults began during the heat, and before the race moved on.
    ///
    /// After a seek, a single update may cover a long time. It can then find a stopped heat that is
    /// not scored yet, together with faults from much later in the lap. Those must not count.
    private func interruptingStarts(
        of faults: [FaultLog.Period], within horizon: Horizon
    ) -> [Instant] {
        // The race has moved on after both this value's latest arrival and the next heat's start.
        let movedOnAt = max(latest, horizon.nextHeatStart)
        let startsDuringHeat = faults.map(\.start).filter { isDuringHeat(at: $0, within: horizon) }
        return startsDuringHeat.filter { $0 < movedOnAt }
    }

    /// Returns the times during the heat at which faults ended that had begun by its start.
    private func interruptingEnds(
        of faults: [FaultLog.Period], within horizon: Horizon
    ) -> [Instant] {
        let faultsAtStart = faults.filter { $0.start <= start }
        return faultsAtStart.map(\.end).filter { isDuringHeat(at: $0, within: horizon) }
    }

    /// Returns true if `time` lies within the heat's bar in the diagram above.
    private func isDuringHeat(at time: Instant, within horizon: Horizon) -> Bool {
        guard start < time, time < horizon.lapEnd else { return false }
        return !isOver || time <= latest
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
