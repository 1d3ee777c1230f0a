import Engine
import Formats

/// The warning before a run whose simulation needs time and memory that grow quadratically:
///
///     gossip-lab: each value is retried in its own message, so time and memory grow with …
///
/// There are two causes: nodes that *suspect* many others of having failed, and values that are
/// retried one by one. Both need faults, which a scenario has from three sources:
///
///     faults             planned faults, each with its start and perhaps an end
///     nemesis            random faults of the kinds in its `families`
///     scriptedCommands   the timed commands of `--do`, such as `kill n3@5s`
extension Scenario {
    /// The largest cluster for which a run with many suspects takes only seconds.
    private static let maxNodesWithoutRemark = 500

    /// With more retries than this over one link, simulating them takes seconds.
    private static let maxRetriesWithoutRemark = 50_000.0

    /// A warning if the run's cost is quadratic; otherwise nil.
    var costRemark: String? {
        let scriptedFaults = faultsOfCommands
        return suspicionRemark(with: scriptedFaults) ?? retryRemark(with: scriptedFaults)
    }

    /// The faults that the commands of `--do` inject.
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
