import JSON

/// The sends and polls of a run of the workload `kafka`, indexed for the checker.
///
/// Each key is an append-only log. A *send* appends a message to a key and returns its offset, a
/// *poll* returns messages with their offsets, and an *assign* chooses the keys that a client
/// polls. For example, one client sends 3 to key 7 and gets offset 12, and another polls it:
///
///     [["send", "7", [12, 3]]]
///     [["poll", {"7": [[12, 3]]}]]
///
/// `operations` records what each client did, and `messages` what became of each message. They
/// refer to each other by index.
struct KafkaHistory: Sendable {
    /// The index of a key in `keys.values`.
    typealias KeyID = Int32
    /// The index of a message in `messages`.
    typealias MessageID = Int32

    /// A message with its offset, as a reply shows it.
    struct Entry: Equatable, Sendable {
        let message: MessageID
        /// The offset; nil for a send that got none.
        let offset: Int?
    }

    /// A part of an operation. A poll has one step for each key in its reply.
    enum Step: Sendable {
        case send(Entry)
        /// The messages of one key in a poll.
        case poll(key: KeyID, [Entry])
        /// The keys that the client polls from now on.
        case assign(Set<KeyID>)
    }

    struct Operation: Sendable {
        let process: Int
        let begin: HistoryOperation.Moment
        /// The completion; nil if the history ends before it.
        let end: HistoryOperation.Moment?
        let outcome: HistoryOperation.Outcome
        /// True for an assign, even if it did not succeed and so has no steps.
        let isAssignment: Bool
        let steps: [Step]

        /// True if the operation neither assigns keys nor sends a message. A poll cannot be told by
        /// its steps, because it has none if its reply has no keys.
        var isPoll: Bool {
            if isAssignment { return false }
            for case .send in steps { return false }
            return true
        }
    }

    /// An offset that the reply to an operation gave to a message.
    struct Observation: Sendable {
        let offset: Int
        let operation: Int
    }

    /// A value in the log of one key. The same value in another key is another message.
    struct Message: Sendable {
        let key: KeyID
        let value: JSONValue
        /// The operation that sent the message; nil if there is none.
        var sendOperation: Int?
        /// The offsets that replies gave to the message. Polls of a known offset are left out.
        var observations: [Observation] = []
        var firstPollOperation: Int?
    }

    private(set) var operations: [Operation] = []
    private(set) var messages: [Message] = []
    private(set) var keys = Interner()
    private var values = Interner()
    /// Each message by its interned key (the high 32 bits) and value (the low 32 bits).
    private var messageIDs: [UInt64: MessageID] = [:]
    /// The offsets after the first, for messages that a faulty node has given more than one.
    private var otherOffsets: [MessageID: Set<Int>] = [:]
    /// The messages in the latest poll of each key.
    private var latestPolls: [KeyID: [Entry]] = [:]

    var hasSuccessfulSendOrPoll: Bool {
        operations.contains { $0.outcome == .ok && !$0.isAssignment }
    }

    /// Adds a send, a poll, an assign, or a transaction of sends and polls. The value of an assign
    /// is a list of keys, and that of the others a list of steps:
    ///
    ///     ["7", "9"]
    ///     [["send", "7", [12, 3]], ["poll", {"9": [[0, 5]]}]]
    mutating func add(_ operation: HistoryOperation) {
        let isOk = operation.outcome == .ok
        // Without a successful reply, the request still tells which messages were sent.
        let value = isOk ? operation.result : operation.request
        guard case .array(let elements) = value else { return }

        // A `subscribe` chooses keys too, and is treated as an assign.
        let isAssignment = ["assign", "subscribe"].contains(operation.function)
        let steps: [Step]
        if isAssignment {
            steps = isOk ? [.assign(Set(elements.map { internKey($0) }))] : []
        } else {
            steps = elements.flatMap { parseSteps($0, isOk: isOk) }
        }

        let operationIndex = operations.count
        for step in steps { updateMessages(after: step, of: operationIndex) }
        operations.append(
            Operation(
                process: operation.process, begin: operation.begin, end: operation.end,
                outcome: operation.outcome, isAssignment: isAssignment, steps: steps))
    }

    // MARK: Parsing

    /// Parses a send or a poll. Anything else, and a poll without a reply, has no steps.
    ///
    ///     ["poll", {"7": [[12, 3]], "9": []}]
    private mutating func parseSteps(_ value: JSONValue, isOk: Bool) -> [Step] {
        let parts = value.arrayOrEmpty
        guard let name = parts.first?.string else { return [] }
        if name == "send", parts.count >= 3 { return [.send(parseSend(parts, isOk: isOk))] }

        guard name == "poll", isOk, parts.count >= 2, let listsByKey = parts[1].object else {
            return []
        }
        return listsByKey.members.map { list in
            let key = keys.intern(of: .string(list.key))
            return .poll(key: key, parsePolledList(list.value, of: key))
        }
    }

    /// Parses a send, which has an offset once it is acknowledged.
    ///
    ///     ["send", "7", 3]
    ///     ["send", "7", [12, 3]]
    private mutating func parseSend(_ parts: [JSONValue], isOk: Bool) -> Entry {
        let key = internKey(parts[1])
        let payload = parts[2]  // A message, or the pair `[offset, message]`.
        guard isOk, case .array(let pair) = payload, pair.count == 2 else {
            return Entry(message: internMessage(payload, of: key), offset: nil)
        }
        return Entry(message: internMessage(pair[1], of: key), offset: pair[0].wholeNumber)
    }

    /// Parses the `[offset, message]` pairs of one key in a poll.
    ///
    ///     [[12, 3], [13, 8]]
    ///
    /// Nodes may return the same long list repeatedly. So a message that has the same position in
    /// the key's latest poll is not looked up again, and equal lists share their storage.
    private mutating func parsePolledList(_ list: JSONValue, of key: KeyID) -> [Entry] {
        guard case .array(let pairs) = list else { return [] }
        let latest = latestPolls[key] ?? []

        var entries: [Entry] = []
        for case .array(let pair) in pairs where pair.count == 2 {
            let position = entries.count
            let repeatsLatest =
                position < latest.count && messages[Int(latest[position].message)].value == pair[1]
            let message = repeatsLatest ? latest[position].message : internMessage(pair[1], of: key)
            entries.append(Entry(message: message, offset: pair[0].wholeNumber))
        }

        if entries == latest { return latest }
        latestPolls[key] = entries
        return entries
    }

    /// Returns the ID of a key. The number 7 and the string "7" are the same key.
    private mutating func internKey(_ key: JSONValue) -> KeyID {
        keys.intern(of: .string(key.plainText))
    }

    private mutating func internMessage(_ value: JSONValue, of key: KeyID) -> MessageID {
        let valueID = values.intern(of: value)
        let keyAndValue = UInt64(UInt32(key)) << 32 | UInt64(UInt32(valueID))
        if let known = messageIDs[keyAndValue] { return known }

        let message = MessageID(messages.count)
        messageIDs[keyAndValue] = message
        messages.append(Message(key: key, value: value))
        return message
    }

    // MARK: What became of each message

    private mutating func updateMessages(after step: Step, of operation: Int) {
        switch step {
        case .send(let entry):
            let message = Int(entry.message)
            messages[message].sendOperation = operation
            guard let offset = entry.offset else { return }
            // A send is recorded even if a poll has already shown its offset.
            registerOffset(offset, of: entry.message)
            messages[message].observations.append(Observation(offset: offset, operation: operation))
        case .poll(_, let entries):
            for entry in entries {
                let message = Int(entry.message)
                if messages[message].firstPollOperation == nil {
                    messages[message].firstPollOperation = operation
                }
                // Most polls repeat known offsets, so only a new offset is recorded.
                if let offset = entry.offset, registerOffset(offset, of: entry.message) {
                    let observation = Observation(offset: offset, operation: operation)
                    messages[message].observations.append(observation)
                }
            }
        case .assign: break
        }
    }

    /// Keeps `otherOffsets` up to date. Returns true if the message has not been observed at this
    /// offset; the caller must then append the observation.
    @discardableResult
    private mutating func registerOffset(_ offset: Int, of message: MessageID) -> Bool {
        guard let first = messages[Int(message)].observations.first else { return true }
        if first.offset == offset { return false }
        return otherOffsets[message, default: []].insert(offset).inserted
    }
}
