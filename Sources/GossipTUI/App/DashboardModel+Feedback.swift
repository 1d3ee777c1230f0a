import Drawing
import Engine
import Formats

/// Feedback for commands: after each command, the picture follows a value that shows its effect.
///
/// For a broadcast, that is the new value. For a partition, it is a value that the partition stops,
/// and for healing, a value that gets through. After a change of protocol, it is a new value from
/// the same origin, and after an edit of links, one from the node that it affects most. After a
/// change of topology, it starts at the worst origin of the slower topology. If no suitable value
/// exists, one is broadcast.
extension DashboardModel {
    /// A value that shows the effect of commands, or the node at which to broadcast it.
    private enum FeedbackValue {
        /// A value that clients have sent already.
        case known(ValueID)
        /// A value that has yet to be broadcast.
        case wanted(at: NodeID)
    }

    /// Picks or broadcasts a value that shows the effect of `commands`, which have just changed the
    /// first cluster. `previous` is that cluster's snapshot before the commands.
    mutating func giveFeedback(
        on commands: [LiveCommand], after previous: ClusterSnapshot
    ) {
        guard demonstratesCommands else { return }
        let present = clusters.first.snapshot(columns: state.columns)
        if let words = present.scenario.words(forPrevious: previous.scenario) {
            state.previousCluster = PreviousCluster(
                words: words, scenario: previous.scenario, end: present.now,
                nextOverlay: present.scenario.overlay)
        }
        if present.overlay.base != previous.overlay.base, demonstrateComparison() {
            if !state.hasOutcome, let comparison = state.topologies.comparison,
                comparison.isFromWorstOrigin, let origin = comparison.origin,
                present.names == previous.names
            {
                state.notice =
                    "topology \(present.overlay.title): a value starts at \(present.names[origin]), "
                    + comparison.worstOriginPhrase
            }
            return
        }
        var feedback = Feedback(start: present.now, previousCount: present.valueCount)
        if case .broadcast(let node)? = commands.last {
            feedback = Feedback(start: present.now, previousCount: previous.valueCount, node: node)
        } else {
            switch feedbackValue(after: commands, from: previous, to: present) {
            case nil: return
            case .known(let value)?:
                (feedback.value, feedback.isComparison) = (value, present.blockedLinks.isEmpty)
            // A checked run must not get extra requests, and real nodes have their own clients.
            case .wanted? where state.hasOutcome: break
            case .wanted(let node)?:
                _ = clusters.apply(.broadcast(at: node))
                feedback.node = node
            }
        }
        follow(feedback)
    }

    /// True if the picture shows the effect of commands.
    var demonstratesCommands: Bool {
        state.mode.traits.demonstratesCommands && state.speed.isWatchable
            && state.snapshot.answers == nil && state.snapshot.protocolState.hasValues
            && !clusters.isOver
    }

    /// Follows a value from the worst origin of the slower of the last two topologies. Returns
    /// false if there is no such origin.
    @discardableResult
    mutating func demonstrateComparison() -> Bool {
        state.topologies.update(from: clusters.first.history)
        let present = clusters.first.snapshot(columns: state.columns)
        let origins = state.topologies.comparison?.worstOrigins { node in
            node.index < present.nodeStates.count && present.nodeStates[node.index] == .running
        }
        guard let origins, var origin = origins.first, !present.ignoresLinks,
            !present.hasChosenLinks
        else { return false }
        var known: ValueID?
        if !state.hasOutcome {
            _ = clusters.apply(.broadcast(at: origin))
        } else if state.realNodes == nil {
            // A checked run must not get extra requests, so it skips to a client's value.
            if let value = clusters.skipToValue(from: origins) {
                (origin, known) = (value.origin, value.value)
            }
        }
        state.topologies.compare(from: origin, in: present.scenario)
        follow(
            Feedback(
                start: present.now, previousCount: present.valueCount, node: origin, value: known,
                isComparison: true))
        return true
    }

    private mutating func follow(_ feedback: Feedback) {
        clusters.settle()
        state.feedback = feedback
        state.focus = feedback.value
        // Unpin any value that the user selected earlier.
        if state.isValuePinned { (state.selectedValue, state.isValuePinned) = (nil, false) }
        state.valuesBrowser.end = nil
    }

    /// Returns the value that shows the effect of `commands`; nil if no value could.
    private func feedbackValue(
        after commands: [LiveCommand], from previous: ClusterSnapshot,
        to present: ClusterSnapshot
    ) -> FeedbackValue? {
        if present.blockedLinks != previous.blockedLinks {
            return commands.contains(where: \.cutsLinks)
                ? stoppedValue(in: present) : releasedValue(from: previous, to: present)
        }
        guard present.scenario.words(forPrevious: previous.scenario) != nil else { return nil }
        let origin =
            present.nodeMostAffected(byEditOf: previous)
            ?? previous.spread(of: state.shownValue)?.origin ?? state.selectedNode
        return present.running(origin).map(FeedbackValue.wanted)
    }

    /// Returns the value in focus, followed by the recent values, newest first.
    private func candidates(in snapshot: ClusterSnapshot) -> [ValueSpread] {
        [snapshot.spread(of: state.focus)].compactMap(\.self) + snapshot.recentValues.reversed()
    }

    /// Returns a spreading value that the partition will stop, or else asks for a new value next to
    /// the partition.
    private func stoppedValue(in snapshot: ClusterSnapshot) -> FeedbackValue? {
        // Messages that are about to arrive can no longer be stopped.
        let soon = snapshot.now + .milliseconds(5)
        let stopped = candidates(in: snapshot).first { spread in
            let audience = snapshot.audience(of: spread)
            return audience.count < snapshot.liveCount && spread.holderCount < audience.count
                && !snapshot.messages.contains {
                    $0.content.carries(spread.value) && !audience.contains($0.destination)
                        && ($0.fate == .arrives || $0.arrivesAt <= soon)
                }
        }
        if let stopped { return .known(stopped.value) }
        return snapshot.nodeBesideCut.map(FeedbackValue.wanted)
    }

    /// Returns a value that the partition has kept from some nodes, or else asks for a new value
    /// next to the healed partition.
    private func releasedValue(from previous: ClusterSnapshot, to present: ClusterSnapshot)
        -> FeedbackValue?
    {
        let stranded = present.recentValues.first {
            previous.valueStates.state(of: $0.value).isStranded
        }
        if let value = stranded
            ?? candidates(in: present).first(where: { $0.holderCount < present.liveCount })
        {
            return .known(value.value)
        }
        return previous.nodeBesideCut.flatMap(present.running).map(FeedbackValue.wanted)
    }
}

extension Clusters {
    /// Runs until a client's value begins at the first of `origins` or, after 1.5 s, at any of
    /// them. Returns that value; nil if there is none within 3 s.
    fileprivate mutating func skipToValue(from origins: [NodeID]) -> ValueSpread? {
        var count = first.snapshot(columns: 0).valueCount
        for step in 0..<300 {
            advance(to: now + .milliseconds(10))
            let values = first.snapshot(columns: 0).recentValues.filter { $0.value.index >= count }
            let wanted = origins.prefix(step < 150 ? 1 : origins.count)
            if let value = values.first(where: { wanted.contains($0.origin) }) { return value }
            count += values.count
        }
        return nil
    }
}

extension Scenario {
    /// Returns `earlier` as the subject of "would take" if it differs in a way that can affect
    /// latency; nil otherwise.
    fileprivate func words(forPrevious earlier: Scenario) -> String? {
        if overlay != earlier.overlay {
            return earlier.overlay == .total
                ? earlier.overlay.title : "the \(earlier.overlay.title)"
        }
        let batching = earlier.broadcastProtocol.batching
        if broadcastProtocol.batching != batching {
            return batching.interval.map { "batches every \($0.spaced)" } ?? "without batches, it"
        }
        let isSame = broadcastProtocol == earlier.broadcastProtocol && network == earlier.network
        return isSame ? nil : "the earlier settings"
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

    /// A running node next to the partition, on its largest side; failing that, any running node.
    /// Nil if no node is running.
    fileprivate var nodeBesideCut: NodeID? {
        let sizes = Dictionary(grouping: sides.indices, by: { sides[$0] }).mapValues(\.count)
        let largest = sizes.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
        let nodes = neighbors.indices.filter { index in
            sides[index] == largest && nodeStates[index] == .running
                && neighbors[index].contains {
                    blockedLinks.contains(from: NodeID(index), to: $0)
                        || blockedLinks.contains(from: $0, to: NodeID(index))
                }
        }
        // With one-way links, a node may reach few others even on its own side.
        var search = BreadthFirstSearch(
            neighbors.indices.map { index in
                neighbors[index].filter { !blockedLinks.contains(from: NodeID(index), to: $0) }
            })
        let candidates = (nodes[(nodes.count / 2)...] + nodes[..<(nodes.count / 2)]).prefix(25).map(
            NodeID.init)
        let reaches: [Int] = candidates.map { origin in
            _ = search.run(from: origin)
            return search.reachedCount
        }
        return zip(candidates, reaches).max { $0.1 < $1.1 }?.0 ?? running(NodeID(0))
    }
}
