import Drawing
import Engine
import Formats

/// Broadcasting a value that shows the effect of a command.
///
/// The broadcast is an ordinary recorded command, so replays do not depend on these rules, and
/// `ChangeDetector` finds its value in the history.
extension DashboardModel {
    /// Starts a value that shows the `impact` of commands that have just changed the first
    /// cluster. `previous` is that cluster's snapshot before the commands. Returns a clause if the
    /// value's origin needs explaining.
    mutating func demonstrate(_ impact: CommandImpact, after previous: ClusterSnapshot) -> String? {
        guard demonstratesCommands else { return nil }
        if impact.endsWithBroadcast {
            turnToDemonstration()
            return nil
        }

        let usualOrigin =
            previous.spread(of: state.run.selection.value)?.origin ?? state.run.selection.node
        updateState()
        let present = state.run.cluster.snapshot

        if present.overlay.base != previous.overlay.base, demonstrateTopology() {
            if !state.hasOutcome, !present.scenario.endsAtConvergence,
                present.names == previous.names
            {
                return worstOriginClause
            }
        } else if present.blockedLinks != previous.blockedLinks {
            let isCut = impact.cutsLinks
            // After healing, the values that were held up are the demonstration.
            let needsValue = isCut || present.valueStates.incomplete.isEmpty
            startValue(at: needsValue ? (isCut ? present : previous).nodeBesideCut : nil)
        } else if impact.changesSpreading {
            startValue(at: present.nodeMostAffected(byEditOf: previous) ?? usualOrigin)
        }
        return nil
    }

    /// True if the picture shows the effect of commands.
    var demonstratesCommands: Bool {
        state.run.mode.traits.demonstratesCommands && state.run.clock.speed.isWatchable
            && state.run.cluster.snapshot.answers == nil
            && state.run.cluster.snapshot.protocolState.hasValues && !clusters.isOver
    }

    /// Shows a value from the worst origin of the slower of the compared topologies. Returns false
    /// if there is no such origin.
    @discardableResult
    mutating func demonstrateTopology() -> Bool {
        guard let origin = state.run.cluster.latestChange.topologies?.origin else { return false }
        if state.hasOutcome, state.run.cluster.realNodes == nil {
            clusters.skipToValue(from: origin)
        }
        startValue(at: origin)
        return true
    }

    private var worstOriginClause: String? {
        guard let topologies = state.run.cluster.latestChange.topologies,
            topologies.isFromWorstOrigin, let origin = topologies.origin
        else { return nil }
        let name = state.run.cluster.snapshot.names[origin]
        return "a value starts at \(name), \(topologies.worstOriginPhrase)"
    }

    /// Broadcasts at `node`, if there is one, and turns the map to the demonstration.
    private mutating func startValue(at node: NodeID?) {
        // A judged run must not get extra requests, and real nodes have their own clients. A run
        // that ends with its first value would leave another unfinished.
        let takesValues =
            !state.hasOutcome && !state.run.cluster.snapshot.scenario.endsAtConvergence
        if takesValues, let origin = node.flatMap(state.run.cluster.snapshot.running) {
            _ = clusters.apply(.broadcast(at: origin))
        }
        turnToDemonstration()
    }

    /// Makes the map and the value sets show the next value.
    private mutating func turnToDemonstration() {
        clusters.settle()
        state.run.selection.releaseValue()
        state.run.views.values.end = nil
    }
}

extension Clusters {
    /// Runs until a client's value begins at `origin`, for 2 s at most.
    fileprivate mutating func skipToValue(from origin: NodeID) {
        let count = first.snapshot(columns: 0).valueCount
        for _ in 0..<200 {
            advance(to: now + .milliseconds(10))
            let values = first.history.run.spreads(of: count..<Int.max)
            if values.contains(where: { $0.origin == origin }) { return }
        }
    }
}

extension ClusterSnapshot {
    /// Returns `node` if it is running, or else the first running node; nil if no node is running.
    fileprivate func running(_ node: NodeID) -> NodeID? {
        nodeStates[node.index] == .running
            ? node : nodeStates.firstIndex(of: .running).map(NodeID.init)
    }

    /// Returns the running node whose distance to the farthest node an edit of links has changed
    /// most, preferably an end of such a link; nil if no link was edited since `previous`.
    fileprivate func nodeMostAffected(byEditOf previous: ClusterSnapshot) -> NodeID? {
        guard overlay.base == previous.overlay.base, overlay.edits != previous.overlay.edits,
            neighbors.count == previous.neighbors.count, !ignoresLinks
        else { return nil }
        // In a large graph, a search from every node would take too long.
        let hops: [[Int]] = [scenario, previous.scenario].map {
            $0.nodeCount <= 400 ? FloodProfile($0).eccentricities : []
        }
        let changes: [Int] = zip(hops[0], hops[1]).map { abs($0 - $1) }
        let rank = { (index: Int) -> (Int, Int) in
            let isEnd = self.neighbors[index] != previous.neighbors[index]
            return (index < changes.count ? changes[index] : 0, isEnd ? 1 : 0)
        }
        let running = neighbors.indices.filter { nodeStates[$0] == .running }
        return running.max { rank($0) < rank($1) }.map { NodeID($0) }
    }

    /// The running node next to the partition whose flood reaches most of its largest side; failing
    /// that, any running node. Nil if no node is running.
    fileprivate var nodeBesideCut: NodeID? {
        let sizes = Dictionary(grouping: sides.indices, by: { sides[$0] }).mapValues(\.count)
        let largest = sizes.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
        var ends = NodeSet()
        for (source, receivers) in zip(neighbors.indices.lazy.map(NodeID.init), neighbors) {
            for receiver in receivers where blockedLinks.contains(from: source, to: receiver) {
                ends.insert(source)
                ends.insert(receiver)
            }
        }
        let nodes = ends.map(\.index).filter { sides[$0] == largest && nodeStates[$0] == .running }

        // With one-way links, a node may reach few others even on its own side.
        var search = BreadthFirstSearch(openNeighbors)
        let candidates = (nodes[(nodes.count / 2)...] + nodes[..<(nodes.count / 2)]).prefix(25).map(
            NodeID.init)
        let reaches: [Int] = candidates.map { origin in
            _ = search.run(from: origin)
            return search.reachedCount
        }
        return zip(candidates, reaches).max { $0.1 < $1.1 }?.0 ?? running(NodeID(0))
    }
}
