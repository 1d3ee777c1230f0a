import Drawing
import Engine
import Formats

/// Broadcasting a value that shows the effect of a command.
///
/// The broadcast is an ordinary recorded command, so replays do not depend on these rules, and
/// `ChangeDetector` finds its value in the history.
extension DashboardModel {
    /// Starts a value that shows the effect of `commands`, which have just changed the first
    /// cluster. `previous` is that cluster's snapshot before the commands. Returns a clause if the
    /// value's origin needs explaining.
    mutating func demonstrate(_ commands: [LiveCommand], after previous: ClusterSnapshot) -> String?
    {
        guard demonstratesCommands(in: previous) else { return nil }
        if commands.last?.isBroadcast == true {
            turnToDemonstration()
            return nil
        }

        let present = clusters.first.snapshot(columns: 0)
        let difference = ScenarioDifference(from: previous.scenario, to: present.scenario)

        // Another topology: start where the two differ most.
        if difference.replacesTopology, let topologies = comparedTopologies(at: present),
            let origin = topologies.origin
        {
            demonstrateTopology(from: origin, in: present)
            let isExplained =
                topologies.isFromWorstOrigin && takesValues(in: present)
                && present.names == previous.names
            guard isExplained else { return nil }
            return "a value starts at \(present.names[origin]), \(topologies.worstOriginPhrase)"
        }

        // A cut or its end: start beside the cut. After healing, the values that were held up are
        // the demonstration, if there are any.
        if present.blockedLinks != previous.blockedLinks {
            let isCut = commands.contains(where: \.cutsLinks)
            let needsValue = isCut || present.valueStates.incomplete.isEmpty
            let partitioned = isCut ? present : previous
            startValue(at: needsValue ? partitioned.nodeBesideCut : nil, in: present)
            return nil
        }

        // Any other setting: repeat the value on the map, unless an edited link suggests an origin.
        if !difference.isEmpty || difference.addsRepair {
            let usualOrigin =
                previous.spread(of: state.run.selection.value)?.origin ?? state.run.selection.node
            startValue(at: present.nodeMostAffected(byEditOf: previous) ?? usualOrigin, in: present)
        }
        return nil
    }

    /// Returns true if the picture of the cluster in `snapshot` shows the effect of commands.
    func demonstratesCommands(in snapshot: ClusterSnapshot) -> Bool {
        state.run.mode.traits.demonstratesCommands && state.run.clock.speed.isWatchable
            && snapshot.answers == nil && snapshot.protocolState.hasValues && !clusters.isOver
    }

    /// Returns the topologies that the latest change of the first cluster compares; nil if it is
    /// about something else. `snapshot` is that cluster's.
    mutating func comparedTopologies(at snapshot: ClusterSnapshot) -> TopologyComparison? {
        state.run.exploration.noteTopologies(of: clusters)
        let detector = ChangeDetector(of: clusters.first, at: snapshot, for: state.run)
        return detector?.latestChange?.topologies
    }

    /// Shows a value from `origin`. In a judged run, that is the next value of a client there.
    mutating func demonstrateTopology(from origin: NodeID, in snapshot: ClusterSnapshot) {
        if state.hasOutcome(in: snapshot.scenario), state.run.cluster.realNodes == nil {
            clusters.skipToValue(from: origin)
        }
        startValue(at: origin, in: snapshot)
    }

    /// Returns true if the dashboard may broadcast values of its own. A judged run must not get
    /// extra requests, and real nodes have their own clients. A run that ends with its first value
    /// would leave another unfinished.
    private func takesValues(in snapshot: ClusterSnapshot) -> Bool {
        !state.hasOutcome(in: snapshot.scenario) && !snapshot.scenario.endsAtConvergence
    }

    /// Broadcasts at `node`, if there is one, and turns the map to the demonstration.
    private mutating func startValue(at node: NodeID?, in snapshot: ClusterSnapshot) {
        if takesValues(in: snapshot), let origin = node.flatMap(snapshot.running) {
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
