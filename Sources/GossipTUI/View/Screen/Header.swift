import Drawing
import Engine
import Text

/// The first line: the scenario, the speed and the cluster's clock.
///
/// ```
///  GossipTUI  grid · flood · 100 ms per link · 10 requests/s · seed 7   ▶ x0.25 speed  0:12.34
/// ```
///
/// If space is tight, parts are dropped in this order: the details of faults, the scenario from
/// right to left, the keys for another run, the speed, the program's name, the topology. A
/// bandwidth limit outlasts the topology, because it explains most of the latency. `HeaderPhrases`
/// supplies the ever shorter forms of the scenario.
struct Header {
    let context: ActionContext
    let clock: PlaybackClock
    let glyphs: GlyphSet

    private var cluster: ClusterState { context.cluster }
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// The width from which the header adds the word "speed". If the clients send a stream of
    /// values, the header also has their rate, and needs more room.
    private var minLabelledColumns: Int { snapshot.scenario.workload.isStream ? 90 : 80 }

    func draw(on canvas: inout Canvas) {
        let width = canvas.columns
        let time = StyledText.metric(context.mode.traits.headerClock ?? cluster.now.fineClock)
        let title = StyledText("GossipTUI", .title)
        let phrases = HeaderPhrases(context)
        let essential = StyledText.label(phrases.essential)
        let gap = StyledText.label("  ")
        let fits = { (line: StyledText) in line.columns + 2 <= width }

        // The right part has the time, and as much more as fits beside the title and one phrase.
        let shortLeft = title + gap + essential + gap
        let pace = pace(isLabelled: width >= minLabelledColumns && cluster.rivals.isEmpty)
        var right = time
        if fits(shortLeft + pace + gap + time) {
            right = pace + gap + time
            if let ending, fits(shortLeft + ending + gap + right) {
                right = ending + gap + right
            }
        }

        // The left part takes the rest.
        let choices = phrases.choices.map { title + gap + .label($0) }
        let left = (choices + [essential]).first { fits($0 + gap + right) } ?? .empty

        let margin = width > right.columns ? 1 : 0
        canvas.write(left, column: margin, row: 0, width: left.columns)
        canvas.write(right, column: max(0, width - right.columns - margin), row: 0, width: width)
    }

    /// Returns the playback state, with the speed unless the run is over.
    private func pace(isLabelled: Bool) -> StyledText {
        let past = cluster.isPast ? StyledText.metric("past") + .label(" ") : .empty
        return past + playbackState(unit: isLabelled ? .label(" speed") : .empty)
    }

    /// Returns the reason why the run has stopped, or else how it plays: `▶ x0.25`, followed by
    /// `unit`. The first case that matches decides. An automatic pause looks like the user's own.
    private func playbackState(unit: StyledText) -> StyledText {
        switch (cluster.phase, clock.playback) {
        case _ where cluster.fileStatus.failure != nil: StyledText("error", .fail)
        case (.finished, _): .metric("finished")
        case _ where cluster.isFull: StyledText("value limit reached", .warning)
        case (_, .playing) where clock.pacing == .fastForward:
            .metric("▶▶ \(Pacing.fastForwardSpeed.label)") + unit
        case (_, .playing) where clock.pacing == .usual:
            .metric("▶ \(clock.speed.label)") + (slowdownWarning ?? unit)
        case (_, .heading(let goal)):
            .metric(glyphs == .ascii ? ">>" : "▶▶")
                + .label(" to \(goal.milestone?.eventName ?? goal.limit.fineClock)")
        case (_, .playing), (_, .paused):
            .metric("\(glyphs == .ascii ? "||" : "‖") \(clock.speed.label)") + unit
        }
    }

    /// The actual speed, if the machine cannot keep up; nil if it can.
    private var slowdownWarning: StyledText? {
        guard let speed = clock.actualSpeed else { return nil }
        let pace = speed >= 10 ? speed.whole : speed.withTwoDecimals
        return StyledText(" actual x\(pace)", .warning)
    }

    /// A note at the end of the run; nil while clients work.
    private var ending: StyledText? {
        switch cluster.phase {
        case .operating: cluster.isFull ? restartKeys : nil
        case .recovering: .label(cluster.realNodes == nil ? "no more requests" : "last reads")
        case .finished: restartKeys
        }
    }

    /// The keys that start another run.
    private var restartKeys: StyledText {
        let again = StyledText.key(context.keys.label(for: .run(.again)), "again")
        guard context.refusal(of: .run(.newSeed)) == nil else { return again }
        return again + .label(" · ") + .key(context.keys.label(for: .run(.newSeed)), "new seed")
    }
}
