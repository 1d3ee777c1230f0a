/// The network traffic of one node's failure detector.
package struct ProbeTraffic: Hashable, Sendable {
    package let packetsPerSecond: Double
    /// The bytes in these packets, excluding network headers.
    package let bytesPerSecond: Double
}

/// The detection times and false positives of a cluster's failure detector. They are computed after
/// a run, by comparing what the nodes believed with the actual outages, both in a `MembershipLog`.
package struct MembershipReport: Sendable {
    /// The detection of a crash. Times are measured from the crash, and are nil if that stage was
    /// not reached.
    package struct Crash: Hashable, Sendable {
        package let node: NodeID
        package let at: Instant
        /// The time until a node suspected it.
        package internal(set) var suspected: TimeSpan?
        /// The time until a node declared it dead.
        package internal(set) var declared: TimeSpan?
        /// The time until half of the live nodes knew of the crash.
        package internal(set) var half: TimeSpan?
        /// The time until 99 % of the live nodes knew of the crash.
        package internal(set) var nearly: TimeSpan?
        /// The time until all live nodes knew of the crash.
        package internal(set) var all: TimeSpan?
    }

    /// A live node that was declared dead.
    package struct FalsePositive: Hashable, Sendable {
        package let node: NodeID
        package let at: Instant
        /// The node that declared it dead first.
        package let source: NodeID
        /// True if the node was paused at that moment, or had resumed too recently for its
        /// refutation to spread.
        package let wasPaused: Bool
        /// The number of nodes that considered it dead.
        package internal(set) var believerCount = 1
        /// The time until all of them considered it alive again; nil if some never did.
        package internal(set) var duration: TimeSpan?
    }

    package let crashes: [Crash]
    package let falsePositives: [FalsePositive]

    init(_ log: MembershipLog, nodeCount: Int) {
        let updates = log.updates
        let changes = log.changes
        let outages = OutageTimes(changes, nodeCount: nodeCount)
        crashes = changes.filter { $0.change == .killed }.flatMap { change in
            change.nodes.map { Self.crash(of: $0, at: change.at, updates, outages) }
        }
        falsePositives = Self.falsePositives(in: updates, outages, nodeCount: nodeCount)
    }

    /// Returns the detection of the crash of `node` at `start`.
    private static func crash(
        of node: NodeID, at start: Instant, _ updates: [StatusChange], _ outages: OutageTimes
    ) -> Crash {
        // Only the suspicions and declarations of running nodes count, until the node restarts.
        let end = outages.restart(of: node, after: start)
        let detections = updates.filter {
            $0.node == node && $0.at >= start && $0.at < end && $0.status != .alive
                && outages.state(of: $0.by, at: $0.at) == .running
        }

        // The time that each observer took to declare the node dead, shortest first.
        var firstDeclarations: [NodeID: Instant] = [:]
        for update in detections where update.status == .dead {
            if firstDeclarations[update.by] == nil { firstDeclarations[update.by] = update.at }
        }
        let times = firstDeclarations.values.sorted().map { $0 - start }

        let observerCount = outages.runningCount(from: start, to: end)
        func time(untilKnownTo share: Double) -> TimeSpan? {
            let neededCount = Int((Double(observerCount) * share).rounded(.up))
            guard neededCount > 0, neededCount <= times.count else { return nil }
            return times[neededCount - 1]
        }

        var crash = Crash(node: node, at: start)
        crash.suspected = detections.first.map { $0.at - start }
        crash.declared = times.first
        crash.half = time(untilKnownTo: 0.5)
        crash.nearly = time(untilKnownTo: 0.99)
        crash.all = time(untilKnownTo: 1)
        return crash
    }

    /// The time that an update takes to reach every node.
    private static let disseminationTime = TimeSpan.seconds(1)

    /// Returns the false positives, oldest first. A false positive opens when a node that is not
    /// down is declared dead. It closes when all its believers consider the node alive again.
    private static func falsePositives(
        in updates: [StatusChange], _ outages: OutageTimes, nodeCount: Int
    ) -> [FalsePositive] {
        var alarms: [FalsePositive] = []
        // For each node, the index of its open false positive and the nodes that believe it.
        var open = [(alarmIndex: Int, believers: NodeSet)?](repeating: nil, count: nodeCount)
        for update in updates {
            let index = update.node.index
            switch update.status {
            case .suspect: break
            case .dead:
                // Another node believes an open false positive.
                if var known = open[index] {
                    known.believers.insert(update.by)
                    alarms[known.alarmIndex].believerCount = max(
                        alarms[known.alarmIndex].believerCount, known.believers.count)
                    open[index] = known
                    continue
                }

                // Otherwise a new false positive opens, unless the node really is down.
                let state = outages.state(of: update.node, at: update.at)
                let previousState = outages.state(
                    of: update.node, at: update.at - disseminationTime)
                if state == .down { continue }
                open[index] = (alarms.count, NodeSet([update.by]))
                alarms.append(
                    FalsePositive(
                        node: update.node, at: update.at, source: update.by,
                        wasPaused: state == .paused || previousState == .paused))
            case .alive:
                guard var known = open[index] else { continue }
                known.believers.remove(update.by)
                open[index] = known.believers.isEmpty ? nil : known
                if known.believers.isEmpty {
                    alarms[known.alarmIndex].duration = update.at - alarms[known.alarmIndex].at
                }
            }
        }
        return alarms
    }
}

/// The actual states of nodes over a run: running, paused or down.
private struct OutageTimes {
    private let changes: [OutageChange]
    private let nodeCount: Int

    init(_ changes: [OutageChange], nodeCount: Int) {
        self.changes = changes
        self.nodeCount = nodeCount
    }

    func state(of node: NodeID, at instant: Instant) -> NodeState {
        let latest = changes.last { $0.at <= instant && $0.nodes.contains(node) }
        return switch latest?.change {
        case .killed: .down
        case .paused: .paused
        case .restarted, .resumed, nil: .running
        }
    }

    /// Returns the time of the node's next restart; `distantFuture` if there is none.
    func restart(of node: NodeID, after start: Instant) -> Instant {
        changes.first { $0.at > start && $0.change == .restarted && $0.nodes.contains(node) }?.at
            ?? .distantFuture
    }

    /// Returns the number of nodes that were running at `start`, and did not crash before `end`.
    func runningCount(from start: Instant, to end: Instant) -> Int {
        let stopped = changes.filter { $0.at > start && $0.at < end && $0.change == .killed }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return (0..<nodeCount).count {
            state(of: NodeID($0), at: start) == .running && !stopped.contains(NodeID($0))
        }
    }
}
