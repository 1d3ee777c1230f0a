import Checkers
import Engine

/// Estimates how a busy machine has affected the measurements that a challenge limits: the
/// latencies, and the messages per operation. See "Lateness" in `docs/development/tester.md`.
///
/// The tester *loses time* when the machine keeps its event loop from running. Lost time can raise
/// a measurement, so that a good node misses a limit. It can also lower a measurement, so that a
/// slow or costly node passes:
///
/// * In a *stall*, the run's clock continues, but timers miss ticks, and more values share a batch.
///   That hides messages.
/// * A *suspension* is left out of the run's clock, but not of the nodes' clocks, so their timers
///   seem to fire early. That hides latency.
///
/// A run passes only if it keeps the limits with these hidden amounts added.
extension ProcessRun {
    /// Returns the lateness of the finished run. `cpuWait` is the longest time that a node is known
    /// to have waited for a CPU.
    func lateness(_ diagnosis: Diagnosis, traffic: TrafficCounts, cpuWait: TimeSpan)
        -> MachineLateness
    {
        // A run has the time in which clients work, and then a recovery period.
        let totalTime = diagnosis.trafficLog.timing.end.sinceStart
        let workTime = plan.scenario.workload.timeLimit ?? totalTime
        let delaysInWork = eventLoopDelays.prefix(until: .zero + workTime)

        // The time that was lost. The rest matters only for the limits of challenges.
        var lateness = delaysInWork.lateness(maxLatency: diagnosis.maxLatency, cpuWait: cpuWait)
        let hasLatencies = !diagnosis.findings.stableLatencies.isEmpty
        guard ChallengeLimits.areMeant(for: plan.scenario), hasLatencies, workTime > .zero else {
            return lateness
        }

        // The latency that suspensions hide.
        if delaysInWork.suspension > .zero {
            let hidden = hiddenLatency(diagnosis, delays: delaysInWork, duration: workTime)
            lateness.possibleUnderstatement.median = hidden.median
            lateness.possibleUnderstatement.maximum = hidden.maximum
        }

        // The messages that stalls hide. Timers also send in the recovery period, so the share of
        // the whole run counts if it is higher.
        let shareOfWork = delaysInWork.stall.inSeconds / workTime.inSeconds
        let shareOfRun = eventLoopDelays.stall.inSeconds / max(workTime, totalTime).inSeconds
        let stalledShare = max(shareOfWork, shareOfRun)
        lateness.possibleUnderstatement.messagesPerOperation = diagnosis.hiddenMessagesPerOperation(
            in: traffic, stalledShare: stalledShare)

        // Lost time excuses only messages that timers prompt. Counting those means searching all
        // messages for values, which takes time, so it is done only if it matters.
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
        let measurements = [Metric.messagesPerOperation: traffic.messagesPerOperation ?? 0]
        let missedLimits = ChallengeLimits.all.flatMap { limits in
            limits.excesses(measuring: { metric in measurements[metric] })
        }
        return missedLimits.contains { lateness.canExplain($0, in: duration) }
    }

    // MARK: Hidden latency

    /// The amounts by which suspensions may have lowered the latencies.
    private struct HiddenLatency {
        let median: TimeSpan
        let maximum: TimeSpan
    }

    /// Estimates the latency that the suspensions in `delays` hide. The run must have latencies.
    private func hiddenLatency(_ diagnosis: Diagnosis, delays: EventLoopDelays, duration: TimeSpan)
        -> HiddenLatency
    {
        // A suspension shortens waits at nodes, but not the time on links. A value that took 450 ms
        // for 3 hops of 100 ms has waited 150 ms.
        let hopLatency = plan.scenario.network.latency.mean
        let hopCounts = diagnosis.hopCounts
        let medianWait = max(.zero, diagnosis.medianLatency - hopLatency * hopCounts.median)
        let longestWait = max(.zero, diagnosis.maxLatency - hopLatency * hopCounts.slowest)

        // The nodes' timers have run faster than the run's clock, by this share on average.
        let suspendedShare = delays.suspension.inSeconds / duration.inSeconds
        let median = TimeSpan.microseconds(Int64(Double(medianWait.microseconds) * suspendedShare))

        let maximum: TimeSpan
        if plan.isSecondAttempt {
            // On a machine that keeps stalling, the worst case would never let a fast node pass.
            // So assume that slow values recur, and that some have met only little suspension.
            // This can miss a single slow value.
            maximum = delays.lowerQuartileSuspension(within: longestWait, of: duration)
        } else {
            // Assume the worst: a value made only one hop, and waited through the period with the
            // most suspension. If the limit is in doubt then, the test may get a second attempt.
            let longestPossibleWait = max(.zero, diagnosis.maxLatency - hopLatency)
            maximum = delays.peakSuspension(within: longestPossibleWait)
        }
        return HiddenLatency(median: median, maximum: maximum)
    }
}

/// The numbers of hops by which values reached their last nodes.
private struct LastHopCounts {
    var median: Int64 = 1
    /// The hops of the slowest value.
    var slowest: Int64 = 1
}

extension Diagnosis {
    /// The longest *stable latency* (the time until all reads show a value); zero if there is none.
    fileprivate var maxLatency: TimeSpan {
        .milliseconds(Int64(findings.stableLatencies.last ?? 0))
    }

    /// The median of the stable latencies, of which there must be at least one.
    fileprivate var medianLatency: TimeSpan {
        let latencies = findings.stableLatencies
        return .milliseconds(Int64(latencies[latencies.count / 2]))
    }

    /// The hops of the values. Both counts are 1 unless the messages explain all values.
    fileprivate var hopCounts: LastHopCounts {
        guard let flow = valueFlow, flow.explainsAllReads else { return LastHopCounts() }

        // A delivery is a value's first arrival at a node. It does not name its value, so its
        // `start`, the time at which a client added the value, stands for it.
        let deliveriesByValue = Dictionary(grouping: flow.deliveries, by: \.start)
        let lastDeliveries = deliveriesByValue.values.compactMap(\.last)
        let counts = lastDeliveries.map(\.path.hopCount).sorted()
        guard let slowest = flow.slowestPath, !counts.isEmpty else { return LastHopCounts() }
        return LastHopCounts(
            median: Int64(counts[counts.count / 2]), slowest: Int64(slowest.hopCount))
    }
}
