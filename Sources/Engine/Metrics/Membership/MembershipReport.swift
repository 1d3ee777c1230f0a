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
    /// not reached. A node *knows* of the crash once it has declared the crashed node dead.
    package struct Crash: Hashable, Sendable {
        package let node: NodeID
        package let at: Instant
        /// The time until a node suspected it, or directly declared it dead.
        package internal(set) var timeToSuspicion: TimeSpan?
        package internal(set) var timeToDeclaration: TimeSpan?
        package internal(set) var timeUntilHalfKnow: TimeSpan?
        /// The time until 99 % of the live nodes knew of the crash.
        package internal(set) var timeUntilNearlyAllKnow: TimeSpan?
        package internal(set) var timeUntilAllKnow: TimeSpan?
    }

    /// A live node that was declared dead.
    package struct FalsePositive: Hashable, Sendable {
        package let node: NodeID
        package let at: Instant
        /// The node that declared it dead first.
        package let source: NodeID
        /// True if the node was paused at that moment, or `disseminationTime` earlier. A node that
        /// has just resumed announces that it is alive, but that news may not have spread yet.
        package let wasPaused: Bool
        /// The largest number of nodes that considered it dead at the same time.
        package internal(set) var believerCount = 1
        /// The time until all of them considered it alive again; nil if some never did.
        package internal(set) var duration: TimeSpan?
    }

    package let crashes: [Crash]
    package let falsePositives: [FalsePositive]

    init(_ log: MembershipLog, nodeCount: Int) {
        let outages = OutageTimes(log.outageChanges, nodeCount: nodeCount)
        crashes = log.outageChanges.filter { $0.change == .killed }.flatMap { change in
            change.nodes.map { Self.crash(of: $0, at: change.at, log.statusChanges, outages) }
        }
        falsePositives = Self.falsePositives(in: log.statusChanges, outages, nodeCount: nodeCount)
    }

    // MARK: Crashes

    private static func crash(
        of node: NodeID, at start: Instant, _ changes: [StatusChange], _ outages: OutageTimes
    ) -> Crash {
        // Only the suspicions and declarations of running nodes count, until the node restarts.
        let end = outages.restart(of: node, after: start)
        let detections = changes.filter {
            $0.node == node && $0.at >= start && $0.at < end && $0.status != .alive
                && outages.state(of: $0.by, at: $0.at) == .running
        }

        // The time that each observer took to declare the node dead, shortest first.
        var firstDeclarations: [NodeID: Instant] = [:]
        for change in detections where change.status == .dead {
            if firstDeclarations[change.by] == nil { firstDeclarations[change.by] = change.at }
        }
        let times = firstDeclarations.values.sorted().map { $0 - start }

        // A share of the nodes knows of the crash once that many observers have declared it.
        let observerCount = outages.runningCount(from: start, to: end)
        func time(untilKnownTo share: Double) -> TimeSpan? {
            let neededCount = Int((Double(observerCount) * share).rounded(.up))
            guard neededCount > 0, neededCount <= times.count else { return nil }
            return times[neededCount - 1]
        }

        var crash = Crash(node: node, at: start)
        crash.timeToSuspicion = detections.first.map { $0.at - start }
        crash.timeToDeclaration = times.first
        crash.timeUntilHalfKnow = time(untilKnownTo: 0.5)
        crash.timeUntilNearlyAllKnow = time(untilKnownTo: 0.99)
        crash.timeUntilAllKnow = time(untilKnownTo: 1)
        return crash
    }

    // MARK: False positives

    /// The time that a status change is assumed to take to reach every node.
    private static let disseminationTime = TimeSpan.seconds(1)

    /// The false positives so far, while the status changes are read in order.
    private struct FalsePositiveList {
        /// A false positive that some nodes still believe.
        private struct Open {
            /// Its index in `all`.
            let index: Int
            /// The nodes that consider the node dead now.
            var believers: NodeSet
        }

        /// The false positives, oldest first.
        private(set) var all: [FalsePositive] = []
        /// Entry i is the open false positive about node i; nil if there is none.
        private var openByNode: [Open?]

        init(nodeCount: Int) { openByNode = Array(repeating: nil, count: nodeCount) }

        func isOpen(about node: NodeID) -> Bool { openByNode[node.index] != nil }

        mutating func open(_ new: FalsePositive) {
            openByNode[new.node.index] = Open(index: all.count, believers: NodeSet([new.source]))
            all.append(new)
        }

        /// Adds the observer to the believers of the open false positive, if there is one.
        mutating func addBeliever(of change: StatusChange) {
            guard var open = openByNode[change.node.index] else { return }
            open.believers.insert(change.by)
            openByNode[change.node.index] = open
            all[open.index].believerCount = max(all[open.index].believerCount, open.believers.count)
        }

        /// Removes the observer from the believers, and closes the false positive with the last.
        mutating func removeBeliever(of change: StatusChange) {
            guard var open = openByNode[change.node.index] else { return }
            open.believers.remove(change.by)
            if open.believers.isEmpty {
                all[open.index].duration = change.at - all[open.index].at
                openByNode[change.node.index] = nil
            } else {
                openByNode[change.node.index] = open
            }
        }
    }

    /// Returns the false positives, oldest first. A false positive opens when a node that is not
    /// down is declared dead. It closes when all its believers consider the node alive again, so a
    /// mere suspicion neither opens nor closes one.
    private static func falsePositives(
        in changes: [StatusChange], _ outages: OutageTimes, nodeCount: Int
    ) -> [FalsePositive] {
        var list = FalsePositiveList(nodeCount: nodeCount)
        for change in changes where change.status != .suspect {
            if change.status != .dead {
                list.removeBeliever(of: change)
            } else if list.isOpen(about: change.node) {
                list.addBeliever(of: change)
            } else if let new = falsePositive(openedBy: change, outages) {
                list.open(new)
            }
        }
        return list.all
    }

    /// Returns the false positive that a declaration of death opens; nil if the node really is
    /// down.
    private static func falsePositive(openedBy change: StatusChange, _ outages: OutageTimes)
        -> FalsePositive?
    {
        let state = outages.state(of: change.node, at: change.at)
        guard state != .down else { return nil }

        let earlierState = outages.state(of: change.node, at: change.at - disseminationTime)
        return FalsePositive(
            node: change.node, at: change.at, source: change.by,
            wasPaused: state == .paused || earlierState == .paused)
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
        let crashed = changes.filter { $0.at > start && $0.at < end && $0.change == .killed }
            .reduce(NodeSet()) { $0.union($1.nodes) }
        return (0..<nodeCount).count {
            state(of: NodeID($0), at: start) == .running && !crashed.contains(NodeID($0))
        }
    }
}
