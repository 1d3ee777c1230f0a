import Drawing
import Engine
import Files
import Formats
import Lessons
import Search

/// Performing actions and their effects, and the stack of previous runs.
///
///     Key -> Action -> DashboardState.perform -> Effect -> execute
///
/// The state carries out the part of an action that concerns only the screen. It returns the rest
/// as an `Effect`, because that needs the clusters or files, which only the model has. One kind of
/// effect is a list of *commands* for the running cluster, such as a new topology or a partition.
///
/// An effect that replaces the run usually pushes the old run on `runStack` first. The user's undo
/// key pops it.
extension DashboardModel {
    /// The number of previous runs that are kept. Large runs use a lot of memory.
    private static let maxRunStackDepth = 5

    /// Performs the action that `key` is currently bound to.
    mutating func press(_ key: Key) {
        guard let action = state.action(for: key) else { return }
        perform(action)

        // During the intro, almost any key starts the playground, the default cluster. But a user
        // who follows the README and presses `t` expects another topology too. So a few keys also
        // perform their usual action.
        let hasEndedIntro = action == .run(.startPlayground)
        if hasEndedIntro, let usual = state.action(for: key), IntroMode.passesOn(usual) {
            perform(usual)
        }
    }

    /// Applies `action` to the screen, and then performs its effect.
    mutating func perform(_ action: Action) {
        let previous = state.run
        let wasParetoChoice = state.isRunningParetoChoice
        endPauseForReading(at: action)

        // 1. Change the screen's state.
        let result = state.perform(action, at: wallClock.now)
        guard let requested = result.effect else {
            // The action may have changed the speed, on which the automatic pauses depend.
            pacing.plan(for: state)
            return
        }

        // 2. Perform the effect. A puzzle gets it first, and may take it as a move.
        let prepared = prepare(requested, notice: result.fullNotice)
        let isTakenByPuzzle = handleInPuzzle(prepared.effect, from: previous)
        if !isTakenByPuzzle {
            let keepsPreviousRun = isUndoable(
                action, with: prepared.effect, from: previous, wasParetoChoice: wasParetoChoice)
            if keepsPreviousRun { pushRun(previous) }
            announce(execute(prepared, from: previous))
        }

        // 3. Update the state at once, because the next key may depend on this change.
        if !hasQuit { updateState() }
        // The new settings may add a pane, such as a verdict, that leaves no room for the cluster.
        if action == .pareto(.run) { state.revealCluster() }
        // The effect on a large cluster may have taken so long that the notice would expire unseen.
        state.notice.restartTimer(at: wallClock.now)
    }

    /// An effect that is ready to be executed.
    private struct PreparedEffect {
        let effect: Effect
        /// The action's notice, which also says if a new run starts.
        let notice: Notice
        /// A copy of the clusters, run on until the values in flight have arrived; nil unless
        /// `chooseRun` has made one. `execute` continues from it.
        var drainedCopy: DrainedClusters?
    }

    /// Replaces an effect of the kind `.commands` by `.restart` if the commands need a new run, as
    /// a new topology does once the run is over. Any other `effect` stays as it is.
    private mutating func prepare(_ effect: Effect, notice: Notice) -> PreparedEffect {
        guard case .commands(let commands) = effect else {
            return PreparedEffect(effect: effect, notice: notice)
        }

        switch chooseRun(for: commands) {
        case .presentRun(let drainedCopy):
            return PreparedEffect(effect: effect, notice: notice, drainedCopy: drainedCopy)
        case .newRun:
            var notice = notice
            let scenario = prepareNewRun(for: commands, notice: &notice)
            // `execute` returns no notice for `.restart`, so this one stays on the screen.
            announce(notice)
            return PreparedEffect(effect: .restart(scenario), notice: notice)
        }
    }

    /// Returns true if the user can return to the `previous` run after `action` and its `effect`.
    ///
    /// `wasParetoChoice` is true if that run had its settings from the Pareto search, which looks
    /// for the best trade-offs between cost and latency. `.pareto(.run)` runs one of its results.
    private func isUndoable(
        _ action: Action, with effect: Effect, from previous: RunState, wasParetoChoice: Bool
    ) -> Bool {
        // While the user tries one result of the search after another, only the user's original
        // cluster is kept on the stack.
        let isWorthKeeping =
            action == .pareto(.run) ? !wasParetoChoice : effect.canBeUndone(in: previous.cluster)

        // The mode has a say too. A lesson does not keep a chapter's run when the next chapter
        // opens, so that undo returns to the run from before the lesson.
        return isWorthKeeping && previous.mode.behavior.isKept(after: effect)
    }

    /// Ends the pause that playback makes by itself so that a result can be read, unless `action`
    /// only shows or exports the same moment.
    private mutating func endPauseForReading(at action: Action) {
        switch action {
        case .view, .display, .output: break
        case .quit, .close, .mouse, .help, .menu, .input, .selection, .message, .time, .cluster,
            .run, .lesson, .puzzle, .pareto:
            pacing.readingPauseEnd = nil
        }
    }

    // MARK: Executing an effect

    /// Performs an effect; `previous` is the run before its action. Returns the notice that
    /// replaces the action's own notice, if there is more to say.
    private mutating func execute(_ prepared: PreparedEffect, from previous: RunState) -> Notice? {
        switch prepared.effect {
        case .quit: hasQuit = true

        case .seek(let instant): return seek(to: instant)
        case .step(let unit): return continueRunning(for: unit.waypoint(from: clusters.now))
        case .stepBack(let unit):
            let hasFoundEvent = clusters.stepBack(unit)
            if !hasFoundEvent { return Notice("no \(unit.name) in the 30 s before") }
        case .advance(let waypoint):
            // Skip to the latest moment that has been simulated, and run on from there.
            clusters.seek(to: .distantFuture)
            return continueRunning(for: waypoint)

        case .commands(let commands):
            return apply(commands, notice: prepared.notice, drainedCopy: prepared.drainedCopy)
        case .message(let messageEffect):
            return executeMessageEffect(messageEffect, from: previous).map { Notice($0) }
        case .discardEarlierRun: clusters.first.discardEarlierRun()
        case .closeComparison(let change):
            clusters.first.comparisonRunner.facts.closedChange = change

        // A variation of the present run, such as another topology, which may be compared with it.
        case .restart(let scenario): restart(as: scenario, after: previous)
        // An unrelated cluster, which is not compared with the present run.
        case .open(let scenario): clusters = Clusters(ClusterRun(scenario))
        // One or more prepared clusters, such as those of a race.
        case .start(let scenes): clusters = Clusters(scenes)
        case .replay(let files):
            // The action's notice says "replayed". Remove it if the replay was cancelled.
            let hasReplayed = replay(with: files)
            if !hasReplayed { state.notice.clear() }
        case .endRace: clusters.endRace()
        case .openLesson(let step, let atAnswer):
            openChapter(step)
            if atAnswer { skipToAnswer() }
        // In a puzzle, `handleInPuzzle` has taken this effect. Elsewhere it means nothing.
        case .puzzle: break
        case .showMinimalRun(let description):
            // The minimal run is the smallest failing run that a search has found.
            guard let minimalClusterRun else { break }
            clusters = Clusters(minimalClusterRun)
            return state.show(description, of: minimalClusterRun.scenario)
        case .popRun(then: nil): return popRun()
        case .popRun(then: let followUp?):
            popRun()
            perform(.run(followUp))

        case .export(let path): return export(to: path)
        case .saveTopology(let path): return saveTopology(to: path)
        case .share(let command): return share(command)
        }
        return nil
    }

    /// Shows another moment. Returns a notice if the history no longer reaches back that far.
    private mutating func seek(to instant: Instant) -> Notice? {
        clusters.seek(to: instant)
        let beginning = clusters.first.history.beginning.instant
        guard instant < beginning else { return nil }
        return Notice(
            "events before \(beginning.briefClockText) are only in the log, "
                + "which --replay shows after the run")
    }

    // MARK: The run stack

    /// Keeps the clusters and their `run`, so that the user can return to them.
    mutating func pushRun(_ run: RunState) {
        runStack = runStack.suffix(Self.maxRunStackDepth - 1) + [(clusters, run)]
    }

    /// Returns to the previous run. If there is none, the user's own run stays, and any other mode,
    /// such as a lesson, gives way to the playground.
    @discardableResult
    private mutating func popRun() -> Notice? {
        if let entry = runStack.popLast() {
            clusters = entry.clusters
            state.run = entry.run
            state.input.popup = .closed
            return Notice("back to your cluster")
        }

        if state.run.mode.traits.isUserRun {
            var notice = Notice("there is no previous run")
            let canReset = state.context.refusal(of: .run(.reset)) == nil
            if canReset { notice.advice = adviceOnUndoing }
            return notice
        }

        // Bypass the model's own `perform`, which would push the run that the user is leaving.
        let previous = state.run
        let result = state.perform(.run(.startPlayground), at: wallClock.now)
        guard let effect = result.effect else { return nil }
        return execute(PreparedEffect(effect: effect, notice: result.fullNotice), from: previous)
    }

    /// Returns to the user's own run from a lesson or the minimal run.
    mutating func returnToUserRun() {
        while !state.run.mode.traits.isUserRun, !runStack.isEmpty { popRun() }
    }
}
