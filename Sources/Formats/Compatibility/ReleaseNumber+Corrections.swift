import Engine

/// The corrections that may change the events of a stored run, and the notice that says so.
///
/// Some earlier behaviours can still be selected (`LegacyModel`). Those in this file cannot, so a
/// replay can only warn:
///
///     the protocol was corrected after version 0.11.0, so details may differ
///
/// These releases have corrected the following runs:
///
///     0.12   protocol   durable nodes with version vectors; retries of single values
///            --do       a script that depends on the seed, in a series of runs
///     0.13   protocol   a switch to Plumtree during the run
///            --do       faults that last beyond the script's last command
///     0.14   protocol   a hub that repairs with version vectors
///
/// A *script* is the timed commands of `--do`, and a *series* runs one scenario with many seeds.
/// The hub, Plumtree and `acked-flood` are broadcast protocols. *Version vectors* summarize a
/// node's values for repairs, and a *durable* node keeps its values when it restarts.
///
/// `self` is the release that stored the run. The checks see only the run's settings and commands,
/// and not its events, so they may warn about a run that has not changed.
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
            (self < ReleaseNumber(0, 12) && run.hasSeedDependentScript)
            || (self < ReleaseNumber(0, 13) && run.scenario.hasPermanentScriptedFaults)
        return hasOutdatedScript ? "the effect of '--do' was \(ending)" : nil
    }

    /// Returns true if a later release has corrected the protocol of `scenario`, which is the run's
    /// scenario at its start or after a change of protocol.
    private func hasOutdatedProtocol(in scenario: Scenario) -> Bool {
        let spreading = scenario.broadcastProtocol

        // 0.14: The correction shows if the hub makes large repairs, or replies are lost or late.
        let repairsWithVectors = spreading.antiEntropy?.usesVectors ?? false
        let isHubWithVectors = spreading.rule == .hub && repairsWithVectors
        if isHubWithVectors { return self < ReleaseNumber(0, 14) }

        // 0.12: The corrections show if a durable node restarts more than once, or if `acked-flood`
        // gets a new value while a retry is due.
        let hasDurableVectors = spreading.keepsVersionVectors && scenario.hasDurableNodes
        let retriesSingleValues = spreading.singleRetryInterval != nil
        return (hasDurableVectors || retriesSingleValues) && self < ReleaseNumber(0, 12)
    }
}

extension PlannedRun {
    /// True if the run switches from another protocol to Plumtree, which may then get the values
    /// that are still in flight.
    fileprivate var switchesToPlumtree: Bool {
        let isPlumtree = scenariosPerProtocol.map {
            $0.broadcastProtocol.rule.name == DisseminationRule.plumtree().name
        }
        return zip(isPlumtree, isPlumtree.dropFirst()).contains { before, after in
            !before && after
        }
    }

    /// True if the effect of the script may depend on the seed. Before release 0.12, all runs of a
    /// series got the effect that the script had with the first seed. There are two cases:
    ///
    /// - Random nodes crash at the start. The first broadcast avoids them, so its node varies.
    /// - The script adds and removes the same link, such as that from n0 to n3. The two *edits*
    ///   cancel each other unless the topology had the link before, which in a random topology
    ///   depends on the seed. Any script with both edits counts, whatever its topology.
    fileprivate var hasSeedDependentScript: Bool {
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
