package import Engine

/// A learner's attempt at a puzzle: moves such as `link n0 n24, kill n3`.
///
/// All moves take effect at the start of the run. An attempt therefore has a short spelling, its
/// *canonical form*, that does not depend on the timing of key presses. Only drops keep the order
/// in which they were made.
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
    let counts: MoveCounts

    /// The moves in one line, from which the attempt can be repeated.
    package var movesText: String { moves.joined(separator: ", ") }

    var commands: [ClusterCommand] {
        crashes.map(ClusterCommand.kill) + drops.map(ClusterCommand.message)
    }
}

extension ClusterCommand {
    package static func kill(_ node: NodeID) -> ClusterCommand {
        let group = NodeGroup.nodes(NodeSet([node]))
        return .strike(.kill(.nodes(group)))
    }
}
