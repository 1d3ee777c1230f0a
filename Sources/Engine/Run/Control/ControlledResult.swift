/// The same values in the live run and in its control, as of one moment.
package struct ControlledResult: Hashable, Sendable {
    package struct Side: Hashable, Sendable {
        /// The settings and the latencies.
        package fileprivate(set) var period: RunPeriod
        /// The deliveries that have not happened. Those of a stalled value are `heldUp`.
        package fileprivate(set) var backlog = Backlog()
        /// True if anti-entropy has brought a node a finished value before the dissemination did.
        package fileprivate(set) var hasShortcut = false
        /// True if the slowest value has reached its last node by way of anti-entropy.
        package fileprivate(set) var isSlowestByGossip = false
    }

    package struct Costs: Hashable, Sendable {
        package internal(set) var control = SpreadingCost()
        package internal(set) var live = SpreadingCost()
    }

    @Indirect package private(set) var control: Side
    @Indirect package private(set) var live: Side
    package private(set) var valueCount = 0
    /// The nodes at which the values began.
    package private(set) var origins = NodeSet()
    /// True if a node was down, on both sides, while some value spread.
    package private(set) var hasDownNodes = false

    /// The messages of these values and of the next ones; nil until they are counted, and if nobody
    /// has asked for them.
    package internal(set) var costs: Costs?
    /// True if a value was left out, because it has met a fault.
    package internal(set) var hasOmissions = false
    /// True if later values will not be compared.
    package internal(set) var isFull = false
    /// True if the runs have yet to catch up with the moment.
    package internal(set) var isBehind = false

    /// Creates a result without values. Their numbers will begin at `firstValue`.
    init(of change: SettingChange, in scenario: Scenario, firstValue: Int) {
        func side(_ scenario: Scenario) -> Side {
            Side(
                period: RunPeriod(
                    of: scenario, start: change.start, firstValue: firstValue, isExact: true))
        }
        control = side(change.undone(in: scenario))
        live = side(scenario)
    }

    /// The node at which all values began; nil if there are several.
    package var origin: NodeID? { origins.count == 1 ? origins.first { _ in true } : nil }

    /// Adds the values of `sample` that have begun by `now`. The control gets all their deliveries,
    /// and the live side those up to `now`.
    mutating func add(_ sample: PairedRun.Sample, at now: Instant) {
        let nodeCount = live.period.scenario.nodeCount
        for (own, other) in zip(sample.live, sample.control) where own.requestedAt <= now {
            origins.insert(own.origin)
            valueCount += 1
            hasDownNodes = hasDownNodes || own.receiverCount < nodeCount - 1
            live.add(own, until: now)
            control.add(other, until: .distantFuture)
        }
    }
}

extension ControlledResult.Side {
    fileprivate mutating func add(_ record: ValueRecord, until now: Instant) {
        let start = record.acceptedAt ?? record.requestedAt
        let isOver = record.progressAt <= now
        let latencies = isOver ? record.latencies : record.latencies.filter { start + $0 <= now }
        for latency in latencies { period.recordDeliveries(1, after: latency) }
        if isOver, !record.reachedByGossip.isEmpty { hasShortcut = true }

        if isOver, record.outcome == .complete {
            period.record(
                RunPeriod.Completion(value: record.value, latency: latencies.last ?? .zero),
                stableLatency: record.stableLatency, timelyLatencies: [])
            if period.slowest?.value == record.value { isSlowestByGossip = record.isLastByGossip }
        } else {
            let lackingCount = record.receiverCount - latencies.count
            backlog.add(
                lackingCount: lackingCount, delayedCount: isOver ? lackingCount : 0, detourCount: 0,
                hasStopped: isOver && record.outcome == .stopped)
        }
    }
}
