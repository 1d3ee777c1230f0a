import Checkers
import Engine

/// The effects of a busy machine on the measurements. See `docs/development/tester.md`.
extension ProcessRun {
    /// Returns the lateness of the finished run. `cpuWait` is the longest time that a node is known
    /// to have waited for a CPU.
    func lateness(_ diagnosis: Diagnosis, traffic: TrafficCounts, cpuWait: TimeSpan)
        -> MachineLateness
    {
        let wholeRun = diagnosis.trafficLog.timing.end.sinceStart
        let duration = plan.scenario.workload.timeLimit ?? wholeRun
        let whileClientsWork = eventLoopDelays.prefix(until: .zero + duration)
        let latencies = diagnosis.findings.stableLatencies
        let maximum = TimeSpan.milliseconds(Int64(latencies.last ?? 0))
        var lateness = whileClientsWork.lateness(maxLatency: maximum, cpuWait: cpuWait)
        guard ChallengeLimits.areMeant(for: plan.scenario), !latencies.isEmpty, duration > .zero
        else { return lateness }

        if whileClientsWork.suspension > .zero {
            // A suspension shortens waits at nodes, but not the time on links.
            let hop = plan.scenario.network.latency.mean
            let hopCounts = diagnosis.hopCounts
            let median = TimeSpan.milliseconds(Int64(latencies[latencies.count / 2]))
            let medianWait = max(.zero, median - hop * hopCounts.median)
            let longestWait = max(.zero, maximum - hop * hopCounts.slowest)

            // The nodes' timers have run faster than the run's clock, by this share on average.
            let lead = whileClientsWork.suspension.inSeconds / duration.inSeconds
            lateness.possibleUnderstatement.median = .microseconds(
                Int64(Double(medianWait.microseconds) * lead))

            // The worst case calls for a second attempt. It would never let a fast node pass on a
            // machine that keeps stalling, so that attempt assumes that slow values recur. It can
            // therefore miss a single slow value.
            lateness.possibleUnderstatement.maximum =
                plan.isSecondAttempt
                ? whileClientsWork.lowerQuartileSuspension(within: longestWait, of: duration)
                : whileClientsWork.peakSuspension(within: max(.zero, maximum - hop))
        }

        // Timers also send messages in the recovery period.
        let stalledShare = max(
            whileClientsWork.stall.inSeconds / duration.inSeconds,
            eventLoopDelays.stall.inSeconds / max(duration, wholeRun).inSeconds)
        lateness.possibleUnderstatement.messagesPerOperation = diagnosis.hiddenMessagesPerOperation(
            in: traffic, stalledShare: stalledShare)

        // Searching all messages for values takes time, so only a doubtful miss is worth it.
        let costs = [Metric.messagesPerOperation: traffic.messagesPerOperation ?? 0]
        let misses = ChallengeLimits.all.flatMap { $0.excesses(measuring: { costs[$0] }) }
        if misses.contains(where: { lateness.canExplain($0, in: duration) }) {
            lateness.timerMessagesPerOperation = diagnosis.timedMessagesPerOperation(in: traffic)
        }
        return lateness
    }
}

extension Diagnosis {
    /// The numbers of hops by which values reached their last nodes: the median, and that of the
    /// slowest value. Both are 1 unless the messages explain all values.
    fileprivate var hopCounts: (median: Int64, slowest: Int64) {
        guard let flow = valueFlow, flow.explainsAllReads else { return (1, 1) }
        let lastDeliveries = Dictionary(grouping: flow.deliveries, by: \.start).values
            .compactMap(\.last)
        let counts = lastDeliveries.map(\.path.hopCount).sorted()
        guard let slowest = flow.slowestPath, !counts.isEmpty else { return (1, 1) }
        return (Int64(counts[counts.count / 2]), Int64(slowest.hopCount))
    }

    /// Returns the messages per operation that may be missing from `traffic`, because the machine
    /// was stalled for a share of the run. Timers then miss ticks, and more values share a batch.
    fileprivate func hiddenMessagesPerOperation(in traffic: TrafficCounts, stalledShare: Double)
        -> Double
    {
        guard let measured = traffic.messagesPerOperation else { return 0 }
        let growth = 1 / max(0.01, 1 - stalledShare)
        let roughAmount = measured * (growth - 1)

        // Searching all messages for values takes time, and seldom changes a verdict.
        let isNearLimit = ChallengeLimits.all.contains {
            (measured...measured + roughAmount).contains($0.messagesPerOperation)
        }
        guard isNearLimit, let flow = valueFlow, flow.explainsAllReads else { return roughAmount }

        // A batch cannot split into more messages than it has values, and neither can its reply.
        // Stalls therefore hide no messages of a flood.
        let overestimate = batchSizes(in: flow).reduce(0.0) { $0 + max(0, growth - Double($1)) }
        return max(0, roughAmount - measured * overestimate / Double(traffic.serverSendCount))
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
        let carriers = Set(flow.carriers.map(\.message.sendOrder))
        let periodicTypes = Set(
            peerMessages.lazy.filter { !carriers.contains($0.sendOrder) }.map(\.type))
        var sent: [[String]: ValueSet] = [:]
        var sizes: [Int: Int] = [:]

        for carrier in flow.carriers where !periodicTypes.contains(carrier.message.type) {
            let link = [carrier.message.sender, carrier.message.destination]
            let news = carrier.values.subtracting(sent[link] ?? ValueSet())
            sent[link, default: ValueSet()].formUnion(news)
            if news.count == carrier.values.count { sizes[carrier.message.sendOrder] = news.count }
        }

        return peerMessages.compactMap { message in
            let request = message.requestIndex.map { trafficLog.messages[$0] }
            return sizes[message.sendOrder] ?? request.flatMap { sizes[$0.sendOrder] }
        }
    }
}
