import Engine

/// Estimates how a busy machine has changed the number of messages in a run of `broadcast`.
///
/// We assume that lost time affects only the messages that timers prompt, and not those that
/// forward each value at once. A node that sends a *batch* of new values at each tick misses ticks
/// while the machine stalls, and so sends fewer and larger batches.
///
/// `valueFlow` says which values each message carries. It is trusted only if it `explainsAllReads`.
extension Diagnosis {
    /// Returns the messages per operation that may be missing from `traffic`, because the machine
    /// was stalled for a share of the run.
    ///
    /// If that share is half, each message might have been two, so 15 measured messages may hide 15
    /// more. But a message with a single new value cannot have been two, and hides none.
    func hiddenMessagesPerOperation(in traffic: TrafficCounts, stalledShare: Double)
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

        // The rough amount lets each message grow into `growthFactor` messages, say 4. But a batch
        // of 3 values can split into only 3, so 1 is impossible. The same holds for its reply.
        var impossibleMessages = 0.0
        for size in batchSizes(in: flow) {
            impossibleMessages += max(0, growthFactor - Double(size))
        }

        // `measured` stands for all `serverSendCount` messages, so take out the same share of it.
        let overestimate = measured * impossibleMessages / Double(traffic.serverSendCount)
        return max(0, roughAmount - overestimate)
    }

    /// Returns the messages per operation that a timer may have prompted: all but those that
    /// forward a single new value, and their replies. Nil unless the messages explain all values.
    func timedMessagesPerOperation(in traffic: TrafficCounts) -> Double? {
        guard let flow = valueFlow, flow.explainsAllReads else { return nil }

        // A batch of one value counts as forwarded at once, without a timer.
        let forwardedCount = batchSizes(in: flow).count { $0 == 1 }
        return traffic.perOperation(peerMessages.count - forwardedCount)
    }

    /// Returns the number of values in each batch, and the same number again for its reply.
    ///
    /// A message is no batch if a timer would have prompted it even without new values. That may be
    /// so if it repeats a value on its link, or if its type is also sent without values. For three
    /// messages on one link, each with a reply:
    ///
    ///     [1]       1, 1
    ///     [2, 3]    2, 2
    ///     [3, 4]    no sizes, because it repeats 3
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
