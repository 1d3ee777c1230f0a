import Checkers
import Engine
import Maelstrom
import Workloads

/// The search for the cause of a failure, at the end of a run.
///
/// A mistake that is evident from one line of output is reported at once. Others, such as the
/// reason why requests timed out, show only in the traffic of the whole run, which `Diagnosis`
/// examines. A mistake is *decisive* if it explains a wrong result.
extension ProcessRun {
    /// Returns the diagnosis of the run up to its latest event, at `end`.
    func diagnosis(of findings: Findings, until end: Instant) -> Diagnosis {
        let neighbors =
            plan.workload.hasTopology
            ? plan.scenario.overlay.neighbors(nodeCount: plan.nodeNames.count) : nil

        var log = trafficLog
        log.timing.end = end
        log.timing.timeout = clients.timeout
        log.timing.lastFault = timeOfLastFault(until: end)
        // Each value that clients have broadcast is one addition to the nodes' set.
        log.addedValueCount = valueCount

        return Diagnosis(
            plan.nodeNames, plan.workload, log, neighbors: neighbors, findings: findings,
            clientCount: plan.clientCount)
    }

    /// Returns the latest time at which a node or a message had a fault; nil if none had.
    private func timeOfLastFault(until end: Instant) -> Instant? {
        var times = Array(monitor.latestFaultTimes.values)
        // A pause that has not ended lasts to the end of the run.
        if !pausedNodes.isEmpty { times.append(end) }
        if let logged = trafficLog.timing.lastFault { times.append(logged) }
        return times.max()
    }

    /// Returns the mistakes that only the whole run can prove, in addition to the `known` mistakes.
    func causes(in diagnosis: Diagnosis, isValid: Bool, besides known: [Mistake]) -> [Mistake] {
        // 1. Nothing is inferred if a decisive mistake is known. The exception is `.refusedCommit`:
        // it also stands for a `commit_offsets` that timed out, which is only a symptom.
        let decisiveKinds = known.map(\.kind).filter(\.isDecisive)
        let hasRefusedCommit = decisiveKinds.contains(.refusedCommit)
        let hasOtherDecisiveMistake = decisiveKinds.contains { $0 != .refusedCommit }
        if hasOtherDecisiveMistake { return [] }

        // 2. Explain the time-outs. The search ends here if there is a decisive mistake by now.
        var causes: [Mistake] = []
        if let cause = diagnosis.causeOfTimeouts() { causes.append(cause) }
        let isExplained = hasRefusedCommit || causes.contains(where: \.kind.isDecisive)
        if isExplained { return causes }

        // 3. The error "not the leader" counts only if the run is not valid, since correct nodes
        // reply with it too.
        if !isValid { causes += notLeaderErrors }

        // 4. Try the other rules.
        if let cause = diagnosis.findCause(isValid: isValid, excluding: known) {
            causes.append(cause)
        }
        return causes
    }
}
