/// The counts of messages and operations, by the rules of Maelstrom's network statistics.
/// `Measurements` keeps them for the whole run, and `since` gives those of a part of it.
///
/// As in Maelstrom, a *server* is a node. A *copy* is one value in one message, whereas a
/// *duplicate* is a whole message that the network has repeated.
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
    /// Copies of values that arrived.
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
    private(set) var kinds = KindCounts()
    /// The sent messages by their outcomes so far. A message starts as `undelivered`, and moves to
    /// an outcome such as `useful` or `redundant` when it arrives.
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

    package var droppedCount: Int { cutCount + lostCount + downCount }

    /// The delivered copies that their receivers had already.
    package var redundantCopies: Int { deliveredCopies - usefulCopies }

    /// Returns `count` per client operation; nil before the first operation.
    package func perOperation(_ count: Int) -> Double? {
        operationCount == 0 ? nil : Double(count) / Double(operationCount)
    }

    mutating func countSent(_ content: Message.Content, bytes: Int) {
        // Huge sets of huge values could overflow `sentBytes`, so it stops at half of `Int.max`.
        let maxSentBytes = 1 << 62
        let bytes = min(bytes, max(0, maxSentBytes - sentBytes))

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

    /// Adds many messages at once, each of which carries only `value`. `valueSize` is the size of
    /// the value's payload in bytes.
    @inline(__always)
    mutating func countRelays(_ relays: RelayCounts, of value: ValueID, valueSize: Int) {
        serverReceiveCount += relays.arrivedCount
        deliveredCopies += relays.arrivedCount
        usefulCopies += relays.usefulCount
        serverSendCount += relays.sentCount
        sentCopies += relays.sentCount

        // A message consists of its JSON frame, the payload and the digits of two node numbers.
        // Only the digits differ from message to message.
        sentBytes +=
            relays.sentCount * (value.wireSizeWithoutNodeIDs + valueSize) + relays.digitCount

        // The arrived messages leave `undelivered`, and the newly sent messages join it.
        outcomes.add(relays.usefulCount, to: .useful)
        outcomes.add(relays.arrivedCount - relays.usefulCount, to: .redundant)
        outcomes.add(relays.sentCount - relays.arrivedCount, to: .undelivered)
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

/// The counts of one step in the flood of one value: the messages that arrived, and the messages by
/// which nodes forwarded the value. The simulator's fast path for floods collects these counts, and
/// then passes them to the measurements all at once.
struct RelayCounts {
    var arrivedCount = 0
    var usefulCount = 0
    var sentCount = 0
    /// The total of the digits in the sender and receiver numbers of the sent messages. Each digit
    /// is one byte on the wire.
    var digitCount = 0
}

/// The messages of one node during a part of a run.
package struct NodeLoad: Hashable, Sendable {
    /// The number of messages sent, including those to itself.
    package var sentCount = 0
    /// The number of messages received.
    package var receivedCount = 0

    /// Creates a load; by default no messages.
    package init(sentCount: Int = 0, receivedCount: Int = 0) {
        self.sentCount = sentCount
        self.receivedCount = receivedCount
    }

    /// The number of messages sent and received.
    package var messageCount: Int { sentCount + receivedCount }
}
