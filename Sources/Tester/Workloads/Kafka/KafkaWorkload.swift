package import Checkers
package import Engine
package import Maelstrom

/// Clients send messages to logs and poll them. No message may be lost, duplicated or reordered.
///
/// A *key* names a log, and an *offset* is the position of a message in it. An `assign`
/// chooses the keys that a client polls.
///
/// In the history, the value of a send or a poll is a transaction with one step. Here, message 1
/// gets offset 0 of key "9":
///
///             request               result
///     send    [["send", "9", 1]]    [["send", "9", [0, 1]]]
///     poll    [["poll"]]            [["poll", {"9": [[0, 1]]}]]
package struct KafkaWorkload: MaelstromWorkload {
    package let name = "kafka"
    package let replyFieldsByType: [String: [ReplyField]] = [
        "send": [("offset", .integer)], "poll": [("msgs", .messages)], "commit_offsets": [],
        "list_committed_offsets": [("offsets", .offsets)],
    ]
    /// The operations that a history may have. Our own clients make only some of them.
    package let operationNames: Set = [
        "send", "poll", "txn", "assign", "subscribe", "crash", "debug-topic-partitions",
    ]
    package let transactionStepNames: Set = ["send", "poll"]
    /// A poll is not read-only: it also commits the offsets that it has read.
    package let readOnlyTypes: Set = ["assign"]
    package let kind = WorkloadKind.log
    package let supportedOptions: Set<WorkloadOption> = [.keyCount, .maxWritesPerKey]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients { KafkaClients(setup) }

    /// Returns the value in the column "request" above.
    package func historyValue(of request: JSONObject) -> JSONValue {
        switch request["type"] {
        case "send": [["send", request["key"] ?? .null, request["msg"] ?? .null]]
        case "poll": [["poll"]]
        // `assign` names the keys that its client will poll. `crash` has no value.
        default: request["keys"] ?? .null
        }
    }

    /// Returns the value in the column "result" above. Other operations repeat their request.
    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        switch request["type"] {
        case "send":
            let offsetAndMessage: JSONValue = [reply["offset"] ?? .null, request["msg"] ?? .null]
            return [["send", request["key"] ?? .null, offsetAndMessage]]
        case "poll":
            return [["poll", reply["msgs"] ?? .null]]
        default:
            return historyValue(of: request)
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { KafkaChecker() }

    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        guard let step = value.arrayOrEmpty.first?.arrayOrEmpty, step.first == .string(function)
        else { return nil }

        // ["send", "9", [0, 1]]
        if function == "send", step.count == 3, let key = Int(step[1].plainText) {
            guard let sent = Self.sighting(step[2], key: key, wasJustSent: true) else { return nil }
            return .messages([sent])
        }

        // ["poll", {"9": [[0, 1]]}]
        guard case .object(let logs)? = step.last else { return nil }
        var polled: [LogSighting] = []
        for log in logs.members {
            guard let key = Int(log.key) else { continue }
            polled += log.value.arrayOrEmpty.compactMap { pair in
                Self.sighting(pair, key: key, wasJustSent: false)
            }
        }
        return .messages(polled)
    }

    /// Returns the message in an `[offset, message]` pair; nil unless both are integers.
    private static func sighting(_ pair: JSONValue, key: Int, wasJustSent: Bool) -> LogSighting? {
        let pair = pair.arrayOrEmpty
        guard pair.count == 2, let offset = pair[0].integer, let message = pair[1].integer else {
            return nil
        }
        return LogSighting(key: key, offset: offset, message: message, isNew: wasJustSent)
    }
}
