package import Engine
package import JSON
import Text

extension RunReport {
    /// The member that tells a run that its script has ended from one that was interrupted.
    package static let earlyEndKey = "ended-early"

    /// The report as JSON, with Maelstrom's names. Latencies are in milliseconds, and unmeasured
    /// metrics are null.
    package var json: JSONValue {
        let results: JSONObject = [
            "scenario": scenario.json, "digest": .string(digest.digestText),
            "net": traffic.json(
                messagesPerSecond: messagesPerSecond, listsKinds: true, outcomes: traffic.outcomes),
            "workload": workload.json(isPartial: isPartial), "propagation": propagationJSON,
            "valid?": isPartial ? "unknown" : .bool(isValid),
        ]
        return .report(by: Provenance.current.jsonMembers, results, isPartial: isPartial)
            .appendingMember(
                Self.earlyEndKey,
                endsEarly ? .some(["stopped-count": JSONValue(stoppedValueCount)]) : .none
            )
            .appendingMember(protocolReport.name, protocolReport.json)
    }

    private var propagationJSON: JSONValue {
        let hasRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        let json = propagation.json.appendingMember(
            "reached-share", JSONValue(epidemic.reachedShare)
        )
        .appendingMember("rounds", hasRounds ? .some(JSONValue(epidemic.rounds)) : .none)
        .appendingMember("ending", epidemic.ending.map { .string($0.rawValue) })
        .appendingMember(
            "down-count", epidemic.downCount > 0 ? .some(JSONValue(epidemic.downCount)) : .none
        )
        .appendingMember("delivered-share", JSONValue(deliveredShare))
        .appendingMember("delivery-latencies", deliveriesJSON)
        .appendingMember("duplicates-per-node", JSONValue(Metric.duplicatesPerNode.value(in: self)))
        return Coverage.Level.allCases.reduce(json) {
            $0.appendingMember(Metric.time(to: $1).jsonPath[1], coverageJSON($1))
        }
    }

    /// Returns the metrics of `level`. Null means never, so unmeasured metrics are left out.
    private func coverageJSON(_ level: Coverage.Level) -> JSONValue {
        let count: JSONValue = ["reached-count": JSONValue(coverage(level).reachedCount)]
        return Metric.coverage(level).reduce(count) { json, metric in
            let value = metric.value(in: self).map { $0.isFinite ? JSONValue($0) : JSONValue.null }
            return json.appendingMember(metric.jsonPath[2], value)
        }
    }

    private var deliveriesJSON: JSONValue {
        guard deliveryLatencies.count > 0 else { return .null }
        let metrics =
            [Metric.meanDeliveryLatency] + Quantiles<Int>.shares.map(Metric.deliveryLatency)
        return JSONValue(members: metrics.map { ($0.jsonPath[2], JSONValue($0.value(in: self))) })
    }
}

extension JSONValue {
    /// Returns a report: the members that name its `origin`, its `results`, and a mark if it was
    /// ended early.
    package static func report(
        by origin: [(String, JSONValue)], _ results: JSONObject, isPartial: Bool = false
    ) -> JSONValue {
        JSONValue(members: origin + results.members.map { ($0.key, $0.value) })
            .appendingMember("partial", isPartial ? .bool(true) : .none)
    }

    /// Returns the object with a member appended; unchanged if `value` is nil.
    package func appendingMember(_ key: String, _ value: JSONValue?) -> JSONValue {
        guard let value, case .object(var object) = self else { return self }
        object.append(key, value)
        return .object(object)
    }
}

extension TrafficCounts {
    /// Returns the traffic as JSON. Messages between clients and nodes cannot be lost, so each
    /// counts as received, even by a node that is down.
    ///
    /// `forwardCount` is the number of messages that nodes forwarded on behalf of clients.
    /// `outcomes` is nil if they are unknown.
    package func json(
        messagesPerSecond: Double? = nil, forwardCount: Int = 0, listsKinds: Bool = false,
        outcomes: OutcomeCounts? = nil
    ) -> JSONValue {
        let clientSendCount = clientSendCount + forwardCount
        let allSendCount = clientSendCount + serverSendCount
        let kinds = byKind.map { entry -> (String, JSONValue) in
            let (messages, bytes) = (JSONValue(entry.messageCount), JSONValue(entry.byteCount))
            return (entry.kind, ["send-count": messages, "byte-count": bytes])
        }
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
            "servers": JSONValue.object([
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
            ]).appendingMember("by-kind", listsKinds ? .some(JSONValue(members: kinds)) : .none)
                .appendingMember("by-outcome", outcomes?.json),
        ]
    }
}

extension OutcomeCounts {
    fileprivate var json: JSONValue {
        JSONValue(members: MessageOutcome.allCases.map { ($0.rawValue, JSONValue(self[$0])) })
    }
}

extension SetFullResults {
    /// Returns the results as JSON. If the run `isPartial`, missing values may have been in flight,
    /// so its validity is unknown.
    fileprivate func json(isPartial: Bool) -> JSONValue {
        [
            "valid?": isPartial || validity == .unknown ? "unknown" : .bool(validity == .valid),
            "attempt-count": JSONValue(attemptCount),
            "stable-count": JSONValue(stableCount),
            "lost-count": JSONValue(lostCount),
            "lost": .array(lost.map { JSONValue($0.index) }),
            "never-read-count": JSONValue(neverReadCount),
            "stale-count": JSONValue(staleCount),
            "duplicated-count": 0,
            "stable-latencies": Quantiles(sorted: stableLatencies).json { JSONValue($0) },
        ]
    }
}

extension RunReport.Propagation {
    fileprivate var json: JSONValue {
        [
            "complete-count": JSONValue(completeCount),
            "incomplete-count": JSONValue(incomplete.count),
            "incomplete": .array(incomplete.map { JSONValue($0.index) }),
            "latency-count": JSONValue(latencyCount),
            "until-all-nodes": timesToAllNodes.json(\.waitJSON),
            "until-99-percent-of-nodes": timesToNearlyAllNodes.json(\.waitJSON),
            "latencies": latencies.json { JSONValue($0.inMilliseconds) },
        ]
    }
}

extension TimeSpan {
    /// The milliseconds that a value took; null if it did not arrive.
    fileprivate var waitJSON: JSONValue { self == .never ? .null : JSONValue(inMilliseconds) }
}

extension Quantiles {
    /// Returns each element by its quantile, such as `"0.5"` for the median; null if there are
    /// none.
    fileprivate func json(_ element: (Element) -> JSONValue) -> JSONValue {
        guard !entries.isEmpty else { return .null }
        return JSONValue(members: entries.map { ($0.share.compactText, element($0.value)) })
    }
}

extension Metric {
    /// The metric's name in JSON and CSV: its `jsonPath` without `net`, joined by dots.
    package var exportKey: String { jsonPath.drop { $0 == "net" }.joined(separator: ".") }

    /// Returns the value in the JSON `report` on a run; nil if there is none, or if it is no
    /// possible value.
    package func value(inReport report: JSONValue) -> Double? {
        guard case .number(let number) = report.value(at: jsonPath) else {
            // A report counts the nodes that are down only if there are any.
            if self == .down { return 0 }
            // The same holds for a kind of message.
            if jsonPath.starts(with: Self.kindsPath),
                case .object? = report.value(at: Self.kindsPath)
            {
                return 0
            }
            // The time or the cost until nodes have a value is null if they never do.
            let isWait = jsonPath.count > 1 && jsonPath[1].hasPrefix("until-")
            return isWait && isNull(inReport: report) ? .infinity : nil
        }
        return Double(number.text).flatMap { (0...1e15).contains($0) ? $0 : nil }
    }

    /// Returns true if `report` has a null at the metric's path, or at a prefix of it.
    package func isNull(inReport report: JSONValue) -> Bool {
        jsonPath.indices.contains { report.value(at: Array(jsonPath[...$0])) == .null }
    }
}

extension UInt64 {
    /// The digest of a run as text: sixteen hexadecimal digits.
    package var digestText: String {
        let digits = String(self, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
