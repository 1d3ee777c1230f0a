import Checkers
import Engine
import Maelstrom

/// The sends and polls in a run of the `kafka` workload, read from the clients' messages.
///
/// Each key has a log. A `send` appends a *message*, which is a number, and is answered with the
/// message's place in the log, its *offset*. A `poll` asks for the messages from an offset on.
extension Diagnosis {
    /// Computes the sends that were acknowledged with an offset, in the order of their replies.
    ///
    ///     {"type":"send","key":"9","msg":17} → {"type":"send_ok","offset":3}
    func allSends() -> [LogSend] {
        completedCalls("send").sorted { $0.end < $1.end }.compactMap { call in
            guard let offset = call.answer.body["offset"]?.integer,
                let message = call.request.body["msg"]?.integer
            else { return nil }
            return LogSend(call: call, key: call.key.plainText, message: message, offset: offset)
        }
    }

    /// Computes the answered polls, node by node and in order. A reply gives one `LogPoll` for each
    /// of its keys.
    ///
    ///     {"type":"poll","offsets":{"9":3}} → {"type":"poll_ok","msgs":{"9":[[3,17],[4,18]]}}
    func allPolls() -> [LogPoll] {
        completedCalls("poll").flatMap { call in
            var requestedOffsets: [String: JSONValue] = [:]
            for member in call.request.body["offsets"]?.object?.members ?? [] {
                requestedOffsets[member.key] = member.value
            }

            let lists = call.answer.body["msgs"]?.object?.sortedMembers ?? []
            return lists.map { list in
                LogPoll(
                    call: call, key: list.key, requestedOffset: requestedOffsets[list.key]?.integer,
                    messages: list.value.arrayOrEmpty.compactMap(Self.parsePolledPair))
            }
        }
    }

    /// Parses a pair such as `[3, 17]`; returns nil unless it consists of two integers.
    private static func parsePolledPair(_ value: JSONValue) -> (offset: Int, message: Int)? {
        let pair = value.arrayOrEmpty
        guard pair.count == 2, let offset = pair[0].integer, let message = pair[1].integer else {
            return nil
        }
        return (offset, message)
    }

    // MARK: Looking up sends

    /// Each send that repeated an offset of its key (`second`), with the latest send before it that
    /// got this offset (`first`).
    var sendsWithSameOffset: [(first: LogSend, second: LogSend)] {
        var latestSends: [String: [Int: LogSend]] = [:]
        var collisions: [(first: LogSend, second: LogSend)] = []
        for send in sends {
            let previous = latestSends[send.key, default: [:]].updateValue(
                send, forKey: send.offset)
            if let previous { collisions.append((previous, send)) }
        }
        return collisions
    }

    /// The send of each message: `sendsByKeyAndMessage["9"]?[17]` sent message 17 to key 9.
    var sendsByKeyAndMessage: [String: [Int: LogSend]] {
        var index: [String: [Int: LogSend]] = [:]
        for send in sends { index[send.key, default: [:]][send.message] = send }
        return index
    }

    /// The latest send that got each offset: `sendsByKeyAndOffset["9"]?[3]` got offset 3 of key 9.
    var sendsByKeyAndOffset: [String: [Int: LogSend]] {
        var index: [String: [Int: LogSend]] = [:]
        for send in sends { index[send.key, default: [:]][send.offset] = send }
        return index
    }
}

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
    /// Nil if the poll did not request this key.
    let requestedOffset: Int?
    let messages: [(offset: Int, message: Int)]

    var offsets: [Int] { messages.map { $0.offset } }
}
