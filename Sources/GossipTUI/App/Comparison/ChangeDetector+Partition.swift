import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, for its comparison.
///
/// A partition is made by a *cut*, which blocks links for a period. The run keeps a record of the
/// latest partition and of the repair after it, as its `recovery`.
extension ChangeDetector {
    /// The partition that the latest command has made or healed; nil if the cluster is neither
    /// partitioned nor healed since that command.
    var changeOfLinks: LatestChange? {
        guard let recovery = run.recovery, let cut = run.faultLog.cuts.last else { return nil }
        let commandCount = survey.latest.commandCount
        let commandTime = commands[commandCount - 1].moment.instant

        // Without a partition, all nodes are on side 0.
        let isPartitioned = snapshot.sides.contains(1)
        // A `heal` that comes after the cut has ended is not its healing.
        let hasCutLastedUntilCommand = cut.period.end >= commandTime

        let kind: LatestChange.Kind
        let start: Instant
        if isPartitioned {
            kind = .partition
            start = cut.period.start
        } else if let valueCountAtHealing = recovery.valueCount, hasCutLastedUntilCommand {
            kind = .healing(healing(recovery, valueCountAtHealing: valueCountAtHealing))
            start = cut.period.end
        } else {
            return nil
        }

        return LatestChange(
            id: ChangeID(start: start, commandCount: commandCount), kind: kind,
            difference: ScenarioDifference(
                from: recovery.periods.baseline.scenario, to: snapshot.scenario))
    }

    /// Returns the state of the repair after a partition has healed.
    private func healing(_ recovery: PartitionRecovery, valueCountAtHealing: Int)
        -> LatestChange.Healing
    {
        // The pending values began before the healing, and some node still lacks them.
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < valueCountAtHealing
        }
        let example = exampleOfRepair(pending: pending.map(\.value), in: recovery)
        let oldestPending = pending.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }
        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: recovery.latestCompletion,
            waitingSince: oldestPending?.acceptedAt, value: example,
            crossing: example.flatMap(run.arrivals).flatMap(cluster.crossing))
    }

    /// Returns the value with which the map shows the repair. The candidates are the `pending`
    /// values, and the slowest value that is already repaired. The oldest candidate that began
    /// after the cut is chosen, or else the oldest of all.
    private func exampleOfRepair(pending: [ValueID], in recovery: PartitionRecovery) -> ValueID? {
        var candidates = pending
        if let slowest = recovery.slowest { candidates.append(slowest.value) }

        let valuesSinceCut = recovery.periods.changed.values
        return candidates.filter { valuesSinceCut.contains($0.index) }.min() ?? candidates.min()
    }
}
