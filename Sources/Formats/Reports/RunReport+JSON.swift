package import Engine
package import JSON
import Text

extension RunReport {
    /// The report as JSON, with Maelstrom's names. Latencies are in milliseconds, and unmeasured
    /// metrics are null.
    package var json: JSONValue {
        let results: JSONObject = [
            "scenario": scenario.json, "digest": .string(digest.digestText),
            "net": traffic.json(messagesPerSecond: messagesPerSecond),
            "workload": workload.json(isPartial: isPartial), "propagation": propagationJSON,
            "valid?": isPartial ? "unknown" : .bool(isValid),
        ]
        return .report(by: Origin.current.members, results, isPartial: isPartial)
            .with("push-sum", epidemic.averaging?.json)
    }

    private var propagationJSON: JSONValue {
        let hasRounds = scenario.broadcastProtocol.roundInterval != nil
        return propagation.json.with("reached-share", JSONValue(epidemic.reachedShare))
            .with("rounds", hasRounds ? .some(JSONValue(epidemic.rounds)) : .none)
            .with("ending", epidemic.ending.map { .string($0.rawValue) })
    }
}

extension Averaging {
    fileprivate var json: JSONValue {
        [
            "true-mean": JSONValue(mean),
            "lowest-estimate": JSONValue(latest?.estimates.lowerBound),
            "highest-estimate": JSONValue(latest?.estimates.upperBound),
            "max-relative-error": JSONValue(latest?.error),
            "converged?": .bool(latest?.error ?? 1 <= Self.tolerance),
            "rounds": JSONValue(convergedAfter.map(Double.init)),
            "lost-sum": JSONValue(isMassChanged ? lost.sum : 0),
            "lost-weight": JSONValue(isMassChanged ? lost.weight : 0),
            "limit": JSONValue(limit),
        ]
    }
}

extension JSONValue {
    /// Returns a report: the members that name its `origin`, its `results`, and a mark if it was
    /// ended early.
    package static func report(
        by origin: [(String, JSONValue)], _ results: JSONObject, isPartial: Bool = false
    ) -> JSONValue {
        JSONValue(members: origin + results.members.map { ($0.key, $0.value) })
            .with("partial", isPartial ? .bool(true) : .none)
    }

    /// Returns the object with a member appended; unchanged if `value` is nil.
    package func with(_ key: String, _ value: JSONValue?) -> JSONValue {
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
    package func json(messagesPerSecond: Double? = nil, forwardCount: Int = 0) -> JSONValue {
        let clientSendCount = clientSendCount + forwardCount
        let allSendCount = clientSendCount + serverSendCount
        let allPerOperation =
            operationCount == 0 ? nil : Double(allSendCount) / Double(operationCount)
        return [
            "all": [
                "send-count": JSONValue(allSendCount),
                "recv-count": JSONValue(clientSendCount + serverReceiveCount),
                "msg-count": JSONValue(allSendCount),
                "msgs-per-op": JSONValue(allPerOperation),
            ],
            "clients": [
                "send-count": JSONValue(clientSendCount),
                "recv-count": JSONValue(clientSendCount),
                "msg-count": JSONValue(clientSendCount),
                "timeout-count": JSONValue(timeOutCount),
            ],
            "servers": [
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
            ],
        ]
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
            Self.waitsKey: waits.json(\.waitJSON),
            Self.nearWaitsKey: nearlyAllLatencies.json(\.waitJSON),
            "latencies": latencies.json { JSONValue($0.inMilliseconds) },
        ]
    }

    /// The key of the times until all nodes have a value, over all values.
    private static var waitsKey: String { "until-all-nodes" }
    /// The key of the times until 99 % of the nodes have it.
    private static var nearWaitsKey: String { "until-99-percent-of-nodes" }

    /// Returns the values of `GoalMetric.waits` in a run's report; empty if the version that wrote
    /// it lacked them.
    package static func waits(in report: JSONValue) -> [Double] {
        let waits = [waitsKey, nearWaitsKey].flatMap { key in
            Quantiles<Int>.shares.map { share in
                // Without values there are no quantiles, either.
                report.value(at: "propagation", key) == .null
                    ? .infinity : wait(report.value(at: ["propagation", key, share.plain]))
            }
        }
        return waits.contains(nil) ? [] : waits.compactMap(\.self)
    }

    /// Returns the time in `json`, infinity for null; nil if there is neither.
    private static func wait(_ json: JSONValue?) -> Double? {
        switch json {
        case .number(let number): Double(number.text)
        case .null: .infinity
        default: nil
        }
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
        return JSONValue(members: entries.map { ($0.share.plain, element($0.value)) })
    }
}

extension RunFigure {
    /// The possible values of a metric; a line with any other number is refused.
    package static let range = 0...1e15

    /// The metric's name in JSON and CSV: its `path` without `net`, joined by dots.
    package var name: String { path.drop { $0 == "net" }.joined(separator: ".") }

    /// The keys that lead to the metric in the JSON report on one run.
    package var path: [String] {
        switch self {
        case .messagesPerOperation: ["net", "servers", "msgs-per-op"]
        case .messagesPerBroadcast: ["net", "servers", "msgs-per-broadcast"]
        case .messagesPerSecond: ["net", "servers", "msgs-per-second"]
        case .bytesPerOperation: ["net", "servers", "bytes-per-op"]
        case .propagation(let share): ["propagation", "latencies", share.plain]
        case .stable(let share): ["workload", "stable-latencies", share.plain]
        case .lostCount: ["workload", "lost-count"]
        case .incompleteCount: ["propagation", "incomplete-count"]
        }
    }
}

extension UInt64 {
    /// The digest of a run as text: sixteen hexadecimal digits.
    package var digestText: String {
        let digits = String(self, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
