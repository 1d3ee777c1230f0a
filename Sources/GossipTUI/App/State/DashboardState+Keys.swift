/// The meaning of keys, which depends on the part of the screen that receives them.
///
/// `keys.mainScreen` has the bindings of the main screen. The notice, the view, the mode and an
/// open popup may each give a key another meaning.
extension DashboardState {
    private static let menuPageRows = 8

    private static let menuActions: [Key: Action] = [
        .up: .menu(.choose(-1)), "k": .menu(.choose(-1)), .pageUp: .menu(.choose(-menuPageRows)),
        .down: .menu(.choose(1)), "j": .menu(.choose(1)), .pageDown: .menu(.choose(menuPageRows)),
        .left: .menu(.change(-1)), "h": .menu(.change(-1)),
        .right: .menu(.change(1)), "l": .menu(.change(1)),
        .enter: .menu(.typeValue), ":": .menu(.typeValue), .escape: .close,
    ]

    /// Returns the action that `key` stands for at the moment; nil if there is none.
    func action(for key: Key) -> Action? {
        // The key that repaints the screen works even in a popup. It must be a control key for
        // that, because the user may want to type any other key as text.
        if case .control = key, KeyMap.action(for: key, in: keys.mainScreen) == .display(.redraw) {
            return .display(.redraw)
        }

        if let action = boundAction(for: key) { return action }

        // A letter outside ASCII suggests a keyboard layout in which the keys do not work.
        guard case .character(let character) = key, character.isLetter, !character.isASCII else {
            return nil
        }
        return .input(.explainLayout(character))
    }

    /// Returns the action that `key` is bound to in the open popup, or else on the main screen.
    ///
    /// The order of the cases matters. The command line takes every key. Pasted text and the mouse
    /// come next, whatever is open. The key that quits comes before the keys of each popup.
    private func boundAction(for key: Key) -> Action? {
        // The key's meaning apart from popups, modes and views. Popups fall back on it. A notice
        // may offer keys of its own while it is shown, such as 0 in "0 heals".
        let global = KeyMap.action(for: key, in: notice.offeredKeys + keys.mainScreen)
        // A search in the help takes text, which may be pasted or contain the key that quits.
        let isSearchingHelp = input.popup.helpBrowser?.search != nil

        return switch (input.popup, key) {
        case (.commandLine(let line), _): line.action(for: key)
        case (_, .paste) where !isSearchingHelp: .input(.refusePaste)
        case (_, .mouse(let mouse)): run.mode.behavior.action(for: mouse, in: self)
        // No popup is open. The mode decides, and by default it calls `usualAction`.
        case (.closed, _): run.mode.behavior.action(for: key, in: self)
        // Unless text is being typed, a key that would quit closes the popup. Ctrl-C still quits.
        case _ where global == .quit && !isSearchingHelp: key == .control("c") ? .quit : .close
        case (.menu, _): Self.menuActions[key] ?? (run.mode.traits.hasMainKeys ? global : nil)
        case (.help(let browser), _): browser.action(for: key, usually: global)
        case (.partitionMenu, _): KeyMap.action(for: key, in: keys.partitionMenu) ?? global
        }
    }

    /// Returns the action of `key` if neither a popup nor the mode takes it: that of the notice,
    /// the view or the main screen, in this order. Nil if there is none.
    func usualAction(for key: Key) -> Action? {
        KeyMap.action(for: key, in: notice.offeredKeys)
            ?? run.views.current.definition.action(for: key, in: self)
            ?? KeyMap.action(for: key, in: keys.mainScreen)
    }

    // MARK: While the model is busy

    /// Shows as much of the effect of `key` as needs no cluster. Returns true if the key quits.
    ///
    /// The main loop calls this on its copy of the state while `DashboardModel` is busy simulating.
    /// The model gets the same key later, and its state then replaces this one.
    mutating func preview(_ key: Key) -> Bool {
        guard let action = action(for: key) else { return false }

        // Reading a latency map or a protocol file may be slow, so only the model runs such a line.
        // The preview just closes the command line.
        let slowWords = ["latency-map", "protocol", ".py"]
        let typed = input.popup.commandLine?.text ?? ""
        if action == .input(.runLine), slowWords.contains(where: { typed.contains($0) }) {
            _ = perform(.close, at: .now)
            return false
        }

        // Try the action on a copy. If it concerns only the screen, the copy is the whole result.
        var next = self
        guard let effect = next.perform(action, at: .now).effect else {
            self = next
            return false
        }

        // The action has an `Effect`, which only the model can perform. Take only the
        // changes below. The others may refer to nodes or runs that the effect has yet to create.
        input = next.input
        notice = next.notice
        run.clock.playback = next.run.clock.playback
        let endsIntro = action == .run(.startPlayground)
        if endsIntro { run.mode = next.run.mode }
        return effect == .quit
    }

    /// Returns true if `key` leaves the lesson's chapter on the screen, or starts it again. The
    /// model can then stop simulating that chapter.
    func leavesChapter(by key: Key) -> Bool {
        guard case .lesson = run.mode else { return false }
        return action(for: key).map(LessonMode.leavesChapter) ?? false
    }
}
