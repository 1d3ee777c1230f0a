import Dispatch
package import Engine
package import Histories
import Synchronization
import Workloads

/// Looks for the first fault in the history of a run while the run goes on.
///
/// It judges in a thread of its own, because that may take longer than the messages of nodes can
/// wait. It needs a copy of the history for that, so it gives up after many operations.
package final class AnomalyWatch: Sendable {
    private struct News: Sendable {
        let event: TraceEvent
        let instant: Instant
        let message: ClientMessage?
    }

    private struct Desk: Sendable {
        var news: [News] = []
        var eventCount = 0
        var isBusy = false
        /// The time of the next look, on the clock.
        var nextLook: UInt64
        var found: Anomaly?
        var hasProof = false
    }

    /// A look takes at most this part of the time.
    private static let shareOfTime: UInt64 = 10
    private static let mostEvents = 200_000

    private let desk: Mutex<Desk>
    private let judge: Mutex<Judge>
    private let queue = DispatchQueue(label: "anomalies", qos: .utility)
    /// The time in nanoseconds. That of the nodes may jump.
    private let clock: @Sendable () -> UInt64
    /// True if each wrong reply proves that the run is not valid.
    private let judgesEachReply: Bool

    /// The shortest time before each look, in nanoseconds.
    private let pause: UInt64

    /// Creates the watch of a run that begins; nil if only the last reads of its workload count.
    /// At least `pause` passes before each look.
    package init?(
        _ plan: TestPlan, pause: TimeSpan = .milliseconds(5),
        clock: @escaping @Sendable () -> UInt64 = { DispatchTime.now().uptimeNanoseconds }
    ) {
        guard plan.workload.hasKeys || !plan.workload.hasFinalReads else { return nil }
        judgesEachReply = !plan.workload.hasKeys
        self.clock = clock
        self.pause = UInt64(pause.microseconds) * 1_000
        desk = Mutex(Desk(nextLook: clock() + self.pause))
        judge = Mutex(plan.judge)
    }

    /// The first fault in the history that no later operation can disprove; nil if there is none
    /// yet.
    package var found: Anomaly? { desk.withLock { $0.found } }

    /// True if nothing can make the run valid any more.
    var hasProof: Bool { desk.withLock { $0.hasProof } }

    /// Waits for a look under way.
    func wait() { queue.sync {} }

    /// Takes note of what has happened, and looks at everything from time to time.
    package func follow(_ news: [ProcessRun.News], at now: Instant) {
        let time = clock()
        let isDue = desk.withLock { desk in
            guard !desk.hasProof, desk.eventCount <= Self.mostEvents else { return false }
            for case .event(let entry, _, let message) in news where entry.event.isOfClient {
                desk.news.append(
                    News(event: entry.event, instant: entry.instant, message: message))
                desk.eventCount += 1
            }
            guard time >= desk.nextLook, !desk.isBusy, !desk.news.isEmpty else { return false }
            desk.isBusy = true
            return true
        }
        if isDue { queue.async { self.look(at: now) } }
    }

    private func look(at now: Instant) {
        let news = desk.withLock { desk in
            defer { desk.news = [] }
            return desk.news
        }
        let start = clock()
        let (found, hasProof) = judge.withLock { judge in
            for item in news { _ = judge.record(item.event, at: item.instant, item.message) }
            // Requests under way may have taken place.
            var past = judge
            _ = past.record(.entered(.finished), at: now, nil)
            let findings = past.verdict(availability: nil, isPartial: true).findings
            let found = findings.anomalies.first { $0.isForbidden && $0.isCertain }
            return (found, found != nil || judgesEachReply && findings.validity == .invalid)
        }
        let end = clock()
        desk.withLock { desk in
            (desk.found, desk.hasProof, desk.isBusy) = (found, hasProof, false)
            desk.nextLook = end + max(pause, (end - start) * Self.shareOfTime)
        }
    }
}

extension TraceEvent {
    /// True for the requests of clients and their outcomes.
    fileprivate var isOfClient: Bool {
        switch self {
        case .invoked, .completed, .timedOut, .failed, .entered: true
        default: false
        }
    }
}
