import Checkers
import Engine

/// Estimates how a busy machine has affected the measurements that a challenge limits: the messages
/// per operation, and the median and the maximum stable latency. See "Lateness" in
/// `docs/development/tester.md`.
///
/// The tester *loses time* when the machine keeps its event loop from running (see
/// `EventLoopDelays`). Lost time can raise a measurement, so that a good node misses a limit. It
/// can also lower a measurement, so that a slow or costly node passes. Take a node that sends its
/// new values in a batch every 50 ms:
///
/// - In a stall, the node's timer misses ticks, so one large batch replaces up to four small ones.
///   That hides messages.
/// - In a suspension, a value may wait its 50 ms for the next batch while the run's clock stands
///   still. That hides latency.
///
/// A run passes only if it keeps the limits with these hidden amounts added.
extension ProcessRun {
    /// Returns the time that the finished run has lost, and the amounts that this may hide.
    func lateness(_ diagnosis: Diagnosis, traffic: TrafficCounts, cpuWait: TimeSpan)
        -> MachineLateness
    {
        // Clients work for `workTime`. The rest of the run is a period for the nodes to recover.
        let totalTime = diagnosis.trafficLog.timing.end.sinceStart
        let workTime = plan.scenario.workload.timeLimit ?? totalTime
        let delaysInWork = clock.eventLoopDelays.prefix(until: .zero + workTime)

        var lateness = delaysInWork.lateness(maxLatency: diagnosis.maxLatency, cpuWait: cpuWait)

        // The hidden amounts matter only in a run with the cluster and the load of a challenge.
        let hasLatencies = !diagnosis.findings.stableLatencies.isEmpty
        guard ChallengeLimits.areMeant(for: plan.scenario), hasLatencies, workTime > .zero else {
            return lateness
        }

        // The latency that suspensions hide.
        if delaysInWork.suspension > .zero {
            let hopCounts = diagnosis.hopCounts
            lateness.possibleUnderstatement.median = hiddenMedianLatency(
                diagnosis.medianLatency, hopCount: hopCounts.median, delays: delaysInWork,
                duration: workTime)
            lateness.possibleUnderstatement.maximum = hiddenMaxLatency(
                diagnosis.maxLatency, hopCount: hopCounts.slowest, delays: delaysInWork,
                duration: workTime)
        }

        // The messages that stalls hide. Timers also send in the recovery period, so use the
        // stalled share of the work time or of the whole run, whichever is higher.
        let shareOfWork = delaysInWork.stall.inSeconds / workTime.inSeconds
        let shareOfRun = clock.eventLoopDelays.stall.inSeconds / max(workTime, totalTime).inSeconds
        let stalledShare = max(shareOfWork, shareOfRun)
        lateness.possibleUnderstatement.messagesPerOperation = diagnosis.hiddenMessagesPerOperation(
            in: traffic, stalledShare: stalledShare)

        // Lost time may also have added messages, but only ones that timers prompt, such as
        // retries. Counting those takes a search of all messages, so it is done only if it matters.
        if mayExplainTooManyMessages(lateness, traffic: traffic, duration: workTime) {
            lateness.timerMessagesPerOperation = diagnosis.timedMessagesPerOperation(in: traffic)
        }
        return lateness
    }

    /// Returns true if the run has missed a limit on messages per operation by so little that
    /// `lateness` may be the cause.
    private func mayExplainTooManyMessages(
        _ lateness: MachineLateness, traffic: TrafficCounts, duration: TimeSpan
    ) -> Bool {
        // Pass only this measurement, so that the limits on latency are ignored.
        let measurements = [Metric.messagesPerOperation: traffic.messagesPerOperation ?? 0]
        let missedLimits = ChallengeLimits.all.flatMap { limits in
            limits.excesses(measuring: { metric in measurements[metric] })
        }
        return missedLimits.contains { lateness.canExplain($0, in: duration) }
    }

    // MARK: Hidden latency

    /// Returns the *wait* of a value: the part of its latency that it spent at nodes. A value that
    /// took 450 ms for 3 hops of 100 ms has waited 150 ms. A suspension shortens only the wait, and
    /// not the time on links.
    private func waitAtNodes(in latency: TimeSpan, hopCount: Int64) -> TimeSpan {
        let hopLatency = plan.scenario.network.latency.mean
        return max(.zero, latency - hopLatency * hopCount)
    }

    /// Returns the amount by which the suspensions in `delays` may have lowered the median latency.
    /// If they add up to 10 % of `duration`, the nodes' timers have run 10 % fast on average, and a
    /// wait of 150 ms hides 15 ms.
    private func hiddenMedianLatency(
        _ latency: TimeSpan, hopCount: Int64, delays: EventLoopDelays, duration: TimeSpan
    ) -> TimeSpan {
        let wait = waitAtNodes(in: latency, hopCount: hopCount)
        let suspendedShare = delays.suspension.inSeconds / duration.inSeconds
        return .microseconds(Int64(Double(wait.microseconds) * suspendedShare))
    }

    /// Returns the amount by which the suspensions in `delays` may have lowered the maximum
    /// latency: the time that was suspended while the slowest value waited.
    ///
    /// The estimate is strict at first. If a busy machine leaves a limit in doubt, the test may get
    /// a *second attempt*, in which the estimate is lenient.
    private func hiddenMaxLatency(
        _ latency: TimeSpan, hopCount: Int64, delays: EventLoopDelays, duration: TimeSpan
    ) -> TimeSpan {
        guard plan.isSecondAttempt else {
            // Assume the worst: the value made only one hop, and waited through the period with the
            // most suspension.
            return delays.peakSuspension(within: waitAtNodes(in: latency, hopCount: 1))
        }

        // On a machine that keeps stalling, the worst case would never let a fast node pass. So
        // assume that slow values recur, and that one of them waited in a fairly quiet period:
        // three quarters of all periods of that length have at least as much suspension. This can
        // miss a single slow value.
        let wait = waitAtNodes(in: latency, hopCount: hopCount)
        return delays.lowerQuartileSuspension(within: wait, of: duration)
    }
}

/// The numbers of hops that values took to the last node that they reached.
private struct LastHopCounts {
    /// The median over all values.
    var median: Int64 = 1
    /// The hops of the slowest value.
    var slowest: Int64 = 1
}

extension Diagnosis {
    /// The longest latency; zero if there is none. `stableLatencies` is in ascending milliseconds.
    fileprivate var maxLatency: TimeSpan {
        .milliseconds(Int64(findings.stableLatencies.last ?? 0))
    }

    /// The median of the latencies, of which there must be at least one.
    fileprivate var medianLatency: TimeSpan {
        let latencies = findings.stableLatencies
        return .milliseconds(Int64(latencies[latencies.count / 2]))
    }

    /// Both counts are 1 unless `valueFlow` explains all reads.
    fileprivate var hopCounts: LastHopCounts {
        guard let flow = valueFlow, flow.explainsAllReads else { return LastHopCounts() }

        // A delivery does not name its value, so group the deliveries by `start`, the time at which
        // a client broadcast the value.
        let deliveriesByValue = Dictionary(grouping: flow.deliveries, by: \.start)
        let lastDeliveries = deliveriesByValue.values.compactMap(\.last)
        let counts = lastDeliveries.map(\.path.hopCount).sorted()
        guard let slowest = flow.slowestPath, !counts.isEmpty else { return LastHopCounts() }
        return LastHopCounts(
            median: Int64(counts[counts.count / 2]), slowest: Int64(slowest.hopCount))
    }
}
