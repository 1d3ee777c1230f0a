package import Engine

/// The load that the clients of a run have reached.
///
/// A client has one request open at a time. While all clients wait for replies, no operation can
/// begin, so nodes that answer slowly get a lighter load than the rate asks for. The run's messages
/// and stable latencies then say little about the *full load*.
package struct ClientLoad: Sendable {
    /// The mean time by which a client oversleeps the gap before an operation (see
    /// `Workload.rate`).
    private static let wakeUpDelaySeconds = 0.0005

    /// The number of operations before the recovery period.
    package private(set) var operationCount = 0
    /// The time for which the clients have worked.
    package private(set) var duration = TimeSpan.zero

    private let workload: Workload
    private let clientCount: Int
    private var openCount = 0
    /// The part of `duration` in which all clients waited for replies.
    private var blockedTime = TimeSpan.zero
    private var areSettingsChanged = false

    init(_ plan: TestPlan) {
        workload = plan.scenario.workload
        clientCount = plan.clientCount
    }

    /// Adds an event from before the recovery period.
    mutating func record(_ entry: TimedEvent) {
        let elapsed = min(entry.instant.sinceStart, workload.timeLimit ?? entry.instant.sinceStart)
        if openCount >= clientCount { blockedTime = blockedTime + (elapsed - duration) }
        duration = elapsed

        switch entry.event {
        case .invoked:
            operationCount += 1
            openCount += 1
        case .completed, .failed, .timedOut: openCount -= 1
        case .changed: areSettingsChanged = true
        default: break
        }
    }

    /// The expected number of operations at the full load; nil unless waiting for replies has cost
    /// the clients over a tenth of them.
    package var fullCountIfHeldBack: Int? {
        let hasSteadyRate = workload.sendsAtRandomTimes && !areSettingsChanged
        guard hasSteadyRate, blockedTime * 10 > duration else { return nil }

        let fullCount = duration.inSeconds / (1 / workload.rate + Self.wakeUpDelaySeconds)
        return Double(operationCount) < 0.9 * fullCount ? Int(fullCount) : nil
    }
}
