/// The counts of messages and operations, by the rules of Maelstrom's network statistics.
/// `Measurements` keeps them for the whole run, and `since` gives those of a part of it.
///
/// As in Maelstrom, a *server* is a node, and an *operation* is a client's request.
public struct TrafficCounts: Hashable, Sendable {
    /// Messages sent between nodes, including acknowledgements, messages to the sender itself and
    /// messages lost or cut later.
    public var serverSendCount = 0
    /// The sent messages that belong to anti-entropy or another repair, not to dissemination.
    public var repairSendCount = 0
    /// Copies of values in the messages sent. A message with three values counts as three; one that
    /// only lists or requests values counts as none.
    public var sentCopies = 0
    /// Bytes of the messages sent, each as its line of JSON on Maelstrom's wire
    /// (`Message.Content.wireSize`), with the size of its values.
    public var sentBytes = 0
    /// Messages between nodes that arrived.
    public var serverReceiveCount = 0
    /// Messages between nodes that a blocked link stopped.
    public var cutCount = 0
    /// Messages between nodes that the network lost.
    public var lostCount = 0
    /// Messages between nodes whose receiver was down, or crashed before taking them.
    public var downCount = 0
    /// Duplicates of messages between nodes, made by the network. They are not counted as sent, but
    /// as received, cut or lost.
    public var duplicateCount = 0
    /// Copies of values that arrived; a message with three values counts as three.
    public var deliveredCopies = 0
    /// The delivered copies that were new to their receiver.
    public var usefulCopies = 0
    /// Broadcasts that clients invoked.
    public var broadcastCount = 0
    /// Reads that clients invoked, including the final ones.
    public var readCount = 0
    /// Other requests that clients invoked.
    public var callCount = 0
    /// Replies that clients received.
    public var replyCount = 0
    /// Operations whose clients gave up waiting.
    public var timeOutCount = 0
    /// The sent messages other than plain pushes, by verb.
    private(set) var kinds = KindCounts()
    /// The sent messages by their outcomes so far.
    package var outcomes = OutcomeCounts()

    /// Creates counts of 0.
    public init() {}

    /// Operations that clients invoked.
    public var operationCount: Int { broadcastCount + readCount + callCount }

    /// Messages that clients sent and received: requests and replies, without the initialisation of
    /// nodes.
    public var clientSendCount: Int { operationCount + replyCount }

    /// Messages between nodes per client operation, Maelstrom's msgs-per-op; nil before the first
    /// operation.
    public var messagesPerOperation: Double? { perOperation(serverSendCount) }

    /// The part of `messagesPerOperation` that belongs to anti-entropy or another repair.
    public var repairsPerOperation: Double? { perOperation(repairSendCount) }

    /// Messages between nodes per broadcast; nil before the first broadcast.
    public var messagesPerBroadcast: Double? {
        broadcastCount == 0 ? nil : Double(serverSendCount) / Double(broadcastCount)
    }

    /// Bytes between nodes per client operation; nil before the first operation.
    public var bytesPerOperation: Double? { perOperation(sentBytes) }

    /// Bytes between nodes per broadcast; nil before the first broadcast.
    public var bytesPerBroadcast: Double? {
        broadcastCount == 0 ? nil : Double(sentBytes) / Double(broadcastCount)
    }

    /// The mean number of values in a message between nodes; nil before the first message.
    public var valuesPerMessage: Double? {
        serverSendCount == 0 ? nil : Double(sentCopies) / Double(serverSendCount)
    }

    /// The mean size of a message between nodes, in bytes; nil before the first message.
    public var bytesPerMessage: Double? {
        serverSendCount == 0 ? nil : Double(sentBytes) / Double(serverSendCount)
    }

    /// The share of delivered copies that were new to their receiver; nil before the first copy.
    public var usefulShare: Double? {
        deliveredCopies == 0 ? nil : Double(usefulCopies) / Double(deliveredCopies)
    }

    /// The messages that were dropped by cut links, by the network, or at nodes that are down.
    package var droppedCount: Int { cutCount + lostCount + downCount }

    /// The delivered copies that their receivers had already.
    package var redundantCopies: Int { deliveredCopies - usefulCopies }

    /// Returns `count` per client operation; nil before the first operation.
    package func perOperation(_ count: Int) -> Double? {
        operationCount == 0 ? nil : Double(count) / Double(operationCount)
    }

    /// Adds a sent message between nodes with its bytes.
    mutating func countSent(_ content: Message.Content, bytes: Int) {
        // Huge sets of huge values could overflow the sum, which therefore stops at 4 EB.
        let bytes = min(bytes, max(0, (1 << 62) - sentBytes))
        serverSendCount += 1
        outcomes.add(1, to: .undelivered)
        if content.kind != .dissemination { repairSendCount += 1 }
        kinds.count(content, bytes: bytes)
        sentCopies += content.valueCount
        sentBytes += bytes
    }

    mutating func countDrop(because reason: DropReason) {
        switch reason {
        case .cut: cutCount += 1
        case .lost: lostCount += 1
        case .down: downCount += 1
        }
    }

    /// Adds messages that carry only a new `value`, with `size` bytes beyond its number.
    @inline(__always)
    mutating func count(_ spread: RelayCounts, of value: ValueID, size: Int) {
        serverReceiveCount += spread.arrivedCount
        deliveredCopies += spread.arrivedCount
        usefulCopies += spread.usefulCount
        serverSendCount += spread.sentCount
        sentCopies += spread.sentCount
        sentBytes += spread.sentCount * (value.frameSize + size) + spread.digitCount

        outcomes.add(spread.usefulCount, to: .useful)
        outcomes.add(spread.arrivedCount - spread.usefulCount, to: .redundant)
        outcomes.add(spread.sentCount - spread.arrivedCount, to: .undelivered)
    }

    /// Returns the counts since `earlier`, a previous state of these counts.
    func since(_ earlier: TrafficCounts) -> TrafficCounts {
        var counts = self
        counts.serverSendCount -= earlier.serverSendCount
        counts.repairSendCount -= earlier.repairSendCount
        counts.sentCopies -= earlier.sentCopies
        counts.sentBytes -= earlier.sentBytes
        counts.serverReceiveCount -= earlier.serverReceiveCount
        counts.cutCount -= earlier.cutCount
        counts.lostCount -= earlier.lostCount
        counts.downCount -= earlier.downCount
        counts.duplicateCount -= earlier.duplicateCount
        counts.deliveredCopies -= earlier.deliveredCopies
        counts.usefulCopies -= earlier.usefulCopies
        counts.broadcastCount -= earlier.broadcastCount
        counts.readCount -= earlier.readCount
        counts.callCount -= earlier.callCount
        counts.replyCount -= earlier.replyCount
        counts.timeOutCount -= earlier.timeOutCount
        counts.kinds.subtract(earlier.kinds)
        counts.outcomes.subtract(earlier.outcomes)
        return counts
    }
}

/// Messages that carry only one new value, and what followed from them. `RelayBatches`, the
/// simulator's fast path for floods, adds them up, and has them counted all at once.
struct RelayCounts {
    /// The number of messages that arrived.
    var arrivedCount = 0
    /// The number of arrived messages that were useful: new to their receivers.
    var usefulCount = 0
    /// The number of messages that were sent.
    var sentCount = 0
    /// The digits in the numbers of their senders and receivers, which add to their size in bytes.
    var digitCount = 0
}

/// The messages of one node during a part of a run.
public struct NodeLoad: Hashable, Sendable {
    /// The number of messages sent, including those to itself.
    public var sentCount = 0
    /// The number of messages received.
    public var receivedCount = 0

    /// Creates a load; by default no messages.
    public init(sentCount: Int = 0, receivedCount: Int = 0) {
        self.sentCount = sentCount
        self.receivedCount = receivedCount
    }

    /// The number of messages sent and received.
    public var messageCount: Int { sentCount + receivedCount }
}
