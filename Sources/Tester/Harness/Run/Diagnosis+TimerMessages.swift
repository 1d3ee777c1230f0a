import Engine

/// Estimates how a busy machine has changed the number of messages in a run of `broadcast`.
///
/// A node may forward each value at once, or send a batch at each tick of a timer. We assume that
/// lost time affects only the messages that timers prompt: while the machine stalls, a node misses
/// ticks, and so sends fewer and larger batches.
///
/// `valueFlow` is trusted only if it `explainsAllReads`.
extension Diagnosis {
    /// Returns the messages per operation that may be missing from `traffic`, because the machine
    /// was stalled for `stalledShare` of the run.
    ///
    /// Suppose that 10 messages per operation were measured, and the machine was stalled for three
    /// quarters of the run:
    ///
    /// 1. The rough estimate lets each message grow into 4, so 30 messages are hidden.
    /// 2. The refined estimate lets a batch split into at most one message per value. If every
    ///    message is a batch of 3 values, each grows into 3, so only 20 messages are hidden.
    func hiddenMessagesPerOperation(in traffic: TrafficCounts, stalledShare: Double)
        -> Double
    {
        guard let measured = traffic.messagesPerOperation else { return 0 }

        // 1. Assume that the stalled time would have had messages at the rate of the other time.
        let minRunningShare = 0.01  // prevents a division by zero
        let growthFactor = 1 / max(minRunningShare, 1 - stalledShare)
        let roughEstimate = measured * (growthFactor - 1)

        // Refining must search all messages for values, which takes time. So it is done only if the
        // hidden messages could reach the limit of a challenge, such as 30.
        let possibleRange = measured...measured + roughEstimate
        let mayReachLimit = ChallengeLimits.all.contains { limits in
            possibleRange.contains(limits.messagesPerOperation)
        }
        guard mayReachLimit, let flow = valueFlow, flow.explainsAllReads else {
            return roughEstimate
        }

        // 2. Subtract the messages for which the batches have too few values. To get their number
        // per operation, use that `serverSendCount` messages make `measured` per operation.
        let impossibleCount = impossibleMessageCount(in: flow, growthFactor: growthFactor)
        let impossiblePerOperation = measured * impossibleCount / Double(traffic.serverSendCount)
        return max(0, roughEstimate - impossiblePerOperation)
    }

    /// Returns the number of messages that growth by `growthFactor` assumes, but for which there
    /// are no values. With a factor of 4, a batch of 3 values adds 1, and so does its reply.
    private func impossibleMessageCount(in flow: ValueFlow, growthFactor: Double) -> Double {
        var count = 0.0
        for size in batchSizes(in: flow) {
            count += max(0, growthFactor - Double(size))
        }
        return count
    }

    /// Returns the messages per operation that a timer may have prompted: all but those that
    /// forward a single new value, and their replies. Nil if `valueFlow` cannot be trusted.
    func timedMessagesPerOperation(in traffic: TrafficCounts) -> Double? {
        guard let flow = valueFlow, flow.explainsAllReads else { return nil }

        // A batch of one value counts as forwarded at once, without a timer.
        let forwardedCount = batchSizes(in: flow).count { $0 == 1 }
        return traffic.perOperation(peerMessages.count - forwardedCount)
    }

    /// Returns the number of values in each batch, and the same number again for its reply.
    ///
    /// A message counts as a batch only if new values have prompted it. Two kinds of message do not
    /// count, because a timer may send them anyway: those that repeat a value to the same receiver,
    /// and those of a *periodic* type, which is also sent without values.
    ///
    ///     messages from n1 to n2    sizes of the message and its reply
    ///     [1]                       1, 1
    ///     [2, 3]                    2, 2
    ///     [3, 4]                    none, because 3 is repeated
    private func batchSizes(in flow: ValueFlow) -> [Int] {
        // Messages are identified by their `sendOrder`.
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

            // A reply has the size of the request that it answers.
            guard let requestIndex = message.requestIndex else { return nil }
            return sizeOfBatch[trafficLog.messages[requestIndex].sendOrder]
        }
    }
}

/// A directed link, by the names of its ends.
private struct NamedLink: Hashable {
    let sender: String
    let destination: String
}
