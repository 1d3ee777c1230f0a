/// The result of a `ControlledExperiment` as of one moment, which the dashboard draws as a
/// comparison: the latencies and costs of the same values with and without a change of settings.
///
/// The *baseline* side has the old setting. The *changed* side has the new setting, and is a copy
/// of the *live run* that the user watches. Both are simulated ahead of the clock, but the changed
/// side shows only the deliveries that the user has seen.
///
/// A value is left out if it meets a fault while it spreads, such as a partition or a crash. Nodes
/// that were already down when it began do not exclude it.
///
/// A side *gives up* a value that no longer reaches new nodes, although some live nodes lack it.
package struct ControlledResult: Hashable, Sendable {
    /// The figures of one side.
    package struct SideResult: Hashable, Sendable {
        /// The settings and the latencies.
        package fileprivate(set) var period: RunPeriod
        /// The deliveries that have not happened:
        ///
        ///     pending    the value is still spreading
        ///     blocked    it was given up, but might move again
        ///     missing    it was given up, and cannot move again
        package fileprivate(set) var backlog = Backlog()
        /// True if some value that has made its last delivery reached a node by way of
        /// anti-entropy, rather than by the protocol's own forwarding alone.
        package fileprivate(set) var hasAntiEntropyShortcut = false
        /// True if the slowest value has reached its last node by way of anti-entropy.
        package fileprivate(set) var isSlowestByAntiEntropy = false
    }

    @Indirect package private(set) var sides: Pair<SideResult>
    /// The values that are compared.
    package private(set) var values = ValueSet()
    /// The nodes at which they began.
    package private(set) var origins = NodeSet()
    /// True if a node was already down when some compared value began, on both sides alike.
    package private(set) var hasDownNodes = false
    /// The values that the changed side has given up, perhaps ahead of the clock.
    private var givenUp: [ValueRecord] = []

    /// The messages on each side, which may include those of values that the clock has not reached
    /// yet; nil until they are counted, or if the caller has not asked for them.
    package internal(set) var costs: Pair<SpreadingCost>?
    /// True if a value was left out, because it has met a fault.
    package internal(set) var hasOmittedValues = false
    /// True if later values will not be compared, for example because the experiment has reached
    /// its limit of values.
    package internal(set) var takesNoMoreValues = false
    /// True if the simulation of the two sides needs more steps to complete this result.
    package internal(set) var isStillSimulating = false

    /// Creates a result without values. Their numbers will begin at `firstValue`.
    init(of change: SettingChange, in scenario: Scenario, firstValue: Int) {
        sides = change.difference(in: scenario).scenarios.map { scenario in
            SideResult(
                period: RunPeriod(
                    of: scenario, start: change.start, firstValue: firstValue,
                    hasExactQuantiles: true))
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

    /// Adds the values of `group` that have begun by `now`. The baseline gets all their
    /// deliveries, and the changed side those that the live run has had by `now`.
    mutating func add(_ group: PairedRun.ValueGroup, at now: Instant) {
        let nodeCount = sides.changed.period.scenario.nodeCount
        for (baseline, changed) in zip(group.records.baseline, group.records.changed)
        where changed.requestedAt <= now {
            _ = values.insert(changed.value)
            origins.insert(changed.origin)
            let liveNodeCount = changed.receiverCount + 1  // the receivers and the origin
            if liveNodeCount < nodeCount { hasDownNodes = true }
            if changed.givenUpAt != nil { givenUp.append(changed) }

            sides.baseline.add(baseline, until: .distantFuture)
            sides.changed.add(changed, until: now)
        }
    }
}

extension ControlledResult.SideResult {
    /// Adds the deliveries of one value up to `now`. The others go to the backlog. From its last
    /// delivery on, the value is shown with its final outcome.
    fileprivate mutating func add(_ record: ValueRecord, until now: Instant) {
        if record.lastDeliveryAt <= now {
            addFinished(record)
        } else {
            addSpreading(record, until: now)
        }
    }

    private mutating func addSpreading(_ record: ValueRecord, until now: Instant) {
        let start = record.acceptedAt ?? record.requestedAt
        let latencies = record.latencies.filter { start + $0 <= now }
        for latency in latencies { period.recordDeliveries(1, after: latency) }
        backlog.addPending(record.receiverCount - latencies.count)
    }

    private mutating func addFinished(_ record: ValueRecord) {
        for latency in record.latencies { period.recordDeliveries(1, after: latency) }
        if !record.reachedByAntiEntropy.isEmpty { hasAntiEntropyShortcut = true }

        let lackingCount = record.receiverCount - record.latencies.count
        switch record.outcome {
        case .complete: addCompletion(of: record)
        case .stopped: backlog.addMissing(lackingCount)
        // Of these three, a compared value can only be `stalled`.
        case .stalled, .spreading, .disturbed: backlog.addBlocked(lackingCount)
        }
    }

    /// Records that a value, whose deliveries are in `period` already, has reached all live nodes.
    private mutating func addCompletion(of record: ValueRecord) {
        // An empty list, unlike nil, counts the value as timely: unaffected by faults.
        period.record(
            RunPeriod.Completion(value: record.value, latency: record.latencies.last ?? .zero),
            stableLatency: record.stableLatency, timelyLatencies: [])

        let isSlowestSoFar = period.slowest?.value == record.value
        if isSlowestSoFar { isSlowestByAntiEntropy = record.isLastByAntiEntropy }
    }
}

/// Each method adds one value that `count` nodes lack to the part of the backlog in its name.
extension Backlog {
    fileprivate mutating func addPending(_ count: Int) {
        add(lackingCount: count, delayedCount: 0, detourCount: 0, hasStopped: false)
    }

    fileprivate mutating func addBlocked(_ count: Int) {
        add(lackingCount: count, delayedCount: count, detourCount: 0, hasStopped: false)
    }

    fileprivate mutating func addMissing(_ count: Int) {
        add(lackingCount: count, delayedCount: count, detourCount: 0, hasStopped: true)
    }
}
