import Dispatch
import Engine
import Files
import Platform

/// The debug build with which `scripts/run` starts. It is ready in half the time of an optimized
/// build, but simulates many times more slowly, so the user is told whenever that matters.
enum UnoptimizedBuild {
    /// The largest cluster that starts without optimization.
    private static let maxNodeCount = 2_000
    /// Signalled when the screen opens.
    private static let start = DispatchSemaphore(value: 0)

    /// The script that started the program, and that can build it again.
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

    /// Prints the advice in a terminal, unless the screen opens or the program ends within 3 s.
    static func adviseIfSlowToStart() {
        guard let advice, isatty(STDERR_FILENO) == 1 else { return }
        DispatchQueue(label: "advice").submit {
            guard start.wait(timeout: .now() + .seconds(3)) == .timedOut else { return }
            StandardError.writeLine("gossip-tui: \(advice)")
        }
    }

    /// Notes that the screen has opened, so that `adviseIfSlowToStart` prints nothing.
    static func noteStart() { start.signal() }

    /// Replaces the process with the script, which builds and starts an optimized program, if one
    /// of `scenarios` is large. Returns if the program was started in another way.
    static func handOver(ifLarge scenarios: [Scenario]) {
        // Only an unoptimized build has advice.
        guard advice != nil, let script else { return }
        guard let count = scenarios.map(\.nodeCount).max(), count > maxNodeCount else { return }

        // An argument may name a pipe, which has been read by now and would be empty for the next
        // program.
        let arguments = Swift.CommandLine.arguments.dropFirst()
        let paths = arguments.flatMap { $0.split { " =".contains($0) }.map(String.init) }
        guard !paths.contains(where: { TextFile.mayBlock(path: $0) }) else { return }

        StandardError.writeLine("a cluster of \(count) nodes needs an optimized build")
        let words: [String] = [script, "--optimized"] + arguments
        let pointers = unsafe words.map { unsafe strdup($0) } + [nil]
        unsafe execvp(script, pointers)
    }
}
