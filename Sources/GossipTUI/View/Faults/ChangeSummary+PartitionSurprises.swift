import Drawing
import Engine
import Text

/// The sentences for a partition whose bars would surprise the user.
///
/// The bars show how many nodes have one value: on the `originSide` of the cut, where the value
/// began, and on the `farSide`, which has all other nodes. The user expects the value to reach all
/// nodes on the origin's side, and none on the far side.
///
/// Each `[String]` is one sentence in several lengths, longest first.
extension ChangeSummary {
    /// Returns the sentence that explains unexpected bars; nil if there is nothing to explain.
    static func explainSurprise(
        in spread: ValueSpread, on sides: PartitionSides, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        let isOneWayCut = snapshot.openDirectionOfCut != nil
        guard !isOneWayCut else { return nil }

        // A node counts as reached if it has the value, or if a message is bringing it.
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

    /// Returns the sentence on how a `value` from before the cut has reached the `farSide`.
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
