/// The *undisturbed* values among those that were broadcast in a `RunPeriod`, a stretch of a run.
/// A value is undisturbed if all of these hold:
///
/// - All its deliveries so far are *timely*: no fault has delayed its arrival at any node.
/// - It has not become complete merely because the last nodes without it crashed.
/// - It has not been spreading during a change of settings, other than the clients' load.
package struct UndisturbedValues: Hashable, Sendable {
    /// The number of these values, including those that some live node still lacks.
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

extension WatchedRun {
    /// Returns the undisturbed values of `period`. `snapshot` must be that of this moment.
    /// O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
        // Begin with the *complete* values, which every live node holds.
        var undisturbed = period.completeUndisturbedValues

        // Add the incomplete values, but only those since the latest change of settings. An older
        // one was spreading during that change, or a restart has made it incomplete again.
        let valuesSinceChange = cluster.measurements.periods.firstValueOfSettings..<Int.max
        let candidates = period.values.clamped(to: valuesSinceChange)
        let timelyLatencyBuffer = cluster.measurements.timelyLatencyBuffer
        let liveCount = snapshot.nodeStates.count { $0 != .down }

        for entry in snapshot.valueStates.incomplete where candidates.contains(entry.value.index) {
            // The buffer has the latencies of its past deliveries only if all of them were timely.
            guard let latencies = timelyLatencyBuffer[entry.value] else { continue }
            if !entry.missingNodes.isEmpty, cluster.measurements.hasMetFault(entry.value) {
                continue
            }

            undisturbed.count += 1
            for latency in latencies { undisturbed.deliveries.record(latency, count: 1) }
            undisturbed.backlog.add(
                entry, liveCount: liveCount, isRunOver: snapshot.phase == .finished)
        }
        return undisturbed
    }
}

extension RunPeriod {
    /// The undisturbed values that every live node holds.
    fileprivate var completeUndisturbedValues: UndisturbedValues {
        // This histogram has one sample for each such value: its time to reach all live nodes.
        let timesToAllNodes = timely.propagation
        return UndisturbedValues(
            count: timesToAllNodes.count, deliveries: timely.deliveriesOfUndisturbedValues)
    }
}
