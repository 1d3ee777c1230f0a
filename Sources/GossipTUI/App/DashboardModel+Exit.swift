import Drawing
import Engine
import Files
import Formats
import Search
import Text

/// The message that is printed on exit, and its screenshot.
extension DashboardModel {
    /// Stops real nodes, waits for their results and saves a screenshot in their folder. Returns
    /// lines with the verdict, the advice, the folder and the command for the minimal run.
    mutating func stop() throws(SystemFailure) -> [String] {
        shrinker?.stop()
        returnToUserRun()
        clusters.first.nodes?.stop()
        var minimal: [String] = []
        if case .playground(let playground) = state.run.mode,
            case .found(let run) = playground.shrinking
        {
            minimal = ["# The minimal failing run:", run.command]
        }
        guard clusters.first.canBeRebuilt, let store = clusters.first.store else { return minimal }
        _ = clusters.first.refresh(isFollowing: true)
        clusters.seek(to: .distantFuture)
        updateState()
        try saveScreenshot(with: clusters.first.command().text, at: "\(store)/screen.svg")
        return state.outcomes.map { "\($0.word)  \($0.reason)" }
            + [state.run.cluster.realNodes?.advice].compactMap(\.self)
            + ["The results are in \(store), with a screenshot in screen.svg"] + minimal
    }

    /// Returns the command that reproduces a simulated run and, as a shell comment, the path of its
    /// screenshot. In a race it describes the first cluster, and in the lesson the user's previous
    /// run. The solutions of puzzles follow. Empty if the user changed nothing.
    ///
    /// `keys` are the keys that arrived after the last turn.
    mutating func exitMessage(after keys: [Key]) throws(SystemFailure) -> [String] {
        for key in keys where !hasQuit { press(key) }
        returnToUserRun()
        let heading =
            solutions.isEmpty
            ? [] : ["# Your best \(solutions.count == 1 ? "solution" : "solutions"):"]
        return try runMessage().map(\.onOneLine) + heading + solutions.map(\.command)
    }

    private mutating func runMessage() throws(SystemFailure) -> [String] {
        let run = clusters.first
        guard state.run.mode.traits.isUserRun, run.store == nil, !run.hasRunningNodes else {
            return []
        }
        let isChanged = run.hasUserCommands
        guard isChanged || run.session.scenario != firstScenario else { return [] }
        clusters.reachRoundTime(of: state)
        updateState()
        // A run without user commands is not worth a session file.
        let challenge = state.preferences.challenge
        guard
            let command = isChanged
                ? try clusters.first.command(in: challenge)
                : clusters.first.shortCommand(in: challenge).map({ SharedCommand($0) })
        else { return [] }
        let remark = state.run.mode.behavior.clusterNames.first.map {
            "# That is \($0) without its \(clusters.rivals.count == 1 ? "rival" : "rivals")."
        }
        let lines = [command.text, command.remark, remark].compactMap(\.self)
        guard let folder = UserFolder.state.path() else { return lines }
        do {
            try Folder.create(folder)
            try saveScreenshot(with: command.text, at: "\(folder)/last.svg")
        } catch {
            return lines + ["# No screenshot was saved: \(error)"]
        }
        return lines + ["# Screenshot: \(folder)/last.svg"]
    }

    private func saveScreenshot(with command: String, at path: String) throws(SystemFailure) {
        var last = state
        last.notice.clear()
        last.input.popup = .closed
        let picture = ScreenSVG(render(last), in: last.shownTheme, command: command)
        try Exports.Kind.svg.write(picture.text, to: path)
    }
}
