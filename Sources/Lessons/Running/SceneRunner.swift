import ArgumentParser
import Engine
import Formats
import Search
import Text

/// Runs a scene of a lesson without a screen, and measures quantities in it.
///
/// The runner stops the clock at each cue, and at each time that a `Quantity` names, as `reached at
/// 1.5` does. It charges its work to a `WorkBudget` as it goes, so that a costly run ends early
/// with an error.
struct SceneRunner {
    struct Outcome {
        let readings: Readings
        let end: Instant
    }

    /// The work in one *slice* of a run. The budget is checked between slices.
    private static var workPerSlice: Int { 2_000 }

    private let scene: Chapter.Scene
    /// The quantities to measure. Expressions are not among them: `deriving` computes those from
    /// their operands after the run.
    private let operands: [Quantity]
    private let budget: WorkBudget

    private var run: MeteredRun
    /// The cues that have not been applied yet, in order of time.
    private var pendingCues: ArraySlice<Chapter.Cue>
    /// The part of `run.work` that the budget has counted.
    private var chargedWork = 0

    /// Runs `scenes` to `end` on all cores. `quantities(i)` lists what to measure in `scenes[i]`.
    /// `moves` counts the player's moves in a puzzle, such as added links, which are measured too.
    ///
    /// Throws a `ValidationError` if the budget is exceeded, or if a command cannot take effect.
    static func run(
        _ scenes: [Chapter.Scene], until end: Instant, moves: MoveCounts = MoveCounts(),
        within budget: WorkBudget, measuring quantities: @Sendable (Int) -> [Quantity]
    ) throws -> [Outcome] {
        let results = Array(scenes.indices).concurrentMap(chunkSize: 1) { index in
            Result<Outcome, any Error> {
                // Spending nothing throws if the budget is already exhausted or cancelled.
                try budget.spend(0)

                let wanted = quantities(index)
                var runner = SceneRunner(
                    scenes[index], measuring: wanted.flatMap(\.operands), budget: budget)
                let outcome = try runner.finish(at: end, moves: moves)
                return Outcome(readings: outcome.readings.deriving(wanted), end: outcome.end)
            }
        }

        // The runs share the budget, so thread timing decides which of them finds it exhausted. To
        // get the same error every time, throw that error here, before the errors of single runs.
        try budget.spend(0)
        return try results.map { try $0.get() }
    }

    private init(_ scene: Chapter.Scene, measuring operands: [Quantity], budget: WorkBudget) {
        self.scene = scene
        self.operands = operands
        self.budget = budget
        pendingCues = scene.cues[...]

        run = MeteredRun(
            scene.scenario, measuring: operands.map(\.metric),
            firstCommand: scene.cues.first?.instant ?? .zero,
            recordsMessages: scene.refersToMessageByNumber)

        // A run also estimates its other work, such as building links, in *steps*. They count less
        // by this factor, so that the budget refuses only a very costly run for them.
        run.stepCostDivisor = budget.otherWorkFactor
    }

    /// Runs the scene to `end`, or until the run is over if that is sooner. A quantity whose time
    /// is after `end` gets no reading.
    private mutating func finish(at end: Instant, moves: MoveCounts) throws -> Outcome {
        try budget.spend(operands.count)

        // Metrics of failure detection need regular samples of each node's list of members.
        let samplingInterval = run.needsMemberSampling ? scene.memberSamplingInterval : nil

        // A quantity without a time is measured at the end.
        let operandsByTime = Dictionary(grouping: operands) { $0.instant ?? end }
        let stops = operandsByTime.keys.filter { $0 < end }.sorted() + [end]

        var readings = Readings()
        for stop in stops {
            try play(until: stop, samplingMembersEvery: samplingInterval)

            let sample = RunSample(of: run, moves: moves)
            for operand in operandsByTime[stop] ?? [] { readings[operand] = sample[operand.metric] }

            // Measuring is work too, which the sample has counted in its own copy of the run.
            run = sample.run
            try chargeNewWork()
        }

        try checkAllCuesTookEffect()
        return Outcome(readings: readings, end: run.now)
    }

    /// Runs to `stop`, or until the run is over, and applies the cues on the way. With an
    /// `interval`, it also samples the member lists of the failure detectors at least that often.
    private mutating func play(until stop: Instant, samplingMembersEvery interval: TimeSpan?) throws
    {
        repeat {
            var next = stop
            if let interval { next = min(next, run.now + interval) }
            if let cue = pendingCues.first { next = min(next, cue.instant) }

            try advance(to: next)
            try applyDueCues()
            run.sampleMembers()  // Does nothing unless the metrics need samples.
        } while run.now < stop && !run.isFinished
    }

    /// Runs the events up to `instant` in slices, and charges the budget before each slice.
    private mutating func advance(to instant: Instant) throws {
        var hasArrived = false
        while !hasArrived {
            try chargeNewWork()
            hasArrived = run.run(until: instant, workLimit: chargedWork + Self.workPerSlice)
        }
    }

    private mutating func applyDueCues() throws {
        while let cue = pendingCues.first, cue.instant <= run.now {
            // Refuse `drop message 17` if that message is no longer in flight. A scene with such
            // a command records its messages, and so has a `watchedRun`.
            try run.watchedRun?.check(cue.command)
            run.apply(cue.command)

            // Run the events that the command has caused at this instant.
            try advance(to: run.now)
            pendingCues.removeFirst()
        }
    }

    private mutating func chargeNewWork() throws {
        let work = run.work
        try budget.spend(work - chargedWork)
        chargedWork = work
    }

    /// Throws a `ValidationError` if a cue comes after the end of the run, or names a message that
    /// was never sent.
    private func checkAllCuesTookEffect() throws {
        if let cue = pendingCues.first {
            let end = run.now.sinceStart.inSeconds.compactText
            throw ValidationError(
                "the run is over at \(end) s, before the command at "
                    + "\(cue.time.inSeconds.compactText) s: give it an earlier time")
        }
        try run.watchedRun?.checkHasSent(messagesOf: scene.cues.map(\.command))
    }
}

extension Chapter.Scene {
    /// True if there is a command such as `drop message 17`.
    fileprivate var refersToMessageByNumber: Bool {
        cues.contains { cue in
            guard case .message(let command) = cue.command else { return false }
            return command.number != nil
        }
    }

    /// The time between two samples of the member lists. It shrinks as the clients' rate of
    /// operations grows, so the highest rate that the scene ever has decides.
    fileprivate var memberSamplingInterval: TimeSpan {
        var highestRate = scenario.workload.rate
        for case .change(.rate(let rate)) in cues.map(\.command) {
            highestRate = max(highestRate, rate)
        }
        return MeteredRun.samplingInterval(at: highestRate)
    }
}
