import Engine

extension ReleaseNumber {
    /// Returns a notice if `run` may have other events today, because of a correction after this
    /// release; otherwise nil. Unlike a `LegacyModel`, the earlier behaviour cannot be selected.
    package func correction(of run: PlannedRun) -> String? {
        guard self < ReleaseNumber(0, 12) else { return nil }

        let ending = "corrected after version \(self), so details may differ"
        if run.hasCorrectedProtocol { return "the protocol was \(ending)" }
        return run.hasCorrectedScript ? "the effect of '--do' was \(ending)" : nil
    }
}

extension PlannedRun {
    /// True for the designs whose cost version 0.12.0 has corrected. Earlier runs differ if the hub
    /// makes large repairs or loses replies, if a durable node restarts more than once, or if
    /// `acked-flood` gets a new value while a retry is due.
    fileprivate var hasCorrectedProtocol: Bool {
        stages.contains { stage in
            let spreading = stage.broadcastProtocol
            let budgetsRepairs =
                spreading.rule == .hub && spreading.antiEntropy?.usesVectors == true
            let keepsSequenceNumbers = spreading.usesVectors && stage.hasDurableNodes
            let retriesOnTimer = spreading.singleRetryInterval != nil
            return budgetsRepairs || keepsSequenceNumbers || retriesOnTimer
        }
    }

    /// True if the first seed of a series decided something that the script's text does not show:
    /// the node of the first value, or whether two edits of a random topology cancel each other.
    fileprivate var hasCorrectedScript: Bool {
        let commands = scenario.script?.steps.map(\.command) ?? []
        return commands.contains { command in
            switch command {
            case .firstBroadcast: scenario.hasRandomOrigin
            case .edit(let edit): edit.inverse.map { commands.contains(.edit($0)) } ?? false
            default: false
            }
        }
    }
}
