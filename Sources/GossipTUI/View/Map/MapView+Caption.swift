import Drawing
import Engine

/// The line of text below the map, such as `Value 5, new at n14: 23 of 25 nodes have it.`
///
/// The caption is usually about the value in *focus*, whose spread the map shows. It leaves out a
/// time that a pane beside the map already shows.
extension MapView {
    /// Returns the caption of `pane`, by the first rule that applies:
    ///
    /// 1. The protocol's own caption.
    /// 2. Nothing in a lesson without values, whose chapter has its own words for the cluster.
    /// 3. The caption of a repair, unless a lesson's question is still open.
    /// 4. The progress of the value in focus.
    static func caption(of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout)
        -> StyledText
    {
        let traits = state.run.mode.traits
        let columns = (layout.frame(of: .cluster)?.inner.columns ?? 0) - 2
        // Without the pane of statistics, the caption must give the result itself.
        let givesResult = !layout.shows(.statistics)

        if layout.shows(.cluster),
            let own = pane.protocolCaption(within: columns, givesResult: givesResult)
        {
            return own
        }
        if traits.isNarrated, pane.snapshot.valueCount == 0 { return .empty }
        if !traits.withholdsAnswer, let repair = pane.repairCaption(within: columns) {
            return repair
        }
        return valueCaption(of: pane, state, in: layout, givesResult: givesResult).text(
            within: columns)
    }

    private static func valueCaption(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout, givesResult: Bool
    ) -> ClusterCaption {
        let snapshot = pane.snapshot
        let traits = state.run.mode.traits
        let value = pane.focus?.value
        let isFollowed = state.run.selection.followedValue != nil
        let isFinished = pane.focus.map { $0.holderCount >= snapshot.liveCount } ?? false

        // Beside a challenge's stable latencies, a true latency would seem to contradict them.
        let wouldContradict = !isFollowed && state.latencyMeasure == .stable
        let hasLatency =
            isFinished && !wouldContradict && !pathPaneShowsTime(of: value, state, in: layout)
        var caption = ClusterCaption(
            snapshot: snapshot, focus: pane.focus,
            latency: hasLatency ? timeToLastNode(in: pane) : nil,
            isRepaired: pane.arrivalMap?.isRepaired ?? false,
            hasTime: givesResult || (isFinished && !headline(of: state).isTime(of: value)))

        let lastArrival = pane.arrivals?.arrivals.last?.at ?? .distantFuture
        let precedesStatistics = lastArrival < snapshot.statistics.since
        let isBesideEmptyHistogram = snapshot.statistics.deliveries.count == 0
        caption.isFromEarlierSettings = (isFollowed || isBesideEmptyHistogram) && precedesStatistics
        caption.tellsFate = !traits.withholdsAnswer

        let isMoving = value.map { snapshot.valueStates.state(of: $0).isMoving } ?? false
        if !traits.isNarrated, !isMoving {
            caption.nextValueTime = state.run.cluster.details.nextValueTime
        }
        return caption
    }

    /// Returns true if the screen has a pane with the path of `value` to its last node.
    private static func pathPaneShowsTime(
        of value: ValueID?, _ state: DashboardState, in layout: ScreenLayout
    ) -> Bool {
        guard layout.shows(.path), let path = state.run.cluster.details.path else { return false }
        return path.value == value && !path.isChosen
    }

    /// Returns the time until the last arrival of the value in focus. Returns nil if that arrival
    /// is a node's recovery after a crash, whose time could exceed the histogram's maximum.
    private static func timeToLastNode(in pane: ClusterPane) -> TimeSpan? {
        guard let path = pane.arrivals else { return nil }
        let endsInFirstDelivery =
            pane.snapshot.deliveries(among: path).arrivals.last == path.arrivals.last
        return endsInFirstDelivery ? pane.snapshot.nominalDuration(of: path) : nil
    }
}
