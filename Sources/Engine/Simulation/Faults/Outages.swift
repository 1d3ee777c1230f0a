/// The nodes that are stopped or have yet to catch up after a stop, and the messages and requests
/// that wait for paused nodes.
struct Outages: Sendable {
    /// A message or request that has reached a paused node.
    struct Delivery: Sendable {
        let item: TransitItem
        let arrivedAt: Instant
    }

    private(set) var states: [NodeState]
    /// The number of `states` other than `running`.
    private var stoppedCount = 0
    /// The items that wait for paused nodes, in the order of arrival.
    private(set) var heldForPausedNodes: [Delivery] = []
    /// The nodes that have restarted, but whose code has not started yet. None is down.
    private(set) var dormantNodes = NodeSet() {
        didSet { hasDormantNodes = !dormantNodes.isEmpty }
    }
    /// True if `dormantNodes` is not empty. It is cached, because every message reads it.
    private(set) var hasDormantNodes = false
    /// The nodes that have missed a change of topology or protocol during their pause.
    private(set) var nodesAwaitingSettings = NodeSet()

    init(nodeCount: Int) {
        states = Array(repeating: .running, count: nodeCount)
    }

    var areAnyPausedOrDown: Bool { stoppedCount > 0 }

    @inline(__always)
    func isPausedOrDown(_ node: NodeID) -> Bool {
        stoppedCount > 0 && states[node.index] != .running
    }

    struct Changes {
        var killed = NodeSet()
        var restarted = NodeSet()
        var paused = NodeSet()
        var resumed = NodeSet()
    }

    /// Sets the state of every node, and returns the changes. The nodes in `down` are down, the
    /// other nodes in `paused` are paused, and the rest run. O(nodes).
    mutating func setStates(down: NodeSet, paused: NodeSet) -> Changes {
        var changes = Changes()
        stoppedCount = 0
        for index in states.indices {
            let node = NodeID(index)
            let previous = states[index]
            let state: NodeState =
                if down.contains(node) {
                    .down
                } else if paused.contains(node) {
                    .paused
                } else {
                    .running
                }
            states[index] = state
            if state != .running { stoppedCount += 1 }

            // A node that goes from down to paused counts as both restarted and paused.
            if state == previous { continue }
            if state == .down { changes.killed.insert(node) }
            if previous == .down { changes.restarted.insert(node) }
            if state == .paused { changes.paused.insert(node) }
            if previous == .paused && state == .running { changes.resumed.insert(node) }
        }

        // A crashed node will restart from scratch, so a start or a change of settings that it was
        // still waiting for no longer applies.
        for node in changes.killed {
            dormantNodes.remove(node)
            nodesAwaitingSettings.remove(node)
        }
        if !changes.restarted.isEmpty { dormantNodes = dormantNodes.union(changes.restarted) }
        return changes
    }

    /// Ends the dormancy of `node`. Returns false if it was not dormant.
    mutating func endDormancy(of node: NodeID) -> Bool {
        guard dormantNodes.contains(node) else { return false }
        dormantNodes.remove(node)
        return true
    }

    mutating func deferSettings(of node: NodeID) { nodesAwaitingSettings.insert(node) }

    /// Returns true, once, if `node` has missed a change of settings.
    mutating func takeDeferredSettings(of node: NodeID) -> Bool {
        guard nodesAwaitingSettings.contains(node) else { return false }
        nodesAwaitingSettings.remove(node)
        return true
    }

    mutating func keep(_ item: TransitItem, at now: Instant) {
        heldForPausedNodes.append(Delivery(item: item, arrivedAt: now))
    }

    /// Removes a message that waits for a paused node. Returns false if it does not wait.
    mutating func withdraw(_ message: QueuedMessage) -> Bool {
        let index = heldForPausedNodes.firstIndex { $0.item == .message(message) }
        guard let index else { return false }
        heldForPausedNodes.remove(at: index)
        return true
    }

    /// Removes the items that wait for `nodes`, in the order of arrival.
    mutating func takeWaiting(for nodes: NodeSet) -> [TransitItem] {
        let taken = heldForPausedNodes.map(\.item).filter { nodes.contains($0.receiver) }
        if !taken.isEmpty { heldForPausedNodes.removeAll { nodes.contains($0.item.receiver) } }
        return taken
    }
}
