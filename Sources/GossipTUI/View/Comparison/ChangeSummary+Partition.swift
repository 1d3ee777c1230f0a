import Drawing
import Engine
import Formats
import Text

/// The summary of a partition that still lasts. The bars show how many nodes on each side of the
/// cut have the value that the map follows. The first sentence (`reasonWordings`) says what
/// the cut does, and the second (`consequenceWordings`) what will become of the missing values.
/// Each `[String]` is one text in several lengths, longest first.
///
/// `PartitionSides` puts the nodes into two groups. If the partition has more than two sides, the
/// groups are the side of the value's origin, and all other nodes.
extension ChangeSummary {
    /// Shows how far a value has got on each side. `shown` has the cluster and the value on its
    /// map, and `map` is the map's frame on the screen.
    mutating func explainPartition(
        _ comparison: Comparison, of shown: ShownValue, map: Rect?,
        in context: ActionContext
    ) {
        let snapshot = shown.cluster.snapshot
        guard let valuesSinceCut = comparison.valuesSinceCut else { return }

        // These differ if the user has cut again without healing.
        let firstCutTime = valuesSinceCut.period.start
        let latestCutTime = comparison.change.time

        let duration = snapshot.now - firstCutTime
        let state = snapshot.isPartitioned ? "partitioned" : "cut one way"
        titles = ["\(state) for \(duration.inSeconds.withOneDecimal) s"]

        // The bars are about the value that the user has just requested, or else the value on the
        // map, or else the newest value. If there is none, any node can stand in for the origin.
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reasonWordings = Self.effectOfCut(between: sides, in: snapshot)

        if Self.needsRemedy(valuesSinceCut, in: snapshot) {
            consequenceWordings = Self.remedy(in: context)
        }

        guard let spread else { return }
        let name =
            shown.cluster.isNumberKnown(of: spread) ? "value \(spread.value)" : "the new value"
        headings = ["nodes that have \(name)"]
        addHolderBars(of: spread, on: sides, in: snapshot)

        // If the bars would surprise the user, the first sentence explains them instead of the cut.
        let surprise = Self.explainSurprise(in: spread, on: sides, cutAt: latestCutTime, of: shown)
        if let surprise { reasonWordings = surprise }
    }

    /// Adds a bar for each side: the share of its live nodes that have the value of `spread`.
    private mutating func addHolderBars(
        of spread: ValueSpread, on sides: PartitionSides, in snapshot: ClusterSnapshot
    ) {
        mainFigure = (spread.holderCount.grouped, "of \(snapshot.liveCount.grouped) nodes")
        fullBarLength = 1  // The lengths are shares, from 0 to 1.
        bars = sides.inReadingOrder.map { side in
            let count = side.nodes.intersection(spread.holders).count
            return Bar(
                label: side.name, length: Double(count) / Double(max(1, side.nodes.count)),
                number: count.grouped, unit: "of \(side.nodes.count.grouped)")
        }
    }

    /// Returns the sentence that says which messages the cut drops.
    private static func effectOfCut(between sides: PartitionSides, in snapshot: ClusterSnapshot)
        -> [String]
    {
        // A one-way cut has exactly two sides, 0 and 1, which are the indices of `sides.both`.
        if let open = snapshot.openDirectionOfCut {
            let blocked = (from: open.to, to: open.from)  // The reverse of the open direction.
            let sender = sides.both[blocked.from]
            let receiver = sides.both[blocked.to]
            let direction = "from \(sender.name) to \(receiver.name)"
            return ["The cut drops messages only \(direction).", "Cut only \(direction)."]
        }

        let parts = sides.sideCount == 2 ? "the sides" : "\(sides.sideCount.grouped) sides"
        let drops = "The cut drops messages"
        guard snapshot.scenario.broadcastProtocol.rule.floods else {
            return ["\(drops) between \(parts).", "\(drops)."]
        }
        return [
            "\(drops) between \(parts), and a flood never resends them.",
            "\(drops), and a flood never resends them.", "\(drops).",
        ]
    }

    // MARK: The remedy

    /// Returns true if a delivery of the values since the cut will be late or will never happen,
    /// or if any value is *stranded*: the protocol's ordinary dissemination has missed some node.
    private static func needsRemedy(_ valuesSinceCut: ComparedValues, in snapshot: ClusterSnapshot)
        -> Bool
    {
        valuesSinceCut.backlog.expectsLateOrMissing
            || snapshot.valueStates.incomplete.contains(where: \.state.isStranded)
    }

    /// Returns the sentence on what will become of the missing values after the healing; empty if
    /// that is not known for this protocol.
    private static func remedy(in context: ActionContext) -> [String] {
        let broadcastProtocol = context.cluster.snapshot.scenario.broadcastProtocol
        // This is unknown for a user's protocol file, which may repair losses in its own code.
        guard let survives = broadcastProtocol.survivesPartitions else { return [] }

        // A protocol may have a repair and still not survive, if that gives up on old values.
        guard survives, let repair = broadcastProtocol.repair else {
            return gossipAdvice(in: context)
        }

        // The screen calls anti-entropy "gossip". Any other repair goes by its own name.
        guard repair == .antiEntropy else {
            return [
                "After healing, \(repair.name) will bring each side what it has missed.",
                "After healing, the nodes will repair that.",
            ]
        }
        return [
            "After healing, gossip with random peers (anti-entropy) will repair the loss.",
            broadcastProtocol.rule.floods
                ? "A flood never retries; gossip resends after healing."
                : "After healing, gossip will repair that.",
        ]
    }

    /// Returns the advice to switch on gossip, for nodes that do not repair losses.
    static func gossipAdvice(in context: ActionContext) -> [String] {
        let command = context.typedCommand("gossip-mode push")
        return [
            "Type \(command), so that gossip brings nodes the values that they missed.",
            "Fix it with \(command)",
        ]
    }
}
