import Drawing
import Engine

/// The outcome of a judged run, below the header in every view: in one line, or for a projector in
/// large letters. Each `Outcome` has a `word` and a `reason`. For a run that has failed the
/// challenge named "3d", the word is `3d NOT PASSED`:
///
/// ```
///  challenge  3d NOT PASSED  77.6 msgs/op, limit 30
///  └heading┘  └── word ───┘  └───── reason ─────┘
/// ```
struct OutcomeBar {
    let outcomes: [Outcome]
    /// The label before the outcomes, if there is room; empty for none.
    var heading = ""
    /// A key that is useful after this outcome; omitted if there is no room.
    var hint: StyledText?

    /// The rows of the large letters, and a row for the reasons below them.
    private static let largeRows = LargeText.rows + 1
    private static let minScreenRows = 10

    /// Returns the rows that the bar takes; 0 if the run has no outcome, or the screen is too low.
    static func rows(for state: DashboardState) -> Int {
        guard state.getsVerdict, state.rows >= minScreenRows else { return 0 }
        return LargeText.isOn(in: state) ? largeRows : 1
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !outcomes.isEmpty, area.rows > 0 else { return }
        if area.rows >= Self.largeRows {
            drawLarge(on: &canvas, in: area)
        } else {
            // The line has a margin of one column on each side.
            let width = area.columns - 2
            let text = withHint(fittingLine(within: width), within: width)
            canvas.writeLine(text, in: area.inset(columns: 1))
        }
    }

    private func drawLarge(on canvas: inout Canvas, in area: Rect) {
        let width = area.columns / outcomes.count
        for (index, outcome) in outcomes.enumerated() {
            let part = area.droppingColumns(index * width).leftColumns(width).inset(columns: 1)
            LargeText(outcome.word).draw(
                on: &canvas, in: part, style: outcome.status.largeLetterStyle)
            let reason = StyledText.metric(outcome.reason)
            let isLast = index == outcomes.count - 1
            let line = isLast ? withHint(reason, within: part.columns) : reason
            canvas.writeLine(line, in: part.line(LargeText.rows))
        }
    }

    /// Returns the outcomes in one line, in the first form that fits into `columns`, or else in the
    /// shortest. The padding is a space on each side of a word, inside its coloured background.
    private func fittingLine(within columns: Int) -> StyledText {
        let padded = line(reasonCount: outcomes.count, padding: " ")
        let unpadded = line(reasonCount: outcomes.count, padding: "")

        var forms: [StyledText] = []
        if !heading.isEmpty {
            forms += [padded, unpadded].map { StyledText.joining([.label(heading), $0], by: " ") }
        }
        forms.append(padded)

        // Several outcomes then give up their padding, and their reasons from the last on.
        if outcomes.count > 1 {
            forms.append(unpadded)
            forms += (0..<outcomes.count).reversed().map { line(reasonCount: $0, padding: "") }
        }
        return forms.first { $0.columns <= columns } ?? forms.last ?? padded
    }

    private func line(reasonCount: Int, padding: String) -> StyledText {
        let parts = outcomes.enumerated().map { index, outcome -> StyledText in
            let word = StyledText(padding + outcome.word + padding, outcome.status.badgeStyle)
            return .joining([word, .label(index < reasonCount ? outcome.reason : "")], by: " ")
        }
        return .joining(parts, by: "  " + padding)
    }

    private func withHint(_ line: StyledText, within columns: Int) -> StyledText {
        guard let hint else { return line }
        let longer = StyledText.joining([line, hint], by: "   ")
        return longer.columns <= columns ? longer : line
    }
}

extension LimitStatus {
    fileprivate var largeLetterStyle: Style {
        switch self {
        case .unmeasured: .openLetters
        case .kept: .passedLetters
        case .broken: .failedLetters
        }
    }

    /// The style of a *badge*: a word on a coloured background.
    fileprivate var badgeStyle: Style {
        switch self {
        case .unmeasured: .openBadge
        case .kept: .passedBadge
        case .broken: .failedBadge
        }
    }
}

/// Styles that are borrowed from other parts of the screen for their colours alone: neutral while
/// the outcome is open, then usually green for passed and red for failed.
extension Style {
    fileprivate static let openBadge = Style.selected
    fileprivate static let passedBadge = Style.holder
    fileprivate static let failedBadge = Style.outdated

    fileprivate static let openLetters = Style.metric
    fileprivate static let passedLetters = Style.informed
    // Not `.fail`, which is underlined on a screen without colours: a large letter has several
    // rows, so the underlines would run through it.
    fileprivate static let failedLetters = Style.cut
}
