import Engine

/// The corrections that may change the events of a stored run, and the notice that says so.
///
/// Unlike a `LegacyModel`, the earlier behaviour cannot be selected, so a replay can only warn:
///
///     the protocol was corrected after version 0.11.0, so details may differ
extension ReleaseNumber {
    /// Returns a notice if `run` may have other events today, because of a correction after this
    /// release; otherwise nil.
    package func correctionNotice(for run: PlannedRun) -> String? {
        let ending = "corrected after version \(self), so details may differ"
        let hasOutdatedSwitch = self < ReleaseNumber(0, 13) && run.switchesToPlumtree
        if hasOutdatedSwitch || run.scenariosPerProtocol.contains(where: hasOutdatedProtocol) {
            return "the protocol was \(ending)"
        }

        let hasOutdatedScript =
            (self < ReleaseNumber(0, 12) && run.hasScriptDecidedByFirstSeed)
            || (self < ReleaseNumber(0, 13) && run.scenario.hasPermanentScriptedFaults)
        return hasOutdatedScript ? "the effect of '--do' was \(ending)" : nil
    }

    /// Returns true if a later release has corrected the cost of the protocol of `stage`.
    private func hasOutdatedProtocol(in stage: Scenario) -> Bool {
        let spreading = stage.broadcastProtocol

        // These runs differ if the hub makes large repairs, or if replies are lost or late.
        let budgetsRepairs = spreading.rule == .hub && spreading.antiEntropy?.usesVectors == true
        if budgetsRepairs { return self < ReleaseNumber(0, 14) }

        // These differ if a durable node restarts more than once, or if `acked-flood` gets a new
        // value while a retry is due.
        let keepsSequenceNumbers = spreading.keepsVersionVectors && stage.hasDurableNodes
        let retriesOnTimer = spreading.singleRetryInterval != nil
        return (keepsSequenceNumbers || retriesOnTimer) && self < ReleaseNumber(0, 12)
    }
}

extension PlannedRun {
    /// True if Plumtree may get the values that another protocol still has in flight.
    fileprivate var switchesToPlumtree: Bool {
        let isPlumtree = scenariosPerProtocol.map {
            $0.broadcastProtocol.rule.name == DisseminationRule.plumtree().name
        }
        let otherThenPlumtree = [false, true]
        return isPlumtree.contains(otherThenPlumtree)
    }

    /// True if the first seed of a series decided something that the script's text does not show:
    /// the node of the first value, or whether two edits of a random topology cancel each other.
    fileprivate var hasScriptDecidedByFirstSeed: Bool {
        let commands = scenario.script?.steps.map(\.command) ?? []
        return commands.contains { command in
            switch command {
            case .firstBroadcast: return scenario.hasRandomOrigin
            case .edit(let edit):
                guard let inverse = edit.inverse else { return false }
                return commands.contains(.edit(inverse))
            default: return false
            }
        }
    }
}
