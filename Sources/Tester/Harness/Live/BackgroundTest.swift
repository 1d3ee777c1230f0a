import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// A run of real nodes in its own thread, so that the caller cannot delay their messages.
///
/// The caller is the dashboard. It steers the run with `apply`, `setSpeed` and `begin`, and polls
/// `takeUpdates`. These calls only touch the shared state. In each turn of its event loop, the
/// run's thread takes the commands and the speed from that state, and publishes a new `Status`.
///
/// If possible, the nodes run in virtual time, so that their clock can be paused, slowed down or
/// sped up while all of them sleep.
///
/// The nodes are killed when this object is deinitialized.
package final class BackgroundTest: Sendable {
    package struct Status: Sendable {
        /// The events since the previous snapshot.
        package var events: [RecordedEvent] = []
        /// All mistakes so far, except those that have since proved false.
        package var mistakes: [Mistake] = []
        /// The time up to which all events are known; zero until all nodes are ready.
        package var now = Instant.zero
        package var faults: [Fault] = []
        /// True if `ClusterCommand.heal` would end one of the faults.
        package var isHealable = false
        /// The run's folder; nil until it is created.
        package var runFolder: String?
        /// The operations that prove the first anomaly; nil until an anomaly is detected.
        package var counterexample: Counterexample?
        /// The verdict, once the run is over.
        package var judgement: Judgement?
        /// Nil unless the run is paused after a `Step`. True if the event that the step waited for
        /// has occurred, and false if the time limit came first.
        package var hasReachedStepEvent: Bool?
        /// True if the run has paused at a mistake since the previous snapshot.
        package var hasPausedAtMistake = false
        /// The reason why the nodes cannot run in virtual time; nil as long as they can.
        package var realTimeReason: String?
        /// A repetition of the run, if the tester may be to blame for its result; otherwise nil.
        package var rerun: Rerun?
        /// The reason why the run could not begin, or why it cannot be stored; nil for none.
        package var failure: String?

        package init() {}
    }

    /// A part of the run that lasts until a chosen event or a time limit. Then the run pauses.
    ///
    /// The nodes' thread decides when a step ends, because the screen would notice the event too
    /// late.
    package struct Step: Sendable {
        let limit: Instant
        /// The time for which the run continues after the final event.
        let rest: TimeSpan
        let isEnd: @Sendable (TraceEvent) -> Bool

        /// Creates a step that ends `rest` after an event for which `isEnd` returns true, or at
        /// `limit` if that is earlier.
        package init(
            until limit: Instant, rest: TimeSpan = .zero,
            isEnd: @escaping @Sendable (TraceEvent) -> Bool = { _ in false }
        ) {
            self.limit = limit
            self.rest = rest
            self.isEnd = isEnd
        }
    }

    enum Pace: Sendable {
        /// A speed in thousandths of real time; 0 pauses.
        case speed(Int)
        /// As fast as possible to the end of the step. `isReached` is true after its event.
        case step(Step, isReached: Bool)
        /// Paused after a step. `isReached` is false if the step's event did not occur.
        case pausedAfterStep(isReached: Bool)

        /// The speed in thousandths; nil for as fast as possible.
        var speed: Int? {
            switch self {
            case .speed(let speed): speed
            case .step: nil
            case .pausedAfterStep: 0
            }
        }

        /// Returns the pace after `events`, the latest of which took place by `now`.
        ///
        /// A step has up to two phases: it runs until its event, and then for its `rest`. The
        /// second phase is a step of its own, which has only a time limit.
        func following(_ events: [TraceEvent], at now: Instant) -> Pace {
            guard case .step(let step, let isReached) = self else { return self }

            if !isReached, events.contains(where: step.isEnd) {
                let end = min(step.limit, now + step.rest)
                if now >= end { return .pausedAfterStep(isReached: true) }
                return .step(Step(until: end), isReached: true)
            }
            return now >= step.limit ? .pausedAfterStep(isReached: isReached) : self
        }
    }

    /// The caller's wishes and the run's status.
    ///
    /// The pause at a mistake works like a breakpoint that fires once. Switching it on arms it. A
    /// mistake disarms it, and sets `status.hasPausedAtMistake`, which holds the speed at 0. Then
    /// `takeUpdates` tells the caller, and replaces that flag by an ordinary pause.
    private struct Mailbox: Sendable {
        var isWanted = true
        var commands: [ClusterCommand] = []
        /// Initially real time.
        var pace = Pace.speed(1_000)
        /// The caller's latest setting. Only a change from false to true arms the breakpoint.
        var wantsPauseAtMistake = false
        var isBreakpointArmed = false
        var status = Status()

        /// The speed in thousandths of real time; nil for as fast as possible.
        var speed: Int? { status.hasPausedAtMistake ? 0 : pace.speed }

        mutating func noteMistake() {
            guard isBreakpointArmed else { return }
            isBreakpointArmed = false
            status.hasPausedAtMistake = true
        }
    }

    /// The state that the caller shares with the thread. The thread holds only this object, so it
    /// does not keep the `BackgroundTest` alive.
    private final class SharedState: Sendable {
        let mailbox = Mutex(Mailbox())

        var isWanted: Bool { mailbox.withLock { $0.isWanted } }

        func publish(
            _ news: [ProcessRun.Notification], of run: TestRun,
            using transcriber: inout EventTranscriber
        ) {
            let events = news.flatMap { transcriber.transcribe($0) }
            let processRun = run.processRun
            let now = processRun.clock.timeOfRun
            let realTimeReason = processRun.machine.virtualTimeObstacle
            let faults = processRun.simulation?.faults ?? []
            let isHealable = processRun.simulation?.isHealable ?? false
            // The clock goes on while a finished run is diagnosed, so use its recorded end.
            let knownUntil = run.state == .over ? run.record.end : now

            mailbox.withLock { mailbox in
                for notification in news {
                    switch notification {
                    case .counterexample(let counterexample):
                        mailbox.status.counterexample = counterexample
                        mailbox.noteMistake()
                    case .mistake where run.state == .running:
                        // A mistake during startup or after the end causes no pause.
                        mailbox.noteMistake()
                    default: break
                    }
                }

                mailbox.status.events += events
                mailbox.status.mistakes = run.record.mistakes
                mailbox.status.now = max(mailbox.status.now, knownUntil)
                mailbox.status.faults = faults
                mailbox.status.isHealable = isHealable
                mailbox.status.runFolder = run.store.path
                mailbox.status.realTimeReason = realTimeReason
                mailbox.status.failure = run.store.failureMessage

                mailbox.pace = mailbox.pace.following(events.map(\.event), at: now)
            }
        }
    }

    private let shared = SharedState()
    private let work = DispatchGroup()

    // MARK: The caller's side

    /// Starts the nodes of `plan`. Their results go to a folder inside `root`.
    package init(_ plan: TestPlan, storingIn root: String) {
        // A separate queue keeps the run on one thread. On Linux, the nodes die when it exits.
        let queue = DispatchQueue(label: "nodes", qos: .userInteractive)
        queue.asyncWithSignalStack(group: work) { [shared] in
            do {
                try plan.build?.run(for: plan.program, while: { shared.isWanted })
                Self.awaitProgram(at: plan.program, shared)
                Self.perform(try TestRun(plan, storingIn: root), shared)
            } catch let failure as Build.Failure {
                shared.mailbox.withLock { $0.status.failure = "\(failure)" }
            } catch {
                let reason = TestRun.startFailureReason(for: error, plan, storingIn: root)
                shared.mailbox.withLock { $0.status.failure = reason }
            }
        }
    }

    deinit { stop() }

    /// Ends the nodes if they still run, and returns when the results are written.
    package func stop() {
        shared.mailbox.withLock { $0.isWanted = false }
        work.wait()
    }

    package func apply(_ command: ClusterCommand) {
        shared.mailbox.withLock { $0.commands.append(command) }
    }

    /// Sets the speed of virtual time while all nodes sleep, in thousandths of real time; 0 pauses.
    /// Cancels any step.
    package func setSpeed(thousandths: Int) {
        shared.mailbox.withLock { $0.pace = .speed(thousandths) }
    }

    /// Pauses at the next mistake if `isWanted` is true. The breakpoint fires once, and is armed
    /// again by switching it off and on.
    package func setPausesAtMistake(_ isWanted: Bool) {
        shared.mailbox.withLock { mailbox in
            guard isWanted != mailbox.wantsPauseAtMistake else { return }
            mailbox.wantsPauseAtMistake = isWanted
            mailbox.isBreakpointArmed = isWanted
        }
    }

    /// Runs as fast as possible until the end of `step`, and then pauses.
    package func begin(_ step: Step) {
        shared.mailbox.withLock { $0.pace = .step(step, isReached: false) }
    }

    /// Returns the events since the last call, with the current state. Never waits for the run.
    package func takeUpdates() -> Status {
        shared.mailbox.withLock { mailbox in
            var snapshot = mailbox.status
            if case .pausedAfterStep(let isReached) = mailbox.pace {
                snapshot.hasReachedStepEvent = isReached
            }
            mailbox.status.events = []

            // The caller now knows about the pause, and decides when to resume.
            if mailbox.status.hasPausedAtMistake {
                mailbox.status.hasPausedAtMistake = false
                mailbox.pace = .speed(0)
            }
            return snapshot
        }
    }

    // MARK: The run's thread

    /// Waits up to 10 s for a program that is still being built.
    private static func awaitProgram(at path: String, _ shared: SharedState) {
        if case .executable = ProgramFile(path: path) { return }

        let maxAttempts = 100
        let pauseMicroseconds: UInt32 = 100_000
        var previous: FileVersion?
        for _ in 0..<maxAttempts {
            guard shared.isWanted else { return }
            usleep(pauseMicroseconds)

            // The file is complete once it stops changing.
            let version = FileVersion(path: path)
            if case .executable = ProgramFile(path: path), version == previous { return }
            previous = version
        }
    }

    private static func perform(_ run: TestRun, _ shared: SharedState) {
        var transcriber = EventTranscriber(run.record.plan)
        run.reportFirstAnomaly(checkInterval: .milliseconds(5), reportsCause: true)

        var speed: Int?
        while run.state.isActive {
            let (commands, wantedSpeed, isWanted) = shared.mailbox.withLock { mailbox in
                defer { mailbox.commands = [] }
                return (mailbox.commands, mailbox.speed, mailbox.isWanted)
            }
            guard isWanted else { break }

            // Startup runs at full speed, so that the first frame appears quickly.
            if run.state == .running && wantedSpeed != speed {
                speed = wantedSpeed
                run.processRun.machine.setSpeed(thousandths: speed)
            }
            for command in commands { run.processRun.apply(command) }

            let news = run.runTurn(atMost: maxTurnDuration(at: speed))
            shared.publish(news, of: run, using: &transcriber)
        }

        shared.publish(run.endAndWriteResults(), of: run, using: &transcriber)
        let judgement = run.record.judgement
        let rerun = run.rerun
        shared.mailbox.withLock { mailbox in
            mailbox.status.judgement = judgement
            mailbox.status.rerun = rerun
        }
    }

    /// Returns the maximum time between two checks for commands, at a speed in thousandths: 10 ms
    /// up to five times real time, and 50 ms above that or at full speed (nil).
    private static func maxTurnDuration(at speed: Int?) -> TimeSpan {
        let fiveTimesRealTime = 5_000
        if let speed, speed <= fiveTimesRealTime { return .milliseconds(10) }
        return .milliseconds(50)
    }
}
