import Text

/// The states of all accepted values at one instant, as `ValueSurvey` has decided them.
///
/// Only incomplete values have an entry. It gives the value's state in the whole cluster. The state
/// at one node can differ, because faults can divide the cluster into `isolatedParts`: a value may
/// be in flight in one part, and blocked for another.
package struct ValueStates: Hashable, Sendable {
    package struct Entry: Hashable, Sendable {
        package let value: ValueID
        package let holders: NodeSet
        package var state: ValueState
        /// The nodes to which a message is bringing it.
        package internal(set) var receiversOfMessagesInFlight = NodeSet()
        /// The live nodes at which the value is missing: a fault has kept it from them, or it no
        /// longer spreads by itself. Only a snapshot sets them.
        package internal(set) var missingNodes = NodeSet()

        fileprivate var reachedNodes: NodeSet { holders.union(receiversOfMessagesInFlight) }

        package init(_ value: ValueID, holders: NodeSet, state: ValueState = .unknown) {
            self.value = value
            self.holders = holders
            self.state = state
        }
    }

    package struct StateCount: Hashable, Sendable {
        package let state: ValueState
        package var count: Int

        /// The count and the state as a clause: `3 values wait for a retry`.
        package var text: String {
            "\(count.groupedWithNoun("value")) \(state.verbPhrase(count: count))"
        }
    }

    /// The values that some live node lacks, ascending.
    package internal(set) var incomplete: [Entry]
    package let acceptedCount: Int
    /// The disjoint sets of live nodes that no message can enter from outside, such as the sides of
    /// a partition, or a paused node. Empty while no fault is active.
    ///
    /// Under a one-way cut, the parts need not cover all live nodes. With such a cut and over 300
    /// nodes, the parts are too costly to find, and the list is empty.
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
        guard entry.state.isUnderWay, !entry.receiversOfMessagesInFlight.contains(node) else {
            return nil
        }
        guard let part = isolatedParts.firstIndex(where: { $0.contains(node) }) else { return nil }

        // No message enters a part, so the value can reach `node` only from within the part.
        let hasReachedPart = !isolatedParts[part].intersection(entry.reachedNodes).isEmpty
        return hasReachedPart ? nil : obstacles[part]
    }

    /// Returns the values that a live node lacks, ascending.
    package func values(missingAt node: NodeID) -> [ValueID] {
        incomplete.filter { !$0.holders.contains(node) }.map(\.value)
    }

    /// The number of incomplete values in each state, the highest count first.
    package var incompleteCountsByState: [StateCount] {
        var counts: [StateCount] = []
        for entry in incomplete {
            if let index = counts.firstIndex(where: { $0.state == entry.state }) {
                counts[index].count += 1
            } else {
                counts.append(StateCount(state: entry.state, count: 1))
            }
        }
        return counts.sorted { $0.count > $1.count }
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
    /// The values that are missing at some live node, ascending.
    package var missingEntries: [ValueStates.Entry] {
        valueStates.incomplete.filter { !$0.missingNodes.isEmpty }
    }

    /// Entry i is the number of values that are missing at node i. O(missing deliveries).
    package var missingCountsByNode: [Int] {
        var counts = [Int](repeating: 0, count: nodeStates.count)
        for entry in valueStates.incomplete {
            for node in entry.missingNodes { counts[node.index] += 1 }
        }
        return counts
    }

    /// The values that no longer spread by themselves, counted by state: those that have stopped,
    /// are blocked, or wait for a repair. At the end of the run, they are all incomplete values.
    package var missingValues: [ValueStates.StateCount] {
        valueStates.incompleteCountsByState.filter { $0.state.isStranded || phase == .finished }
    }
}
