import Drawing
import Engine
import Text

/// The first line: the scenario, the speed and the cluster's clock.
///
/// ```
///  GossipTUI  grid · flood · 100 ms per link · 10 requests/s · seed 7   ▶ x0.25 speed  0:12.34
/// ```
///
/// If space is tight, parts are dropped in this order: the details of faults, the scenario's
/// phrases from right to left, the `endNote`, the speed, the program's name, and last the
/// *essential* phrase. The essential phrase is the first one, here `grid`. If the scenario has a
/// bandwidth limit, it is that limit instead, which explains most of the latency.
struct Header {
    let context: ActionContext
    let clock: PlaybackClock
    let glyphs: GlyphSet

    private var cluster: ClusterState { context.cluster }
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    private var minColumnsForSpeedWord: Int {
        // A rapid workload gets a phrase such as `20 values/s`, which needs room too.
        let showsValueRate = snapshot.scenario.workload.isRapidlyPaced
        return showsValueRate ? 90 : 80
    }

    private static let title = StyledText("GossipTUI", .title)
    private static let gap = StyledText.label("  ")

    func draw(on canvas: inout Canvas) {
        let width = canvas.columns
        let phrases = HeaderPhrases(context)
        let essential = StyledText.label(phrases.essentialPhrase)
        let right = rightPart(after: Self.title + Self.gap + essential + Self.gap, within: width)

        let choices = phrases.wordings.map { Self.title + Self.gap + .label($0) } + [essential]
        let left = choices.first { fits($0 + Self.gap + right, within: width) } ?? .empty

        // On a screen no wider than the time, the time needs the margin's column too.
        let margin = width > right.columns ? 1 : 0
        canvas.write(left, column: margin, row: 0, width: left.columns)
        canvas.write(right, column: max(0, width - right.columns - margin), row: 0, width: width)
    }

    private func rightPart(after left: StyledText, within width: Int) -> StyledText {
        // A mode may have a text of its own in place of the time.
        let time = StyledText.metric(
            context.mode.traits.headerClock ?? cluster.now.preciseClockText)

        let showsSingleCluster = cluster.rivals.isEmpty
        let hasSpeedWord = width >= minColumnsForSpeedWord && showsSingleCluster
        let withPlayback = playbackText(hasSpeedWord: hasSpeedWord) + Self.gap + time
        guard fits(left + withPlayback, within: width) else { return time }

        guard let endNote else { return withPlayback }
        let withEndNote = endNote + Self.gap + withPlayback
        return fits(left + withEndNote, within: width) ? withEndNote : withPlayback
    }

    private func fits(_ line: StyledText, within width: Int) -> Bool { line.columns + 2 <= width }

    /// Returns the state of the playback, after the word "past" if the user has gone back in time.
    private func playbackText(hasSpeedWord: Bool) -> StyledText {
        let past = cluster.isRewound ? StyledText.metric("past") + .label(" ") : .empty
        if let stopReason { return past + stopReason }
        return past + motionText(speedWord: hasSpeedWord ? .label(" speed") : .empty)
    }

    /// The reason why the run cannot continue; nil if it can.
    private var stopReason: StyledText? {
        let hasProtocolFileFailed = cluster.fileStatus.failure != nil
        if hasProtocolFileFailed { return StyledText("error", .fail) }
        if cluster.phase == .finished { return .metric("finished") }
        if cluster.hasReachedValueLimit { return StyledText("value limit reached", .warning) }
        return nil
    }

    /// Returns how time passes, such as `▶ x0.25`, with `speedWord` after a speed.
    private func motionText(speedWord: StyledText) -> StyledText {
        switch (clock.playback, clock.pacing) {
        case (.playing, .usual):
            return .metric("▶ \(clock.speed.label)") + (slowdownWarning ?? speedWord)
        case (.playing, .fastForward):
            return .metric("▶▶ \(Pacing.fastForwardSpeed.label)") + speedWord
        case (.playing, .autoPaused), (.paused, _):
            return .metric("\(glyphs == .ascii ? "||" : "‖") \(clock.speed.label)") + speedWord
        case (.runningTo(let goal), _):
            // A step or a seek is under way, and ends at an event or at a time.
            let destination = goal.milestone?.eventName ?? goal.limit.preciseClockText
            return .metric(glyphs == .ascii ? ">>" : "▶▶") + .label(" to \(destination)")
        }
    }

    /// The actual speed, if the machine cannot keep up; nil if it can.
    private var slowdownWarning: StyledText? {
        guard let speed = clock.actualSpeed else { return nil }
        let factor = speed >= 10 ? speed.withNoDecimals : speed.withTwoDecimals
        return StyledText(" actual x\(factor)", .warning)
    }

    /// A note towards the end of the run; nil before that.
    private var endNote: StyledText? {
        let isSimulated = cluster.realNodes == nil
        return switch cluster.phase {
        // A run with as many values as memory allows ends early.
        case .operating: cluster.hasReachedValueLimit ? restartKeys : nil
        case .recovering: .label(isSimulated ? "no more requests" : "last reads")
        case .finished: restartKeys
        }
    }

    private var restartKeys: StyledText {
        let again = StyledText.key(context.keys.label(for: .run(.again)), "again")
        let allowsNewSeed = context.refusal(of: .run(.newSeed)) == nil
        guard allowsNewSeed else { return again }
        return again + .label(" · ") + .key(context.keys.label(for: .run(.newSeed)), "new seed")
    }
}
