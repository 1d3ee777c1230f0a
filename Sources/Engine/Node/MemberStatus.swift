/// The status of a node, as a failure detector sees it.
public enum MemberStatus: Int, CaseIterable, Sendable {
    case alive
    /// The node has failed a probe, but may still refute the suspicion.
    case suspect
    case dead
}
