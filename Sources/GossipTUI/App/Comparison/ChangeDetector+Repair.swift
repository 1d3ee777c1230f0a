import Drawing
import Engine
import Formats

/// Following the repair after a partition has healed, to find out when playback should pause on
/// the repaired map.
///
/// The *old* values are those from before the healing. A value is *complete* once every live node
/// has it. While the old values are repaired, clients go on sending *later* values. The pause waits
/// for both, and then for redundant copies to arrive:
///
///     ────┬──────────────┬─────────────────┬──────────────────────┬────▶ simulated time
///       start        repairEnd      convergenceTime    convergenceTime + pauseDelay
///      (healed)     (old values      (later values      (`isBeingRepaired` ends,
///                    are complete)    have spread)       and playback pauses)
///
/// The demonstration describes the moment shown, and is computed again for each frame. Playback
/// may fast-forward while it `isBeingRepaired`.
extension ChangeDetector {
    /// Returns the demonstration of a `healing` at `start`, in which the map follows `value`.
    func repairDemonstration(
        of healing: FaultProgress.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime)

        // Before `repairEnd`: some node still lacks an old value.
        let incomplete = healing.incompleteOldValues
        guard incomplete.isEmpty else {
            shown.isBeingRepaired = incomplete.contains(where: \.state.isUnderWay)
            return shown
        }

        // If no old value has become complete since the healing, there was no repair to wait for.
        guard let repairEnd = healing.latestCompletion else { return shown }

        // The remaining wait applies only to clients that send one value at a time, and rest once
        // it has spread. `pauseDelay` is a little shorter than that rest.
        guard let pauseDelay = snapshot.delayBeforeReadingPause else { return shown }

        // A value that begins by the earliest possible pause would be on the paused map, so the
        // pause waits for it. Any value after that is ignored, which bounds the wait.
        let earliestPause = repairEnd + pauseDelay
        let laterValues = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= earliestPause
        }.map(\.value)

        // Before `convergenceTime`: a later value is still spreading.
        if laterValues.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
            return shown
        }

        // After `convergenceTime`: only the delay remains.
        let lastArrivals = laterValues.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }
        let convergenceTime = lastArrivals.reduce(repairEnd, max)
        shown.convergenceTime = convergenceTime
        shown.isBeingRepaired = snapshot.now <= convergenceTime + pauseDelay
        return shown
    }
}
