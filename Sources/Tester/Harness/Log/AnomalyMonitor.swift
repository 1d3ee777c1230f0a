import Checkers
import Dispatch
import Engine
import Platform
import Synchronization
import Workloads

/// Detects the first `Anomaly` in the history while a test of real nodes is in progress.
///
/// The run's thread hands over the clients' events with `observe`, and polls `firstAnomaly` or
/// `isProvenInvalid`. The monitor checks in its own thread, because checking could delay the nodes'
/// messages. That needs a copy of the history, so it gives up after `maxEvents` events.
final class AnomalyMonitor: Sendable {
    private struct ClientEvent: Sendable {
        let entry: TimedEvent
        /// The JSON of the request or the reply; nil if the event has none.
        let message: ClientMessage?
    }

    private struct State: Sendable {
        /// The events that no check has taken yet.
        var pendingEvents: [ClientEvent] = []
        var eventCount = 0
        var isChecking = false
        /// The earliest time of the next check, on `clock`.
        var nextCheck: UInt64
        var firstAnomaly: Anomaly?
        var isProvenInvalid = false
    }

    /// The ratio of the pause after a check to the duration of that check.
    private static let pauseRatio: UInt64 = 10
    private static let maxEvents = 200_000

    private let state: Mutex<State>
    private let judge: Mutex<Judge>
    private let queue = DispatchQueue(label: "anomalies", qos: .utility)
    /// Returns real time in nanoseconds. The nodes' time may be virtual.
    private let clock: @Sendable () -> UInt64
    private let minPauseNanoseconds: UInt64
    /// True if one wrong reply proves that the run is not valid, as in `echo` and `unique-ids`.
    private let judgesEachReply: Bool

    /// Creates the monitor for a new run, with checks at least `checkInterval` apart. Returns nil
    /// for a set or a counter, whose anomalies are not certain until the run has ended.
    init?(
        _ plan: TestPlan, checkInterval: TimeSpan = .milliseconds(5),
        clock: @escaping @Sendable () -> UInt64 = { DispatchTime.now().uptimeNanoseconds }
    ) {
        // Registers and logs have keys. Sets, counters and logs have final reads.
        let isJudgedOnlyByFinalReads = !plan.workload.hasKeys && plan.workload.hasFinalReads
        if isJudgedOnlyByFinalReads { return nil }

        // Without keys, only the workloads whose requests are independent of each other remain.
        judgesEachReply = !plan.workload.hasKeys
        self.clock = clock
        minPauseNanoseconds = UInt64(checkInterval.microseconds) * 1_000
        state = Mutex(State(nextCheck: clock() + minPauseNanoseconds))
        judge = Mutex(plan.judge)
    }

    /// The first anomaly that makes the history invalid (`isForbidden`), and that no later
    /// operation can disprove (`isCertain`); nil if there is none yet.
    var firstAnomaly: Anomaly? { state.withLock { $0.firstAnomaly } }

    var isProvenInvalid: Bool { state.withLock { $0.isProvenInvalid } }

    /// Waits for a check in progress.
    func wait() { queue.sync {} }

    /// Collects the clients' events among the run's latest notifications, and starts a check if one
    /// is due.
    func observe(_ news: [ProcessRun.Notification], at now: Instant) {
        let realTime = clock()
        let startsCheck = state.withLock { state in
            guard !state.isProvenInvalid, state.eventCount <= Self.maxEvents else { return false }

            for case .event(let entry, _, let message) in news where entry.event.isClientEvent {
                state.pendingEvents.append(ClientEvent(entry: entry, message: message))
                state.eventCount += 1
            }

            let isCheckDue = realTime >= state.nextCheck && !state.pendingEvents.isEmpty
            guard isCheckDue, !state.isChecking else { return false }
            state.isChecking = true
            return true
        }
        if startsCheck { queue.asyncWithSignalStack { self.check(at: now) } }
    }

    private func check(at now: Instant) {
        let events = state.withLock { state in
            defer { state.pendingEvents = [] }
            return state.pendingEvents
        }

        let start = clock()
        let findings = findings(adding: events, at: now)
        let anomaly = findings.anomalies.first { $0.isForbidden && $0.isCertain }
        let hasWrongReply = judgesEachReply && findings.validity == .invalid
        let end = clock()

        state.withLock { state in
            state.firstAnomaly = anomaly
            state.isProvenInvalid = anomaly != nil || hasWrongReply
            state.isChecking = false
            state.nextCheck = end + max(minPauseNanoseconds, (end - start) * Self.pauseRatio)
        }
    }

    /// Adds `events` to the history, and returns the findings as if the run ended `now`.
    private func findings(adding events: [ClientEvent], at now: Instant) -> Findings {
        judge.withLock { judge in
            for event in events {
                _ = judge.record(event.entry.event, at: event.entry.instant, event.message)
            }

            // The event `finished` makes the judge count the pending requests, which may have taken
            // effect. The run continues, so only a copy of the judge gets this event.
            var endedCopy = judge
            _ = endedCopy.record(.entered(.finished), at: now, nil)
            return endedCopy.verdict(isPartial: true).findings
        }
    }
}

extension TraceEvent {
    /// True for the requests of clients and their outcomes, and for a new phase of the run.
    fileprivate var isClientEvent: Bool {
        switch self {
        case .invoked, .completed, .timedOut, .failed, .entered: true
        default: false
        }
    }
}
