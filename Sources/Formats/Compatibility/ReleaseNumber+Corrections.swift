import Engine

extension ReleaseNumber {
    /// Returns true if `run` uses a protocol that was corrected after this release, so that it may
    /// have other events today. Unlike a `LegacyModel`, the earlier behaviour cannot be selected.
    package func predatesCorrection(of run: PlannedRun) -> Bool {
        guard self < ReleaseNumber(0, 12) else { return false }

        return run.stages.contains { stage in
            let spreading = stage.broadcastProtocol
            let budgetsRepairs =
                spreading.rule == .hub && spreading.antiEntropy?.usesVectors == true
            let keepsSequenceNumbers = spreading.usesVectors && stage.hasDurableNodes
            let retriesOnTimer = spreading.singleRetryInterval != nil
            return budgetsRepairs || keepsSequenceNumbers || retriesOnTimer
        }
    }

    /// The notice for a run of this release that predates a correction.
    package var correctionRemark: String {
        "the protocol was corrected after version \(self), so details may differ"
    }
}
