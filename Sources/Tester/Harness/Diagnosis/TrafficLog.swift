import Checkers
import Engine
import Maelstrom

/// All messages between nodes, services and clients, in order: the evidence for diagnoses.
///
/// In a long run, only the latest messages are kept.
struct TrafficLog: Sendable {
    /// A message.
    struct Message: Sendable {
        /// The program that sent the message. A node may use a client's name as the source.
        let sender: String
        let source: String
        let destination: String
        let type: String
        /// The message's `msg_id`, and its `in_reply_to`; nil if it has none.
        let id: Int?
        let inReplyTo: Int?
        /// The JSON text of the body. With `listed`, its list has only the first elements.
        let bodyBytes: [UInt8]
        /// The values in a long reply to a read, and the length of their list; nil for other
        /// messages.
        fileprivate(set) var longReadList: (values: ValueSet, byteCount: Int)?
        let sentAt: Instant
        /// The position of the send in the order of all sends and arrivals.
        let sendOrder: Int
        /// The position of its arrival in that order; nil if it has not arrived.
        fileprivate(set) var arrivalOrder: Int?
        fileprivate(set) var arrivedAt: Instant?
        /// The reason why the message was dropped; nil if it was not.
        fileprivate(set) var dropReason: DropReason?
        /// The index of the message that it answers; nil if there is none.
        fileprivate(set) var requestIndex: Int?
        /// The index of the first reply to it; nil if there is none.
        fileprivate(set) var answerIndex: Int?
        /// True for a request that timed out at a running node.
        fileprivate(set) var hasTimedOut = false

        /// The time of its arrival or, if it has not arrived, at which it was sent.
        var time: Instant { arrivedAt ?? sentAt }

        /// True for a reply that is not an error.
        var isOk: Bool { type.hasSuffix("_ok") }

        /// True for a reply, and for an acknowledgement that does not name its request.
        var isReply: Bool { inReplyTo != nil || isOk || isBareAcknowledgement }

        var isBareAcknowledgement: Bool { type.isAcknowledgementType }

        /// The message as one line, such as `n0 → n1: {"type":"add","delta":3}`.
        var line: String { "\(source) → \(destination): \(bodyBytes[...].excerpt(length: 120))" }

        /// The body. O(length).
        var body: JSONObject { (try? JSONValue(parsing: bodyBytes[...]))?.object ?? [:] }
    }

    /// The times by which requests are judged.
    struct Timing: Sendable {
        /// The end of the record.
        var end = Instant.zero
        /// The time that clients wait for a reply.
        var timeout = TimeSpan.zero
        /// The time of the first final read; nil before it.
        var finalReadsStart: Instant?
        /// The latest time at which a message was dropped or a node had a fault; nil if never.
        var lastFault: Instant?
    }

    private struct Number: Hashable {
        let name: String
        let id: Int
        /// The receiver of the request; nil for a client's request, which any node may answer.
        let receiver: String?
    }

    private static let maxMessages = 200_000
    private static let maxBytes = 64 << 20

    private(set) var messages: [Message] = []
    /// The positions at which nodes were killed.
    private(set) var kills: [(node: String, position: Int)] = []
    /// False if the oldest messages have been discarded.
    private(set) var isComplete = true
    /// The names of the clients that have sent a request.
    var clients: Set<String> = []
    var timing = Timing()
    /// The number of values that clients have added to a set.
    var additionCount = 0
    /// The latest message of each program, however old it is.
    private(set) var latestMessages: [String: Message] = [:]
    private var position = 0
    private var size = 0
    /// The requests of each program by their numbers.
    private var requests: [Number: [Int]] = [:]
    /// The indices of the requests of clients to each node.
    private var clientRequests: [String: [Int]] = [:]
    /// The indices of messages in flight, by their numbers in the simulated network.
    private var inFlight: [Int: Int] = [:]

    // MARK: Recording

    /// Adds a message. It arrives at once, unless it has a number in the simulated network.
    mutating func recordSend(
        _ body: JSONObject, _ text: [UInt8], from sender: String, source: String? = nil,
        to destination: String, number: Int? = nil, at instant: Instant
    ) {
        if messages.count >= Self.maxMessages || size > Self.maxBytes { forgetOldest() }
        var message = Message(
            sender: sender, source: source ?? sender, destination: destination, type: body.type,
            id: body["msg_id"]?.integer, inReplyTo: body["in_reply_to"]?.integer, bodyBytes: text,
            sentAt: instant, sendOrder: nextPosition())
        let index = messages.count
        if let id = message.inReplyTo {
            message.requestIndex = answer(id, with: message, at: index)
        }
        if let id = message.id, message.inReplyTo == nil {
            requests[key(id, of: message.source, to: destination), default: []].append(index)
        }
        if clients.contains(sender) {
            clientRequests[destination, default: []].append(index)
        } else {
            latestMessages[sender] = message
        }
        messages.append(message)
        size += text.count
        if let number { inFlight[number] = index } else { arrive(index, at: instant) }
    }

    /// Adds the whole list to the latest message. The list counts with the length of its text,
    /// because the diagnosis examines each value.
    mutating func attachReadList(_ values: ValueSet, byteCount: Int) {
        messages[messages.count - 1].longReadList = (values, byteCount)
        size += byteCount
    }

    private func key(_ id: Int, of name: String, to receiver: String) -> Number {
        Number(name: name, id: id, receiver: clients.contains(name) ? nil : receiver)
    }

    /// Records the requests that a message answers. Returns the index of the latest one.
    private mutating func answer(_ id: Int, with reply: Message, at index: Int) -> Int? {
        let number = key(id, of: reply.destination, to: reply.source)
        guard let answered = requests[number], let last = answered.last else { return nil }
        for request in answered where messages[request].answerIndex == nil {
            messages[request].answerIndex = index
        }
        requests[number] = [last]
        return last
    }

    /// Records the arrival of the message with this number.
    mutating func recordArrival(number: Int, at instant: Instant) {
        if let index = inFlight.removeValue(forKey: number) { arrive(index, at: instant) }
    }

    private mutating func arrive(_ index: Int, at instant: Instant) {
        messages[index].arrivalOrder = nextPosition()
        messages[index].arrivedAt = instant
    }

    /// Records that the message with this number never arrives.
    mutating func recordDrop(number: Int, because reason: DropReason) {
        guard let index = inFlight.removeValue(forKey: number) else { return }
        messages[index].dropReason = reason
        timing.lastFault = max(timing.lastFault ?? .zero, messages[index].sentAt)
    }

    /// Records that a request timed out. Returns the request; nil if it is not in the log.
    mutating func recordTimeout(_ id: Int, of client: String, at node: String) -> Message? {
        let index = clientRequests[node]?.last {
            messages[$0].source == client && messages[$0].id == id
        }
        guard let index else { return nil }
        messages[index].hasTimedOut = true
        return messages[index]
    }

    /// Records that a node was killed.
    mutating func recordKill(_ node: String) { kills.append((node, nextPosition())) }

    private mutating func nextPosition() -> Int {
        defer { position += 1 }
        return position
    }

    /// Discards the older half of the messages, and adjusts all indices.
    private mutating func forgetOldest() {
        isComplete = false
        let count = messages.count / 2
        messages.removeFirst(count)
        let moved = { (index: Int) in index < count ? nil : index - count }
        for index in messages.indices {
            messages[index].requestIndex = messages[index].requestIndex.flatMap(moved)
            messages[index].answerIndex = messages[index].answerIndex.flatMap(moved)
        }
        inFlight = inFlight.compactMapValues(moved)
        requests = requests.mapValues { $0.compactMap(moved) }.filter { !$0.value.isEmpty }
        clientRequests = clientRequests.mapValues { $0.compactMap(moved) }
        size = messages.reduce(0) { $0 + $1.bodyBytes.count + ($1.longReadList?.byteCount ?? 0) }
    }

    // MARK: Queries

    /// The messages that have reached a program, in the order of their arrival.
    func arrivals(at name: String) -> [Message] {
        messages.filter { $0.destination == name && $0.arrivalOrder != nil }
            .sorted { $0.arrivalOrder ?? 0 < $1.arrivalOrder ?? 0 }
    }

    /// The indices of all messages in the order in which they were sent and have arrived.
    var sendsAndArrivals: [(index: Int, isArrival: Bool)] {
        let steps = messages.indices.flatMap { index in
            [(messages[index].sendOrder, index, false)]
                + (messages[index].arrivalOrder.map { [($0, index, true)] } ?? [])
        }
        return steps.sorted { $0.0 < $1.0 }.map { ($0.1, $0.2) }
    }

    /// The requests of clients to a node, in order; at most the latest `limit`.
    func requests(to node: String, limit: Int = .max) -> [Message] {
        (clientRequests[node] ?? []).suffix(limit).map { messages[$0] }
    }

    /// Returns the first reply to a message; nil if there is none.
    func answer(to message: Message) -> Message? { message.answerIndex.map { messages[$0] } }

    /// Returns the position at which a node was next killed; nil if it was not.
    func firstKill(of node: String, after position: Int) -> Int? {
        kills.first { $0.node == node && $0.position > position }?.position
    }

    /// Returns true if a node was killed between two positions.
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

    /// Returns different messages in order, one per line, each with its send time and, if it was
    /// dropped or slow, its fate.
    static func timeline(_ messages: [Self?]) -> [String] {
        var seen: Set<Int> = []
        return messages.compactMap(\.self).filter { seen.insert($0.sendOrder).inserted }
            .sorted { $0.sendOrder < $1.sendOrder }.map { message in
                let isSlow = message.time - message.sentAt >= .milliseconds(10)
                let fate =
                    message.dropReason?.clause(about: "it", to: message.destination)
                    ?? (isSlow ? "arrived at \(message.time.secondsText)" : nil)
                return
                    "\(message.sentAt.secondsText)  \(message.line)\(fate.map { "  (\($0))" } ?? "")"
            }
    }
}

extension Array {
    /// Returns the elements whose position is after `start` and before `end`. They must be sorted
    /// by position. O(log count).
    func between(_ start: Int, and end: Int, by position: (Element) -> Int) -> ArraySlice<Element> {
        func firstIndex(where isLate: (Int) -> Bool) -> Int {
            var (low, high) = (0, count)
            while low < high {
                let middle = (low + high) / 2
                if isLate(position(self[middle])) { high = middle } else { low = middle + 1 }
            }
            return low
        }
        let first = firstIndex { $0 > start }
        return self[first..<Swift.max(first, firstIndex { $0 >= end })]
    }
}
