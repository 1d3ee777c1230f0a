import Engine
import Formats

/// The command lines that the node suggests.
///
/// The simulator's advice names one missing option, such as `--protocol plumtree`. A real node
/// with only that change would lose values in a partition. So each suggestion is a whole command
/// with one of two repairs, which are tested to finish before Maelstrom's final reads:
///
/// - the default node, with batches of at most a second;
/// - the user's design, with a push of all values to four random peers every second. These pushes
///   alone reach every node in time, so the design's own topology and timers do not matter.
extension NodeOptions {
    /// The names of the settings of anti-entropy.
    static let repairSettings = Setting.all.filter { $0.group == .repair }.map(\.name)

    /// The fan-out is the largest that the simulator takes for the five nodes of challenge 3c.
    private static let pushArguments = [
        "--gossip-mode", "push", "--gossip-interval", "1s", "--gossip-fanout", "4",
    ]
    private static let testedPush = AntiEntropy(.push, every: .seconds(1), fanout: 4)
    private static let longestTestedBatchInterval = TimeSpan.seconds(1)

    /// As much of these options as a tested repair allows, or else the default node. Nil for a
    /// protocol file, which we have not tested.
    var faultTolerant: NodeOptions? {
        namesProtocolFile ? nil : withTestedRepair ?? withoutDesign
    }

    /// The same design with a tested repair; nil if it cannot have one.
    private var withTestedRepair: NodeOptions? {
        guard let scenario = try? scenario(skipsInactive: true) else { return nil }
        if given.contains("topology"), scenario.unusedTopologyRemark != nil {
            // Gossip with neighbours would use it, but may need too many rounds.
            return removing(["topology"]).withTestedRepair
        }

        // Options such as '--batch-interval' alone select a flood, which nobody has asked for.
        let mayMeanDefaultNode = changesProtocol && !namesDesign
        let candidates = [mayMeanDefaultNode ? withDefaultPreset : self, try? withPush()]
        return candidates.compactMap(\.self).first(where: \.hasTestedRepair)
    }

    /// Returns these options with the tested push in place of their own anti-entropy.
    private func withPush() throws -> NodeOptions {
        try effective.removing(Self.repairSettings).setting(Self.pushArguments)
    }

    /// True if the node accepts these options, and then runs one of the two repairs.
    private var hasTestedRepair: Bool {
        // A failure detector keeps the pushes from the nodes that it has declared dead.
        guard let scenario = try? scenario(), !scenario.detectsFailures else { return false }

        let spreading = scenario.broadcastProtocol
        if spreading.antiEntropy == Self.testedPush { return !spreading.gossipsWithNeighbors }

        let standard = NamedScenario.defaultNode.scenario.broadcastProtocol
        let batchInterval = spreading.batching.interval ?? .zero
        return spreading.rule == standard.rule && spreading.antiEntropy == standard.antiEntropy
            && batchInterval <= Self.longestTestedBatchInterval
    }

    /// The default node, with the user's seed and data folder.
    private var withoutDesign: NodeOptions {
        let seed = given.text(of: "seed").map { ["--seed", $0] } ?? []
        let standard = NodeOptions(dataFolder: dataFolder)
        return (try? standard.setting(seed)) ?? standard
    }

    /// Returns options in which the `refused` settings have a use or, failing that, are left out.
    /// A protocol that the user has named stays, but the repair replaces the user's anti-entropy.
    func correcting(_ refused: [GivenSetting]) -> NodeOptions? {
        let names = namesProtocol ? [] : BareWord.protocolNames
        let designs = [self] + names.compactMap { try? setting(["--protocol", $0]) }

        for design in designs {
            let candidates = [design, try? design.setting(["--batch-interval", "50ms"])]
            let working = candidates.compactMap { $0?.withTestedRepair }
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
