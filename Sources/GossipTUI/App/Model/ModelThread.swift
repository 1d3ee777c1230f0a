import Dispatch
import Platform
import Synchronization

/// Runs the dashboard's model on a background thread, one turn at a time.
///
/// The main loop calls `begin`, and then `report(waitingAtMost:)` until it gets the turn's report.
/// At the exit, it calls `finish`.
final class ModelThread: Sendable {
    private let model: Mutex<DashboardModel>
    /// The report of a finished turn, until the main loop takes it.
    private let pendingReport = Mutex<DashboardModel.Report?>(nil)
    private let queue = DispatchQueue(label: "clusters", qos: .userInteractive)
    /// Signalled once for each report.
    private let reportIsReady = DispatchSemaphore(value: 0)
    private let interruption = Interruption()

    init(_ model: DashboardModel) {
        var model = model
        model.allowInterruptions(by: interruption)
        self.model = Mutex(model)
    }

    /// Makes the turn end soon if it waits for the runs of a lesson, or for a replay.
    func interrupt() { interruption.request() }

    /// Begins a turn. The report on the previous turn must have been taken.
    func begin(_ input: DashboardInput) {
        // Withdraw any request to interrupt the previous turn.
        interruption.request(false)
        queue.asyncWithSignalStack { [self] in
            let latest = model.withLock { $0.update(input) }
            pendingReport.withLock { $0 = latest }
            reportIsReady.signal()
        }
    }

    /// Returns the report on the turn; nil if it takes longer than `limit`.
    func report(waitingAtMost limit: Duration) -> DashboardModel.Report? {
        let microseconds = Int(limit / .microseconds(1))
        guard reportIsReady.wait(timeout: .now() + .microseconds(microseconds)) == .success else {
            return nil
        }
        return pendingReport.withLock { $0.take() }
    }

    /// Interrupts the turn, and returns true if it ends within `limit`.
    func ends(within limit: DispatchTimeInterval) -> Bool {
        interrupt()

        // The queue is serial, so the signal comes after the turn.
        let end = DispatchSemaphore(value: 0)
        queue.asyncWithSignalStack { end.signal() }
        return end.wait(timeout: .now() + limit) == .success
    }

    /// Interrupts the turn, waits for its end, and then calls `body` with the model.
    func finish(_ body: (inout DashboardModel) throws -> [String]) throws -> [String] {
        interrupt()
        return try queue.sync { try model.withLock { try body(&$0) } }
    }
}
