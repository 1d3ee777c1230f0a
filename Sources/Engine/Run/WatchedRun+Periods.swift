/// The parts of a run between its changes, which the dashboard compares with each other.
///
/// `stretches` lists the periods of the `PeriodLog` one by one, with their statistics.
/// `currentPeriod` joins the latest periods that differ only in their load.
///
///     changes                topology       rate          now
///     stretches       ├─────────┼────────────┼─────────────┤
///     currentPeriod             ├──────────────────────────┤
extension WatchedRun {
    private var periods: PeriodLog { cluster.measurements.periods }

    /// The run so far in stretches, oldest first.
    package var stretches: [Stretch] {
        let earlier = periods.ended.filter { !$0.isEmpty }.map { ended in
            Stretch(
                scenario: ended.period.scenario, end: ended.end,
                statistics: cluster.measurements.statistics(of: ended, at: now))
        }
        return earlier + [
            Stretch(scenario: currentScenario, end: now, statistics: cluster.statistics)
        ]
    }

    /// The period since the latest change of topology, protocol or network, across changes of load.
    package var currentPeriod: RunPeriod {
        let currentIndex = periods.ended.count
        return periods.joinedPeriod(at: currentIndex)
    }

    /// The time of the latest change of topology, protocol or network, and the period before it;
    /// nil if there was none.
    package var latestPeriodBoundary: (at: Instant, before: RunPeriod)? {
        let ended = periods.ended
        guard let changeIndex = ended.lastIndex(where: { !$0.change.changesLoad }) else {
            return nil
        }

        // Several changes may come at the same time, with empty periods between them. Skip those.
        let beforeIndex = ended[...changeIndex].lastIndex { !$0.isEmpty } ?? changeIndex
        return (ended[changeIndex].end, periods.joinedPeriod(at: beforeIndex))
    }

    package var hasOpenRequests: Bool {
        let traffic = cluster.measurements.traffic
        return traffic.operationCount > traffic.replyCount + traffic.timeOutCount
    }

    /// Returns the undisturbed values of `period`. `snapshot` must be that of this moment.
    /// O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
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

extension PeriodLog.EndedPeriod {
    /// True if nothing happened in the period, because it ended as soon as it began.
    fileprivate var isEmpty: Bool {
        end == period.start && period.values.isEmpty && traffic.serverSendCount == 0
    }
}

/// The *undisturbed* values among those that were broadcast in a `RunPeriod`. A value is
/// undisturbed if all of these hold:
///
/// - None of its deliveries so far is late.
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

extension RunPeriod {
    fileprivate var completeUndisturbedValues: UndisturbedValues {
        // This histogram has one sample for each such value: its time to reach all live nodes.
        let timesToAllNodes = timely.propagation
        return UndisturbedValues(
            count: timesToAllNodes.count, deliveries: timely.deliveriesOfUndisturbedValues)
    }
}
