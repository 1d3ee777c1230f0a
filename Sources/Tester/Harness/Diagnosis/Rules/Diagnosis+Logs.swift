import Checkers
import Engine
import Maelstrom

/// Mistakes of nodes that keep logs, as Kafka does (see `LogSend` and `LogPoll`).
extension Diagnosis {
    /// The fewest polls, pairs or sends that must show a mistake for it to count as systematic.
    private static var minLogInstances: Int { 3 }

    // MARK: Wrong polls

    private struct PollStart {
        let poll: LogPoll
        let requested: Int
        let actual: Int
    }

    /// Finds polls that always begin after the requested offset, or always before it.
    ///
    /// The symptom is a poll that begins at another offset, and the evidence is that several do. A
    /// poll that errs in the other direction, or that is right although it could have erred, rules
    /// this out.
    func findWrongPollStart() -> Mistake? {
        let sendsByOffset = sendsByKeyAndOffset
        let starts = polls.compactMap { checkableStart(of: $0, sendsByOffset[$0.key] ?? [:]) }

        let wrongStarts = starts.filter { $0.actual != $0.requested }
        guard let example = wrongStarts.first, wrongStarts.count >= Self.minLogInstances else {
            return nil
        }

        let areAllLate = starts.allSatisfy { $0.actual > $0.requested }
        let areAllEarly = starts.allSatisfy { start in
            if start.actual < start.requested { return true }
            if start.actual > start.requested { return false }

            // A correct start fits "always early" only if the poll could not have begun earlier, as
            // at offset 0.
            let previousSend = sendsByOffset[start.poll.key]?[start.requested - 1]
            return previousSend == nil
        }
        guard areAllLate || areAllEarly else { return nil }

        return example.poll.call.mistake(
            .wrongPoll,
            "was asked for the messages of key \(example.poll.key) from offset "
                + "\(example.requested), and began with offset \(example.actual); "
                + "\(wrongStarts.count) polls began too \(areAllLate ? "late" : "early")",
            advice: "Begin with the offset that is asked for.")
    }

    /// Returns where a poll began; nil unless the sends of its key show where it should have.
    private func checkableStart(of poll: LogPoll, _ sendsByOffset: [Int: LogSend]) -> PollStart? {
        guard let requested = poll.requestedOffset, let first = poll.messages.first,
            sendsByOffset[first.offset]?.message == first.message
        else { return nil }

        // A poll from 3 that begins with 4 has skipped offset 3, and one that begins with 2 has
        // added offset 2. Either way, the lower offset is the one in question. Its send must have
        // been acknowledged before the poll, because only such messages are required to appear.
        guard let earlierSend = sendsByOffset[min(requested, first.offset)],
            earlierSend.call.end < poll.call.start
        else { return nil }

        return PollStart(poll: poll, requested: requested, actual: first.offset)
    }

    /// Finds polls whose messages are sorted as strings (10 before 9), or by descending offset.
    ///
    /// The symptom is a poll whose offsets do not ascend. The evidence is that all polls have the
    /// same one of these two orders, so a poll in any other order rules this out.
    func findWrongPollOrder() -> Mistake? {
        guard let poll = polls.first(where: { $0.offsets != $0.offsets.sorted() }) else {
            return nil
        }
        let adjacentOffsets = zip(poll.offsets, poll.offsets.dropFirst())
        guard let (offset, next) = adjacentOffsets.first(where: >) else { return nil }

        let lists = polls.map(\.offsets)
        let order: String
        if lists.allSatisfy({ list in list == list.sorted { "\($0)" < "\($1)" } }) {
            order = "sorted as texts"
        } else if lists.allSatisfy({ list in list == list.sorted(by: >) }) {
            order = "in descending order"
        } else {
            return nil
        }

        return poll.call.mistake(
            .wrongPoll,
            "gave offset \(offset) of key \(poll.key) before offset \(next): all polls are \(order)",
            shownBy: [poll.call.answer],
            advice: "Give messages in the ascending order of their offsets, as numbers.")
    }

    /// Finds polls that give every message before its offset: `[17, 3]` for message 17 at offset 3.
    ///
    /// The symptom is a pair that matches a send when it is reversed, and the evidence is that
    /// several do. A pair that cannot be a reversed send rules this out.
    func findSwappedPollPairs() -> Mistake? {
        let sendsByMessage = sendsByKeyAndMessage
        let sentMessages = sentMessagesByKey

        var swapped: [(poll: LogPoll, send: LogSend)] = []
        for poll in polls {
            for pair in poll.messages {
                // Suppose that the node has swapped the two numbers.
                let message = pair.offset
                let offset = pair.message

                if let send = sendsByMessage[poll.key]?[message] {
                    guard send.offset == offset else { return nil }

                    // A pair such as `[3, 3]` is the same in both orders, and proves nothing.
                    if message != offset { swapped.append((poll, send)) }
                } else {
                    // A send without a reply has no known offset, so only its message can be
                    // checked.
                    guard sentMessages[poll.key, default: []].contains(message) else { return nil }
                }
            }
        }
        guard swapped.count >= Self.minLogInstances, let (poll, send) = swapped.first else {
            return nil
        }

        return poll.call.mistake(
            .wrongPoll,
            "showed message \(send.message) of key \(poll.key), whose offset is \(send.offset), as "
                + "[\(send.message), \(send.offset)]: all polls give [message, offset]",
            shownBy: [send.call.request, send.call.answer, poll.call.answer],
            advice: "Give each message as [offset, message].")
    }

    // MARK: Wrong offsets

    private struct PolledSend {
        let send: LogSend
        let polledOffset: Int

        var shift: Int { polledOffset &- send.offset }
    }

    /// Finds polls that show every message at the same distance from the offset of its `send_ok`.
    ///
    /// The symptom is a message at another offset, and the evidence is the same shift for several
    /// sends. Another shift rules this out, and so does a message that no client sent.
    func findShiftedOffsets() -> Mistake? {
        let polled = polledSends
        guard let example = polled.first, example.shift != 0 else { return nil }

        // A send may be polled many times. Its `start` identifies it.
        let sendCount = Set(polled.map(\.send.call.start)).count
        guard sendCount >= Self.minLogInstances, polled.allSatisfy({ $0.shift == example.shift })
        else { return nil }

        // Clients send consecutive numbers, so a node that adds 1 to each message would seem to
        // shift the offsets. Such a node is likely to show a message that nobody sent.
        let sentMessages = sentMessagesByKey
        let areMessagesUnchanged = polls.allSatisfy { poll in
            let sent = sentMessages[poll.key] ?? []
            return poll.messages.allSatisfy { sent.contains($0.message) }
        }
        guard areMessagesUnchanged else { return nil }

        let send = example.send
        return send.call.mistake(
            .wrongOffset, of: send.node,
            "answered send with offset \(send.offset), and polls show that message at offset "
                + "\(example.polledOffset); all polled messages are shifted in that way",
            advice: "Answer with the offset at which polls show the message.")
    }

    /// Each appearance of an acknowledged message in a poll, in the order of `polls`.
    private var polledSends: [PolledSend] {
        let sendsByMessage = sendsByKeyAndMessage
        var polled: [PolledSend] = []
        for poll in polls {
            for (offset, message) in poll.messages {
                guard let send = sendsByMessage[poll.key]?[message] else { continue }
                polled.append(PolledSend(send: send, polledOffset: offset))
            }
        }
        return polled
    }

    /// Finds logs that all begin below offset 0, at which clients start polling.
    ///
    /// The symptom is a negative offset, and the evidence is that every log begins with it. A
    /// repeated offset rules this out.
    func findNegativeOffset() -> Mistake? {
        guard let send = sends.first(where: { $0.offset < 0 }) else { return nil }

        let beginsEveryLog = sendsByKeyAndOffset.values.allSatisfy { $0.keys.min() == send.offset }
        guard beginsEveryLog, sendsWithSameOffset.isEmpty else { return nil }

        return send.call.mistake(
            .wrongOffset, of: send.node,
            "begins each log with offset \(send.offset), and polls begin with 0",
            advice: "Begin with offset 0.")
    }

    /// Finds nodes that assign offsets of the same key without coordination.
    ///
    /// The symptom is two sends with one offset, and the evidence is that different nodes answered
    /// them, each time. It is ruled out if the node of any send consulted another node or a service
    /// before it replied.
    func findUncoordinatedOffsets() -> Mistake? {
        let collisions = sendsWithSameOffset
        guard let (first, second) = collisions.first else { return nil }
        guard collisions.allSatisfy({ $0.first.node != $0.second.node }) else { return nil }
        guard !sends.contains(where: { hasCoordinated(during: $0.call) }) else { return nil }

        return second.call.mistake(
            .wrongOffset, of: first.node,
            "and \(second.node) both gave out offset \(first.offset) of key \(first.key), each on "
                + "its own: no send waits for another node or a service",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Let one node give out the offsets of a key, or take each from lin-kv with "
                + "cas, and try again if that fails.")
    }

    /// Finds a node that repeats an offset only for concurrent sends (a race condition).
    ///
    /// The symptom is two sends with one offset, and the evidence is that one node handled both at
    /// the same time, each time. It is ruled out if the node consulted another node or a service
    /// for one of these sends.
    func findRacingOffsets() -> Mistake? {
        let collisions = sendsWithSameOffset
        guard let (first, second) = collisions.first else { return nil }

        let areAllLocalRaces = collisions.allSatisfy { earlier, later in
            let areConcurrent = earlier.node == later.node && later.call.start < earlier.call.end
            guard areConcurrent else { return false }
            return !hasCoordinated(during: earlier.call) && !hasCoordinated(during: later.call)
        }
        guard areAllLocalRaces else { return nil }

        return second.call.mistake(
            .wrongOffset,
            "gave offset \(first.offset) of key \(first.key) to two messages that it handled at "
                + "the same time, and never repeats an offset otherwise",
            shownBy: [first.call.answer, second.call.answer],
            advice: "Take the offset and store the message in one step, such as under one lock.")
    }

    // MARK: Sent messages

    /// The messages that clients have sent to each key, with or without a reply.
    private var sentMessagesByKey: [String: Set<Int>] {
        var messages: [String: Set<Int>] = [:]
        for node in nodeNames {
            for call in calls(to: node, ["send"]) {
                let body = call.request.body
                guard let key = body["key"], let message = body["msg"]?.integer else { continue }
                messages[key.plainText, default: []].insert(message)
            }
        }
        return messages
    }
}
