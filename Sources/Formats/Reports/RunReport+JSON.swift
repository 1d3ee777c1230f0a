package import Engine
package import JSON
import Text

/// The report on a run as JSON, which `gossip-lab run --format json` prints:
///
///     {"version": "0.14.0", "engine": 4, "scenario": {…}, "digest": "…",
///      "net": {…}, "workload": {…}, "propagation": {…}, "valid?": true}
///
/// `net` counts the messages, and `workload` has the checker's results on the clients' reads. Both
/// use the names of Maelstrom. `propagation` says how far and how fast the values have spread.
extension RunReport {
    /// The key of the member that a report has only if the run ends early.
    package static let earlyEndKey = "ended-early"

    /// The report as JSON. Latencies are in milliseconds, and most unmeasured metrics are null.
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
            by: Provenance.current.jsonMembers, results, isPartial: isPartial
        ).withCaution(scenario.modelCaveat)

        if endsEarly {
            let earlyEnd: JSONValue = ["stopped-count": JSONValue(stoppedValueCount)]
            report = report.appendingMember(Self.earlyEndKey, earlyEnd)
        }
        return report.appendingMember(protocolReport.name, protocolReport.json)
    }

    private var propagationJSON: JSONValue {
        var object = propagation.jsonObject

        // The spread of the values through the cluster as a whole.
        object.append("reached-share", JSONValue(epidemic.reachedShare))
        let spreadsInRounds = scenario.broadcastProtocol.intervalIfOnlyRounds != nil
        if spreadsInRounds { object.append("rounds", JSONValue(epidemic.rounds)) }
        if let ending = epidemic.ending { object.append("ending", .string(ending.rawValue)) }
        if epidemic.downCount > 0 { object.append("down-count", JSONValue(epidemic.downCount)) }

        // The deliveries of values to single nodes.
        object.append("delivered-share", JSONValue(deliveredShare))
        object.append("delivery-latencies", deliveryLatenciesJSON)
        object.append("duplicates-per-node", JSONValue(Metric.duplicatesPerNode.value(in: self)))

        // A member such as `until-90-percent-of-nodes` for each level.
        for level in Coverage.Level.allCases {
            object.append(Metric.time(to: level).groupKey, coverageJSON(level))
        }
        return .object(object)
    }

    /// Returns the metrics of `level`, such as the time until 90 % of the nodes have a value. Here,
    /// null stands for "never", so a metric that was not measured is left out instead.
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

/// In the `jsonPath` `["propagation", "delivery-latencies", "mean"]`, the group is
/// `delivery-latencies`.
extension Metric {
    fileprivate var groupKey: String { jsonPath[1] }
    fileprivate var keyInGroup: String { jsonPath[2] }
}

extension JSONValue {
    /// Returns a report. It begins with the members in `origin`, such as the program's version. The
    /// `results` follow, and `"partial": true` if it `isPartial`.
    package static func report(
        by origin: [(String, JSONValue)], _ results: JSONObject, isPartial: Bool = false
    ) -> JSONValue {
        var report = JSONObject(origin)
        for member in results.members { report.append(member.key, member.value) }
        if isPartial { report.append("partial", .bool(true)) }
        return .object(report)
    }

    /// Returns the report with the member `caution`; unchanged if `caveat` is nil.
    package func withCaution(_ caveat: String?) -> JSONValue {
        appendingMember("caution", caveat.map(JSONValue.string))
    }

    /// Returns the object with a member appended; unchanged if `value` is nil.
    package func appendingMember(_ key: String, _ value: JSONValue?) -> JSONValue {
        guard let value, case .object(var object) = self else { return self }
        object.append(key, value)
        return .object(object)
    }
}

// MARK: - Values

/// The results of Maelstrom's checker `set-full`, which looks for each value in the reads.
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
            // Maelstrom has this member too. Nodes keep their values in sets, so none occurs twice.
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
