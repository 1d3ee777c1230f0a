import Engine

/// The line below the map that explains how the nodes show the times at which a value arrived:
///
/// ```
/// reached after 0 ██████ 800 ms   late: 4.8 s ████ over 5.5 s
///                 blue                        orange
/// ```
extension ArrivalMap {
    struct Wordings {
        static var none: Wordings { Wordings(withHeading: [], withoutHeading: []) }

        var withHeading: [StyledText]
        /// The wordings for a narrow pane, which lack a heading such as `reached after`.
        var withoutHeading: [StyledText]

        var all: [StyledText] { withHeading + withoutHeading }

        /// The width of the last wording; nil if there are no wordings.
        var leastColumns: Int? { (withoutHeading.last ?? withHeading.last)?.columns }

        func longest(within columns: Int) -> StyledText {
            all.first { $0.columns <= columns } ?? .empty
        }
    }

    /// Returns the longest wording of the legend that fits into `columns`; empty if none does.
    package func legend(within columns: Int, _ display: ArrivalDisplay) -> StyledText {
        wordings(display).longest(within: columns)
    }

    func wordings(_ display: ArrivalDisplay) -> Wordings {
        guard showsTimesInLegend else { return wordingsWithoutTimes(display) }
        return display == .colors ? colorWordings : digitWordings(display)
    }

    // MARK: Colours

    private var colorWordings: Wordings {
        // The longest wordings have two cells for each colour.
        let wide = [onTimePart("reached after ", width: 2), latePart(width: 2)]
        let headed: [[StyledText]] = [
            wide + [antiEntropySign],
            wide,
            [onTimePart("reached after "), latePart()],
            [onTimePart("latency "), latePart()],
        ]

        // The shortest wording has room for only one part, and the late one matters more.
        let onTime = onTimePart("")
        let late = scale.hasLateArrivals ? Self.latePartWithoutTimes : .empty
        let shortest = scale.hasLateArrivals ? late : onTime
        return Wordings(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([onTime, late]), shortest])
    }

    /// The wordings in colour for a value that a cut has held up. They say that orange means late,
    /// but give no times for it.
    var wordingsAfterCut: Wordings {
        let late = Self.latePartWithoutTimes
        return Wordings(
            withHeading: ["reached after ", "latency "].map { .joining([onTimePart($0), late]) },
            withoutHeading: [.joining([onTimePart(""), late]), late])
    }

    /// Returns `reached after 0 ██████ 2.6 s`, with `width` cells for each colour.
    private func onTimePart(_ heading: String, width: Int = 1) -> StyledText {
        .faint("\(heading)0 ") + blueBar(width: width)
            + .faint(" \(scale.onTimeSpan.briefText)")
    }

    /// Returns `late, after 4.8 s ████ 7.0 s+`, with `width` cells for each colour; empty if no
    /// arrival was late.
    private func latePart(width: Int = 1) -> StyledText {
        guard let starts = scale.orangeStarts else { return .empty }
        let orange = Self.orangeBar(width: width)
        return .faint("late, after \(starts.first.briefText) ") + orange
            + .faint(" \(starts.last.briefText)+")
    }

    /// The text `████ late`.
    private static var latePartWithoutTimes: StyledText { orangeBar() + .faint(" late") }

    // MARK: Parts of all legends

    /// Returns wordings that name no times: `reached first ██████ later`. They are for a viewer who
    /// is asked to predict a result, which the times could give away.
    private func wordingsWithoutTimes(_ display: ArrivalDisplay) -> Wordings {
        let samples: StyledText = display == .colors ? blueBar() : .faint("0 1 2")
        func wording(_ start: String) -> StyledText { .faint(start) + samples + .faint(" later") }
        return Wordings(
            withHeading: [wording("reached first ")],
            withoutHeading: [wording("first "), wording("")])
    }

    /// The text `◆ anti-entropy`, which explains the sign of nodes that got the value by a repair.
    /// Empty if there are none, or if the repair has a name: `SymbolWordings` then explains it.
    private var antiEntropySign: StyledText {
        guard !repairedNodes.isEmpty, repairName == nil else { return .empty }
        return StyledText("◆", .repair) + .faint(" anti-entropy")
    }

    // MARK: Bars of colours

    private func blueBar(width: Int = 1) -> StyledText {
        let styles = (0..<ArrivalScale.blueCount).map { Style.heard[max(firstColorInLegend, $0)] }
        return Self.bar(of: styles[...], width: width)
    }

    private static func orangeBar(width: Int = 1) -> StyledText {
        bar(of: Style.heard.dropFirst(ArrivalScale.blueCount), width: width)
    }

    private static func bar(of styles: ArraySlice<Style>, width: Int) -> StyledText {
        styles.map { StyledText.sign(" ", $0, count: width) }.reduce(.empty, +)
    }

    // MARK: Digits

    // On a terminal with few colours or none, a node of a single cell shows its time as a digit,
    // and a larger node has a note beside it:
    //
    //     digits   latency digits: 3 = 300 ms, 4-5 more   late: 6 = 4.8 s, 9 = over 5.5 s
    //     notes    +4: reached after about 400 ms  ++ late
    //
    // A digit is the index of the colour that the node would have. Notes, and the digits up to 3,
    // count steps of the scale's `timePerStep`, here 100 ms.

    /// The last digit that counts steps. The digits 4 and 5 stand for wider ranges of time.
    private static let lastEvenlySpacedDigit = 3

    private func digitWordings(_ display: ArrivalDisplay) -> Wordings {
        // Both stay empty if no arrival was late.
        var briefLate = StyledText.empty  // 6 = 4.8 s
        var late = StyledText.empty  // late: 6 = 4.8 s, 9 = over 5.5 s
        if let starts = scale.orangeStarts {
            let first = Self.entry(ArrivalScale.firstOrangeIndex, starts.first.briefText, display)
            let last = Self.entry(
                ArrivalScale.lastOrangeIndex, "over \(starts.last.briefText)", display)
            briefLate = first
            late = .faint("late: ") + first + .faint(", ") + last
        }

        let longest = [onTimeDigits("latency digits: ", display), late]
        let headed: [[StyledText]] = [
            longest + [antiEntropySign],
            longest,
            [onTimeDigits("arrival digit ", display), late],
            [onTimeDigits("digit ", display), late],
        ]
        let shortest = onTimeDigits("", display)
        return Wordings(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([shortest, briefLate]), shortest])
    }

    /// Returns the heading followed by `3 = 300 ms, 4-5 more`.
    private func onTimeDigits(_ heading: String, _ display: ArrivalDisplay) -> StyledText {
        let digit = Self.lastEvenlySpacedDigit
        let time = scale.timePerStep * Int64(digit)
        return .faint(heading) + Self.entry(digit, "\(time.briefText), 4-5 more", display)
    }

    /// Returns `digit`, as the map draws it, and its meaning: `6 = 4.8 s`.
    private static func entry(_ digit: Int, _ meaning: String, _ display: ArrivalDisplay)
        -> StyledText
    {
        let cell = Self.cell(colorIndex: digit, display)
        return .sign(cell.glyph, cell.style) + .faint(" = \(meaning)")
    }

    // MARK: Notes

    /// Returns the wordings for nodes that show their time as a note, such as `+4`.
    func timeNoteWordings(_ display: ArrivalDisplay) -> Wordings {
        guard showsTimesInLegend else { return wordingsWithoutTimes(display) }

        let time = (scale.timePerStep * 4).briefText
        let shortest = StyledText.faint("+4 = \(time)")
        let headed: [StyledText] = [
            .faint("+4: reached after about \(time)"), .faint("+4: after \(time)"),
        ]

        let late = scale.hasLateArrivals ? Self.lateSign(display) + .faint(" late") : .empty
        return Wordings(
            withHeading: headed.map { .joining([$0, late]) },
            withoutHeading: [.joining([shortest, late]), shortest])
    }

    /// Returns the sign of a late node: an orange cell or, without any colours, the note `++`.
    private static func lateSign(_ display: ArrivalDisplay) -> StyledText {
        let hasColors = display != .digits
        guard hasColors else { return .faint("++") }
        return .sign(" ", backgroundStyle(colorIndex: ArrivalScale.firstOrangeIndex, display))
    }
}
