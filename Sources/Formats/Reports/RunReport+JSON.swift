package import Engine
package import JSON
import Text

/// The report on a run as JSON, which `gossip-lab run --format json` prints:
///
///     {"version": "0.14.0", "engine": 4, "scenario": {…}, "digest": "…",
///      "net": {…}, "workload": {…}, "propagation": {…}, "valid?": true}
///
/// `net` counts the messages, and `workload` has the checker's results on the clients' reads. Both
/// use the names of Maelstrom, the test bench of Gossip Glomers. `propagation` says how far and how
/// fast the values have spread.
extension RunReport {
    /// The key that marks a run that was ended by its script, as opposed to an interrupted run.
    package static let earlyEndKey = "ended-early"

    /// The report as JSON. Latencies are in milliseconds, and unmeasured metrics are null.
    package var json: JSONValue {
        let results: JSONObject = [
            "scenario": scenario.json,
            "digest": .string(digest.digestText),
            "net": traffic.json(
                messagesPerSecond: messagesPerSecond, listsKinds: true, outcomes: traffic.outcomes),
            "workload": workload.json(isPartial: isPartial),
            "propagation": propagationJSON,
            "valid?": isPartial ? "unknown" : .bool(isValid),
        ]
        var report = JSONValue.report(
            by: Provenance.current.jsonMembers, results, isPartial: isPartial)

        if endsEarly {
            let earlyEnd: JSONValue = ["stopped-count": JSONValue(stoppedValueCount)]
            report = report.appendingMember(Self.earlyEndKey, earlyEnd)
        }
        return report.appendingMember(protocolReport.name, protocolReport.json)
    }

    private var propagationJSON: JSONValue {
        var object = propagation.jsonObject

        // The course of the epidemic.
        object.append("reached-share", JSONValue(epidemic.reachedShare))
        let spreadsInRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        if spreadsInRounds { object.append("rounds", JSONValue(epidemic.rounds)) }
        if let ending = epidemic.ending { object.append("ending", .string(ending.rawValue)) }
        if epidemic.downCount > 0 { object.append("down-count", JSONValue(epidemic.downCount)) }

        // The deliveries of values to single nodes.
        object.append("delivered-share", JSONValue(deliveredShare))
        object.append("delivery-latencies", deliveryLatenciesJSON)
        object.append("duplicates-per-node", JSONValue(Metric.duplicatesPerNode.value(in: self)))

        for level in Coverage.Level.allCases {
            object.append(Metric.time(to: level).groupKey, coverageJSON(level))
        }
        return .object(object)
    }

    /// Returns the metrics of `level`, such as the time until 90 % of the nodes have a value. Null
    /// means never, so unmeasured metrics are left out.
    private func coverageJSON(_ level: Coverage.Level) -> JSONValue {
        var object: JSONObject = ["reached-count": JSONValue(coverage(level).reachedCount)]
        for metric in Metric.coverage(level) {
            guard let value = metric.value(in: self) else { continue }
            object.append(metric.keyInGroup, value.isFinite ? JSONValue(value) : .null)
        }
        return .object(object)
    }

    /// The mean and the quantiles of the latency per delivery; null if nothing was delivered.
    private var deliveryLatenciesJSON: JSONValue {
        guard deliveryLatencies.count > 0 else { return .null }
        let metrics =
            [Metric.meanDeliveryLatency] + Quantiles<Int>.shares.map(Metric.deliveryLatency)
        return JSONValue(members: metrics.map { ($0.keyInGroup, JSONValue($0.value(in: self))) })
    }
}

/// The parts of a JSON path such as `["propagation", "delivery-latencies", "mean"]`.
extension Metric {
    fileprivate var groupKey: String { jsonPath[1] }
    fileprivate var keyInGroup: String { jsonPath[2] }
}

extension JSONValue {
    /// Returns a report: the members that name its `origin`, its `results`, and
    /// `"partial": true` if it `isPartial`.
    package static func report(
        by origin: [(String, JSONValue)], _ results: JSONObject, isPartial: Bool = false
    ) -> JSONValue {
        var report = JSONObject(origin)
        for member in results.members { report.append(member.key, member.value) }
        if isPartial { report.append("partial", .bool(true)) }
        return .object(report)
    }

    /// Returns the object with a member appended; unchanged if `value` is nil.
    package func appendingMember(_ key: String, _ value: JSONValue?) -> JSONValue {
        guard let value, case .object(var object) = self else { return self }
        object.append(key, value)
        return .object(object)
    }
}

// MARK: - Messages

extension TrafficCounts {
    /// Returns the traffic as JSON. Nodes are `servers` there. Messages between clients and nodes
    /// cannot be lost, so each counts as received, even by a node that is down.
    ///
    /// `forwardCount` is the number of messages that nodes forwarded on behalf of clients.
    /// `outcomes` is nil if they are unknown.
    package func json(
        messagesPerSecond: Double? = nil, forwardCount: Int = 0, listsKinds: Bool = false,
        outcomes: OutcomeCounts? = nil
    ) -> JSONValue {
        let clientSendCount = clientSendCount + forwardCount
        let allSendCount = clientSendCount + serverSendCount

        var servers = serverCounts(messagesPerSecond: messagesPerSecond)
        if listsKinds { servers.append("by-kind", kindsJSON) }
        if let outcomes { servers.append("by-outcome", outcomes.json) }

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

    /// Returns the counts of the messages between nodes.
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

// MARK: - Values

extension SetFullResults {
    /// Returns the results as JSON. If the run `isPartial`, missing values may have been in flight,
    /// so its validity is unknown.
    fileprivate func json(isPartial: Bool) -> JSONValue {
        let isUndecided = isPartial || validity == .unknown
        return [
            "valid?": isUndecided ? "unknown" : .bool(validity == .valid),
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
    fileprivate var jsonObject: JSONObject {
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

// MARK: - Digest

extension UInt64 {
    /// The digest of a run as text: sixteen hexadecimal digits.
    package var digestText: String {
        let digits = String(self, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
