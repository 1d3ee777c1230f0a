import Engine
import Formats

/// Tells whether the machine was so busy that it, and not the nodes, may be to blame for a result.
///
/// There are two signs. `lateness` is the time by which the machine has held up the tester itself,
/// and `cpuWait` is the longest total time for which a node has waited for a CPU.
extension TestRecord {
    /// A warning that a busy machine may have caused the run's failure. It is given if the run has
    /// a verdict (`isJudged`), and the lost time is at least 10 % of the time limit and at least
    /// 1 s. A proven anomaly, such as a stale read, rules the warning out, because no delay makes
    /// correct nodes show one.
    var busyMachineWarning: String? {
        guard isJudged, let lateness else { return nil }

        let timeUntilLastEvent = end.sinceStart
        let duration = plan.scenario.workload.timeLimit ?? timeUntilLastEvent
        let hasLostMuchTime = lateness.total >= max(.seconds(1), duration / 10)
        guard hasLostMuchTime, !hasProvenAnomaly else { return nil }

        // The first sentence says how much time was lost.
        return "\(lateness.text). That can delay messages and fire the time-outs of correct nodes, "
            + "so repeat the test on an idle machine"
    }

    /// True if a node waited for a CPU for over a quarter of the time in which clients worked.
    var isCPUStarved: Bool {
        guard let timeLimit = plan.scenario.workload.timeLimit else { return false }
        return cpuWait.inSeconds > timeLimit.inSeconds / 4
    }
}
