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
    /// The display time of the notice that anti-entropy has been switched on.
    private static let antiEntropyNoticeDuration = Duration.seconds(4)

    /// Performs the action that `key` is currently bound to.
    mutating func press(_ key: Key) {
        guard let action = state.action(for: key) else { return }
        let (previous, awaitedAntiEntropy) = (noticeDeadline, state.awaitsAntiEntropy)
        perform(action)
        if action == .run(.play), let next = state.action(for: key), IntroMode.passesOn(next) {
            return press(key)
        }
        if noticeDeadline == previous {
            let hasStarted =
                awaitedAntiEntropy && state.run.experiment.defersAntiEntropy
                && !state.awaitsAntiEntropy
            let duration = hasStarted ? Self.antiEntropyNoticeDuration : Self.noticeDuration
            noticeDeadline = state.notice.map { _ in clock.now + duration }
        }
    }

    /// Applies `action` to the screen, and then performs its effect.
    mutating func perform(_ action: Action) {
        let previous = state
        // A key ends a pause for reading, unless it only shows or exports the same moment.
        switch action {
        case .view, .display, .output: break
        case .quit, .close, .point, .help, .menu, .input, .selection, .message, .time, .cluster,
            .run, .lesson, .puzzle, .pareto:
            pacing.readingEnd = nil
        }
        guard var effect = state.apply(action) else { return pacing.plan(for: state) }
        if case .commands(let commands) = effect {
            effect = newRun(for: CommandImpact(of: commands, on: clusters.first.scenario)) ?? effect
        }
        if !playPuzzle(effect, from: previous) {
            // While the user tries combinations, only the original cluster is kept on the stack.
            let isUndoable =
                action == .pareto(.run)
                ? !previous.isCombination : effect.canBeUndone(in: previous.run.cluster)
            if isUndoable, previous.run.mode.behavior.isKept(after: effect) {
                pushRun(previous.run)
            }
            execute(effect, from: previous)
        }
        // The next key may depend on this change.
        if !hasQuit { updateState() }
    }

    /// Performs `effect`; `previous` is the screen before its action.
    private mutating func execute(_ effect: Effect, from previous: DashboardState) {
        switch effect {
        case .quit: hasQuit = true
        case .seek(let instant): seek(to: instant)
        case .step(let unit): head(for: unit.waypoint(from: clusters.now))
        case .stepBack(let unit):
            if !clusters.stepBack(unit) { state.notice = "no \(unit.name) in the 30 s before" }
        case .advance(let waypoint):
            // Skip the part that has already been simulated.
            clusters.seek(to: .distantFuture)
            head(for: waypoint)
        case .commands(let commands): apply(commands)
        case .message(let effect): execute(effect, from: previous)
        case .hideEarlierRun: clusters.first.hideEarlierRun()
        case .closeComparison(let change): clusters.first.closedChange = change
        case .restart(let scenario): restart(as: scenario, after: previous)
        case .start(let scenes): clusters = Clusters(scenes)
        case .replay(let files): if !replay(with: files) { state.notice = nil }
        case .endRace: clusters.endRace()
        case .openLesson(let step, let atAnswer):
            open(step)
            if atAnswer { skipToAnswer() }
        // Outside a puzzle there are no moves.
        case .puzzle: break
        case .showMinimalRun(let run):
            guard let minimalRun else { break }
            clusters = Clusters(minimalRun)
            state.show(run, of: minimalRun.scenario)
        case .popRun(let next):
            popRun()
            if let next { perform(.run(next)) }
        case .export(let path): export(to: path)
        case .saveTopology(let path): saveTopology(to: path)
        case .share(let command): share(command)
        }
    }

    private mutating func seek(to instant: Instant) {
        clusters.seek(to: instant)
        let beginning = clusters.first.history.beginning.instant
        guard instant < beginning else { return }
        state.notice =
            "events before \(beginning.briefClock) are only in the log, which --replay shows after "
            + "the run"
    }

    // MARK: The run stack

    /// Keeps the clusters and their `run`, so that the user can return to them.
    mutating func pushRun(_ run: RunState) {
        runStack = runStack.suffix(Self.maxRunStackDepth - 1) + [(clusters, run)]
    }

    /// Returns to the previous run. A lesson without a previous run returns to the playground.
    private mutating func popRun() {
        if let entry = runStack.popLast() {
            clusters = entry.clusters
            state.run = entry.run
            state.input.popup = .closed
            state.notice = "back to your cluster"
        } else if state.run.mode.traits.isUserRun {
            state.notice = "there is no previous run"
        } else {
            let previous = state
            execute(state.play(), from: previous)
        }
    }

    /// Returns to the user's own run from a lesson or the minimal run.
    mutating func returnToUserRun() {
        while !state.run.mode.traits.isUserRun, !runStack.isEmpty { popRun() }
    }

    // MARK: Shrinking

    /// Starts or stops the shrinker to match the state, and shows the minimal run once it is found.
    mutating func pollShrinker() {
        guard case .playground(var playground) = state.run.mode, playground.shrinking.isSearching
        else {
            shrinker = nil
            return
        }
        let search = shrinker ?? BackgroundShrinker(clusters.first)
        shrinker = search
        switch search.outcome {
        case nil:
            playground.shrinking = .searching(search.progress)
            state.run.mode = .playground(playground)
        case .nothing(let reason)?:
            (shrinker, playground.shrinking) = (nil, .idle)
            state.run.mode = .playground(playground)
            showNotice(reason, for: Self.longNoticeDuration)
        case .found(let cluster, let run)?:
            // Do not interrupt the user in a menu or on the command line.
            guard !state.input.popup.isOpen else { return }
            (shrinker, minimalRun, playground.shrinking) = (nil, cluster, .found(run))
            state.run.mode = .playground(playground)
            perform(.run(.shrink))
            if let notice = state.notice { showNotice(notice) }
        }
    }

    // MARK: Sharing and exporting

    /// Shows and copies `given`, or the command that repeats the run if it is nil.
    mutating func share(_ given: String?) {
        if given == nil { clusters.reachRoundTime(of: state) }
        do {
            let command = try given ?? clusters.first.command(in: state.preferences.challenge)
            copiedText = command
            showNotice(command, for: Self.longNoticeDuration)
        } catch {
            showNotice("the run is too long for a line, and \(error)", for: Self.longNoticeDuration)
        }
    }

    /// Writes the file at `path`, or files of all kinds if it is nil.
    private mutating func export(to path: String?) {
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
        state.notice = receipt.notice
    }
}
