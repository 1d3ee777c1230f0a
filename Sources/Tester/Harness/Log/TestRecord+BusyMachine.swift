import Engine
import Formats

/// Tells whether the machine was so busy that it, and not the nodes, may be to blame for a result.
///
/// There are two signs: `lateness`, the time that the machine has lost in the run, and `cpuWait`,
/// the time for which a node has waited for a CPU.
extension TestRecord {
    /// A warning that a busy machine may have caused the run's failure. It is given if the lost
    /// time is at least 10 % of the run, and at least 1 s. A proven anomaly rules it out, because
    /// no delay can cause one.
    var busyMachineWarning: String? {
        guard isJudged, let lateness else { return nil }

        let duration = plan.scenario.workload.timeLimit ?? end.sinceStart
        let hasLostMuchTime = lateness.total >= max(.seconds(1), duration / 10)
        guard hasLostMuchTime, !hasProvenAnomaly else { return nil }

        return "\(lateness.text). That can delay messages and fire the time-outs of correct nodes, "
            + "so repeat the test on an idle machine"
    }

    /// True if a node waited for a CPU for over a quarter of the time in which clients worked.
    var isCPUStarved: Bool {
        guard let timeLimit = plan.scenario.workload.timeLimit else { return false }
        return cpuWait.inSeconds > timeLimit.inSeconds / 4
    }
}
