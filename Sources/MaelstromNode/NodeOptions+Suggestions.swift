import Engine
import Formats

/// The command lines that the node suggests in its errors and warnings, after "Try:".
///
/// The simulator's advice names one missing option, such as `--protocol plumtree`. A real node with
/// only that change would lose values in a partition. So each suggestion is a whole command with a
/// tested repair: anti-entropy that tests have shown to deliver the missed values before
/// Maelstrom's final reads. There are two tested repairs:
///
/// - the default node, with batches of at most a second;
/// - the user's design (the preset, protocol or topology), with a push of all values to four random
///   peers every second. These pushes alone reach every node in time, so the design's own topology
///   and timers do not matter.
extension NodeOptions {
    /// The names of the settings of anti-entropy.
    static let repairSettings = Setting.all.filter { $0.group == .repair }.map(\.name)

    /// The second tested repair, as options and as a value. The fan-out is the largest that the
    /// simulator accepts for the five nodes of challenge 3c.
    private static let pushArguments = [
        "--gossip-mode", "push", "--gossip-interval", "1s", "--gossip-fanout", "4",
    ]
    private static let testedPush = AntiEntropy(.push, every: .seconds(1), fanout: 4)
    /// The limit on the batches of the first tested repair.
    private static let longestTestedBatchInterval = TimeSpan.seconds(1)

    /// These options with a tested repair or, if they cannot have one, the default node. Nil for a
    /// protocol file (a protocol written in Python), which we have not tested.
    var faultTolerant: NodeOptions? {
        if namesProtocolFile { return nil }
        return withTestedRepair ?? withoutDesign
    }

    /// The same design with a tested repair; nil if it cannot have one.
    private var withTestedRepair: NodeOptions? {
        guard let scenario = try? scenario(skipsInactive: true) else { return nil }

        // Drop a topology that has no effect. Gossip with neighbours would use the topology, but
        // may need too many rounds.
        let hasUnusedTopology = given.contains("topology") && scenario.unusedTopologyRemark != nil
        if hasUnusedTopology { return removing(["topology"]).withTestedRepair }

        // Options such as '--batch-interval' alone select a flood, which nobody has asked for.
        let mayMeanDefaultNode = changesProtocol && !namesDesign
        let withOwnRepair = mayMeanDefaultNode ? withDefaultPreset : self

        let candidates: [NodeOptions?] = [withOwnRepair, try? withPush()]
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

        let chosen = scenario.broadcastProtocol
        if chosen.antiEntropy == Self.testedPush { return !chosen.gossipsWithNeighbors }

        let defaultNode = NamedScenario.defaultNode.scenario.broadcastProtocol
        let batchInterval = chosen.batching.interval ?? .zero
        return chosen.rule == defaultNode.rule && chosen.antiEntropy == defaultNode.antiEntropy
            && batchInterval <= Self.longestTestedBatchInterval
    }

    /// The default node, with the user's seed and data folder.
    private var withoutDesign: NodeOptions {
        let seed = given.text(of: "seed").map { ["--seed", $0] } ?? []
        let standard = NodeOptions(dataFolder: dataFolder)
        return (try? standard.setting(seed)) ?? standard
    }

    /// Returns a command for a user whose `refused` settings have no use in the chosen protocol.
    ///
    /// It looks for a design with a tested repair that uses the settings: first the user's own
    /// design, and then, unless the user has named a protocol, the built-in protocols. If there is
    /// none, the settings are left out. The repair may replace the user's anti-entropy.
    func correcting(_ refused: [GivenSetting]) -> NodeOptions? {
        let otherProtocols = namesProtocol ? [] : BareWord.protocolNames
        let designs = [self] + otherProtocols.compactMap { try? setting(["--protocol", $0]) }

        for design in designs {
            // Each design is tried as it is, and with batching.
            let candidates = [design, try? design.setting(["--batch-interval", "50ms"])]
            let working = candidates.compactMap { $0?.withTestedRepair }
            if let options = working.first(where: { $0.uses(refused) }) { return options }
        }
        return removing(refused.map(\.name)).faultTolerant
    }

    /// Returns true if the node accepts these options, and ignores none of `settings`.
    private func uses(_ settings: [GivenSetting]) -> Bool {
        guard let scenario = try? scenario() else { return false }
        let words = settings.flatMap(\.arguments)
        return !ignoredOptions(in: scenario).contains { words.contains($0.option) }
    }
}
