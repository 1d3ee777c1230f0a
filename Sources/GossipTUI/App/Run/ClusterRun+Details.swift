import Engine

/// The parts of a run that the screen needs beside its snapshot.
extension ClusterRun {
    /// Messages that the network lost within the last 60 ms.
    private var losses: [Message] {
        history.run.journal.lostMessages(after: now + .milliseconds(-60), among: 100)
    }

    /// Returns the path of a value; nil if it is unknown.
    func arrivals(of value: ValueID) -> ValueArrivals? { history.run.arrivals(of: value) }

    /// Returns the details for the panes on the screen and the selection.
    func details(for state: DashboardState) -> RunDetails {
        let run = history.run
        var details = RunDetails()
        details.eventCount = run.journal.eventCount
        let node = state.run.selection.node
        let layout = ScreenLayout(state)

        if layout.includes(.log) {
            let log = state.run.views.log
            let entries = run.journal.latest(
                state.rows + log.offset, of: log.filter.kinds,
                about: log.filter.node, before: log.end ?? .max)
            // However far the log is scrolled, its oldest events stay visible.
            details.entries = Array(
                entries.prefix(max(entries.count - log.offset, min(entries.count, 10))))
            if failure != nil { details.entries.removeAll { $0.event == .entered(.finished) } }
            for entry in details.entries {
                details.answers[entry.number] = nodes?.recording.keyedAnswer(atEvent: entry.number)
                details.messages[entry.number] = nodes?.recording.words(atEvent: entry.number)
            }
        }

        details.losses = losses
        details.messageWindow = run.messageWindow(for: state)
        if layout.includes(.load) { details.loads = run.loads }
        details.failureRumor = run.failureRumor(about: node, memory: .seconds(4))
        if layout.includes(.node) { details.memberView = run.memberView(of: node) }
        if layout.includes(.uplink), state.run.cluster.hasUplinks {
            details.uplink = run.uplink(of: node)
        }
        details.nodeReport = run.report(of: node)
        details.arrivals = state.run.selection.value.flatMap(run.arrivals)
        if layout.includes(.statistics) {
            details.finishedArrivals = state.run.shownValue.finishedValue.flatMap(run.arrivals)
        }
        if layout.includes(.path) { details.path = path(for: state.run) }
        details.nextValueTime = run.nextValueTime

        let period = run.currentPeriod
        details.usualLatency = period.timely.propagation.quantile(0.5) ?? .zero
        if period.propagation.count == 0 {
            details.firstValues = ComparedValues(
                .all, of: period, in: run, state.run.cluster.snapshot)
        }

        details.crossings = [details.arrivals.flatMap(crossing)]
        details.membership = run.membership
        details.heldRanges = run.heldRanges(limit: ValuesBrowser.maxDepth)
        details.earlierRun = branches.replaced.map { previous, statistics, fork in
            EarlierRun(
                fork: fork, end: previous.now, statistics: statistics,
                arrivals: state.run.selection.value.flatMap(previous.arrivals))
        }
        return details
    }

    /// Returns the path of the shown value to the node that the user has chosen, if it has got
    /// there, or else a path of the explained value.
    private func path(for run: RunState) -> ValuePath? {
        func path(of value: ValueID?, to node: NodeID?) -> ValuePath? {
            value.flatMap { ValuePath(of: $0, to: node, in: history.run) }
        }
        let value = run.shownValue.explainedValue
        let node = run.selection.node
        guard run.views.spread.followsSelection else { return path(of: value, to: nil) }
        return path(of: run.selection.value, to: node) ?? path(of: value, to: node)
            ?? path(of: value, to: nil)
    }

    /// Returns the printed lines that belong among the log's `entries`.
    func printedEntries(
        among entries: [NumberedEvent], for state: DashboardState
    ) -> [ProtocolFileStatus.PrintedEntry] {
        let log = state.run.views.log
        guard protocolFile != nil, log.filter.showsPrinted, ScreenLayout(state).includes(.log)
        else { return [] }
        let end = log.end.map { entries.last?.number ?? $0 } ?? .max
        let lines = history.run.printedLines.filter {
            $0.number <= end && $0.line.node == log.filter.node ?? $0.line.node
        }
        let offset = entries.isEmpty ? min(log.offset, max(0, lines.count - 10)) : 0
        return lines.dropLast(offset).suffix(state.rows)
            .map { ProtocolFileStatus.PrintedEntry(number: $0.number, line: $0.line) }
    }

    /// Returns the first late arrival across the latest cut that has ended while the value spread;
    /// nil if there is none.
    func crossing(in path: ValueArrivals) -> ValueArrivals.Arrival? {
        let end = path.arrivals[path.arrivals.count - 1].at
        guard let cut = history.run.faultLog.cuts.last(where: { $0.period.end <= end }),
            cut.period.end > path.acceptedAt
        else { return nil }
        return path.arrivals.first {
            $0.at >= cut.period.end && path.lateNodes.contains($0.node)
                && cut.links.contains(from: $0.source ?? $0.node, to: $0.node)
        }
    }

    var timeline: Timeline {
        Timeline(
            end: history.end.instant, isLive: history.isLive, marks: history.markedEvents,
            // The broadcast at time 0 is not the user's.
            broadcasts: history.entries.filter { entry in
                guard case .broadcast = entry.liveCommand else { return false }
                return entry.moment.instant > .zero
            }.map(\.moment.instant), mistakes: nodes?.mistakeTimes ?? [],
            firstBatching: history.run.scenario.broadcastProtocol.batching)
    }
}
