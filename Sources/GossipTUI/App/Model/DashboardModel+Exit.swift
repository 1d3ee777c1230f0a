import Drawing
import Engine
import Files
import Formats
import Search
import Text

/// The message that is printed on exit, and its screenshot.
///
/// It comes from `stop()`, followed by `exitMessage(after:)` if the user has quit. Both describe
/// the user's own run, so they first return to it, if there is one, from a lesson or another
/// prepared run.
extension DashboardModel {
    /// Stops real nodes, waits for their results and saves a screenshot in their folder. Returns
    /// lines with their verdict, advice and folder, if there are such nodes, and then the command
    /// for the minimal failing run, if one was found.
    mutating func stop() throws(SystemFailure) -> [String] {
        searches.stopShrinker()
        returnToUserRun()
        clusters.first.nodes?.stop()

        var minimalRunLines: [String] = []
        if case .playground(let playground) = state.run.mode,
            case .found(let run) = playground.shrinking
        {
            minimalRunLines = ["# The minimal failing run:", run.command]
        }

        guard clusters.first.hasStartedRealNodes, let folder = clusters.first.resultsFolder else {
            return minimalRunLines
        }

        // The verdict and the screenshot describe the end of the run.
        _ = clusters.first.fetchRealNodeEvents(isFollowing: true)
        clusters.seek(to: .distantFuture)
        updateState()
        try saveScreenshot(with: clusters.first.command().text, at: "\(folder)/screen.svg")

        var lines = state.outcomes.map { "\($0.word)  \($0.reason)" }
        if let advice = state.run.cluster.realNodes?.advice { lines.append(advice) }
        lines.append("The results are in \(folder), with a screenshot in screen.svg")
        return lines + minimalRunLines
    }

    /// Returns the command that reproduces a simulated run and, as a shell comment, the path of its
    /// screenshot. Both are left out if the user has changed nothing. The solutions of puzzles
    /// follow.
    ///
    /// In a race, the command is for the first cluster.
    ///
    /// `keys` were typed before the exit, but have not reached the model yet. They are pressed
    /// first, so that the command includes their changes.
    mutating func exitMessage(after keys: [Key]) throws(SystemFailure) -> [String] {
        for key in keys where !hasQuit { press(key) }
        returnToUserRun()

        let runLines = try runMessage().map(\.onOneLine)
        let solutions = progressStore.solutionCommands
        guard !solutions.isEmpty else { return runLines }

        let heading = "# Your best \(solutions.count == 1 ? "solution" : "solutions"):"
        return runLines + [heading] + solutions
    }

    /// Returns the lines about the user's simulated run, and saves its screenshot. Empty if there
    /// is no such run, or no command for it is worth printing.
    private mutating func runMessage() throws(SystemFailure) -> [String] {
        let run = clusters.first
        if run.hasRealNodesOrResults { return [] }
        // There is no run of the user to return to if the program has opened with a lesson.
        guard state.run.mode.traits.isUserRun else { return [] }

        // The user can change a run in two ways: by commands to the running cluster, such as a
        // partition, or by starting a new run with other settings, such as another seed.
        let hasUserCommands = run.hasUserCommands
        let hasUserChanges = hasUserCommands || run.session.scenario != firstScenario
        guard hasUserChanges else { return [] }

        clusters.advanceToRoundedTime(of: state)
        updateState()

        // If the command is too long for a line, it needs a session file. A run in which the user
        // has changed only the settings is not worth that file.
        guard let command = try commandForRun(mayWriteSessionFile: hasUserCommands) else {
            return []
        }

        // In the user's own run, the clusters have names only in a race.
        let raceRemark = state.run.mode.behavior.clusterNames.first.map { name in
            "# That is \(name) without its \(clusters.rivals.count == 1 ? "rival" : "rivals")."
        }
        let lines = [command.text, command.shellComment, raceRemark].compactMap(\.self)
        return lines + saveLastScreenshot(with: command.text)
    }

    /// Returns the command that repeats the first cluster's run. A run that options cannot
    /// describe in a line is written to a session file, to which the command refers. Returns nil if
    /// that file is needed, but `mayWriteSessionFile` is false.
    private mutating func commandForRun(mayWriteSessionFile: Bool) throws(SystemFailure)
        -> SharedCommand?
    {
        let challenge = state.preferences.challenge
        if mayWriteSessionFile { return try clusters.first.command(in: challenge) }
        return clusters.first.shortCommand(in: challenge).map { SharedCommand($0) }
    }

    /// Saves a screenshot in the user's state folder. Returns a shell comment with its path or the
    /// error; empty if there is no such folder.
    private func saveLastScreenshot(with command: String) -> [String] {
        guard let folder = UserFolder.state.path() else { return [] }
        do {
            try Folder.create(folder)
            try saveScreenshot(with: command, at: "\(folder)/last.svg")
        } catch {
            return ["# No screenshot was saved: \(error)"]
        }
        return ["# Screenshot: \(folder)/last.svg"]
    }

    private func saveScreenshot(with command: String, at path: String) throws(SystemFailure) {
        var last = state
        last.notice.clear()
        last.input.popup = .closed
        let picture = ScreenSVG(render(last), in: last.shownTheme, command: command)
        try Exports.Kind.svg.write(picture.text, to: path)
    }
}
