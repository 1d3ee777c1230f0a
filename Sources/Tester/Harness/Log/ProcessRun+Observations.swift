import Engine
import Workloads

/// The observations at the end of a run, while the nodes are still alive.
extension ProcessRun {
    /// Returns the observations that explain the result in `record`, in report order. A passing run
    /// has none, except about endless retransmissions.
    func observe(_ diagnosis: Diagnosis, in record: TestRecord) -> [Observation] {
        let stalls = simulation == nil ? [] : diagnosis.stalls(among: runningNodes)
        var found = diagnosis.observations(of: stalls)
        // Values cannot reach a node that has exited, whatever the other nodes do.
        if record.isJudged {
            found += diagnosis.observationsOfMissingValues()
            found += [diagnosis.observationOfRefusals()].compactMap(\.self)
        }
        let isBroken =
            record.exitStatus != 0 && !record.isPartial || record.defect != nil
            || found.contains(where: \.isDefect)
        if isBroken
            || record.mistakesToReport.contains(where: { [.noReply, .blocked].contains($0.kind) })
        {
            found += observeFailure(diagnosis, stalls: stalls, isPartial: record.isPartial)
        } else {
            found = []
        }
        if record.isJudged || monitor.hasMessageStorm {
            found += [diagnosis.observationOfRetransmission()].compactMap(\.self)
        }
        if monitor.hasMessageStorm
            || (record.exitStatus == 0 && !record.judgement.exceededLimits.isEmpty)
        {
            found += [diagnosis.observationOfCosts()].compactMap(\.self)
        }
        return Observation.Kind.allCases.flatMap { kind in found.filter { $0.kind == kind } }
    }

    private func observeFailure(
        _ diagnosis: Diagnosis, stalls: [Diagnosis.Stall], isPartial: Bool
    ) -> [Observation] {
        let silent = stalls.filter { $0.lastMessage != nil }.map(\.node)
        let stopped = diagnosis.stoppedSenders(
            among: runningNodes.filter { !silent.contains($0) })
        let stuck =
            simulation == nil
            ? Array(monitor.timeoutCounts.keys)
            : (stalls.map(\.node) + stopped.map(\.node)).compactMap(plan.nodeNames.firstIndex)
        var found = stderrObservations(ofNodesAt: stuck + monitor.exitsByNode.keys, isFailure: true)
        guard !monitor.hasMessageStorm else { return found }
        // After Ctrl-C there is no time for stacks.
        if !isPartial { found += takeStackObservations(ofNodesAt: Set(stuck).sorted()) }
        guard simulation != nil else { return found }
        let aboutMessages = [
            diagnosis.observation(of: stopped), diagnosis.observationOfOpenClientCalls(),
            diagnosis.observationOfOpenPeerRequests(), diagnosis.observationOfPeerErrors(),
        ]
        return found + aboutMessages.compactMap(\.self) + diagnosis.observationsOfResults()
    }

    /// The nodes that are running, and whose output is still read.
    private var runningNodes: [String] {
        plan.nodeNames.indices.filter { nodeIndex in
            guard let program = programs[nodeIndex] else { return false }
            return program.termination == nil && program.isOutputRead
                && !pausedNodes.contains(NodeID(nodeIndex))
        }.map { plan.nodeNames[$0] }
    }
}
