import Engine
import Formats

/// The command lines that the node suggests in its errors and warnings, after "Try:".
///
/// The simulator's errors advise adding a single option, such as `--protocol plumtree`. A real node
/// that followed such advice could still lose values in a partition. So each suggestion here is a
/// whole command with a *tested repair*. That is anti-entropy (a periodic exchange of values) which
/// tests have shown to deliver all missed values before the reads that end a Maelstrom test.
///
/// There are two tested repairs:
///
/// - The default node (the preset `default-node`), with a batch interval of at most a second.
/// - The tested push: every second, each node sends all its values to four random peers. These
///   pushes alone reach every node in time, so they can be added to the user's *design*, which is
///   the preset, protocol or topology that the user has named.
///
/// Options without a design run either the default node or a *flood*, in which each node forwards
/// values to its neighbours. For example, `--batch-interval 200ms` alone runs a flood.
/// `--gossip-interval 2s` alone runs the default node, because a plain flood has no gossip.
///
/// An option is *refused* if the chosen protocol has no use for it, which is an error. It is
/// *ignored* if the node accepts it but warns that it has no effect.
extension NodeOptions {
    /// The names of the settings of anti-entropy.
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
    /// possible, and otherwise the default node. Nil for a protocol file (a protocol written in
    /// Python), which we have not tested.
    var faultTolerantAlternative: NodeOptions? {
        if namesProtocolFile { return nil }
        return withTestedRepair ?? plainDefaultNode
    }

    /// The same design with a tested repair; nil if it cannot have one.
    ///
    /// It first tries to do without the push, and otherwise adds the push:
    ///
    ///     typed                    suggested
    ///     --batch-interval 200ms   default-node --batch-interval 200ms
    ///     --batch-interval 2s      a flood with these batches, plus the tested push
    ///     --topology heap          a flood on the heap, plus the tested push
    private var withTestedRepair: NodeOptions? {
        // These options may be the subject of an error, so look past any that are refused.
        guard let scenario = try? scenario(skipsRefused: true) else { return nil }

        // A topology that has no effect would only cause a warning, so the suggestion drops it.
        // `--gossip-peers neighbors` could give it an effect, but that is not a tested repair.
        let isTopologyUnused = scenario.unusedTopologyRemark != nil
        if namesTopology, isTopologyUnused {
            return removing(["topology"]).withTestedRepair
        }

        return withRepairButNoAddedPush ?? withAddedPush
    }

    /// The first attempt: a tested repair without adding the push; nil if there is none. Options
    /// that name no design are tried on the default node.
    private var withRepairButNoAddedPush: NodeOptions? {
        // `hasSpreadingOrRepairOption` is true if an option is about spreading or repair. Such options may run
        // a flood now, but without a design, the user has not asked for one. So this attempt is
        // free to switch to the default node: `withDefaultPreset` adds that preset unconditionally.
        let leavesDesignOpen = hasSpreadingOrRepairOption && !namesPresetProtocolOrTopology
        let options = leavesDesignOpen ? withDefaultPreset : self
        return options.hasTestedRepair ? options : nil
    }

    /// The second attempt: the protocol that these options run now, plus the tested push; nil if
    /// the node refuses that, or if it does not count as a tested repair.
    private var withAddedPush: NodeOptions? {
        guard let pushing = try? withPush(), pushing.hasTestedRepair else { return nil }
        return pushing
    }

    /// Returns these options with the tested push in place of their own anti-entropy.
    ///
    /// Unlike the first attempt, this keeps the protocol that runs now. Without a design,
    /// `--gossip-mode push` would turn the default node into a flood. So `withDefaultPresetIfImplied` adds
    /// the name `default-node` if the options run that node without naming it. A flood stays a
    /// flood.
    private func withPush() throws -> NodeOptions {
        try withDefaultPresetIfImplied.removing(Self.repairSettings).adding(Self.pushArguments)
    }

    /// True if the node accepts these options, and then runs one of the two tested repairs.
    private var hasTestedRepair: Bool {
        guard let scenario = try? scenario() else { return false }
        // A failure detector can defeat the repair: a node does not push to peers that it has
        // declared dead.
        if scenario.detectsFailures { return false }

        // The push was tested with peers from the whole cluster, not only from the neighbours.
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

    /// Returns the options to suggest when the chosen protocol has no use for the `refused`
    /// settings.
    ///
    /// The aim is a command with a tested repair in which the `refused` settings cause no
    /// complaint. The first of these that achieves it is suggested:
    ///
    /// 1. The user's own design.
    /// 2. Each built-in protocol in turn, unless the user has named a protocol.
    /// 3. The options without the `refused` settings.
    ///
    /// Step 1 can succeed because the tested push replaces the user's settings of anti-entropy. For
    /// example, the heap refuses `--gossip-interval 2s`, as it has no gossip. The suggestion is the
    /// heap with the tested push, whose interval is 1 s.
    func correction(for refused: [GivenSetting]) -> NodeOptions? {
        let otherProtocols = namesProtocol ? [] : BareWord.protocolNames
        let designs = [self] + otherProtocols.compactMap { try? adding(["--protocol", $0]) }

        for design in designs {
            // Some settings, such as `--send-empty-batches`, need batches. So each design is tried
            // as it is, and then with a batch interval.
            let candidates = [design, try? design.adding(["--batch-interval", "50ms"])]
            let working = candidates.compactMap { $0?.withTestedRepair }
            if let options = working.first(where: { $0.runsWithoutIgnoring(refused) }) {
                return options
            }
        }
        return removing(refused.map(\.name)).faultTolerantAlternative
    }

    /// Returns true if the node accepts these options, and warns about none of `settings` as
    /// ignored. A setting that these options no longer have causes no such warning.
    private func runsWithoutIgnoring(_ settings: [GivenSetting]) -> Bool {
        guard let scenario = try? scenario() else { return false }
        // `arguments` spells a setting as on the command line: `--latency`, `100ms`. Only the name
        // can match an ignored `option`, so the value among the words does no harm.
        let words = settings.flatMap(\.arguments)
        return !ignoredOptions(in: scenario).contains { words.contains($0.option) }
    }
}
