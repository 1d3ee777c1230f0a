/// The state of one node's failure detector, which the dashboard shows for the selected node: its
/// membership list, its local health, and its present probe.
///
/// Below, the *observer* is that node, and the *members* are the nodes in its list. The observer
/// *probes* one member at a time, by pinging it, to find out whether the member is still alive.
package struct MemberView: Hashable, Sendable {
    /// The observer's belief about one member.
    package struct Entry: Hashable, Sendable {
        package let node: NodeID
        package let status: MemberStatus
        /// True if the member has been dead for so long that the observer has forgotten it.
        package let isForgotten: Bool
        /// The time since which the observer has held this belief.
        package let since: Instant
    }

    /// The number of members, including the observer.
    package let memberCount: Int
    /// The members about which the observer has had an update, such as those that are suspect or
    /// dead, or that have refuted a suspicion. They are sorted by node.
    package let entries: [Entry]
    /// The observer's estimate of its own health, as in Lifeguard. 0 is healthy, and each point
    /// makes a probe one interval longer.
    package let healthScore: Int
    /// The member that the observer is probing now; nil for none.
    package let probed: NodeID?
}
