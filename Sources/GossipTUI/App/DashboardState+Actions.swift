import Drawing
import Engine
import Formats
import Lessons
import Text

/// Applying actions to the screen.
extension DashboardState {
    /// Applies `action` to the screen. Returns the work that is left for the model; nil if there is
    /// none.
    ///
    /// The mode gets the action first, and then, unless it is refused, the view.
    mutating func apply(_ action: Action) -> Effect? {
        // A redraw changes only the terminal, which the main loop owns.
        if action == .display(.redraw) { return nil }
        notice = nil
        if !input.popup.isOpen {
            input.popup = action == .cluster(.toggleCut) ? .awaitingPartitionDigit : .closed
        }
        if case .handled(let effect) = run.mode.behavior.respond(to: action, in: &self) {
            return effect
        }
        if let reason = refusal(of: action) { return refuse(reason) }
        if case .handled(let effect) = run.views.current.definition.respond(to: action, in: &self) {
            return effect
        }
        switch action {
        case .quit: return .quit
        case .close: return close()
        case .point(let mouse): return point(mouse)
        case .help(let action): showHelp(action)
        case .menu(let action): return useMenu(action)
        case .input(let action): return takeInput(action)
        case .display(let action): changeDisplay(action)
        case .view(let action): changeView(action)
        case .selection(let action): select(action)
        case .message(let action): return browse(action)
        case .time(let action): return controlTime(action)
        case .cluster(let action): return change(action)
        case .run(let action): return startRun(action)
        case .lesson(let action): return enterLesson(action)
        case .puzzle(let action): return .puzzle(action)
        case .pareto(.toggleSearch): toggleSearch()
        case .pareto(.choose(let step)): paretoSearch.choose(step)
        case .pareto(.run): return runCombination()
        case .output(.export(let path)): return .export(path)
        case .output(.saveTopology(let path)): return .saveTopology(path)
        case .output(.share): return .share(nil)
        }
        return nil
    }

    /// Closes the innermost thing that is open; last of all, the mode.
    private mutating func close() -> Effect? {
        if input.popup.isOpen {
            input.popup = .closed
            return nil
        }
        if run.selection.linkStart.take() != nil { return refuse("no link is changed") }
        if deselectMessage() { return nil }
        if run.views.mainPane == .uplink {
            toggleUplink()
            return nil
        }
        if run.cluster.details.path?.isChosen == true, run.views.spread.followsSelection {
            run.views.spread.followsSelection = false
            return nil
        }
        if run.cluster.details.earlierRun != nil { return .hideEarlierRun }
        guard run.views.isZoomed else { return run.mode.behavior.close(in: &self) }
        run.views.isZoomed = false
        return nil
    }

    private mutating func showHelp(_ action: HelpAction) {
        switch action {
        case .toggle: input.popup = input.popup.helpBrowser == nil ? .help(HelpBrowser()) : .closed
        case .scroll(let lines):
            guard var browser = input.popup.helpBrowser else { return }
            let last = help.overflow(columns: columns, rows: rows)
            browser.offset = min(max(0, browser.offset + lines), last)
            input.popup = .help(browser)
        case .search(let text): input.popup = .help(HelpBrowser(search: text))
        }
    }

    private mutating func useMenu(_ action: MenuAction) -> Effect? {
        switch action {
        case .open:
            input.popup = .menu
            if !parameters.contains(run.views.menuRow) {
                run.views.menuRow = parameters.first ?? run.views.menuRow
            }
        case .choose(let step): chooseParameter(step)
        case .change(let step): return changeParameter(step)
        case .typeValue:
            return takeInput(
                .type(
                    run.views.menuRow.isFlag ? run.views.menuRow.name : "\(run.views.menuRow.name) "
                ))
        }
        return nil
    }

    private mutating func takeInput(_ action: InputAction) -> Effect? {
        switch action {
        case .type(let text):
            input.openCommandLine(with: text, assignments: run.cluster.fileAssignments)
        case .edit(let key): input.editCommand(with: key)
        case .runLine: return runCommand(input.takeCommand())
        case .refusePaste:
            let hint = "; press \(keys.label(for: .input(.type("")))) to type a command"
            notice = "pasted text is ignored" + (run.mode.traits.hasMainKeys ? hint : "")
        case .explainLayout(let character):
            notice = "\(character) is not a key here: switch to a Latin keyboard layout"
        }
        return nil
    }

    private mutating func changeDisplay(_ action: DisplayAction) {
        switch action {
        case .redraw: break
        case .toggleMouse:
            preferences.usesMouse.toggle()
            notice = preferences.usesMouse ? "mouse on" : "mouse off: the terminal can select text"
        case .theme where !display.hasColor:
            notice =
                "no colours: the terminal has none, or NO_COLOR is set, which --theme overrides"
        case .theme(let theme):
            preferences.theme = theme ?? Theme.allCases.element(1, after: preferences.theme)
            notice = "theme: \(preferences.theme.rawValue)"
        case .glyphs where !display.hasUnicode:
            notice = "this terminal shows only ASCII, or --glyphs ascii is set"
        case .glyphs(let glyphs):
            preferences.glyphs = glyphs ?? GlyphSet.allCases.element(1, after: preferences.glyphs)
            notice = "symbols: \(preferences.glyphs.rawValue)"
        case .histogram(let measure): showHistogram(of: measure)
        case .nextLatencyScale:
            preferences.latencyScale = LatencyScale.allCases.element(
                1, after: preferences.latencyScale)
            notice = "latency axis: \(preferences.latencyScale.rawValue)"
        }
    }

    private mutating func changeView(_ action: ViewAction) {
        switch action {
        case .next:
            run.views.mainPane = ViewKind.allCases.element(1, after: run.views.current).mainPane
        case .previous:
            run.views.mainPane = ViewKind.allCases.element(-1, after: run.views.current).mainPane
        case .open(let view): run.views.open(view)
        case .toggleSpread: run.views.toggleSpread()
        case .toggleUplink: toggleUplink()
        case .show(let pane): run.views.mainPane = pane
        case .toggleStatistics: run.views.current = run.views.current == .map ? .statistics : .map
        case .zoom(let isZoomed): zoom(isZoomed ?? !self.run.views.isZoomed)
        case .scroll(let lines):
            if shows(.log) { scrollLog(by: lines) } else { scrollValues(by: lines) }
        case .filterLog(let filter): filterLog(by: filter ?? nextLogFilter)
        }
    }

    private mutating func select(_ action: SelectionAction) {
        switch action {
        case .move(let direction):
            run.selection.isMarked = true
            run.views.spread.followsSelection = true
            run.selection.node = neighbor(of: run.selection.node, toward: direction)
        case .node(let node):
            run.selection.isMarked = true
            run.views.spread.followsSelection = true
            run.selection.node = node
            notice = "\(run.cluster.snapshot.names[node]) is selected"
        case .toggleValue: toggleValue()
        case .follow(let value): follow(value)
        case .slowestValue: followSlowestValue()
        case .olderValue: moveValue(by: -1)
        case .newerValue: moveValue(by: 1)
        }
    }

    private mutating func controlTime(_ action: TimeAction) -> Effect? {
        explainPace(after: action)
        switch action {
        case .togglePause: run.clock.playback = run.clock.playback == .paused ? .playing : .paused
        case .pause(let isPaused): run.clock.playback = isPaused ? .paused : .playing
        case .faster, .slower:
            if action == .faster { run.clock.speed.goFaster() } else { run.clock.speed.goSlower() }
            preferences.hasAutomaticSpeed = false
        case .speed(let speed):
            self.run.clock.speed = speed
            preferences.hasAutomaticSpeed = false
            notice = "speed \(speed.label)"
        case .stopAtMistake: toggleStop()
        case .nextStepUnit:
            let unit = StepUnit.all.element(1, after: preferences.stepUnit)
            preferences.stepUnit = unit
            notice = "a step is \(unit.eventName.map { "one \($0)" } ?? unit.name)"
        case .step(nil) where stepsThroughUplink: return stepInUplink()
        case .stepBack(nil) where stepsThroughUplink: return stepBackInUplink()
        case .step(let unit):
            preferences.stepUnit = unit ?? preferences.stepUnit
            if let jumpTarget = run.clock.jumpTarget, case .time(let span) = stepUnit {
                return seek(to: jumpTarget + span)
            }
            run.clock.playback = .paused
            return whileRunning(.step(stepUnit))
        case .stepBack(let unit):
            run.clock.playback = .paused
            preferences.stepUnit = unit ?? preferences.stepUnit
            return .stepBack(stepUnit)
        case .skip(let span): return seek(to: (run.clock.jumpTarget ?? run.cluster.now) + span)
        case .seek(let instant): return seek(to: instant)
        case .goLive:
            run.clock.playback = .playing
            run.clock.keepPace(with: run.cluster.realNodes)
            return .seek(run.cluster.timeline.end)
        }
        return nil
    }

    /// Shows `instant`, which may still lie in the future, and pauses there.
    mutating func seek(to instant: Instant) -> Effect? {
        run.clock.playback = .paused
        guard instant > run.cluster.timeline.end else { return .seek(max(.zero, instant)) }
        return whileRunning(.advance(Waypoint(limit: instant)))
    }

    private mutating func startRun(_ action: RunAction) -> Effect? {
        switch action {
        case .again: return again(seed: run.cluster.snapshot.scenario.seed)
        case .newSeed: return again(seed: run.cluster.snapshot.scenario.seed &+ 1)
        case .restart(let scenario): return .restart(scenario)
        case .toggleRace: return takeInput(.type("race "))
        case .race(let scenarios, let names): return start(race: scenarios, names: names)
        case .intro:
            run.mode = .intro(IntroMode())
            run.cluster.rivals = []
            return .start([Intro.scene])
        case .play: return play()
        case .wave: return startWave()
        case .back: return .popRun()
        // Each mode shrinks, or says why it cannot.
        case .shrink: return nil
        }
    }

    /// Handles a request about lessons in the other modes.
    private func enterLesson(_ action: LessonAction) -> Effect? {
        switch action {
        case .chapter(let index):
            let latest = preferences.catalog.resumption
            return .openLesson(index.map { LessonStep(latest.lesson, index: $0) } ?? latest)
        case .open(let lesson, let index):
            return .openLesson(preferences.catalog.step(in: lesson, chapter: index))
        case .step(let step): return .openLesson(step)
        case .showContents, .answer, .forward, .back, .returnTo, .toggleMore, .toggleHelp:
            return nil
        }
    }
}
