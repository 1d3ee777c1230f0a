import Drawing
import Engine
import Formats
import Text

/// The summary of a partition that still lasts. The bars show how many nodes on each side of the
/// cut have the value that the map follows. The first sentence says what the cut does, and the
/// second what will become of the missing values. `ChangeSummary+Healing.swift` has the sequel.
extension ChangeSummary {
    /// Shows how far the value on the map has got on each side.
    mutating func explainPartition(
        _ comparison: Comparison, of shown: ShownValue, map: Rect?,
        in context: ActionContext
    ) {
        let snapshot = shown.cluster.snapshot
        guard let changed = comparison.sides?.changed else { return }
        let duration = snapshot.now - changed.period.start
        let state = snapshot.isPartitioned ? "partitioned" : "cut one way"
        titles = ["\(state) for \(duration.inSeconds.withOneDecimal) s"]

        // The value is the one that the user has just asked for, or has selected, or the newest.
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reason = Self.effectOfCut(between: sides, in: snapshot)

        let areValuesHeldUp =
            changed.backlog.isDisturbed
            || snapshot.valueStates.incomplete.contains(where: \.state.isStranded)
        if areValuesHeldUp { consequence = Self.remedy(in: context) }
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

        // If the bars do not simply follow the cut, the first sentence explains them instead.
        let start = comparison.change.id.start
        if let exception = Self.exception(for: spread, on: sides, cutAt: start, of: shown) {
            reason = exception
        }
    }

    /// Returns the sentence on which messages the cut drops.
    private static func effectOfCut(between sides: PartitionSides, in snapshot: ClusterSnapshot)
        -> [String]
    {
        if let open = snapshot.openDirection {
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

    /// Returns the reason why the value is not simply on the side of its origin; nil if it is.
    private static func exception(
        for spread: ValueSpread, on sides: PartitionSides, cutAt start: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        guard snapshot.openDirection == nil else { return nil }
        let entry = snapshot.valueStates.incomplete.first { $0.value == spread.value }
        let reached = spread.holders.union(entry?.receivers ?? NodeSet())

        // 1. The value is no younger than the cut, and has reached the far side.
        if spread.acceptedAt <= start, !sides.far.nodes.intersection(reached).isEmpty {
            let crossedBeforeCut = shown.arrivals[0]?.arrivals.contains {
                $0.at <= start && sides.far.nodes.contains($0.node)
            }
            // If its path is unknown, the more general sentence is used.
            let crossedInFlight = crossedBeforeCut == false
            return crossedInFlight
                ? [
                    "The cut drops new messages, but a message already under way still arrives.",
                    "A message already under way still arrives.",
                ]
                : [
                    "Value \(spread.value) was broadcast before the cut, so it got across.",
                    "Value \(spread.value) is older than the cut.",
                ]
        }

        // 2. A flood has missed nodes on the origin's own side, and only the cut can be to blame.
        let missedCount =
            sides.home.nodes.count - sides.home.nodes.intersection(spread.holders).count
        let isCutTheOnlyFault = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        guard missedCount > 0, entry?.state.isStranded == true, isCutTheOnlyFault,
            spread.acceptedAt >= start, snapshot.scenario.broadcastProtocol.rule.floods
        else { return nil }

        // After a repair, the flood may have missed more nodes than those that are left.
        let isPartlyRepaired = shown.arrivalMaps[0]?.isRepaired == true
        let misses = isPartlyRepaired ? "still misses" : "also misses"
        let fact = "The flood \(misses) \(missedCount.grouped("node")) on the origin's side"
        return ["\(fact), because all paths there cross the cut.", "\(fact)."]
    }

    /// Returns what will become of the missing values after the healing.
    private static func remedy(in context: ActionContext) -> [String] {
        let broadcastProtocol = context.cluster.snapshot.scenario.broadcastProtocol
        guard let survives = broadcastProtocol.survivesPartitions else { return [] }
        guard survives, let repair = broadcastProtocol.repair else {
            return gossipAdvice(in: context)
        }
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
