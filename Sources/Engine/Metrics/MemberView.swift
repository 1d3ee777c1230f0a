/// The state of one node's failure detector, which the dashboard shows for the selected node: its
/// membership list, its local health, and its present probe.
package struct MemberView: Hashable, Sendable {
    /// A member that is suspect or dead, or that has refuted a suspicion before.
    package struct Entry: Hashable, Sendable {
        package let node: NodeID
        package let status: MemberStatus
        /// True if it has been dead for so long that the node has forgotten it.
        package let isForgotten: Bool
        package let since: Instant
    }

    /// The number of nodes in its list, including itself.
    package let count: Int
    /// The members that are suspect or dead, or that have refuted a suspicion.
    package let entries: [Entry]
    /// The local health score; 0 is healthy. Each point makes a probe one interval longer.
    package let healthScore: Int
    /// The node that it probes now; nil for none.
    package let probed: NodeID?
}
