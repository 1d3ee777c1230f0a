/// The cuts, crashes, pauses and dropped messages of a run, which say why a value was late or lost.
///
/// There are two main queries: `stoppedState` says why a value no longer spreads, and `blockage`
/// finds the fault to blame for a slow hop.
package struct FaultLog: Sendable {
    /// The duration of one cut, pause or crash.
    package struct Period: Hashable, Sendable {
        package let obstacle: ValueState.Obstacle
        package let start: Instant
        /// `distantFuture` while the fault lasts.
        package fileprivate(set) var end = Instant.distantFuture

        var isOngoing: Bool { end == .distantFuture }
    }

    /// The number of nodes from which a cut must separate a node, for that node to be described as
    /// cut off: half of the cluster, or all other nodes.
    package enum Isolation: Sendable {
        case fromHalf
        case fromAll
    }

    /// A set of blocked links with its time. To explain a blocked link to the user, it picks the
    /// end that is better described as "cut off".
    package struct Cut: Sendable {
        package let links: BlockedLinks
        package fileprivate(set) var period: Period
        /// Entry i is the number of destinations whose blocked sources are `links.sourceSets[i]`.
        private var destinationCounts: [Int]

        init(_ links: BlockedLinks, from start: Instant) {
            self.links = links
            period = Period(obstacle: .cut, start: start)
            destinationCounts = Array(repeating: 0, count: links.sourceSets.count)
            for index in links.sourceSetIndex where index >= 0 {
                destinationCounts[Int(index)] += 1
            }
        }

        /// Returns the end of a blocked link that should be described as cut off: the end that is
        /// separated from more nodes or, in a tie, the destination. Returns nil if neither end is
        /// separated from as many nodes as `isolation` requires.
        fileprivate func isolatedEnd(
            from source: NodeID, to destination: NodeID, _ isolation: Isolation
        )
            -> NodeID?
        {
            let nodeCount = links.sourceSetIndex.count
            let destinationSeparation = countOfNodes(unableToReach: destination)
            let sourceSeparation = countOfNodes(unreachableFrom: source)

            switch isolation {
            case .fromAll:
                let otherNodeCount = nodeCount - 1
                if destinationSeparation >= otherNodeCount { return destination }
                return sourceSeparation >= otherNodeCount ? source : nil
            case .fromHalf:
                let half = (nodeCount + 1) / 2
                guard max(destinationSeparation, sourceSeparation) >= half else { return nil }

                // The halves of an odd number of nodes differ by one node, which counts as a tie.
                let isSourceMoreIsolated = sourceSeparation > destinationSeparation + 1
                return isSourceMoreIsolated ? source : destination
            }
        }

        /// Returns the number of blocked links into `destination`, which must have at least one.
        private func countOfNodes(unableToReach destination: NodeID) -> Int {
            links.sourceSets[Int(links.sourceSetIndex[destination.index])].count
        }

        /// Returns the number of blocked links out of `source`.
        private func countOfNodes(unreachableFrom source: NodeID) -> Int {
            var count = 0
            for (sources, destinationCount) in zip(links.sourceSets, destinationCounts) {
                if sources.contains(source) { count += destinationCount }
            }
            return count
        }
    }

    /// The nodes that may have missed one value because messages were dropped for one reason.
    private struct Drops: Sendable {
        let reason: DropReason
        var nodes = NodeSet()
    }

    /// The number of cuts that are kept. Each takes memory for all nodes.
    private static let maxCutCount = 64

    /// The latest sets of blocked links, oldest first.
    package private(set) var cuts: [Cut] = []
    /// Entry i holds the crashes and pauses of node i, oldest first. The array reaches only as far
    /// as it needs to, so read it through `outages(of:)`.
    private var outages: [[Period]] = []
    /// Entry i holds the drops of value i, with one element for each reason that has occurred.
    private var drops = ValueTable<[Drops]>()

    // MARK: Recording

    /// Records a cut, a change of nodes or a dropped message, and ignores other events. A drop is
    /// only recorded for the values for which `trackDrops` has made room.
    mutating func record(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .cut(let links):
            // The new set of blocked links replaces the previous set.
            if let last = cuts.indices.last, cuts[last].period.isOngoing {
                cuts[last].period.end = instant
            }
            if !links.isEmpty { cuts.append(Cut(links, from: instant)) }
            if cuts.count > Self.maxCutCount { cuts.removeFirst() }
        case .nodes(let nodes, let change):
            for node in nodes { record(change, of: node.index, at: instant) }
        case .dropped(let message, let reason):
            recordDrop(of: message, reason)
        default: break
        }
    }

    private mutating func record(_ change: NodeChange, of node: Int, at instant: Instant) {
        while outages.count <= node { outages.append([]) }

        // Any change ends the node's present outage, and a crash or a pause begins the next.
        if let last = outages[node].indices.last, outages[node][last].isOngoing {
            outages[node][last].end = instant
        }
        guard change == .killed || change == .paused else { return }
        outages[node].append(Period(obstacle: change == .killed ? .crash : .pause, start: instant))
    }

    private mutating func recordDrop(of message: Message, _ reason: DropReason) {
        // Ignore a node's whole set, as in anti-entropy: a later round usually makes up for it.
        if case .all = message.content.payload { return }
        for value in message.content.values {
            recordDrop(of: value, to: message.destination, reason)
        }

        // A control message names values without carrying them. If it offers them, its receiver
        // misses them; if it requests them, its sender does. Record the drop for both nodes.
        for value in message.content.controlMessage?.namedValues ?? [] {
            recordDrop(of: value, to: message.destination, reason)
            recordDrop(of: value, to: message.source, reason)
        }
    }

    private mutating func recordDrop(of value: ValueID, to node: NodeID, _ reason: DropReason) {
        // A control message may name a number that belongs to no value, even a negative number.
        guard (0..<drops.count).contains(value.index) else { return }

        drops.update(value.index) { dropsOfValue in
            if let index = dropsOfValue.firstIndex(where: { $0.reason == reason }) {
                dropsOfValue[index].nodes.insert(node)
            } else {
                var newDrops = Drops(reason: reason)
                newDrops.nodes.insert(node)
                dropsOfValue.append(newDrops)
            }
        }
    }

    /// Makes room for the drops of the values below `count`.
    mutating func trackDrops(ofValuesBelow count: Int) {
        while drops.count < count { drops.append([]) }
    }

    // MARK: Queries

    /// Returns true if a node has crashed or restarted after `instant`.
    package func hasCrashOrRestart(after instant: Instant) -> Bool {
        outages.joined().contains { outage in
            let latestChange = outage.isOngoing ? outage.start : outage.end
            return outage.obstacle == .crash && latestChange > instant
        }
    }

    package var allOutages: [Period] { Array(outages.joined()) }

    /// Returns the crashes and pauses of `node`, oldest first.
    package func outages(of node: NodeID) -> [Period] {
        node.index < outages.count ? outages[node.index] : []
    }

    /// Returns true if `node` had crashed and not restarted at `instant`.
    func isDown(_ node: NodeID, at instant: Instant) -> Bool {
        guard let outage = outages(of: node).last(where: { $0.start <= instant }) else {
            return false
        }
        return outage.obstacle == .crash && instant < outage.end
    }

    var crashes: [Period] { outages.joined().filter { $0.obstacle == .crash } }

    // MARK: Explanations

    /// Returns the state of a value that no node will send again, and that the `lacking` nodes do
    /// not hold. The first rule that applies decides:
    ///
    /// 1. No node holds it, since its origin has crashed: lost in a crash.
    /// 2. A lacking node may have missed it through a drop: lost, for the reason of that drop.
    /// 3. A lacking node has crashed or restarted since the value began: lost in a crash.
    /// 4. Otherwise it died out, with a note on whether it began during a cut.
    func stoppedState(of spread: ValueSpread, missingAt lacking: NodeSet) -> ValueState {
        let value = spread.value
        let start = spread.acceptedAt
        if spread.holders.isEmpty, mayHaveLostValue(spread.origin, acceptedAt: start) {
            return .lost(.down)
        }

        let dropsOfValue = value.index < drops.count ? drops[value.index] : []
        if let drop = dropsOfValue.first(where: { !$0.nodes.intersection(lacking).isEmpty }) {
            return .lost(drop.reason)
        }

        // A run without outages needs no search through the nodes.
        if !outages.isEmpty, lacking.contains(where: { mayHaveLostValue($0, acceptedAt: start) }) {
            return .lost(.down)
        }

        let beganDuringCut = cuts.contains { $0.period.start <= start && start < $0.period.end }
        return .diedOut(isCutOff: beganDuringCut)
    }

    /// Returns true if `node` has crashed or restarted since a value was accepted at `start`. A
    /// node that has been down all that time does not count: it had no value to lose, and only
    /// live nodes are expected to get one.
    private func mayHaveLostValue(_ node: NodeID, acceptedAt start: Instant) -> Bool {
        guard let crash = outages(of: node).last(where: { $0.obstacle == .crash }) else {
            return false
        }
        // The crash ends with the restart.
        return crash.isOngoing ? crash.start >= start : crash.end > start
    }

    // MARK: Blocked links

    // "n3 was cut off" is easier to read than "the link from n1 to n3 was cut". So these queries
    // name a blocked link's *isolated node*, if it has one: an end that the cut separates from as
    // many nodes as the caller's `Isolation` requires.

    /// Returns the fault to blame for a slow hop, with the node that it struck. `times` is the
    /// duration of the hop, in which `source` had a value that `destination` lacked.
    ///
    /// The candidates are the cuts of the link and the outages of the two nodes. The one that
    /// overlaps `times` the most is blamed, provided that it covers more than a quarter of `times`;
    /// otherwise the result is nil. For a cut, `node` is the link's isolated node, if it has one.
    package func blockage(
        from source: NodeID, to destination: NodeID, during times: ClosedRange<Instant>,
        isolation: Isolation = .fromHalf
    ) -> (node: NodeID?, period: Period)? {
        var candidates = blockedPeriods(from: source, to: destination, isolation: isolation)
        for node in [destination, source] { candidates += outages(of: node).map { (node, $0) } }

        let longest = candidates.max {
            $0.period.overlap(with: times) < $1.period.overlap(with: times)
        }
        guard let longest else { return nil }
        let duration = times.upperBound - times.lowerBound
        let coversQuarter = longest.period.overlap(with: times) * 4 > duration
        return coversQuarter ? longest : nil
    }

    /// Returns the periods in which the link from `source` to `destination` was blocked, oldest
    /// first. Cuts that follow each other without a gap form one period.
    ///
    /// `node` is the link's isolated node. It is nil unless the same node was isolated throughout
    /// the period.
    package func blockedPeriods(from source: NodeID, to destination: NodeID, isolation: Isolation)
        -> [(node: NodeID?, period: Period)]
    {
        var periods: [(node: NodeID?, period: Period)] = []
        for cut in cuts where cut.links.contains(from: source, to: destination) {
            let isolatedNode = cut.isolatedEnd(from: source, to: destination, isolation)
            if let last = periods.last, last.period.end == cut.period.start {
                // One cut has replaced another without a break, so join their periods.
                if last.node != isolatedNode { periods[periods.count - 1].node = nil }
                periods[periods.count - 1].period.end = cut.period.end
            } else {
                periods.append((isolatedNode, cut.period))
            }
        }
        return periods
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

extension FaultLog.Period {
    /// Returns the length of the overlap with `times`; negative if there is a gap between them.
    fileprivate func overlap(with times: ClosedRange<Instant>) -> TimeSpan {
        min(end, times.upperBound) - max(start, times.lowerBound)
    }
}
