/// The cuts, crashes, pauses and dropped messages of a run, which say why a value was late or lost.
///
/// `Measurements` and `ValueJourney` each keep a log, and pass it events through `record`. It has
/// two main queries: `stoppedState` says why a value no longer spreads, and `obstacle` finds the
/// fault to blame for a slow hop.
package struct FaultLog: Sendable {
    /// A time for which a fault kept a node from others.
    package struct Period: Hashable, Sendable {
        package let obstacle: ValueState.Obstacle
        package let start: Instant
        /// `distantFuture` while the fault lasts.
        package fileprivate(set) var end = Instant.distantFuture

        /// Returns the length of the overlap with `times`; negative if there is a gap between them.
        fileprivate func overlap(with times: ClosedRange<Instant>) -> TimeSpan {
            min(end, times.upperBound) - max(start, times.lowerBound)
        }
    }

    /// The number of nodes from which a cut must separate a node, for that node to be described as
    /// cut off: half of the cluster, or all other nodes.
    package enum Isolation: Sendable {
        case fromHalf
        case fromAll
    }

    /// A set of blocked links with its time.
    package struct Cut: Sendable {
        package let links: BlockedLinks
        package fileprivate(set) var period: Period
        /// Entry i is the number of nodes that cannot receive from `links.sourceSets[i]`.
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
            // The nodes that cannot reach the destination, and those that the source cannot reach.
            let inward = links.sourceSets[Int(links.sourceSetIndex[destination.index])].count
            var outward = 0
            for (sources, destinationCount) in zip(links.sourceSets, destinationCounts)
            where sources.contains(source) {
                outward += destinationCount
            }

            let nodeCount = links.sourceSetIndex.count
            let required = isolation == .fromAll ? nodeCount - 1 : (nodeCount + 1) / 2
            guard max(inward, outward) >= required else { return nil }

            // The halves of an odd number of nodes differ by one node, which counts as a tie.
            let isSourceMoreIsolated = outward > inward + 1
            let isOnlySourceCutOffFromAll = isolation == .fromAll && inward < required
            return isSourceMoreIsolated || isOnlySourceCutOffFromAll ? source : destination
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
    /// Entry i holds the drops of value i, with one element for each reason that has occurred.
    private var drops = ValueTable<[Drops]>()

    /// Returns true if a node has crashed or restarted after `instant`.
    package func hasCrashOrRestart(after instant: Instant) -> Bool {
        outages.joined().contains { outage in
            let latest = outage.end == .distantFuture ? outage.start : outage.end
            return outage.obstacle == .crash && latest > instant
        }
    }

    /// Records a cut, a change of nodes or a dropped message, and ignores other events. A drop is
    /// only recorded for the values for which `cover` has made room.
    mutating func record(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .cut(let links):
            // The new set of blocked links replaces the previous set.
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

        // Any change ends the node's present outage, and a crash or a pause begins the next.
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

    /// Returns true if `node` had crashed and not restarted at `instant`.
    func isDown(_ node: NodeID, at instant: Instant) -> Bool {
        guard let outage = outages(of: node).last(where: { $0.start <= instant }) else {
            return false
        }
        return outage.obstacle == .crash && instant < outage.end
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
                // One cut has replaced another without a break, so join them.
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

    /// Returns the state of a value that no node will send again, and that the `others` lack. The
    /// first rule that applies decides:
    ///
    /// 1. A drop of the value concerned one of the `others`: lost, for the reason of that drop.
    /// 2. One of the `others` has lost or missed the value in a crash: lost in a crash.
    /// 3. Otherwise it died out, and `isCutOff` tells whether it was accepted during a cut.
    func stoppedState(of value: ValueID, acceptedAt start: Instant, missingAt others: NodeSet)
        -> ValueState
    {
        let dropsOfValue = value.index < drops.count ? drops[value.index] : []
        if let drop = dropsOfValue.first(where: { !$0.receivers.intersection(others).isEmpty }) {
            return .lost(drop.reason)
        }

        if !outages.isEmpty, others.contains(where: { hasCrashedOrRestarted($0, since: start) }) {
            return .lost(.down)
        }

        let beganDuringCut = cuts.contains { $0.period.start <= start && start < $0.period.end }
        return .diedOut(isCutOff: beganDuringCut)
    }

    /// Returns true if `node` has crashed or restarted since `start`. A node that has been down
    /// all that time does not count.
    private func hasCrashedOrRestarted(_ node: NodeID, since start: Instant) -> Bool {
        guard let crash = outages(of: node).last(where: { $0.obstacle == .crash }) else {
            return false
        }
        let hasRestarted = crash.end != .distantFuture
        return crash.end > start && (crash.start >= start || hasRestarted)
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
        guard let longest else { return nil }
        let duration = times.upperBound - times.lowerBound
        let coversQuarter = longest.period.overlap(with: times) * 4 > duration
        return coversQuarter ? longest : nil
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
