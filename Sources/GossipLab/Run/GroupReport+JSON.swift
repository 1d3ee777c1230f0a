import Engine
import Formats
import Maelstrom
import Text

extension GroupReport {
    /// The results of each group, with latencies in milliseconds. Unmeasured metrics are null.
    var json: JSONValue {
        .array(
            groups.indices.map { index in
                let group = groups[index]
                let sent = groups.indices.map {
                    (groups[$0].name, traffic(from: index, to: $0).json)
                }
                return [
                    "name": .string(group.name),
                    "node-count": JSONValue(group.nodeCount),
                    "latency-count": JSONValue(group.latencies.count),
                    "latencies": group.latencies.json,
                    "missed-count": JSONValue(group.missedCount),
                    "longest-wait": JSONValue(group.longestCatchUpTime?.inMilliseconds),
                    "incomplete-count": JSONValue(group.incompleteCount),
                    "sent": JSONValue(members: sent),
                ]
            })
    }
}

extension RunReport {
    /// Returns the report as JSON, with the group and membership results if there are any.
    func json(with groups: GroupReport?, _ membership: MembershipReport? = nil) -> JSONValue {
        json.appendingMember("groups", groups?.json)
            .appendingMember(
                "probes", membership.map { _ in Experiment(scenario).probeTraffic.json }
            )
            .appendingMember("membership", membership?.json)
    }
}

extension LatencyHistogram {
    /// The latency quantiles, keyed as elsewhere in a report; null if there are none.
    fileprivate var json: JSONValue {
        guard count > 0 else { return .null }
        return JSONValue(
            members: Quantiles<Int>.shares.map { share in
                (share.compactText, JSONValue(quantile(share)?.inMilliseconds))
            })
    }
}

extension GroupReport.Traffic {
    fileprivate var json: JSONValue {
        ["msg-count": JSONValue(messageCount), "byte-count": JSONValue(byteCount)]
    }
}
