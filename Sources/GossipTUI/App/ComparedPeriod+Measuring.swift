import Drawing
import Engine

extension ComparedPeriod {
    /// Measures a `period` of `run`, whose state is `snapshot`. Nothing within `leeway` is late.
    init(
        _ period: RunPeriod, of run: WatchedRun, _ snapshot: ClusterSnapshot,
        leeway: TimeSpan = .zero
    ) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        self.init(
            period: period, valueCount: values.count,
            origin: values.count == 1 ? run.spreads(of: values).first?.origin : nil,
            lateAfter: max(
                period.scenario.longestUsualLatency, period.longestUndisturbedDelivery, leeway))

        let states = snapshot.valueStates
        let liveCount = snapshot.liveCount
        let mayBeHeldUp = snapshot.disturbances.hasFaults || period.values.upperBound < .max
        let canCrossCut = snapshot.openDirection != nil
        let spreading = snapshot.scenario.broadcastProtocol
        let areLossesFinal =
            !snapshot.blockedLinks.isEmpty && spreading.rule.floods && !spreading.repairsLosses
        func isOverdue(_ value: ValueID) -> Bool {
            run.spreads(of: value.index..<value.index + 1).contains {
                snapshot.now - $0.acceptedAt > lateAfter
            }
        }

        for entry in states.incomplete where values.contains(entry.value.index) {
            // A value that is being repaired is in flight again, but its deliveries still wait.
            let isWaiting = entry.state.isStranded || (mayBeHeldUp && isOverdue(entry.value))
            let blockedCount = isWaiting || canCrossCut ? 0 : states.blockedCount(of: entry)
            guard isWaiting || blockedCount > 0 else { continue }

            backlog.valueCount += 1
            backlog.deliveryCount += isWaiting ? liveCount - entry.holders.count : blockedCount
            backlog.hasLosses = backlog.hasLosses || entry.state.hasStopped || areLossesFinal
        }
    }
}

extension ClusterRun {
    /// The most deliveries that are simulated for the end of a replaced run.
    private static let maxFinalDeliveries = 10_000.0

    /// Returns the period since the latest change, with the figures of this run's `snapshot`.
    func currentPeriod(in snapshot: ClusterSnapshot) -> ComparedPeriod {
        var period = history.run.currentPeriod
        // At the end of a run, these are the latencies of the verdict.
        if period.start == snapshot.statistics.since { period.stable = snapshot.statistics.stable }
        return ComparedPeriod(period, of: history.run, snapshot)
    }

    /// The current period if the run is replaced now. A copy of the run lets its values arrive,
    /// because their first hops alone would look fast. If that takes too long, they count as
    /// missing.
    var finalPeriod: ComparedPeriod {
        var run = history.run
        let time = scenario.longestUsualLatency
        let valueCount =
            scenario.workload.isConcurrent ? scenario.workload.valueRate * time.inSeconds : 1
        let isQuick =
            protocolFile == nil
            && valueCount * Double(scenario.nodeCount) <= Self.maxFinalDeliveries
        if isQuick, run.phase == .operating {
            // A value may have to take a detour.
            let period = run.finishPeriod(within: time * 2)
            return ComparedPeriod(period, of: run, run.snapshot(newest: 0))
        }

        let snapshot = snapshot(columns: 0)
        let liveCount = snapshot.liveCount
        var last = currentPeriod(in: snapshot)
        let missing = snapshot.valueStates.incomplete.filter {
            last.period.values.contains($0.value.index)
        }
        last.backlog = ComparedPeriod.Backlog(
            valueCount: missing.count,
            deliveryCount: missing.reduce(0) { $0 + liveCount - $1.holders.count }, hasLosses: true)
        return last
    }
}

extension Scenario {
    /// The largest cluster in which floods are computed, and the work for a grid of 400 nodes.
    private static let searchLimit = (nodeCount: 20_000, work: 800_000)
    private static let usualLatencies = Cache<Scenario, TimeSpan>()

    /// The time within which a value reaches every node if nothing goes wrong: a bound for a flood
    /// over constant latencies, and otherwise a generous estimate.
    var longestUsualLatency: TimeSpan {
        Self.usualLatencies.value(for: self) {
            let estimate = ArrivalMap.expectedTime(in: self) * 2
            guard broadcastProtocol.routing == .given, let flood = slowestFlood else {
                return estimate
            }
            let jitter =
                TimeSpan.microseconds(flood.microseconds / 50) + network.delivery.longestUsualDelay
            return hasBoundedHops ? flood + jitter : max(estimate, flood * 2)
        }
    }

    /// The time of a flood from the worst origin that a short search finds; nil if there is none.
    private var slowestFlood: TimeSpan? {
        guard nodeCount <= Self.searchLimit.nodeCount, !overlay.isImplicit(nodeCount: nodeCount)
        else { return nil }
        return FloodProfile(self, maxWork: Self.searchLimit.work).worstLatency
    }
}
