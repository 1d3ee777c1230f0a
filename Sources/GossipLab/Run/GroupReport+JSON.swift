import Engine
import Formats
import Maelstrom
import Text

/// The JSON of the results for each group of nodes:
///
///     [{"name": "eu", "node-count": 9, …, "sent": {"eu": {…}, "asia": {…}}}, …]
///
/// `missed-count` is the most values that the group lacked when a fault ended, and `longest-wait`
/// the longest time to catch up. `incomplete-count` counts the values that it lacks in the end.
extension GroupReport {
    /// Latencies are in milliseconds. Unmeasured metrics are null.
    var json: JSONValue { .array(groups.indices.map(json(ofGroupAt:))) }

    private func json(ofGroupAt index: Int) -> JSONValue {
        let group = groups[index]
        let sentByDestination = groups.indices.map { destination in
            (groups[destination].name, traffic(from: index, to: destination).json)
        }
        return [
            "name": .string(group.name),
            "node-count": JSONValue(group.nodeCount),
            "latency-count": JSONValue(group.latencies.count),
            "latencies": group.latencies.json,
            "missed-count": JSONValue(group.missedCount),
            "longest-wait": JSONValue(group.longestCatchUpTime?.inMilliseconds),
            "incomplete-count": JSONValue(group.incompleteCount),
            "sent": JSONValue(members: sentByDestination),
        ]
    }
}

extension RunReport {
    /// Returns the report with the results of the `groups` and of the failure detector
    /// (`membership`), if there are any. The detector also adds `probes`, its traffic when idle.
    func json(with groups: GroupReport?, _ membership: MembershipReport? = nil) -> JSONValue {
        let withGroups = json.appendingMember("groups", groups?.json)
        guard let membership else { return withGroups }

        let withProbes = withGroups.appendingMember(
            "probes", Experiment(scenario).probeTraffic.json)
        return withProbes.appendingMember("membership", membership.json)
    }
}

extension LatencyHistogram {
    /// The quantiles in milliseconds, such as `{"0": 80, "0.5": 121, …}`; null if there are none.
    fileprivate var json: JSONValue {
        guard count > 0 else { return .null }

        let quantiles = Quantiles<Int>.shares.map { share in
            (share.compactText, JSONValue(quantile(share)?.inMilliseconds))
        }
        return JSONValue(members: quantiles)
    }
}

extension GroupReport.Traffic {
    fileprivate var json: JSONValue {
        ["msg-count": JSONValue(messageCount), "byte-count": JSONValue(byteCount)]
    }
}
