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
        // The recording of the last minute ends with the present screen.
        let screen = render(state)
        recentScreens.recordLast(screen, in: state.shownTheme)

        // The table is made from a run's `stretches`, its statistics so far. With several clusters,
        // as in a race, it lists them all by name. A single cluster has no name.
        let run = clusters.first
        var table = MetricsTable(run.stretches)
        let names = state.run.mode.behavior.clusterNames
        if !names.isEmpty { table = MetricsTable(clusters.all.map(\.stretches), names: names) }

        // The session and the report describe only the first cluster, so a race passes that
        // cluster's name as the `contender`. The `store` is the folder in which real nodes' runs
        // are kept, and nil for a simulation.
        let exports = Exports(
            screen: screen, session: run.session(in: state.preferences.challenge),
            report: run.report, table: table,
            curves: CurveTable(clusters.all.map(\.history.live.recordedCurves), names: names),
            contender: names.first, store: run.resultsFolder, theme: state.shownTheme,
            cast: recentScreens.cast, ownFiles: exportedFiles)
        let receipt = path.map(exports.write) ?? exports.writeAll()

        // A later export may overwrite these files, its `ownFiles`. Each is remembered as a
        // *version* (identity, size and modification time), so a file edited since then is spared.
        exportedFiles.formUnion(receipt.versions)
        return Notice(receipt.notice)
    }
}
