import Engine
import Files
import Formats

/// The warnings that `gossip-lab` prints on standard error before it starts a run: about settings
/// that have no effect, about the topology, and about the cost of the simulation.
extension Scenario {
    static func printWarnings(_ warnings: [String]) {
        for warning in warnings { printWarning(warning) }
    }

    /// Prints each warning about the settings of `runs` once. A topology is checked only in the
    /// first run that has it, and so with one seed.
    static func warnAboutSettings(of runs: some Sequence<Scenario>) {
        var checkedTopologies: Set<String> = []
        var printedWarnings: Set<String> = []
        for run in runs {
            let topology = "\(run.nodeCount) \(run.topology.name)"
            let isNewTopology = checkedTopologies.insert(topology).inserted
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

    static func warnAboutUnusedTopology(in runs: [Scenario]) {
        guard let remark = runs.lazy.compactMap(\.unusedTopologyRemark).first else { return }
        printWarning(remark)
    }

    private static func printWarning(_ warning: String) {
        StandardError.writeLine("gossip-lab: \(warning)")
    }
}

/// The warning before a run whose *cost* in time and memory grows quadratically:
///
///     gossip-lab: each value is retried in its own message, so time and memory grow with …
///
/// There are two causes: nodes that suspect many others of having failed, and values that are
/// retried one by one. Both need faults, which may be planned, come from the nemesis, or be
/// scripted.
extension Scenario {
    /// The largest cluster for which a run with many suspects takes only seconds.
    private static let maxNodesWithoutRemark = 500

    /// With more retries than this over one link, simulating them takes seconds.
    private static let maxRetriesWithoutRemark = 50_000.0

    private var costRemark: String? {
        let scriptedFaults = faultsOfCommands
        return suspicionRemark(with: scriptedFaults) ?? retryRemark(with: scriptedFaults)
    }

    private var faultsOfCommands: [Fault] {
        scriptedCommands.compactMap { _, command in
            switch command {
            case .strike(let fault): fault  // The command that starts a given fault.
            case .partition(let kind): .partition(kind)
            default: nil
            }
        }
    }

    /// Returns a warning if every node may come to suspect a large part of the cluster.
    private func suspicionRemark(with scriptedFaults: [Fault]) -> String? {
        guard detectsFailures, nodeCount > Self.maxNodesWithoutRemark else { return nil }

        let hasRandomFaults = !nemesis.families.isEmpty
        let knownFaults = faults.map(\.fault) + scriptedFaults
        guard hasRandomFaults || knownFaults.contains(where: affectsManyNodes) else { return nil }

        return "with such faults, each of \(nodeCount) nodes tracks hundreds of suspects: time "
            + "and memory grow with the square of '--node-count'. The practical limit is about "
            + "2000 nodes; '--no-probes' has none."
    }

    /// True if `fault` may make a tenth of the nodes seem dead. `.one` stands for a fault that hits
    /// a single random node.
    private func affectsManyNodes(_ fault: Fault) -> Bool {
        switch fault {
        case .partition(let kind): kind != .one
        case .cut(let links): isLarge(links.sources) && isLarge(links.destinations)
        case .kill(.nodes(let group)), .pause(.nodes(let group)): isLarge(group)
        case .kill(let target), .pause(let target): target != .one
        case .loss, .duplication, .clog: false
        }
    }

    /// True unless `group` is a list of less than a tenth of the nodes.
    private func isLarge(_ group: NodeGroup) -> Bool {
        guard case .nodes(let nodes) = group else { return true }
        return nodes.count >= nodeCount / 10
    }

    /// Returns a warning if values may be retried one by one throughout a long fault.
    private func retryRemark(with scriptedFaults: [Fault]) -> String? {
        guard let retryInterval = broadcastProtocol.singleRetryInterval,
            let timeLimit = workload.timeLimit
        else { return nil }

        // Estimate the longest outage. A random fault lasts up to twice the nemesis's mean
        // interval. The fault of a command is taken to last for the whole run.
        var outages = faults.map { ($0.end ?? timeLimit) - $0.start }
        if !nemesis.families.isEmpty { outages.append(min(timeLimit, nemesis.interval * 2)) }
        if !scriptedFaults.isEmpty { outages.append(timeLimit) }
        let seconds = outages.max()?.inSeconds ?? 0

        // The outage holds up `valueRate * seconds` values, on average for half of its length.
        // Each of them is retried once per interval meanwhile.
        let retryCount = workload.valueRate * seconds * seconds / (2 * retryInterval.inSeconds)
        guard retryCount > Self.maxRetriesWithoutRemark else { return nil }

        return "each value is retried in its own message, so time and memory grow with the square "
            + "of an outage's length; with '--batch-interval 100ms', retries share a message."
    }
}
