import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change: its `Demonstration`.
///
/// Usually that is the first value that began after the change. A later broadcast by the user takes
/// its place. If the demonstration has a `readingTime`, playback pauses for that long once its
/// picture is finished.
extension ChangeDetector {
    /// Returns the value that shows the `change` of the latest command, or that the user has
    /// broadcast since; nil if there is none.
    func demonstration(of change: LatestChange?) -> Demonstration? {
        guard state.mode.traits.demonstratesCommands else { return nil }
        var shown = if let change { value(showing: change) } else { latestBroadcast ?? opening }

        // A protocol with its own result works on after a value has stopped, so playback must
        // neither pause nor fast-forward for the value.
        if hasOwnResult {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        return shown
    }

    /// Returns the demonstration for each kind of change; nil if a healing has no value to repair,
    /// and the user has broadcast none.
    private func value(showing change: LatestChange) -> Demonstration? {
        let start = change.id.start

        switch change.kind {
        case .topology(let topologies):
            var shown = latestBroadcast ?? firstValue(since: start, from: topologies.origin)
            let beganWithChange = shown.start == start
            if beganWithChange, change.difference.replacesTopology {
                shown.readingTime = Demonstration.floodReadingTime
            }
            return shown

        case .healing(let healing):
            if let broadcast = latestBroadcast { return broadcast }
            guard let value = healing.value else { return nil }
            return demonstration(of: healing, with: value, at: start)

        case .partition, .batching, .settings:
            var shown = latestBroadcast ?? firstValue(since: start, from: nil)
            // A client's value has no `origin`, so this is a broadcast that came with the change.
            let isBroadcastOfChange = shown.start == start && shown.origin != nil
            if change.isAboutPartition, isBroadcastOfChange {
                shown.readingTime = Demonstration.partitionReadingTime
                shown.hasFilledItsSide = shown.value.map(hasStoppedSpreading) ?? false
            }
            return shown
        }
    }

    /// Returns the demonstration of the first value since `start`, from `origin` unless it is nil.
    private func firstValue(since start: Instant, from origin: NodeID?) -> Demonstration {
        Demonstration(start: start, value: values(since: start, from: origin).first)
    }

    private func hasStoppedSpreading(_ value: ValueID) -> Bool {
        run.backlog(of: value.index..<value.index + 1, in: snapshot).spreadingCount == 0
    }

    /// Follows `value` until all nodes agree. If clients send one value at a time, that includes
    /// the value that is spreading when the repair ends:
    ///
    ///     ────┬─────────────┬────────────────────┬──────────────┬────▶ simulated time
    ///       start       repairEnd            agreement   agreement + margin
    ///      (healed)  (old values complete)  (later too)   (`isBeingRepaired` ends)
    private func demonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime,
            isBeingRepaired: healing.pending.incomplete.contains(where: \.state.isUnderWay))

        // The rest applies once the values from before the healing are complete, and only if the
        // clients send one value at a time. `margin` lets a value's redundant copies arrive.
        guard healing.pending.incomplete.isEmpty, let repairEnd = healing.latestCompletion,
            let margin = snapshot.settlingTime
        else { return shown }

        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= repairEnd + margin
        }.map(\.value)
        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
            return shown
        }

        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        let agreement = lastArrivals.reduce(repairEnd, max)
        shown.agreement = agreement
        shown.isBeingRepaired = snapshot.now <= agreement + margin
        return shown
    }

    /// The first value of an untouched grid in slow motion. Its picture stays for a while, since
    /// the next topology is compared with it. The value starts in the grid's corner, so the
    /// baseline of that comparison is the flood that the user has just watched.
    private var opening: Demonstration? {
        let scenario = run.scenario
        guard commands.count == 1, !state.clock.speed.isReal,
            scenario.openingBroadcast != scenario.firstBroadcast,
            commands.first?.liveCommand == scenario.openingBroadcast
        else { return nil }
        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The value of the user's latest broadcast; nil if there was none since the change. The
    /// broadcasts that the dashboard adds to a user's command count as the user's.
    private var latestBroadcast: Demonstration? {
        for entry in commands.dropFirst(survey.latest.commandCount).reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant
            // While the clock is paused, a node can get several values at the same instant. Take
            // the value that belongs to the last of these broadcasts.
            let count = commands.count {
                $0.moment.instant == start && $0.liveCommand == entry.liveCommand
            }
            let value = values(since: start, from: origin).dropFirst(count - 1).first
            return Demonstration(start: start, origin: origin, value: value)
        }
        return nil
    }

    /// Returns the values that began at `origin`, or anywhere, from `start` on. Returns none once
    /// the first of them may be too old for the map.
    private func values(since start: Instant, from origin: NodeID?) -> [ValueID] {
        guard let oldest = snapshot.recentValues.first else { return [] }
        let reachesBackToStart = oldest.acceptedAt < start || oldest.value.index == 0
        guard reachesBackToStart else { return [] }

        return snapshot.recentValues.filter { spread in
            spread.acceptedAt >= start && (origin == nil || spread.origin == origin)
        }.map(\.value)
    }
}
