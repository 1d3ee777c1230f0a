import Drawing
import Engine
import Formats
import Text

/// The pane of the log: the latest events, newest last. Lines that a protocol file has printed
/// stand between the events.
///
/// ```
///  0:12.34  n3→n8    sends {1240}
///  0:12.34  n8       learns 1240 from n3
///  0:12.40  n7→n8    is lost, the link is cut
///  0:13.00  n5       crashes
/// ```
struct LogPane: Pane {
    /// The events that pass the `filter`, oldest first.
    let entries: [NumberedEvent]
    let filter: LogFilter
    /// The number of events by which the user has scrolled back.
    let offset: Int
    let glyphs: GlyphSet
    var keys = KeyMap.standard
    var names = NodeNames()
    /// False if real nodes run a workload that broadcasts no values, such as a counter.
    var hasValues = true
    /// The contents of replies to clients, by event number, in workloads with logs or registers.
    var answers: [Int: KeyedAnswer] = [:]
    /// Summaries of messages and requests that carry no values, by event number.
    var messageSummaries: [Int: String] = [:]
    var printed: [ProtocolFileStatus.PrintedEntry] = []

    private typealias Row = (time: String, location: StyledText, text: StyledText)

    var title: String {
        "log ── \(names.naming(filter.words))" + (offset > 0 ? ", \(offset.grouped) back" : "")
    }

    func summary(within columns: Int) -> StyledText {
        guard let line = newestRows(1).last else { return .faint("no events") }
        return .joining([.faint(line.time), line.location, line.text], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !entries.isEmpty || !printed.isEmpty else {
            let filterKey = keys.label(for: .view(.filterLog(nil)))
            return canvas.write(
                "No such events yet. Press \(filterKey) for other kinds, or type "
                    + ":log messages n3 for those of one node.", wrappedIn: area)
        }

        let lines = newestRows(max(0, area.rows))
        let timeColumns = lines.map(\.time.displayWidth).max() ?? 0
        let locationColumns = lines.map(\.location.columns).max() ?? 0
        let texts = lines.map { line in
            StyledText.faint(line.time.padded(to: timeColumns + 2))
                + line.location.padded(to: locationColumns + 2) + line.text
        }
        canvas.write(texts, in: area)
    }

    private func newestRows(_ count: Int) -> [Row] {
        var events = entries[...]
        var printedLines = printed[...]
        var rows: [Row] = []

        // Merge both lists from their ends. A printed line has the number of the event that follows
        // it: the order is event 7, line 8, event 8.
        while rows.count < count {
            let newestEventNumber = events.last?.number ?? -1  // Below every line's number.
            if let newestPrinted = printedLines.last, newestPrinted.number > newestEventNumber {
                rows.append(row(for: printedLines.removeLast()))
            } else if let event = events.popLast() {
                rows.append(row(for: event))
            } else {
                break
            }
        }
        return rows.reversed()
    }

    private func row(for entry: ProtocolFileStatus.PrintedEntry) -> Row {
        let line = entry.line
        let text = StyledText("prints ", .warning) + .metric(line.text)
        return (line.instant.preciseClockText, .label(names[line.node]), text)
    }

    private func row(for entry: NumberedEvent) -> Row {
        let line = LogLine(
            entry: entry, glyphs: glyphs, names: names, hasValues: hasValues,
            answer: answers[entry.number], summary: messageSummaries[entry.number])
        return (line.time, line.location, line.text)
    }
}

extension LogPane {
    init(_ cluster: ClusterState, _ log: LogBrowser, _ preferences: Preferences) {
        self.init(
            entries: cluster.details.entries, filter: log.filter, offset: log.offset,
            glyphs: preferences.glyphs, keys: preferences.keys, names: cluster.snapshot.names,
            hasValues: cluster.snapshot.hasSpreadingWorkload, answers: cluster.details.answers,
            messageSummaries: cluster.details.messages, printed: cluster.fileStatus.printed)
    }
}
