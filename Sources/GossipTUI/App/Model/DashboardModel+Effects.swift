import Drawing
import Engine
import Files
import Formats
import Lessons
import Search

/// Performing actions and their effects, and undoing the effects that replace the run.
extension DashboardModel {
    mutating func press(_ key: Key) {
        guard let action = state.action(for: key) else { return }
        perform(action)

        // During the intro, almost any key starts the playground. But a user who follows the README
        // and presses `t` expects another topology too. So a few keys also perform their usual
        // action.
        let hasEndedIntro = action == .run(.startPlayground)
        if hasEndedIntro, let usual = state.action(for: key), IntroMode.passesOn(usual) {
            perform(usual)
        }
    }

    mutating func perform(_ action: Action) {
        let previous = state.run
        // While the user tries one result of the Pareto search after another, undo should still
        // lead to the user's original cluster.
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
                runStack.push(clusters, shownAs: previous)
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

    private struct PreparedEffect {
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

    private mutating func endPauseForReading(at action: Action) {
        switch action {
        case .view, .display, .output: break
        case .quit, .close, .mouse, .help, .menu, .input, .selection, .message, .time, .cluster,
            .run, .lesson, .puzzle, .pareto:
            pacing.cancelReadingPause()
        }
    }

    // MARK: Executing an effect

    /// Performs an effect; `previous` is the run before its action. Returns a replacement for the
    /// action's own `notice`, if there is more to say.
    private mutating func execute(
        _ prepared: PreparedEffect, notice: Notice, from previous: RunState
    )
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
            // Skip to the latest simulated moment, and run on from there.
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
        case .closeComparison(let change): clusters.first.closeComparison(of: change)

        case .restart(let scenario): restart(as: scenario, after: previous)
        case .open(let scenario): clusters = Clusters(ClusterRun(scenario))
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
            guard let minimalRun = searches.minimalRun else { break }
            clusters = Clusters(minimalRun)
            return state.show(description, of: minimalRun.scenario)
        case .popRun(then: nil): return popRun()
        case .popRun(then: let followUp?):
            popRun()
            perform(.run(followUp))

        case .export(let path): return exporter.export(clusters, shownAs: state, to: path)
        case .saveTopology(let path): return exporter.saveTopology(of: state, to: path)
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

    /// Copies a shell command to the clipboard, and returns a notice that shows it. That is the
    /// `given` command or, if it is nil, the command that repeats the run.
    mutating func share(_ given: String?) -> Notice {
        if let given { return exporter.copyToClipboard(SharedCommand(given)) }

        // The command may contain the present time. The rounding is too little to be noticed.
        clusters.advanceToRoundedTime(of: state)
        do {
            let command = try clusters.first.command(in: state.preferences.challenge)
            return exporter.copyToClipboard(command)
        } catch {
            // A long run is stored in a session file for the command, and writing it has failed.
            return .long("the run is too long for a line, and \(error)")
        }
    }

    // MARK: Undo

    /// Returns true if undo should return to the `previous` run after `action` and its `effect`.
    private func canUndo(_ action: Action, with effect: Effect, to previous: RunState) -> Bool {
        // Trying a result of the Pareto search counts, whatever its effect.
        let isWorthKeeping = action == .pareto(.run) || effect.canBeUndone(in: previous.cluster)

        return isWorthKeeping && previous.mode.behavior.keepsRun(after: effect)
    }

    /// Returns to the previous run. If there is none, the user's own run stays, and any other mode,
    /// such as a lesson, gives way to the playground.
    @discardableResult
    private mutating func popRun() -> Notice? {
        if let entry = runStack.pop() {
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
        return execute(PreparedEffect(effect: effect), notice: result.fullNotice, from: previous)
    }

    /// Returns to the user's own run from a prepared one, such as a lesson's.
    mutating func returnToUserRun() {
        while !state.run.mode.traits.isUserRun, !runStack.isEmpty { popRun() }
    }

    // MARK: Advice on undoing

    // A change of the running cluster, such as a new topology, usually begins no new run, so the
    // undo key cannot take it back. If there is no previous run, the advice says what can.

    /// A sentence that names the key or command that takes back the latest change. If there is
    /// none, it names the command that discards all changes.
    private var adviceOnUndoing: String {
        let context = state.context
        guard let (command, scenario) = latestUndo else {
            return "to discard all changes, type \(context.typedCommand("reset"))"
        }

        // A key selects the previous topology in a list, which includes the user's own graph. Name
        // that key if it has the same effect as the command.
        let usersGraph = state.run.exploration.topologies.extraTopologyInCycle
        let previousInList = scenario.topology(offset: -1, own: usersGraph)
        if command == .change(.topology(previousInList)) {
            let key = context.keys.label(for: .cluster(.previousTopology))
            return "\(key) goes back to \(previousInList.title)"
        }
        return
            "to undo your last change, type \(context.typedCommand(command.line(over: scenario)))"
    }

    /// The command that undoes the latest change of a setting, or the latest fault of links, and
    /// the present scenario, to which it applies. Nil if there is no such command.
    private var latestUndo: (command: ClusterCommand, scenario: Scenario)? {
        let session = clusters.first.session
        var scenario = session.scenario
        var undo: ClusterCommand?

        for entry in session.entries {
            switch entry.command {
            case .change(let change):
                let before = scenario
                change.apply(to: &scenario)
                // A change that cannot be undone keeps the previous undo. For example, the
                // dashboard itself follows a new batch interval with such a change, to the clients'
                // schedule. The user's new interval is then still the change to undo.
                if let changeBack = scenario.change(toReach: before) { undo = .change(changeBack) }
            // Only a fault of links has an undo.
            case .strike(let fault): undo = fault.links.map(ClusterCommand.healLinks)
            // A partition names no links to heal, and the other commands end a fault.
            case .partition, .heal, .healLinks, .restart, .resume: undo = nil
            // These change neither the settings nor the faults.
            case .broadcast, .message: break
            }
        }
        return undo.map { ($0, scenario) }
    }
}

extension Scenario {
    /// Returns the change that leads back to `target`, the scenario before a single change. Returns
    /// nil if the two are equal, or if `changes` cannot express their difference.
    fileprivate func change(toReach target: Scenario) -> ScenarioChange? {
        target.changes(from: self)?.first
    }
}
