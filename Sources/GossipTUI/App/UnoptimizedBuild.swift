import Dispatch
import Engine
import Files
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

    /// The script that started the program, and that can build it again; nil if there is none.
    private static var script: String? { Environment.value(of: "GOSSIP_TUI_COMMAND") }

    #if DEBUG
        private static let isOptimized = false
    #else
        private static let isOptimized = true
    #endif

    /// A clause that says how to get a faster program; nil if this one is optimized.
    static var advice: String? {
        let command = script.map { "\($0) --optimized" } ?? "swift run -c release gossip-tui"
        return isOptimized ? nil : "this build is not optimized: '\(command)' is much faster"
    }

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

    /// Replaces the process with the script, which builds and starts an optimized program, if one
    /// of `scenarios` is large. It may return even then, for example if there is no script.
    static func relaunchOptimized(ifLarge scenarios: [Scenario]) {
        guard !isOptimized, let script else { return }
        guard let count = scenarios.map(\.nodeCount).max(), count > maxNodeCount else { return }

        // Stay if an argument names a pipe: if this program has read it, the next program would
        // find it empty. A path may be only a part of an argument, as in `--scenario=path`.
        let arguments = Swift.CommandLine.arguments.dropFirst()
        let possiblePaths = arguments.flatMap { argument in
            argument.split { $0 == " " || $0 == "=" }.map(String.init)
        }
        guard !possiblePaths.contains(where: { TextFile.mayBlock(path: $0) }) else { return }

        StandardError.writeLine("a cluster of \(count) nodes needs an optimized build")
        let words: [String] = [script, "--optimized"] + arguments
        let pointers = unsafe words.map { unsafe strdup($0) } + [nil]
        unsafe execvp(script, pointers)
    }
}
