import Drawing
import Engine
import Formats

/// Describing the latest partition, or its healing, for its comparison.
///
/// A *cut* is a set of blocked links. It is a *partition* if it divides the nodes into sides. The
/// `run` has two records of cuts, and the `snapshot` is the state at the moment shown.
///
/// - `run.faultLog.cuts` has the period of each cut. The period's end is `.distantFuture` until the
///   blocked links change, by a command or by the scenario's own faults. It is then set to the time
///   of that change. So a `heal` shortens the period.
/// - `run.latestPartition` follows the values. It begins when links become blocked, and counts as
///   healed once none is. It may span several cuts in a row, and need not divide the nodes.
extension ChangeDetector {
    /// Returns the partition or the healing that `intervention` has made. The intervention must be
    /// a command that cuts or heals links. Returns nil if the links are cut without a partition, or
    /// if the command has found nothing to heal.
    func partitionOrHealing(madeBy intervention: CommandSummary.Intervention) -> LatestChange? {
        guard let record = run.latestPartition, let cut = run.faultLog.cuts.last else { return nil }

        // The count includes the intervention's own command, as the last one.
        let commandCount = intervention.commandCount
        let commandTime = commands[commandCount - 1].moment.instant

        // Without a partition, all nodes are on side 0.
        let isPartitioned = snapshot.sides.contains(1)
        // A `heal` that ends the cut has the same time as the cut's end. If the cut had ended
        // earlier, the command has healed nothing.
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
        // The pending values began before the healing, and some node still lacks them. Values are
        // numbered as they begin, and `incomplete` is sorted by number, so these come first.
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
        let crossing = arrivalsOfExample.flatMap { cluster.arrivalAcrossCut(in: $0) }

        return LatestChange.Healing(
            unrepairedValues: ValueStates(Array(pending)),
            latestCompletion: record.latestCompletionAt,
            waitingSince: oldestPending?.acceptedAt, value: example,
            arrivalAcrossCut: crossing)
    }

    /// Returns the value with which the map shows the repair.
    ///
    /// The candidates are the `pending` values, and the slowest value that is already repaired. The
    /// latter keeps an example on the map when nothing is pending any more. As a choice of
    /// presentation, values that began during the partition are preferred. The oldest of those is
    /// chosen, or else the oldest candidate of all.
    private func exampleOfRepair(pending: [ValueID], in record: PartitionRecovery) -> ValueID? {
        var candidates = pending
        if let slowest = record.slowest { candidates.append(slowest.value) }

        let valuesSinceCut = record.periodSinceCut.values
        return candidates.filter { valuesSinceCut.contains($0.index) }.min() ?? candidates.min()
    }
}
