/// The spread of a suspicion about one node, and of its refutation, through the cluster.
///
/// The rumour is about `node`. The nodes that hear it are its *observers*. It follows a crash or a
/// pause of `node`, the *outage*, unless the node is suspected wrongly.
package struct FailureRumor: Hashable, Sendable {
    /// The latest status that an observer has heard for the node, such as suspect or dead.
    package struct Belief: Hashable, Sendable {
        package let status: MemberStatus
        /// The time at which the observer adopted this status.
        package let at: Instant
    }

    package let node: NodeID
    /// The time at which its outage began or, if there was none, of the first suspicion.
    package let start: Instant
    /// The observer that first suspected it; nil if no node has noticed the outage.
    package let accuser: NodeID?
    /// The time of that first suspicion; nil if no node has noticed the outage.
    package let firstSuspectedAt: Instant?
    /// Entry i is the latest belief of observer i; nil if it has heard nothing.
    package internal(set) var beliefs: [Belief?]

    /// The time of the latest change of a belief; `start` if there was none.
    package var lastChangedAt: Instant { beliefs.compactMap { $0?.at }.max() ?? start }

    /// Returns the number of observers that believe `status` and are not down. Entry i of `states`
    /// is the state of observer i.
    package func liveBelieverCount(_ status: MemberStatus, _ states: [NodeState]) -> Int {
        zip(beliefs, states).count { belief, state in belief?.status == status && state != .down }
    }
}

extension FailureRumor {
    /// Creates a rumour that no node has heard yet. Without a `suspicion`, the outage is still
    /// undetected.
    init(_ node: NodeID, since start: Instant, suspicion: StatusChange? = nil, nodeCount: Int) {
        self.node = node
        self.start = start
        accuser = suspicion?.by
        firstSuspectedAt = suspicion?.at
        beliefs = Array(repeating: nil, count: nodeCount)
    }
}
