import Drawing
import Engine
import Files
import Formats

/// Sharing the run as a shell command, and exporting it to files.
extension DashboardModel {
    /// Copies a shell command to the clipboard, and returns a notice that shows it. That is the
    /// `given` command or, if it is nil, the command that repeats the run.
    mutating func share(_ given: String?) -> Notice {
        if given == nil { clusters.reachRoundTime(of: state) }

        do {
            let command =
                try given.map { SharedCommand($0) }
                ?? clusters.first.command(in: state.preferences.challenge)
            copiedText = command.text
            return .long([command.text, command.remark].compactMap(\.self).joined(separator: " "))
        } catch {
            return .long("the run is too long for a line, and \(error)")
        }
    }

    /// Writes the file at `path`, or files of all kinds if it is nil.
    mutating func export(to path: String?) -> Notice {
        let screen = render(state)
        replayBuffer.recordLast(screen, in: state.shownTheme)

        // With several clusters, as in a race, the table lists them all by name.
        let run = clusters.first
        var table = MetricsTable(run.stretches)
        let names = state.run.mode.behavior.clusterNames
        if !names.isEmpty { table = MetricsTable(clusters.all.map(\.stretches), names: names) }

        let exports = Exports(
            screen: screen, session: run.session(in: state.preferences.challenge),
            report: run.report, table: table,
            curves: CurveTable(clusters.all.map(\.history.live.recordedCurves), names: names),
            contender: names.first, store: run.store, theme: state.shownTheme,
            cast: replayBuffer.cast, ownFiles: exportedFiles)
        let receipt = path.map(exports.write) ?? exports.writeAll()
        exportedFiles.formUnion(receipt.versions)
        return Notice(receipt.notice)
    }
}
