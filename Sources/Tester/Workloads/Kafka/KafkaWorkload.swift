package import Checkers
package import Engine
package import Maelstrom

/// Clients send messages to logs and poll them. No message may be lost, duplicated or reordered.
package struct KafkaWorkload: MaelstromWorkload {
    package let name = "kafka"
    package let replyFieldsByType: [String: [ReplyField]] = [
        "send": [("offset", .integer)], "poll": [("msgs", .messages)], "commit_offsets": [],
        "list_committed_offsets": [("offsets", .offsets)],
    ]
    package let operationNames: Set = [
        "send", "poll", "txn", "assign", "subscribe", "crash", "debug-topic-partitions",
    ]
    package let transactionStepNames: Set = ["send", "poll"]
    package let readOnlyTypes: Set = ["assign"]
    package let kind = WorkloadKind.log
    package let supportedOptions: Set<WorkloadOption> = [.keyCount, .maxWritesPerKey]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients { KafkaClients(setup) }

    package func historyValue(of request: JSONObject) -> JSONValue {
        switch request["type"] {
        case "send": [["send", request["key"] ?? .null, request["msg"] ?? .null]]
        case "poll": [["poll"]]
        default: request["keys"] ?? .null
        }
    }

    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        switch request["type"] {
        case "send":
            [
                [
                    "send", request["key"] ?? .null,
                    [reply["offset"] ?? .null, request["msg"] ?? .null],
                ]
            ]
        case "poll": [["poll", reply["msgs"] ?? .null]]
        default: historyValue(of: request)
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { KafkaChecker() }

    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        guard let step = value.arrayOrEmpty.first?.arrayOrEmpty, step.first == .string(function)
        else { return nil }
        if function == "send", step.count == 3, let key = Int(step[1].plainText) {
            return Self.sighting(step[2], key: key, isNew: true).map { .messages([$0]) }
        }
        guard case .object(let lists)? = step.last else { return nil }
        return .messages(
            lists.members.flatMap { list in
                guard let key = Int(list.key) else { return [] as [LogSighting] }
                return list.value.arrayOrEmpty.compactMap {
                    Self.sighting($0, key: key, isNew: false)
                }
            })
    }

    /// Returns the message in an `[offset, message]` pair; nil unless both are integers.
    private static func sighting(_ pair: JSONValue, key: Int, isNew: Bool) -> LogSighting? {
        let pair = pair.arrayOrEmpty
        guard pair.count == 2, let offset = pair[0].integer, let message = pair[1].integer else {
            return nil
        }
        return LogSighting(key: key, offset: offset, message: message, isNew: isNew)
    }
}
