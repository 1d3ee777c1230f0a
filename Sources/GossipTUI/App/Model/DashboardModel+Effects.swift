import Drawing
import Engine
import Files
import Formats
import Lessons
import Search

/// Performing actions and their effects.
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
        // The Pareto search offers settings that trade cost against latency. While the user tries
        // one after another, undo should still lead to the user's original cluster.
        let triesAnotherParetoChoice = action == .pareto(.run) && state.isRunningParetoChoice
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
            if !triesAnotherParetoChoice, canUndo(action, with: prepared.effect, to: previous) {
                pushRun(previous)
            }
            announce(execute(prepared, notice: result.fullNotice, from: previous))
        }

        // 3. Update the state at once, because the next key may depend on this change.
        if !hasQuit { updateState() }
        // The new settings may add a pane, such as a verdict, that leaves no room for the cluster.
        if action == .pareto(.run) { state.revealCluster() }
        // The effect on a large cluster may have taken so long that the notice would expire unseen.
        state.notice.restartTimer(at: wallClock.now)
    }

    /// An effect that is ready to be executed.
    struct PreparedEffect {
        let effect: Effect
        /// The result of a trial: before a new topology, `chooseRun` may simulate a copy of the
        /// clusters to see if the values in flight arrive. `execute` reuses that work.
        var drainedCopy: DrainedClusters?
    }

    /// Replaces an effect of the kind `.commands` by `.restart` if the commands need a new run, as
    /// a new topology does once the run is over. It then shows the action's `notice`, extended by
    /// words about the new run. Any other `effect` stays as it is.
    private mutating func prepare(_ effect: Effect, notice: Notice) -> PreparedEffect {
        guard case .commands(let commands) = effect else { return PreparedEffect(effect: effect) }

        switch chooseRun(for: commands) {
        case .presentRun(let drainedCopy):
            return PreparedEffect(effect: effect, drainedCopy: drainedCopy)
        case .newRun:
            var extendedNotice = notice
            let scenario = prepareNewRun(for: commands, notice: &extendedNotice)
            announce(extendedNotice)
            return PreparedEffect(effect: .restart(scenario))
        }
    }

    /// Ends the pause that playback makes by itself so that a result can be read, unless `action`
    /// concerns the views, the display or an output such as an export.
    private mutating func endPauseForReading(at action: Action) {
        switch action {
        case .view, .display, .output: break
        case .quit, .close, .mouse, .help, .menu, .input, .selection, .message, .time, .cluster,
            .run, .lesson, .puzzle, .pareto:
            pacing.readingPauseEnd = nil
        }
    }

    // MARK: Executing an effect

    /// Performs an effect; `previous` is the run before its action. Returns a replacement for the
    /// action's own `notice`, if there is more to say.
    mutating func execute(_ prepared: PreparedEffect, notice: Notice, from previous: RunState)
        -> Notice?
    {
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
            return apply(commands, notice: notice, drainedCopy: prepared.drainedCopy)
        case .message(let messageEffect):
            guard let text = executeMessageEffect(messageEffect, from: previous) else { break }
            var outcome = Notice(text)
            outcome.advice = notice.advice
            return outcome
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
}
