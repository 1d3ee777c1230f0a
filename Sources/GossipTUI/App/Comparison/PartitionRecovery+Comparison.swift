import Drawing
import Engine

/// Names for the parts of a run's record of a partition, as the comparisons use them. The record
/// begins with the *cut*, the fault that blocks the links, and goes on after the healing.
extension PartitionRecovery {
    /// The part of the run from the last change of settings up to the cut.
    var periodBeforeCut: RunPeriod { periods.baseline }

    /// The part of the run since the cut began, including the time after the healing.
    var periodSinceCut: RunPeriod { periods.changed }

    /// The number of values that began before the healing; nil until the partition heals.
    var valueCountAtHealing: Int? { countAtHealing }
}

extension WatchedRun {
    /// The record of the latest partition, whether or not it has healed; nil if there was none.
    var latestPartition: PartitionRecovery? { partitionRecovery }
}
