/// The message counts of the newest values, from which `meanCost` computes the messages per value.
/// It is part of the `WatchLog`, the details that only an observed run collects.
///
/// Each message is *charged* to one value. A message that disseminates a list of values is charged
/// to the first, so values that travel together share their messages. Any other message, such as an
/// empty batch, an acknowledgement or one of anti-entropy, is charged to the newest value.
///
/// A message is *useful* if it brings its receiver a new value.
///
/// A *change* is a change of topology, protocol, network or rate. The cost can be computed for the
/// whole run, or for the time since the last change.
struct CostLog: Sendable {
    /// The counts of one value.
    private struct Entry: Sendable {
        /// True once a node has accepted the value from a client.
        var isAccepted = false
        /// The messages that are charged to the value.
        var chargedCount: Int32 = 0
        /// The useful messages that count for this value. A useful message may bring several new
        /// values, and counts for the first of them.
        var usefulCount: Int32 = 0
        /// All new values that those messages brought. Divided by `usefulCount`, this gives the new
        /// values per useful message.
        var newValueCount: Int32 = 0
        /// The messages that listed the value, whichever value they are charged to.
        var copyCount: Int32 = 0
        /// The messages with a node's whole set that included the value while it was the newest.
        var wholeSetCount: Int32 = 0
    }

    /// The sums over some entries.
    private struct Sums {
        var valueCount = 0
        var chargedCount = 0
        var usefulCount = 0
        var newValueCount = 0

        mutating func add(_ entry: Entry) {
            valueCount += 1
            chargedCount += Int(entry.chargedCount)
            usefulCount += Int(entry.usefulCount)
            newValueCount += Int(entry.newValueCount)
        }
    }

    /// The number of values that are kept. Under load, hundreds of them are still spreading.
    private static let capacity = 4_096
    /// The number of values in the sample of `meanCost`, which takes the newest values that have
    /// finished spreading.
    private static let sampleSize = 100

    /// The entries of the newest values, indexed by value number. The slice keeps its indices when
    /// the oldest entries are removed.
    private var entries: ArraySlice<Entry> = []
    /// The number of values that nodes have accepted.
    private var acceptedCount = 0
    /// The number of values that nodes had accepted before the last change.
    private var acceptedCountBeforeChange = 0
    /// The first value since the last change.
    private(set) var firstValueSinceChange = ValueID(0)

    // MARK: Counting

    /// Counts a message that was sent.
    @inline(__always)
    mutating func countSent(_ content: Message.Content) {
        update(content.chargedValue) { $0.chargedCount += 1 }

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

    /// Counts a useful message whose first new value is `value`.
    mutating func countUsefulMessage(_ value: ValueID) {
        update(value) { $0.usefulCount += 1 }
    }

    /// Counts one of the new values in a useful message whose first new value is `value`.
    mutating func countNewValue(inMessageOf value: ValueID) {
        update(value) { $0.newValueCount += 1 }
    }

    /// Records that a node has accepted `value`. A value counts only once.
    mutating func recordAcceptance(_ value: ValueID) {
        while value.index >= entries.endIndex { entries.append(Entry()) }
        while entries.count > Self.capacity { _ = entries.popFirst() }

        guard entries.indices.contains(value.index), !entries[value.index].isAccepted else {
            return
        }
        entries[value.index].isAccepted = true
        acceptedCount += 1
    }

    /// Notes a change of topology, protocol, network or rate.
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

    /// Returns the cost per value of `traffic`; nil if no value has finished spreading. Values that
    /// are still spreading are left out: they have only sent some of their messages, and would
    /// lower the mean.
    ///
    /// - Parameters:
    ///   - traffic: The counts since the last change if `isSinceChange`, or else of the whole run.
    ///   - isOver: True if the run has ended. No value then counts as still spreading.
    ///   - hasSpread: Returns true for a value that has finished spreading, false for a value that
    ///     is still spreading, and nil for a value that does not belong to `traffic`.
    func meanCost(
        of traffic: TrafficCounts, isSinceChange: Bool, isOver: Bool,
        countsInMean hasSpread: (ValueID) -> Bool?
    ) -> ValueCost? {
        let (sample, spreading) = sumNewestValues(isOver: isOver, hasSpread: hasSpread)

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

        // Just after a change, `traffic` also includes useful messages for earlier values. Among
        // few values these would distort the mean, so use the sample's own count until it is full.
        let isSampleFull = sample.valueCount >= Self.sampleSize
        let usefulPerValue =
            isSampleFull
            ? perFinishedValue(traffic.outcomes[.useful] - spreading.usefulCount)
            : Double(sample.usefulCount) / Double(sample.valueCount)

        var cost = ValueCost(messageCount: messagesPerValue, usefulCount: usefulPerValue)
        if sample.usefulCount > 0 {
            cost.newValuesPerUsefulMessage =
                Double(sample.newValueCount) / Double(sample.usefulCount)
        }
        return cost
    }

    /// Returns the sums over the newest finished values, the `sample`, and over the values that
    /// are still `spreading`. Values older than a full sample are assumed to have finished.
    private func sumNewestValues(isOver: Bool, hasSpread: (ValueID) -> Bool?)
        -> (sample: Sums, spreading: Sums)
    {
        var sample = Sums()
        var spreading = Sums()
        for index in entries.indices.reversed() {
            guard sample.valueCount < Self.sampleSize else { break }
            guard let isFinished = hasSpread(ValueID(index)) else { continue }
            if isFinished || isOver {
                sample.add(entries[index])
            } else {
                spreading.add(entries[index])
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
