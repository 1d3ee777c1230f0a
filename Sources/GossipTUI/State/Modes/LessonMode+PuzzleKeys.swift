import Engine
import Lessons

/// The keys of a puzzle, a chapter in which the user changes the cluster to reach a goal.
///
/// Some moves need a *pair* of nodes, which the user picks one after the other. Depending on the
/// puzzle, that adds or removes the link between them, or drops a message between them.
///
/// `shown` is the chapter on the screen.
extension LessonMode {
    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action? {
        // ← and → turn pages, as in any chapter, unless they select nodes.
        if key == .left || key == .right, !shown.selectsWithArrows { return nil }

        // The key keeps its meaning from the main screen, if puzzles allow that.
        let usual = KeyMap.action(for: key, in: state.keys.mainScreen)
        if let usual, let action = meaning(of: usual, in: puzzle, state) { return action }

        // Otherwise it may be one of the puzzle's own keys.
        let hasSelection = isChoosingPair(in: state) || state.run.selectedMessage != nil
        let hasProofOrHint = puzzle.proof != nil || !shown.chapter.more.isEmpty
        switch key {
        case .escape where hasSelection: return .close
        case " ": return .puzzle(.replay)
        case "u", .backspace: return .puzzle(.undo)
        case "R": return .puzzle(.reset)
        case "s": return .output(.share)
        case "m" where hasProofOrHint: return .lesson(.toggleMore)
        default: return nil
        }
    }

    /// Returns true if the user has chosen the first node of a pair, and not yet the second.
    private func isChoosingPair(in state: DashboardState) -> Bool {
        state.run.selection.linkStart != nil
    }

    /// Returns the meaning of an action of the main screen in a puzzle; nil if it has none.
    private func meaning(of action: Action, in puzzle: Puzzle, _ state: DashboardState) -> Action? {
        // The action that picks the selected node as one of a pair, whatever the pair is for.
        let pickNode = Action.cluster(.toggleLink)
        let pairDropsMessage = puzzle.dragsDrop
        let pairTogglesLink = puzzle.changes.contains(.links)

        if case .cluster(.toggleLink) = action {
            return pairDropsMessage || pairTogglesLink ? pickNode : .puzzle(.refuse)
        }
        // The menu's key, usually Enter, also confirms the second node of a pair.
        if case .menu(.open) = action {
            if isChoosingPair(in: state) { return pickNode }
            return state.menu.parameters.isEmpty ? nil : action
        }
        // If no message is selected, the key that drops one lets the user name it by its two nodes.
        if case .message(.alter(.drop, nil)) = action {
            return pairDropsMessage && state.run.selectedMessage == nil ? pickNode : action
        }
        return worksAsOnMainScreen(action) ? action : nil
    }

    /// Returns true for the actions that a puzzle takes over unchanged.
    private func worksAsOnMainScreen(_ action: Action) -> Bool {
        switch action {
        case .cluster(.killOrRestart), .cluster(.nextTopology), .cluster(.previousTopology),
            .cluster(.cycleBatchInterval), .selection(.move), .input(.type), .message:
            return true
        // All other actions, including the rest of `.cluster`, `.selection` and `.input`.
        case .quit, .close, .point, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            return false
        }
    }
}
