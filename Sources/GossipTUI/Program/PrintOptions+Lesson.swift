import Drawing
import Engine
import Files
import Lessons

/// The output of `gossip-tui lesson --print`: a picture or a recording of one chapter.
extension PrintOptions {
    /// Writes a chapter at the time of `--at`; by default at its question, or else at its end. A
    /// recording of a puzzle types the moves of `attempt` one by one. Returns false if `--print`
    /// was not given.
    func write(
        _ lesson: Lesson, chapter index: Int, _ attempt: Attempt?, _ configuration: Configuration
    )
        throws -> Bool
    {
        guard let size = print else { return false }

        let run = ClusterRun(lesson.chapters[index].scenes[0])
        let state = configuration.state(
            showing: run, size: (size.columns, size.rows), glyphs: configuration.glyphs ?? .braille,
            speed: .opening)
        func player(from attempt: Attempt?, rate: Int64) -> LessonPlayer {
            var model = DashboardModel(run, state)
            model.teach(lesson, chapter: index, attempt: attempt, speed: configuration.speed)
            return LessonPlayer(model: model, rate: rate, end: requestedMoment)
        }

        let still = {
            var player = player(from: attempt, rate: 4)
            player.play { _, _ in }
            return render(player.model.state)
        }
        // A recording first plays the chapter without moves, and then again after each move.
        let text = text(in: state.preferences.theme, still: still) { rate, body in
            var player = player(from: nil, rate: rate)
            let record = { (state: DashboardState, time: Double) in body(render(state), time) }
            player.play(record)
            for move in attempt?.moves ?? [] {
                player.type(move, record)
                player.play(record)
            }
            player.wait(seconds: 3, record)
        }

        try StandardOutput.writeData(text)
        return true
    }
}

/// Plays a chapter frame by frame, without a clock.
private struct LessonPlayer {
    /// The receiver of each frame, with its time in the recording.
    typealias Frame = (_ state: DashboardState, _ seconds: Double) -> Void

    var model: DashboardModel
    /// The frames per second.
    let rate: Int64
    /// The time at which to stop; nil for the question, or else the end.
    let end: Instant?
    /// The number of the next frame, which determines its time in the recording.
    var frameCount: Int64 = 0

    /// Plays the chapter's run up to `end`, or to the chapter's next stop if that is earlier.
    mutating func play(_ body: Frame) {
        guard case .lesson(var lesson) = model.state.run.mode else { return }

        // Nobody presses keys, so pass the introduction, and skip a question that is before `end`.
        if let end, end > lesson.shown.stop, lesson.shown.chapter.question != nil {
            lesson.shown.answer(nil)
        }
        lesson.shown.hasReadIntroduction = true
        model.state.run.mode = .lesson(lesson)

        let stop = min(end ?? .distantFuture, lesson.shown.stop)
        let step = model.state.run.clock.speed.clusterTime(of: .microseconds(1_000_000 / rate))
        emit(body)
        while model.clusters.now < stop, !model.clusters.isOver {
            model.clusters.advance(to: min(stop, model.clusters.now + step))
            model.updateState(runningControlFor: nil)
            emit(body)
        }
    }

    /// Types `move` into the command line, and enters it.
    mutating func type(_ move: String, _ body: Frame) {
        wait(seconds: 1, body)
        for count in 0...move.count {
            model.perform(.input(.type(String(move.prefix(count)))))
            emit(body)
        }
        wait(seconds: 1, body)
        model.perform(.input(.runLine))
    }

    /// Leaves the previous frame on the screen for `seconds` longer, and then emits a frame.
    mutating func wait(seconds: Int64, _ body: Frame) {
        frameCount += seconds * rate
        emit(body)
    }

    private mutating func emit(_ body: Frame) {
        body(model.state, Double(frameCount) / Double(rate))
        frameCount += 1
    }
}
