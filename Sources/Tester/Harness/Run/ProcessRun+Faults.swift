import Engine

/// Applies the simulation's node faults to real programs. If the simulation kills `n2`, for
/// example, the program of `n2` gets a kill signal; if it restarts `n2`, a new program gets `init`.
extension ProcessRun {
    /// The period after a fault in which a missing or late reply may be due to that fault.
    static let recentFaultPeriod = TimeSpan.seconds(10)

    /// Kills, restarts, pauses or resumes the program at `nodeIndex`.
    func perform(_ change: NodeChange, at nodeIndex: Int) {
        monitor.latestFaultTimes[nodeIndex] = now
        // The parser remembers the values in the node's last reply to a read, to tell which values
        // of the next reply are new. A fault may make the node lose values, so start afresh.
        readListParser.forget(nodeIndex)

        switch change {
        case .killed:
            killProgram(at: nodeIndex)
        case .restarted:
            restartProgram(at: nodeIndex)
        case .paused:
            pausedNodes.insert(NodeID(nodeIndex))
            programs[nodeIndex]?.send(.pause)
        case .resumed:
            pausedNodes.remove(NodeID(nodeIndex))
            programs[nodeIndex]?.send(.resume)
        }
    }

    private func killProgram(at nodeIndex: Int) {
        trafficLog.recordKill(plan.nodeNames[nodeIndex])
        pausedNodes.remove(NodeID(nodeIndex))

        // The kill must not hide that the program has just exited on its own.
        if let program = programs[nodeIndex], program.termination == nil {
            checkForExit(of: program, at: nodeIndex)
        }
        programs[nodeIndex]?.send(.kill)
        programs[nodeIndex]?.checkTermination(waits: true)  // blocks until it has ended
    }

    private func restartProgram(at nodeIndex: Int) {
        do throws(ProgramFailure) {
            programs[nodeIndex] = try startProgram(at: nodeIndex)
            sendInit(to: nodeIndex)
        } catch {
            programs[nodeIndex] = nil
            reportExit(of: nodeIndex, "could not be started again: \(error)")
        }
    }

    func isPaused(_ nodeIndex: Int) -> Bool { pausedNodes.contains(NodeID(nodeIndex)) }

    /// Returns true if the node is paused, or if a fault has affected it recently, so that requests
    /// and replies may have been lost or late.
    func hasRecentFault(at nodeIndex: Int) -> Bool {
        if isPaused(nodeIndex) { return true }
        guard let faultTime = monitor.latestFaultTimes[nodeIndex] else { return false }
        return now - faultTime < Self.recentFaultPeriod
    }
}
