import ArgumentParser
import Engine
import Text

/// Runs scenes without a screen, within a limit on their work.
struct SceneRunner {
    /// The events of all runs together: a few seconds of work.
    static let maxEventCount = 5_000_000
    /// The interval between samples of the member lists, and between checks of the limit.
    private static let step = TimeSpan.milliseconds(10)

    private var eventCount = 0

    /// Runs `scene` to `end`, and returns the values of `quantities` and the time at which the run
    /// ended, which may be earlier.
    ///
    /// Throws a `ValidationError` if the limit is exceeded.
    mutating func run(
        _ scene: Chapter.Scene, until end: Instant, measuring quantities: [Quantity],
        moves: Sample.MoveCounts = Sample.MoveCounts()
    ) throws -> (readings: Readings, end: Instant) {
        var run = WatchedRun(scene.scenario)
        var cues = scene.cues[...]
        let needsDetector = quantities.contains { $0.measure.subject == .detector }
        var detector =
            needsDetector && run.membership != nil
            ? DetectorLog(start: cues.first?.instant ?? .zero) : nil
        // A step must not hold so many operations that it exceeds the limit by far.
        let rates = scene.cues.map {
            if case .change(.rate(let rate)) = $0.command { rate } else { 0.0 }
        }
        let rate = rates.reduce(max(1, scene.scenario.workload.rate), max)
        let step = min(Self.step, .microseconds(max(1, Int64(2e6 / rate))))
        var readings = Readings()
        for stop in Set(quantities.compactMap(\.instant) + [end]).sorted() where stop <= end {
            repeat {
                run.run(until: min(stop, run.now + step, cues.first?.instant ?? stop))
                while let cue = cues.first, cue.instant <= run.now {
                    run.apply(cue.command)
                    run.run(until: run.now)
                    cues.removeFirst()
                }
                if detector != nil, let matrix = run.membership {
                    detector?.record(matrix, at: run.now)
                }
                guard
                    eventCount + max(run.moment.eventCount, run.messageCount) <= Self.maxEventCount
                else {
                    throw ValidationError(
                        "this takes more than \(Self.maxEventCount.grouped) events: use fewer nodes, "
                            + "fewer messages or less time")
                }
            } while run.now < stop && run.phase != .finished
            let sample = Sample(run: run, report: run.report, detector: detector, moves: moves)
            for quantity in quantities where quantity.instant ?? end == stop {
                readings[quantity] = quantity.measure.value(sample)
            }
        }
        eventCount += run.moment.eventCount
        return (readings, run.now)
    }
}
