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

    /// The receivers of the dropped messages with one value, for one reason.
    private struct Drops: Sendable {
        let reason: DropReason
        var receivers = NodeSet()
    }

    /// The number of cuts that are kept. Each takes memory for all nodes.
    private static let maxCutCount = 64

    /// The latest sets of blocked links, oldest first.
    package private(set) var cuts: [(links: BlockedLinks, period: Period)] = []
    /// Entry i holds the crashes and pauses of node i, oldest first; later nodes had none.
    private var outages: [[Period]] = []
    private var drops = ValueTable<[Drops]>()

    mutating func record(_ event: RunEvent, at instant: Instant) {
        switch event {
        case .cut(let links):
            if cuts.last?.period.end == .distantFuture { cuts[cuts.count - 1].period.end = instant }
            if !links.isEmpty { cuts.append((links, Period(obstacle: .cut, start: instant))) }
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
    package func obstacle(
        from source: NodeID, to destination: NodeID, during times: ClosedRange<Instant>
    ) -> (node: NodeID, period: Period)? {
        var found: [(node: NodeID, period: Period)] = []
        for cut in cuts where cut.links.contains(from: source, to: destination) {
            if let last = found.last, last.period.end == cut.period.start {
                found[found.count - 1].period.end = cut.period.end
            } else {
                found.append((destination, cut.period))
            }
        }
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
