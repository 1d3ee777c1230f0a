import Drawing
import Engine
import Text

/// The mistakes of real nodes while they run, and then the verdict on them.
///
/// A *counterexample* is a set of client operations whose results break the required consistency.
///
/// ```
///  VALID  every value that was acknowledged is there in the end.
///  n3 answered too late. Clients wait 5 s for a reply.
///  R runs the program again.
/// ```
struct VerdictPane: Pane {
    let nodes: RealNodes
    var keys = KeyMap.standard

    var title: String {
        let subject =
            if nodes.verdict != nil {
                "verdict"
            } else if nodes.counterexample != nil {
                "what went wrong"
            } else {
                "mistakes"
            }

        let count = nodes.mistakes.count
        guard count > 1, nodes.counterexample == nil else { return subject }
        return "\(subject) ── one of \(count) mistakes"
    }

    func summary(within columns: Int) -> StyledText {
        .label((nodes.advice ?? placeholder).abridged(to: columns))
    }

    /// The lines of the pane, by their purpose, from top to bottom.
    private struct Report {
        var finding: [StyledText] = []
        var evidence: [StyledText] = []
        var advice: [StyledText] = []
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let report = report(in: area)
        let hint = rerunHint.map { [$0] } ?? []

        // Hand out the rows that the hint leaves: first to the advice, which must leave one row for
        // the finding, then to the finding, and the rest to the evidence.
        let room = max(0, area.rows - hint.count)
        let advice = report.advice.abridged(toRows: room - 1)
        let finding = report.finding.abridged(toRows: room - advice.count)
        let evidence = report.evidence.abridged(toRows: room - finding.count - advice.count)
        canvas.write(Array([finding, evidence, advice, hint].joined()), in: area)
    }

    /// Returns all that there is to say, wrapped to the width of `area`.
    private func report(in area: Rect) -> Report {
        var report = Report()
        if let verdict = nodes.verdict {
            report.finding = wrapped(
                verdict.reason, afterWord: verdict.word, styled: verdict.status.style, in: area)
        }
        if let whyLogIsIncomplete = nodes.flaw {
            report.evidence += wrapped(whyLogIsIncomplete, .warning, in: area)
        }

        if let counterexample = nodes.counterexample {
            // Once there is a verdict, its reason takes the place of the summary.
            if nodes.verdict == nil {
                report.finding += wrapped(counterexample.summary, .fail, in: area)
            }
            report.evidence += counterexample.lines.flatMap { wrapped($0, .metric, in: area) }
            report.advice += wrapped(counterexample.advice, in: area)
        }

        // Only the first mistake is shown, because later mistakes may be its consequences. They
        // appear in the details of their nodes.
        if let mistake = nodes.mistakes.first {
            if !isNamedByVerdict(mistake.brief) {
                report.finding += mistake.brief.wrapped(to: area.columns, style: .fail)
            }
            if !mistake.evidenceLine.isEmpty {
                report.evidence.append(.metric(mistake.evidenceLine.shortened(to: area.columns)))
            }
            report.advice += wrapped(mistake.adviceLine, in: area)
        } else if nodes.verdict == nil && nodes.counterexample == nil {
            report.finding.append(.faint(placeholder))
        }
        return report
    }

    /// Returns true if the reason for the verdict already contains `sentence`, apart from its full
    /// stop and its capitals, so that the pane need not repeat it.
    private func isNamedByVerdict(_ sentence: String) -> Bool {
        let reason = nodes.verdict?.reason.lowercased() ?? ""
        return reason.contains(sentence.dropLast().lowercased())
    }

    private var placeholder: String {
        nodes.isStarting ? "The nodes are getting ready." : "No mistakes so far."
    }

    /// The hint on running the program again; nil while it runs, and for recordings.
    private var rerunHint: StyledText? {
        guard nodes.verdict != nil, !nodes.isRecording else { return nil }
        let changeNote = nodes.changedProgram.map { "\($0) has changed: " } ?? ""
        let program = changeNote.isEmpty ? "the program" : "it"
        let key = StyledText(keys.label(for: .run(.again)), .key)
        return .label(changeNote) + key + .label(" runs \(program) again.")
    }

    private func wrapped(_ text: String, _ style: Style = .label, in area: Rect) -> [StyledText] {
        text.wrapped(to: area.columns, style: style)
    }

    /// Returns a `word` such as `VALID` in `style`, followed by `text` as a label, in lines of the
    /// width of `area`.
    private func wrapped(
        _ text: String, afterWord word: String, styled style: Style, in area: Rect
    ) -> [StyledText] {
        // Wrap everything as a label, and then restyle the word at the start of the first line.
        var lines = wrapped(word + " " + text, in: area)
        if let first = lines.first {
            lines[0] = StyledText(word, style) + .label(String(first.text.dropFirst(word.count)))
            lines[0].isContinued = first.isContinued
        }
        return lines
    }
}
