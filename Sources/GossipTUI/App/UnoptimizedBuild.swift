import Dispatch
import Engine
import Files
import Formats
import Platform

/// The debug build with which `scripts/run` starts. It is ready in half the time of an optimized
/// build, but simulates many times more slowly, so the user is told whenever that matters.
enum UnoptimizedBuild {
    /// The largest cluster that starts without optimization.
    private static let maxNodeCount = 2_000
    /// The time that the start may take before the user gets the `advice`.
    private static let slowStart = DispatchTimeInterval.seconds(3)
    /// Signalled when the screen opens.
    private static let screenHasOpened = DispatchSemaphore(value: 0)

    /// A clause that says how to get a faster program; nil if this one is optimized.
    static var advice: String? { Launcher.dashboard.advice }

    /// Prints the advice in a terminal after the time `slowStart`, unless the screen has opened or
    /// the program has ended by then. Returns at once.
    static func adviseIfSlowToStart() {
        guard let advice, isatty(STDERR_FILENO) == 1 else { return }
        DispatchQueue(label: "advice").asyncWithSignalStack {
            guard screenHasOpened.wait(timeout: .now() + slowStart) == .timedOut else { return }
            StandardError.writeLine("gossip-tui: \(advice)")
        }
    }

    /// Notes that the screen has opened, so that `adviseIfSlowToStart` prints nothing.
    static func noteScreenOpened() { screenHasOpened.signal() }

    /// Switches to an optimized program, if that is possible and one of `scenarios` is large.
    static func relaunchOptimized(ifLarge scenarios: [Scenario]) {
        guard let count = scenarios.map(\.nodeCount).max(), count > maxNodeCount else { return }
        Launcher.dashboard.relaunchOptimized(
            because: "a cluster of \(count) nodes needs an optimized build")
    }
}
