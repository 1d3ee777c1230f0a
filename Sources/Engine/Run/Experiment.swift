/// A simulation that runs a scenario to its end and reports the results.
///
/// Nobody can intervene in it or rewind it; `WatchedRun` is the interactive counterpart. Each
/// method simulates the scenario again from its start.
public struct Experiment: Sendable {
    let scenario: Scenario

    /// Creates an experiment with `scenario`, whose workload must have a time limit.
    public init(_ scenario: Scenario) {
        self.scenario = scenario
    }

    /// Runs the scenario and returns the report. The same scenario always gives the same report.
    ///
    /// It calls `isWanted` regularly and stops if that returns false; the report is then marked as
    /// partial. The calls do not affect the run.
    public func run(while isWanted: (RunProgress) -> Bool = { _ in true }) -> RunReport {
        run(while: isWanted, tracing: nil).report
    }

    /// Runs the scenario like `run`, but more slowly, and also returns a report on the groups of
    /// the network's latency map. That report is nil if there are fewer than two groups.
    package func runByGroups(
        while isWanted: (RunProgress) -> Bool = { _ in true }
    ) -> (report: RunReport, groups: GroupReport?) {
        guard let map = scenario.network.latencyMap, map.groups.count > 1 else {
            return (run(while: isWanted), nil)
        }

        var groups = GroupMeasurements(scenario, in: map.namedGroups)
        let cluster = run(while: isWanted) { groups.fold($0, at: $1) }

        // The cluster has handed its trace to `groups` instead of measuring it. So the overall
        // report is built from `groups.measurements`, which cover the whole run.
        let report = RunReport(
            on: groups.measurements, of: scenario, digest: cluster.digest, at: cluster.now,
            in: cluster.phase)
        let states = cluster.valueStates(from: groups.measurements)
        let fullReport = report.addingSimulationResults(of: cluster, states, groups.measurements)
        return (fullReport, groups.report)
    }

    /// Repeats the same run and returns the journey of one value through it: how the value spread,
    /// and why it is missing if some node lacks it.
    ///
    /// The journey's phase is `finished` only if the run was not stopped early.
    public func journey(
        of value: ValueID, while isWanted: (RunProgress) -> Bool = { _ in true }
    ) -> ValueJourney {
        var journey = ValueJourney(of: value, in: scenario)
        let cluster = run(while: isWanted) { journey.fold($0, at: $1) }
        journey.digest = cluster.simulation.trace.digest.value
        journey.scriptResult = cluster.scriptResult

        // The first node to learn the value accepted it from a client. Without such a node, there
        // is nothing to explain.
        guard let acceptance = journey.learnings.first else { return journey }
        let spread = ValueSpread(
            value: value, origin: acceptance.node, acceptedAt: acceptance.at,
            holders: cluster.simulation.holdings.holders(of: value))

        // The survey covers this one value, and needs its spread only if a live node lacks it.
        let liveNodeCount = scenario.nodeCount - journey.outages.downNodes.count
        let isComplete = spread.holderCount == liveNodeCount
        let incompleteSpreads = isComplete ? [] : [spread]
        let states = ValueSurvey.states(
            of: incompleteSpreads, acceptedCount: 1, in: cluster, faults: journey.faults)
        journey.state = states.state(of: value)

        // A timer that was still pending at the end might have sent the value in a longer run.
        if !isComplete { journey.timerDueAfterEnd = cluster.timerDueAfterEnd }
        return journey
    }

    /// Runs the cluster to its end, or until `isWanted` returns false, and returns it. The trace
    /// goes to `receiver`; if that is nil, the cluster measures the trace itself.
    func run(
        while isWanted: (RunProgress) -> Bool, tracing receiver: ((TraceEvent, Instant) -> Void)?
    ) -> SimulatedCluster {
        guard let length = scenario.plannedDuration?.microseconds else {
            preconditionFailure("an experiment needs a workload with a time limit")
        }

        // Short enough to call `isWanted` often in a large cluster, and long enough to keep a short
        // run fast. The extra microsecond keeps the slice from being zero.
        let slice = min(.microseconds(length / 1_000 + 1), TimeSpan.milliseconds(100))

        var cluster = SimulatedCluster(scenario, isTraceMeasured: receiver == nil)
        var end = Instant.zero
        while cluster.phase != .finished {
            end = end + slice
            if let receiver { cluster.run(until: end, receiver) } else { cluster.run(until: end) }
            let progress = RunProgress(
                share: scenario.elapsedShare(overAt: cluster.now), eventCount: cluster.eventCount)
            guard isWanted(progress) else { break }
        }
        return cluster
    }
}

/// The progress of a run.
public struct RunProgress: Hashable, Sendable {
    /// The share of the simulated time that is over, 0...1.
    public let share: Double
    /// The number of events so far.
    public let eventCount: Int
}

extension Scenario {
    /// Returns the share of the run's simulated time that is over at `now`, 0...1; 0 for a run
    /// without end.
    func elapsedShare(overAt now: Instant) -> Double {
        guard let plannedDuration else { return 0 }
        // A length of zero counts as one microsecond, to avoid dividing by zero.
        return min(1, now.sinceStart.inSeconds / max(1e-6, plannedDuration.inSeconds))
    }
}
