import Checkers
import Engine
import Maelstrom

/// A message that a client sent to a log, with its offset.
struct LogSend {
    let call: CompletedCall
    let key: String
    let message: Int
    let offset: Int

    /// The node that answered.
    var node: String { call.answer.source }
}

/// The messages of one key in the reply to a poll.
struct LogPoll {
    let call: CompletedCall
    let key: String
    /// The requested offset; nil if the poll did not request this key.
    let requestedOffset: Int?
    let messages: [(offset: Int, message: Int)]

    var offsets: [Int] { messages.map { $0.offset } }
}

/// Mistakes of nodes that keep logs.
extension Diagnosis {
    /// Polls that always begin after the requested offset, or always before it.
    func findWrongPollStart() -> Mistake? {
        let known = sendsByKeyAndOffset
        // Only acknowledged messages are required to appear.
        let judged = polls.compactMap { poll -> (poll: LogPoll, start: Int, first: Int)? in
            guard let start = poll.requestedOffset, let first = poll.messages.first,
                known[poll.key]?[first.offset]?.message == first.message,
                let send = known[poll.key]?[min(start, first.offset)],
                send.call.end < poll.call.start
            else { return nil }
            return (poll, start, first.offset)
        }
        let isLate = judged.allSatisfy { $0.first > $0.start }
        // No poll can begin before the first message.
        let isEarly = judged.allSatisfy {
            $0.first < $0.start || $0.first == $0.start && known[$0.poll.key]?[$0.start - 1] == nil
        }
        let wrong = judged.filter { $0.first != $0.start }
        guard isLate || isEarly, wrong.count >= 3, let (poll, start, first) = wrong.first else {
            return nil
        }
        return poll.call.mistake(
            .wrongPoll,
            "was asked for the messages of key \(poll.key) from offset \(start), and began with "
                + "offset \(first); \(wrong.count) polls began too \(isLate ? "late" : "early")",
            advice: "Begin with the offset that is asked for.")
    }

    /// Polls whose messages are sorted as strings, or by descending offset.
    func findWrongPollOrder() -> Mistake? {
        let lists = polls.map(\.offsets)
        guard let poll = polls.first(where: { $0.offsets != $0.offsets.sorted() }),
            let (offset, next) = zip(poll.offsets, poll.offsets.dropFirst()).first(where: >)
        else { return nil }
        let isText = lists.allSatisfy { $0 == $0.sorted { "\($0)" < "\($1)" } }
        guard isText || lists.allSatisfy({ $0 == $0.sorted(by: >) }) else { return nil }
        return poll.call.mistake(
            .wrongPoll,
            "gave offset \(offset) of key \(poll.key) before offset \(next): all polls are "
                + (isText ? "sorted as texts" : "in descending order"), shownBy: [poll.call.answer],
            advice: "Give messages in the ascending order of their offsets, as numbers.")
    }

    /// Polls that give every message before its offset.
    func findSwappedPollPairs() -> Mistake? {
        let (known, sent) = (sendsByKeyAndMessage, sentMessages)
        let pairs = polls.flatMap { poll in poll.messages.map { (poll: poll, entry: $0) } }
        let isSwapped = pairs.allSatisfy { poll, entry in
            // The offset of a send without a reply is unknown.
            known[poll.key]?[entry.offset].map { $0.offset == entry.message }
                ?? sent[poll.key]?.contains(entry.offset) ?? false
        }
        let wrong = pairs.filter { poll, entry in
            known[poll.key]?[entry.offset] != nil && entry.offset != entry.message
        }
        guard isSwapped, wrong.count >= 3, let (poll, entry) = wrong.first,
            let send = known[poll.key]?[entry.offset]
        else { return nil }
        return poll.call.mistake(
            .wrongPoll,
            "showed message \(send.message) of key \(poll.key), whose offset is \(send.offset), as "
                + "[\(entry.offset), \(entry.message)]: all polls give [message, offset]",
            shownBy: [send.call.request, send.call.answer, poll.call.answer],
            advice: "Give each message as [offset, message].")
    }

    /// Polls that show every message at the same distance from the offset of its `send_ok`.
    func findShiftedOffsets() -> Mistake? {
        let (known, sent) = (sendsByKeyAndMessage, sentMessages)
        // Messages are consecutive numbers, so a changed message looks like a shifted offset.
        let areUnchanged = polls.allSatisfy { poll in
            poll.messages.allSatisfy { sent[poll.key]?.contains($0.message) ?? false }
        }
        let pairs = polls.flatMap { poll in
            poll.messages.compactMap { entry in
                known[poll.key]?[entry.message].map { (send: $0, offset: entry.offset) }
            }
        }
        guard areUnchanged, let (send, offset) = pairs.first, offset != send.offset,
            Set(pairs.map(\.send.call.start)).count >= 3,
            pairs.allSatisfy({ $0.offset &- $0.send.offset == offset &- send.offset })
        else { return nil }
        return send.call.mistake(
            .wrongOffset, of: send.node,
            "answered send with offset \(send.offset), and polls show that message at offset "
                + "\(offset); all polled messages are shifted in that way",
            advice: "Answer with the offset at which polls show the message.")
    }

    /// Logs that all begin below the offset at which clients start polling.
    func findNegativeOffset() -> Mistake? {
        guard let send = sends.first(where: { $0.offset < 0 }),
            sendsByKeyAndOffset.values.allSatisfy({ $0.keys.min() == send.offset }),
            sendsWithSameOffset.isEmpty
        else { return nil }
        return send.call.mistake(
            .wrongOffset, of: send.node,
            "begins each log with offset \(send.offset), and polls begin with 0",
            advice: "Begin with offset 0.")
    }

    /// Nodes that assign offsets of the same key without coordination.
    func findUncoordinatedOffsets() -> Mistake? {
        let shared = sendsWithSameOffset
        guard let (first, second) = shared.first, shared.allSatisfy({ $0.node != $1.node }),
            !sends.contains(where: { hasCoordinated(during: $0.call) })
        else { return nil }
        return second.call.mistake(
            .wrongOffset, of: first.node,
            "and \(second.node) both gave out offset \(first.offset) of key \(first.key), each on "
                + "its own: no send waits for another node or a service",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Let one node give out the offsets of a key, or take each from lin-kv with "
                + "cas, and try again if that fails.")
    }

    /// A node that repeats an offset only for concurrent sends (a race condition).
    func findRacingOffsets() -> Mistake? {
        let shared = sendsWithSameOffset
        guard let (first, second) = shared.first,
            shared.allSatisfy({
                $0.node == $1.node && $1.call.start < $0.call.end
                    && !hasCoordinated(during: $0.call) && !hasCoordinated(during: $1.call)
            })
        else { return nil }
        return second.call.mistake(
            .wrongOffset,
            "gave offset \(first.offset) of key \(first.key) to two messages that it handled at "
                + "the same time, and never repeats an offset otherwise",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Take the offset and store the message in one step, such as under one lock.")
    }

    // MARK: The record

    /// Each send that got the offset of an earlier message, after the latest such send.
    var sendsWithSameOffset: [(first: LogSend, second: LogSend)] {
        var owners: [String: [Int: LogSend]] = [:]
        return sends.compactMap { send in
            owners[send.key, default: [:]].updateValue(send, forKey: send.offset).map { ($0, send) }
        }
    }

    /// The messages that clients have sent to each key, with or without a reply.
    private var sentMessages: [String: Set<Int>] {
        nodeNames.flatMap { calls(to: $0, ["send"]) }.reduce(into: [:]) { sent, call in
            let body = call.request.body
            guard let key = body["key"], let message = body["msg"]?.integer else { return }
            sent[key.plainText, default: []].insert(message)
        }
    }

    /// The sends of each key by their messages.
    var sendsByKeyAndMessage: [String: [Int: LogSend]] {
        sends.reduce(into: [:]) { $0[$1.key, default: [:]][$1.message] = $1 }
    }

    /// The latest sends of each key by their offsets.
    var sendsByKeyAndOffset: [String: [Int: LogSend]] {
        sends.reduce(into: [:]) { $0[$1.key, default: [:]][$1.offset] = $1 }
    }

    /// Computes the sends that were acknowledged with an offset, in order.
    func allSends() -> [LogSend] {
        completedCalls("send").sorted { $0.end < $1.end }.compactMap { call in
            guard let offset = call.answer.body["offset"]?.integer,
                let message = call.request.body["msg"]?.integer
            else { return nil }
            return LogSend(call: call, key: call.key.plainText, message: message, offset: offset)
        }
    }

    /// Computes the answered polls: node by node, in order, and key by key.
    func allPolls() -> [LogPoll] {
        completedCalls("poll").flatMap { call in
            let asked = call.request.body["offsets"]?.object?.members ?? []
            let starts = Dictionary(asked.map { ($0.key, $0.value) }) { _, last in last }
            let lists = call.answer.body["msgs"]?.object?.sortedMembers ?? []
            return lists.map { list in
                let messages = list.value.arrayOrEmpty.map(\.arrayOrEmpty).compactMap {
                    pair -> (Int, Int)? in
                    guard pair.count == 2, let offset = pair[0].integer else { return nil }
                    return pair[1].integer.map { (offset, $0) }
                }
                let start = starts[list.key]?.integer
                return LogPoll(
                    call: call, key: list.key, requestedOffset: start, messages: messages)
            }
        }
    }
}
