import Drawing
import Engine
import Formats

/// Following the repair after a partition has healed, to find out when playback should pause on
/// the repaired map.
///
/// The *old* values are those from before the healing. The repair lasts while any of them is under
/// way. If the clients send one value at a time, playback then pauses on a quiet map. For that it
/// waits for the *agreement*, when the *later* values have finished spreading as well, and then for
/// a `margin` in which their redundant copies arrive:
///
///     ────┬─────────────┬───────────────────┬─────────────────┬────▶ simulated time
///       start       repairEnd           agreement    agreement + margin
///      (healed)    (old values        (later values   (`isBeingRepaired` ends,
///                   are complete)      have spread)    and playback pauses)
extension ChangeDetector {
    /// Returns the demonstration of a `healing` at `start`, in which the map follows `value`.
    func repairDemonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime)

        let oldValues = healing.pending.incomplete
        guard oldValues.isEmpty else {
            shown.isBeingRepaired = oldValues.contains(where: \.state.isUnderWay)
            return shown
        }

        // The old values are complete. The repair is over, unless there is a `settlingTime`, which
        // exists only if the clients send one value at a time.
        guard let repairEnd = healing.latestCompletion, let margin = snapshot.settlingTime else {
            return shown
        }

        // The clients keep sending, so playback cannot wait for all later values. It waits for
        // those that begin by the earliest possible pause, which they would otherwise disturb.
        let earliestPause = repairEnd + margin
        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= earliestPause
        }.map(\.value)

        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
            return shown
        }

        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        let agreement = lastArrivals.reduce(repairEnd, max)
        shown.agreement = agreement
        shown.isBeingRepaired = snapshot.now <= agreement + margin
        return shown
    }
}
