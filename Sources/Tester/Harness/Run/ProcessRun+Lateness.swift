import Checkers
import Engine

/// Estimates how a busy machine has affected the measurements of a broadcast test. A *challenge*
/// sets limits on them: on the messages per operation, and on the median and the maximum *latency*,
/// the time until all reads show a broadcast value. See "Lateness" in `docs/development/tester.md`.
///
/// The tester *loses time* when the machine keeps its event loop from running. Lost time can raise
/// a measurement, so that a good node misses a limit. It can also lower a measurement, so that a
/// slow or costly node passes:
///
/// * The first 200 ms of each loss are a *stall*, in which the run's clock continues. The nodes'
///   timers miss ticks, so more values share a message. That hides messages.
/// * The rest is a *suspension*, which the run's clock leaves out. The nodes' clocks count it, so
///   their timers seem to fire early. That hides latency.
///
/// A run passes only if it keeps the limits with these hidden amounts added.
extension ProcessRun {
    /// Returns the time that the finished run has lost, and the amounts that this may hide.
    /// `cpuWait` is the longest time that a node is known to have waited for a CPU.
    func lateness(_ diagnosis: Diagnosis, traffic: TrafficCounts, cpuWait: TimeSpan)
        -> MachineLateness
    {
        // Clients work for `workTime`. The rest of the run is a period for the nodes to recover.
        let totalTime = diagnosis.trafficLog.timing.end.sinceStart
        let workTime = plan.scenario.workload.timeLimit ?? totalTime
        let delaysInWork = eventLoopDelays.prefix(until: .zero + workTime)

        var lateness = delaysInWork.lateness(maxLatency: diagnosis.maxLatency, cpuWait: cpuWait)

        // The hidden amounts matter only in a run with the cluster and the load of a challenge.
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

        // The messages that stalls hide. Timers also send in the recovery period, so use the
        // stalled share of the work time or of the whole run, whichever is higher.
        let shareOfWork = delaysInWork.stall.inSeconds / workTime.inSeconds
        let shareOfRun = eventLoopDelays.stall.inSeconds / max(workTime, totalTime).inSeconds
        let stalledShare = max(shareOfWork, shareOfRun)
        lateness.possibleUnderstatement.messagesPerOperation = diagnosis.hiddenMessagesPerOperation(
            in: traffic, stalledShare: stalledShare)

        // Lost time can also excuse too many messages, but only those that timers prompt. Counting
        // them means searching all messages for values, so it is done only if it matters.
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

        // The median: the nodes' timers have run faster than the run's clock by this share, on
        // average. With a share of 10 %, a wait of 150 ms hides 15 ms.
        let suspendedShare = delays.suspension.inSeconds / duration.inSeconds
        let median = TimeSpan.microseconds(Int64(Double(medianWait.microseconds) * suspendedShare))

        // The maximum. If a busy machine leaves a limit in doubt, the test may be run once more.
        let maximum: TimeSpan
        let isFirstAttempt = !plan.isSecondAttempt
        if isFirstAttempt {
            // Assume the worst: the slowest value made only one hop, and waited through the period
            // with the most suspension.
            let longestPossibleWait = max(.zero, diagnosis.maxLatency - hopLatency)
            maximum = delays.peakSuspension(within: longestPossibleWait)
        } else {
            // On a machine that keeps stalling, the worst case would never let a fast node pass.
            // So assume that slow values recur, and that some have met only little suspension.
            // This can miss a single slow value.
            maximum = delays.lowerQuartileSuspension(within: longestWait, of: duration)
        }
        return HiddenLatency(median: median, maximum: maximum)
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

    /// The hops of the values, from `valueFlow`, which infers the values in each message. Both
    /// counts are 1 if the inferred messages do not account for every value that clients have read.
    fileprivate var hopCounts: LastHopCounts {
        guard let flow = valueFlow, flow.explainsAllReads else { return LastHopCounts() }

        // A delivery is a value's first arrival at a node. It does not name its value, so group the
        // deliveries by `start`, the time at which a client broadcast the value.
        let deliveriesByValue = Dictionary(grouping: flow.deliveries, by: \.start)
        let lastDeliveries = deliveriesByValue.values.compactMap(\.last)
        let counts = lastDeliveries.map(\.path.hopCount).sorted()
        guard let slowest = flow.slowestPath, !counts.isEmpty else { return LastHopCounts() }
        return LastHopCounts(
            median: Int64(counts[counts.count / 2]), slowest: Int64(slowest.hopCount))
    }
}
