import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change: its `Demonstration`.
///
/// A new topology or a partition is visible only when a value spreads through it. So the dashboard
/// may add a broadcast to the user's command, at the same instant. The map follows the latest
/// broadcast since the change, whether it was added in that way or made by the user. If there is
/// none, it follows the first value since the change or, after a healing, a value from before it.
///
/// If the demonstration has a `readingTime`, playback pauses for that long once the value has
/// spread, so that the user can read the map. While it `isBeingRepaired`, after a partition has
/// healed, playback may fast-forward through the wait for the repair.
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

        // If the nodes also do other work, such as detecting failures, the value is not all there
        // is to watch. A pause would interrupt that work, and a fast-forward would rush past it.
        if doesMoreThanSpreadValues {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        return shown
    }

    /// Returns the demonstration for each kind of change; nil if a healing has no value to repair,
    /// and the user has broadcast none.
    private func demonstrationByKind(of change: LatestChange) -> Demonstration? {
        // A change is identified by its place in the run, which includes its time.
        let start = change.id.start

        switch change.kind {
        case .topology(let topologies):
            // Each topology has a node from which a value spreads most slowly. `topologies.origin`
            // is that node for the slower of the old and the new topology. A value from there shows
            // their difference best.
            var shown = latestBroadcast ?? firstValue(since: start, from: topologies.origin)

            // Playback pauses for a wholly new topology, but not for an edit such as an added link.
            let beganWithChange = shown.start == start
            if beganWithChange, change.difference.replacesTopology {
                shown.readingTime = Demonstration.floodReadingTime
            }
            return shown

        case .partition:
            guard var shown = latestBroadcast else { return firstValue(since: start, from: nil) }

            // Playback pauses for a broadcast at the instant of the partition. That value has
            // filled its side of the partition once it stops spreading.
            let beganWithChange = shown.start == start
            if beganWithChange {
                shown.readingTime = Demonstration.partitionReadingTime
                shown.hasSpreadUpToCut = shown.value.map(hasStoppedSpreading) ?? false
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

    // MARK: Broadcasts

    /// The demonstration of the run's first value; nil unless the dashboard has moved its origin to
    /// the corner of a grid, it plays in slow motion, and no other command has followed.
    ///
    /// This is the opening of the dashboard. The user's next topology will be compared with this
    /// grid. So playback pauses on the finished flood, to let the user read the grid's result.
    private var openingDemonstration: Demonstration? {
        let scenario = run.scenario
        let isSlowMotion = !state.clock.speed.isAtLeastRealTime
        guard commands.count == 1, isSlowMotion else { return nil }

        // By default, a run begins with a broadcast at its usual origin (`firstBroadcast`). On a
        // plain grid, the dashboard begins in the corner instead (`openingBroadcast`). If the usual
        // origin is already that corner, the two are equal, and there is no demonstration.
        let opensInCorner = scenario.openingBroadcast != scenario.firstBroadcast
        guard opensInCorner, commands.first?.liveCommand == scenario.openingBroadcast else {
            return nil
        }
        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The value of the user's latest broadcast; nil if there was none since the last
    /// *intervention*, which is a new setting, a fault, or the end of a fault.
    ///
    /// A broadcast that the dashboard adds to a command counts as the user's. The broadcast with
    /// which the run opens does not, and neither do those scripted by a lesson or a race.
    private var latestBroadcast: Demonstration? {
        // `commandCount` is the number of commands up to and including the intervention. If the
        // dashboard has added a broadcast to the intervention, it comes next, and so is not
        // dropped.
        let commandsSinceChange = commands.dropFirst(commandSummary.lastIntervention.commandCount)
        for entry in commandsSinceChange.reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant

            // While the clock is paused, the user can repeat a broadcast. If n0 broadcasts three
            // times at 2 s, the latest command has made the third of the values that n0 begins from
            // 2 s on.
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
