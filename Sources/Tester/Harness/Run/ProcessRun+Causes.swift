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
    /// Returns the diagnosis of the run up to its latest event, at `end`. `findings` are the
    /// results of the checker, which has judged the clients' operations.
    func diagnosis(of findings: Findings, until end: Instant) -> Diagnosis {
        // The neighbours that the `topology` message gives each node, if the workload sends one.
        let neighbors =
            plan.workload.hasTopology
            ? plan.scenario.overlay.neighbors(nodeCount: plan.nodeNames.count) : nil

        var log = trafficLog
        log.timing.end = end
        log.timing.timeout = clients.timeout
        log.timing.lastFault = timeOfLastFault(until: end)
        log.addedValueCount = valueCount  // the values that clients have broadcast or added

        return Diagnosis(
            plan.nodeNames, plan.workload, log, neighbors: neighbors, findings: findings,
            clientCount: plan.clientCount)
    }

    /// Returns the latest time at which a node was killed, restarted, paused or resumed, or a
    /// dropped message was sent; nil if none of that has happened.
    private func timeOfLastFault(until end: Instant) -> Instant? {
        var times = Array(monitor.latestFaultTimes.values)
        // A pause that has not ended lasts to the end of the run.
        if !pausedNodes.isEmpty { times.append(end) }
        if let lastDrop = trafficLog.timing.lastFault { times.append(lastDrop) }
        return times.max()
    }

    /// Returns the mistakes that only the whole run can prove, in addition to the `known` mistakes.
    /// `isValid` is true if the checker has accepted the run.
    func causes(in diagnosis: Diagnosis, isValid: Bool, besides known: [Mistake]) -> [Mistake] {
        // 1. A known decisive mistake already explains the result, so nothing is inferred. The
        // exception is `.refusedCommit`, a failed `commit_offsets` request of the Kafka workload.
        // The request may have timed out, and step 2 may find out why.
        let decisiveKinds = known.map(\.kind).filter(\.isDecisive)
        let hasRefusedCommit = decisiveKinds.contains(.refusedCommit)
        let hasOtherDecisiveMistake = decisiveKinds.contains { $0 != .refusedCommit }
        if hasOtherDecisiveMistake { return [] }

        // 2. Explain the time-outs. The search ends here if there is a decisive mistake by now.
        var causes: [Mistake] = []
        if let cause = diagnosis.causeOfTimeouts() { causes.append(cause) }
        let isExplained = hasRefusedCommit || causes.contains(where: \.kind.isDecisive)
        if isExplained { return causes }

        // 3. Add each node's latest error reply that said "not the leader". Correct nodes send such
        // replies too, so they count only if the run is not valid.
        if !isValid { causes += notLeaderErrors }

        // 4. Add the first mistake that any other rule of the diagnosis proves.
        if let cause = diagnosis.findCause(isValid: isValid, excluding: known) {
            causes.append(cause)
        }
        return causes
    }
}
