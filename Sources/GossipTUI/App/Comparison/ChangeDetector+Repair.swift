import Drawing
import Engine
import Formats

/// Following the repair after a partition has healed, to find out when playback should pause on
/// the repaired map.
///
/// This code only describes the moment shown, and runs again for each frame. `Pacing` acts on the
/// result: it may fast-forward while the demonstration `isBeingRepaired`, and it pauses playback a
/// `delayBeforeReadingPause` after the demonstration's `convergenceTime`.
///
/// The *old* values are those from before the healing. They are all complete at `repairEnd`. The
/// *later* values begin between the healing and a *cutoff*, which is `repairEnd + delayBeforeReadingPause`.
/// The *agreement* is the moment when both kinds have finished spreading. The `delayBeforeReadingPause` then
/// lets their redundant copies arrive, so that the paused map is quiet:
///
///     ────┬─────────────┬───────────────────┬─────────────────┬────▶ simulated time
///       start       repairEnd           agreement    agreement + delayBeforeReadingPause
///      (healed)    (old values        (later values   (`isBeingRepaired` ends,
///                   are complete)      have spread)    and playback pauses)
extension ChangeDetector {
    /// Returns the demonstration of a `healing` at `start`, in which the map follows `value`.
    func repairDemonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime)

        // Before `repairEnd`: some node still lacks an old value.
        let oldValues = healing.unrepairedValues.incomplete
        guard oldValues.isEmpty else {
            shown.isBeingRepaired = oldValues.contains(where: \.state.isUnderWay)
            return shown
        }

        // The pause must fall into the clients' rest between two values, so `delayBeforeReadingPause` is 4/5
        // of that rest. If the clients are stopped or take no rest, there is no pause to plan, and
        // the repair is over.
        guard let repairEnd = healing.latestCompletion,
            let settlingTime = snapshot.delayBeforeReadingPause
        else {
            return shown
        }

        // The cutoff is the earliest time at which playback could pause. A value that begins by
        // then would be on the paused map, so the pause waits for it. Values after the cutoff are
        // ignored, because the clients keep sending and the wait might never end.
        let earliestPause = repairEnd + settlingTime
        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= earliestPause
        }.map(\.value)

        // Between `repairEnd` and the agreement: a later value is still spreading.
        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
            return shown
        }

        // After the agreement: only the settling time remains.
        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        let agreement = lastArrivals.reduce(repairEnd, max)
        shown.convergenceTime = agreement
        shown.isBeingRepaired = snapshot.now <= agreement + settlingTime
        return shown
    }
}
