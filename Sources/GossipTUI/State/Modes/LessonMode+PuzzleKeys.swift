import Engine
import Lessons

/// The keys of a puzzle, a chapter in which the user changes the cluster to reach a goal.
///
/// Some moves need a *pair* of nodes, which the user picks one after the other, or joins by a drag
/// of the mouse. If the puzzle allows changes of links, the pair's link is added or removed. If it
/// allows drops but no such changes (`dragDropsMessage`), a message between the two is dropped.
extension LessonMode {
    /// Returns the action of `key` in a puzzle; nil if it has the same meaning as in any chapter.
    func puzzleAction(for key: Key, at puzzle: Puzzle, in state: DashboardState) -> Action? {
        // ← and → turn pages, as in any chapter, unless they select nodes.
        if key == .left || key == .right, !chapterState.selectsWithArrows { return nil }

        // The key keeps its meaning from the main screen, if puzzles allow that.
        let mainScreenAction = KeyMap.action(for: key, in: state.keys.mainScreen)
        if let mainScreenAction, let action = meaning(of: mainScreenAction, at: puzzle, in: state) {
            return action
        }

        // Otherwise it may be one of the puzzle's own keys.
        let hasSelection = isPickingPair(in: state) || state.run.selectedMessage != nil
        let hasHint = !chapterState.chapter.furtherReadingOrHint.isEmpty
        let hasProofOrHint = puzzle.proof != nil || hasHint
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

    /// Returns true if the user has picked the first node of a pair, and not yet the second.
    private func isPickingPair(in state: DashboardState) -> Bool {
        state.run.selection.linkStart != nil
    }

    /// Returns the meaning of an action of the main screen in a puzzle; nil if it has none.
    private func meaning(of action: Action, at puzzle: Puzzle, in state: DashboardState) -> Action?
    {
        // The key that picks an end of a link on the main screen picks a node of any pair here.
        let pickNode = Action.cluster(.pickLinkEnd)
        if action == pickNode {
            let usesPairs =
                puzzle.allowedChanges.contains(.links) || puzzle.allowedChanges.contains(.drops)
            return usesPairs ? action : .puzzle(.explainAllowedMoves)
        }

        // The menu's key, usually Enter, also confirms the second node of a pair.
        if action == .menu(.open) {
            if isPickingPair(in: state) { return pickNode }
            return state.menu.parameters.isEmpty ? nil : action
        }

        // With no message selected, the key that drops one lets the user pick its two nodes.
        let dropSelectedMessage = Action.message(.alter(.drop, nil))
        if action == dropSelectedMessage {
            let needsPair = puzzle.dragDropsMessage && state.run.selectedMessage == nil
            return needsPair ? pickNode : action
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
