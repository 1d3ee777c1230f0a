import Drawing
import Engine
import Files
import Formats
import Search
import Text

/// The message that is printed on exit, and its screenshot.
///
/// The program calls `stop()` first, for the results of real nodes and the minimal failing run.
/// `exitMessage(after:)` then has the command that repeats a simulated run.
extension DashboardModel {
    /// Stops real nodes, waits for their results and saves a screenshot in their folder. Returns
    /// lines with the verdict, the advice, the folder and the command for the minimal run.
    mutating func stop() throws(SystemFailure) -> [String] {
        shrinker?.stop()
        returnToUserRun()
        clusters.first.nodes?.stop()

        var minimalRunLines: [String] = []
        if case .playground(let playground) = state.run.mode,
            case .found(let run) = playground.shrinking
        {
            minimalRunLines = ["# The minimal failing run:", run.command]
        }
        guard clusters.first.canBeRebuilt, let folder = clusters.first.store else {
            return minimalRunLines
        }

        // The verdict and the screenshot are about the end of the run.
        _ = clusters.first.refresh(isFollowing: true)
        clusters.seek(to: .distantFuture)
        updateState()
        try saveScreenshot(with: clusters.first.command().text, at: "\(folder)/screen.svg")

        var lines = state.outcomes.map { "\($0.word)  \($0.reason)" }
        if let advice = state.run.cluster.realNodes?.advice { lines.append(advice) }
        lines.append("The results are in \(folder), with a screenshot in screen.svg")
        return lines + minimalRunLines
    }

    /// Returns the command that reproduces a simulated run and, as a shell comment, the path of its
    /// screenshot. In a race it describes the first cluster, and in the lesson the user's previous
    /// run. The solutions of puzzles follow. Empty if the user changed nothing.
    ///
    /// `keys` are the keys that arrived after the last turn.
    mutating func exitMessage(after keys: [Key]) throws(SystemFailure) -> [String] {
        for key in keys where !hasQuit { press(key) }
        returnToUserRun()

        let runLines = try runMessage().map(\.onOneLine)
        guard !solutions.isEmpty else { return runLines }

        let heading = "# Your best \(solutions.count == 1 ? "solution" : "solutions"):"
        return runLines + [heading] + solutions.map(\.command)
    }

    /// Returns the lines about the user's simulated run, and saves its screenshot. Empty if there
    /// is no such run, or no command for it is worth printing.
    private mutating func runMessage() throws(SystemFailure) -> [String] {
        let run = clusters.first
        guard state.run.mode.traits.isUserRun, run.store == nil, !run.hasRunningNodes else {
            return []
        }
        let hasUserCommands = run.hasUserCommands
        guard hasUserCommands || run.session.scenario != firstScenario else { return [] }

        clusters.reachRoundTime(of: state)
        updateState()

        let challenge = state.preferences.challenge
        let command: SharedCommand
        if hasUserCommands {
            command = try clusters.first.command(in: challenge)
        } else {
            // A run without user commands is not worth a session file.
            guard let text = clusters.first.shortCommand(in: challenge) else { return [] }
            command = SharedCommand(text)
        }

        let raceRemark = state.run.mode.behavior.clusterNames.first.map {
            "# That is \($0) without its \(clusters.rivals.count == 1 ? "rival" : "rivals")."
        }
        let lines = [command.text, command.remark, raceRemark].compactMap(\.self)

        guard let folder = UserFolder.state.path() else { return lines }
        do {
            try Folder.create(folder)
            try saveScreenshot(with: command.text, at: "\(folder)/last.svg")
        } catch {
            return lines + ["# No screenshot was saved: \(error)"]
        }
        return lines + ["# Screenshot: \(folder)/last.svg"]
    }

    /// Saves the screen as an SVG file, without a notice or a popup, and with its `command`.
    private func saveScreenshot(with command: String, at path: String) throws(SystemFailure) {
        var last = state
        last.notice.clear()
        last.input.popup = .closed
        let picture = ScreenSVG(render(last), in: last.shownTheme, command: command)
        try Exports.Kind.svg.write(picture.text, to: path)
    }
}
