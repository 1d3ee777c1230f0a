/// The meaning of keys, which depends on the part of the screen that receives them.
extension DashboardState {
    /// The keys of the settings menu.
    private static let menuActions: [Key: Action] = [
        .up: .menu(.choose(-1)), "k": .menu(.choose(-1)), .pageUp: .menu(.choose(-8)),
        .down: .menu(.choose(1)), "j": .menu(.choose(1)), .pageDown: .menu(.choose(8)),
        .left: .menu(.change(-1)), "h": .menu(.change(-1)), .right: .menu(.change(1)),
        "l": .menu(.change(1)), .enter: .menu(.typeValue), ":": .menu(.typeValue), .escape: .close,
    ]

    /// Returns the action that `key` stands for at the moment; nil if there is none.
    func action(for key: Key) -> Action? {
        // A damaged screen can be repainted at any time, unless the key could be text.
        if case .control = key, KeyMap.action(for: key, in: keys.watching) == .display(.redraw) {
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
        // The key's meaning apart from popups, modes and views.
        let usual = KeyMap.action(for: key, in: notice.offeredKeys + keys.watching)
        let isSearchingHelp = input.popup.helpBrowser?.search != nil

        return switch (input.popup, key) {
        case (.commandLine(let line), _): line.action(for: key)
        case (_, .paste) where !isSearchingHelp: .input(.refusePaste)
        case (_, .mouse(let mouse)): run.mode.behavior.action(for: mouse, in: self)
        // This is `usualAction`, unless the mode has keys of its own.
        case (.closed, _): run.mode.behavior.action(for: key, in: self)
        // Only Ctrl-C ends the program while something is open.
        case _ where usual == .quit && !isSearchingHelp: key == .control("c") ? .quit : .close
        case (.menu, _): Self.menuActions[key] ?? (run.mode.traits.hasMainKeys ? usual : nil)
        case (.help(let browser), _): browser.action(for: key, usually: usual)
        case (.partitionMenu, _): KeyMap.action(for: key, in: keys.partitionMenu) ?? usual
        }
    }

    /// Returns the action of `key` on the main screen; nil if there is none.
    func usualAction(for key: Key) -> Action? {
        KeyMap.action(for: key, in: notice.offeredKeys)
            ?? run.views.current.definition.action(for: key, in: self)
            ?? KeyMap.action(for: key, in: keys.watching)
    }

    // MARK: While the model is busy

    /// Shows as much of the effect of `key` as needs no cluster. Returns true if the key quits.
    ///
    /// The model gets the same key later, and its state then replaces this one.
    mutating func preview(_ key: Key) -> Bool {
        guard let action = action(for: key) else { return false }

        // Reading a latency map or a protocol file may be slow, so only the model runs such a line.
        let slowWords = ["latency-map", "protocol", ".py"]
        let typed = input.popup.commandLine?.text ?? ""
        if action == .input(.runLine), slowWords.contains(where: { typed.contains($0) }) {
            _ = perform(.close, at: .now)
            return false
        }

        var next = self
        guard let effect = next.perform(action, at: .now).effect else {
            self = next
            return false
        }

        // The action has an effect, which only the model can perform. Take only these changes,
        // because the others may refer to nodes or runs that the effect has yet to create.
        input = next.input
        notice = next.notice
        run.clock.playback = next.run.clock.playback
        if action == .run(.play) { run.mode = next.run.mode }
        return effect == .quit
    }

    /// Returns true if `key` makes the runs of the chapter on the screen needless.
    func leavesChapter(by key: Key) -> Bool {
        guard case .lesson = run.mode else { return false }
        return action(for: key).map(LessonMode.leavesChapter) ?? false
    }
}
