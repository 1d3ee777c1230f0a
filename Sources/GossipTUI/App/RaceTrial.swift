import Engine

/// A load test of all clusters of a race. It runs as fast as possible, to collect statistics over
/// thousands of values.
///
/// The race itself shows one value at a time, which says nothing about the cost under load. Its
/// statistics therefore come from these separate runs. They have the scenario's load or, if it has
/// no time limit, 100 requests per second for 20 s.
struct RaceTrial: Sendable {
    private var runs: [WatchedRun]

    /// The simulated time between checks of the wall clock.
    private static let slice = TimeSpan.milliseconds(20)

    init(_ scenarios: [Scenario]) { runs = scenarios.map(WatchedRun.init) }

    var snapshots: [ClusterSnapshot] { runs.map { $0.snapshot(newest: 0) } }

    /// The mistake in a protocol file that has ended one of the runs.
    var failure: ProtocolFailure? { runs.lazy.compactMap(\.failure).first }

    /// Advances all clusters in lockstep while `shouldContinue` returns true.
    mutating func advance(while shouldContinue: () -> Bool) {
        while failure == nil, runs.contains(where: { $0.phase != .finished }), shouldContinue() {
            let next = (runs.map(\.now).max() ?? .zero) + Self.slice
            for side in runs.indices { runs[side].run(until: next) }
        }
    }
}
