import Charts
import Drawing
import Engine
import Files
import Formats
import Text

/// Gets a run out of the dashboard: into files, or onto the clipboard.
///
/// It remembers the version of each file that it has written. A later export may overwrite those
/// files, unless they have changed since.
struct Exporter: Sendable {
    /// The text for the clipboard after this turn; nil if there is none.
    private(set) var copiedText: String?
    /// The screens of the last minute. They belong to the main loop, so they are held only between
    /// `beginKeys` and `endKeys`.
    private var recentScreens = RecentScreens()
    private var exportedFiles: Set<FileVersion> = []
    private var savedTopologyFiles: Set<FileVersion> = []

    /// Prepares for the keys of a turn, which may export `screens` as a recording.
    mutating func beginKeys(borrowing screens: RecentScreens?) {
        copiedText = nil
        recentScreens = screens ?? RecentScreens()
    }

    mutating func endKeys() { recentScreens = RecentScreens() }

    /// Copies `command` at the end of this turn, and returns a notice that shows it.
    mutating func copyToClipboard(_ command: SharedCommand) -> Notice {
        copiedText = command.text
        return .long(
            [command.text, command.shellComment].compactMap(\.self).joined(separator: " "))
    }

    /// Exports the run to the file at `path`. If `path` is nil, it writes a file of each kind, such
    /// as a screenshot, a recording of the screen and a table of metrics.
    mutating func export(_ clusters: Clusters, shownAs state: DashboardState, to path: String?)
        -> Notice
    {
        let screen = render(state)
        recentScreens.recordLast(screen, in: state.shownTheme)

        // The clusters of a race have names, and the table lists them all. One cluster has none.
        let run = clusters.first
        var table = MetricsTable(run.stretches)
        let names = state.run.mode.behavior.clusterNames
        if !names.isEmpty { table = MetricsTable(clusters.all.map(\.stretches), names: names) }

        // The session and the report describe only the first cluster, in a race the `contender`.
        let exports = Exports(
            screen: screen, session: run.session(in: state.preferences.challenge),
            report: run.report, table: table,
            curves: CurveTable(clusters.all.map(\.history.live.recordedCurves), names: names),
            contender: names.first, store: run.resultsFolder, theme: state.shownTheme,
            cast: recentScreens.cast, ownFiles: exportedFiles)
        let receipt = path.map(exports.write) ?? exports.writeAll()

        exportedFiles.formUnion(receipt.versions)
        return Notice(receipt.notice)
    }

    /// Writes the topology to `path`, or to a new file if it is nil.
    mutating func saveTopology(of state: DashboardState, to path: String?) -> Notice {
        let receipt = TopologyExport(
            snapshot: state.run.cluster.snapshot, ownFiles: savedTopologyFiles
        )
        .write(to: path)
        savedTopologyFiles.formUnion(receipt.versions)
        guard !receipt.files.isEmpty else { return .medium(receipt.notice) }

        let exportKey = state.keys.label(for: .output(.export(nil)))
        return .medium("\(receipt.notice); \(exportKey) saves the whole run")
    }

    /// Writes the messages around the visible rows to a file, and returns the notice.
    mutating func exportDiagram(of source: WatchedRun, shownAs run: RunState, to path: String?)
        -> String
    {
        let filter = run.messageFilter
        let names = run.cluster.snapshot.names
        let firstRow = run.firstMessageRow
        let showsNewest = firstRow == nil
        let records = source.messages(DiagramExport.maxMessages, near: firstRow, filter)
        guard let top = records.first, let bottom = records.last else {
            return "there are no messages to export"
        }

        var diagram = SequenceDiagram(
            title: "Messages: \(filter.words(names))", records, names: names)

        let missing = source.omittedParts(before: top, after: bottom, filter)
        if !missing.isEmpty {
            diagram.omissionNote =
                "\(diagram.countAndTimesText), without \(missing.joined(separator: " and ")) ones."
        }

        let export = DiagramExport(
            diagram: diagram, keepsNewest: showsNewest, ownFiles: exportedFiles)
        let receipt = export.write(to: path)
        exportedFiles.formUnion(receipt.versions)
        return receipt.notice
    }
}

extension WatchedRun {
    /// Returns the words for the messages that an export from `top` to `bottom` leaves out:
    /// "earlier", "later", both or neither.
    func omittedParts(
        before top: MessageRecord, after bottom: MessageRecord, _ filter: MessageFilter
    ) -> [String] {
        let hasEarlier = !messages(1, before: top.eventNumber, filter).isEmpty
        let hasLater = !messages(1, from: bottom.eventNumber + 1, filter).isEmpty

        var parts: [String] = []
        if hasEarlier || mayLackForgottenMessages(before: top, filter) { parts.append("earlier") }
        if hasLater { parts.append("later") }
        return parts
    }

    /// Returns true if an export that begins with `top` should say that earlier messages are
    /// missing, because the run has forgotten its oldest ones.
    private func mayLackForgottenMessages(before top: MessageRecord, _ filter: MessageFilter)
        -> Bool
    {
        guard hasForgottenMessages else { return false }

        switch filter {
        case .all, .nodes: return true
        case .inFlight: return false
        case .value:
            // The first message of a value is its client's request.
            let beginsWithClientMessage = top.number == nil
            return !beginsWithClientMessage
        }
    }
}
