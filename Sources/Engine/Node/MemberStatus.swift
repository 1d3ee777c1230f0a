/// The status of a node, as a failure detector sees it.
package enum MemberStatus: Int, CaseIterable, Sendable {
    case alive
    case suspect
    case dead
}
