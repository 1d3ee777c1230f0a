import Drawing
import Engine

/// The parts of a run that the screen needs beside its snapshot. The panes have no access to the
/// simulator, so these parts are copied into a `RunDetails` for each frame. Several are fetched
/// only if their pane is visible.
///
/// They concern up to three values, which are often the same one: the `value`, the `finishedValue`
/// and the `explainedValue` of `ShownValue`.
extension ClusterRun {
    /// The simulated time for which the map marks a lost message.
    private static let lossMarkTime = TimeSpan.milliseconds(60)
    /// The number of latest losses that are searched for such marks.
    private static let maxLossCount = 100
    /// The time for which a rumour of a node's failure is still shown after all nodes agree on it.
    private static let rumorMemory = TimeSpan.seconds(4)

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
        if layout.hasFrame(for: .changeSummary),
            state.run.cluster.comparison?.change.kind == .batching
        {
            details.closeUp = LinkCloseUp(of: run, at: state.run.cluster.snapshot)
        }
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

    private func addShownValue(
        to details: inout RunDetails, for state: DashboardState, in layout: ScreenLayout
    ) {
        let shownValue = state.run.shownValue
        details.shownValueArrivals = shownValue.value.flatMap(arrivals)
        if layout.isVisible(.statistics) {
            details.arrivalsOfLastCompleteValue = shownValue.finishedValue.flatMap(arrivals)
        }
        if layout.isVisible(.path) { details.path = path(for: state.run) }
        details.nextValueTime = history.run.nextValueTime

        // If other clusters are on the screen, `DashboardState.updateState` appends their entries.
        details.arrivalsAcrossCut = [details.shownValueArrivals.flatMap(arrivalAcrossCut)]
    }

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

    private func addWholeCluster(to details: inout RunDetails, for state: DashboardState) {
        details.membership = history.run.membership
        details.heldRanges = history.run.heldRanges(limit: ValueSets.maxDepth)
        details.earlierRun = branches.replaced.map { replaced in
            EarlierRun(
                forkTime: replaced.forkTime, end: replaced.run.now, statistics: replaced.statistics,
                arrivals: state.run.shownValue.value.flatMap(replaced.run.arrivals))
        }
    }

    // MARK: The way of a value

    /// Returns when and from where each node has got `value`; nil if that is unknown.
    func arrivals(of value: ValueID) -> ValueArrivals? { history.run.arrivals(of: value) }

    /// Returns the path for the path pane: the hops by which a value has reached a node.
    ///
    /// Normally that is the path of the explained value to the last node that it has reached. If
    /// the user has chosen a node, a path to that node is preferred.
    private func path(for state: RunState) -> ValuePath? {
        /// Returns the path of `value` to `node`, or to its last node if `node` is nil.
        func path(of value: ValueID?, to node: NodeID?) -> ValuePath? {
            value.flatMap { ValuePath(of: $0, to: node, in: history.run) }
        }

        let shownValue = state.shownValue
        let explainedValue = shownValue.explainedValue
        let hasChosenNode = state.views.spread.followsSelection
        if hasChosenNode {
            let node = state.selection.node
            if let shownPath = path(of: shownValue.value, to: node) { return shownPath }
            if let explainedPath = path(of: explainedValue, to: node) { return explainedPath }
        }
        return path(of: explainedValue, to: nil)
    }

    /// Returns the arrival with which a value got across a cut after it had healed; nil if there is
    /// none.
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

    var timeline: Timeline {
        // The broadcast with which the run opens, at time 0, gets no mark.
        let broadcasts = history.entries.filter {
            $0.command.isBroadcast && $0.moment.instant > .zero
        }
        return Timeline(
            end: history.end.instant, isLive: history.isLive, marks: history.markedEvents,
            broadcasts: broadcasts.map(\.moment.instant), mistakes: nodes?.mistakeTimes ?? [],
            firstBatching: initialScenario.broadcastProtocol.batching)
    }

    // MARK: The log

    // The log has the run's numbered events, and the lines that a protocol file has printed between
    // them. Scrolling freezes it, as `LogBrowser` describes.

    /// The number of lines that stay visible, however far the log is scrolled.
    private static let minLogLines = 10

    private func addLog(to details: inout RunDetails, for state: DashboardState) {
        let log = state.run.views.log

        // Fetch the events that are scrolled away too, and then cut them off.
        let entries = history.run.journal.latest(
            state.rows + log.offset, of: log.filter.kinds,
            about: log.filter.node, before: log.end ?? .max)
        let hiddenCount = Self.hiddenLineCount(of: entries.count, scrolledBy: log.offset)
        details.entries = Array(entries.prefix(entries.count - hiddenCount))

        // A mistake in a protocol file ends the run, but the log must not call that a finish.
        if protocolFailure != nil { details.entries.removeAll { $0.event == .entered(.finished) } }

        for entry in details.entries {
            details.answers[entry.number] = nodes?.recording.keyedAnswer(atEvent: entry.number)
            details.messages[entry.number] = nodes?.recording.shortDescription(
                atEvent: entry.number)
        }
    }

    /// Returns the lines that a protocol file has printed, and that belong among the log's
    /// `entries`.
    func printedEntries(
        among entries: [NumberedEvent], for state: DashboardState
    ) -> [ProtocolFileStatus.PrintedEntry] {
        let log = state.run.views.log
        guard protocolFile != nil, log.filter.showsPrinted, ScreenLayout(state).isVisible(.log)
        else { return [] }

        var lines = history.run.printedLines.filter {
            log.filter.node == nil || $0.line.node == log.filter.node
        }

        // A frozen log leaves out what was printed after its last visible event.
        if let end = log.end {
            let lastNumber = entries.last?.number ?? end
            lines.removeAll { $0.number > lastNumber }
        }

        // Without any events, the log's offset scrolls the printed lines instead.
        let hiddenCount =
            entries.isEmpty ? Self.hiddenLineCount(of: lines.count, scrolledBy: log.offset) : 0
        return lines.dropLast(hiddenCount).suffix(state.rows)
            .map { ProtocolFileStatus.PrintedEntry(number: $0.number, line: $0.line) }
    }

    private static func hiddenLineCount(of lineCount: Int, scrolledBy offset: Int) -> Int {
        min(offset, max(0, lineCount - minLogLines))
    }
}
