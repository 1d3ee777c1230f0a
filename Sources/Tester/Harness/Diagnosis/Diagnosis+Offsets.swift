import Checkers
import Engine
import Maelstrom
import Text

/// Observations on the sends and polls behind an anomaly of a log.
extension Diagnosis {
    /// Returns the first instance of the anomaly's kind in its key or, if the record no longer has
    /// that part of a long run, in another key; nil if there is none.
    func observationOfLog(_ anomaly: Anomaly) -> Observation? {
        guard let key = anomaly.firstKey else { return nil }
        let others = trafficLog.isComplete ? [] : Set(sends.map(\.key)).sorted().prefix(20)
        for key in [key] + others {
            if let found = instance(of: anomaly.type, in: key) { return found }
        }
        return nil
    }

    private func instance(of type: String, in key: String) -> Observation? {
        let polls = polls.filter { $0.key == key }.sorted { $0.call.end < $1.call.end }
        switch type {
        case "inconsistent-offsets", "duplicate":
            return sharedOffset(of: key) ?? otherOffset(of: key, polls)
        case "lost-write", "poll-skip", "int-poll-skip", "unseen":
            return skippedOffset(of: key, polls) ?? unseenOffset(of: key, polls)
        case "nonmonotonic-poll", "int-nonmonotonic-poll": return nonmonotonicPoll(polls)
        case "nonmonotonic-send": return nonmonotonicSend(of: key)
        case "G1a": return abortedRead(of: key, polls)
        default: return otherOffset(of: key, polls)
        }
    }

    private func sharedOffset(of key: String) -> Observation? {
        guard let (first, second) = sendsWithSameOffset.first(where: { $0.first.key == key }) else {
            return nil
        }
        let calls = [first.call, second.call]
        return observation(
            "two sends that both got offset \(first.offset) of key \(key) \(describeOverlap(of: calls))",
            of: calls, mentioning: [key])
    }

    private func otherOffset(of key: String, _ polls: [LogPoll]) -> Observation? {
        let (byMessage, byOffset) = (
            sendsByKeyAndMessage[key] ?? [:], sendsByKeyAndOffset[key] ?? [:]
        )
        for poll in polls {
            for (offset, message) in poll.messages {
                let (own, owner) = (byMessage[message], byOffset[offset])
                guard own.map({ $0.offset != offset }) ?? (owner != nil) else { continue }
                return observation(
                    "a poll showed message \(message) at offset \(offset) of key \(key)"
                        + (own.map { "; its send got offset \($0.offset)" } ?? "")
                        + (owner.map { "; the send of \($0.message) got offset \(offset)" } ?? ""),
                    of: [own?.call, owner?.call, poll.call].compactMap(\.self), mentioning: [key])
            }
        }
        return nil
    }

    private func skippedOffset(of key: String, _ polls: [LogPoll]) -> Observation? {
        let sends = sends.filter { $0.key == key }
        for poll in polls {
            let offsets = Set(poll.offsets)
            guard let start = poll.requestedOffset, let last = offsets.max(),
                let send = sends.first(where: {
                    $0.offset >= start && $0.offset < last && !offsets.contains($0.offset)
                })
            else { continue }
            let state =
                send.call.end > poll.call.start
                ? "was not yet acknowledged when the poll came"
                : "had been acknowledged "
                    + "\((poll.call.request.sentAt - send.call.answer.sentAt).millisecondsText) before"
            let isShown = polls.contains { $0.offsets.contains(send.offset) }
            return observation(
                "a poll of key \(key) from offset \(start) skipped offset \(send.offset), whose "
                    + "send \(state). \(isShown ? "Other polls show" : "No poll shows") that offset",
                of: [send.call, poll.call], mentioning: [key, "\(send.offset)"])
        }
        return nil
    }

    private func unseenOffset(of key: String, _ polls: [LogPoll]) -> Observation? {
        let shown = Set(polls.flatMap { $0.messages.map(\.message) })
        let all = sends.filter { $0.key == key }
        let unseen = all.filter { !shown.contains($0.message) }
        guard let send = unseen.first, trafficLog.isComplete else { return nil }
        let asking = completedCalls("poll").filter {
            $0.start > send.call.end
                && $0.request.body["offsets"]?.value(at: key)?.integer ?? .max <= send.offset
        }
        return observation(
            "no poll showed \(unseen.count) of the \(all.count.withNoun("message")) of key \(key), "
                + "first that at offset \(send.offset); \(asking.count.withNoun("later poll")) asked for it",
            of: [send.call] + asking.suffix(1), mentioning: [key])
    }

    private func nonmonotonicPoll(_ polls: [LogPoll]) -> Observation? {
        for poll in polls {
            let offsets = poll.offsets
            guard let start = poll.requestedOffset, let first = offsets.first,
                first < start || zip(offsets, offsets.dropFirst()).contains(where: >=)
            else { continue }
            return observation(
                "a poll of key \(poll.key) from offset \(start) returned the offsets "
                    + JSONValue.array(offsets.map { JSONValue($0) }).abridged, of: [poll.call],
                mentioning: [poll.key])
        }
        return nil
    }

    private func nonmonotonicSend(of key: String) -> Observation? {
        let sends = sends.filter { $0.key == key }
        for later in sends {
            guard
                let earlier = sends.last(where: {
                    $0.call.end < later.call.start && $0.offset > later.offset
                })
            else { continue }
            return observation(
                "a send to key \(key) got offset \(later.offset) after offset \(earlier.offset) "
                    + "had been acknowledged", of: [earlier.call, later.call], mentioning: [key])
        }
        return nil
    }

    private func abortedRead(of key: String, _ polls: [LogPoll]) -> Observation? {
        for send in completedCalls("send") where !send.answer.isOk && send.key.plainText == key {
            let message = send.request.body["msg"]?.integer
            guard let poll = polls.first(where: { $0.messages.contains { $0.message == message } })
            else { continue }
            return observation(
                "a poll of key \(key) showed a message whose send had been answered with an error",
                of: [send, poll.call], mentioning: [key])
        }
        return nil
    }
}
