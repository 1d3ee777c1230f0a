import Dispatch
package import Engine
import Files
import Platform
import Synchronization

/// A run of real nodes in its own thread, so that the caller cannot delay their messages.
///
/// The nodes are killed when this object is deinitialized.
package final class BackgroundTest: Sendable {
    /// A snapshot of the run.
    package struct Status: Sendable {
        /// The events since the previous snapshot.
        package var events: [RecordedEvent] = []
        /// All mistakes so far, except withdrawn mistakes.
        package var mistakes: [Mistake] = []
        /// The time up to which all events are known; zero until all nodes are ready.
        package var now = Instant.zero
        /// The faults in force.
        package var faults: [Fault] = []
        /// True if `ClusterCommand.heal` would end one of the faults.
        package var isHealable = false
        /// The run's folder; nil until it is created.
        package var runFolder: String?
        /// The counterexample of the first anomaly; nil until an anomaly is detected.
        package var counterexample: Counterexample?
        /// The verdict, once the run is over.
        package var judgement: Judgement?
        /// True if the latest step reached its event, and false if it reached its time limit; nil
        /// during a step, or if there was none.
        package var hasReachedStepEvent: Bool?
        /// True if the run has paused at a mistake since the previous snapshot.
        package var hasPausedAtMistake = false
        /// The reason why the nodes need real time; nil as long as their speed can be chosen.
        package var realTimeReason: String?
        /// The rerun that replaces this run once it is over; nil if the result stands.
        package var rerun: Rerun?
        /// The reason why the run could not begin, or why its log is cut off; nil if there is none.
        package var failure: String?

        /// Creates the state of a run that has not begun.
        package init() {}
    }

    /// A part of the run after which the run pauses.
    ///
    /// The nodes' thread decides when a step ends, because the screen would notice the event too
    /// late.
    package struct Step: Sendable {
        /// The latest possible end.
        let limit: Instant
        /// The time for which the run continues after the final event.
        let rest: TimeSpan
        /// Returns true for the event that ends the step.
        let isEnd: @Sendable (RunEvent) -> Bool

        /// Creates a step that ends `rest` after an event for which `isEnd` returns true, or at
        /// `limit` if that is earlier.
        package init(
            until limit: Instant, rest: TimeSpan = .zero,
            isEnd: @escaping @Sendable (RunEvent) -> Bool = { _ in false }
        ) {
            (self.limit, self.rest, self.isEnd) = (limit, rest, isEnd)
        }
    }

    /// The rate at which virtual time advances while all nodes sleep.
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
        func following(_ events: [RunEvent], at now: Instant) -> Pace {
            guard case .step(let step, let isReached) = self else { return self }
            if !isReached, events.contains(where: step.isEnd) {
                let rest = Step(until: min(step.limit, now + step.rest))
                return Pace.step(rest, isReached: true).following([], at: now)
            }
            return now >= step.limit ? .pausedAfterStep(isReached: isReached) : self
        }
    }

    /// The state that the caller shares with the thread.
    private final class SharedState: Sendable {
        struct Entries: Sendable {
            var isWanted = true
            var commands: [LiveCommand] = []
            var pace = Pace.speed(1_000)
            /// True if the user wants to pause at a mistake, and true until that pause has
            /// happened.
            var (wantsStop, isBreakpointArmed) = (false, false)
            var news = Status()

            /// The speed in thousandths of the wall clock's; nil for as fast as possible.
            var speed: Int? { news.hasPausedAtMistake ? 0 : pace.speed }

            /// Pauses the run if the breakpoint is armed.
            mutating func noteMistake() {
                if isBreakpointArmed {
                    (isBreakpointArmed, news.hasPausedAtMistake) = (false, true)
                }
            }
        }

        let entries = Mutex(Entries())

        /// False if the caller has ended the run.
        var isWanted: Bool { entries.withLock { $0.isWanted } }

        func publish(
            _ news: [ProcessRun.Notification], of run: TestRun, _ transcript: inout EventTranscriber
        ) {
            let events = news.flatMap { transcript.transcribe($0) }
            let nodes = run.processRun
            let (now, obstacle) = (nodes.timeOfRun, nodes.machine.virtualTimeObstacle)
            let (faults, isHealable) = (
                nodes.simulation?.faults ?? [], nodes.simulation?.isHealable ?? false
            )
            entries.withLock { entries in
                for item in news {
                    switch item {
                    case .counterexample(let counterexample):
                        entries.news.counterexample = counterexample
                        entries.noteMistake()
                    case .mistake where run.state == .running: entries.noteMistake()
                    default: break
                    }
                }
                entries.news.events += events
                entries.news.mistakes = run.record.mistakes
                // The diagnosis after the last event is no part of the run.
                entries.news.now = max(entries.news.now, run.state == .over ? run.record.end : now)
                (entries.news.faults, entries.news.isHealable) = (faults, isHealable)
                entries.news.runFolder = run.store.path
                entries.news.realTimeReason = obstacle
                entries.pace = entries.pace.following(events.map(\.event), at: now)
                entries.news.failure = run.store.failure.map { "the log is cut off: \($0)" }
            }
        }
    }

    /// Returns the maximum time between two checks for commands.
    private static func maxTurnDuration(at speed: Int?) -> TimeSpan {
        .milliseconds(speed.map { $0 <= 5_000 } ?? false ? 10 : 50)
    }

    private let shared = SharedState()
    private let work = DispatchGroup()

    /// Starts the nodes of `plan`. Their results go to a folder inside `root`.
    package init(_ plan: TestPlan, storingIn root: String) {
        // A separate queue keeps the run on one thread. The nodes die when that thread exits.
        DispatchQueue(label: "nodes", qos: .userInteractive).asyncWithSignalStack(group: work) {
            [shared] in
            do {
                try plan.build?.run(for: plan.program) { shared.isWanted }
                Self.awaitProgram(at: plan.program, shared)
                Self.perform(try TestRun(plan, storingIn: root), shared)
            } catch let failure as Build.Failure {
                shared.entries.withLock { $0.news.failure = "\(failure)" }
            } catch {
                let reason = TestRun.startFailureReason(for: error, plan, storingIn: root)
                shared.entries.withLock { $0.news.failure = reason }
            }
        }
    }

    deinit { stop() }

    /// Waits up to 10 s for a program that is still being built.
    private static func awaitProgram(at path: String, _ shared: SharedState) {
        if case .executable = ProgramFile(path: path) { return }
        var previous: FileVersion?
        for _ in 0..<100 where shared.isWanted {
            usleep(100_000)
            let version = FileVersion(path: path)
            // The file is complete once it stops changing.
            if case .executable = ProgramFile(path: path), version == previous { return }
            previous = version
        }
    }

    /// Ends the nodes if they still run, and returns when the results are written.
    package func stop() {
        shared.entries.withLock { $0.isWanted = false }
        work.wait()
    }

    /// Queues a command, which the run applies on its next turn.
    package func apply(_ command: LiveCommand) {
        shared.entries.withLock { $0.commands.append(command) }
    }

    /// Sets the speed of virtual time while all nodes sleep, in thousandths of real time; 0 pauses.
    /// Cancels any step.
    package func setSpeed(thousandths: Int) {
        shared.entries.withLock { $0.pace = .speed(thousandths) }
    }

    /// Pauses at the next mistake if `isWanted` is true. The breakpoint fires once, and is armed
    /// again by switching it off and on.
    package func setPausesAtMistake(_ isWanted: Bool) {
        shared.entries.withLock { entries in
            if isWanted != entries.wantsStop { entries.isBreakpointArmed = isWanted }
            entries.wantsStop = isWanted
        }
    }

    /// Runs as fast as possible until the end of `step`, and then pauses.
    package func begin(_ step: Step) {
        shared.entries.withLock { $0.pace = .step(step, isReached: false) }
    }

    /// Returns the events since the last call, with the current state. Never waits for the run.
    package func takeUpdates() -> Status {
        shared.entries.withLock { entries in
            defer {
                entries.news.events = []
                // The caller now knows about the pause, and decides when to resume.
                if entries.news.hasPausedAtMistake { entries.pace = .speed(0) }
                entries.news.hasPausedAtMistake = false
            }
            entries.news.hasReachedStepEvent =
                if case .pausedAfterStep(let isReached) = entries.pace { isReached } else { nil }
            return entries.news
        }
    }

    private static func perform(_ run: TestRun, _ shared: SharedState) {
        var transcript = EventTranscriber(run.record.plan)
        run.reportFirstAnomaly(checkInterval: .milliseconds(5), reportsCause: true)
        var speed: Int?
        while run.state.isActive {
            let (commands, wantedSpeed, isWanted) = shared.entries.withLock { entries in
                defer { entries.commands = [] }
                return (entries.commands, entries.speed, entries.isWanted)
            }
            guard isWanted else { break }
            // Startup runs at full speed, so that the first frame appears quickly.
            if run.state == .running && wantedSpeed != speed {
                speed = wantedSpeed
                run.processRun.machine.setSpeed(thousandths: speed)
            }
            for command in commands { run.processRun.apply(command) }
            shared.publish(run.runTurn(atMost: maxTurnDuration(at: speed)), of: run, &transcript)
        }
        shared.publish(run.endAndWriteResults(), of: run, &transcript)
        let (judgement, rerun) = (run.record.judgement, run.rerun)
        shared.entries.withLock { ($0.news.judgement, $0.news.rerun) = (judgement, rerun) }
    }
}
