import Engine

/// The parts of a run that the screen needs beside its snapshot.
///
/// The panes draw from `DashboardState`, which has no access to the simulator. So for each frame,
/// `DashboardState.updateState` copies what they need into a `RunDetails`. Several parts are
/// fetched only if their pane is visible.
extension ClusterRun {
    /// The number of lines that stay visible, however far the log is scrolled.
    private static let minLogLines = 10
    /// The simulated time for which the map marks a lost message.
    private static let lossMarkTime = TimeSpan.milliseconds(60)
    /// The number of latest losses that are searched for such marks.
    private static let maxLossCount = 100
    /// The time for which a rumour of a node's failure is still shown after all nodes agree on it.
    private static let rumorMemory = TimeSpan.seconds(4)

    /// The messages that the network has just lost.
    private var losses: [Message] {
        history.run.journal.lostMessages(after: now - Self.lossMarkTime, among: Self.maxLossCount)
    }

    /// Returns when and from where each node has got `value`; nil if that is unknown.
    func arrivals(of value: ValueID) -> ValueArrivals? { history.run.arrivals(of: value) }

    /// Returns the details for the panes on the screen and the selection.
    func details(for state: DashboardState) -> RunDetails {
        let run = history.run
        let node = state.run.selection.node
        let layout = ScreenLayout(state)
        var details = RunDetails()

        // Events and messages.
        details.eventCount = run.journal.eventCount
        if layout.includes(.log) { addLog(to: &details, for: state) }
        details.losses = losses
        details.messageWindow = run.messageWindow(for: state)
        if layout.includes(.load) { details.loads = run.loads }

        // The selected node.
        details.failureRumor = run.failureRumor(about: node, memory: Self.rumorMemory)
        if layout.includes(.node) { details.memberView = run.memberView(of: node) }
        if layout.includes(.uplink), state.run.cluster.hasUplinks {
            details.uplink = run.uplink(of: node)
        }
        details.nodeReport = run.report(of: node)

        // The value that is shown, and the next value.
        details.arrivals = state.run.selection.value.flatMap(run.arrivals)
        if layout.includes(.statistics) {
            details.finishedArrivals = state.run.shownValue.finishedValue.flatMap(run.arrivals)
        }
        if layout.includes(.path) { details.path = path(for: state.run) }
        details.nextValueTime = run.nextValueTime
        // `crossings` has an entry for each cluster of a race. This is the first.
        details.crossings = [details.arrivals.flatMap(crossing)]

        // The latencies of the present period, which is the part of the run with these settings.
        // `timely.propagation` has the times to the last node of the values that met no fault.
        let period = run.currentPeriod
        details.usualLatency = period.timely.propagation.quantile(0.5) ?? .zero
        let hasCompleteValue = period.propagation.count != 0
        if !hasCompleteValue {
            details.firstValues = ComparedValues(
                .all, of: period, in: run, state.run.cluster.snapshot)
        }

        // The whole cluster, and the run that a change in the past has replaced.
        details.membership = run.membership
        details.heldRanges = run.heldRanges(limit: ValuesBrowser.maxDepth)
        details.earlierRun = branches.replaced.map { replaced in
            EarlierRun(
                fork: replaced.fork, end: replaced.run.now, statistics: replaced.statistics,
                arrivals: state.run.selection.value.flatMap(replaced.run.arrivals))
        }
        return details
    }

    /// Adds the events that the log pane shows, with the answers and messages of real nodes.
    private func addLog(to details: inout RunDetails, for state: DashboardState) {
        let log = state.run.views.log

        // `log.offset` is the number of newest events that the user has scrolled away. Fetch them
        // too, and then cut them off, but never scroll the last few lines out of sight.
        let entries = history.run.journal.latest(
            state.rows + log.offset, of: log.filter.kinds,
            about: log.filter.node, before: log.end ?? .max)
        let visibleCount = max(entries.count - log.offset, min(entries.count, Self.minLogLines))
        details.entries = Array(entries.prefix(visibleCount))

        // A mistake in a protocol file ends the run, but the log must not call that a finish.
        if failure != nil { details.entries.removeAll { $0.event == .entered(.finished) } }

        for entry in details.entries {
            details.answers[entry.number] = nodes?.recording.keyedAnswer(atEvent: entry.number)
            details.messages[entry.number] = nodes?.recording.words(atEvent: entry.number)
        }
    }

    /// Returns the path for the path pane: the hops by which a value has reached a node. It is the
    /// first of these that exists, where 1 and 2 apply only if the user has chosen a node:
    ///
    /// 1. The path of the selected value to that node.
    /// 2. The path of the *explained* value, which the headline is about, to that node.
    /// 3. The path of the explained value to the last node that it has reached.
    private func path(for run: RunState) -> ValuePath? {
        func path(of value: ValueID?, to node: NodeID?) -> ValuePath? {
            value.flatMap { ValuePath(of: $0, to: node, in: history.run) }
        }

        let explained = run.shownValue.explainedValue
        if run.views.spread.followsSelection {
            let node = run.selection.node
            if let chosen = path(of: run.selection.value, to: node) { return chosen }
            if let chosen = path(of: explained, to: node) { return chosen }
        }
        return path(of: explained, to: nil)
    }

    /// Returns the lines that a protocol file has printed, and that belong among the log's
    /// `entries`.
    func printedEntries(
        among entries: [NumberedEvent], for state: DashboardState
    ) -> [ProtocolFileStatus.PrintedEntry] {
        let log = state.run.views.log
        guard protocolFile != nil, log.filter.showsPrinted, ScreenLayout(state).includes(.log)
        else { return [] }

        // Scrolling freezes the log at `log.end`. Then leave out what was printed after its last
        // visible event.
        var lastNumber = Int.max
        if let end = log.end { lastNumber = entries.last?.number ?? end }
        let lines = history.run.printedLines.filter { printed in
            let matchesNode = log.filter.node == nil || printed.line.node == log.filter.node
            return printed.number <= lastNumber && matchesNode
        }

        // Without any events, the log's offset scrolls the printed lines instead.
        let maxOffset = max(0, lines.count - Self.minLogLines)
        let offset = entries.isEmpty ? min(log.offset, maxOffset) : 0
        return lines.dropLast(offset).suffix(state.rows)
            .map { ProtocolFileStatus.PrintedEntry(number: $0.number, line: $0.line) }
    }

    /// Returns the arrival with which a value got across a healed cut; nil if there is none.
    func crossing(in path: ValueArrivals) -> ValueArrivals.Arrival? {
        // Find the latest cut that healed while the value was spreading.
        let lastArrivalTime = path.arrivals[path.arrivals.count - 1].at
        let cuts = history.run.faultLog.cuts
        guard let cut = cuts.last(where: { $0.period.end <= lastArrivalTime }),
            cut.period.end > path.acceptedAt
        else { return nil }

        // Find the first arrival since then that a fault has held up, and that used a cut link.
        return path.arrivals.first { arrival in
            // An arrival from a client has no source.
            let sender = arrival.source ?? arrival.node
            return arrival.at >= cut.period.end && path.lateNodes.contains(arrival.node)
                && cut.links.contains(from: sender, to: arrival.node)
        }
    }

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
