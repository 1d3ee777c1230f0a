package import Engine
package import JSON

/// The counts of a run's messages as JSON, which is the member `net` of a report:
///
///     {"all": {"send-count": …}, "clients": {"send-count": …}, "servers": {"send-count": …}}
///
/// The names are those of Maelstrom. `clients` counts the messages between clients and nodes, and
/// `servers` the messages between nodes.
extension TrafficCounts {
    /// Returns the traffic as JSON.
    ///
    /// - Parameters:
    ///   - forwardCount: The messages that nodes forwarded on behalf of clients. They count as
    ///     clients' messages.
    ///   - listsKinds: True to add `by-kind`, the counts for each type of message.
    ///   - outcomes: The counts for `by-outcome`, by what became of a message; nil if unknown.
    package func json(
        messagesPerSecond: Double? = nil, forwardCount: Int = 0, listsKinds: Bool = false,
        outcomes: OutcomeCounts? = nil
    ) -> JSONValue {
        let clientSendCount = clientSendCount + forwardCount
        let allSendCount = clientSendCount + serverSendCount

        var servers = serverCounts(messagesPerSecond: messagesPerSecond)
        if listsKinds { servers.append("by-kind", kindsJSON) }
        if let outcomes { servers.append("by-outcome", outcomes.json) }

        // Messages between clients and nodes cannot be lost, so each counts as received, even by a
        // node that is down.
        return [
            "all": [
                "send-count": JSONValue(allSendCount),
                "recv-count": JSONValue(clientSendCount + serverReceiveCount),
                "msg-count": JSONValue(allSendCount),
                "msgs-per-op": JSONValue(perOperation(allSendCount)),
            ],
            "clients": [
                "send-count": JSONValue(clientSendCount),
                "recv-count": JSONValue(clientSendCount),
                "msg-count": JSONValue(clientSendCount),
                "timeout-count": JSONValue(timeOutCount),
            ],
            "servers": .object(servers),
        ]
    }

    private func serverCounts(messagesPerSecond: Double?) -> JSONObject {
        [
            "send-count": JSONValue(serverSendCount),
            "recv-count": JSONValue(serverReceiveCount),
            "msg-count": JSONValue(serverSendCount),
            "msgs-per-op": JSONValue(messagesPerOperation),
            "msgs-per-broadcast": JSONValue(messagesPerBroadcast),
            "msgs-per-second": JSONValue(messagesPerSecond),
            "byte-count": JSONValue(sentBytes),
            "bytes-per-op": JSONValue(bytesPerOperation),
            "bytes-per-msg": JSONValue(bytesPerMessage),
            "value-count": JSONValue(sentCopies),
            "values-per-msg": JSONValue(valuesPerMessage),
            "cut-count": JSONValue(cutCount),
            "lost-count": JSONValue(lostCount),
            "down-count": JSONValue(downCount),
            "duplicate-count": JSONValue(duplicateCount),
        ]
    }

    private var kindsJSON: JSONValue {
        var object = JSONObject()
        for entry in byKind {
            let counts: JSONValue = [
                "send-count": JSONValue(entry.messageCount),
                "byte-count": JSONValue(entry.byteCount),
            ]
            object.append(entry.kind, counts)
        }
        return .object(object)
    }
}

extension OutcomeCounts {
    fileprivate var json: JSONValue {
        JSONValue(members: MessageOutcome.allCases.map { ($0.rawValue, JSONValue(self[$0])) })
    }
}
