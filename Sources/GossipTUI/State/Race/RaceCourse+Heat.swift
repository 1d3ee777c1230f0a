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
        var isFinishedInAllClusters: Bool { runs.allSatisfy(\.isFinished) }

        /// True if a fault began or ended while the value spread. The result would then depend on
        /// the timing of the fault, so the heat is not counted, and its origin gets another turn.
        var isInterrupted: Bool { interruption != nil }

        /// True if the value has finished or stopped in every cluster, without an interruption.
        var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.isFinished || $0.hasStopped } }

        /// The time of the latest arrival in any cluster.
        var latestArrivalTime: Instant {
            start + runs.map(\.timeToLatestArrival).reduce(.zero, max)
        }

        /// Returns true if the heat must be measured again: it is not over, or its latest arrival
        /// is not yet in the past, as after a rewind.
        func mayChange(at now: Instant) -> Bool {
            !isFinishedInAllClusters || latestArrivalTime >= now
        }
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
/// A fault is judged by one moment: by its start if it begins after the heat's start, and otherwise
/// by its end. That moment interrupts the heat if it comes early enough:
///
///     the heat      a fault's start counts          an older fault's end counts
///     is over       until the latest arrival        until the latest arrival
///     is not over   until the heat is scored, or    until the lap ends
///                   the race has *moved on*
///
/// The race has moved on once the next heat has started and this value has had its latest arrival.
/// A *lap* is a series of heats in which each running node is the origin once. Nothing counts after
/// the heat's lap.
///
/// An older fault's end counts for so long because that fault, a partition say, may be what has
/// stopped the value. The value can then go on much later.
extension RaceCourse.Heat {
    /// The later events of the race that limit which faults can interrupt a heat. Each is
    /// `distantFuture` until it has happened.
    struct Horizon {
        let nextHeatStart: Instant
        /// The end of the heat's lap.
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

        // Once an earlier update has scored the heat, a new fault cannot take the result away. The
        // end of an older fault still can, because it may let a stopped value go on.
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
            if run.isFinished, let length = clusters.commonRoundLength {
                let finish = path.acceptedAt + run.timeToLatestArrival
                run.roundCount = path.round(at: finish, length: length)
            }
            runs[side] = run
        }
    }

    /// Returns the times at which faults began during the heat, and before the race moved on.
    ///
    /// A seek can skip the updates that would have scored the heat. Say the value stops at 1 s, the
    /// next heat starts at 3 s, and a fault begins at 9 s. After a seek from 0.5 s to 10 s,
    /// `wasAlreadyScored` is false, and only the limit of 3 s keeps that fault from counting.
    private func interruptingStarts(
        of faults: [FaultLog.Period], within horizon: Horizon
    ) -> [Instant] {
        let movedOnAt = max(latestArrivalTime, horizon.nextHeatStart)
        let startsDuringHeat = faults.map(\.start).filter { isDuringHeat(at: $0, within: horizon) }
        return startsDuringHeat.filter { $0 < movedOnAt }
    }

    /// Returns the times during the heat at which older faults ended: those that had begun by the
    /// heat's start. Later faults are judged by their starts alone.
    private func interruptingEnds(
        of faults: [FaultLog.Period], within horizon: Horizon
    ) -> [Instant] {
        let faultsAtStart = faults.filter { $0.start <= start }
        return faultsAtStart.map(\.end).filter { isDuringHeat(at: $0, within: horizon) }
    }

    /// Returns true if `time` lies after the heat's start and within its lap. If the heat is over,
    /// `time` must also be no later than its latest arrival.
    private func isDuringHeat(at time: Instant, within horizon: Horizon) -> Bool {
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
