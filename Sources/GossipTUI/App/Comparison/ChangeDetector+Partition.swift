import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, for its comparison.
///
/// A *cut* is a set of blocked links. It is a *partition* if it divides the nodes into sides. The
/// run's `faultLog` has the period of each cut. Its `latestPartition` records how the values
/// recover, and may span several cuts in a row.
extension ChangeDetector {
    /// Returns the partition or the healing that `intervention` has made. The intervention must be
    /// a command that cuts or heals links. Returns nil if the links are cut without a partition, or
    /// if the command has found nothing to heal.
    func partitionOrHealing(madeBy intervention: CommandSummary.Intervention) -> LatestChange? {
        guard let recovery = run.latestPartition, let cut = run.faultLog.cuts.last else {
            return nil
        }

        func change(_ kind: LatestChange.Kind, at start: Instant) -> LatestChange {
            LatestChange(
                id: ChangeID(start: start, commandCount: intervention.commandCount), kind: kind,
                difference: ScenarioDifference(
                    from: recovery.periodBeforeCut.scenario, to: snapshot.scenario))
        }

        // Without a partition, all nodes are on side 0.
        let isPartitioned = snapshot.sides.contains(1)
        if isPartitioned { return change(.partition, at: cut.period.start) }

        // The count is nil while any link is blocked.
        guard let valueCountAtHealing = recovery.valueCountAtHealing else { return nil }

        // If the cut had ended before the command, the command has healed nothing.
        let command = commands[intervention.commandCount - 1]
        guard cut.period.end >= command.moment.instant else { return nil }

        let repair = healing(recovery, valueCountAtHealing: valueCountAtHealing)
        return change(.healing(repair), at: cut.period.end)
    }

    /// Returns the state of the repair after a partition has healed.
    private func healing(_ recovery: PartitionRecovery, valueCountAtHealing: Int)
        -> LatestChange.Healing
    {
        // The unrepaired values began before the healing, and some node still lacks them. They
        // come first in `incomplete`, which is sorted from old to new.
        let unrepaired = snapshot.valueStates.incomplete.prefix {
            $0.value.index < valueCountAtHealing
        }
        let example = exampleOfRepair(unrepaired: unrepaired.map(\.value), in: recovery)
        let oldestUnrepaired = unrepaired.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }

        // The map marks where the example first got over a link that had been cut.
        let arrivalsOfExample = example.flatMap { run.arrivals(of: $0) }
        let arrivalAcrossCut = arrivalsOfExample.flatMap { cluster.arrivalAcrossCut(in: $0) }

        return LatestChange.Healing(
            unrepairedValues: ValueStates(Array(unrepaired)),
            latestCompletion: recovery.latestCompletionAt,
            waitingSince: oldestUnrepaired?.acceptedAt, exampleValue: example,
            arrivalAcrossCut: arrivalAcrossCut)
    }

    /// Returns the value with which the map shows the repair.
    ///
    /// The candidates are the `unrepaired` values, and the slowest value that is already repaired.
    /// The oldest candidate that began during the partition is chosen, or else the oldest of all.
    private func exampleOfRepair(unrepaired: [ValueID], in recovery: PartitionRecovery) -> ValueID?
    {
        var candidates = unrepaired
        if let slowest = recovery.slowest { candidates.append(slowest.value) }

        let valuesSinceCut = recovery.periodSinceCut.values
        return candidates.filter { valuesSinceCut.contains($0.index) }.min() ?? candidates.min()
    }
}
