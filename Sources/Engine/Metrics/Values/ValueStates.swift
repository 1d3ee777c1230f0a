import Text

/// The states of all accepted values at one instant, as `ValueSurvey` has decided them.
///
/// Only *incomplete* values, which some live node lacks, have an entry. The entry's state is that
/// in the whole cluster.
///
/// Faults can divide the cluster into *parts*: sets of live nodes that no message can enter from
/// outside. A value can then be *under way* (in flight, or waiting to be sent) in one part, and
/// blocked for another. `state(of:at:)` therefore also gives the state at one node.
package struct ValueStates: Hashable, Sendable {
    /// A value that some live node lacks.
    package struct Entry: Hashable, Sendable {
        package let value: ValueID
        package let holders: NodeSet
        package var state: ValueState
        /// The nodes to which a message is bringing it.
        package internal(set) var receivers = NodeSet()

        /// The nodes that hold the value, or to which a message is bringing it.
        fileprivate var reachedNodes: NodeSet { holders.union(receivers) }

        package init(_ value: ValueID, holders: NodeSet, state: ValueState = .unknown) {
            self.value = value
            self.holders = holders
            self.state = state
        }
    }

    /// The values that have one state.
    package struct StateCount: Hashable, Sendable {
        package let state: ValueState
        package var count: Int

        /// The group as a clause: `3 values wait for a retry`.
        package var text: String { "\(count.grouped("value")) \(state.verbPhrase(count: count))" }
    }

    /// The values that some live node lacks, ascending.
    package let incomplete: [Entry]
    /// The number of accepted values.
    package let acceptedCount: Int
    /// The parts of the cluster; empty while no fault is active. They are disjoint, and a paused
    /// node is a part of its own.
    ///
    /// Normally each live node is in a part. But if a fault blocks links in one direction only,
    /// some nodes may still receive messages from outside, and so are in no part. Finding those
    /// nodes can take quadratic time, so with such a fault and over 300 nodes, the list stays
    /// empty.
    ///
    /// The queries below count a node in no part neither as blocked nor as reachable.
    var isolatedParts: [NodeSet] = []
    /// Entry i is the kind of fault that keeps values from `isolatedParts[i]`.
    var obstacles: [ValueState.Obstacle] = []

    package init(_ incomplete: [Entry] = [], acceptedCount: Int = 0) {
        self.incomplete = incomplete
        self.acceptedCount = acceptedCount
    }

    /// Returns the state of an accepted value: in the whole cluster, or at one live `node`.
    package func state(of value: ValueID, at node: NodeID? = nil) -> ValueState {
        guard let index = incomplete.index(of: value) else { return .complete }
        let entry = incomplete[index]
        guard let node else { return entry.state }
        if entry.holders.contains(node) { return .complete }
        if let obstacle = obstacle(keeping: entry, from: node) { return .blocked(by: obstacle) }
        return entry.state
    }

    /// Returns the kind of fault that keeps a value from `node`, although the value is under way
    /// elsewhere; nil if there is none.
    private func obstacle(keeping entry: Entry, from node: NodeID) -> ValueState.Obstacle? {
        guard entry.state.isUnderWay, !entry.receivers.contains(node) else { return nil }
        guard let part = isolatedParts.firstIndex(where: { $0.contains(node) }) else { return nil }

        // No message enters a part, so the value can reach `node` only from within the part.
        let hasReachedPart = !isolatedParts[part].intersection(entry.reachedNodes).isEmpty
        return hasReachedPart ? nil : obstacles[part]
    }

    /// Returns the number of live nodes that faults keep from a value: the nodes in the parts that
    /// the value has not reached. It may still be spreading in the other parts.
    package func blockedCount(of entry: Entry) -> Int {
        let reached = entry.reachedNodes
        var count = 0
        for part in isolatedParts where part.intersection(reached).isEmpty { count += part.count }
        return count
    }

    /// Returns the nodes of the `isolatedParts` that a value has reached. It can get to those nodes even
    /// while the faults last. Empty if the value is not under way.
    func reachableNodes(of entry: Entry) -> NodeSet {
        guard entry.state.isUnderWay else { return NodeSet() }
        let reached = entry.reachedNodes
        var nodes = NodeSet()
        for part in isolatedParts where !part.intersection(reached).isEmpty {
            nodes = nodes.union(part)
        }
        return nodes
    }

    /// Returns the values that a live node lacks, ascending.
    package func values(missingAt node: NodeID) -> [ValueID] {
        incomplete.filter { !$0.holders.contains(node) }.map(\.value)
    }

    /// The incomplete values by state, the largest group first.
    package var countsByState: [StateCount] {
        var groups: [StateCount] = []
        for entry in incomplete {
            if let index = groups.firstIndex(where: { $0.state == entry.state }) {
                groups[index].count += 1
            } else {
                groups.append(StateCount(state: entry.state, count: 1))
            }
        }
        return groups.sorted { $0.count > $1.count }
    }
}

extension [ValueStates.Entry] {
    /// Returns the index of `value` among ascending entries, by binary search; nil if it has no
    /// entry.
    func index(of value: ValueID) -> Int? {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if self[middle].value < value { low = middle + 1 } else { high = middle }
        }
        return low < count && self[low].value == value ? low : nil
    }
}

extension ClusterSnapshot {
    /// The values to report as missing, the largest group first. During the run, these are only the
    /// *stranded* values, which have stopped, are blocked, or wait for a repair. At the end of the
    /// run, all incomplete values are missing.
    package var missingValues: [ValueStates.StateCount] {
        valueStates.countsByState.filter { $0.state.isStranded || phase == .finished }
    }
}
