import Checkers
import Engine
import Maelstrom
import Text

/// Observations that show the sends and polls behind an anomaly of a log.
///
/// The checker names an anomaly, such as `poll-skip`, and these methods find an instance of it in
/// the traffic log.
extension Diagnosis {
    /// The number of keys to try if the anomaly's own key has no instance.
    private static var maxFallbackKeys: Int { 20 }

    /// Returns the first instance of the anomaly's type in the anomaly's key; nil if there is none.
    ///
    /// The traffic log of a long run may have discarded that part, so other keys are tried then.
    func observationOfLog(_ anomaly: Anomaly) -> Observation? {
        guard let anomalyKey = anomaly.firstKey else { return nil }

        var keys = [anomalyKey]
        if !trafficLog.isComplete {
            keys += Set(sends.map(\.key)).sorted().prefix(Self.maxFallbackKeys)
        }

        for key in keys {
            if let found = instance(ofAnomaly: anomaly.type, in: key) { return found }
        }
        return nil
    }

    /// Runs the search that fits the checker's name for an anomaly. The prefix `int-` means
    /// "within one operation".
    private func instance(ofAnomaly type: String, in key: String) -> Observation? {
        let pollsOfKey = polls.filter { $0.key == key }.sorted { $0.call.end < $1.call.end }
        switch type {
        case "inconsistent-offsets", "duplicate":
            return sharedOffset(of: key) ?? mismatchedOffset(of: key, in: pollsOfKey)
        case "lost-write", "poll-skip", "int-poll-skip", "unseen":
            return skippedOffset(of: key, in: pollsOfKey) ?? unseenMessage(of: key, in: pollsOfKey)
        case "nonmonotonic-poll", "int-nonmonotonic-poll":
            return nonmonotonicPoll(in: pollsOfKey)
        case "nonmonotonic-send":
            return nonmonotonicSend(of: key)
        case "G1a":  // Adya's name for an aborted read.
            return abortedRead(of: key, in: pollsOfKey)
        default:
            return mismatchedOffset(of: key, in: pollsOfKey)
        }
    }

    // MARK: Wrong offsets

    /// Finds two sends with the same offset:
    /// `two sends that both got offset 3 of key 7 overlap in time, at n0 and n1`.
    private func sharedOffset(of key: String) -> Observation? {
        guard let (first, second) = sendsWithSameOffset.first(where: { $0.first.key == key }) else {
            return nil
        }

        let calls = [first.call, second.call]
        return observation(
            "two sends that both got offset \(first.offset) of key \(key) "
                + describeOverlap(of: calls),
            of: calls, mentioning: [key])
    }

    /// Finds a poll that contradicts the reply to a send:
    /// `a poll showed message 12 at offset 5 of key 7; its send got offset 6`.
    private func mismatchedOffset(of key: String, in polls: [LogPoll]) -> Observation? {
        let sendsByMessage = sendsByKeyAndMessage[key] ?? [:]
        let sendsByOffset = sendsByKeyAndOffset[key] ?? [:]
        for poll in polls {
            for (offset, message) in poll.messages {
                let sendOfMessage = sendsByMessage[message]
                let sendAtOffset = sendsByOffset[offset]

                let isMismatch: Bool
                if let sendOfMessage {
                    isMismatch = sendOfMessage.offset != offset
                } else {
                    // No send of this message was acknowledged, so its offset is unknown. The poll
                    // is wrong only if the send of another message got this offset.
                    isMismatch = sendAtOffset != nil
                }
                guard isMismatch else { continue }

                var fact = "a poll showed message \(message) at offset \(offset) of key \(key)"
                var calls: [CompletedCall] = []
                if let sendOfMessage {
                    fact += "; its send got offset \(sendOfMessage.offset)"
                    calls.append(sendOfMessage.call)
                }
                if let sendAtOffset {
                    fact += "; the send of \(sendAtOffset.message) got offset \(offset)"
                    calls.append(sendAtOffset.call)
                }
                return observation(fact, of: calls + [poll.call], mentioning: [key])
            }
        }
        return nil
    }

    // MARK: Missing messages

    /// Finds a poll that leaves out an offset before its highest: `a poll of key 7 from offset 2
    /// skipped offset 3, whose send had been acknowledged 40 ms before. No poll shows that offset`.
    private func skippedOffset(of key: String, in polls: [LogPoll]) -> Observation? {
        let sendsOfKey = sends.filter { $0.key == key }
        for poll in polls {
            let shown = Set(poll.offsets)
            guard let start = poll.requestedOffset, let highest = shown.max() else { continue }
            let skipped = sendsOfKey.first {
                $0.offset >= start && $0.offset < highest && !shown.contains($0.offset)
            }
            guard let skipped else { continue }

            let isShownElsewhere = polls.contains { $0.offsets.contains(skipped.offset) }
            let otherPolls = isShownElsewhere ? "Other polls show" : "No poll shows"
            return observation(
                "a poll of key \(key) from offset \(start) skipped offset \(skipped.offset), whose "
                    + "send \(describeState(of: skipped, at: poll)). \(otherPolls) that offset",
                of: [skipped.call, poll.call], mentioning: [key, "\(skipped.offset)"])
        }
        return nil
    }

    private func describeState(of send: LogSend, at poll: LogPoll) -> String {
        if send.call.end > poll.call.start { return "was not yet acknowledged when the poll came" }

        let age = poll.call.request.sentAt - send.call.answer.sentAt
        return "had been acknowledged \(age.millisecondsText) before"
    }

    /// Finds acknowledged messages that appear in no poll: `no poll showed 2 of the 9 messages of
    /// key 7, first that at offset 4; 3 later polls asked for it`.
    private func unseenMessage(of key: String, in polls: [LogPoll]) -> Observation? {
        // A discarded poll may have shown any message.
        guard trafficLog.isComplete else { return nil }

        let shown = Set(polls.flatMap(\.messages).map(\.message))
        let sendsOfKey = sends.filter { $0.key == key }
        let unseen = sendsOfKey.filter { !shown.contains($0.message) }
        guard let first = unseen.first else { return nil }

        // The later polls that asked for the first unseen offset, or for a lower offset. A poll's
        // request has an offset for each key: {"type":"poll","offsets":{"7":2}}.
        let laterPolls = completedCalls("poll").filter { poll in
            guard poll.start > first.call.end else { return false }
            let requestedOffset = poll.request.body["offsets"]?.value(at: key)?.integer ?? .max
            return requestedOffset <= first.offset
        }
        return observation(
            "no poll showed \(unseen.count) of the \(sendsOfKey.count.withNoun("message")) "
                + "of key \(key), first that at offset \(first.offset); "
                + "\(laterPolls.count.withNoun("later poll")) asked for it",
            of: [first.call] + laterPolls.suffix(1), mentioning: [key])
    }

    // MARK: Wrong order

    /// Finds a poll that begins below the requested offset, or whose offsets do not ascend:
    /// `a poll of key 7 from offset 2 returned the offsets [3,4,2]`.
    private func nonmonotonicPoll(in polls: [LogPoll]) -> Observation? {
        for poll in polls {
            let offsets = poll.offsets
            guard let start = poll.requestedOffset, let first = offsets.first else { continue }
            let isInOrder = first >= start && zip(offsets, offsets.dropFirst()).allSatisfy(<)
            if isInOrder { continue }

            let list = JSONValue.array(offsets.map { JSONValue($0) }).abridged
            return observation(
                "a poll of key \(poll.key) from offset \(start) returned the offsets \(list)",
                of: [poll.call], mentioning: [poll.key])
        }
        return nil
    }

    /// Finds a send with a lower offset than a send that was complete before it began:
    /// `a send to key 7 got offset 3 after offset 5 had been acknowledged`.
    private func nonmonotonicSend(of key: String) -> Observation? {
        let sendsOfKey = sends.filter { $0.key == key }
        for later in sendsOfKey {
            let earlier = sendsOfKey.last {
                $0.call.end < later.call.start && $0.offset > later.offset
            }
            guard let earlier else { continue }

            return observation(
                "a send to key \(key) got offset \(later.offset) after offset \(earlier.offset) "
                    + "had been acknowledged",
                of: [earlier.call, later.call], mentioning: [key])
        }
        return nil
    }

    // MARK: Refused messages

    /// Finds a poll that shows the message of a failed send.
    private func abortedRead(of key: String, in polls: [LogPoll]) -> Observation? {
        for send in completedCalls("send") where !send.answer.isOk && send.key.plainText == key {
            let refusedMessage = send.request.body["msg"]?.integer
            let showingPoll = polls.first { poll in
                poll.messages.contains { $0.message == refusedMessage }
            }
            guard let showingPoll else { continue }

            return observation(
                "a poll of key \(key) showed a message whose send had been answered with an error",
                of: [send, showingPoll.call], mentioning: [key])
        }
        return nil
    }
}
