/// A change in a failure detector's belief: at the time `at`, the node `by` came to believe that
/// `node` has `status`.
struct StatusChange: Hashable, Sendable {
    let at: Instant
    let by: NodeID
    let status: MemberStatus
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
/// When a fault hits many nodes, every node may change its belief about every other node. The log
/// can therefore grow with the square of the cluster size, so only reports keep it.
struct MembershipLog: Sendable {
    private(set) var statusChanges: [StatusChange] = []
    private(set) var outageChanges: [OutageChange] = []

    mutating func fold(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .believed(let observer, let status, let node):
            statusChanges.append(
                StatusChange(at: instant, by: observer, status: status, node: node))
        case .nodes(let nodes, let change):
            outageChanges.append(OutageChange(at: instant, nodes: nodes, change: change))
        default: break
        }
    }
}
