import Drawing
import Engine
import Formats
import Text

/// The answer to a partition that lasts, with one value at a time. The bars show how many nodes on
/// each side of the cut have the value that the map follows, so the first sentence is free to say
/// what the cut does.
extension ChangeSummary {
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

        let cutTime = faults.episode.changedAt
        let surprise = Self.explainSurprise(in: spread, on: sides, cutAt: cutTime, of: shown)
        if let surprise { reasonWordings = surprise }
    }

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

    // MARK: Surprising bars

    /// Returns the sentence that explains unexpected bars; nil if there is nothing to explain. The
    /// user expects the value to reach all nodes on the origin's side, and none on the far side.
    private static func explainSurprise(
        in spread: ValueSpread, on sides: PartitionSides, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        let isOneWayCut = snapshot.openDirectionOfCut != nil
        guard !isOneWayCut else { return nil }

        let progress = snapshot.valueStates.incomplete.first { $0.value == spread.value }
        let reached = spread.holders.union(progress?.receiversOfMessagesInFlight ?? NodeSet())

        // First surprise: a value that began no later than the cut has got across.
        let hasReachedFarSide = !sides.farSide.nodes.intersection(reached).isEmpty
        if spread.acceptedAt <= cutTime, hasReachedFarSide {
            return explainCrossing(of: spread.value, to: sides.farSide, cutAt: cutTime, of: shown)
        }

        // Second surprise: a flood has missed nodes on the origin's side, because of the cut.
        // A value is *stranded* once the protocol's ordinary dissemination has missed some node.
        let isStranded = progress?.state.isStranded ?? false
        let hasFloodFailed = isStranded && snapshot.scenario.broadcastProtocol.rule.floods
        let isCutTheOnlyFault = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        let isCutToBlame = isCutTheOnlyFault && spread.acceptedAt >= cutTime
        guard hasFloodFailed, isCutToBlame else { return nil }
        return explainMisses(of: spread, on: sides.originSide, of: shown)
    }

    private static func explainCrossing(
        of value: ValueID, to farSide: PartitionSides.Side, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String] {
        let underWay = [
            "The cut drops new messages, but a message already under way still arrives.",
            "A message already under way still arrives.",
        ]
        let olderThanCut = [
            "Value \(value) was broadcast before the cut, so it got across.",
            "Value \(value) is older than the cut.",
        ]

        guard let arrivals = shown.mainArrivals?.arrivals else { return olderThanCut }
        let hadCrossedBeforeCut = arrivals.contains {
            $0.at <= cutTime && farSide.nodes.contains($0.node)
        }
        return hadCrossedBeforeCut ? olderThanCut : underWay
    }

    /// Returns the sentence on the nodes of the `originSide` that a flood has missed; nil if it has
    /// missed none.
    private static func explainMisses(
        of spread: ValueSpread, on originSide: PartitionSides.Side, of shown: ShownValue
    ) -> [String]? {
        let missedCount =
            originSide.nodes.count - originSide.nodes.intersection(spread.holders).count
        guard missedCount > 0 else { return nil }

        // "Also": besides the far side. "Still": although a repair has reached some missed node.
        let isPartlyRepaired = shown.mainArrivalMap?.hasRepairedLateNode ?? false
        let misses = isPartlyRepaired ? "still misses" : "also misses"
        let fact = "The flood \(misses) \(missedCount.groupedWithNoun("node")) on the origin's side"
        return ["\(fact), because all paths there cross the cut.", "\(fact)."]
    }
}

// The arrays of `ShownValue` have an entry for the main cluster, and then one for each rival.
extension ShownValue {
    fileprivate var mainArrivals: ValueArrivals? { arrivalsByCluster[0] }
    fileprivate var mainArrivalMap: ArrivalMap? { arrivalMaps[0] }
}
