import Drawing
import Engine
import Files
import Lessons

/// The output of `gossip-tui lesson --print`: a picture or a recording of one chapter.
extension PrintOptions {
    /// The frames per second at which a chapter is played for a picture. Only the last frame is
    /// drawn, so the rate can be low.
    private static let stillFrameRate: Int64 = 4
    /// The time for which a recording rests on its last screen.
    private static let finalPauseSeconds: Int64 = 3

    /// Prints a chapter at the time of `--at`; by default at its question, or else at its end.
    /// Returns false, and does nothing, if `--print` was not given.
    ///
    /// `attempt` has the moves for a chapter that is a puzzle. A picture shows their result, and a
    /// recording types them one by one.
    func printIfRequested(
        _ lesson: Lesson, chapter index: Int, _ attempt: Attempt?, _ configuration: Configuration
    ) throws -> Bool {
        guard let size = print else { return false }

        let run = ClusterRun(lesson.chapters[index].scenes[0])
        let state = configuration.state(
            showing: run, size: (size.columns, size.rows), glyphs: configuration.glyphs ?? .braille,
            speed: .opening)

        func makePlayer(from attempt: Attempt?, rate: Int64) -> LessonPlayer {
            var model = DashboardModel(run, state)
            model.startLesson(lesson, chapter: index, attempt: attempt, speed: configuration.speed)
            return LessonPlayer(model: model, rate: rate, requestedEnd: requestedMoment)
        }

        let text = encode(
            in: state.preferences.theme,
            still: {
                var player = makePlayer(from: attempt, rate: Self.stillFrameRate)
                player.play { _, _ in }
                return render(player.model.state)
            },
            recording: { rate, receive in
                // Play the chapter without moves first, and then again after each move.
                var player = makePlayer(from: nil, rate: rate)
                let record = { (state: DashboardState, time: Double) in
                    receive(render(state), time)
                }
                player.play(record)
                for move in attempt?.moves ?? [] {
                    player.type(move, record)
                    player.play(record)
                }
                player.wait(seconds: Self.finalPauseSeconds, record)
            })

        try StandardOutput.writeRawLine(text)
        return true
    }
}

/// Plays a chapter frame by frame, without waiting for the wall clock.
private struct LessonPlayer {
    /// The receiver of each frame, with its time in the recording.
    typealias FrameReceiver = (_ state: DashboardState, _ seconds: Double) -> Void

    var model: DashboardModel
    /// The frames per second.
    let rate: Int64
    /// The time of `--at`; nil if it was not given.
    let requestedEnd: Instant?
    /// The number of the next frame, which determines its time in the recording.
    var nextFrameNumber: Int64 = 0

    /// Plays the chapter's run up to `requestedEnd`, but not beyond the run's end. Without a
    /// `requestedEnd`, it also stops at the chapter's question.
    mutating func play(_ receive: FrameReceiver) {
        guard case .lesson(var mode) = model.state.run.mode else { return }
        skipWaits(in: &mode.chapterState)
        model.state.run.mode = .lesson(mode)

        let end = min(requestedEnd ?? .distantFuture, mode.chapterState.nextStopTime)
        // The simulated time that passes in one frame.
        let step = model.state.run.clock.speed.simulatedSpan(of: .microseconds(1_000_000 / rate))
        emit(receive)
        while model.clusters.now < end, !model.clusters.isOver {
            model.clusters.advance(to: min(end, model.clusters.now + step))
            // The control run, a hidden simulation for comparisons, gets no time limit.
            model.updateState(runningControlFor: nil)
            emit(receive)
        }
    }

    /// Does what a user would do with keys: leaves the introduction, and skips a question that
    /// comes before `requestedEnd`.
    private func skipWaits(in chapterState: inout ChapterState) {
        let hasQuestion = chapterState.chapter.question != nil
        if hasQuestion, let requestedEnd, requestedEnd > chapterState.nextStopTime {
            chapterState.answer(nil)
        }
        chapterState.hasReadIntroduction = true
    }

    /// Types `move` into the command line, and enters it.
    mutating func type(_ move: String, _ receive: FrameReceiver) {
        wait(seconds: 1, receive)
        for count in 0...move.count {
            model.perform(.input(.openCommandLine(String(move.prefix(count)))))
            emit(receive)
        }
        wait(seconds: 1, receive)
        model.perform(.input(.runLine))
    }

    /// Leaves the previous frame on the screen for `seconds` longer, and then emits a frame.
    mutating func wait(seconds: Int64, _ receive: FrameReceiver) {
        nextFrameNumber += seconds * rate
        emit(receive)
    }

    private mutating func emit(_ receive: FrameReceiver) {
        receive(model.state, Double(nextFrameNumber) / Double(rate))
        nextFrameNumber += 1
    }
}
