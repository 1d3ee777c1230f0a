import Drawing
import Engine
import Formats
import Text

/// The summary of a partition that still lasts. The bars show how many nodes on each side of the
/// cut have the value that the map follows. The first sentence says what the cut does, and the
/// second what will become of the missing values. Each `[String]` is one text in several lengths,
/// longest first. `ChangeSummary+Healing.swift` takes over once the cut has healed.
extension ChangeSummary {
    /// Shows how far the value on the map has got on each side.
    mutating func explainPartition(
        _ comparison: Comparison, of shown: ShownValue, map: Rect?,
        in context: ActionContext
    ) {
        let snapshot = shown.cluster.snapshot
        guard let sinceCut = comparison.sides?.changed else { return }
        let duration = snapshot.now - sinceCut.period.start
        let state = snapshot.isPartitioned ? "partitioned" : "cut one way"
        titles = ["\(state) for \(duration.inSeconds.withOneDecimal) s"]

        // The bars are about the value that the user has just requested, or else the value on the
        // map, or else the newest value. If there is none, any node can stand in for the origin.
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reason = Self.effectOfCut(between: sides, in: snapshot)

        let areValuesHeldUp =
            sinceCut.backlog.isDisturbed
            || snapshot.valueStates.incomplete.contains(where: \.state.isStranded)
        if areValuesHeldUp { consequence = Self.remedy(in: context) }

        // Each bar is the share of a side's live nodes that have the value.
        guard let spread else { return }
        headings = ["nodes that have value \(spread.value)"]
        result = (spread.holderCount.grouped, "of \(snapshot.liveCount.grouped) nodes")
        fullLength = 1
        bars = sides.inReadingOrder.map { side in
            let count = side.nodes.intersection(spread.holders).count
            return Bar(
                label: side.name, length: Double(count) / Double(max(1, side.nodes.count)),
                number: count.grouped, unit: "of \(side.nodes.count.grouped)")
        }

        // If the bars would surprise the user, the first sentence explains them instead of the cut.
        let cutTime = comparison.change.id.start
        if let surprise = Self.explainSurprise(in: spread, on: sides, cutAt: cutTime, of: shown) {
            reason = surprise
        }
    }

    /// Returns the sentence that says which messages the cut drops.
    private static func effectOfCut(between sides: PartitionSides, in snapshot: ClusterSnapshot)
        -> [String]
    {
        if let open = snapshot.openDirection {
            // A one-way cut drops the messages that go against its open direction.
            let direction = "from \(sides.both[open.to].name) to \(sides.both[open.from].name)"
            return ["The cut drops messages only \(direction).", "Cut only \(direction)."]
        }

        let parts = sides.count == 2 ? "the sides" : "\(sides.count.grouped) sides"
        let drops = "The cut drops messages"
        guard snapshot.scenario.broadcastProtocol.rule.floods else {
            return ["\(drops) between \(parts).", "\(drops)."]
        }
        return [
            "\(drops) between \(parts), and a flood never resends them.",
            "\(drops), and a flood never resends them.", "\(drops).",
        ]
    }

    /// Returns the sentence that explains unexpected bars; nil if there is nothing to explain.
    ///
    /// The user expects a value to reach all nodes on the side of its origin, `sides.home`, and no
    /// node on the `far` side. That does not hold for a one-way cut, which gets no such sentence.
    private static func explainSurprise(
        in spread: ValueSpread, on sides: PartitionSides, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        let isOneWayCut = snapshot.openDirection != nil
        guard !isOneWayCut else { return nil }

        // The arrays of `shown` have an entry for each cluster of a race; `snapshot` is the first.
        let firstCluster = 0

        // A node counts as reached if it has the value, or if a message is bringing it.
        let progress = snapshot.valueStates.incomplete.first { $0.value == spread.value }
        let reached = spread.holders.union(progress?.receivers ?? NodeSet())

        // 1. The value has reached the far side, because it did not start after the cut.
        let hasReachedFarSide = !sides.far.nodes.intersection(reached).isEmpty
        if spread.acceptedAt <= cutTime, hasReachedFarSide {
            if let path = shown.arrivals[firstCluster] {
                let hadCrossedBeforeCut = path.arrivals.contains {
                    $0.at <= cutTime && sides.far.nodes.contains($0.node)
                }
                if !hadCrossedBeforeCut {
                    return [
                        "The cut drops new messages, but a message already under way still arrives.",
                        "A message already under way still arrives.",
                    ]
                }
            }
            return [
                "Value \(spread.value) was broadcast before the cut, so it got across.",
                "Value \(spread.value) is older than the cut.",
            ]
        }

        // 2. A flood has missed nodes on the origin's own side, and only the cut can be to blame.
        let missedCount =
            sides.home.nodes.count - sides.home.nodes.intersection(spread.holders).count
        let isCutTheOnlyFault = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        let hasFloodFailed = progress?.state.isStranded ?? false
        guard missedCount > 0, hasFloodFailed, isCutTheOnlyFault,
            spread.acceptedAt >= cutTime, snapshot.scenario.broadcastProtocol.rule.floods
        else { return nil }

        // If a repair has already brought the value to some of the missed nodes, `missedCount` is
        // only the rest, so the sentence says "still".
        let isPartlyRepaired = shown.arrivalMaps[firstCluster]?.isRepaired ?? false
        let misses = isPartlyRepaired ? "still misses" : "also misses"
        let fact = "The flood \(misses) \(missedCount.grouped("node")) on the origin's side"
        return ["\(fact), because all paths there cross the cut.", "\(fact)."]
    }

    /// Returns the sentence on what will become of the missing values after the healing; empty if
    /// that is not known for this protocol.
    private static func remedy(in context: ActionContext) -> [String] {
        let broadcastProtocol = context.cluster.snapshot.scenario.broadcastProtocol
        guard let survives = broadcastProtocol.survivesPartitions else { return [] }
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
        let command = context.typing("gossip-mode push")
        return [
            "Type \(command), so that gossip brings nodes the values that they missed.",
            "Fix it with \(command)",
        ]
    }
}
