import Drawing
import Engine
import Formats
import Text

/// The answer to a partition that lasts, with one value at a time. The bars show how many nodes on
/// each side of the cut have the value that the map follows, so the first sentence is free to say
/// what the cut does.
///
/// `PartitionSides` puts the nodes into two groups. If the partition has more than two sides, the
/// groups are the side of the value's origin, and all other nodes.
extension ChangeSummary {
    /// Shows how far a value has got on each side. `shown` has the cluster and the value on its
    /// map, and `map` is the map's frame on the screen.
    mutating func explainPartition(
        _ faults: FaultProgress, of shown: ShownValue, map: Rect?, story: FaultStory
    ) {
        let snapshot = shown.cluster.snapshot

        // The bars are about the value that the user has just requested, or else the value on the
        // map, or else the newest value. If there is none, any node can stand in for the origin.
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reasonWordings = Self.effectOfCut(between: sides, in: snapshot)
        consequenceWordings = faults.missingCount > 0 ? story.repairAlone : []

        guard let spread else { return }
        let name =
            shown.cluster.isNumberKnown(of: spread) ? "value \(spread.value)" : "the new value"
        headings = ["nodes that have \(name)"]
        addHolderBars(of: spread, on: sides, in: snapshot)

        // If the bars would surprise the user, the first sentence explains them instead of the cut.
        let cutTime = faults.episode.changedAt
        let surprise = Self.explainSurprise(in: spread, on: sides, cutAt: cutTime, of: shown)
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
}
