import Checkers
import Engine
import Maelstrom
import Workloads

/// The search for the cause of a failure.
extension ProcessRun {
    /// Returns the diagnosis of the run up to its latest event, at `end`.
    func diagnosis(of findings: Findings, until end: Instant) -> Diagnosis {
        let neighbors =
            plan.workload.hasTopology
            ? plan.scenario.overlay.neighbors(nodeCount: plan.nodeNames.count) : nil
        var trafficLog = trafficLog
        (trafficLog.timing.end, trafficLog.timing.timeout) = (end, clients.timeout)
        let faults = Array(monitor.latestFaultTimes.values) + (pausedNodes.isEmpty ? [] : [end])
        trafficLog.timing.lastFault =
            (faults + [trafficLog.timing.lastFault].compactMap(\.self)).max()
        trafficLog.additionCount = valueCount
        return Diagnosis(
            plan.nodeNames, plan.workload, trafficLog, neighbors: neighbors, findings: findings,
            clientCount: plan.clientCount)
    }

    /// Returns the mistakes that only the whole run can prove, in addition to the `known` mistakes.
    func causes(in diagnosis: Diagnosis, isValid: Bool, besides known: [Mistake])
        -> [Mistake]
    {
        // Nothing is inferred if a decisive mistake is known. A commit that times out is only a
        // symptom.
        let decisive = known.map(\.kind).filter(\.isDecisive)
        guard decisive.allSatisfy({ $0 == .refusedCommit }) else { return [] }
        let timeoutCauses = [diagnosis.causeOfTimeouts()].compactMap(\.self)
        if !decisive.isEmpty || timeoutCauses.contains(where: \.kind.isDecisive) {
            return timeoutCauses
        }
        let cause = diagnosis.findCause(isValid: isValid, excluding: known)
        return timeoutCauses + (isValid ? [] : notLeaderErrors) + [cause].compactMap(\.self)
    }
}
