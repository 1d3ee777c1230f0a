import Drawing
import Engine

/// The line of text below the map, such as `Value 5, new at n14: 23 of 25 nodes have it.`
///
/// The value in *focus* is the one whose spread the map shows. Its *latency* is the time that it
/// took to reach all live nodes. The dashboard also has a *histogram* of the latencies of many
/// values, and the caption avoids times that seem to contradict it.
///
/// Two traits of the dashboard's mode matter here. A lesson `isNarrated`: it has its own text below
/// the picture. While its question is open, it `withholdsAnswer`, and the caption must not say
/// whether the value will reach all nodes.
extension MapView {
    /// Returns the caption of `pane`, by the first rule that applies:
    ///
    /// 1. The protocol's own caption.
    /// 2. Nothing, in a lesson whose cluster has no values.
    /// 3. A sentence about a *repair*, a message that brings a node values that it has missed, if
    ///    the map shows one and no question is open.
    /// 4. The progress of the value in focus.
    static func caption(of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout)
        -> StyledText
    {
        let traits = state.run.mode.traits
        let marginColumns = 2
        let mapColumns = layout.frame(of: .cluster)?.insideBorder.columns ?? 0
        let columns = mapColumns - marginColumns
        // The pane of statistics shows the main result. Without that pane, the caption must give
        // it.
        let givesResult = !layout.hasFrame(for: .statistics)

        if layout.hasFrame(for: .cluster),
            let own = pane.protocolCaption(within: columns, givesResult: givesResult)
        {
            return own
        }
        if traits.isNarrated, pane.snapshot.valueCount == 0 { return .empty }
        if !traits.withholdsAnswer, let repair = pane.repairCaption(within: columns) {
            return repair
        }
        return valueCaption(of: pane, state, in: layout).text(within: columns)
    }

    /// Returns the caption about the progress of the value in focus.
    private static func valueCaption(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    ) -> ClusterCaption {
        let snapshot = pane.snapshot
        let traits = state.run.mode.traits
        var caption = ClusterCaption(
            snapshot: snapshot, focus: pane.focus,
            latency: statesLatency(of: pane, state, in: layout) ? timeToLastNode(in: pane) : nil,
            isRepaired: pane.arrivalMap?.hasRepairedLateNode ?? false)
        caption.isFromEarlierSettings = mentionsLastChange(in: pane, state)
        caption.explainsObstacle = !traits.withholdsAnswer

        // Outside a lesson, count down to the next value once this value has stopped moving.
        let isMoving = pane.focus.map { snapshot.valueStates.state(of: $0.value).isMoving } ?? false
        if !traits.isNarrated, !isMoving {
            caption.nextValueTime = state.run.cluster.details.nextValueTime
        }
        return caption
    }

    /// Returns true if the caption should state the latency of the value in focus.
    private static func statesLatency(
        of pane: ClusterPane, _ state: DashboardState, in layout: ScreenLayout
    ) -> Bool {
        guard let focus = pane.focus, focus.holderCount >= pane.snapshot.liveCount else {
            return false
        }

        // The histogram may show *stable* latencies: estimates from the clients' reads, which can
        // differ from the exact latency in the caption. The caption then does not volunteer its
        // figure. A user who has chosen a value has asked about that value, and still gets it.
        let isChosenByUser = state.run.selection.followedValue != nil
        if !isChosenByUser, state.latencyMeasure == .stable { return false }

        // The caption does not repeat a time that a pane shows.
        if pathPaneShowsTime(of: focus.value, state, in: layout) { return false }
        let isInHeadline =
            layout.hasFrame(for: .statistics) && headline(of: state).showsLatency(of: focus.value)
        return !isInHeadline
    }

    /// Returns true if the screen has a pane with the path of `value` to its last node.
    private static func pathPaneShowsTime(
        of value: ValueID, _ state: DashboardState, in layout: ScreenLayout
    ) -> Bool {
        guard layout.hasFrame(for: .path), let path = state.run.cluster.details.path else {
            return false
        }
        // If the user has chosen a node, the path leads there instead.
        let leadsToLastNode = !path.isChosen
        return path.value == value && leadsToLastNode
    }

    /// Returns the time until the last arrival of the value in focus; nil if that arrival is a
    /// repeat.
    ///
    /// A node that loses the value in a crash may get it again much later. The histogram ignores
    /// such repeats. The caption could then give a time above the histogram's maximum, and one of
    /// the two would look wrong.
    private static func timeToLastNode(in pane: ClusterPane) -> TimeSpan? {
        // The log has an entry for each time that a node got the value, oldest first.
        guard let log = pane.arrivals else { return nil }
        let logWithoutRepeats = pane.snapshot.firstArrivals(among: log)
        // The two logs end differently exactly if the last arrival is a repeat.
        guard logWithoutRepeats.arrivals.last == log.arrivals.last else { return nil }

        // The nominal time leaves out the jitter where it can: six hops of 100 ms show as 600 ms,
        // even if they took 603 ms.
        return pane.snapshot.nominalDuration(of: log)
    }

    /// Returns true if the caption should add "before the last change", so that a time from the old
    /// settings is not taken for a result of the new ones.
    private static func mentionsLastChange(in pane: ClusterPane, _ state: DashboardState) -> Bool {
        // The statistics begin again at each change of settings.
        let statistics = pane.snapshot.statistics
        let lastChange = statistics.since
        guard let lastArrival = pane.arrivals?.arrivals.last, lastArrival.at < lastChange
        else { return false }

        // A value that the user has chosen stays in focus, and so keeps the remark. Otherwise the
        // remark only bridges the wait for the first delivery under the new settings.
        let isChosenByUser = state.run.selection.followedValue != nil
        let hasNoDeliverySinceChange = statistics.deliveryLatencies.count == 0
        return isChosenByUser || hasNoDeliverySinceChange
    }
}
