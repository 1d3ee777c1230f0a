import ArgumentParser
import Engine
import Text

/// The limits of a large complete graph, as in `--topology total --node-count 10000`.
///
/// Its links are *implicit*: there are too many to store them one by one. Nodes can still pick a
/// few random neighbours, but they cannot send over all links, and the links cannot be edited.
///
/// `overlay` is the topology, and its `nodeCounts` are the sizes at which links are still stored.
extension Scenario {
    /// Throws a `ValidationError` with advice unless the scenario can run on its complete graph,
    /// which has too many links to use them all.
    func checkLargeCompleteGraph() throws {
        let problem = "'--topology \(overlay.name)' has too many links: '--node-count' is at most"

        // A protocol that routes along the topology may send a value over every link.
        let usesAllLinks = broadcastProtocol.traits.routing == .scenarioTopology
        if usesAllLinks {
            throw ValidationError(
                "\(problem) \(overlay.nodeCounts.upperBound), not \(nodeCount). Gossip with random "
                    + "neighbours uses few of them, and runs with up to "
                    + "\(Overlay.maxImplicitNodeCount) nodes: take '--preset epidemic', alone or "
                    + "with '--protocol rumor' or 'push-sum'.")
        }

        guard nodeCount <= Overlay.maxImplicitNodeCount else {
            throw ValidationError(
                "\(problem) \(Overlay.maxImplicitNodeCount), not \(nodeCount). For the same gossip "
                    + "at any size, leave '--topology' out, and draw peers from all nodes with "
                    + "'--gossip-peers all'.")
        }
    }

    /// Throws a `ValidationError` if the topology is a complete graph too large for an edit.
    func checkEditable() throws {
        guard overlay.isImplicitCompleteGraph(nodeCount: nodeCount) else { return }
        throw ValidationError(
            "a complete graph can be edited with at most \(overlay.nodeCounts.upperBound) nodes")
    }
}
