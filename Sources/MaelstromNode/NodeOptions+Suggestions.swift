import Engine
import Formats

/// The command lines that the node suggests in its errors and warnings, after "Try:".
///
/// Advice on a single option could leave a node that loses values in a partition. So each
/// suggestion is a whole command with a *tested repair*: anti-entropy that is tested to deliver all
/// missed values before Maelstrom's final reads. There are two:
///
/// - The default node (the preset `default-node`), with a batch interval of at most a second.
/// - The tested push: every second, each node sends all its values to four random peers. In tests
///   with 5 and 25 nodes, these pushes alone reach every node in time. So they can usually be added
///   to the user's *design*, which is the preset, protocol or topology that the user has named.
extension NodeOptions {
    static let repairSettings = Setting.all.filter { $0.group == .repair }.map(\.name)

    /// The options that select the tested push. Four peers are the most that the simulator accepts
    /// for the five nodes of challenge 3c, the standard test with partitions.
    private static let pushArguments = [
        "--gossip-mode", "push", "--gossip-interval", "1s", "--gossip-fanout", "4",
    ]
    /// The anti-entropy that results from `pushArguments`.
    private static let testedPush = AntiEntropy(.push, every: .seconds(1), fanout: 4)
    /// The longest batch interval with which the default node counts as tested.
    private static let longestTestedBatchInterval = TimeSpan.seconds(1)

    // MARK: Adding a tested repair

    /// The options to suggest in place of these: the same design with a tested repair if that is
    /// possible, and otherwise the default node. Nil for a protocol file, which we have not tested.
    var faultTolerantAlternative: NodeOptions? {
        if namesProtocolFile { return nil }
        return withTestedRepair ?? plainDefaultNode
    }

    /// These options, changed as needed to have a tested repair; nil if they cannot have one.
    private var withTestedRepair: NodeOptions? {
        // These options may be the subject of an error, so skip any that the protocol refuses.
        guard let scenario = try? scenario(skipsRefused: true) else { return nil }

        let isTopologyUnused = scenario.unusedTopologyRemark != nil
        if namesTopology, isTopologyUnused {
            return removing(["topology"]).withTestedRepair
        }

        // First choice: add no push, but move to the default node if no design is named.
        // `--batch-interval 200ms` becomes `default-node --batch-interval 200ms`.
        let mayRunUnnamedFlood = !namesPresetProtocolOrTopology && hasSpreadingOrRepairOption
        let firstChoice = mayRunUnnamedFlood ? withDefaultPreset : self
        if firstChoice.hasTestedRepair { return firstChoice }

        // Second choice: keep the protocol that runs now, and add the tested push. So
        // `--batch-interval 2s`, which is too long for the default node, stays a flood.
        guard let secondChoice = try? sameProtocolWithTestedPush() else { return nil }
        return secondChoice.hasTestedRepair ? secondChoice : nil
    }

    private func sameProtocolWithTestedPush() throws -> NodeOptions {
        // An unnamed default node would turn into a flood with `--gossip-mode push`, so name it.
        let sameProtocol = withDefaultPresetIfImplied
        return try sameProtocol.removing(Self.repairSettings).adding(Self.pushArguments)
    }

    /// True if the node accepts these options, and then runs one of the two tested repairs.
    private var hasTestedRepair: Bool {
        guard let scenario = try? scenario() else { return false }
        // A failure detector can defeat the repair: a node does not push to peers that it has
        // declared dead.
        if scenario.detectsFailures { return false }

        // The push needs peers from the whole cluster. Between neighbours alone, it may take too
        // many rounds.
        let chosen = scenario.broadcastProtocol
        if chosen.antiEntropy == Self.testedPush { return !chosen.gossipsWithNeighbors }

        let defaultNode = NamedScenario.defaultNode.scenario.broadcastProtocol
        let batchInterval = chosen.batching.interval ?? .zero
        let spreadsLikeDefaultNode = chosen.rule == defaultNode.rule
        return spreadsLikeDefaultNode && chosen.antiEntropy == defaultNode.antiEntropy
            && batchInterval <= Self.longestTestedBatchInterval
    }

    /// The last resort: the default node, without any of the user's options but seed and folder.
    private var plainDefaultNode: NodeOptions {
        let seed = given.text(of: "seed").map { ["--seed", $0] } ?? []
        let standard = NodeOptions(dataFolder: dataFolder)
        return (try? standard.adding(seed)) ?? standard
    }

    // MARK: Correcting refused options

    /// Returns the options to suggest when the node has `refused` some settings. Tries these in
    /// order, each with a tested repair:
    ///
    /// 1. The user's own design. `--topology heap --gossip-interval 2s` is refused for its lack of
    ///    anti-entropy, and becomes the heap with the tested push, which has its own interval.
    /// 2. Each built-in protocol in turn, unless the user has named a protocol.
    /// 3. The options without the `refused` settings.
    ///
    /// Steps 1 and 2 try each design as it is, and then with batches of 50 ms, because some
    /// settings, such as `--send-empty-batches`, need batches.
    func correction(for refused: [GivenSetting]) -> NodeOptions? {
        let otherProtocols = namesProtocol ? [] : BareWord.protocolNames
        let designs = [self] + otherProtocols.compactMap { try? adding(["--protocol", $0]) }

        for design in designs {
            let withBatches = try? design.adding(["--batch-interval", "50ms"])
            let candidates = [design, withBatches].compactMap { $0?.withTestedRepair }
            if let options = candidates.first(where: { $0.drawsNoComplaint(about: refused) }) {
                return options
            }
        }
        return removing(refused.map(\.name)).faultTolerantAlternative
    }

    /// Returns true if these options cause no error, and no warning that the node ignores one of
    /// `settings`. Each of `settings` is then either in use or no longer among the options.
    private func drawsNoComplaint(about settings: [GivenSetting]) -> Bool {
        guard let scenario = try? scenario() else { return false }
        let typedWords = settings.flatMap(\.arguments)
        return !ignoredOptions(in: scenario).contains { typedWords.contains($0.option) }
    }
}
