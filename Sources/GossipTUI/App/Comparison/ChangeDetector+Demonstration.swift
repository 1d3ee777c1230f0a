import Drawing
import Engine
import Formats

/// Finding the value that the map follows after a change.
extension ChangeDetector {
    /// Returns the value that shows the `change` of the latest command, or that the user has
    /// broadcast since; nil if there is none.
    func demonstration(of change: LatestChange?) -> Demonstration? {
        guard state.mode.traits.demonstratesCommands else { return nil }
        var shown = if let change { value(showing: change) } else { latestBroadcast ?? opening }

        if hasOwnResult {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        return shown
    }

    private func value(showing change: LatestChange) -> Demonstration? {
        let start = change.id.start

        switch change.kind {
        case .topology(let topologies):
            var shown =
                latestBroadcast
                ?? Demonstration(
                    start: start, value: values(since: start, from: topologies.origin).first)
            if shown.start == start, change.difference.replacesTopology {
                shown.readingTime = Demonstration.floodReadingTime
            }
            return shown
        case .healing(let healing):
            guard latestBroadcast == nil, let value = healing.value else {
                return latestBroadcast
            }
            return demonstration(of: healing, with: value, at: start)
        case .partition, .batching, .settings:
            var shown =
                latestBroadcast
                ?? Demonstration(start: start, value: values(since: start, from: nil).first)
            if change.isAboutPartition, shown.start == start, shown.origin != nil {
                shown.readingTime = Demonstration.partitionReadingTime
                shown.hasFilledItsSide = shown.value.map(hasNothingPending) ?? false
            }
            return shown
        }
    }

    private func hasNothingPending(_ value: ValueID) -> Bool {
        run.backlog(of: value.index..<value.index + 1, in: snapshot).spreadingCount == 0
    }

    /// Follows `value` until all nodes agree. If clients send one value at a time, that includes
    /// the value that is spreading when the repair ends.
    private func demonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime,
            isBeingRepaired: healing.pending.incomplete.contains(where: \.state.isUnderWay))
        guard healing.pending.incomplete.isEmpty, let end = healing.latestCompletion,
            let margin = snapshot.settlingTime
        else { return shown }

        let later = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= end + margin
        }.map(\.value)
        if later.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
        } else {
            let agreement = later.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }.reduce(
                end, max)
            shown.agreement = agreement
            shown.isBeingRepaired = snapshot.now <= agreement + margin
        }
        return shown
    }

    /// The first value of an untouched grid in slow motion. Its picture stays for a while, since
    /// the next topology is compared with it. The value starts in the grid's corner, so the control
    /// run of `t` is the flood that the user has just watched.
    private var opening: Demonstration? {
        let scenario = run.scenario
        guard commands.count == 1, !state.clock.speed.isReal,
            scenario.openingBroadcast != scenario.firstBroadcast,
            commands.first?.liveCommand == scenario.openingBroadcast
        else { return nil }
        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The value of the user's latest broadcast; nil if there was none since the change.
    private var latestBroadcast: Demonstration? {
        for entry in commands.dropFirst(survey.latest.commandCount).reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant
            // While the clock is paused, a node can get several values at the same instant.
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
        guard let oldest = snapshot.recentValues.first,
            oldest.acceptedAt < start || oldest.value.index == 0
        else { return [] }
        return snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.origin == origin ?? $0.origin
        }.map(\.value)
    }
}
