import Engine
import Files
import Formats

/// The warnings that `gossip-lab` prints on standard error before it starts a run: about settings
/// that have no effect, about the topology, and about a *cost* in time and memory that grows
/// quadratically.
///
///     gossip-lab: each value is retried in its own message, so time and memory grow with …
extension Scenario {
    /// Prints `warnings` on standard error.
    static func printWarnings(_ warnings: [String]) {
        for warning in warnings { printWarning(warning) }
    }

    /// Prints each warning about the settings of `runs` once. A topology is checked only in the
    /// first run that has it, and so with one seed.
    static func warnAboutSettings(of runs: some Sequence<Scenario>) {
        var checkedTopologies: Set<String> = []
        var printedWarnings: Set<String> = []
        for run in runs {
            let topology = "\(run.nodeCount) \(run.overlay.name)"
            let isNewTopology = checkedTopologies.insert(topology).inserted
            // `warnings` has those about the topology, and then the `settingWarnings`.
            let warnings = isNewTopology ? run.warnings : run.settingWarnings

            for warning in warnings where printedWarnings.insert(warning).inserted {
                printWarning(warning)
            }
        }
    }

    /// Prints the warnings about settings, and the cost warning for the largest of `runs` that
    /// needs it.
    static func warnAboutSettingsAndCost(of runs: some Collection<Scenario>) {
        warnAboutSettings(of: runs)

        let costlyRuns = runs.lazy.filter { $0.costRemark != nil }
        let largest = costlyRuns.max { $0.nodeCount < $1.nodeCount }
        if let remark = largest?.costRemark { printWarning(remark) }
    }

    /// Prints a warning if one of `runs` ignores the topology that the user has chosen.
    static func warnAboutUnusedTopology(in runs: [Scenario]) {
        guard let remark = runs.lazy.compactMap(\.unusedTopologyRemark).first else { return }
        printWarning(remark)
    }

    private static func printWarning(_ warning: String) {
        StandardError.writeLine("gossip-lab: \(warning)")
    }
}
