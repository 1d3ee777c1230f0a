package import JSON

/// The sends and polls of a history, with interned keys and messages.
struct KafkaHistory: Sendable {
    /// A message with its offset, as a reply shows it.
    struct Entry: Equatable, Sendable {
        let message: Int32
        /// The offset; nil for a send that got none.
        let offset: Int?
    }

    enum Step: Sendable {
        case send(Entry)
        /// The messages of one key in a poll.
        case poll(key: Int32, [Entry])
        /// The keys that the client polls from now on.
        case assign(Set<Int32>)
    }

    struct Operation: Sendable {
        let process: Int
        let begin: HistoryOperation.Moment
        let end: HistoryOperation.Moment?
        let outcome: HistoryOperation.Outcome
        let isAssignment: Bool
        let steps: [Step]
    }

    /// A message of a key.
    struct Message: Sendable {
        let key: Int32
        let value: JSONValue
        /// The operation that sent the message; nil if there is none.
        var sendOperation: Int?
        /// The operations whose replies gave it an offset.
        var observations: [(offset: Int, operation: Int)] = []
        /// The first operation that polled the message; nil if there is none.
        var firstPollOperation: Int?
    }

    private(set) var operations: [Operation] = []
    private(set) var messages: [Message] = []
    private(set) var keys = Interner()
    private var values = Interner()
    private var numbers: [UInt64: Int32] = [:]
    /// The additional offsets of messages that have more than one.
    private var otherOffsets: [Int32: Set<Int>] = [:]
    /// The messages in the latest poll of each key.
    private var latestPolls: [Int32: [Entry]] = [:]

    /// True if a client got the result of a send or a poll.
    var hasSuccessfulSendOrPoll: Bool {
        operations.contains { $0.outcome == .ok && !$0.isAssignment }
    }

    /// Adds a send, a poll, an assign, or a transaction of sends and polls.
    mutating func add(_ operation: HistoryOperation) {
        let isOk = operation.outcome == .ok
        guard case .array(let list) = isOk ? operation.result : operation.request else { return }
        let steps: [Step]
        let isAssignment = ["assign", "subscribe"].contains(operation.function)
        if isAssignment {
            steps = isOk ? [.assign(Set(list.map { key(of: $0) }))] : []
        } else {
            steps = list.flatMap { self.steps(from: $0, isOk: isOk) }
        }
        let number = operations.count
        for step in steps { note(step, of: number, isOk: isOk) }
        operations.append(
            Operation(
                process: operation.process, begin: operation.begin, end: operation.end,
                outcome: operation.outcome, isAssignment: isAssignment, steps: steps))
    }

    /// Returns the number of a key. The number 7 and the string "7" are the same key.
    private mutating func key(of value: JSONValue) -> Int32 {
        keys.intern(of: .string(value.plainText))
    }

    private mutating func steps(from value: JSONValue, isOk: Bool) -> [Step] {
        let parts = value.arrayOrEmpty
        guard let name = parts.first?.string else { return [] }
        if name == "send", parts.count >= 3 {
            let key = key(of: parts[1])
            guard isOk, case .array(let pair) = parts[2], pair.count == 2 else {
                return [.send(Entry(message: message(key, parts[2]), offset: nil))]
            }
            return [.send(Entry(message: message(key, pair[1]), offset: pair[0].wholeNumber))]
        }
        guard name == "poll", isOk, parts.count >= 2, let lists = parts[1].object else { return [] }
        return lists.members.map { member in
            let key = keys.intern(of: .string(member.key))
            return .poll(key: key, entries(in: member.value, of: key))
        }
    }

    /// Returns the messages of a key in a poll.
    ///
    /// Nodes may return the same long list repeatedly, so the key's latest poll is compared first,
    /// and equal lists share their storage.
    private mutating func entries(in list: JSONValue, of key: Int32) -> [Entry] {
        guard case .array(let list) = list else { return [] }
        let latest = latestPolls[key] ?? []
        var entries: [Entry] = []
        for case .array(let pair) in list where pair.count == 2 {
            var previous: Int32?
            if entries.count < latest.count { previous = latest[entries.count].message }
            if let message = previous, messages[Int(message)].value != pair[1] { previous = nil }
            entries.append(
                Entry(message: previous ?? message(key, pair[1]), offset: pair[0].wholeNumber))
        }
        if entries == latest { return latest }
        latestPolls[key] = entries
        return entries
    }

    private mutating func message(_ key: Int32, _ value: JSONValue) -> Int32 {
        let name = UInt64(UInt32(key)) << 32 | UInt64(UInt32(values.intern(of: value)))
        if let number = numbers[name] { return number }
        numbers[name] = Int32(messages.count)
        messages.append(Message(key: key, value: value))
        return Int32(messages.count - 1)
    }

    /// Returns true if the message has not been observed at this offset; the caller must then
    /// record the observation.
    private mutating func isNew(_ offset: Int, of message: Int32) -> Bool {
        guard let first = messages[Int(message)].observations.first else { return true }
        return first.offset != offset && otherOffsets[message, default: []].insert(offset).inserted
    }

    private mutating func note(_ step: Step, of operation: Int, isOk: Bool) {
        switch step {
        case .send(let entry):
            let message = Int(entry.message)
            messages[message].sendOperation = operation
            guard let offset = entry.offset else { return }
            _ = isNew(offset, of: entry.message)
            messages[message].observations.append((offset, operation))
        case .poll(_, let entries):
            for entry in entries {
                let message = Int(entry.message)
                if messages[message].firstPollOperation == nil {
                    messages[message].firstPollOperation = operation
                }
                // Most polls repeat known messages.
                if let offset = entry.offset, isNew(offset, of: entry.message) {
                    messages[message].observations.append((offset, operation))
                }
            }
        case .assign: break
        }
    }
}

/// The messages in the reply to a poll of the workload `kafka`: for each key, a list of pairs of an
/// offset and a message.
///
/// They are parsed here rather than by the clients, because a poll may have thousands of messages
/// and this module is optimized.
package struct PolledMessages: Sendable {
    /// The highest offset of each key that has messages.
    package private(set) var highestOffsets: [String: Int] = [:]

    /// Parses the field `msgs` of a reply; nil if it is malformed. Null counts as an empty list.
    package init?(_ value: JSONValue) {
        guard case .object(let lists) = value else { return nil }
        for list in lists.members {
            if case .null = list.value { continue }
            guard case .array(let messages) = list.value else { return nil }
            var highest: Int?
            for message in messages {
                guard case .array(let pair) = message, pair.count == 2,
                    case .number(let offset) = pair[0], offset.isWhole
                else { return nil }
                if let offset = offset.integer { highest = max(highest ?? offset, offset) }
            }
            highestOffsets[list.key] = highest
        }
    }
}
