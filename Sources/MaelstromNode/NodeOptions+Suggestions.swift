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
    /// The longest interval that a suggestion keeps: the article's, but not memberlist's.
    private static let longestRepairInterval = TimeSpan.seconds(5)
    /// The settings that can delay a repair.
    private static let timers = [
        "gossip-interval", "retry-interval", "batch-interval", "round-interval",
    ]

    /// These options, with what they need to survive a partition; nil if the node would refuse
    /// them.
    var faultTolerant: NodeOptions? {
        guard let scenario = try? scenario(skipsInactive: true) else { return nil }
        if given.contains("topology"), scenario.unusedTopologyRemark != nil {
            // Gossip with neighbours would use it, but may need too many rounds.
            return removing(["topology"]).faultTolerant
        }

        var candidates = [try? addingRepair(to: scenario)]
        if scenario.broadcastProtocol.survivesPartitions == false, !namesDesign {
            // The user has not asked for the flood.
            candidates.insert(withDefaultPreset, at: 0)
        }
        return candidates.compactMap(\.self).first { (try? $0.scenario()) != nil }
    }

    private func addingRepair(to scenario: Scenario) throws -> NodeOptions {
        let lacksRepair = scenario.broadcastProtocol.survivesPartitions == false
        var options = lacksRepair ? try addingAntiEntropy() : self

        let repairing = try options.scenario()
        for setting in Setting.all where Self.timers.contains(setting.name) {
            guard case .duration(let interval) = setting.value(repairing),
                interval > Self.longestRepairInterval
            else { continue }
            let shorter = repairing.usualSpelling(of: ["--\(setting.name)", Self.repairInterval])
            options = try options.setting(shorter)
        }
        return options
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
            let working = candidates.compactMap { $0?.faultTolerant }
            if let options = working.first(where: { $0.uses(refused) }) { return options }
        }
        return removing(refused.map(\.name)).faultTolerant
    }

    /// Returns true if the node runs, and ignores none of `settings`.
    private func uses(_ settings: [GivenSetting]) -> Bool {
        guard let scenario = try? scenario() else { return false }
        let words = settings.flatMap(\.arguments)
        return !ignoredOptions(in: scenario).contains { words.contains($0.option) }
    }
}
