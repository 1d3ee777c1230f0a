import Dispatch
import Drawing
import Files
import Formats
import Platform

/// Shutting down after the main loop has ended.
///
/// The model runs in another thread, and may still be busy with its last *turn*, one batch of
/// input. The program waits for it, and then asks it for the lines to print on exit. It gives up
/// if the model is stuck in a *protocol file*, a protocol that the user has written in Python.
extension Dashboard {
    /// Runs the shutdown `steps`, and returns their lines for the exit message. Prints an
    /// explanation if the steps take more than a second.
    static func announcingDelay(of steps: () -> [String]) -> [String] {
        let end = DispatchSemaphore(value: 0)
        defer { end.signal() }
        DispatchQueue(label: "delay").asyncWithSignalStack {
            guard end.wait(timeout: .now() + .seconds(1)) == .timedOut else { return }
            StandardError.writeLine(
                "gossip-tui: finishing the last step to keep the session; Ctrl-C quits now")
        }
        return steps()
    }

    /// If the run has a protocol file, interrupts the model, and returns true if it stays busy for
    /// another two seconds. The user's code in that file may be in an endless loop.
    func isStuckInProtocolFile() -> Bool {
        state.run.cluster.snapshots.contains(where: \.runsProtocolFile)
            && !model.ends(within: .seconds(2))
    }

    /// The exit message if the model is stuck, with the command for the run before its last turn.
    var stuckMessage: [String] {
        let reason = "gossip-tui: the protocol file is still running"
        guard let arguments = protocolFileSession?.arguments else {
            return ["\(reason), so the session is not kept"]
        }
        return ["\(reason); this repeats the session so far:", ClusterRun.command(arguments)]
    }

    /// Waits for the model, and returns the lines that `body` produces for printing on exit, or a
    /// line with its error.
    func finishModel(_ body: (inout DashboardModel) throws -> [String]) -> [String] {
        do {
            return try model.finish(body)
        } catch {
            return ["gossip-tui: the session cannot be kept: \(error)"]
        }
    }

    /// Returns the exit message of a simulated run, after applying any remaining keys.
    func exitMessage() -> [String] {
        finishModel { [keys = input.keys] in try $0.exitMessage(after: keys) }
    }
}
