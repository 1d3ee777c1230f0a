import Engine
import Files
import Formats

/// The warnings before a run whose cost is quadratic, or whose topology has no effect.
extension Scenario {
    /// The largest cluster for which such a run takes only seconds.
    private static let maxNodesWithoutRemark = 500

    /// The number of retries over one link from which they take seconds.
    private static let maxRetriesWithoutRemark = 50_000.0

    /// A warning if the run's cost is quadratic; otherwise nil.
    var costRemark: String? {
        var injected: [Fault] = []
        for (_, command) in scriptedCommands {
            if case .strike(let fault) = command { injected.append(fault) }
            if case .partition(let kind) = command { injected.append(.partition(kind)) }
        }
        return suspicionRemark(with: injected) ?? retryRemark(with: injected)
    }

    /// Returns a warning if values may be retried one by one throughout a long fault.
    private func retryRemark(with injected: [Fault]) -> String? {
        guard let interval = broadcastProtocol.singleRetryInterval, let limit = workload.timeLimit
        else { return nil }

        var lengths = faults.map { ($0.end ?? limit) - $0.start }
        if !nemesis.families.isEmpty { lengths.append(min(limit, nemesis.interval * 2)) }
        if !injected.isEmpty { lengths.append(limit) }
        let seconds = lengths.max()?.inSeconds ?? 0
        let retryCount = workload.valueRate * seconds * seconds / (2 * interval.inSeconds)
        guard retryCount > Self.maxRetriesWithoutRemark else { return nil }

        return "each value is retried in its own message, so time and memory grow with the square "
            + "of an outage's length; with '--batch-interval 100ms', retries share a message."
    }

    /// Returns a warning if every node may come to suspect a large part of the cluster.
    private func suspicionRemark(with injected: [Fault]) -> String? {
        guard detectsFailures, nodeCount > Self.maxNodesWithoutRemark,
            !nemesis.families.isEmpty || (faults.map(\.fault) + injected).contains(where: isWide)
        else { return nil }
        return "with such faults, each of \(nodeCount) nodes tracks hundreds of suspects: time "
            + "and memory grow with the square of '--node-count'. The practical limit is about "
            + "2000 nodes; '--no-probes' has none."
    }

    /// Prints `warnings` on standard error.
    static func printWarnings(_ warnings: [String]) {
        for warning in warnings { StandardError.writeLine("gossip-lab: \(warning)") }
    }

    /// Prints the warnings about the settings of `runs`, and their topologies with the first seed.
    static func warnAboutSettings(of runs: some Sequence<Scenario>) {
        var seen: Set<String> = []
        for run in runs {
            let isNew = seen.insert("\(run.nodeCount) \(run.overlay.name)").inserted
            for warning in isNew ? run.warnings : run.settingWarnings
            where seen.insert(warning).inserted {
                StandardError.writeLine("gossip-lab: \(warning)")
            }
        }
    }

    /// Prints the warnings about topologies, and the cost warning for the largest of `runs` that
    /// needs it.
    static func warnAboutSettingsAndCost(of runs: some Collection<Scenario>) {
        warnAboutSettings(of: runs)
        let costly = runs.lazy.filter { $0.costRemark != nil }
        if let remark = costly.max(by: { $0.nodeCount < $1.nodeCount })?.costRemark {
            StandardError.writeLine("gossip-lab: \(remark)")
        }
    }

    /// Prints a warning if one of `runs` ignores the topology that the user has chosen.
    static func warnAboutUnusedTopology(in runs: [Scenario]) {
        guard let remark = runs.lazy.compactMap(\.unusedTopologyRemark).first else { return }
        StandardError.writeLine("gossip-lab: \(remark)")
    }

    /// True if `fault` may make a tenth of the nodes seem dead.
    private func isWide(_ fault: Fault) -> Bool {
        let isLarge = { (group: NodeGroup) in
            if case .nodes(let nodes) = group { nodes.count >= nodeCount / 10 } else { true }
        }
        return switch fault {
        case .partition(let kind): kind != .one
        case .cut(let links): isLarge(links.sources) && isLarge(links.destinations)
        case .kill(.nodes(let group)), .pause(.nodes(let group)): isLarge(group)
        case .kill(let target), .pause(let target): target != .one
        case .loss, .duplication, .clog: false
        }
    }
}
