import Engine
import Lessons

/// The keys of a puzzle. Moves have the keys of the main screen, and the model grades them.
extension DashboardState {
    /// Returns the action that `key` stands for in a puzzle; nil if it has the lesson's meaning.
    func action(for key: Key, at puzzle: Puzzle) -> Action? {
        let usual = KeyMap.action(for: key, in: keys.bindings(in: .map))
        switch usual {
        case .openMenu? where linkStart != nil: return .toggleLink
        case .openMenu? where parameters.isEmpty: break
        case .message(.alter(.drop, nil))? where puzzle.dragsDrop && selectedMessage == nil:
            return .toggleLink
        case .toggleLink? where !puzzle.dragsDrop && !puzzle.changes.contains(.links):
            return .puzzle(.refuse)
        case .select?, .toggleLink?, .killOrRestart?, .nextTopology?, .previousTopology?,
            .cycleBatchInterval?, .message?, .openMenu?, .type?:
            return usual
        default: break
        }
        switch key {
        case .escape where linkStart != nil || selectedMessage != nil: return .close
        case " ": return .puzzle(.replay)
        case "u", .backspace: return .puzzle(.undo)
        case "R": return .puzzle(.reset)
        case "s": return .share
        case "m" where puzzle.proof != nil || lesson?.chapter.more.isEmpty == false:
            return .lessonMore
        default: return nil
        }
    }
}
