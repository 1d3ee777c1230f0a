/// The parts of a run between its changes of topology, protocol, network or rate.
extension WatchedRun {
    private var periods: PeriodLog { cluster.measurements.periods }

    /// The run so far in stretches, oldest first.
    public var stretches: [Stretch] {
        let earlier = periods.ended.filter { !$0.isEmpty }.map { ended in
            Stretch(
                scenario: ended.period.scenario, end: ended.end,
                statistics: cluster.measurements.statistics(of: ended, at: now))
        }
        return earlier + [
            Stretch(scenario: currentScenario, end: now, statistics: cluster.statistics)
        ]
    }

    /// The period since the latest change of topology, protocol or network, at any rate.
    package var currentPeriod: RunPeriod { periods.joinedPeriod(at: periods.ended.count) }

    /// The latest change of topology, protocol or network, with its time and the period before it;
    /// nil if there was none.
    package var latestSettingsChange: (change: LiveChange, at: Instant, before: RunPeriod)? {
        let ended = periods.ended
        guard let last = ended.lastIndex(where: { !$0.endsWithRate }) else { return nil }

        // Several changes may come at the same time.
        let before = ended[...last].lastIndex { !$0.isEmpty } ?? last
        return (ended[last].change, ended[last].end, periods.joinedPeriod(at: before))
    }

    /// Ends the current period, runs until its values have stopped spreading, and returns it.
    ///
    /// It gives up after `time`, or after about `deliveryLimit` deliveries. Clients at a rate go
    /// on, since their reads measure the stable latencies.
    package mutating func finishPeriod(within time: TimeSpan, deliveryLimit: Int) -> RunPeriod {
        let index = periods.ended.count
        let workload = currentScenario.workload
        apply(LiveCommand.change(.rate(workload.isConcurrent ? workload.rate : 0)))

        let values = periods.joinedPeriod(at: index).values
        let end = now + time
        let maxLearnedCount = learnedCount + deliveryLimit
        while now < end, learnedCount < maxLearnedCount, isSpreading(values) {
            run(until: now + .milliseconds(100))
        }
        return periods.joinedPeriod(at: index)
    }

    /// Returns true if one of the `values` has a pending delivery, or is on a detour.
    private func isSpreading(_ values: Range<Int>) -> Bool {
        guard phase != .finished else { return false }
        let snapshot = snapshot(newest: 0)
        return backlog(of: values, in: snapshot).spreadingCount > 0
            || snapshot.valueStates.incomplete.contains {
                values.contains($0.value.index) && $0.state.isUnderWay && !$0.state.isStranded
            }
    }

    /// True if a client waits for the reply to a request.
    package var hasOpenRequests: Bool {
        let traffic = cluster.measurements.traffic
        return traffic.operationCount > traffic.replyCount + traffic.timeOutCount
    }
}

extension PeriodLog.Ended {
    /// True if nothing happened in the period, because it ended as soon as it began.
    fileprivate var isEmpty: Bool {
        end == period.start && period.values.isEmpty && traffic.serverSendCount == 0
    }
}
