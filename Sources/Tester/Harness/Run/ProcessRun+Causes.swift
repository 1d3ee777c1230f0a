import Checkers
import Engine
import Maelstrom
import Workloads

/// The search for the cause of a failure that shows only in the traffic of the whole run, such as
/// the reason why requests timed out.
extension ProcessRun {
    /// Enough messages for the first second of a storm, or for the first slow replies.
    private static let openingMessageCount = 20_000

    /// Sets `openingLog` when it is due. The traffic log itself discards its oldest messages.
    func keepOpeningOfTrafficLog() {
        guard openingLog == nil, plan.workload.spreadsValues,
            trafficLog.messages.count >= Self.openingMessageCount
        else { return }
        openingLog = completedTrafficLog(until: clock.timeOfRun)
    }

    /// Returns the diagnosis of the run up to its latest event, at `end`.
    func diagnosis(of findings: Findings, until end: Instant) -> Diagnosis {
        let neighbors =
            plan.workload.hasTopology
            ? plan.scenario.topology.neighbors(nodeCount: plan.nodeNames.count) : nil

        return Diagnosis(
            plan.nodeNames, plan.workload, completedTrafficLog(until: end), neighbors: neighbors,
            findings: findings, clientCount: plan.clientCount, openingLog: openingLog)
    }

    private func completedTrafficLog(until end: Instant) -> TrafficLog {
        var log = trafficLog
        log.end(
            at: end, timeout: clients.timeout, lastNodeFault: timeOfLastNodeFault(until: end),
            addedValueCount: clients.valueCount)
        return log
    }

    private func timeOfLastNodeFault(until end: Instant) -> Instant? {
        var times = Array(programs.latestFaultTimes.values)
        // A pause that has not ended lasts to the end of the run.
        if !programs.pausedNodes.isEmpty { times.append(end) }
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
        if !isValid { causes += reporter.notLeaderErrors }

        // 4. Add the first mistake that any other rule of the diagnosis proves.
        if let cause = diagnosis.findCause(isValid: isValid, excluding: known) {
            causes.append(cause)
        }
        return causes
    }
}
