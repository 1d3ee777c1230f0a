package import Engine
import Formats
import Text

/// The rules of a chapter in which the learner changes the cluster until it meets a goal.
///
/// For example, the learner may change `links`, must get a value to all nodes within 400 ms (the
/// goal `max <= 400ms`), and is ranked by `added-links`. Moves such as `link n0 n24`, `drop n1>n0`,
/// `kill n3` or `batch-interval 50ms` form an `Attempt`.
///
/// The extensions follow the course of a puzzle:
///
/// - `+Parsing` reads the rules from a chapter.
/// - `+Moves` turns the learner's input into an attempt.
/// - `+CanonicalForm` spells the attempt's moves.
/// - `+Scenes` lists the runs in which the attempt must meet the goal, for its `Grade`.
package struct Puzzle: Hashable, Sendable {
    /// A kind of change that a puzzle can allow.
    package enum Change: Hashable, Sendable {
        case links
        case drops
        case crashes
        /// A setting, by its canonical name: `batch-interval`.
        case setting(String)

        /// The word in a lesson's line such as `change: links, batch-interval`.
        package var name: String {
            switch self {
            case .links: "links"
            case .drops: "drops"
            case .crashes: "crashes"
            case .setting(let name): name
            }
        }
    }

    /// Faults despite which the goal must be met. Each requirement is tested in runs of its own.
    enum FaultRequirement: Hashable {
        /// This many nodes crash at the start. Every choice that spares a named origin is tried.
        case crashes(Int)
        /// Each link in turn is cut at the start.
        case cutLink
        /// These cues run. The text is their source: `kill n1@0 kill n3@0.1`.
        case commands(String, [Chapter.Cue])
    }

    /// The measurement by which solutions are ranked, such as `added-links`.
    package struct Score: Hashable, Sendable {
        package let quantity: Quantity
        let isMinimized: Bool

        package func isBetter(_ value: Double, than other: Double) -> Bool {
            let tolerance = 1e-9
            guard abs(value - other) > tolerance else { return false }
            return isMinimized ? value < other : value > other
        }
    }

    /// The cluster before any move, with its commands.
    @Indirect var initialScene: Chapter.Scene
    /// True if the goal must be met wherever the values are broadcast. Each node is tried in turn.
    let triesEveryOrigin: Bool
    package let allowedChanges: [Change]
    /// The conditions that an attempt must meet in all its runs.
    package let goal: [Condition]
    let faultRequirements: [FaultRequirement]
    /// The number of consecutive seeds with which the goal must be met.
    var seedCount: Int
    package let score: Score?
    /// The author's solution; nil in a `Handout`. The best known score is computed from this
    /// solution and never stored, so it cannot go stale.
    package let solution: String?
    /// The number of the solution's line in the lesson's file; 0 if there is no solution.
    let solutionLine: Int
    /// The author's reason why no solution is better; nil if that is not proven. `OptimaTests`
    /// confirms the optimum of each built-in puzzle that has a proof.
    package let proof: String?

    var faultCues: [Chapter.Cue] {
        var all: [Chapter.Cue] = []
        for case .commands(_, let cues) in faultRequirements { all += cues }
        return all
    }

    /// True if dragging the mouse between two nodes drops a message. If the puzzle allows changes
    /// of links, dragging changes a link instead.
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
