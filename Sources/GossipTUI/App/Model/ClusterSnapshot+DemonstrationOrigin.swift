import Drawing
import Engine
import Formats

/// Choosing the origin of a `Demonstration` that shows the effect of an edited link or of a cut.
extension ClusterSnapshot {
    /// The largest cluster for which a search from every node is fast enough.
    private static let maxNodesForEccentricities = 400
    /// The most nodes beside a cut that are tried as the origin. Each costs a search of the graph.
    private static let maxOriginCandidates = 25

    /// Returns `node` if it is running, or else the first running node; nil if no node is running.
    func runningNode(preferring node: NodeID) -> NodeID? {
        nodeStates[node.index] == .running
            ? node : nodeStates.firstIndex(of: .running).map(NodeID.init)
    }

    // MARK: After an edit of links

    /// Returns the running node whose eccentricity, the number of hops to its farthest node, has
    /// changed most since `previous`. In a tie, a node whose own neighbours have changed wins. In a
    /// large cluster, that alone decides. Nil if no link was edited, or if the nodes ignore links.
    func nodeMostAffected(byEditOf previous: ClusterSnapshot) -> NodeID? {
        let isEditOfLinks =
            topology.base == previous.topology.base && topology.edits != previous.topology.edits
            && neighbors.count == previous.neighbors.count
        guard isEditOfLinks, !valuesIgnoreTopology else { return nil }

        let hopChanges = eccentricityChanges(since: previous)
        func rank(_ index: Int) -> (hopChange: Int, tieBreaker: Int) {
            let hopChange = index < hopChanges.count ? hopChanges[index] : 0
            let hasEditedLink = neighbors[index] != previous.neighbors[index]
            return (hopChange, hasEditedLink ? 1 : 0)
        }
        let running = neighbors.indices.filter { nodeStates[$0] == .running }
        return running.max { rank($0) < rank($1) }.map { NodeID($0) }
    }

    /// Returns the size of the change in each node's eccentricity since `previous`; empty if the
    /// cluster is too large to compute that.
    private func eccentricityChanges(since previous: ClusterSnapshot) -> [Int] {
        guard scenario.nodeCount <= Self.maxNodesForEccentricities else { return [] }
        let newHops = FloodProfile(scenario).eccentricities
        let oldHops = FloodProfile(previous.scenario).eccentricities
        return zip(newHops, oldHops).map { new, old in abs(new - old) }
    }

    // MARK: After a cut

    /// The origin for a value that should show a cut; nil if no node is running.
    ///
    /// The candidates are the running nodes at a blocked link, on the largest side of the
    /// partition. The candidate whose flood reaches the most nodes wins. Without a candidate, the
    /// result is the first running node.
    var nodeBesideCut: NodeID? {
        let side = largestSide
        let nodes = endsOfBlockedLinks.map(\.index).filter {
            sides[$0] == side && nodeStates[$0] == .running
        }

        // The middle node should win a tie, and `max` below prefers the first. So rotate the list:
        // [a, b, c, d, e] becomes [c, d, e, a, b].
        let middle = nodes.count / 2
        let rotated = nodes[middle...] + nodes[..<middle]
        let candidates = rotated.prefix(Self.maxOriginCandidates).map(NodeID.init)

        // If links work in only one direction, a node may reach few others even on its own side.
        var search = BreadthFirstSearch(openNeighbors)
        let floods: [(origin: NodeID, reachedCount: Int)] = candidates.map { origin in
            _ = search.run(from: origin)
            return (origin, search.reachedCount)
        }
        let widest = floods.max { $0.reachedCount < $1.reachedCount }
        return widest?.origin ?? runningNode(preferring: NodeID(0))
    }

    /// The side of the partition that has the most nodes, as its number in `sides`. In a tie, it is
    /// the lowest such number.
    private var largestSide: Int? {
        let sizes = Dictionary(grouping: sides.indices, by: { sides[$0] }).mapValues(\.count)
        let largestSize = sizes.values.max()
        return sizes.filter { $0.value == largestSize }.keys.min()
    }

    /// The nodes at either end of a blocked link of the topology.
    private var endsOfBlockedLinks: NodeSet {
        var ends = NodeSet()
        for (source, receivers) in zip(neighbors.indices.lazy.map(NodeID.init), neighbors) {
            for receiver in receivers where blockedLinks.contains(from: source, to: receiver) {
                ends.insert(source)
                ends.insert(receiver)
            }
        }
        return ends
    }
}
