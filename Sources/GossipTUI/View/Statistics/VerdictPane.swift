import Drawing
import Engine
import Text

/// The mistakes of real nodes while they run, and then the verdict on them.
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
        let count = nodes.mistakes.count
        return
            (nodes.verdict != nil
            ? "verdict" : nodes.counterexample == nil ? "mistakes" : "what went wrong")
            + (count > 1 && nodes.counterexample == nil ? " ── one of \(count) mistakes" : "")
    }

    func summary(within columns: Int) -> StyledText {
        .label((nodes.advice ?? placeholder).abridged(to: columns))
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var (finding, evidence, advice) = ([StyledText](), [StyledText](), [StyledText]())
        if let verdict = nodes.verdict {
            finding = wrapped(verdict.reason, after: verdict.word, verdict.status.style, in: area)
        }
        if let flaw = nodes.flaw { evidence += wrapped(flaw, .warning, in: area) }
        if let counterexample = nodes.counterexample {
            // The summary is the reason for the verdict.
            if nodes.verdict == nil { finding += wrapped(counterexample.summary, .fail, in: area) }
            evidence += counterexample.lines.flatMap { wrapped($0, .metric, in: area) }
            advice += wrapped(counterexample.advice, in: area)
        }
        // Later mistakes may be mere consequences. They appear in the tabs of their nodes.
        if let mistake = nodes.mistakes.first {
            let reason = nodes.verdict?.reason.lowercased() ?? ""
            if !reason.contains(mistake.brief.dropLast().lowercased()) {
                finding += mistake.brief.wrapped(to: area.columns, style: .fail)
            }
            if !mistake.evidenceLine.isEmpty {
                evidence.append(.metric(mistake.evidenceLine.shortened(to: area.columns)))
            }
            advice += wrapped(mistake.adviceLine, in: area)
        } else if nodes.verdict == nil && nodes.counterexample == nil {
            finding.append(.faint(placeholder))
        }
        let last = [remark].compactMap(\.self)
        // If space is tight, the evidence is dropped first and the advice last.
        let room = max(0, area.rows - last.count)
        advice = advice.abridged(toRows: room - 1)
        finding = finding.abridged(toRows: room - advice.count)
        evidence = evidence.abridged(toRows: room - finding.count - advice.count)
        canvas.write(finding + evidence + advice + last, in: area)
    }

    private var placeholder: String {
        nodes.isStarting ? "The nodes are getting ready." : "No mistakes so far."
    }

    /// The hint on running the program again; nil while it runs, and for recordings.
    private var remark: StyledText? {
        guard nodes.verdict != nil, !nodes.isRecording else { return nil }
        let start = nodes.changedProgram.map { "\($0) has changed: " } ?? ""
        return .label(start) + StyledText(keys.label(for: .run(.again)), .key)
            + .label(" runs \(start.isEmpty ? "the program" : "it") again.")
    }

    private func wrapped(
        _ text: String, after word: String = "", _ style: Style = .label, in area: Rect
    ) -> [StyledText] {
        var lines = (word + " " + text).wrapped(
            to: area.columns, style: word.isEmpty ? style : .label)
        if !word.isEmpty, let first = lines.first {
            lines[0] = StyledText(word, style) + .label(String(first.text.dropFirst(word.count)))
            lines[0].isContinued = first.isContinued
        }
        return lines
    }
}
