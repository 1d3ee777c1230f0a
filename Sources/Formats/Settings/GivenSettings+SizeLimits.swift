import ArgumentParser
import Engine

/// The limits on the size of a scenario: on its nodes, its values and its clients' operations.
///
/// Each check throws a `ValidationError` that names the option and the limit. A scenario's
/// `overlay` is its topology, and a *value* is what a client broadcasts to all nodes.
extension GivenSettings {
    private static var maxNodesWithVectors: Int { 4_000 }
    private static var maxOperations: Int { 1_000_000_000 }
    /// The limit on the number of values times the number of nodes, each of which holds them all.
    private static var maxHeldValues: Int { 1_000_000_000 }

    /// Rejects a scenario that exceeds a limit. `knowsNodeCount` is false if the settings do not
    /// determine the size of the cluster.
    func checkSizeLimits(of scenario: Scenario, knowsNodeCount: Bool) throws {
        try checkTopologySize(of: scenario)
        if knowsNodeCount { try checkVectorSize(of: scenario) }
        try checkValueSize(of: scenario)
        try checkWorkloadSize(of: scenario)
    }

    /// Rejects a cluster that is too small or too large for its topology.
    private func checkTopologySize(of scenario: Scenario) throws {
        let overlay = scenario.overlay
        let nodeCount = scenario.nodeCount
        let allowed = overlay.nodeCounts
        guard nodeCount >= allowed.lowerBound else {
            throw ValidationError(
                "'--topology \(overlay.name)' needs '--node-count' \(allowed.lowerBound) "
                    + "or more, not \(nodeCount).")
        }

        // A complete graph with too many links to store is *implicit*, and has limits of its own.
        if overlay.isImplicitCompleteGraph(nodeCount: nodeCount) {
            try scenario.checkLargeCompleteGraph()
        } else if nodeCount > allowed.upperBound {
            throw ValidationError(
                "'--topology \(overlay.name)' has too many links: '--node-count' is at "
                    + "most \(allowed.upperBound), not \(nodeCount).")
        }
    }

    /// Limits the cluster size with version vectors: each node keeps an entry for each other node,
    /// so memory is quadratic.
    private func checkVectorSize(of scenario: Scenario) throws {
        let broadcastProtocol = scenario.broadcastProtocol
        guard broadcastProtocol.keepsVersionVectors, scenario.nodeCount > Self.maxNodesWithVectors
        else { return }

        let isForAntiEntropy = broadcastProtocol.antiEntropy?.usesVectors ?? false
        let option =
            isForAntiEntropy ? "--gossip-mode vectors" : "--protocol \(broadcastProtocol.rule.name)"
        throw ValidationError(
            "with '\(option)', '--node-count' is at most \(Self.maxNodesWithVectors), not "
                + "\(scenario.nodeCount): each version vector has an entry per node.")
    }

    /// Rejects values that do not fit into a packet, because the nodes would never send them.
    private func checkValueSize(of scenario: Scenario) throws {
        let traits = scenario.broadcastProtocol.traits
        guard let limit = traits.messages.valueSizeLimit else { return }

        // With `--tcp`, each message has a connection of its own; otherwise it is a datagram.
        let isStreamed = scenario.network.opensConnections
        let largest = isStreamed ? limit.inStream : limit.inDatagram
        guard scenario.workload.valueSize > largest else { return }

        let packetSize =
            isStreamed ? "10 MiB" : "1400 bytes, or of 10 MiB with '--tcp', as in Mimir and Loki"
        throw ValidationError(
            "with '--protocol \(traits.name)', '--value-size' is at most \(largest), not "
                + "\(scenario.workload.valueSize): a value must fit into a packet of \(packetSize)."
        )
    }

    /// Rejects a workload with too many operations, or with more values than fit into memory.
    private func checkWorkloadSize(of scenario: Scenario) throws {
        // A run that ends at convergence spreads a single value, whatever its rate.
        if scenario.endsAtConvergence { return }

        // Half of the operations broadcast a value, and the other half are reads.
        let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
        let operations = 2 * scenario.workload.valueRate * seconds
        guard operations <= Double(Self.maxOperations) else {
            throw ValidationError(
                "'--rate' times '--time-limit' is at most \(Self.maxOperations) operations, "
                    + "not \(Int(operations)).")
        }

        let values = operations / 2
        let heldValues = values * Double(scenario.nodeCount)
        guard heldValues <= Double(Self.maxHeldValues) else {
            // The message doubles both numbers, because `--rate` also counts the reads.
            throw ValidationError(
                "\(Int(values)) values at \(scenario.nodeCount) nodes do not fit into memory: lower "
                    + "'--node-count', '--rate' or '--time-limit' until their product is at most "
                    + "\(2 * Self.maxHeldValues), not \(Int(2 * heldValues)).")
        }
    }
}
