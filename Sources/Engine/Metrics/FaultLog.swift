/// The faults and dropped messages of a run, which say why a value was late or lost.
package struct FaultLog: Sendable {
    /// A time for which a fault kept a node from others.
    package struct Period: Hashable, Sendable {
        package let obstacle: ValueState.Obstacle
        package let start: Instant
        /// `distantFuture` while the fault lasts.
        package fileprivate(set) var end = Instant.distantFuture

        fileprivate func overlap(with times: ClosedRange<Instant>) -> TimeSpan {
            min(end, times.upperBound) - max(start, times.lowerBound)
        }
    }

    /// The part of the cluster from which a cut must separate a node to be named after it.
    package enum Isolation: Sendable {
        case fromHalf
        case fromAll
    }

    /// A set of blocked links with its time.
    package struct Cut: Sendable {
        package let links: BlockedLinks
        package fileprivate(set) var period: Period
        /// The number of destinations for each of the links' source sets.
        private var destinationCounts: [Int]

        fileprivate init(_ links: BlockedLinks, from start: Instant) {
            self.links = links
            period = Period(obstacle: .cut, start: start)
            destinationCounts = Array(repeating: 0, count: links.sourceSets.count)
            for index in links.sourceSetIndex where index >= 0 {
                destinationCounts[Int(index)] += 1
            }
        }

        /// Returns the end of a blocked link that is cut off from more nodes; nil if neither is
        /// isolated that far. Between two halves, it is the destination.
        fileprivate func cutOffEnd(
            from source: NodeID, to destination: NodeID, _ isolation: Isolation
        ) -> NodeID? {
            let inward = links.sourceSets[Int(links.sourceSetIndex[destination.index])].count
            let outward = zip(links.sourceSets, destinationCounts).reduce(0) { sum, pair in
                sum + (pair.0.contains(source) ? pair.1 : 0)
            }
            let nodeCount = links.sourceSetIndex.count
            let required = isolation == .fromAll ? nodeCount - 1 : (nodeCount + 1) / 2
            guard max(inward, outward) >= required else { return nil }
            return outward > inward + 1 || (isolation == .fromAll && inward < required)
                ? source : destination
        }
    }

    /// The receivers of the dropped messages with one value, for one reason.
    private struct Drops: Sendable {
        let reason: DropReason
        var receivers = NodeSet()
    }

    /// The number of cuts that are kept. Each takes memory for all nodes.
    private static let maxCutCount = 64

    /// The latest sets of blocked links, oldest first.
    package private(set) var cuts: [Cut] = []
    /// Entry i holds the crashes and pauses of node i, oldest first; later nodes had none.
    private var outages: [[Period]] = []
    private var drops = ValueTable<[Drops]>()

    /// Returns true if a node has crashed or restarted after `instant`.
    package func hasCrashOrRestart(after instant: Instant) -> Bool {
        outages.joined().contains { outage in
            let latest = outage.end == .distantFuture ? outage.start : outage.end
            return outage.obstacle == .crash && latest > instant
        }
    }

    mutating func record(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .cut(let links):
            if cuts.last?.period.end == .distantFuture { cuts[cuts.count - 1].period.end = instant }
            if !links.isEmpty { cuts.append(Cut(links, from: instant)) }
            if cuts.count > Self.maxCutCount { cuts.removeFirst() }
        case .nodes(let nodes, let change):
            for node in nodes { record(change, of: node.index, at: instant) }
        case .dropped(let message, let reason):
            // Anti-entropy would send its whole set again.
            if case .all = message.content.payload { return }
            for value in message.content.values {
                recordDrop(of: value, to: message.destination, reason)
            }
            // A lost offer concerns its receiver, and a lost request its sender.
            for value in message.content.controlMessage?.named ?? [] {
                recordDrop(of: value, to: message.destination, reason)
                recordDrop(of: value, to: message.source, reason)
            }
        default: break
        }
    }

    private mutating func record(_ change: NodeChange, of node: Int, at instant: Instant) {
        while outages.count <= node { outages.append([]) }
        if outages[node].last?.end == .distantFuture {
            outages[node][outages[node].count - 1].end = instant
        }
        guard change == .killed || change == .paused else { return }
        outages[node].append(Period(obstacle: change == .killed ? .crash : .pause, start: instant))
    }

    private mutating func recordDrop(of value: ValueID, to node: NodeID, _ reason: DropReason) {
        // A message may name any number.
        guard (0..<drops.count).contains(value.index) else { return }
        drops.update(value.index) { all in
            let index = all.firstIndex { $0.reason == reason } ?? all.count
            if index == all.count { all.append(Drops(reason: reason)) }
            all[index].receivers.insert(node)
        }
    }

    /// Makes room for the drops of the values below `count`.
    mutating func cover(valueCount count: Int) { while drops.count < count { drops.append([]) } }

    // MARK: Queries

    /// Returns the crashes and pauses of `node`, oldest first.
    package func outages(of node: NodeID) -> [Period] {
        node.index < outages.count ? outages[node.index] : []
    }

    func isDown(_ node: NodeID, at instant: Instant) -> Bool {
        outages(of: node).last { $0.start <= instant }.map {
            $0.obstacle == .crash && instant < $0.end
        } ?? false
    }

    /// Returns the times for which a link was cut without a break, oldest first. The node is the
    /// end that was isolated throughout; nil if there is none.
    package func cuts(from source: NodeID, to destination: NodeID, isolation: Isolation)
        -> [(node: NodeID?, period: Period)]
    {
        var found: [(node: NodeID?, period: Period)] = []
        for cut in cuts where cut.links.contains(from: source, to: destination) {
            let node = cut.cutOffEnd(from: source, to: destination, isolation)
            if let last = found.last, last.period.end == cut.period.start {
                if last.node != node { found[found.count - 1].node = nil }
                found[found.count - 1].period.end = cut.period.end
            } else {
                found.append((node, cut.period))
            }
        }
        return found
    }

    /// The crashes of all nodes.
    var crashes: [Period] { outages.joined().filter { $0.obstacle == .crash } }

    /// Returns the state of a value that no node will send again. `others` lack it.
    func stoppedState(of value: ValueID, acceptedAt start: Instant, missingAt others: NodeSet)
        -> ValueState
    {
        let all = value.index < drops.count ? drops[value.index] : []
        if let drop = all.first(where: { !$0.receivers.intersection(others).isEmpty }) {
            return .lost(drop.reason)
        }
        let hasCrashed = { (node: NodeID) in
            outages(of: node).last { $0.obstacle == .crash }.map {
                $0.end > start && ($0.start >= start || $0.end != .distantFuture)
            } ?? false
        }
        if !outages.isEmpty, others.contains(where: hasCrashed) { return .lost(.down) }
        return .diedOut(
            isCutOff: cuts.contains { $0.period.start <= start && start < $0.period.end })
    }

    /// Returns the fault that covers most of the `times` for which `source` had a value that
    /// `destination` lacked, with the node that it struck; nil unless it covers a quarter of them.
    /// The node is nil for a cut that falls short of the `isolation`.
    package func obstacle(
        from source: NodeID, to destination: NodeID, during times: ClosedRange<Instant>,
        isolation: Isolation = .fromHalf
    ) -> (node: NodeID?, period: Period)? {
        var found = cuts(from: source, to: destination, isolation: isolation)
        for node in [destination, source] { found += outages(of: node).map { (node, $0) } }
        let longest = found.max { $0.period.overlap(with: times) < $1.period.overlap(with: times) }
        return longest.flatMap {
            $0.period.overlap(with: times) * 4 > times.upperBound - times.lowerBound ? $0 : nil
        }
    }
}

extension ValueState.Obstacle {
    /// The condition of a node that the fault has struck.
    package var adjective: String {
        switch self {
        case .cut: "cut off"
        case .pause: "paused"
        case .crash: "down"
        }
    }
}
