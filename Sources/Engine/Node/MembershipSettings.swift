/// The settings of the SWIM failure detector, with memberlist's defaults for a LAN.
///
/// The gossip settings (batch interval, fan-out, retransmit multiplier and push/pull) belong to
/// `BroadcastProtocol`.
package struct MembershipSettings: Hashable, Sendable {
    /// The time between two probes of a node (`ProbeInterval`).
    package var probeInterval = TimeSpan.seconds(1)
    /// The time after which an unanswered ping leads to indirect probes (`ProbeTimeout`).
    package var probeTimeout = TimeSpan.milliseconds(500)
    /// The number of nodes that are asked to probe indirectly (`IndirectChecks`).
    package var indirectProbeCount = 3
    /// The multiplier of the minimum suspicion time-out (`SuspicionMult`).
    package var suspicionMultiplier = 4
    /// The ratio of the maximum suspicion time-out to the minimum (`SuspicionMaxTimeoutMult`). With
    /// 1, confirmations have no effect.
    package var suspicionMaxMultiplier = 6
    /// The limit of Lifeguard's local health multiplier (`AwarenessMaxMultiplier`). With 1, local
    /// health awareness is off.
    package var maxHealthMultiplier = 8
    /// True if a probe informs the suspect of the suspicion, so that the suspect can refute it at
    /// once. This is Lifeguard's buddy system, which memberlist always uses.
    package var usesBuddySystem = true
    /// True if the timers of paused nodes keep running, as on an overloaded machine. Such a node
    /// neither sends nor receives, and suspects others when it resumes.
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
        // memberlist rounds the logarithm down to thousandths. The small addend keeps a rounding
        // error from lowering an exact result, such as the logarithm of 1,000.
        let thousandths = Int64(1_000 * max(1, count).logarithm / 10.logarithm + 1e-6)
        let scale = max(1_000, thousandths)
        return TimeSpan(
            microseconds: Int64(suspicionMultiplier) * scale * probeInterval.microseconds / 1_000)
    }
}
