import ArgumentParser
import Engine
import Settings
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
    /// Throws a `ValidationError` if the limit is exceeded, or if a command cannot take effect.
    mutating func run(
        _ scene: Chapter.Scene, until end: Instant, measuring quantities: [Quantity],
        moves: MoveCounts = MoveCounts()
    ) throws -> (readings: Readings, end: Instant) {
        var run = WatchedRun(scene.scenario)
        var cues = scene.cues[...]
        let needsDetector = quantities.contains { $0.measure.subject == .detector }
        var detector =
            needsDetector && run.membership != nil
            ? DetectorLog(start: cues.first?.instant ?? .zero) : nil
        let longest = min(Self.longestStep(of: scene), detector == nil ? .seconds(2) : Self.step)
        var (readings, step) = (Readings(), min(Self.step, longest))
        for stop in Set(quantities.compactMap(\.instant) + [end]).sorted() where stop <= end {
            repeat {
                let before = run.moment.eventCount
                run.run(until: min(stop, run.now + step, cues.first?.instant ?? stop))
                while let cue = cues.first, cue.instant <= run.now {
                    try run.check(cue.command)
                    run.apply(cue.command)
                    run.run(until: run.now)
                    cues.removeFirst()
                }
                if detector != nil, let matrix = run.membership {
                    detector?.record(matrix, at: run.now)
                }
                try checkLimit(in: run)
                // The steps grow while nothing happens.
                step = min(longest, run.moment.eventCount == before ? step * 2 : Self.step)
            } while run.now < stop && run.phase != .finished
            let sample = Sample(run: run, report: run.report, detector: detector, moves: moves)
            for quantity in quantities where quantity.instant ?? end == stop {
                readings[quantity] = quantity.measure.value(sample)
            }
        }
        if let cue = cues.first {
            throw ValidationError(
                "the run is over at \(run.now.sinceStart.inSeconds.plain) s, before the command at "
                    + "\(cue.time.inSeconds.plain) s: give it an earlier time")
        }
        try run.checkHasSent(messagesOf: scene.cues.map(\.command))
        eventCount += run.moment.eventCount
        return (readings, run.now)
    }

    /// Returns the time of two client operations. A longer step could exceed the limit by far.
    private static func longestStep(of scene: Chapter.Scene) -> TimeSpan {
        let rates: [Double] = scene.cues.map {
            if case .change(.rate(let rate)) = $0.command { rate } else { 0 }
        }
        let rate = rates.reduce(max(1, scene.scenario.workload.rate), max)
        return .microseconds(max(1, Int64(2e6 / rate)))
    }

    private func checkLimit(in run: WatchedRun) throws {
        guard eventCount + max(run.moment.eventCount, run.messageCount) > Self.maxEventCount else {
            return
        }
        throw ValidationError(
            "this takes more than \(Self.maxEventCount.grouped) events: use fewer nodes, fewer "
                + "messages or less time")
    }
}
