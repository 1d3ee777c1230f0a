import Engine

/// Fetching the lines of the log pane: the run's numbered events, and the lines that a protocol
/// file (a protocol written in Python) has printed between them.
///
/// Scrolling freezes the log at the event number `log.end`, so that new events do not move it.
/// `log.offset` is the number of newest lines that the user has scrolled out of sight.
extension ClusterRun {
    /// The number of lines that stay visible, however far the log is scrolled.
    private static let minLogLines = 10

    /// Adds the events that the log pane shows.
    func addLog(to details: inout RunDetails, for state: DashboardState) {
        let log = state.run.views.log

        // Fetch the events that are scrolled away too, and then cut them off.
        let entries = history.run.journal.latest(
            state.rows + log.offset, of: log.filter.kinds,
            about: log.filter.node, before: log.end ?? .max)
        let hiddenCount = Self.hiddenLineCount(of: entries.count, scrolledBy: log.offset)
        details.entries = Array(entries.prefix(entries.count - hiddenCount))

        // A mistake in a protocol file ends the run, but the log must not call that a finish.
        if protocolFailure != nil { details.entries.removeAll { $0.event == .entered(.finished) } }

        // For programs under test, the log also describes the contents of replies and messages.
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

    /// Returns the number of lines that scrolling hides: `offset`, unless that would leave fewer
    /// than `minLogLines`.
    private static func hiddenLineCount(of lineCount: Int, scrolledBy offset: Int) -> Int {
        min(offset, max(0, lineCount - minLogLines))
    }
}
