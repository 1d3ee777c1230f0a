import Drawing
import Engine
import Files
import Formats

/// Sharing the run as a shell command, and exporting it to files.
extension DashboardModel {
    /// Copies a shell command to the clipboard, and returns a notice that shows it. That is the
    /// `given` command or, if it is nil, the command that repeats the run.
    mutating func share(_ given: String?) -> Notice {
        if let given { return copyToClipboard(SharedCommand(given)) }

        // The command may contain the present time. To keep it short, a playing simulation first
        // runs on to a round number, such as 1.2 s for 1.187 s. That is too little to be noticed.
        clusters.advanceToRoundedTime(of: state)
        do {
            return copyToClipboard(try clusters.first.command(in: state.preferences.challenge))
        } catch {
            // A long run is stored in a session file for the command, and writing it has failed.
            return .long("the run is too long for a line, and \(error)")
        }
    }

    private mutating func copyToClipboard(_ command: SharedCommand) -> Notice {
        copiedText = command.text
        return .long(
            [command.text, command.shellComment].compactMap(\.self).joined(separator: " "))
    }

    /// Exports the run to the file at `path`. If `path` is nil, it writes a file of each kind, such
    /// as a screenshot, a recording of the screen and a table of metrics.
    mutating func export(to path: String?) -> Notice {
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

        // Note these versions of the files, which a later export may overwrite.
        exportedFiles.formUnion(receipt.versions)
        return Notice(receipt.notice)
    }
}
