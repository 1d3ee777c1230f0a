import Engine

/// Estimates how a busy machine has changed the number of messages in a run of `broadcast`.
///
/// A *value* is a number that a client has broadcast. A node may forward each value at once, or
/// send a *batch* of new values at each tick of a timer. We assume that lost time affects only the
/// messages that timers prompt: while the machine stalls, a node misses ticks, and so sends fewer
/// and larger batches.
///
/// `peerMessages` are all messages between nodes. `valueFlow` infers which values each of them
/// carries. It is trusted only if it `explainsAllReads`: the inferred messages account for every
/// value that a client has read.
extension Diagnosis {
    /// Returns the messages per operation that may be missing from `traffic`, because the machine
    /// was stalled for `stalledShare` of the run.
    ///
    /// If it was stalled for half of the run, each message might have been two, so 15 measured
    /// messages may hide 15 more. But a message with a single new value cannot have been two, and
    /// hides none.
    func hiddenMessagesPerOperation(in traffic: TrafficCounts, stalledShare: Double)
        -> Double
    {
        guard let measured = traffic.messagesPerOperation else { return 0 }

        // Roughly, the stalled time would have had messages at the rate of the other time.
        let minRunningShare = 0.01  // prevents a division by zero
        let growthFactor = 1 / max(minRunningShare, 1 - stalledShare)
        let roughAmount = measured * (growthFactor - 1)

        // A better estimate must search all messages for values, which takes time. It is made only
        // if the rough amount would lift the measurement to a challenge's limit, such as 30.
        let possibleRange = measured...measured + roughAmount
        let isNearLimit = ChallengeLimits.all.contains { limits in
            possibleRange.contains(limits.messagesPerOperation)
        }
        guard isNearLimit, let flow = valueFlow, flow.explainsAllReads else { return roughAmount }

        // The rough amount lets each message grow into `growthFactor` messages, say 4. But a batch
        // of 3 values can split into only 3 messages, so 1 of the 4 is impossible. Likewise,
        // it can have only 3 replies.
        var impossibleMessages = 0.0
        for size in batchSizes(in: flow) {
            impossibleMessages += max(0, growthFactor - Double(size))
        }

        // Convert that count to messages per operation. `measured` is the figure for all
        // `serverSendCount` messages that nodes have sent to each other.
        let overestimate = measured * impossibleMessages / Double(traffic.serverSendCount)
        return max(0, roughAmount - overestimate)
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
    /// A batch is a message that is sent only because there are new values. Two kinds of message
    /// are left out, because a timer may send them anyway: those that repeat a value on their link,
    /// and those of a *periodic* type, which is also sent without values.
    ///
    ///     values on one link    sizes of the message and its reply
    ///     [1]                   1, 1
    ///     [2, 3]                2, 2
    ///     [3, 4]                none, because 3 is repeated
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
