import Engine
import Formats

/// The command lines that the node suggests.
///
/// The simulator's advice names one missing option, such as `--protocol plumtree`. A real node
/// with only that change would lose values in a partition. So each suggestion is a whole command
/// that includes repair, and is resolved before it is shown.
extension NodeOptions {
    /// The interval of suggested repairs. Maelstrom makes its final reads 10 s after it has healed
    /// the network, and gossip needs several rounds.
    private static let repairInterval = "1s"
    /// The longest default interval that a suggestion keeps: the article's, but not memberlist's.
    private static let longestRepairInterval = TimeSpan.seconds(5)

    /// These options, with what they need to survive a partition; nil if the node would refuse
    /// them.
    var faultTolerant: NodeOptions? {
        guard let scenario = try? scenario(skipsInactive: true) else { return nil }

        var candidates = [try? addingRepair(to: scenario)]
        if scenario.broadcastProtocol.survivesPartitions == false, !namesDesign {
            // The user has not asked for the flood.
            candidates.insert(withDefaultPreset, at: 0)
        }
        return candidates.compactMap(\.self).first { (try? $0.scenario()) != nil }
    }

    private func addingRepair(to scenario: Scenario) throws -> NodeOptions {
        var options = self
        if let interval = scenario.broadcastProtocol.antiEntropy?.interval,
            interval > Self.longestRepairInterval
        {
            let shorter = scenario.usualSpelling(of: ["--gossip-interval", Self.repairInterval])
            options = try options.defaulting(shorter)
        }

        let lacksRepair = scenario.broadcastProtocol.survivesPartitions == false
        return lacksRepair ? try options.addingAntiEntropy() : options
    }

    private func addingAntiEntropy() throws -> NodeOptions {
        try setting(["--gossip-mode", "push"])
            .defaulting(["--gossip-interval", Self.repairInterval])
    }

    /// Returns options in which the `refused` settings have a use or, failing that, are left out.
    /// A protocol that the user has named stays.
    func correcting(_ refused: [GivenSetting]) -> NodeOptions? {
        let names = namesProtocol ? [] : BareWord.protocolNames
        let designs = [self] + names.compactMap { try? setting(["--protocol", $0]) }

        for design in designs {
            let candidates = [
                design, try? design.addingAntiEntropy(),
                try? design.setting(["--batch-interval", "50ms"]),
            ]
            if let options = candidates.compactMap({ $0?.faultTolerant }).first { return options }
        }
        return removing(refused.map(\.name)).faultTolerant
    }

    /// Options with which values follow the links of the topology; nil if there are none.
    var followingTopology: NodeOptions? {
        // The simulator's default protocol sends to all neighbours.
        let changes = [["--gossip-peers", "neighbors"], ["--protocol", Scenario().protocolName]]
        return changes.compactMap { try? setting($0).faultTolerant }.first { options in
            (try? options.scenario())?.unusedTopologyRemark == nil
        }
    }
}
