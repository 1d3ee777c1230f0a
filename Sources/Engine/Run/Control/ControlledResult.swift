/// The result of a `ControlledExperiment` as of one moment, which the dashboard draws as a
/// comparison: the latencies and costs of the same values with and without a change of settings.
///
/// The *baseline* side has the old setting. The *changed* side has the new setting, and is a copy
/// of the *live run* that the user watches. Both are simulated ahead of the clock, but the changed
/// side shows only the deliveries that the user has seen.
package struct ControlledResult: Hashable, Sendable {
    /// The figures of one side.
    package struct Figures: Hashable, Sendable {
        /// The settings and the latencies.
        package fileprivate(set) var period: RunPeriod
        /// The deliveries that have not happened. Those of a stalled value are `heldUp`.
        package fileprivate(set) var backlog = Backlog()
        /// True if anti-entropy has brought a node a finished value before the dissemination did.
        package fileprivate(set) var hasShortcut = false
        /// True if the slowest value has reached its last node by way of anti-entropy.
        package fileprivate(set) var isSlowestByGossip = false
    }

    @Indirect package private(set) var sides: Pair<Figures>
    /// The values that are compared.
    package private(set) var values = ValueSet()
    /// The nodes at which they began.
    package private(set) var origins = NodeSet()
    /// True if a node was down, on both sides, while some value spread.
    package private(set) var hasDownNodes = false
    /// The values that the changed side has given up before they had reached all nodes.
    private var givenUp: [ValueRecord] = []

    /// The messages of these values and of the next ones; nil until they are counted, and if nobody
    /// has asked for them.
    package internal(set) var costs: Pair<SpreadingCost>?
    /// True if a value was left out, because it has met a fault.
    package internal(set) var hasOmissions = false
    /// True if later values will not be compared.
    package internal(set) var isFull = false
    /// True if the runs have yet to catch up with the moment.
    package internal(set) var isBehind = false

    /// Creates a result without values. Their numbers will begin at `firstValue`.
    init(of change: SettingChange, in scenario: Scenario, firstValue: Int) {
        sides = change.difference(in: scenario).scenarios.map { scenario in
            Figures(
                period: RunPeriod(
                    of: scenario, start: change.start, firstValue: firstValue, isExact: true))
        }
    }

    /// The node at which all values began; nil if there are several.
    package var origin: NodeID? { origins.count == 1 ? origins.first { _ in true } : nil }

    /// Returns true if the changed side no longer agrees with the `live` run.
    ///
    /// A record is final once its value has been given up. But the value may yet move on, for
    /// example when the user switches anti-entropy on, or when a protocol file sends it after a
    /// long time. The result would then call deliveries missing that the user has seen.
    package func isOutdated(by live: ClusterSnapshot) -> Bool {
        let states = live.valueStates
        let now = live.now
        return givenUp.contains { $0.isOutdated(by: states, at: now) }
    }

    /// Adds the values of `sample` that have begun by `now`. The baseline gets all their
    /// deliveries, and the changed side those that the live run has had by `now`.
    mutating func add(_ sample: PairedRun.Sample, at now: Instant) {
        let nodeCount = sides.changed.period.scenario.nodeCount
        for (baseline, changed) in zip(sample.records.baseline, sample.records.changed)
        where changed.requestedAt <= now {
            _ = values.insert(changed.value)
            origins.insert(changed.origin)
            if changed.receiverCount < nodeCount - 1 { hasDownNodes = true }
            if changed.givenUpAt != nil { givenUp.append(changed) }

            sides.baseline.add(baseline, until: .distantFuture)
            sides.changed.add(changed, until: now)
        }
    }
}

extension ControlledResult.Figures {
    /// Adds the deliveries of one value up to `now`. The others go to the backlog.
    fileprivate mutating func add(_ record: ValueRecord, until now: Instant) {
        let start = record.acceptedAt ?? record.requestedAt
        // True if the last delivery that the value ever makes has happened.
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
