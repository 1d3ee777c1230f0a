/// A change in a failure detector's belief: at the time `at`, the node `by` came to believe that
/// `node` has `status`.
struct StatusChange: Hashable, Sendable {
    let at: Instant
    /// The observer.
    let by: NodeID
    let status: MemberStatus
    /// The node that the belief is about.
    let node: NodeID
}

/// A moment at which nodes crashed, restarted, paused or resumed.
struct OutageChange: Hashable, Sendable {
    let at: Instant
    let nodes: NodeSet
    let change: NodeChange
}

/// Every change of belief, and every actual outage, in order. `MembershipReport` compares the two.
///
/// Each fault can add entries quadratic in the cluster size, so only reports keep this log.
struct MembershipLog: Sendable {
    private(set) var updates: [StatusChange] = []
    private(set) var changes: [OutageChange] = []

    mutating func fold(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .believed(let node, let status, let other):
            updates.append(StatusChange(at: instant, by: node, status: status, node: other))
        case .nodes(let nodes, let change):
            changes.append(OutageChange(at: instant, nodes: nodes, change: change))
        default: break
        }
    }
}
