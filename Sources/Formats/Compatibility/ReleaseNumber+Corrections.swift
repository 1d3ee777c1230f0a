import Engine

/// The corrections that may change the events of a stored run, and the notice that says so.
///
/// Unlike a `LegacyModel`, the earlier behaviour cannot be selected, so a replay can only warn:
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
/// A *script* is the commands of `--do`. `self` is the release that stored the run. The hub,
/// Plumtree and `acked-flood` are broadcast protocols. *Version vectors* summarize a node's values
/// for repairs, and a *durable* node keeps its values when it restarts.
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

    /// Returns true if a later release has corrected the protocol of `scenario`, which is the run's
    /// scenario at its start or after a change of protocol.
    private func hasOutdatedProtocol(in scenario: Scenario) -> Bool {
        let spreading = scenario.broadcastProtocol

        // These runs differ if the hub makes large repairs, or if replies are lost or late.
        let repairsWithVectors = spreading.antiEntropy?.usesVectors ?? false
        let isHubWithVectors = spreading.rule == .hub && repairsWithVectors
        if isHubWithVectors { return self < ReleaseNumber(0, 14) }

        // These differ if a durable node restarts more than once, or if `acked-flood` gets a new
        // value while a retry is due.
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

    /// True if the script leaves a choice to the seed, which the first seed of a series made for
    /// all its runs before release 0.12. The seed decides:
    ///
    /// - the node that gets the first value, if random nodes crash at the start;
    /// - whether an *edit* of a random topology, such as `link n0 n3`, and the opposite edit cancel
    ///   each other. This is assumed for any script that has both edits.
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
