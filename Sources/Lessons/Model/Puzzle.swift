package import Engine
import Formats
import Text

/// The rules of a chapter in which the learner changes the cluster until it meets a goal.
///
/// For example, the learner may change `links`, must reach `max <= 400ms`, and is ranked by
/// `added-links`. Each change, such as `link n0 n24`, is a *move*; the moves form an `Attempt`.
package struct Puzzle: Hashable, Sendable {
    /// A kind of change that a puzzle can allow.
    package enum Change: Hashable, Sendable {
        case links
        case drops
        case crashes
        /// A setting, by its canonical name: `batch-interval`.
        case setting(String)

        /// The word in a lesson.
        package var name: String {
            switch self {
            case .links: "links"
            case .drops: "drops"
            case .crashes: "crashes"
            case .setting(let name): name
            }
        }
    }

    /// Faults despite which the goal must be met. Each case stands for runs of its own.
    enum FaultRequirement: Hashable {
        /// Every choice of this many nodes crashes at the start.
        case crashes(Int)
        /// Each link in turn is cut at the start.
        case cutLink
        /// These commands run. The text is their source: `kill n1@0 kill n3@0.1`.
        case commands(String, [Chapter.Cue])
    }

    /// The quantity by which solutions are ranked.
    package struct Score: Hashable, Sendable {
        package let quantity: Quantity
        let isMinimized: Bool

        /// Returns true if `value` is a better score than `other`.
        package func isBetter(_ value: Double, than other: Double) -> Bool {
            let tolerance = 1e-9
            guard abs(value - other) > tolerance else { return false }
            return isMinimized ? value < other : value > other
        }
    }

    /// The cluster before any move.
    @Indirect var initialScene: Chapter.Scene
    /// True if each node in turn gets the broadcasts.
    let triesEveryOrigin: Bool
    package let allowedChanges: [Change]
    /// The conditions that an attempt must meet in all its runs.
    package let goal: [Condition]
    var faultRequirements: [FaultRequirement] = []
    /// The number of consecutive seeds with which the goal must be met.
    var seedCount = 1
    package var score: Score?
    /// The author's solution, and its line in the lesson. A handout has no solution. The best known
    /// score is computed from this solution and never stored, so it cannot go stale.
    package var solution: String?
    var solutionLine = 0
    /// The author's reason why no solution is better; nil if that is not proven. `OptimaTests`
    /// confirms the optimum of each built-in puzzle.
    package var proof: String?

    /// The commands of all faults to survive.
    var faultCues: [Chapter.Cue] {
        var all: [Chapter.Cue] = []
        for case .commands(_, let cues) in faultRequirements { all += cues }
        return all
    }

    /// True if dragging the mouse between two nodes drops a message, because it cannot change a
    /// link.
    package var dragDropsMessage: Bool {
        allowedChanges.contains(.drops) && !allowedChanges.contains(.links)
    }

    /// The reason for refusing a move that the puzzle does not allow: "this puzzle lets you change
    /// only links, drops".
    package var disallowedMoveMessage: String {
        let names = allowedChanges.map { Setting.usualName(of: $0.name) }
        return "this puzzle lets you change only \(names.joined(separator: ", "))"
    }
}

/// An attempt at a puzzle.
///
/// All its moves take effect at the start of the run. An attempt is therefore a set of moves, with
/// one short spelling that does not depend on the order or the timing of key presses.
package struct Attempt: Hashable, Sendable {
    /// The scenario with the attempt's settings and links.
    @Indirect package private(set) var scenario: Scenario
    /// The nodes that crash, ascending.
    let crashes: [NodeID]
    /// The links whose first message is dropped. A drop names a link rather than the number of a
    /// message, which other moves would change.
    package let drops: [MessageCommand]
    /// The moves in their canonical form: `link n0 n24`.
    package let moves: [String]
    /// The number of moves of each kind.
    let counts: MoveCounts

    /// The moves in one line, from which the attempt can be repeated.
    package var movesText: String { moves.joined(separator: ", ") }

    /// The crashes and drops as commands.
    var commands: [LiveCommand] { crashes.map(LiveCommand.kill) + drops.map(LiveCommand.message) }
}

extension LiveCommand {
    /// Returns the command that crashes `node`.
    package static func kill(_ node: NodeID) -> LiveCommand {
        let group = NodeGroup.nodes(NodeSet([node]))
        return .strike(.kill(.nodes(group)))
    }
}
