import ArgumentParser
import Engine
import Formats
import Maelstrom

/// The node's errors and warnings about its options.
///
/// The node parses all of the simulator's options. An option that it has no use for is either
///
/// - *refused*, with an error, if it would tune something that the protocol lacks; or
/// - *ignored*, with a warning, if only a simulation has its subject, as with `--latency`.
extension NodeOptions {
    /// `floodRepair` as options.
    private static let repairOptions =
        "--gossip-mode push --gossip-interval \(floodRepair.interval) "
        + "--gossip-fanout \(floodRepair.fanout)"

    // MARK: Errors

    func validate() throws {
        if given.text(of: "durable") == "on" {
            throw ValidationError(
                "'--durable' is for simulated nodes: a real one needs a folder for its values, "
                    + "'--data-dir FOLDER'.")
        }

        let scenario: Scenario
        do {
            scenario = try self.scenario()
        } catch let error as ValidationError where design != .named {
            // The error may speak of a protocol that the user has not typed, or advise naming one.
            let unnamed = design == .defaultNode ? "the hub protocol" : "a flood with repair"
            throw ValidationError(
                "\(error.message)\nSo far, these options select \(unnamed). If you name another "
                    + "protocol, add '\(Self.repairOptions)' to repair losses.")
        }

        if let option = unusedOption(in: scenario.broadcastProtocol) {
            throw ValidationError(
                "'\(option)' has no use in this node (\(scenario.protocolSummary)): leave it out.")
        }
        if namesTopology, scenario.unusedTopologyRemark != nil {
            throw ValidationError(
                "the topology has no effect on \(scenario.protocolName), which chooses its own "
                    + "peers, unlike a flood: leave one out.")
        }

        // The topology is left out, because its error would advise `--challenge`.
        try givenWithPreset.removing(["topology"]).checkValuesAreClear(in: [scenario])
        try given.checkGossipIntervalIsClear(in: [scenario])
        try checkRepairIsInTime(in: scenario)
    }

    /// Returns a typed option that the simulator would accept, but `chosen` does not look at.
    private func unusedOption(in chosen: BroadcastProtocol) -> String? {
        if chosen.batchTimerInterval == nil {
            if given.text(of: "send-empty-batches") == "on" { return "--send-empty-batches" }
            if chosen.batchClock != .periodic { return "--batch-clock" }
        }
        if chosen.antiEntropy?.usesVectors == true {
            if given.text(of: "gossip-relay") == "off" { return "--no-gossip-relay" }
            if given.text(of: "strict-rounds") == "on" { return "--strict-rounds" }
        }
        return nil
    }

    /// Throws if options have slowed the repair down so much that a test would find values missing.
    /// A user who names a design, or turns anti-entropy off, has chosen that risk.
    private func checkRepairIsInTime(in scenario: Scenario) throws {
        let chosen = scenario.broadcastProtocol
        guard design != .named, chosen.antiEntropy != nil, !RepairDeadline.isMet(by: chosen) else {
            return
        }

        let remedy =
            chosen.gossipsWithNeighbors
            ? "Leave out '--gossip-peers'" : "Shorten '--gossip-interval'"
        let designOptions =
            design == .defaultNode
            ? "--preset default-node"
            : "--protocol flood --gossip-mode \(scenario.text(of: "gossip-mode"))"
        throw ValidationError(
            "this node (\(scenario.protocolSummary)) may still lack values at Maelstrom's final "
                + "reads, \(RepairDeadline.quietPeriod.spaced) after a partition. \(remedy). To "
                + "accept such losses, name the design: '\(designOptions)'.")
    }

    // MARK: Warnings

    /// The names of the settings for the parts of a test that Maelstrom provides.
    private static let simulatorSettings: [String] = Setting.all
        .filter { [.clients, .network, .faults].contains($0.group) || $0.name == "node-count" }
        .map(\.name)

    func ignoredOptionWarnings(in scenario: Scenario) -> [String] {
        var warnings = Self.simulatorSettings.filter(given.contains).map {
            "'--\($0)' has no effect here: Maelstrom plays the clients and the network"
        }
        guard scenario.detectsFailures else { return warnings }

        // The options of the failure detector are those that have no use without its probes.
        var withoutProbes = scenario
        withoutProbes.broadcastProtocol = scenario.broadcastProtocol.withoutProbes
        for setting in given.removing(Self.simulatorSettings).refusedSettings(in: withoutProbes) {
            warnings.append("'--\(setting.name)' has no effect here: a real node does not probe")
        }
        return warnings
    }

    // MARK: The start of the log

    /// Returns the first lines of the node's log: what it runs, and a warning if that loses values.
    func startupLogLines(of settings: NodeSettings) -> [String] {
        let chosen = settings.broadcastProtocol
        // This scenario serves only to describe the protocol.
        var scenario = Scenario()
        scenario.broadcastProtocol = chosen

        var summary = "running \(scenario.protocolSummary)"
        let followsTopology = chosen.routing == .scenarioTopology
        if followsTopology {
            summary += ", over \(settings.clusterTopology?.title ?? "Maelstrom's topology")"
        }

        // `survivesPartitions` is nil if we cannot tell, and then there is no warning.
        let isKnownToLoseValues = chosen.survivesPartitions == false
        guard isKnownToLoseValues else { return [summary] }

        // A protocol that has a repair, and still loses values, repairs only recent values.
        let repairsRecentLosses = chosen.repair != nil
        let losses = repairsRecentLosses ? "older losses" : "losses"
        let warning =
            "warning: nothing repairs \(losses), so a partition or a crash loses values. For "
            + "repair, use '\(Self.repairOptions)'."
        return [summary, warning]
    }
}
