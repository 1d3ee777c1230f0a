package import Engine
import Formats

/// A chapter of a lesson: a run with a text, and optionally a question or a puzzle.
///
/// A chapter simulates one cluster, or several side by side. Each cluster is a `Scene`: a scenario
/// with timed commands, its `Cue`s, such as `broadcast n0@0.3`. Playback shows the `introduction`
/// from `start`, stops at the `question`, and continues to `end`, where the `explanation` appears.
package struct Chapter: Hashable, Sendable {
    package struct Cue: Hashable, Sendable {
        /// Time since the start of the run.
        package let time: TimeSpan
        package let command: ClusterCommand

        package init(time: TimeSpan, command: ClusterCommand) {
            self.time = time
            self.command = command
        }

        package var instant: Instant { .zero + time }
    }

    /// One cluster of a chapter.
    package struct Scene: Hashable, Sendable {
        /// The heading when scenes are side by side: `every 100 ms`.
        package var name: String
        package var scenario: Scenario
        /// Commands during the run, in order of time.
        package var cues: [Cue]

        package init(name: String, scenario: Scenario, cues: [Cue] = []) {
            self.name = name
            self.scenario = scenario
            self.cues = cues
        }
    }

    /// A note on the first command that asks for a load while the clients of its scene are off; nil
    /// if there is none.
    package var idleClientsNote: String? {
        let notes = scenes.compactMap { scene in
            scene.scenario.idleClientsNote(on: scene.cues.map { ($0.instant, $0.command) })
        }
        return notes.first
    }

    /// The picture above the text.
    package enum View: String, CaseIterable, Sendable {
        case map, spread, messages, nodes, statistics, log
        /// The map with one pane beside it.
        case values, latency, membership
        /// The spread (broadcast tree), beside the parts of each hop to the last node.
        case path
        /// The share of the nodes that have the value, over time.
        case curves
        /// Like `curves` until the question is answered. Then the curves show the nodes that still
        /// lack the value, on a logarithmic axis.
        case missing

        package var hasSpread: Bool { self == .spread || self == .path }
        package var hasCurves: Bool { self == .curves || self == .missing }
    }

    /// A multiple-choice question, at which the clock stops.
    ///
    /// The question replaces the introduction on the screen, below the same picture. Its text
    /// should therefore repeat the situation, and leave the mechanism to the explanation.
    package struct Question: Hashable, Sendable {
        /// One of the answers: ``- [x] after 600 ms `max = 600ms` ``.
        package struct Choice: Hashable, Sendable {
            package let text: Prose
            /// The conditions under which the choice is right; a wrong choice may have none.
            let conditions: [Condition]
        }

        package let text: Prose
        package let choices: [Choice]
        /// The index of the choice that the author marked as right; nil in a `Handout`.
        package let correctChoiceIndex: Int?
        /// The time at which the clock stops.
        package let instant: Instant

        /// The metrics that decide between the choices.
        package var metrics: [Metric] { choices.flatMap(\.conditions).map(\.quantity.metric) }
    }

    /// The names that select the chapter on a command line, in lower case; the first is the main
    /// name.
    package let names: [String]
    package let title: String
    /// The number of the heading's line in the lesson's file.
    package let line: Int
    /// One scene, or up to four to compare.
    package internal(set) var scenes: [Scene]
    package internal(set) var view = View.map
    /// The node that is selected when the chapter opens; nil if the chapter names none.
    package internal(set) var selectedNode: NodeID?
    /// The playback speed as a multiple of real time; nil to suit the length of the run.
    package internal(set) var speed: Double?
    /// The time at which playback begins. The run before it is not shown, but counts in metrics.
    package internal(set) var start = Instant.zero
    /// The time at which the chapter ends, unless its runs end earlier.
    let end: Instant
    /// The author's claims about the run, which are verified when the lesson is checked.
    var checks: [Condition] = []
    /// The text at the start; in a puzzle, the task.
    package internal(set) var introduction = Prose()
    package internal(set) var question: Question?
    /// The text at the end; in a puzzle, once the best known score is reached.
    package internal(set) var explanation = Prose()
    /// Further reading, or a puzzle's hint.
    package internal(set) var furtherReadingOrHint = Prose()
    /// The rules, if the chapter is a puzzle.
    @Indirect package internal(set) var puzzle: Puzzle?

    package var name: String { names[0] }

    var texts: [Prose] {
        let sections = [introduction, explanation, furtherReadingOrHint]
        guard let question else { return sections }
        return sections + [question.text] + question.choices.map(\.text)
    }

    /// The width and the height of the text on a screen of 80x24.
    package static let textColumns = 76
    package static let textRows = 6
    /// The rows for a puzzle's texts, such as its task; the goal and the score take the others.
    package static let taskRows = 3
}

extension [Chapter.Cue] {
    /// Returns the cues in order of time; cues with equal times keep their order.
    func sortedByTime() -> [Chapter.Cue] {
        enumerated()
            .sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
            .map(\.element)
    }

    /// Returns these cues and `others` in order of time; at equal times, these come first.
    func merging(_ others: [Chapter.Cue]) -> [Chapter.Cue] { (self + others).sortedByTime() }
}
