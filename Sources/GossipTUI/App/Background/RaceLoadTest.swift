import Engine

/// A load test of all clusters of a race. It runs as fast as possible, to collect statistics over
/// thousands of values.
///
/// A race shows one value at a time, which says nothing about the cost under load. Its statistics
/// therefore come from these separate runs. They have the scenario's load or, if it lacks clients
/// or a time limit, by default 100 requests per second for 20 s.
struct RaceLoadTest: Sendable {
    private var runs: [WatchedRun]

    /// The simulated time between two calls of `shouldContinue`.
    private static let slice = TimeSpan.milliseconds(20)

    init(_ scenarios: [Scenario]) { runs = scenarios.map(WatchedRun.init) }

    /// The state of each cluster, with its statistics but without a list of recent values.
    var snapshots: [ClusterSnapshot] { runs.map { $0.snapshot(newest: 0) } }

    /// The mistake in a protocol file that has ended one of the runs; nil if there is none.
    var protocolFailure: ProtocolFailure? { runs.lazy.compactMap(\.protocolFailure).first }

    /// Advances all clusters in lockstep while `shouldContinue` returns true.
    mutating func advance(while shouldContinue: () -> Bool) {
        while protocolFailure == nil, runs.contains(where: { $0.phase != .finished }),
            shouldContinue()
        {
            let next = (runs.map(\.now).max() ?? .zero) + Self.slice
            for index in runs.indices { runs[index].run(until: next) }
        }
    }
}
