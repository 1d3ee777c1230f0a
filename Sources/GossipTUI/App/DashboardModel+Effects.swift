import Drawing
import Engine
import Files
import Formats
import Lessons
import Search

/// Performing actions and their effects, and the stack of previous runs.
extension DashboardModel {
    /// The number of previous runs that are kept. Large runs use a lot of memory.
    private static let maxRunStackDepth = 5

    /// Performs the action that `key` is currently bound to.
    mutating func press(_ key: Key) {
        guard let action = state.action(for: key) else { return }
        perform(action)
        if action == .run(.play), let next = state.action(for: key), IntroMode.passesOn(next) {
            press(key)
        }
    }

    /// Applies `action` to the screen, and then performs its effect.
    mutating func perform(_ action: Action) {
        let previous = state.run
        let wasCombination = state.isCombination
        // A key ends a pause for reading, unless it only shows or exports the same moment.
        switch action {
        case .view, .display, .output: break
        case .quit, .close, .point, .help, .menu, .input, .selection, .message, .time, .cluster,
            .run, .lesson, .puzzle, .pareto:
            pacing.readingEnd = nil
        }

        let result = state.perform(action, at: clock.now)
        guard var effect = result.effect else { return pacing.plan(for: state) }

        var notice = result.response
        var drained: DrainedClusters?
        if case .commands(let commands) = effect,
            let scenario = prepareNewRun(for: commands, notice: &notice, drained: &drained)
        {
            effect = .restart(scenario)
            announce(notice)
        }

        if !playPuzzle(effect, from: previous) {
            // While the user tries combinations, only the original cluster is kept on the stack.
            let isUndoable =
                action == .pareto(.run) ? !wasCombination : effect.canBeUndone(in: previous.cluster)
            if isUndoable, previous.mode.behavior.isKept(after: effect) { pushRun(previous) }
            announce(execute(effect, from: previous, notice: notice, drained: drained))
        }

        // The next key may depend on this change.
        if !hasQuit { updateState() }
        // A combination may add a verdict, so only now is it known whether its map still fits.
        if action == .pareto(.run) { state.revealCluster() }
        // A large cluster may have taken longer than the notice lasts.
        state.notice.restartTimer(at: clock.now)
    }

    /// Performs `effect`; `previous` is the run before its action. Returns the notice that
    /// replaces the action's own `notice`, if there is more to say.
    private mutating func execute(
        _ effect: Effect, from previous: RunState, notice: Notice, drained: DrainedClusters? = nil
    ) -> Notice? {
        switch effect {
        case .quit: hasQuit = true
        case .seek(let instant): return seek(to: instant)
        case .step(let unit): return head(for: unit.waypoint(from: clusters.now))
        case .stepBack(let unit):
            if !clusters.stepBack(unit) { return Notice("no \(unit.name) in the 30 s before") }
        case .advance(let waypoint):
            // Skip the part that has already been simulated.
            clusters.seek(to: .distantFuture)
            return head(for: waypoint)
        case .commands(let commands): return apply(commands, notice: notice, drained: drained)
        case .message(let effect): return execute(effect, from: previous).map { Notice($0) }
        case .hideEarlierRun: clusters.first.hideEarlierRun()
        case .closeComparison(let change): clusters.first.comparisons.facts.closedChange = change
        case .restart(let scenario): restart(as: scenario, after: previous)
        case .open(let scenario): clusters = Clusters(ClusterRun(scenario))
        case .start(let scenes): clusters = Clusters(scenes)
        case .replay(let files): if !replay(with: files) { state.notice.clear() }
        case .endRace: clusters.endRace()
        case .openLesson(let step, let atAnswer):
            open(step)
            if atAnswer { skipToAnswer() }
        // Outside a puzzle there are no moves.
        case .puzzle: break
        case .showMinimalRun(let run):
            guard let minimalRun else { break }
            clusters = Clusters(minimalRun)
            return state.show(run, of: minimalRun.scenario)
        case .popRun(let next):
            guard let next else { return popRun() }
            popRun()
            perform(.run(next))
        case .export(let path): return export(to: path)
        case .saveTopology(let path): return saveTopology(to: path)
        case .share(let command): return share(command)
        }
        return nil
    }

    private mutating func seek(to instant: Instant) -> Notice? {
        clusters.seek(to: instant)
        let beginning = clusters.first.history.beginning.instant
        guard instant < beginning else { return nil }
        return Notice(
            "events before \(beginning.briefClock) are only in the log, which --replay shows after "
                + "the run")
    }

    // MARK: The run stack

    /// Keeps the clusters and their `run`, so that the user can return to them.
    mutating func pushRun(_ run: RunState) {
        runStack = runStack.suffix(Self.maxRunStackDepth - 1) + [(clusters, run)]
    }

    /// Returns to the previous run. A lesson without a previous run returns to the playground.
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
            if state.context.refusal(of: .run(.reset)) == nil {
                notice.advice = adviceOnUndoing
            }
            return notice
        }

        let previous = state.run
        let result = state.perform(.run(.play), at: clock.now)
        return result.effect.flatMap { execute($0, from: previous, notice: result.response) }
    }

    /// Returns to the user's own run from a lesson or the minimal run.
    mutating func returnToUserRun() {
        while !state.run.mode.traits.isUserRun, !runStack.isEmpty { popRun() }
    }

    // MARK: Shrinking

    /// Starts or stops the shrinker to match the state, and shows the minimal run once it is found.
    mutating func pollShrinker() {
        guard case .playground(let playground) = state.run.mode, playground.shrinking.isSearching
        else {
            shrinker = nil
            return
        }

        let search = shrinker ?? BackgroundShrinker(clusters.first)
        shrinker = search
        switch search.outcome {
        case nil:
            state.run.mode = .playground(PlaygroundMode(shrinking: .searching(search.progress)))
        case .nothing(let reason)?:
            shrinker = nil
            state.run.mode = .playground(PlaygroundMode())
            announce(.long(reason))
        case .found(let cluster, let run)?:
            // Do not interrupt the user in a menu or on the command line.
            guard !state.input.popup.isOpen else { return }
            shrinker = nil
            minimalRun = cluster
            state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
            perform(.run(.shrink))
        }
    }

    // MARK: Sharing and exporting

    /// Shows and copies `given`, or the command that repeats the run if it is nil.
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
    private mutating func export(to path: String?) -> Notice {
        let screen = render(state)
        replayBuffer.recordLast(screen, in: state.shownTheme)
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
