import Drawing
import Engine

/// The outcome of a judged run, below the header in every view: in one line, or for a projector in
/// large letters. Each `Outcome` has a word, such as `3d NOT PASSED`, and a reason.
///
/// ```
///  challenge  3d NOT PASSED  77.6 msgs/op, limit 30
/// ```
struct OutcomeBar {
    let outcomes: [Outcome]
    /// The word before the outcomes, if there is room; empty for none.
    var heading = ""
    /// A key that is useful after this outcome; omitted if there is no room.
    var hint: StyledText?

    private static let largeRows = LargeText.rows + 1

    /// Returns the rows that the bar takes; 0 if the run has no outcome.
    static func rows(for state: DashboardState) -> Int {
        guard state.hasOutcome, state.rows >= 10 else { return 0 }
        return LargeText.isOn(in: state) ? largeRows : 1
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !outcomes.isEmpty, area.rows > 0 else { return }
        guard area.rows >= Self.largeRows else {
            let line = withHint(line(within: area.columns - 2), within: area.columns - 2)
            return canvas.writeLine(line, in: area.inset(columns: 1))
        }
        drawLarge(on: &canvas, in: area)
    }

    /// Draws the outcomes side by side in large letters, each above its reason.
    private func drawLarge(on canvas: inout Canvas, in area: Rect) {
        let width = area.columns / outcomes.count
        for (index, outcome) in outcomes.enumerated() {
            let part = area.droppingColumns(index * width).leftmost(width).inset(columns: 1)
            LargeText(outcome.word).draw(
                on: &canvas, in: part, style: outcome.status.letters)
            let reason = StyledText.metric(outcome.reason)
            let line = index == outcomes.count - 1 ? withHint(reason, within: part.columns) : reason
            canvas.writeLine(line, in: part.line(LargeText.rows))
        }
    }

    /// Returns the outcomes in one line, in the first of these forms that fits:
    ///
    /// 1. With the heading, and with or without padding around the words.
    /// 2. Without the heading, with padding. A single outcome is never shortened further.
    /// 3. Without padding, and with ever fewer reasons, which are dropped from the last to the
    ///    first.
    private func line(within columns: Int) -> StyledText {
        let padded = line(reasonCount: outcomes.count, padding: " ")
        if !heading.isEmpty {
            let unpadded = line(reasonCount: outcomes.count, padding: "")
            let headed = [padded, unpadded].map {
                StyledText.joining([.label(heading), $0], by: " ")
            }
            if let line = headed.first(where: { $0.columns <= columns }) { return line }
        }

        if outcomes.count <= 1 || padded.columns <= columns { return padded }

        let shorter = (0...outcomes.count).reversed().map { line(reasonCount: $0, padding: "") }
        return shorter.first { $0.columns <= columns } ?? shorter[outcomes.count]
    }

    /// Returns the words of all outcomes, and the reasons of the first `reasonCount`.
    private func line(reasonCount: Int, padding: String) -> StyledText {
        let parts = outcomes.enumerated().map { index, outcome -> StyledText in
            let word = StyledText(padding + outcome.word + padding, outcome.status.badge)
            return .joining([word, .label(index < reasonCount ? outcome.reason : "")], by: " ")
        }
        return .joining(parts, by: "  " + padding)
    }

    /// Returns `line` with the hint after it if both fit into `columns`.
    private func withHint(_ line: StyledText, within columns: Int) -> StyledText {
        guard let hint else { return line }
        let longer = StyledText.joining([line, hint], by: "   ")
        return longer.columns <= columns ? longer : line
    }
}

extension LimitStatus {
    /// The style of large letters; underlines would run through them.
    fileprivate var letters: Style {
        switch self {
        case .unmeasured: .metric
        case .kept: .informed
        case .broken: .cut
        }
    }

    /// The style of a word on a coloured background.
    fileprivate var badge: Style {
        switch self {
        case .unmeasured: .selected
        case .kept: .holder
        case .broken: .outdated
        }
    }
}
