import Drawing
import Engine
import Formats
import Lessons
import Text

/// The meaning of keys, which depends on the part of the screen that receives them.
extension DashboardState {
    private static let menuActions: [Key: Action] = [
        .up: .chooseParameter(-1), "k": .chooseParameter(-1), .pageUp: .chooseParameter(-8),
        .down: .chooseParameter(1), "j": .chooseParameter(1), .pageDown: .chooseParameter(8),
        .left: .changeParameter(-1), "h": .changeParameter(-1),
        .right: .changeParameter(1), "l": .changeParameter(1),
        .enter: .typeParameter, ":": .typeParameter, .escape: .close,
    ]

    /// The keys for choosing a point of the Pareto front, while it is on the screen.
    private static let frontActions: [Key: Action] = [
        .left: .chooseCombination(-1), .right: .chooseCombination(1), .enter: .runCombination,
    ]

    /// Returns the action that `key` stands for at the moment; nil if there is none.
    func action(for key: Key) -> Action? {
        // A damaged screen can be repainted in every mode, unless the key could be text.
        if case .control = key, KeyMap.action(for: key, in: keys.watching) == .redraw {
            return .redraw
        }
        if let action = boundAction(for: key) { return action }
        guard case .character(let character) = key, character.isLetter, !character.isASCII else {
            return nil
        }
        return .explainLayout(character)
    }

    private func boundAction(for key: Key) -> Action? {
        if case .paste = key, mode != .commandLine, mode != .help || helpSearch == nil {
            return .refusePaste
        }
        if isIntro { return key == .control("c") || key == "q" ? .quit : .play }
        if mode == .commandLine {
            switch key {
            case .escape: return .close
            case .backspace where commandLine.text.isEmpty: return .close
            case .enter: return .runLine
            case .control("c"): return .quit
            case .mouse: return nil
            default: return .edit(key)
            }
        }
        if case .mouse(let mouse) = key { return action(for: mouse) }
        if let lesson, mode == .watching { return action(for: key, in: lesson) }
        let usual = KeyMap.action(for: key, in: keys.bindings(in: mode == .help ? .map : view))
        // Only Ctrl-C ends the program while something is open.
        if mode != .watching, helpSearch == nil, usual == .quit, key != .control("c") {
            return .close
        }
        switch mode {
        case .menu: return Self.menuActions[key] ?? (lesson == nil || usual == .quit ? usual : nil)
        case .help: return helpAction(for: key, usually: usual)
        case .partitionMenu: return KeyMap.action(for: key, in: keys.partitionMenu) ?? usual
        case .watching, .commandLine:
            // Right after the partition key, a digit selects another kind of partition.
            if awaitsCut, let cut = KeyMap.action(for: key, in: keys.partitionMenu), cut != .close {
                return cut
            }
            return (isFrontOpen ? Self.frontActions[key] : nil) ?? usual
        }
    }

    private func action(for mouse: Mouse) -> Action? {
        if let lesson { return action(for: mouse, in: lesson) }
        return footerAction(at: mouse) ?? (mode == .help ? nil : .point(mouse))
    }

    private func helpAction(for key: Key, usually usual: Action?) -> Action? {
        switch (key, helpSearch) {
        case ("/", nil): return .searchHelp("")
        case (.character(let character), let text?): return .searchHelp("\(text)\(character)")
        case (.paste(let pasted), let text?):
            let words = pasted.prefix(100).split(whereSeparator: \.isWhitespace)
            return .searchHelp(text + words.joined(separator: " "))
        case (.backspace, let text?):
            return .searchHelp(text.isEmpty ? nil : String(text.dropLast()))
        case (.escape, _?): return .searchHelp(nil)
        default: break
        }
        switch (key, usual) {
        // The arrows always scroll, as the help says.
        case (.down, _), (_, .select(.down)): return .scrollHelp(1)
        case (.up, _), (_, .select(.up)): return .scrollHelp(-1)
        case (.pageDown, _): return .scrollHelp(10)
        case (.pageUp, _): return .scrollHelp(-10)
        case (_, .quit), (_, .toggleHelp), (_, .close): return usual
        // Other actions would change things hidden by the help.
        default: return nil
        }
    }
}

/// The effects of actions on the screen.
extension DashboardState {
    /// Applies `action` to the screen state. Returns the follow-up action for the clusters; nil if
    /// there is none.
    mutating func apply(_ action: Action) -> Action? {
        // A redraw changes only the terminal, which the main loop owns.
        if action == .redraw { return nil }
        notice = nil
        awaitsCut = action == .toggleCut
        // The minimal run is only for viewing: the model reruns the user's own run instead.
        if shortest.shownRun != nil && (action == .again || action == .newSeed) { return action }
        if let rejection = rejection(to: action) { return refuse(rejection) }
        if let meaning = messageAction(for: action) { return browse(meaning) }
        switch action {
        case .close: return close()
        case .lessonHelp: lesson?.showsHelp.toggle()
        case .toggleHelp where lesson != nil: return apply(.lessonHelp)
        case .toggleHelp:
            (mode, helpOffset, helpSearch) = (mode == .help ? .watching : .help, 0, nil)
        case .scrollHelp(let lines):
            let last = help.overflow(columns: columns, rows: rows)
            helpOffset = min(max(0, helpOffset + lines), last)
        case .searchHelp(let text): (helpSearch, helpOffset) = (text, 0)
        case .openPartitionMenu: mode = .partitionMenu
        case .openMenu:
            mode = .menu
            if !parameters.contains(parameter) { parameter = parameters[0] }
        case .chooseParameter(let step): chooseParameter(step)
        case .changeParameter(let step): return changeParameter(step)
        case .typeParameter:
            return apply(.type(parameter.isFlag ? parameter.name : "\(parameter.name) "))
        case .type(let text):
            mode = .commandLine
            commandLine.begin(with: text)
        case .runLine:
            mode = .watching
            return run(commandLine.take())
        case .edit(let key): commandLine.edit(with: key)
        case .point(let mouse):
            marksSelection = true
            return point(mouse)
        case .refusePaste:
            let hint = "; press \(keys.label(for: .type(""))) to type a command"
            notice = "pasted text is ignored" + (lesson == nil ? hint : "")
        case .explainLayout(let character):
            notice = "\(character) is not a key here: switch to a Latin keyboard layout"
        case .toggleMouse:
            preferences.usesMouse.toggle()
            notice = preferences.usesMouse ? "mouse on" : "mouse off: the terminal can select text"
        case .theme(let theme):
            guard display.hasColor else {
                notice =
                    "no colours: the terminal has none, or NO_COLOR is set, which --theme overrides"
                break
            }
            preferences.theme = theme ?? Theme.allCases.element(1, after: preferences.theme)
            notice = "theme: \(preferences.theme.rawValue)"
        case .glyphs(let glyphs):
            guard display.hasUnicode else {
                return refuse("this terminal shows only ASCII, or --glyphs ascii is set")
            }
            preferences.glyphs = glyphs ?? GlyphSet.allCases.element(1, after: preferences.glyphs)
            notice = "symbols: \(preferences.glyphs.rawValue)"
        case .histogram(let measure): showHistogram(of: measure)
        case .nextLatencyScale:
            preferences.latencyScale = LatencyScale.allCases.element(
                1, after: preferences.latencyScale)
            notice = "latency axis: \(preferences.latencyScale.rawValue)"
        case .nextView: mainPane = ViewKind.allCases.element(1, after: view).mainPane
        case .previousView: mainPane = ViewKind.allCases.element(-1, after: view).mainPane
        case .show(let pane): mainPane = pane
        case .open(let view): self.view = view
        case .toggleStatistics: view = view == .map ? .statistics : .map
        case .zoom(let isZoomed): zoom(isZoomed ?? !self.isZoomed)
        case .scroll(let lines):
            if shows(.log) { scrollLog(by: lines) } else { scrollValues(by: lines) }
        case .log(let filter): filterLog(by: filter ?? logFilter.next)
        case .select(let direction):
            marksSelection = true
            selectedNode = clusterLayout.neighbor(of: selectedNode, toward: direction)
        case .selectNode(let node):
            (marksSelection, selectedNode) = (true, node)
            notice = "\(snapshot.names[node]) is selected"
        case .toggleValue: toggleValue()
        case .follow(let value): follow(value)
        case .slowestValue: followSlowestValue()
        case .olderValue: moveValue(by: -1)
        case .newerValue: moveValue(by: 1)
        case .message(let action): return browse(action)
        case .searchFront: toggleSearch()
        case .chooseCombination(let step): front.choose(step)
        case .runCombination: return runCombination()
        case .shrinkRun: return shrinkRun()
        case .answer(let choice): lesson?.answer(choice)
        case .lessonForward: return lessonForward()
        case .lessonMore: lesson?.showsMore.toggle()
        case .showContents(let selection): lesson?.contents = selection
        default: return action.changesCluster ? change(action) : move(action)
        }
        return nil
    }

    /// Handles an action that controls playback or starts another run.
    private mutating func move(_ action: Action) -> Action? {
        explainPace(after: action)
        switch action {
        case .togglePause: playback = playback == .paused ? .playing : .paused
        case .pause(let isPaused): playback = isPaused ? .paused : .playing
        case .faster: speed.goFaster()
        case .slower: speed.goSlower()
        case .speed(let speed):
            self.speed = speed
            notice = "speed \(speed.label)"
        case .stopAtMistake: toggleStop()
        case .nextStepUnit:
            let unit = StepUnit.all.element(1, after: preferences.stepUnit)
            preferences.stepUnit = unit
            notice = "a step is \(unit.eventName.map { "one \($0)" } ?? unit.name)"
        case .step(nil) where race?.course.map { $0.heats.last?.isOver ?? true } ?? false:
            return startNextValue()
        case .step(let unit):
            (playback, preferences.stepUnit) = (.paused, unit ?? preferences.stepUnit)
            return whileRunning(.step(preferences.stepUnit))
        case .stepBack(let unit):
            (playback, preferences.stepUnit) = (.paused, unit ?? preferences.stepUnit)
            return .stepBack(preferences.stepUnit)
        case .skip(let span): return seek(to: now + span)
        case .seek(let instant): return seek(to: instant)
        case .goLive:
            playback = .playing
            keepPace()
            return .seek(timeline.end)
        case .again: return again(seed: snapshot.scenario.seed)
        case .newSeed: return again(seed: snapshot.scenario.seed &+ 1)
        case .toggleRace: return toggleRace()
        case .race(let scenarios, let names): return start(race: scenarios, names: names)
        case .play: return play()
        case .wave: return startWave()
        case .lesson(nil) where lesson != nil: return leaveLesson()
        case .lesson(let index): return opening(chapter: index)
        default: return action
        }
        return nil
    }

    /// Closes the open overlay or mode, or returns to the previous run.
    private mutating func close() -> Action? {
        if mode == .watching {
            if linkStart.take() != nil { return refuse("no link is changed") }
            if deselectMessage() { return nil }
            if details.earlierRun != nil { return .close }
            if lesson != nil { return .popRun }
            if race != nil { return toggleRace() }
            if isZoomed {
                isZoomed = false
            } else if shortest.shownRun != nil || hasPreviousRun && snapshot.scenario == .wave {
                return .popRun
            }
        }
        mode = .watching
        commandLine.begin()
        return nil
    }

    /// Shows `instant`, which may still lie in the future, and pauses there.
    mutating func seek(to instant: Instant) -> Action? {
        playback = .paused
        guard instant > timeline.end else { return .seek(max(.zero, instant)) }
        return whileRunning(.advance(Waypoint(limit: instant)))
    }

    // MARK: Other runs

    private mutating func again(seed: UInt64) -> Action? {
        var scenario = snapshot.scenario
        scenario.seed = seed
        if let names = race?.names {
            return start(race: snapshots.map { $0.scenario.seeded(seed) }, names: names)
        }
        resetKeepingChoices(nodeCount: scenario.nodeCount)
        notice = "new run, seed \(seed)"
        return .restart(scenario)
    }

    /// Ends the intro, and starts the playground cluster.
    private mutating func play() -> Action? {
        reset(nodeCount: Scenario.playground.nodeCount)
        selectedNode = NodeID(Scenario.playground.nodeCount / 2)
        (speed, view) = (.opening, .map)
        notice =
            "Your turn: \(keys.label(for: .broadcast(at: nil))) broadcasts, "
            + "\(keys.label(for: .nextTopology)) changes topology, "
            + "\(keys.label(for: .toggleCut)) partitions, "
            + "\(keys.label(for: .lesson(nil))) is a lesson."
        defersAntiEntropy = true
        return .restart(.playground.withoutAntiEntropy)
    }

    private mutating func startWave() -> Action? {
        reset(nodeCount: Scenario.wave.nodeCount)
        (speed, view) = (.real, .map)
        notice =
            "a wave through \(Scenario.wave.nodeCount.grouped) nodes; a partition starts at 6 s, and "
            + "\(keys.label(for: .popRun)) goes back"
        return .start([Intro.wave])
    }
}
