import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, so that the screen can show its effect.
///
/// A *cut* is a set of blocked links. It is a *partition* if it divides the nodes into sides. It
/// has *healed* once no link is blocked. The *old* values are those from before the healing, and
/// the *repair* brings them to all nodes.
extension ChangeDetector {
    /// Returns the partition or the healing that `intervention` has made; nil if it has made
    /// neither. The intervention must be a command that cuts or heals links.
    func partitionOrHealing(madeBy intervention: CommandSummary.Intervention) -> LatestChange? {
        // The `record` has the statistics from the first blocked link on. The set of blocked links
        // may change before the healing, and `lastCut` is the latest such set.
        guard let record = run.latestPartition, let lastCut = run.faultLog.cuts.last else {
            return nil
        }

        func change(_ kind: LatestChange.Kind, at start: Instant) -> LatestChange {
            let scenarioBeforeCut = record.periodBeforeCut.scenario
            return LatestChange(
                id: ChangeID(start: start, commandCount: intervention.commandCount), kind: kind,
                difference: ScenarioDifference(from: scenarioBeforeCut, to: snapshot.scenario))
        }

        if hasSeveralSides { return change(.partition, at: lastCut.period.start) }

        guard let oldValueCount = record.valueCountAtHealing else {
            // Not healed yet: links are blocked, but they do not divide the nodes.
            return nil
        }

        // If the cut had healed before the command, the command has found nothing to heal.
        let healingTime = lastCut.period.end
        let commandTime = commands[intervention.lastCommandIndex].moment.instant
        guard healingTime >= commandTime else { return nil }

        let progress = progressOfRepair(oldValueCount: oldValueCount, in: record)
        return change(.healing(progress), at: healingTime)
    }

    /// True if the nodes are divided now. Sides are numbered from 0, so side 1 is the second.
    private var hasSeveralSides: Bool { snapshot.sides.contains(1) }

    /// Returns the progress of the repair of the old values, which are the run's first
    /// `oldValueCount`.
    private func progressOfRepair(oldValueCount: Int, in record: PartitionRecovery)
        -> LatestChange.Healing
    {
        // Values are numbered in the order in which they begin, and `incomplete` lists those that
        // some node lacks, in that order.
        let unrepaired = snapshot.valueStates.incomplete.prefix { $0.value.index < oldValueCount }
        let oldestUnrepaired = unrepaired.first.flatMap { run.spread(of: $0.value) }

        // The map follows one example, and marks where it first got over a link that had been cut.
        let example = exampleOfRepair(unrepaired: unrepaired.map(\.value), in: record)
        let arrivalsOfExample = example.flatMap { run.arrivals(of: $0) }
        let arrivalAcrossCut = arrivalsOfExample.flatMap { cluster.arrivalAcrossCut(in: $0) }

        return LatestChange.Healing(
            unrepairedValues: ValueStates(Array(unrepaired)),
            latestCompletion: record.latestCompletionAt,
            waitingSince: oldestUnrepaired?.acceptedAt, exampleValue: example,
            arrivalAcrossCut: arrivalAcrossCut)
    }

    /// Returns the old value with which the map shows the repair.
    ///
    /// The candidates are the `unrepaired` values, and the record's `slowest` repaired value.
    /// The oldest candidate that began during the partition is chosen, or else the oldest of all.
    private func exampleOfRepair(unrepaired: [ValueID], in record: PartitionRecovery) -> ValueID? {
        var candidates = unrepaired
        if let slowestRepaired = record.slowest { candidates.append(slowestRepaired.value) }

        let indicesSinceCut = record.periodSinceCut.values
        let begunDuringPartition = candidates.filter { indicesSinceCut.contains($0.index) }
        return begunDuringPartition.min() ?? candidates.min()
    }
}
