/// The parts of a run between its changes, which the dashboard compares with each other.
///
/// The `PeriodLog` begins a new *period* whenever the topology, the protocol, the network or the
/// clients' load changes, except when anti-entropy is merely added to repair a fault. `stretches`
/// lists these periods one by one, with their statistics. `currentPeriod` joins the latest periods
/// that differ only in their load.
///
///     changes                topology       rate          now
///     stretches       ├─────────┼────────────┼─────────────┤
///     currentPeriod             ├──────────────────────────┤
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

    /// The period since the latest change of topology, protocol or network, across changes of load.
    package var currentPeriod: RunPeriod {
        let currentIndex = periods.ended.count
        return periods.joinedPeriod(at: currentIndex)
    }

    /// The time of the latest change of topology, protocol or network, and the period before it;
    /// nil if there was none.
    package var latestPeriodBoundary: (at: Instant, before: RunPeriod)? {
        let ended = periods.ended
        // Each ended period records the change that ended it.
        guard let changeIndex = ended.lastIndex(where: { !$0.change.changesLoad }) else {
            return nil
        }

        // Several changes may come at the same time, with empty periods between them. Skip those.
        let beforeIndex = ended[...changeIndex].lastIndex { !$0.isEmpty } ?? changeIndex
        return (ended[changeIndex].end, periods.joinedPeriod(at: beforeIndex))
    }

    /// True if a client waits for the reply to a request.
    package var hasOpenRequests: Bool {
        let traffic = cluster.measurements.traffic
        return traffic.operationCount > traffic.replyCount + traffic.timeOutCount
    }
}

extension PeriodLog.EndedPeriod {
    /// True if nothing happened in the period, because it ended as soon as it began.
    fileprivate var isEmpty: Bool {
        end == period.start && period.values.isEmpty && traffic.serverSendCount == 0
    }
}
