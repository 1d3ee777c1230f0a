import Dispatch
import Engine
import Formats
import Platform
import Search
import Synchronization

/// Shrinks a failing run in the background.
///
/// The search begins when the shrinker is created, and stops when the last reference is released.
final class BackgroundShrinker: Sendable {
    enum Outcome: Sendable {
        /// The minimal run twice: as a cluster to play, and as a description for the user.
        case found(ClusterRun, MinimalRun)
        case notFound(String)
    }

    /// The state that the shrinker shares with the thread of the search. It is a separate object so
    /// that the thread does not keep the shrinker alive, whose `deinit` stops the search.
    private final class SharedState: Sendable {
        struct Status {
            var isWanted = true
            /// The number of runs of real nodes so far; nil for simulated nodes.
            var runCount: Int?
            var outcome: Outcome?
        }

        let status = Mutex(Status())

        var isWanted: Bool { status.withLock(\.isWanted) }
    }

    private static let timeout = Duration.seconds(80)
    /// The preset that equals the library's default scenario. The dashboard's default is another.
    private static let libraryDefaultPreset = "maelstrom-grid"

    private let shared = SharedState()
    private let work = DispatchGroup()
    private let start = ContinuousClock.now

    init(_ run: ClusterRun) {
        DispatchQueue(label: "minimal run").asyncWithSignalStack(group: work) { [shared] in
            let outcome =
                if let realNodes = run.nodes {
                    Self.shrink(realNodes: realNodes, shared)
                } else {
                    Self.shrink(simulated: run.scenario, shared)
                }
            shared.status.withLock { $0.outcome = outcome }
        }
    }

    deinit { stop() }

    /// The result; nil before the end.
    var outcome: Outcome? { shared.status.withLock(\.outcome) }

    var progress: ShrinkState.Progress {
        ShrinkState.Progress(
            runCount: shared.status.withLock(\.runCount),
            seconds: Int((ContinuousClock.now - start) / .seconds(1)))
    }

    /// Cancels the search, and waits until its runs have ended.
    func stop() {
        shared.status.withLock { $0.isWanted = false }
        work.wait()
    }

    // MARK: Real nodes

    private static func shrink(realNodes: any RealRun, _ shared: SharedState) -> Outcome {
        do {
            let found = try realNodes.shrunk { runCount in
                shared.status.withLock { status in
                    status.runCount = runCount
                    return status.isWanted
                }
            }

            var description: MinimalRun = found.run
            description.command = ClusterRun.command(["test"] + description.arguments)
            return .found(ClusterRun(found.nodes), description)
        } catch {
            return .notFound(error.reason)
        }
    }

    // MARK: Simulated nodes

    private static func shrink(simulated scenario: Scenario, _ shared: SharedState) -> Outcome {
        let start = ContinuousClock.now
        let smallest = scenario.smallestFailing(while: {
            shared.isWanted && ContinuousClock.now - start < timeout
        })
        // The search runs only the scenario, without the faults that the user made during the run.
        guard let smallest else {
            return .notFound(
                "no run loses values without the faults that you made, so there is none to show")
        }
        return .found(ClusterRun(smallest), makeMinimalRun(smallest))
    }

    /// Returns the description of the minimal run `scenario`, with advice and the command that
    /// shows it in the dashboard.
    static func makeMinimalRun(_ scenario: Scenario) -> MinimalRun {
        let command = ClusterRun.command(dashboardArguments(for: scenario))
        var description = MinimalRun(scenario, command: command)
        if scenario.broadcastProtocol.antiEntropy == nil {
            description.advice = "Anti-entropy repairs such losses: set gossip-mode in the menu."
        }
        return description
    }

    private static func dashboardArguments(for scenario: Scenario) -> [String] {
        // A `Session` finds short arguments for most scenarios.
        if let short = Session(scenario: scenario, entries: []).arguments { return short }

        // `scenario.arguments` lists the differences from the library's default, so start there.
        return ["--preset", libraryDefaultPreset] + scenario.arguments
    }
}
