/// The latencies and costs of the same values with and without a change of settings.
///
/// A `ControlledExperiment` simulates ahead of the live run, so it already has the final
/// `ValueRecord` of each value that is added here. A result shows those records as of one moment of
/// the live run.
package struct ControlledResult: Hashable, Sendable {
    package struct SideResult: Hashable, Sendable {
        /// The settings and the latencies.
        package fileprivate(set) var period: RunPeriod
        /// The deliveries that have not happened, because a value is still spreading, has stalled
        /// or has stopped.
        package fileprivate(set) var backlog = Backlog()
        /// True if some value that has made its last delivery reached a node by way of
        /// anti-entropy, rather than by the protocol's own forwarding alone.
        package fileprivate(set) var hasAntiEntropyShortcut = false
        /// True if the slowest value has reached its last node by way of anti-entropy.
        package fileprivate(set) var isSlowestByAntiEntropy = false
    }

    @Indirect package private(set) var sides: Pair<SideResult>
    package private(set) var values = ValueSet()
    /// The nodes at which the compared values began.
    package private(set) var origins = NodeSet()
    /// True if a node was already down when some compared value began, on both sides alike.
    package private(set) var hasDownNodes = false
    /// The changed side's records that end with the value stalled or stopped, short of some nodes.
    private var incompleteRecords: [ValueRecord] = []

    /// The messages on each side, which may include those of values that the live run has not begun
    /// yet; nil until they are counted, or if the caller has not asked for them.
    package internal(set) var costs: Pair<SpreadingCost>?
    /// Each side as it will be once the first values have finished; nil from then on, and if the
    /// caller has not asked for the `costs`.
    @Indirect package internal(set) var sidesOfFirstValues: Pair<SideResult>?
    /// True if a value was omitted from the comparison, usually because it met a fault such as a
    /// partition or a crash. A node that was already down when the value began is no such fault.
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
    /// The experiment stops following a value that has stalled or stopped. In the live run, that
    /// value may spread again, for example when the user switches anti-entropy on. The result would
    /// then lack deliveries that the user has seen.
    package func isOutdated(by live: ClusterSnapshot) -> Bool {
        let states = live.valueStates
        let now = live.now
        return incompleteRecords.contains { $0.isOutdated(by: states, at: now) }
    }

    /// Adds the values of `group` that have begun by `now`.
    mutating func add(_ group: PairedRun.ValueGroup, at now: Instant) {
        let nodeCount = sides.changed.period.scenario.nodeCount
        for (baseline, changed) in zip(group.records.baseline, group.records.changed)
        where changed.requestedAt <= now {
            _ = values.insert(changed.value)
            origins.insert(changed.origin)
            let liveNodeCount = changed.receiverCount + 1  // the receivers and the origin
            if liveNodeCount < nodeCount { hasDownNodes = true }
            if changed.givenUpAt != nil { incompleteRecords.append(changed) }

            // The changed side keeps pace with the live run. Nobody watches the baseline spread, so
            // it is shown whole at once.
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
        backlog.add(lackingCount: record.receiverCount - latencies.count, missingCount: 0)
    }

    private mutating func addFinished(_ record: ValueRecord) {
        for latency in record.latencies { period.recordDeliveries(1, after: latency) }
        if !record.reachedByAntiEntropy.isEmpty { hasAntiEntropyShortcut = true }

        let lackingCount = record.receiverCount - record.latencies.count
        switch record.outcome {
        case .complete: addCompletion(of: record)
        // A record that is still `spreading`, or was `disturbed` by a fault, never gets here.
        case .stopped, .stalled, .spreading, .disturbed:
            backlog.add(
                lackingCount: lackingCount, missingCount: lackingCount,
                hasStopped: record.outcome == .stopped)
        }
    }

    /// Records that a value, whose deliveries are in `period` already, has reached all live nodes.
    private mutating func addCompletion(of record: ValueRecord) {
        let completion = RunPeriod.Completion(
            value: record.value, latency: record.latencies.last ?? .zero)
        period.recordTimely(completion, stableLatency: record.stableLatency)

        let isSlowestSoFar = period.slowest?.value == record.value
        if isSlowestSoFar { isSlowestByAntiEntropy = record.isLastByAntiEntropy }
    }
}

extension RunPeriod {
    /// Records a complete value as timely. Its single deliveries are recorded separately, so none
    /// is passed here.
    fileprivate mutating func recordTimely(_ completion: Completion, stableLatency: TimeSpan) {
        record(completion, stableLatency: stableLatency, timelyLatencies: [])
    }
}
