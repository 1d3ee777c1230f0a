/// The settings of the failure detector, which `SWIMNode` describes. The defaults are those of
/// memberlist for a LAN, and the names in brackets are that library's.
///
/// The gossip settings (batch interval, fan-out, retransmit multiplier and push/pull) belong to
/// `BroadcastProtocol`.
package struct MembershipSettings: Hashable, Sendable {
    /// The time from one probe that a node starts to its next (`ProbeInterval`).
    package var probeInterval = TimeSpan.seconds(1)
    /// The time after which an unanswered ping leads to indirect probes (`ProbeTimeout`).
    package var probeTimeout = TimeSpan.milliseconds(500)
    /// The number of nodes that are asked to probe indirectly (`IndirectChecks`).
    package var indirectProbeCount = 3
    /// The multiplier of the minimum suspicion time-out (`SuspicionMult`).
    package var suspicionMultiplier = 4
    /// The ratio of the maximum suspicion time-out to the minimum (`SuspicionMaxTimeoutMult`). The
    /// time-out shrinks from the maximum to the minimum as other nodes confirm the suspicion. With
    /// 1, confirmations have no effect.
    package var suspicionMaxMultiplier = 6
    /// The limit of Lifeguard's local health multiplier (`AwarenessMaxMultiplier`), by which a node
    /// that seems to be slow itself stretches its probe interval. With 1, it never does so.
    package var maxHealthMultiplier = 8
    /// True if a probe informs the suspect of the suspicion, so that the suspect can refute it at
    /// once. This is Lifeguard's buddy system, which memberlist always uses.
    package var usesBuddySystem = true
    /// True if the detector's timer keeps running at a paused node, as on an overloaded machine.
    /// The node neither sends nor receives meanwhile, so it may suspect others when it resumes.
    package var timersRunWhilePaused = false
    /// The time for which a dead node still gets gossip, and after which it is forgotten
    /// (`GossipToTheDeadTime`).
    package var gossipToDeadTime = TimeSpan.seconds(30)
    /// The time between a node's attempts to reconnect to a dead node; nil for never, as in the
    /// library itself.
    package var rejoinInterval: TimeSpan?

    package init() {}

    /// Returns the minimum suspicion time-out in a cluster of `count` nodes:
    /// `suspicionMultiplier * max(1, log10(count)) * probeInterval`.
    package func minSuspicionTimeout(count: Int) -> TimeSpan {
        // memberlist rounds log10(count) down to thousandths. Without the tolerance, a rounding
        // error could turn an exact result, such as 3.000 for 1,000 nodes, into 2.999.
        let tolerance = 1e-6
        let logInThousandths = Int64(1_000 * max(1, count).logarithm / 10.logarithm + tolerance)
        let scaleInThousandths = max(1_000, logInThousandths)
        return TimeSpan(
            microseconds: Int64(suspicionMultiplier) * scaleInThousandths
                * probeInterval.microseconds / 1_000)
    }
}
