import Checkers
import Engine
import Maelstrom

/// All messages between nodes, services and clients, in order: the evidence for diagnoses.
///
/// Every send, arrival and kill gets the next *position* on one counter, so positions tell which of
/// two events came first even if they have the same time. `sendOrder` and `arrivalOrder` are
/// positions. A request and its reply may have:
///
/// ```
/// index  message              sendOrder  arrivalOrder  link
/// 0      n0 → n1: gossip      0          1             answerIndex 1
/// 1      n1 → n0: gossip_ok   2          3             requestIndex 0
/// ```
///
/// In a long run, only the latest messages are kept. Discarding the older ones changes the indices
/// into `messages`, but not the positions.
struct TrafficLog: Sendable {
    /// A message, and what became of it.
    struct Message: Sendable {
        /// The program that sent the message. There is one exception: if n0 replies to a client
        /// with `"src":"n1"`, the name of another node or a service, the sender is logged as n1.
        let sender: String
        /// The message's `src`. It differs from `sender` if, for example, n0 forwards a request in
        /// the name of the client c1.
        let source: String
        let destination: String
        let type: String
        /// The message's `msg_id`, and its `in_reply_to`; nil if it has none.
        let id: Int?
        let inReplyTo: Int?
        /// The JSON text of the body. In a long reply to a read, the list of values is cut short.
        let bodyBytes: [UInt8]
        /// The whole list of a long reply to a read; nil for other messages.
        fileprivate(set) var longReadList: ReadList?
        let sentAt: Instant
        let sendOrder: Int
        /// Nil if the message has not arrived.
        fileprivate(set) var arrivalOrder: Int?
        fileprivate(set) var arrivedAt: Instant?
        /// Nil if the message was not dropped.
        fileprivate(set) var dropReason: DropReason?
        /// The index of the message that it answers; nil if there is none.
        fileprivate(set) var requestIndex: Int?
        /// The index of the first reply to it; nil if there is none.
        fileprivate(set) var answerIndex: Int?
        /// True for a request that timed out at a running node.
        fileprivate(set) var hasTimedOut = false

        /// The time of its arrival or, if it has not arrived, at which it was sent.
        var time: Instant { arrivedAt ?? sentAt }

        var isOk: Bool { type.hasSuffix("_ok") }

        /// True for a reply, and for an acknowledgement that does not name its request.
        var isReply: Bool { inReplyTo != nil || isOk || isBareAcknowledgement }

        var isBareAcknowledgement: Bool { type.isAcknowledgementType }

        /// The message as one line, such as `n0 → n1: {"type":"add","delta":3}`.
        var line: String { "\(source) → \(destination): \(bodyBytes[...].excerpt(length: 120))" }

        /// The body. O(length).
        var body: JSONObject { (try? JSONValue(parsing: bodyBytes[...]))?.object ?? [:] }
    }

    struct ReadList: Sendable {
        let values: ValueSet
        /// The length of the list's JSON text.
        let byteCount: Int
    }

    struct Step {
        let position: Int
        let messageIndex: Int
        let isArrival: Bool
    }

    /// The times by which requests are judged.
    struct Timing: Sendable {
        /// The end of the record.
        var end = Instant.zero
        /// The time that clients wait for a reply.
        var timeout = TimeSpan.zero
        /// The time at which clients began the final reads; nil before that.
        var finalReadsStart: Instant?
        /// The latest time at which a dropped message was sent or a node had a fault; nil if never.
        var lastFault: Instant?
        /// The time before which there was certainly no such fault; nil if there was none at all.
        var earliestFault: Instant?
    }

    private struct Kill {
        let node: String
        let position: Int
    }

    private struct RequestKey: Hashable {
        let source: String
        let id: Int
        /// The receiver of the request; nil for a client's request, which any node may answer.
        let receiver: String?
    }

    /// A position before that of the first event, for ranges that begin with the run.
    static var positionBeforeStart: Int { -1 }

    private static let maxMessages = 200_000
    private static let maxBytes = 64 << 20

    private(set) var messages: [Message] = []
    /// False if the oldest messages have been discarded.
    private(set) var isComplete = true
    private(set) var clients: Set<String> = []
    private(set) var timing = Timing()
    /// The number of values that clients have added to a set; 0 until `end`.
    private(set) var addedValueCount = 0
    /// The latest message of each sender other than a client, however old it is.
    private(set) var latestMessages: [String: Message] = [:]

    private var kills: [Kill] = []
    private var nextPosition = 0
    /// The length of the bodies and read lists of all `messages`.
    private var byteCount = 0
    /// The indices of the requests with each key. A retransmission may repeat a key.
    private var requestIndices: [RequestKey: [Int]] = [:]
    /// The indices of the requests of clients to each node.
    private var clientRequestIndices: [String: [Int]] = [:]
    /// The indices of messages in flight, by their numbers in the simulated network.
    private var inFlightIndices: [Int: Int] = [:]

    // MARK: Recording

    /// Adds a message, whose `body` has the JSON `text`. `source` defaults to `sender`.
    ///
    /// A message that travels through the simulated network has a `number` there, by which
    /// `recordArrival` or `recordDrop` later finds it. Any other counts as arriving at once.
    mutating func recordSend(
        _ body: JSONObject, _ text: [UInt8], from sender: String, source: String? = nil,
        to destination: String, number: Int? = nil, at instant: Instant
    ) {
        let isFull = messages.count >= Self.maxMessages || byteCount > Self.maxBytes
        if isFull { discardOlderHalf() }

        let index = messages.count
        var message = Message(
            sender: sender, source: source ?? sender, destination: destination, type: body.type,
            id: body["msg_id"]?.integer, inReplyTo: body["in_reply_to"]?.integer, bodyBytes: text,
            sentAt: instant, sendOrder: takePosition())

        // Link a reply to its request, or file a request so that its reply can find it.
        if let requestID = message.inReplyTo {
            let key = requestKey(id: requestID, from: destination, to: message.source)
            message.requestIndex = markAnswered(key, byReplyAt: index)
        } else if let id = message.id {
            let key = requestKey(id: id, from: message.source, to: destination)
            requestIndices[key, default: []].append(index)
        }

        if clients.contains(sender) {
            clientRequestIndices[destination, default: []].append(index)
        } else {
            latestMessages[sender] = message
        }
        messages.append(message)
        byteCount += text.count

        if let number {
            inFlightIndices[number] = index
        } else {
            markArrived(index, at: instant)
        }
    }

    /// Adds a client's request as it reaches its node.
    mutating func recordRequest(
        _ body: JSONObject, _ text: [UInt8], from client: String, to node: String,
        at instant: Instant
    ) {
        clients.insert(client)
        recordSend(body, text, from: client, to: node, at: instant)
    }

    /// Adds the whole list to the latest message, a long reply to a read. The list counts towards
    /// the log's size with the length of its text, because the diagnosis examines each value.
    mutating func attachReadList(_ values: ValueSet, byteCount: Int) {
        messages[messages.count - 1].longReadList = ReadList(values: values, byteCount: byteCount)
        self.byteCount += byteCount
    }

    mutating func recordArrival(number: Int, at instant: Instant) {
        guard let index = inFlightIndices.removeValue(forKey: number) else { return }
        markArrived(index, at: instant)
    }

    mutating func recordDrop(number: Int, because reason: DropReason) {
        guard let index = inFlightIndices.removeValue(forKey: number) else { return }
        messages[index].dropReason = reason
        let sentAt = messages[index].sentAt
        timing.lastFault = max(timing.lastFault ?? .zero, sentAt)
        timing.earliestFault = min(timing.earliestFault ?? sentAt, sentAt)
    }

    /// Records that the request with the `msg_id` `id` timed out. Returns the request; nil if it is
    /// not in the log.
    mutating func recordTimeout(_ id: Int, of client: String, at node: String) -> Message? {
        let index = clientRequestIndices[node]?.last {
            messages[$0].source == client && messages[$0].id == id
        }
        guard let index else { return nil }
        messages[index].hasTimedOut = true
        return messages[index]
    }

    mutating func recordKill(_ node: String) {
        let position = takePosition()
        kills.append(Kill(node: node, position: position))
    }

    /// Records that a client has begun a final read. Only the first counts.
    mutating func recordFinalRead(at instant: Instant) {
        if timing.finalReadsStart == nil { timing.finalReadsStart = instant }
    }

    /// Completes the log for a diagnosis. `timeout` is the time that clients wait for a reply, and
    /// `lastNodeFault` the latest time at which a node had a fault, or nil if none had.
    mutating func end(
        at end: Instant, timeout: TimeSpan, lastNodeFault: Instant?, addedValueCount: Int
    ) {
        timing.end = end
        timing.timeout = timeout
        timing.lastFault = [timing.lastFault, lastNodeFault].compactMap(\.self).max()
        if lastNodeFault != nil { timing.earliestFault = .zero }
        self.addedValueCount = addedValueCount
    }

    // MARK: Bookkeeping

    private mutating func takePosition() -> Int {
        defer { nextPosition += 1 }
        return nextPosition
    }

    private func requestKey(id: Int, from source: String, to receiver: String) -> RequestKey {
        RequestKey(source: source, id: id, receiver: clients.contains(source) ? nil : receiver)
    }

    /// Links the unanswered requests with this key to a reply. Returns the index of the latest
    /// request with the key; nil if there is none.
    private mutating func markAnswered(_ key: RequestKey, byReplyAt replyIndex: Int) -> Int? {
        guard let indices = requestIndices[key], let latest = indices.last else { return nil }
        for index in indices where messages[index].answerIndex == nil {
            messages[index].answerIndex = replyIndex
        }

        // Keep the latest request, so that a second reply finds it too.
        requestIndices[key] = [latest]
        return latest
    }

    private mutating func markArrived(_ index: Int, at instant: Instant) {
        messages[index].arrivalOrder = takePosition()
        messages[index].arrivedAt = instant
    }

    private mutating func discardOlderHalf() {
        let discardedCount = messages.count / 2
        messages.removeFirst(discardedCount)
        isComplete = false

        func newIndex(_ oldIndex: Int) -> Int? {
            oldIndex < discardedCount ? nil : oldIndex - discardedCount
        }

        for index in messages.indices {
            messages[index].requestIndex = messages[index].requestIndex.flatMap(newIndex)
            messages[index].answerIndex = messages[index].answerIndex.flatMap(newIndex)
        }
        inFlightIndices = inFlightIndices.compactMapValues(newIndex)
        clientRequestIndices = clientRequestIndices.mapValues { $0.compactMap(newIndex) }
        requestIndices = requestIndices.mapValues { $0.compactMap(newIndex) }
            .filter { !$0.value.isEmpty }

        byteCount = messages.reduce(0) { sum, message in
            sum + message.bodyBytes.count + (message.longReadList?.byteCount ?? 0)
        }
    }

    // MARK: Queries

    /// The messages that have reached a program, in the order of their arrival.
    func arrivals(at name: String) -> [Message] {
        messages.filter { $0.destination == name && $0.arrivalOrder != nil }
            .sorted { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
    }

    /// The sends and arrivals of all messages, in the order in which they happened.
    var sendsAndArrivals: [Step] {
        var steps: [Step] = []
        for index in messages.indices {
            let sendOrder = messages[index].sendOrder
            steps.append(Step(position: sendOrder, messageIndex: index, isArrival: false))
            if let arrivalOrder = messages[index].arrivalOrder {
                steps.append(Step(position: arrivalOrder, messageIndex: index, isArrival: true))
            }
        }
        return steps.sorted { $0.position < $1.position }
    }

    /// The requests of clients to a node, in order; at most the latest `limit`.
    func requests(to node: String, limit: Int = .max) -> [Message] {
        (clientRequestIndices[node] ?? []).suffix(limit).map { messages[$0] }
    }

    func answer(to message: Message) -> Message? { message.answerIndex.map { messages[$0] } }

    /// Returns the position at which a node was next killed; nil if it was not.
    func firstKill(of node: String, after position: Int) -> Int? {
        kills.first { $0.node == node && $0.position > position }?.position
    }

    func wasKilled(_ node: String, from start: Int, to end: Int) -> Bool {
        kills.contains { $0.node == node && $0.position > start && $0.position < end }
    }
}

extension TrafficLog.Message {
    /// The body without `msg_id`, which a retransmission may change. O(length).
    var bodyWithoutMessageID: [UInt8] {
        var body = body
        body["msg_id"] = nil
        return body.bytes
    }

    /// Returns one line for each message, in the order of sending, without nils and repetitions:
    /// `1.250 s  n0 → n1: {"type":"add","delta":3}  (the link was cut)`.
    static func timeline(_ messages: [Self?]) -> [String] {
        var seenPositions: Set<Int> = []
        var distinct: [Self] = []
        for message in messages.compactMap(\.self) {
            let isNew = seenPositions.insert(message.sendOrder).inserted
            if isNew { distinct.append(message) }
        }
        return distinct.sorted { $0.sendOrder < $1.sendOrder }.map(\.timelineEntry)
    }

    /// The message with its send time and, if it was dropped or slow, its fate.
    private var timelineEntry: String {
        let entry = "\(sentAt.secondsText)  \(line)"
        if let dropReason {
            return "\(entry)  (\(dropReason.clause(about: "it", to: destination)))"
        }
        let isSlow = time - sentAt >= .milliseconds(10)
        return isSlow ? "\(entry)  (arrived at \(time.secondsText))" : entry
    }
}
