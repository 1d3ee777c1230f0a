/// The results of one run.
public struct RunReport: Sendable {
    /// The scenario that was run.
    public let scenario: Scenario
    /// A hash of the whole trace.
    public let digest: UInt64
    /// True if the run was stopped early, so values that seem missing may still have been in
    /// flight.
    public let isPartial: Bool
    /// The lifetime of the nodes: operations, recovery and the final reads.
    public let duration: TimeSpan
    /// The counts of messages and operations.
    public let traffic: TrafficCounts
    /// The results of Maelstrom's checker.
    public let workload: SetFullResults
    /// The true spread of the values, independent of reads.
    public let propagation: Propagation
    /// The rounds, the reach of the values, and the state of push-sum.
    package private(set) var epidemic = EpidemicResults()

    /// The spread of a run's values, taken from its trace.
    public struct Propagation: Sendable {
        /// The number of values that every node holds at the end.
        public let completeCount: Int
        /// The accepted values that some node lacks at the end, because they never reached it or a
        /// crash erased them; ascending.
        public let incomplete: [ValueID]
        /// The times from accepting a value until every live node held it for the first time.
        /// Values that never reached all nodes are left out.
        public let latencies: Quantiles<TimeSpan>
        /// The number of values with a latency, including those that a crash erased later.
        public let latencyCount: Int
        /// The times until all live nodes held a value, over all accepted values; `never` for a
        /// value that did not reach them all.
        package let waits: Quantiles<TimeSpan>
        /// The times until 99 % of the live nodes held a value, in the same way.
        package let nearlyAllLatencies: Quantiles<TimeSpan>
    }

    /// True if every value reached every node and Maelstrom would accept the run.
    ///
    /// Maelstrom itself may overlook a value that only some nodes lack, because a later read at
    /// another node shows it. With push-sum, every estimate must also be within 0.1 % of the mean.
    public var isValid: Bool {
        propagation.incomplete.isEmpty && workload.validity != .invalid && !hasWrongEstimates
    }

    /// True if push-sum has ended with an estimate that is more than 0.1 % off.
    package var hasWrongEstimates: Bool {
        epidemic.averaging.map { $0.latest?.error ?? 1 > Averaging.tolerance } ?? false
    }

    /// Messages between nodes per second of the nodes' lifetime; nil if the lifetime is zero.
    public var messagesPerSecond: Double? {
        duration > .zero ? Double(traffic.serverSendCount) / duration.inSeconds : nil
    }

    /// Creates the report on a run of `scenario` up to `now`.
    init(
        on measurements: Measurements, workload: SetFullResults? = nil, of scenario: Scenario,
        digest: UInt64, at now: Instant, in phase: RunPhase
    ) {
        let ledger = measurements.ledger
        self.scenario = scenario
        self.digest = digest
        isPartial = phase != .finished
        duration = now.sinceStart
        traffic = measurements.traffic
        self.workload = workload ?? measurements.workload
        let latencies = ledger.latencies
        propagation = Propagation(
            completeCount: ledger.completeCount, incomplete: ledger.incomplete,
            latencies: Quantiles(sorted: latencies), latencyCount: latencies.count,
            waits: Quantiles(sorted: ledger.waits(forNearlyAll: false, never: .never)),
            nearlyAllLatencies: Quantiles(sorted: ledger.waits(forNearlyAll: true, never: .never)))
        let spreading = scenario.broadcastProtocol
        let areSynchronous =
            spreading.rule.roundInterval != nil || spreading.antiEntropy?.clock == .synchronous
        epidemic.reachedShare = ledger.reachedShare
        epidemic.rounds = spreading.roundInterval.flatMap {
            ledger.meanRounds(of: $0, areSynchronous: areSynchronous)
        }
    }

    /// Returns the report with the results that only the simulation of `cluster` knows.
    func addingConvergence(of cluster: SimulatedCluster) -> RunReport {
        var report = self
        let simulation = cluster.simulation
        if let averaging = simulation.averaging(of: cluster.nodes) {
            report.epidemic.averaging = averaging
            report.epidemic.rounds = averaging.convergedAfter.map(Double.init)
        }
        if scenario.endsAtConvergence && !isPartial {
            report.epidemic.ending = simulation.convergence.ending ?? .limit
        }
        return report
    }
}

extension TimeSpan {
    /// A sentinel for the latency of a value that did not arrive.
    package static let never = TimeSpan.microseconds(.max)
}

/// The results that a series or sweep keeps of each run.
public struct RunOutcome: Hashable, Sendable {
    /// The seed of the run.
    public let seed: UInt64
    /// A hash of the run's trace.
    public let digest: UInt64
    /// True if every value reached every node and Maelstrom would accept the run.
    public let isValid: Bool
    /// `statistics[i]` is the value of `RunFigure.all[i]`; nil if there was nothing to measure.
    let statistics: [Double?]
    /// The values of `GoalMetric.waits`; empty if the run comes from a file without them.
    let waits: [Double]
    /// The rounds until convergence; nil if the run has no rounds, or did not converge.
    package var rounds: Double?
    /// The mean share of the nodes that a value reached; nil if it is not known.
    package var reachedShare: Double?

    /// Creates an outcome. `value` returns each statistic, or nil if there was nothing to measure.
    public init(
        seed: UInt64, digest: UInt64, isValid: Bool, value: (RunFigure) -> Double?
    ) {
        self.init(seed: seed, digest: digest, isValid: isValid, waits: [], value: value)
    }

    /// Creates an outcome with the values of `GoalMetric.waits`; none if they are not known.
    package init(
        seed: UInt64, digest: UInt64, isValid: Bool, waits: [Double],
        value: (RunFigure) -> Double?
    ) {
        self.seed = seed
        self.digest = digest
        self.isValid = isValid
        self.waits = waits
        statistics = RunFigure.all.map(value)
    }

    /// Creates the outcome of the run that `report` describes.
    public init(_ report: RunReport) {
        seed = report.scenario.seed
        digest = report.digest
        isValid = report.isValid
        statistics = RunFigure.all.map { $0.value(in: report) }
        waits = GoalMetric.waits.map { $0.wait(in: report) }
        (rounds, reachedShare) = (report.epidemic.rounds, report.epidemic.reachedShare)
    }

    /// The value of `figure`, one of `RunFigure.all`; nil if there was nothing to measure.
    public subscript(figure: RunFigure) -> Double? {
        RunFigure.all.firstIndex(of: figure).flatMap { statistics[$0] }
    }

    /// True if the run has messages per operation and stable latencies, which the challenges
    /// compare.
    public var isMeasured: Bool { isMeasured(by: .stable(share: 1)) }

    /// True if the run has messages per operation and `latency`.
    package func isMeasured(by latency: RunFigure) -> Bool {
        self[.messagesPerOperation] != nil && self[latency] != nil
    }

    /// True if both are outcomes of the same run, even if one was read from a file without `waits`.
    package func isSame(as other: RunOutcome) -> Bool {
        (seed, digest, isValid) == (other.seed, other.digest, other.isValid)
            && statistics == other.statistics
    }

    /// True if the run is valid, measured, and below all of `limits`.
    public func isWithin(_ limits: ChallengeLimits) -> Bool {
        isValid && isMeasured && limits.excesses { self[$0] }.isEmpty
    }
}

extension SimulatedCluster {
    /// The report on the run so far, if it is measured.
    var report: RunReport {
        RunReport(
            on: simulation.measurements,
            workload: simulation.measurements.workload(in: simulation.holdings),
            of: simulation.scenario, digest: simulation.digest.value, at: now, in: phase
        ).addingConvergence(of: self)
    }
}
