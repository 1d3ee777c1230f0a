import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change: its `Demonstration`.
///
/// Usually that is the first value that began after the change. A later broadcast by the user takes
/// its place. If the demonstration has a `readingTime`, playback pauses for that long once the
/// value has spread, so that the user can read the map.
extension ChangeDetector {
    /// Returns the value that shows the `change` of the latest command, or that the user has
    /// broadcast since; nil if there is none.
    func demonstration(of change: LatestChange?) -> Demonstration? {
        guard state.mode.traits.demonstratesCommands else { return nil }

        var shown: Demonstration?
        if let change {
            shown = demonstrationByKind(of: change)
        } else {
            shown = latestBroadcast ?? openingDemonstration
        }

        // Other work, such as detecting failures, goes on after a value has stopped. So playback
        // must neither pause for the value, nor fast-forward to its repair.
        if hasOtherWork {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        return shown
    }

    /// Returns the demonstration for each kind of change; nil if a healing has no value to repair,
    /// and the user has broadcast none.
    private func demonstrationByKind(of change: LatestChange) -> Demonstration? {
        let start = change.id.start

        switch change.kind {
        case .topology(let topologies):
            var shown = latestBroadcast ?? firstValue(since: start, from: topologies.origin)

            // Playback pauses for a wholly new topology, but not for an edit such as an added link.
            let beganWithChange = shown.start == start
            if beganWithChange, change.difference.replacesTopology {
                shown.readingTime = Demonstration.floodReadingTime
            }
            return shown

        case .partition:
            guard var shown = latestBroadcast else { return firstValue(since: start, from: nil) }

            // Playback pauses for a broadcast that came with the partition. That value has filled
            // its side of the partition once it stops spreading.
            let beganWithChange = shown.start == start
            if beganWithChange {
                shown.readingTime = Demonstration.partitionReadingTime
                shown.hasFilledItsSide = shown.value.map(hasStoppedSpreading) ?? false
            }
            return shown

        case .healing(let healing):
            if let broadcast = latestBroadcast { return broadcast }
            guard let value = healing.value else { return nil }
            return repairDemonstration(of: healing, with: value, at: start)

        case .batching, .settings:
            return latestBroadcast ?? firstValue(since: start, from: nil)
        }
    }

    /// Returns the demonstration of the first value since `start`, from `origin` unless it is nil.
    private func firstValue(since start: Instant, from origin: NodeID?) -> Demonstration {
        Demonstration(start: start, value: values(since: start, from: origin).first)
    }

    private func hasStoppedSpreading(_ value: ValueID) -> Bool {
        run.backlog(of: value.index..<value.index + 1, in: snapshot).spreadingCount == 0
    }

    // MARK: The repair after a healing

    /// Returns the demonstration of the repair after a healing, which follows `value`.
    ///
    /// The repair lasts while *old* values, from before the healing, are under way. If the clients
    /// send one value at a time, it also waits until the *later* values are complete, and then for
    /// a `margin` in which their redundant copies arrive:
    ///
    ///     ────┬─────────────┬───────────────────┬─────────────────┬────▶ simulated time
    ///       start       repairEnd           agreement    agreement + margin
    ///      (healed)    (old values        (later values   (`isBeingRepaired`
    ///                   are complete)      are complete)   ends)
    private func repairDemonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime)

        let oldValues = healing.pending.incomplete
        guard oldValues.isEmpty else {
            shown.isBeingRepaired = oldValues.contains(where: \.state.isUnderWay)
            return shown
        }

        // The old values are complete. The repair is over, unless there is a `settlingTime`, which
        // exists only if the clients send one value at a time.
        guard let repairEnd = healing.latestCompletion, let margin = snapshot.settlingTime else {
            return shown
        }

        if let agreement = agreementTime(healedAt: start, repairEnd: repairEnd, margin: margin) {
            shown.agreement = agreement
            shown.isBeingRepaired = snapshot.now <= agreement + margin
        } else {
            shown.isBeingRepaired = true
        }
        return shown
    }

    /// Returns the time of the last arrival of the values that began between `start` and
    /// `repairEnd + margin`, but at least `repairEnd`. Returns nil while one of them is under way.
    private func agreementTime(healedAt start: Instant, repairEnd: Instant, margin: TimeSpan)
        -> Instant?
    {
        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= repairEnd + margin
        }.map(\.value)
        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            return nil
        }

        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        return lastArrivals.reduce(repairEnd, max)
    }

    // MARK: Broadcasts

    /// The demonstration of the run's first value; nil unless that value starts in the corner of a
    /// grid, plays in slow motion, and no other command has followed.
    ///
    /// Playback pauses on the finished flood, because the next topology will be compared with it.
    /// The value starts in the corner, so the control run of that comparison is the flood that the
    /// user has just watched.
    private var openingDemonstration: Demonstration? {
        let scenario = run.scenario
        let isSlowMotion = !state.clock.speed.isAtLeastRealTime
        guard commands.count == 1, isSlowMotion else { return nil }

        // The `openingBroadcast` differs from the usual `firstBroadcast` only in a grid, where it
        // is moved to the corner.
        let opensInCorner = scenario.openingBroadcast != scenario.firstBroadcast
        guard opensInCorner, commands.first?.liveCommand == scenario.openingBroadcast else {
            return nil
        }
        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The value of the user's latest broadcast; nil if there was none since the change. The
    /// broadcasts that the dashboard adds to a user's command count as the user's.
    private var latestBroadcast: Demonstration? {
        let commandsSinceChange = commands.dropFirst(survey.latest.commandCount)
        for entry in commandsSinceChange.reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant

            // While the clock is paused, the user can repeat a broadcast at the same instant. After
            // three such commands, `entry` is the third, and so its value is the node's third.
            let repeatCount = commands.count {
                $0.moment.instant == start && $0.liveCommand == entry.liveCommand
            }
            let value = values(since: start, from: origin).dropFirst(repeatCount - 1).first
            return Demonstration(start: start, origin: origin, value: value)
        }
        return nil
    }

    /// Returns the values that began from `start` on: at `origin`, or at any node if that is nil.
    ///
    /// The snapshot has only the most recent values. If they do not reach back to `start`, the
    /// first wanted value may be missing, and so the result is empty.
    private func values(since start: Instant, from origin: NodeID?) -> [ValueID] {
        guard let oldest = snapshot.recentValues.first else { return [] }
        let hasAllValuesOfRun = oldest.value.index == 0
        let reachesBackToStart = hasAllValuesOfRun || oldest.acceptedAt < start
        guard reachesBackToStart else { return [] }

        return snapshot.recentValues.filter { spread in
            spread.acceptedAt >= start && (origin == nil || spread.origin == origin)
        }.map(\.value)
    }
}
