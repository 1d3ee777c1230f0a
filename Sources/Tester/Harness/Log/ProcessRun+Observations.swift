import Engine
import Workloads

/// Selects the observations for the report at the end of a run, while the nodes are still alive.
///
/// A node is *stuck* if it has a `Diagnosis.Stall`, or is a `Diagnosis.StoppedSender`.
extension ProcessRun {
    /// Returns the observations that explain the result in `record`, in report order. A passing run
    /// in which all clients got replies has none, except about endless retransmissions.
    func observe(_ diagnosis: Diagnosis, in record: TestRecord) -> [Observation] {
        // Stalls, missing values and repeated messages are mere effects of such a cause.
        if let kind = record.likelyCause?.kind, kind.isHabit || kind == .forwardingLoop {
            return [diagnosis.observationOfOpenClientCalls()].compactMap(\.self)
        }

        let stalls = isPastSetup ? diagnosis.stalls(among: runningNodes) : []
        let symptoms = observeSymptoms(diagnosis, stalls: stalls, isJudged: record.isJudged)

        var found: [Observation] = []
        if needsExplanation(record, symptoms: symptoms) {
            found += symptoms
            found += observeFailure(diagnosis, stalls: stalls, wasEndedEarly: record.isPartial)
        }
        found += observeTraffic(diagnosis, in: record)

        // The kinds are declared in report order.
        return Observation.Kind.allCases.flatMap { kind in found.filter { $0.kind == kind } }
    }

    /// Returns the stalls and, if the run `isJudged`, the missing values and a node that answers
    /// with errors.
    private func observeSymptoms(
        _ diagnosis: Diagnosis, stalls: [Diagnosis.Stall], isJudged: Bool
    ) -> [Observation] {
        var symptoms = diagnosis.observations(of: stalls)
        // Missing values prove nothing in other runs: they cannot reach a node that has exited.
        guard isJudged else { return symptoms }

        symptoms += diagnosis.observationsOfMissingValues()
        if let refusals = diagnosis.observationOfRefusals() { symptoms.append(refusals) }
        return symptoms
    }

    private func needsExplanation(_ record: TestRecord, symptoms: [Observation]) -> Bool {
        if record.hasEndedInFailure { return true }
        if record.defect != nil || symptoms.contains(where: \.isDefect) { return true }

        // A `blocked` node answers no client while it waits for another node.
        return record.mistakesToReport.contains { $0.kind == .noReply || $0.kind == .blocked }
    }

    /// Returns the standard error of the nodes that are stuck or have exited, the stack traces of
    /// the stuck nodes, and what the messages show about the failure. After a message storm, it
    /// returns only standard error, and `observeTraffic` reports on the messages.
    private func observeFailure(
        _ diagnosis: Diagnosis, stalls: [Diagnosis.Stall], wasEndedEarly: Bool
    ) -> [Observation] {
        let stoppedSenders = diagnosis.stoppedSenders(among: nodesThatStillSend(despite: stalls))
        let stuckIndices = indicesOfStuckNodes(stalls: stalls, stoppedSenders: stoppedSenders)

        let stuckOrExitedIndices = stuckIndices + programs.exitsByNode.keys
        var found = stderrObservations(ofNodesAt: stuckOrExitedIndices, isFailure: true)
        if storms.hasEndedRun { return found }

        // After Ctrl-C there is no time for stacks.
        if !wasEndedEarly { found += takeStackObservations(ofNodesAt: Set(stuckIndices).sorted()) }
        guard isPastSetup else { return found }

        let aboutMessages = [
            diagnosis.observation(of: stoppedSenders),
            diagnosis.observationOfOpenClientCalls(),
            diagnosis.observationOfOpenPeerRequests(),
            diagnosis.observationOfPeerErrors(),
        ]
        found += aboutMessages.compactMap(\.self)
        found += diagnosis.observationsOfResults()
        return found
    }

    /// Returns the running nodes, except those whose stall already says that they send nothing.
    private func nodesThatStillSend(despite stalls: [Diagnosis.Stall]) -> [String] {
        let silentNodes = stalls.filter { $0.lastMessage != nil }.map(\.node)
        return runningNodes.filter { !silentNodes.contains($0) }
    }

    /// Returns the nodes that have stalled or stopped sending. During the setup, it returns those
    /// that have let a request time out.
    private func indicesOfStuckNodes(
        stalls: [Diagnosis.Stall], stoppedSenders: [Diagnosis.StoppedSender]
    ) -> [Int] {
        guard isPastSetup else { return Array(monitor.timeoutCounts.keys) }
        let names = stalls.map(\.node) + stoppedSenders.map(\.node)
        return names.compactMap(plan.nodeNames.firstIndex)
    }

    /// Returns the observations on endless retransmissions and on the number of messages. The
    /// number matters only after a message storm, or if a valid run misses a limit of its
    /// challenge, such as 30 messages per operation.
    private func observeTraffic(_ diagnosis: Diagnosis, in record: TestRecord) -> [Observation] {
        var found: [Observation] = []
        let areRepeatsExplained = record.mistakes.contains(where: \.kind.forwardsKnownValues)
        if record.isJudged || storms.hasEndedRun, !areRepeatsExplained,
            let retransmission = diagnosis.observationOfRetransmission()
        {
            found.append(retransmission)
        }

        let isValid = record.exitStatus == 0
        let isValidButOverLimit = isValid && !record.judgement.exceededLimits.isEmpty
        let areCostsRelevant = storms.hasEndedRun || isValidButOverLimit
        if areCostsRelevant, let costs = diagnosis.observationOfCosts() { found.append(costs) }
        return found
    }

    private var isPastSetup: Bool { simulation != nil }

    private var runningNodes: [String] {
        let indices = plan.nodeNames.indices.filter { nodeIndex in
            guard let program = programs[nodeIndex] else { return false }
            return program.termination == nil && program.wantsOutput
                && !programs.isPaused(nodeIndex)
        }
        return indices.map { plan.nodeNames[$0] }
    }
}
