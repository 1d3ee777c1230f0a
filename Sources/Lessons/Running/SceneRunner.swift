import ArgumentParser
import Engine
import Formats
import Search
import Text

/// Runs a scene without a screen, within a budget.
struct SceneRunner {
    /// The values of quantities, and the time at which the run ended.
    typealias Outcome = (readings: Readings, end: Instant)

    /// The work between two looks at the budget.
    private static let slice = 2_000

    private let budget: WorkBudget
    private var run: MeteredRun
    private var cues: ArraySlice<Chapter.Cue>
    /// The work of the run that the budget has counted.
    private var counted = 0

    /// Runs `scenes` to `end` on all cores. `quantities` returns those to measure in the scene with
    /// an index.
    ///
    /// Throws a `ValidationError` if the budget is exceeded, or if a command cannot take effect.
    static func run(
        _ scenes: [Chapter.Scene], until end: Instant, moves: MoveCounts = MoveCounts(),
        within budget: WorkBudget, measuring quantities: @Sendable (Int) -> [Quantity]
    ) throws -> [Outcome] {
        let results = Array(scenes.indices).concurrentMap(chunkSize: 1) { index in
            Result<Outcome, any Error> {
                try budget.spend(0)
                let wanted = quantities(index)
                let operands = wanted.flatMap(\.operands)
                var runner = SceneRunner(scenes[index], measuring: operands, budget: budget)
                let outcome = try runner.outcome(
                    of: scenes[index], until: end, measuring: operands, moves: moves)
                return (outcome.readings.deriving(wanted), outcome.end)
            }
        }
        // This comes first, because it depends on timing which runs have noticed it.
        try budget.spend(0)
        return try results.map { try $0.get() }
    }

    private init(_ scene: Chapter.Scene, measuring quantities: [Quantity], budget: WorkBudget) {
        let namesMessages = scene.cues.contains {
            if case .message(let command) = $0.command { command.number != nil } else { false }
        }
        run = MeteredRun(
            scene.scenario, measuring: quantities.map(\.metric),
            firstCommand: scene.cues.first?.instant ?? .zero, recordsMessages: namesMessages)
        run.stepCostDivisor = budget.otherWorkFactor
        (self.budget, cues) = (budget, scene.cues[...])
    }

    private mutating func outcome(
        of scene: Chapter.Scene, until end: Instant, measuring quantities: [Quantity],
        moves: MoveCounts
    ) throws -> Outcome {
        try budget.spend(quantities.count)
        let step = run.needsMemberSampling ? Self.samplingInterval(of: scene) : nil
        let stops = Dictionary(grouping: quantities) { $0.instant ?? end }
        var readings = Readings()
        for stop in Set(Array(stops.keys) + [end]).sorted() where stop <= end {
            repeat {
                let next = step.map { run.now + $0 } ?? stop
                try advance(to: min(stop, next, cues.first?.instant ?? stop))
                try applyCues()
                run.sampleMembers()
            } while run.now < stop && !run.isFinished
            let sample = RunSample(of: run, moves: moves)
            for quantity in stops[stop] ?? [] { readings[quantity] = sample[quantity.metric] }
            run = sample.run
            try pay()
        }
        if let cue = cues.first {
            throw ValidationError(
                "the run is over at \(run.now.sinceStart.inSeconds.compactText) s, before the command at "
                    + "\(cue.time.inSeconds.compactText) s: give it an earlier time")
        }
        try run.watchedRun?.checkHasSent(messagesOf: scene.cues.map(\.command))
        return (readings, run.now)
    }

    private mutating func advance(to instant: Instant) throws {
        repeat { try pay() } while !run.run(until: instant, workLimit: counted + Self.slice)
    }

    private mutating func applyCues() throws {
        while let cue = cues.first, cue.instant <= run.now {
            try run.watchedRun?.check(cue.command)
            run.apply(cue.command)
            try advance(to: run.now)
            cues.removeFirst()
        }
    }

    private mutating func pay() throws {
        let work = run.work
        try budget.spend(work - counted)
        counted = work
    }

    /// Returns the time between two samples of the member lists, at the highest rate of the scene.
    private static func samplingInterval(of scene: Chapter.Scene) -> TimeSpan {
        let rates: [Double] = scene.cues.map {
            if case .change(.rate(let rate)) = $0.command { rate } else { 0 }
        }
        return MeteredRun.samplingInterval(at: rates.reduce(scene.scenario.workload.rate, max))
    }
}
