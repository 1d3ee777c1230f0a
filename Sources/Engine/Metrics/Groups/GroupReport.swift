/// The results of a run for each group of nodes of its latency map.
package struct GroupReport: Sendable {
    package struct Group: Sendable {
        package let name: String
        package let nodeCount: Int
        /// The times from accepting a value, at any node, until all live nodes of the group held it
        /// for the first time. Values that never got that far are left out. The quantiles are
        /// precise to about 0.1 % (1 in 2^10).
        package internal(set) var latencies = LatencyHistogram(precision: 10)
        /// The number of values that the group had missed when a cut healed, or nodes restarted or
        /// resumed; the maximum over all such times. A value counts only from an age of one second
        /// plus the batch interval, since a younger value may still have been on its way.
        package internal(set) var missedCount = 0
        /// The longest catch-up time: from the end of a fault until the group had all the values
        /// that it had missed. Nil if it never missed any, or never caught up.
        package internal(set) var longestCatchUpTime: TimeSpan?
        /// The number of values that some live node of the group lacks in the end.
        package internal(set) var incompleteCount = 0
    }

    /// The messages from one group to another, or within one, as sent.
    package struct Traffic: Hashable, Sendable {
        package internal(set) var messageCount = 0
        package internal(set) var byteCount = 0
    }

    /// The groups in the order of the latency map.
    package let groups: [Group]
    /// A square table, row by row: entry `a * groups.count + b` holds the messages from group a to
    /// group b.
    private let traffic: [Traffic]
    /// True if the nodes are split evenly among the groups, in order.
    package let sharesNodesEvenly: Bool

    init(groups: [Group], traffic: [Traffic], sharesNodesEvenly: Bool) {
        self.groups = groups
        self.traffic = traffic
        self.sharesNodesEvenly = sharesNodesEvenly
    }

    /// Returns the messages from one group to another, by their indices in `groups`.
    package func traffic(from source: Int, to destination: Int) -> Traffic {
        traffic[source * groups.count + destination]
    }
}
