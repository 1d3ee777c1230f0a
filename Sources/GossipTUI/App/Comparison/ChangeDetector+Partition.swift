import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, so that the screen can show its effect.
///
/// A *cut* is a set of blocked links. It is a *partition* if it divides the nodes into sides. The
/// *old* values are those from before the healing, and the *repair* brings them to all nodes.
extension ChangeDetector {
    /// Returns the partition or the healing that `intervention` has made. The intervention must be
    /// a command that cuts or heals links. Returns nil if the links are cut without a partition, or
    /// if the command has found nothing to heal.
    func partitionOrHealing(madeBy intervention: CommandSummary.Intervention) -> LatestChange? {
        guard let recovery = run.latestPartition, let cut = run.faultLog.cuts.last else {
            return nil
        }
        let cutTimes = cut.period

        let kind: LatestChange.Kind
        let start: Instant
        if hasSeveralSides {
            kind = .partition
            start = cutTimes.start
        } else {
            let commandTime = commands[intervention.lastCommandIndex].moment.instant
            let hadNothingToHeal = cutTimes.end < commandTime
            guard !hadNothingToHeal, let healing = healing(in: recovery) else { return nil }
            kind = .healing(healing)
            start = cutTimes.end
        }

        let scenarioBeforeCut = recovery.periodBeforeCut.scenario
        return LatestChange(
            id: ChangeID(start: start, commandCount: intervention.commandCount), kind: kind,
            difference: ScenarioDifference(from: scenarioBeforeCut, to: snapshot.scenario))
    }

    /// True if the nodes are divided now. The sides are numbered from 0, so the second is side 1.
    private var hasSeveralSides: Bool { snapshot.sides.contains(1) }

    /// Returns the progress of the repair; nil if the partition has not healed yet.
    private func healing(in recovery: PartitionRecovery) -> LatestChange.Healing? {
        guard let oldValueCount = recovery.valueCountAtHealing else { return nil }

        // Values are numbered in the order in which they begin, and `incomplete` lists those that
        // some node lacks, in that order.
        let unrepaired = snapshot.valueStates.incomplete.prefix { $0.value.index < oldValueCount }
        let oldestUnrepaired = unrepaired.first.flatMap { run.spread(of: $0.value) }

        // The map follows one example, and marks where it first got over a link that had been cut.
        let example = exampleOfRepair(unrepaired: unrepaired.map(\.value), in: recovery)
        let arrivalsOfExample = example.flatMap { run.arrivals(of: $0) }
        let arrivalAcrossCut = arrivalsOfExample.flatMap { cluster.arrivalAcrossCut(in: $0) }

        return LatestChange.Healing(
            unrepairedValues: ValueStates(Array(unrepaired)),
            latestCompletion: recovery.latestCompletionAt,
            waitingSince: oldestUnrepaired?.acceptedAt, exampleValue: example,
            arrivalAcrossCut: arrivalAcrossCut)
    }

    /// Returns the old value with which the map shows the repair.
    ///
    /// The candidates are the `unrepaired` values, and the slowest value that is already repaired.
    /// The oldest candidate that began during the partition is chosen, or else the oldest of all.
    private func exampleOfRepair(unrepaired: [ValueID], in recovery: PartitionRecovery) -> ValueID?
    {
        var candidates = unrepaired
        if let slowestRepaired = recovery.slowest { candidates.append(slowestRepaired.value) }

        let indicesSinceCut = recovery.periodSinceCut.values
        let begunDuringPartition = candidates.filter { indicesSinceCut.contains($0.index) }
        return begunDuringPartition.min() ?? candidates.min()
    }
}
