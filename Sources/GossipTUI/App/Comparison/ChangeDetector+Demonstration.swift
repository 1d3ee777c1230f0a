import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change: its `Demonstration`.
///
/// The map follows the latest broadcast since the change, whether the dashboard or the user has
/// made it. If there is none, it follows another value:
///
///     change          value if there is no broadcast
///     topology        the clients' next value at the slowest origin of the worse topology
///     healing         a value from before the healing, which is now being repaired
///     anything else   the clients' next value
extension ChangeDetector {
    /// Returns the demonstration of the latest `change` or, if that is nil, of a broadcast alone.
    /// Returns nil if there is nothing to follow.
    func demonstration(of change: LatestChange?) -> Demonstration? {
        // In a lesson or a race, the dashboard does not show the effect of a command by itself.
        let modeHasDemonstrations = state.mode.traits.mayBroadcastOrStartNewRun
        guard modeHasDemonstrations else { return nil }

        var shown: Demonstration?
        if let change, isDemonstrated(change) {
            shown = demonstrationByKind(of: change)
        } else {
            shown = demonstrationOfLatestBroadcast() ?? demonstrationOfOpening()
        }

        // If the nodes also do other work, such as detecting failures, playback must neither pause
        // for the value nor fast-forward through its repair.
        if doesMoreThanSpreadValues {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        return shown
    }

    /// Returns false for faults, unless a command has just made a partition or healed a cut.
    private func isDemonstrated(_ change: LatestChange) -> Bool {
        guard let faults = change.faults else { return true }
        return faults.isByLinkCommand && !faults.isActive(.cut)
    }

    /// Returns the demonstration of `change`, as in the table above; nil for a healing with neither
    /// a broadcast nor a value to repair.
    private func demonstrationByKind(of change: LatestChange) -> Demonstration? {
        let changeTime = change.id.start
        let broadcast = demonstrationOfLatestBroadcast()

        // A broadcast that the user has made later is simply followed, without a pause.
        if let broadcast, broadcast.start != changeTime { return broadcast }

        switch change.kind {
        case .topology(let topologies):
            let slowestOrigin = topologies.origin
            var shown =
                broadcast ?? demonstrationOfFirstValue(since: changeTime, from: slowestOrigin)

            // Playback pauses for a wholly new topology, but not for an edit such as an added link.
            if change.difference.replacesTopology {
                shown.readingTime = Demonstration.floodReadingTime
            }
            return shown

        case .faults(let faults):
            guard let healing = faults.healing else {
                if let broadcast { return pausingAtCut(broadcast) }
                return demonstrationOfFirstValue(since: changeTime, from: nil)
            }
            if let broadcast { return broadcast }
            guard let value = healing.exampleValue else { return nil }
            return repairDemonstration(of: healing, with: value, at: changeTime)

        case .batching, .settings:
            return broadcast ?? demonstrationOfFirstValue(since: changeTime, from: nil)
        }
    }

    /// Returns `broadcast` with a pause once its value has spread as far as the partition allows.
    private func pausingAtCut(_ broadcast: Demonstration) -> Demonstration {
        var shown = broadcast
        shown.readingTime = Demonstration.partitionReadingTime
        if let value = shown.value { shown.hasSpreadUpToCut = hasStoppedSpreading(value) }
        return shown
    }

    /// Returns true if `value` is no longer spreading, whether or not it has reached all nodes.
    private func hasStoppedSpreading(_ value: ValueID) -> Bool {
        snapshot.backlog(of: value.index..<value.index + 1).spreadingValueCount == 0
    }

    // MARK: Finding the value

    /// Returns the demonstration of the first value since `start`, from `origin` unless that is
    /// nil. Its `value` is nil until such a value has begun, and once `start` is too long ago.
    private func demonstrationOfFirstValue(since start: Instant, from origin: NodeID?)
        -> Demonstration
    {
        Demonstration(start: start, value: values(since: start, from: origin).first)
    }

    /// Returns the demonstration of the latest broadcast; nil if there was none since the last
    /// `CommandSummary.Intervention`.
    ///
    /// The broadcast that the dashboard adds to a change counts as the user's (`isByUser`). The
    /// run's opening broadcast and scripted broadcasts do not, and are ignored.
    private func demonstrationOfLatestBroadcast() -> Demonstration? {
        let laterCommands = commands.dropFirst(commandSummary.lastIntervention.commandCount)
        for (index, entry) in zip(laterCommands.indices, laterCommands).reversed() {
            guard case .broadcast(let origin) = entry.command, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant

            // While the clock is paused, the user can repeat a broadcast. The third such command
            // has made the third value from that origin and time.
            let repeatCount = commands.count {
                $0.moment.instant == start && $0.command == entry.command
            }
            let value = values(since: start, from: origin).dropFirst(repeatCount - 1).first

            // The dashboard's own broadcast comes right after the setting or cut that it shows.
            let isAdded =
                commands[..<index].last.map { previous in
                    let isShown =
                        commandSummary.lastIntervention.kind == .settings
                        || previous.command.cutsLinks
                    return isShown && previous.moment.instant == start
                        && !previous.command.isBroadcast
                } ?? false
            return Demonstration(start: start, origin: origin, isRequested: !isAdded, value: value)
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

    // MARK: The opening

    /// Returns the demonstration with which the dashboard opens: the run's first value floods a
    /// grid from its corner, in slow motion. Nil for any other opening, or after a second command.
    private func demonstrationOfOpening() -> Demonstration? {
        let isSlowMotion = !state.clock.speed.isAtLeastRealTime
        guard commands.count == 1, isSlowMotion, let cornerBroadcast,
            commands.first?.command == cornerBroadcast
        else { return nil }

        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The broadcast from a grid's corner, which the dashboard makes in place of the scenario's
    /// ordinary `firstBroadcast`; nil if it keeps the ordinary one.
    private var cornerBroadcast: ClusterCommand? {
        let broadcast = run.scenario.firstBroadcastOnDashboard
        return broadcast == run.scenario.firstBroadcast ? nil : broadcast
    }

    // MARK: The repair

    // After a partition has healed, playback pauses on the repaired map. The *old* values are those
    // from before the healing. While they are repaired, clients go on sending *later* values. The
    // pause waits for both, and then for redundant copies to arrive:
    //
    //     ────┬──────────────┬─────────────────┬──────────────────────┬────▶ simulated time
    //       start        repairEnd      convergenceTime    convergenceTime + pauseDelay
    //      (healed)     (old values      (later values      (`isBeingRepaired` ends,
    //                    are complete)    have spread)       and playback pauses)
    //
    // The demonstration describes the moment shown, and is computed again for each frame. Playback
    // may fast-forward while it `isBeingRepaired`.

    /// Returns the demonstration of a `healing` at `start`, in which the map follows `value`.
    private func repairDemonstration(
        of healing: FaultProgress.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime)

        // Before `repairEnd`: some node still lacks an old value.
        let incomplete = healing.incompleteOldValues
        guard incomplete.isEmpty else {
            shown.isBeingRepaired = incomplete.contains(where: \.state.isUnderWay)
            return shown
        }

        // If no old value has become complete since the healing, there was no repair to wait for.
        guard let repairEnd = healing.latestCompletion else { return shown }

        // The remaining wait applies only to clients that send one value at a time, and rest once
        // it has spread. `pauseDelay` is a little shorter than that rest.
        guard let pauseDelay = snapshot.delayBeforeReadingPause else { return shown }

        // A value that begins by the earliest possible pause would be on the paused map, so the
        // pause waits for it. Any value after that is ignored, which bounds the wait.
        let earliestPause = repairEnd + pauseDelay
        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= earliestPause
        }.map(\.value)

        // Before `convergenceTime`: a later value is still spreading.
        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
            return shown
        }

        // After `convergenceTime`: only the delay remains.
        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        let convergenceTime = lastArrivals.reduce(repairEnd, max)
        shown.convergenceTime = convergenceTime
        shown.isBeingRepaired = snapshot.now <= convergenceTime + pauseDelay
        return shown
    }
}
