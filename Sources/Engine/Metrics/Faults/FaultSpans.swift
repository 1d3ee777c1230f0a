/// The time for which one fault was in force, whoever began it.
package struct FaultSpan: Hashable, Sendable {
    package enum Kind: CaseIterable, Hashable, Sendable {
        /// Blocked links that leave some node without any path to another.
        case partition
        /// Any other blocked links.
        case cut
        case crash
        case pause
        case loss
        case delay
        case duplication
    }

    package let kind: Kind
    package let start: Instant
    /// Nil while the fault lasts.
    package fileprivate(set) var end: Instant?
    /// The nodes of a crash or a pause, or those at the ends of the links of a cut.
    package fileprivate(set) var nodes = NodeSet()
    /// Those nodes of a cut whose messages it drops.
    package fileprivate(set) var senders = NodeSet()
    /// The share of the messages that a loss drops; nil if there are several different losses.
    package fileprivate(set) var lostShare: Double?

    package var isActive: Bool { end == nil }
}

/// A list of `FaultSpan`s, which follows the events of a run.
package struct FaultSpans: Hashable, Sendable {
    /// The most spans that are kept. Beyond that, the oldest that have ended are forgotten.
    private static let capacity = 256

    /// The spans, in the order in which they began.
    package private(set) var all: [FaultSpan] = []
    /// The share of the messages that the network model loses, on all links.
    private var networkLoss = 0.0
    /// The active losses, delays and duplications on some links.
    private var impairments: [Fault] = []
    /// The links of the active span of the kind `cut`.
    private var cutLinks = BlockedLinks.none
    /// The changes of the blocked links during the active partition, which may hide a new cut.
    private var changesInPartition: [LinkChange] = []

    private struct LinkChange: Hashable, Sendable {
        let instant: Instant
        let blockedLinks: BlockedLinks
    }

    /// The faults in force. A partition stands for all blocked links, so a cut is left out then.
    package var active: [FaultSpan] {
        let spans = all.filter(\.isActive)
        let isPartitioned = spans.contains { $0.kind == .partition }
        return isPartitioned ? spans.filter { $0.kind != .cut } : spans
    }

    /// The effect of an event on the faults.
    enum Change {
        /// A fault has begun, or has been replaced by another of its kind.
        case beginning
        case end
    }

    mutating func removeEnded() { all.removeAll { !$0.isActive } }

    /// Records an event. Returns nil if it neither begins nor ends a fault.
    mutating func record(_ event: TraceEvent, at instant: Instant) -> Change? {
        switch event {
        case .cut(let links): return recordCut(of: links, at: instant)
        case .nodes(let nodes, let change): return record(change, of: nodes, at: instant)
        case .impaired(let faults):
            impairments = faults
            return updateImpairments(at: instant)
        default: return nil
        }
    }

    /// Records the loss of the network model, which is a setting, but acts as a fault.
    mutating func recordNetworkLoss(_ share: Double, at instant: Instant) -> Change? {
        networkLoss = share
        return updateImpairments(at: instant)
    }

    private mutating func recordCut(of links: BlockedLinks, at instant: Instant) -> Change? {
        // A cut goes on during a partition, as long as its own links stay blocked.
        if !links.separatesNodes {
            cutLinks = links
        } else if !links.includes(cutLinks) {
            cutLinks = .none
        }

        // A cut that a healed partition leaves behind has begun when its links were blocked.
        var start = instant
        if links.separatesNodes {
            changesInPartition.append(LinkChange(instant: instant, blockedLinks: links))
        } else {
            let covering = changesInPartition.reversed().prefix { $0.blockedLinks.includes(links) }
            start = covering.last?.instant ?? instant
            changesInPartition = []
        }

        let senders = cutLinks.pairs.reduce(NodeSet()) { $0.union($1.sources) }
        let ends = cutLinks.pairs.reduce(senders) { $0.union($1.destinations) }
        let span = FaultSpan(kind: .cut, start: start, nodes: ends, senders: senders)
        let cut = cutLinks.isEmpty ? nil : span
        let partition = links.separatesNodes ? FaultSpan(kind: .partition, start: instant) : nil
        let changes = [
            set(.cut, to: cut, at: instant), set(.partition, to: partition, at: instant),
        ]

        // Other links are a new fault, even if they only prolong a span.
        return links.isEmpty ? Self.combining(changes) : .beginning
    }

    private mutating func record(_ change: NodeChange, of nodes: NodeSet, at instant: Instant)
        -> Change?
    {
        guard !nodes.isEmpty else { return nil }

        // Any change ends a node's present outage. That of the span's other nodes goes on.
        let outages = all
        all = []
        for span in outages {
            let released = span.nodes.intersection(nodes)
            guard span.isActive, span.kind != .cut, !released.isEmpty else {
                append(span)
                continue
            }

            append(FaultSpan(kind: span.kind, start: span.start, end: instant, nodes: released))
            var rest = span
            rest.nodes = span.nodes.subtracting(nodes)
            if !rest.nodes.isEmpty { append(rest) }
        }

        guard change == .killed || change == .paused else { return .end }
        append(FaultSpan(kind: change == .killed ? .crash : .pause, start: instant, nodes: nodes))
        return .beginning
    }

    private mutating func updateImpairments(at instant: Instant) -> Change? {
        var lostShares = networkLoss > 0 ? [networkLoss] : []
        var delay: FaultSpan?
        var duplication: FaultSpan?
        for fault in impairments {
            switch fault {
            case .loss(_, let share): lostShares.append(share)
            case .clog: delay = FaultSpan(kind: .delay, start: instant)
            case .duplication: duplication = FaultSpan(kind: .duplication, start: instant)
            case .partition, .cut, .kill, .pause: break
            }
        }

        let share = lostShares.count == 1 ? lostShares[0] : nil
        let loss = FaultSpan(kind: .loss, start: instant, lostShare: share)
        return Self.combining([
            set(.loss, to: lostShares.isEmpty ? nil : loss, at: instant),
            set(.delay, to: delay, at: instant), set(.duplication, to: duplication, at: instant),
        ])
    }

    /// Makes `span` the only active span of a kind of fault on links; nil for none. An active span
    /// goes on instead, unless it loses another share of the messages.
    private mutating func set(_ kind: FaultSpan.Kind, to span: FaultSpan?, at instant: Instant)
        -> Change?
    {
        let index = all.lastIndex { $0.kind == kind && $0.isActive }
        if let index, let span, span.lostShare == all[index].lostShare {
            all[index].nodes = span.nodes
            all[index].senders = span.senders
            return nil
        }

        if let index { all[index].end = instant }
        guard let span else { return index == nil ? nil : .end }
        append(span)
        return .beginning
    }

    /// Adds a span. Outages with the same times become one, since a command may name many nodes,
    /// and has an event for each.
    private mutating func append(_ span: FaultSpan) {
        let isOutage = span.kind == .crash || span.kind == .pause
        if isOutage, let last = all.last, last.kind == span.kind, last.start == span.start,
            last.end == span.end
        {
            all[all.count - 1].nodes = last.nodes.union(span.nodes)
            return
        }

        let earlier = all.lastIndex { $0.start <= span.start }
        all.insert(span, at: earlier.map { $0 + 1 } ?? 0)
        if all.count > Self.capacity, let oldest = all.firstIndex(where: { !$0.isActive }) {
            all.remove(at: oldest)
        }
    }

    private static func combining(_ changes: [Change?]) -> Change? {
        if changes.contains(.beginning) { return .beginning }
        return changes.contains(.end) ? .end : nil
    }
}
