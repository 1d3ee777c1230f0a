import Checkers
import Engine

/// Estimates how a busy machine has affected the measurements that a challenge limits: the
/// latencies, and the messages per operation. See "Lateness" in `docs/development/tester.md`.
///
/// Lost time can raise a measurement, so that a good node misses a limit. It can also lower a
/// measurement, so that a slow or costly node passes:
///
/// * In a *stall*, the run's clock continues, but timers miss ticks, and more values share a batch.
///   That hides messages.
/// * A *suspension* is left out of the run's clock, but not of the nodes' clocks, so their timers
///   seem to fire early. That hides latency.
extension ProcessRun {
    /// Returns the lateness of the finished run. `cpuWait` is the longest time that a node is known
    /// to have waited for a CPU.
    func lateness(_ diagnosis: Diagnosis, traffic: TrafficCounts, cpuWait: TimeSpan)
        -> MachineLateness
    {
        // `duration` is the time in which clients work; the whole run includes the recovery period.
        let wholeRun = diagnosis.trafficLog.timing.end.sinceStart
        let duration = plan.scenario.workload.timeLimit ?? wholeRun
        let whileClientsWork = eventLoopDelays.prefix(until: .zero + duration)

        var lateness = whileClientsWork.lateness(maxLatency: diagnosis.maxLatency, cpuWait: cpuWait)
        let hasLatencies = !diagnosis.findings.stableLatencies.isEmpty
        guard ChallengeLimits.areMeant(for: plan.scenario), hasLatencies, duration > .zero else {
            return lateness
        }

        if whileClientsWork.suspension > .zero {
            let hidden = hiddenLatency(diagnosis, delays: whileClientsWork, duration: duration)
            lateness.possibleUnderstatement.median = hidden.median
            lateness.possibleUnderstatement.maximum = hidden.maximum
        }

        // Timers also send messages in the recovery period.
        let stalledShare = max(
            whileClientsWork.stall.inSeconds / duration.inSeconds,
            eventLoopDelays.stall.inSeconds / max(duration, wholeRun).inSeconds)
        lateness.possibleUnderstatement.messagesPerOperation = diagnosis.hiddenMessagesPerOperation(
            in: traffic, stalledShare: stalledShare)

        // Searching all messages for values takes time, so only a doubtful miss is worth it.
        let costs = [Metric.messagesPerOperation: traffic.messagesPerOperation ?? 0]
        let missedLimits = ChallengeLimits.all.flatMap { limits in
            limits.excesses(measuring: { metric in costs[metric] })
        }
        let isMissDoubtful = missedLimits.contains { lateness.canExplain($0, in: duration) }
        if isMissDoubtful {
            lateness.timerMessagesPerOperation = diagnosis.timedMessagesPerOperation(in: traffic)
        }
        return lateness
    }

    /// The amounts by which suspensions may have lowered the latencies.
    private struct HiddenLatency {
        let median: TimeSpan
        let maximum: TimeSpan
    }

    /// Estimates the latency that the suspensions in `delays` hide. The run must have latencies.
    private func hiddenLatency(_ diagnosis: Diagnosis, delays: EventLoopDelays, duration: TimeSpan)
        -> HiddenLatency
    {
        // A suspension shortens waits at nodes, but not the time on links.
        let hop = plan.scenario.network.latency.mean
        let hopCounts = diagnosis.hopCounts
        let medianWait = max(.zero, diagnosis.medianLatency - hop * hopCounts.median)
        let longestWait = max(.zero, diagnosis.maxLatency - hop * hopCounts.slowest)

        // The nodes' timers have run faster than the run's clock, by this share on average.
        let suspendedShare = delays.suspension.inSeconds / duration.inSeconds
        let median = TimeSpan.microseconds(Int64(Double(medianWait.microseconds) * suspendedShare))

        // The worst case calls for a second attempt. It would never let a fast node pass on a
        // machine that keeps stalling, so that attempt assumes that slow values recur. It can
        // therefore miss a single slow value.
        let maximum =
            plan.isSecondAttempt
            ? delays.lowerQuartileSuspension(within: longestWait, of: duration)
            : delays.peakSuspension(within: max(.zero, diagnosis.maxLatency - hop))
        return HiddenLatency(median: median, maximum: maximum)
    }
}

/// The numbers of hops by which values reached their last nodes.
private struct LastHopCounts {
    var median: Int64 = 1
    /// The hops of the slowest value.
    var slowest: Int64 = 1
}

/// A directed link, by the names of its ends.
private struct NamedLink: Hashable {
    let sender: String
    let destination: String
}

extension Diagnosis {
    /// The longest stable latency; zero if there is none.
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

        // The time at which a value was added stands for that value.
        let deliveriesByValue = Dictionary(grouping: flow.deliveries, by: \.start)
        let lastDeliveries = deliveriesByValue.values.compactMap(\.last)
        let counts = lastDeliveries.map(\.path.hopCount).sorted()
        guard let slowest = flow.slowestPath, !counts.isEmpty else { return LastHopCounts() }
        return LastHopCounts(
            median: Int64(counts[counts.count / 2]), slowest: Int64(slowest.hopCount))
    }

    /// Returns the messages per operation that may be missing from `traffic`, because the machine
    /// was stalled for a share of the run. Timers then miss ticks, and more values share a batch.
    fileprivate func hiddenMessagesPerOperation(in traffic: TrafficCounts, stalledShare: Double)
        -> Double
    {
        guard let measured = traffic.messagesPerOperation else { return 0 }

        // Roughly, the stalled time would have had messages at the rate of the other time.
        let minRunningShare = 0.01
        let growthFactor = 1 / max(minRunningShare, 1 - stalledShare)
        let roughAmount = measured * (growthFactor - 1)

        // Searching all messages for values takes time, and seldom changes a verdict.
        let isNearLimit = ChallengeLimits.all.contains {
            (measured...measured + roughAmount).contains($0.messagesPerOperation)
        }
        guard isNearLimit, let flow = valueFlow, flow.explainsAllReads else { return roughAmount }

        // A batch cannot split into more messages than it has values, and neither can its reply.
        // Stalls therefore hide no messages of a flood.
        var impossibleMessages = 0.0
        for size in batchSizes(in: flow) {
            impossibleMessages += max(0, growthFactor - Double(size))
        }
        let overestimate = measured * impossibleMessages / Double(traffic.serverSendCount)
        return max(0, roughAmount - overestimate)
    }

    /// Returns the messages per operation that a timer may have prompted: all but those that
    /// forward a single new value, and their replies. Nil unless the messages explain all values.
    fileprivate func timedMessagesPerOperation(in traffic: TrafficCounts) -> Double? {
        guard let flow = valueFlow, flow.explainsAllReads else { return nil }
        let forwardedCount = batchSizes(in: flow).count { $0 == 1 }
        return traffic.perOperation(peerMessages.count - forwardedCount)
    }

    /// Returns the number of values in each message that only new values have prompted, and the
    /// same number for its reply. A timer may have prompted a message that repeats a value on its
    /// link, or whose type is also sent without values.
    private func batchSizes(in flow: ValueFlow) -> [Int] {
        // A *carrier* is a message with values. Messages are identified by their `sendOrder`.
        let carrierIDs = Set(flow.carriers.map(\.message.sendOrder))
        let periodicTypes = Set(
            peerMessages.lazy.filter { !carrierIDs.contains($0.sendOrder) }.map(\.type))

        var valuesSentOnLink: [NamedLink: ValueSet] = [:]
        var sizeOfBatch: [Int: Int] = [:]
        for carrier in flow.carriers where !periodicTypes.contains(carrier.message.type) {
            let message = carrier.message
            let link = NamedLink(sender: message.sender, destination: message.destination)
            let newValues = carrier.values.subtracting(valuesSentOnLink[link] ?? ValueSet())
            valuesSentOnLink[link, default: ValueSet()].formUnion(newValues)

            let hasOnlyNewValues = newValues.count == carrier.values.count
            if hasOnlyNewValues { sizeOfBatch[message.sendOrder] = newValues.count }
        }

        return peerMessages.compactMap { message in
            if let size = sizeOfBatch[message.sendOrder] { return size }
            guard let requestIndex = message.requestIndex else { return nil }
            return sizeOfBatch[trafficLog.messages[requestIndex].sendOrder]
        }
    }
}
