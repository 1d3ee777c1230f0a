import Engine
import Lessons

/// The keys of a puzzle, a chapter in which the user changes the cluster to reach a goal.
///
/// Some moves need a *pair* of nodes. The user picks one node after the other with a key, or drags
/// from one to the other with the mouse. Both ways have the same effect, which depends on the
/// puzzle:
///
///     the puzzle allows changes of links   the pair's link is added or removed
///     it allows drops, but not links       a message between the two is dropped (`dragsDrop`)
///
/// `chapterState` is the chapter on the screen.
extension LessonMode {
    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action? {
        // ← and → turn pages, as in any chapter, unless they select nodes.
        if key == .left || key == .right, !chapterState.selectsWithArrows { return nil }

        // The key keeps its meaning from the main screen, if puzzles allow that.
        let usual = KeyMap.action(for: key, in: state.keys.mainScreen)
        if let usual, let action = meaning(of: usual, in: puzzle, state) { return action }

        // Otherwise it may be one of the puzzle's own keys.
        let hasSelection = isChoosingPair(in: state) || state.run.selectedMessage != nil
        let hasProofOrHint = puzzle.proof != nil || !chapterState.chapter.more.isEmpty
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
        // Despite its name, `.pickLinkEnd` only picks the selected node as one of a pair. The pair
        // then has the effect in the table above. At most one of the two flags is true.
        let pickNode = Action.cluster(.pickLinkEnd)
        let pairDropsMessage = puzzle.dragsDrop
        let pairTogglesLink = puzzle.changes.contains(.links)

        // The key that picks a node keeps its action, unless the puzzle has no use for a pair.
        if case .cluster(.pickLinkEnd) = action {
            return pairDropsMessage || pairTogglesLink ? pickNode : .puzzle(.explainAllowedMoves)
        }
        // The menu's key, usually Enter, also confirms the second node of a pair.
        if case .menu(.open) = action {
            if isChoosingPair(in: state) { return pickNode }
            return state.menu.parameters.isEmpty ? nil : action
        }
        // The key that drops a message has the target nil, which means the selected message. If
        // none is selected, the key lets the user name a message by picking its two nodes.
        if case .message(.alter(.drop, nil)) = action {
            return pairDropsMessage && state.run.selectedMessage == nil ? pickNode : action
        }
        return worksAsOnMainScreen(action) ? action : nil
    }

    /// Returns true for the actions that a puzzle takes over unchanged.
    private func worksAsOnMainScreen(_ action: Action) -> Bool {
        switch action {
        case .cluster(.killOrRestart), .cluster(.nextTopology), .cluster(.previousTopology),
            .cluster(.cycleBatchInterval), .selection(.move), .input(.openCommandLine), .message:
            return true
        // All other actions, including the rest of `.cluster`, `.selection` and `.input`.
        case .quit, .close, .mouse, .help, .menu, .input, .display, .view, .selection, .time,
            .cluster, .run, .lesson, .puzzle, .pareto, .output:
            return false
        }
    }
}
