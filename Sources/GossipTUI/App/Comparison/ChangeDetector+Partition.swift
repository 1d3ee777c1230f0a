import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, for its comparison.
///
/// A partition is made by a *cut*, which blocks links for a period. The description has two
/// sources: the `run` keeps records of the past, and the `snapshot` is the state at the moment
/// shown.
extension ChangeDetector {
    /// Returns the partition or the healing that `intervention` has made; nil if the cluster is
    /// neither partitioned nor healed since then. The intervention must be a command that cuts or
    /// heals links.
    func partitionOrHealing(madeBy intervention: CommandSurvey.Intervention) -> LatestChange? {
        guard let record = run.latestPartition, let cut = run.faultLog.cuts.last else { return nil }

        // The count includes the intervention's own command, as the last one.
        let commandCount = intervention.commandCount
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
        } else if let valueCountAtHealing = record.valueCountAtHealing, hasCutLastedUntilCommand {
            kind = .healing(healing(record, valueCountAtHealing: valueCountAtHealing))
            start = cut.period.end
        } else {
            return nil
        }

        return LatestChange(
            id: ChangeID(start: start, commandCount: commandCount), kind: kind,
            difference: ScenarioDifference(
                from: record.periodBeforeCut.scenario, to: snapshot.scenario))
    }

    /// Returns the state of the repair after a partition has healed.
    private func healing(_ record: PartitionRecovery, valueCountAtHealing: Int)
        -> LatestChange.Healing
    {
        // The pending values began before the healing, and some node still lacks them.
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < valueCountAtHealing
        }
        let example = exampleOfRepair(pending: pending.map(\.value), in: record)
        let oldestPending = pending.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }

        // The map marks the *crossing*: the delivery with which the example first got over a link
        // that had been cut.
        let arrivalsOfExample = example.flatMap { run.arrivals(of: $0) }
        let crossing = arrivalsOfExample.flatMap { cluster.crossing(in: $0) }

        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: record.latestCompletion,
            waitingSince: oldestPending?.acceptedAt, value: example,
            crossing: crossing)
    }

    /// Returns the value with which the map shows the repair. The candidates are the `pending`
    /// values, and the slowest value that is already repaired. The oldest candidate that began
    /// since the cut is chosen, or else the oldest of all.
    private func exampleOfRepair(pending: [ValueID], in record: PartitionRecovery) -> ValueID? {
        var candidates = pending
        if let slowest = record.slowest { candidates.append(slowest.value) }

        let valuesSinceCut = record.periodSinceCut.values
        return candidates.filter { valuesSinceCut.contains($0.index) }.min() ?? candidates.min()
    }
}
