import Drawing
import Engine
import Formats
import Text

/// The first line: the scenario, the speed and the cluster's clock.
///
/// ```
///  GossipTUI  grid · flood · no anti-entropy · 100 ms · 10 op/s · seed 42  ▶ x0.25  0:12.34
/// ```
///
/// If space is tight, parts are dropped in this order: the details of faults, the scenario from
/// right to left, the keys for another run, the speed, the program's name, the topology.
struct Header {
    let state: DashboardState

    func draw(on canvas: inout Canvas) {
        let width = canvas.columns
        let clock = StyledText.metric(state.mode.traits.headerClock ?? state.now.fineClock)
        let title = StyledText("GossipTUI", .title)
        let parts = state.realNodes?.words ?? parts(in: \.words)
        let topology = StyledText.label(parts.first ?? "")
        let gap = StyledText.label("  ")
        let fits = { (line: StyledText) in line.columns + 2 <= width }

        var right = clock
        if fits(title + gap + topology + gap + pace + gap + clock) {
            right = pace + gap + clock
            if let ending, fits(title + gap + topology + gap + ending + gap + right) {
                right = ending + gap + right
            }
        }
        let brief = state.realNodes?.briefPhrases ?? self.parts(in: \.briefPhrases)
        let spreading = state.snapshot.scenario.broadcastProtocol
        var scenarios = [parts]
        for index in brief.indices.reversed() {
            scenarios.append(Array(brief[...index]))
            // The phrase of a protocol in rounds is long, but its name may still fit.
            if spreading.rule.roundInterval != nil, brief[index].hasPrefix(spreading.rule.name) {
                scenarios.append(Array(brief[..<index]) + [spreading.rule.name])
            }
        }
        let choices = scenarios.filter { !$0.isEmpty }
            .map { title + gap + .label($0.joined(separator: " · ")) }
        let left = (choices + [topology]).first { fits($0 + gap + right) } ?? .empty
        let margin = width > right.columns ? 1 : 0
        canvas.write(left, column: margin, row: 0, width: left.columns)
        canvas.write(right, column: max(0, width - right.columns - margin), row: 0, width: width)
    }

    /// Returns the phrases that describe the scenario, omitting a topology whose links are unused.
    private func parts(in words: (Scenario) -> [String]) -> [String] {
        let snapshot = state.snapshot
        var parts = words(snapshot.scenario)
        if snapshot.ignoresLinks && parts.first == snapshot.scenario.overlay.title {
            parts.removeFirst()
        }
        return state.mode.behavior.headerPhrases(parts, from: words, in: state)
    }

    /// The playback state, with the speed unless the run is over.
    private var pace: StyledText {
        (state.isPast ? StyledText("past", .warning) + .label(" ") : .empty) + motion
    }

    private var motion: StyledText {
        switch (state.phase, state.playback) {
        case (.finished, _): StyledText("finished", .warning)
        case _ where state.isFull: StyledText("value limit reached", .warning)
        case (_, .playing): StyledText("▶ ", .pass) + .metric(state.speed.label) + held
        case (_, .heading(let goal)):
            StyledText(state.glyphs == .ascii ? ">>" : "▶▶", .pass)
                + .label(" to \(goal.milestone?.eventName ?? goal.limit.fineClock)")
        case (_, .paused):
            StyledText(state.glyphs == .ascii ? "||" : "‖", .warning) + .label(" ")
                + .metric(state.speed.label)
        }
    }

    /// The actual speed, if the machine cannot keep up.
    private var held: StyledText {
        guard let held = state.actualSpeed else { return .empty }
        let pace = held >= 10 ? held.whole : held.withTwoDecimals
        return StyledText(" actual x\(pace)", .warning)
    }

    /// A note at the end of the run; nil while clients work.
    private var ending: StyledText? {
        switch state.phase {
        case .operating: state.isFull ? again : nil
        case .recovering: .label(state.realNodes == nil ? "no more requests" : "last reads")
        case .finished: again
        }
    }

    /// The keys that start another run.
    private var again: StyledText {
        let again = StyledText.key(state.keys.label(for: .run(.again)), "again")
        guard state.refusal(of: .run(.newSeed)) == nil else { return again }
        return again + .label(" · ") + .key(state.keys.label(for: .run(.newSeed)), "new seed")
    }
}
