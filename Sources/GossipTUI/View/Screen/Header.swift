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
/// *essential* phrase. That is the bandwidth limit, which explains most of the latency, or else the
/// first phrase, usually the topology. `HeaderPhrases` supplies the shorter forms of the scenario.
struct Header {
    let context: ActionContext
    let clock: PlaybackClock
    let glyphs: GlyphSet

    private var cluster: ClusterState { context.cluster }
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// The width from which the header adds the word "speed". If the clients send a stream of
    /// values, the header also has their rate, and needs more room.
    private var minColumnsForSpeedWord: Int { snapshot.scenario.workload.isRapidlyPaced ? 90 : 80 }

    func draw(on canvas: inout Canvas) {
        let width = canvas.columns
        // A mode may have a text of its own in place of the time.
        let time = StyledText.metric(
            context.mode.traits.headerClock ?? cluster.now.preciseClockText)
        let title = StyledText("GossipTUI", .title)
        let phrases = HeaderPhrases(context)
        let essential = StyledText.label(phrases.essentialPhrase)
        let gap = StyledText.label("  ")
        /// Returns true if `line` fits with a margin of one column on each side.
        func fits(_ line: StyledText) -> Bool { line.columns + 2 <= width }

        // The right part has the time, and as much more as fits beside the title and one phrase.
        let shortLeft = title + gap + essential + gap
        let hasSingleCluster = cluster.rivals.isEmpty
        let playback = playbackText(
            hasSpeedWord: width >= minColumnsForSpeedWord && hasSingleCluster)
        var right = time
        if fits(shortLeft + playback + gap + time) {
            right = playback + gap + time
            if let endNote, fits(shortLeft + endNote + gap + right) {
                right = endNote + gap + right
            }
        }

        // The left part takes the rest.
        let choices = phrases.wordings.map { title + gap + .label($0) }
        let left = (choices + [essential]).first { fits($0 + gap + right) } ?? .empty

        // On a screen no wider than the time, the time needs the margin's column too.
        let margin = width > right.columns ? 1 : 0
        canvas.write(left, column: margin, row: 0, width: left.columns)
        canvas.write(right, column: max(0, width - right.columns - margin), row: 0, width: width)
    }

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
        let factor = speed >= 10 ? speed.whole : speed.withTwoDecimals
        return StyledText(" actual x\(factor)", .warning)
    }

    /// A note towards the end of the run; nil before that.
    private var endNote: StyledText? {
        let isSimulated = cluster.realNodes == nil
        return switch cluster.phase {
        // A run that is full, with as many values as memory allows, ends early.
        case .operating: cluster.hasReachedValueLimit ? restartKeys : nil
        case .recovering: .label(isSimulated ? "no more requests" : "last reads")
        case .finished: restartKeys
        }
    }

    /// The keys that start another run.
    private var restartKeys: StyledText {
        let again = StyledText.key(context.keys.label(for: .run(.again)), "again")
        let allowsNewSeed = context.refusal(of: .run(.newSeed)) == nil
        guard allowsNewSeed else { return again }
        return again + .label(" · ") + .key(context.keys.label(for: .run(.newSeed)), "new seed")
    }
}
