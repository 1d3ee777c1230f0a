import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change: its `Demonstration`.
///
/// A new topology or a partition is visible only when a value spreads through it. The map follows
/// the user's latest broadcast since the change. The dashboard may add a broadcast to the user's
/// change, at the same instant; that one counts as the user's. Without a broadcast, the map follows
/// the first value since the change or, after a partition has healed, a value from before.
///
/// If the demonstration has a `readingTime`, playback pauses for that long once the value has
/// spread. While it `isBeingRepaired`, after a healing, playback may fast-forward.
extension ChangeDetector {
    /// Returns the value that shows the `change` of the latest command, or that the user has
    /// broadcast since; nil if there is none.
    func demonstration(of change: LatestChange?) -> Demonstration? {
        guard state.mode.traits.mayBroadcastOrStartNewRun else { return nil }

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

    /// Returns the demonstration that suits the kind of `change`; nil if a healing has no value to
    /// repair, and the user has broadcast none.
    private func demonstrationByKind(of change: LatestChange) -> Demonstration? {
        let start = change.id.start

        switch change.kind {
        case .topology(let topologies):
            return topologyDemonstration(of: change, slowestOrigin: topologies.origin)
        case .partition:
            return partitionDemonstration(at: start)
        case .healing(let healing):
            if let broadcast = latestBroadcast { return broadcast }
            guard let value = healing.exampleValue else { return nil }
            return repairDemonstration(of: healing, with: value, at: start)
        case .batching, .settings:
            return latestBroadcast ?? firstValue(since: start, from: nil)
        }
    }

    /// Returns the demonstration of a new topology. `slowestOrigin` is the node from which a value
    /// takes longest to spread, in the old or the new topology.
    private func topologyDemonstration(of change: LatestChange, slowestOrigin: NodeID?)
        -> Demonstration
    {
        let start = change.id.start
        var shown = latestBroadcast ?? firstValue(since: start, from: slowestOrigin)

        // Playback pauses for a wholly new topology, but not for an edit such as an added link.
        let beganWithChange = shown.start == start
        if beganWithChange, change.difference.replacesTopology {
            shown.readingTime = Demonstration.floodReadingTime
        }
        return shown
    }

    /// Returns the demonstration of a partition that began at `start`.
    private func partitionDemonstration(at start: Instant) -> Demonstration {
        guard var shown = latestBroadcast else { return firstValue(since: start, from: nil) }

        let beganWithChange = shown.start == start
        guard beganWithChange else { return shown }

        // Playback pauses once this value has spread as far as the partition allows.
        shown.readingTime = Demonstration.partitionReadingTime
        if let value = shown.value { shown.hasSpreadUpToCut = hasStoppedSpreading(value) }
        return shown
    }

    /// Returns the demonstration of the first value since `start`, from `origin` unless it is nil.
    private func firstValue(since start: Instant, from origin: NodeID?) -> Demonstration {
        Demonstration(start: start, value: values(since: start, from: origin).first)
    }

    /// Returns true if `value` is no longer spreading, whether or not it has reached all nodes.
    private func hasStoppedSpreading(_ value: ValueID) -> Bool {
        run.backlog(of: value.index..<value.index + 1, in: snapshot).spreadingValueCount == 0
    }

    // MARK: Broadcasts

    /// The demonstration with which the dashboard opens: the run's first value floods a grid from
    /// its corner, in slow motion. Nil for any other opening, or once another command has followed.
    private var openingDemonstration: Demonstration? {
        let isSlowMotion = !state.clock.speed.isAtLeastRealTime
        guard commands.count == 1, isSlowMotion, opensWithCornerBroadcast else { return nil }

        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// True if the run's first command is the dashboard's broadcast from the corner of a grid.
    private var opensWithCornerBroadcast: Bool {
        // The dashboard opens with the scenario's default broadcast, except that on a plain grid it
        // moves the origin to the corner.
        let defaultBroadcast = run.scenario.firstBroadcast
        let dashboardBroadcast = run.scenario.firstBroadcastOnDashboard
        let isMovedToCorner = dashboardBroadcast != defaultBroadcast
        return isMovedToCorner && commands.first?.liveCommand == dashboardBroadcast
    }

    /// The value of the user's latest broadcast; nil if there was none since the last
    /// *intervention*, which is a new setting, a fault, or the end of a fault.
    ///
    /// Every broadcast counts as the user's (`isByUser`), except the run's opening broadcast and
    /// those scripted by a lesson or a race.
    private var latestBroadcast: Demonstration? {
        let laterCommands = commands.dropFirst(commandSummary.lastIntervention.commandCount)
        for entry in laterCommands.reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant

            // While the clock is paused, the user can repeat a broadcast. The third such command
            // has made the third value from that origin and time.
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
