import Engine

/// The parts of a run that the screen needs beside its snapshot.
///
/// The panes draw from `DashboardState`, which has no access to the simulator. So for each frame,
/// `DashboardState.updateState` copies what they need into a `RunDetails`. Several parts are
/// fetched only if their pane is visible.
extension ClusterRun {
    /// The simulated time for which the map marks a lost message.
    private static let lossMarkTime = TimeSpan.milliseconds(60)
    /// The number of latest losses that are searched for such marks.
    private static let maxLossCount = 100
    /// The time for which a rumour of a node's failure is still shown after all nodes agree on it.
    private static let rumorMemory = TimeSpan.seconds(4)

    /// Returns the details for the panes on the screen and the selection.
    func details(for state: DashboardState) -> RunDetails {
        let layout = ScreenLayout(state)
        var details = RunDetails()
        addEvents(to: &details, for: state, in: layout)
        addSelectedNode(to: &details, for: state, in: layout)
        addShownValue(to: &details, for: state, in: layout)
        addLatencies(to: &details, for: state)
        addWholeCluster(to: &details, for: state)
        return details
    }

    // MARK: Groups of details

    private func addEvents(
        to details: inout RunDetails, for state: DashboardState, in layout: ScreenLayout
    ) {
        let run = history.run
        details.eventCount = run.journal.eventCount
        if layout.isVisible(.log) { addLog(to: &details, for: state) }
        details.losses = run.journal.lostMessages(
            after: now - Self.lossMarkTime, among: Self.maxLossCount)
        details.messageWindow = run.messageWindow(for: state)
        if layout.isVisible(.load) { details.loads = run.loads }
    }

    private func addSelectedNode(
        to details: inout RunDetails, for state: DashboardState, in layout: ScreenLayout
    ) {
        let run = history.run
        let node = state.run.selection.node
        details.failureRumor = run.failureRumor(about: node, memory: Self.rumorMemory)
        if layout.isVisible(.node) { details.memberView = run.memberView(of: node) }
        if layout.isVisible(.uplink), state.run.cluster.hasUplinks {
            details.uplink = run.uplink(of: node)
        }
        details.nodeReport = run.report(of: node)
    }

    /// Adds the progress of the value that the map shows, and the time of the next value.
    private func addShownValue(
        to details: inout RunDetails, for state: DashboardState, in layout: ScreenLayout
    ) {
        let valueOnMap = state.run.selection.value
        details.shownValueArrivals = valueOnMap.flatMap(arrivals)
        if layout.isVisible(.statistics) {
            // The value on the map if it has reached every node, or else an earlier value.
            let lastCompleteValue = state.run.shownValue.finishedValue
            details.arrivalsOfLastCompleteValue = lastCompleteValue.flatMap(arrivals)
        }
        if layout.isVisible(.path) { details.path = path(for: state.run) }
        details.nextValueTime = history.run.nextValueTime

        // `arrivalsAcrossCut` has an entry for each cluster of a race. This is the first.
        details.arrivalsAcrossCut = [details.shownValueArrivals.flatMap(arrivalAcrossCut)]
    }

    /// Adds the latencies of the present *period*, the part of the run with the present settings.
    private func addLatencies(to details: inout RunDetails, for state: DashboardState) {
        // A value's `propagation` is its time to the last node. It is `timely` if it met no fault.
        let period = history.run.currentPeriod
        details.medianFaultFreeLatency = period.timely.propagation.quantile(0.5) ?? .zero

        // Until a value has reached every node, the screen shows the progress of the first values.
        let hasCompleteValue = period.propagation.count != 0
        if !hasCompleteValue {
            details.firstValues = ComparedValues(
                allIn: period, of: history.run, state.run.cluster.snapshot)
        }
    }

    /// Adds the state of all nodes, and the run that a change in the past has replaced.
    private func addWholeCluster(to details: inout RunDetails, for state: DashboardState) {
        details.membership = history.run.membership
        details.heldRanges = history.run.heldRanges(limit: ValuesBrowser.maxDepth)
        details.earlierRun = branches.replaced.map { replaced in
            EarlierRun(
                forkTime: replaced.forkTime, end: replaced.run.now, statistics: replaced.statistics,
                arrivals: state.run.selection.value.flatMap(replaced.run.arrivals))
        }
    }

    // MARK: The way of a value

    /// Returns when and from where each node has got `value`; nil if that is unknown.
    func arrivals(of value: ValueID) -> ValueArrivals? { history.run.arrivals(of: value) }

    /// Returns the path for the path pane: the hops by which a value has reached a node. It is the
    /// first of these that exists, where 1 and 2 apply only if the user has chosen a node:
    ///
    /// 1. The path of the value on the map to that node.
    /// 2. The path of the *explained* value, which the headline is about, to that node.
    /// 3. The path of the explained value to the last node that it has reached.
    private func path(for state: RunState) -> ValuePath? {
        func path(of value: ValueID?, to node: NodeID?) -> ValuePath? {
            value.flatMap { ValuePath(of: $0, to: node, in: history.run) }
        }

        let explained = state.shownValue.explainedValue
        if state.views.spread.followsSelection {
            let node = state.selection.node
            if let chosen = path(of: state.selection.value, to: node) { return chosen }
            if let chosen = path(of: explained, to: node) { return chosen }
        }
        return path(of: explained, to: nil)
    }

    /// Returns the arrival with which a value got across a *cut*, a set of blocked links, after it
    /// had healed; nil if there is none.
    func arrivalAcrossCut(in value: ValueArrivals) -> ValueArrivals.Arrival? {
        // Find the latest cut that healed while the value was spreading.
        guard let lastArrivalTime = value.arrivals.last?.at else { return nil }
        let cuts = history.run.faultLog.cuts
        guard let cut = cuts.last(where: { $0.period.end <= lastArrivalTime }),
            cut.period.end > value.acceptedAt
        else { return nil }

        // Find the first arrival since then that a fault has held up, and that used a cut link.
        return value.arrivals.first { arrival in
            // An arrival from a client has no source, and has used no link.
            guard let sender = arrival.source else { return false }
            return arrival.at >= cut.period.end && value.lateNodes.contains(arrival.node)
                && cut.links.contains(from: sender, to: arrival.node)
        }
    }

    // MARK: The timeline

    /// The length of the run and the events that are marked on its timeline.
    var timeline: Timeline {
        // The broadcast with which the run opens, at time 0, gets no mark.
        let broadcasts = history.entries.filter {
            $0.liveCommand.isBroadcast && $0.moment.instant > .zero
        }
        return Timeline(
            end: history.end.instant, isLive: history.isLive, marks: history.markedEvents,
            broadcasts: broadcasts.map(\.moment.instant), mistakes: nodes?.mistakeTimes ?? [],
            firstBatching: history.run.scenario.broadcastProtocol.batching)
    }
}
