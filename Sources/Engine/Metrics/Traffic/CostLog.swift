/// The message counts of each of the newest values. They give the mean cost of a value, and the
/// number of messages that have carried one.
///
/// For the cost, each message is *charged* to one value. A message that disseminates a list of
/// values is charged to the first. Any other message, such as an empty batch, an acknowledgement or
/// one of anti-entropy, is charged to the newest value.
///
/// For example, a batch of the values 4, 5 and 6, of which the receiver already has 4, adds these
/// counts:
///
///     value   chargedCount   usefulCount   newValueCount   copyCount
///       4          1                                           1
///       5                         1              2             1
///       6                                                      1
///
/// A *change* is one that restarts the statistics, such as a new topology or rate. The cost can be
/// computed for the whole run, or for the time since the last change.
struct CostLog: Sendable {
    /// The counts of one value.
    struct Entry: Sendable {
        /// True once a node has accepted the value from a client.
        var isAccepted = false

        // The counts for `meanCost`.

        /// The messages that are charged to the value.
        var chargedCount: Int32 = 0
        /// Those of them that belong to anti-entropy.
        var gossipCount: Int32 = 0
        /// The useful messages whose first new value was this one. A message with new values from
        /// before and after a change can count once on each side.
        var usefulCount: Int32 = 0
        /// All new values that those useful messages brought.
        var newValueCount: Int32 = 0

        /// The messages sent before the value was accepted, for `steadyMessageCount`.
        var earlierSentCount = 0

        // The counts for `copyCount(of:)` and `carrierCount(of:)`.

        /// The messages that listed the value.
        var copyCount: Int32 = 0
        /// The messages with a node's whole set that included the value while it was the newest.
        var wholeSetCount: Int32 = 0
    }

    /// The number of values that are kept. Under load, hundreds of them are still spreading.
    private static let capacity = 4_096

    /// The entries of the newest values, indexed by value number. The slice keeps its indices when
    /// the oldest entries are removed.
    private(set) var entries: ArraySlice<Entry> = []
    private var acceptedCount = 0
    private var acceptedCountBeforeChange = 0
    /// The number of messages in the whole run.
    private var sentCount = 0
    private(set) var firstValueSinceChange = ValueID(0)
    /// The value in whose entry the latest delivered message counts as useful; nil while that
    /// message has brought nothing new.
    private var creditedValue: ValueID?

    /// True once the latest delivered message has brought a new value.
    var isDeliveryUseful: Bool { creditedValue != nil }

    // MARK: Counting

    @inline(__always)
    mutating func countSent(_ content: Message.Content) {
        sentCount += 1
        update(content.chargedValue) { $0.chargedCount += 1 }
        if content.isAntiEntropy { update(nil) { $0.gossipCount += 1 } }

        switch content.payload {
        case .one(let value): update(value) { $0.copyCount += 1 }
        case .batch(let values), .difference(let values, _):
            for value in values { update(value) { $0.copyCount += 1 } }
        case .all(let values):
            guard !entries.isEmpty else { break }
            let newest = ValueID(entries.endIndex - 1)
            guard values.contains(newest) else { break }
            update(newest) { $0.wholeSetCount += 1 }
        case .digest: break
        }
    }

    /// Notes that a message was delivered. Call `countNewValue` next for each new value in it.
    @inline(__always)
    mutating func beginDelivery() { creditedValue = nil }

    /// Counts a new value that the latest delivered message has brought.
    ///
    /// The message and all its new values are *credited* to the first of those values. But if that
    /// value is from before the last change, the first value from after the change starts a second
    /// credit. Suppose that `firstValueSinceChange` is 9:
    ///
    ///     new values   credited to 7         credited to 9
    ///     7, 8         1 message, 2 values   nothing
    ///     7, 8, 9      1 message, 2 values   1 message, 1 value
    ///     9, 7         nothing               1 message, 2 values
    @inline(__always)
    mutating func countNewValue(_ value: ValueID) {
        if startsCredit(value) {
            creditedValue = value
            update(value) { $0.usefulCount += 1 }
        }
        update(creditedValue) { $0.newValueCount += 1 }
    }

    @inline(__always)
    private func startsCredit(_ value: ValueID) -> Bool {
        guard let creditedValue else { return true }
        return creditedValue < firstValueSinceChange && value >= firstValueSinceChange
    }

    /// Records that a node has accepted `value`. A value counts only once.
    mutating func recordAcceptance(_ value: ValueID) {
        while value.index >= entries.endIndex { entries.append(Entry()) }
        while entries.count > Self.capacity { _ = entries.popFirst() }

        guard entries.indices.contains(value.index), !entries[value.index].isAccepted else {
            return
        }
        entries[value.index].isAccepted = true
        entries[value.index].earlierSentCount = sentCount
        acceptedCount += 1
    }

    mutating func noteChange() {
        acceptedCountBeforeChange = acceptedCount
        firstValueSinceChange = ValueID(entries.endIndex)
    }

    /// Changes the entry of `value`, or of the newest value for nil, if that entry is kept.
    private mutating func update(_ value: ValueID?, _ body: (inout Entry) -> Void) {
        let index = value?.index ?? entries.endIndex - 1
        if entries.indices.contains(index) { body(&entries[index]) }
    }

    // MARK: Queries

    /// Returns the number of messages that have listed `value`; nil if it is no longer kept.
    func copyCount(of value: ValueID) -> Int? {
        entries.indices.contains(value.index) ? Int(entries[value.index].copyCount) : nil
    }

    /// Returns the number of messages that have carried `value`, in a list or in a node's whole
    /// set; nil if it is no longer kept. Whole sets count only while `value` is the newest value.
    func carrierCount(of value: ValueID) -> Int? {
        copyCount(of: value).map { $0 + Int(entries[value.index].wholeSetCount) }
    }

    // MARK: The mean cost

    // The mean number of messages per value, over the whole run or since the last change.
    //
    // A value that is still spreading has caused only some of its messages, and would lower the
    // mean. So such values are taken out, with the messages that are charged to them:
    //
    //     (all messages - messages of spreading values) / (all values - spreading values)
    //
    // To find the spreading values, a search goes back from the newest value until it has met 100
    // finished ones, which form the *sample*. Older values are assumed to have finished.

    /// The part that a value plays in the mean.
    enum ValueRole {
        /// The value has finished spreading, and counts.
        case finished
        /// The value and its messages are taken out of the totals.
        case spreading
        /// The value was accepted before the measured time, or not at all. The search skips it, and
        /// subtracts nothing for it.
        case excluded
    }

    /// The entries of several values, added up.
    private struct Sums {
        var valueCount = 0
        var chargedCount = 0
        var gossipCount = 0
        var usefulCount = 0
        var newValueCount = 0

        mutating func add(_ entry: Entry) {
            valueCount += 1
            chargedCount += Int(entry.chargedCount)
            gossipCount += Int(entry.gossipCount)
            usefulCount += Int(entry.usefulCount)
            newValueCount += Int(entry.newValueCount)
        }
    }

    private static let sampleSize = 100

    /// Returns the cost per value of `traffic`; nil if no value has finished spreading.
    ///
    /// - Parameters:
    ///   - traffic: The counts of the measured time.
    ///   - isSinceChange: True if that time begins at the last change of settings, and false if it
    ///     is the whole run.
    ///   - isOver: True if the run has ended. Spreading values then count as finished.
    ///   - role: Returns the part that a value plays.
    func meanCost(
        of traffic: TrafficCounts, isSinceChange: Bool, isOver: Bool, role: (ValueID) -> ValueRole
    ) -> ValueCost? {
        let (sample, spreading) = sumNewestValues(isOver: isOver, role: role)

        // A run that has ended counts every broadcast that clients have requested. Until then, a
        // request may still be on its way to a node, so only the accepted values count.
        let earlierValueCount = isSinceChange ? acceptedCountBeforeChange : 0
        let totalValueCount = isOver ? traffic.broadcastCount : acceptedCount - earlierValueCount

        let finishedCount = totalValueCount - spreading.valueCount
        guard sample.valueCount > 0, finishedCount > 0 else { return nil }
        func perFinishedValue(_ count: Int) -> Double {
            Double(max(0, count)) / Double(finishedCount)
        }

        let messagesPerValue = perFinishedValue(traffic.serverSendCount - spreading.chargedCount)

        // The sample is short while few values have finished in the measured time. After a change,
        // `traffic` also has useful messages for earlier values, which would distort a mean over so
        // few. The sample has only the counts of its own values, so a short one is used instead.
        let isSampleShort = sample.valueCount < Self.sampleSize
        let usefulPerValue =
            if isSampleShort {
                Double(sample.usefulCount) / Double(sample.valueCount)
            } else {
                perFinishedValue(traffic.outcomes[.useful] - spreading.usefulCount)
            }

        var cost = ValueCost(messageCount: messagesPerValue, usefulCount: usefulPerValue)
        cost.gossipCount = perFinishedValue(traffic.antiEntropyCount - spreading.gossipCount)
        if sample.usefulCount > 0 {
            cost.newValuesPerUsefulMessage =
                Double(sample.newValueCount) / Double(sample.usefulCount)
        }
        return cost
    }

    /// The fewest values over which `steadyMessageCount` averages.
    private static let minSteadyValueCount = 20

    /// Returns the messages that were sent from the start of value `first` to that of the newest
    /// value, per value in between; nil if those are too few.
    ///
    /// This is the cost of a steady load in batches. There, `meanCost` is far too high at first,
    /// because the few values that have finished bear the batches of all that follow them.
    func steadyMessageCount(from first: Int) -> Double? {
        let candidates = entries[max(first, entries.startIndex)...]
        guard let start = candidates.firstIndex(where: \.isAccepted),
            let end = candidates.lastIndex(where: \.isAccepted),
            end - start >= Self.minSteadyValueCount
        else { return nil }

        // The requests are a steadier count than the accepted values, which may come in lumps.
        let messageCount = entries[end].earlierSentCount - entries[start].earlierSentCount
        return Double(max(0, messageCount)) / Double(end - start)
    }

    /// Goes back from the newest value until the sample is full. Returns the sums over the sample,
    /// and over the spreading values that it has met.
    private func sumNewestValues(isOver: Bool, role: (ValueID) -> ValueRole)
        -> (sample: Sums, spreading: Sums)
    {
        var sample = Sums()
        var spreading = Sums()
        for index in entries.indices.reversed() {
            guard sample.valueCount < Self.sampleSize else { break }
            switch role(ValueID(index)) {
            case .finished: sample.add(entries[index])
            case .spreading where isOver: sample.add(entries[index])
            case .spreading: spreading.add(entries[index])
            case .excluded: break
            }
        }
        return (sample, spreading)
    }
}

extension Message.Content {
    /// The value to which the message is charged: the first in the list that it disseminates. Nil
    /// for any other message, which is charged to the newest value.
    @inline(__always)
    var chargedValue: ValueID? {
        guard kind == .dissemination else { return nil }
        return switch payload {
        case .one(let value): value
        case .batch(let values), .difference(let values, _): values.first
        case .all, .digest: nil
        }
    }
}
