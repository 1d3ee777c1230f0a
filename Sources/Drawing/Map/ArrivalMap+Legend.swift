import Engine

/// The line below the map that explains how the nodes show their arrival times. A node shows its
/// time as a colour or, if the terminal has too few colours, as a digit or a note such as `+4`:
///
/// ```
/// colours   reached after 0 ██████ 800 ms   late: 4.8 s ████ over 5.5 s
/// digits    latency digits: 3 = 300 ms, 4-5 more   late: 6 = 4.8 s, 9 = over 5.5 s
/// notes     +4: reached after about 400 ms  ++ late
/// ```
///
/// Arrivals on time have six blue colours, or the digits 0 to 5. Arrivals that a fault has made
/// late have four orange colours, or the digits 6 to 9.
///
/// Each legend comes in several versions, longest first, and the caller takes one that fits.
extension ArrivalMap {
    /// The versions of a legend, each list longest first.
    struct ScaleVersions {
        static var none: ScaleVersions { ScaleVersions(withHeading: [], withoutHeading: []) }

        var withHeading: [StyledText]
        /// The versions for a narrow pane, which lack a heading such as `reached after`.
        var withoutHeading: [StyledText]

        var all: [StyledText] { withHeading + withoutHeading }

        /// The width of the last version; nil if there are no versions.
        var leastColumns: Int? { (withoutHeading.last ?? withHeading.last)?.columns }

        /// Returns the first version that fits into `columns`; empty if none does.
        func longest(within columns: Int) -> StyledText {
            all.first { $0.columns <= columns } ?? .empty
        }
    }

    /// Returns the longest version of the legend that fits into `columns`; empty if none does.
    package func legend(within columns: Int, _ display: ArrivalDisplay) -> StyledText {
        legends(display).longest(within: columns)
    }

    /// Returns the versions of the legend for nodes that show their time as a colour or a digit.
    func legends(_ display: ArrivalDisplay) -> ScaleVersions {
        guard showsTimesInLegend else { return orderLegends(display) }
        return display == .colors ? colorLegends : digitLegends(display)
    }

    // MARK: Colours

    private var colorLegends: ScaleVersions {
        let wide = [onTimePart("reached after ", width: 2), latePart(width: 2)]
        let headed: [[StyledText]] = [
            wide + [antiEntropySign],
            wide,
            [onTimePart("reached after "), latePart()],
            [onTimePart("latency "), latePart()],
        ]

        // The shortest version has room for only one part, and the late one matters more.
        let onTime = onTimePart("")
        let late = hasLateArrivals ? Self.latePartWithoutTimes : .empty
        let shortest = hasLateArrivals ? late : onTime
        return ScaleVersions(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([onTime, late]), shortest])
    }

    /// The versions of the colour legend for a value that a cut (a partition) has held up. They say
    /// that orange means late, but give no times for it.
    var legendsAfterCut: ScaleVersions {
        let late = Self.latePartWithoutTimes
        return ScaleVersions(
            withHeading: ["reached after ", "latency "].map { .joining([onTimePart($0), late]) },
            withoutHeading: [.joining([onTimePart(""), late]), late])
    }

    /// Returns `reached after 0 ██████ 2.6 s`, with `width` cells for each colour.
    private func onTimePart(_ heading: String, width: Int = 1) -> StyledText {
        let blue = Self.bar(of: Style.heard.prefix(Self.onTimeColorCount), width: width)
        // In a large tree, the colours count hops instead of time.
        if let hopCounts { return Self.hopRange(of: hopCounts, around: blue) }
        return .faint("\(heading)0 ") + blue + .faint(" \(onTimeSpan.briefText)")
    }

    /// Returns `hop 1-3 ██████ 8+`, given the bar of `blue` colours.
    private static func hopRange(of hops: HopCounts, around blue: StyledText) -> StyledText {
        // The first colour includes all earlier hops. A `+` says that the last includes later hops.
        let colored = hops.coloredHops
        let first = colored.lowerBound > 1 ? "1-\(colored.lowerBound)" : "1"
        let more = hops.lastHopReached > colored.upperBound ? "+" : ""
        return .faint("hop \(first) ") + blue + .faint(" \(colored.upperBound)\(more)")
    }

    /// Returns `late: 4.8 s ████ over 7.0 s`, with `width` cells for each colour; empty if no
    /// arrival was late.
    private func latePart(width: Int = 1) -> StyledText {
        guard let lateTimes else { return .empty }
        let orange = Self.bar(of: Style.heard.dropFirst(Self.onTimeColorCount), width: width)
        return .faint("late: \(lateTimes.lowerBound.briefText) ") + orange
            + .faint(" over \(lateTimes.upperBound.briefText)")
    }

    /// The text `████ late`.
    private static var latePartWithoutTimes: StyledText {
        bar(of: Style.heard.dropFirst(onTimeColorCount)) + .faint(" late")
    }

    // MARK: Digits

    private func digitLegends(_ display: ArrivalDisplay) -> ScaleVersions {
        // Both stay empty if no arrival was late.
        var briefLate = StyledText.empty  // 6 = 4.8 s
        var late = StyledText.empty  // late: 6 = 4.8 s, 9 = over 7.0 s
        if let lateTimes {
            let lastDigit = Self.onTimeColorCount + Self.lateColorCount - 1
            let last = Self.digitEntry(lastDigit, "over \(lateTimes.upperBound.briefText)", display)
            briefLate = Self.digitEntry(
                Self.onTimeColorCount, lateTimes.lowerBound.briefText, display)
            late = .faint("late: ") + briefLate + .faint(", ") + last
        }

        let longest = [onTimeDigits("latency digits: ", display), late]
        let headed: [[StyledText]] = [
            longest + [antiEntropySign],
            longest,
            [onTimeDigits("arrival digit ", display), late],
            [onTimeDigits("digit ", display), late],
        ]
        let shortest = onTimeDigits("", display)
        return ScaleVersions(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([shortest, briefLate]), shortest])
    }

    /// Returns `latency digits: 3 = 1.0 s, 4-5 more`, where "4-5 more" says that the digits 4 and
    /// 5 mean more time than that. In a large tree, returns `digit: hop`, whatever the heading.
    private func onTimeDigits(_ heading: String, _ display: ArrivalDisplay) -> StyledText {
        if let hopCounts {
            // From hop 10 on, letters take the place of digits.
            let lastHop = max(hopCounts.coloredHops.upperBound, hopCounts.lastHopReached)
            return .faint(lastHop < 10 ? "digit: hop" : "digit: hop (A = 10)")
        }

        // The range of digit 3 is centred on three times `timeNoteUnit`. The ranges of 4 and 5 are
        // wider.
        return .faint(heading)
            + Self.digitEntry(3, "\((timeNoteUnit * 3).briefText), 4-5 more", display)
    }

    /// Returns the digit for `colorIndex`, as the map draws it, and its meaning: `6 = 4.8 s`.
    private static func digitEntry(_ colorIndex: Int, _ meaning: String, _ display: ArrivalDisplay)
        -> StyledText
    {
        let cell = Self.cell(colorIndex: colorIndex, display)
        return .sign(cell.glyph, cell.style) + .faint(" = \(meaning)")
    }

    // MARK: Other legends

    /// Returns the versions of the legend for nodes that show their time as a note, such as `+4`.
    func timeNoteLegends(_ display: ArrivalDisplay) -> ScaleVersions {
        guard showsTimesInLegend else { return orderLegends(display) }

        // A note counts in `timeNoteUnit`s, and `+4` serves as the example.
        let time = (timeNoteUnit * 4).briefText
        let shortest = StyledText.faint("+4 = \(time)")
        let headed: [StyledText] = [
            .faint("+4: reached after about \(time)"), .faint("+4: after \(time)"),
        ]

        // Without colours, a late node has the note `++`. With few colours, it is orange instead.
        let lateSign: StyledText =
            display == .digits
            ? .faint("++")
            : .sign(" ", Self.backgroundStyle(colorIndex: Self.onTimeColorCount, display))
        let late = hasLateArrivals ? lateSign + .faint(" late") : .empty
        return ScaleVersions(
            withHeading: headed.map { .joining([$0, late]) },
            withoutHeading: [.joining([shortest, late]), shortest])
    }

    /// Returns versions of the legend that name no times: `reached first ██████ later`.
    private func orderLegends(_ display: ArrivalDisplay) -> ScaleVersions {
        let steps =
            display == .colors
            ? Self.bar(of: Style.heard.prefix(Self.onTimeColorCount)) : .faint("0 1 2")
        func version(_ start: String) -> StyledText { .faint(start) + steps + .faint(" later") }
        return ScaleVersions(
            withHeading: [version("reached first ")],
            withoutHeading: [version("first "), version("")])
    }

    // MARK: Shared parts

    /// The text `◆ anti-entropy`, which explains the sign of nodes that got the value by a repair.
    /// Empty if there are none, or if the repair has a name: `ClusterPane` then explains it.
    private var antiEntropySign: StyledText {
        guard !repairedNodes.isEmpty, repairName == nil else { return .empty }
        return StyledText("◆", .repair) + .faint(" anti-entropy")
    }

    /// Returns `width` blank cells in each of the styles.
    private static func bar(of styles: ArraySlice<Style>, width: Int = 1) -> StyledText {
        styles.map { StyledText.sign(" ", $0, count: width) }.reduce(.empty, +)
    }

    /// The number of orange colours. `lateColorBoundsInParts` are the boundaries between them.
    private static var lateColorCount: Int { lateColorBoundsInParts.count + 1 }

    private var hasLateArrivals: Bool { firstLateTime != nil }

    /// The times at which the first and the last orange colour begin; nil if no arrival was late.
    private var lateTimes: ClosedRange<TimeSpan>? {
        guard let start = firstLateTime, let lastBound = Self.lateColorBoundsInParts.last else {
            return nil
        }
        // A bound is a fraction of `onTimeSpan`, counted from the first late arrival.
        let offset = TimeSpan.microseconds(onTimeSpan.microseconds * lastBound / Self.partsPerSpan)
        return start...(start + offset)
    }
}

extension HopCounts {
    /// The last hop in which the value has reached a node on time.
    fileprivate var lastHopReached: Int { newNodeCounts.count }
}
