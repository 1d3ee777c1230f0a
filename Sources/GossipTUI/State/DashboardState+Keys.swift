/// The meaning of keys, which depends on the part of the screen that receives them.
extension DashboardState {
    private static let menuActions: [Key: Action] = [
        .up: .menu(.choose(-1)), "k": .menu(.choose(-1)), .pageUp: .menu(.choose(-8)),
        .down: .menu(.choose(1)), "j": .menu(.choose(1)), .pageDown: .menu(.choose(8)),
        .left: .menu(.change(-1)), "h": .menu(.change(-1)),
        .right: .menu(.change(1)), "l": .menu(.change(1)),
        .enter: .menu(.typeValue), ":": .menu(.typeValue), .escape: .close,
    ]

    /// Returns the action that `key` stands for at the moment; nil if there is none.
    func action(for key: Key) -> Action? {
        // A damaged screen can be repainted at any time, unless the key could be text.
        if case .control = key, KeyMap.action(for: key, in: keys.watching) == .display(.redraw) {
            return .display(.redraw)
        }
        if let action = boundAction(for: key) { return action }
        guard case .character(let character) = key, character.isLetter, !character.isASCII else {
            return nil
        }
        return .input(.explainLayout(character))
    }

    private func boundAction(for key: Key) -> Action? {
        if popup == .commandLine { return commandLineAction(for: key) }
        if case .paste = key, popup != .help || helpBrowser.search == nil {
            return .input(.refusePaste)
        }
        if case .mouse(let mouse) = key { return mode.behavior.action(for: mouse, in: self) }
        guard let popup else { return mode.behavior.action(for: key, in: self) }
        let usual = KeyMap.action(for: key, in: keys.watching)
        // Only Ctrl-C ends the program while something is open.
        if usual == .quit, helpBrowser.search == nil {
            return key == .control("c") ? .quit : .close
        }
        return switch popup {
        case .menu: Self.menuActions[key] ?? (mode.traits.hasMainKeys ? usual : nil)
        case .help: helpBrowser.action(for: key, usually: usual)
        case .partitionMenu: KeyMap.action(for: key, in: keys.partitionMenu) ?? usual
        case .commandLine: nil
        }
    }

    /// Returns the action of `key` on the main screen; nil if there is none.
    func usualAction(for key: Key) -> Action? {
        // Right after the partition key, a digit selects another kind of partition.
        if awaitsCut, let cut = KeyMap.action(for: key, in: keys.partitionMenu), cut != .close {
            return cut
        }
        return view.definition.action(for: key, in: self)
            ?? KeyMap.action(for: key, in: keys.watching)
    }

    private func commandLineAction(for key: Key) -> Action? {
        switch key {
        case .escape: .close
        case .backspace where commandLine.text.isEmpty: .close
        case .enter: .input(.runLine)
        case .control("c"): .quit
        case .mouse: nil
        default: .input(.edit(key))
        }
    }
}
