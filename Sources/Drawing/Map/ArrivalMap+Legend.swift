import Engine

/// The line below the map that explains the colours, digits or marks of the arrival times.
///
/// Arrivals on time have six blue colours, with unequal ranges. They cover `onTimeSpan`: the expected
/// time to reach all nodes, doubled as often as these arrivals require. The last range ends a
/// sixteenth later, to include an arrival at exactly that time. With a `onTimeSpan` of 800 ms:
///
/// ```
/// colour   0      1        2         3         4         5
/// ms       0-50   50-150   150-250   250-350   350-550   550-850
/// ```
///
/// Arrivals that a fault has made late have four orange colours, 6 to 9. The parameter `form` says
/// how the terminal shows the times:
///
/// ```
/// .colors           by these ten colours
/// .digitsOnColors   by text, with just two colours: one for on time, and one for late
/// .digits           by text, without colours
/// ```
///
/// The text depends on the size of the node:
///
/// - A node of one cell shows the number of its colour as a *digit*.
/// - A larger node gets a *mark*, which gives its time in steps of `timeNoteUnit`, an eighth of
///   `onTimeSpan`. Above, that is 100 ms, so the mark `+4` means about 400 ms.
///
/// Each legend comes in several versions, longest first, and the caller takes one that fits. A
/// version has a part for the arrivals on time, and perhaps a part for the late ones.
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

    /// Returns the longest version of the legend that fits into `columns`; empty if none does. Here
    /// is one for colours, and one for digits:
    ///
    /// ```
    /// reached after 0 ██████ 2.6 s   late: 4.8 s ████ over 7.0 s   ◆ anti-entropy
    /// latency digits: 3 = 1.0 s, 4-5 more   late: 6 = 4.8 s, 9 = over 7.0 s
    /// ```
    package func legend(within columns: Int, _ form: ArrivalDisplay) -> StyledText {
        legends(form).longest(within: columns)
    }

    /// Returns the versions of the legend for nodes that show their time as a colour or a digit.
    func legends(_ form: ArrivalDisplay) -> ScaleVersions {
        guard showsTimesInLegend else { return orderLegends(form) }
        return form == .colors ? colorLegends : digitLegends(form)
    }

    // MARK: Colours

    private var colorLegends: ScaleVersions {
        let wide = [bluePart("reached after ", width: 2), orangePart(width: 2)]
        let headed: [[StyledText]] = [
            wide + [antiEntropySign],
            wide,
            [bluePart("reached after "), orangePart()],
            [bluePart("latency "), orangePart()],
        ]

        // The shortest version has room for only one part. If an arrival was late, it says
        // what orange means, which matters more than the times of the blue colours.
        let blue = bluePart("")
        let orange = hasLateArrivals ? Self.orangeWithoutTimes : .empty
        let shortest = hasLateArrivals ? orange : blue
        return ScaleVersions(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([blue, orange]), shortest])
    }

    /// The versions of the colour legend for a value that a cut (a partition) has held up. They say
    /// that orange means late, but give no times for it.
    var legendsAfterCut: ScaleVersions {
        let late = Self.orangeWithoutTimes
        return ScaleVersions(
            withHeading: ["reached after ", "latency "].map { .joining([bluePart($0), late]) },
            withoutHeading: [.joining([bluePart(""), late]), late])
    }

    /// Returns `reached after 0 ██████ 2.6 s`, with `width` cells for each colour.
    private func bluePart(_ heading: String, width: Int = 1) -> StyledText {
        let blue = Self.bar(of: Style.heard.prefix(Self.onTimeColorCount), width: width)
        // Only the map of a large tree has `hops`. Its colours count hops instead of time.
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
    private func orangePart(width: Int = 1) -> StyledText {
        guard let lateTimes else { return .empty }
        let orange = Self.bar(of: Style.heard.dropFirst(Self.onTimeColorCount), width: width)
        return .faint("late: \(lateTimes.lowerBound.briefText) ") + orange
            + .faint(" over \(lateTimes.upperBound.briefText)")
    }

    /// The text `████ late`.
    private static var orangeWithoutTimes: StyledText {
        bar(of: Style.heard.dropFirst(onTimeColorCount)) + .faint(" late")
    }

    // MARK: Digits

    /// Returns the legend for digits. With `.digitsOnColors`, the sample digits are on colours.
    private func digitLegends(_ form: ArrivalDisplay) -> ScaleVersions {
        // Both stay empty if no arrival was late.
        var briefLate = StyledText.empty  // 6 = 4.8 s
        var late = StyledText.empty  // late: 6 = 4.8 s, 9 = over 7.0 s
        if let lateTimes {
            let lastOrange = Self.onTimeColorCount + Self.orangeCount - 1
            let last = Self.digitEntry(lastOrange, "over \(lateTimes.upperBound.briefText)", form)
            briefLate = Self.digitEntry(Self.onTimeColorCount, lateTimes.lowerBound.briefText, form)
            late = .faint("late: ") + briefLate + .faint(", ") + last
        }

        let longest = [onTimeDigits("latency digits: ", form), late]
        let headed: [[StyledText]] = [
            longest + [antiEntropySign],
            longest,
            [onTimeDigits("arrival digit ", form), late],
            [onTimeDigits("digit ", form), late],
        ]
        let shortest = onTimeDigits("", form)
        return ScaleVersions(
            withHeading: headed.map { .joining($0, by: "   ") },
            withoutHeading: [.joining([shortest, briefLate]), shortest])
    }

    /// Returns `latency digits: 3 = 1.0 s, 4-5 more`, where "4-5 more" says that the digits 4 and
    /// 5 mean more time than that. In a large tree, returns `digit: hop`, whatever the heading.
    private func onTimeDigits(_ heading: String, _ form: ArrivalDisplay) -> StyledText {
        if let hopCounts {
            // From hop 10 on, letters take the place of digits.
            let lastHop = max(hopCounts.coloredHops.upperBound, hopCounts.lastHopReached)
            return .faint(lastHop < 10 ? "digit: hop" : "digit: hop (A = 10)")
        }

        // The range of colour 3 is centred on three times `timeNoteUnit`: in the table at the top,
        // 250-350 ms is centred on 300 ms. The wider ranges of 4 and 5 follow no such rule.
        return .faint(heading)
            + Self.digitEntry(3, "\((timeNoteUnit * 3).briefText), 4-5 more", form)
    }

    /// Returns the digit for `colorIndex`, as the map draws it, and its meaning: `6 = 4.8 s`.
    private static func digitEntry(_ colorIndex: Int, _ meaning: String, _ form: ArrivalDisplay)
        -> StyledText
    {
        let cell = Self.cell(colorIndex: colorIndex, form)
        return .sign(cell.glyph, cell.style) + .faint(" = \(meaning)")
    }

    // MARK: Other legends

    /// Returns the legend for marks: `+4` for a node that was reached after about four times
    /// `timeNoteUnit`, and a sign for late nodes.
    func timeNoteLegends(_ form: ArrivalDisplay) -> ScaleVersions {
        guard showsTimesInLegend else { return orderLegends(form) }

        // The mark `+4` serves as the example for all marks with a number.
        let time = (timeNoteUnit * 4).briefText
        let shortest = StyledText.faint("+4 = \(time)")
        let headed: [StyledText] = [
            .faint("+4: reached after about \(time)"), .faint("+4: after \(time)"),
        ]

        // With `.digits`, the map marks a late node with `++`. With `.digitsOnColors`, a late node
        // is orange and has no mark, so its sample is an orange cell.
        let lateSign: StyledText =
            form == .digits
            ? .faint("++")
            : .sign(" ", Self.backgroundStyle(colorIndex: Self.onTimeColorCount, form))
        let late = hasLateArrivals ? lateSign + .faint(" late") : .empty
        return ScaleVersions(
            withHeading: headed.map { .joining([$0, late]) },
            withoutHeading: [.joining([shortest, late]), shortest])
    }

    /// Returns versions of the legend that show only the order of the arrivals. They are used while
    /// times could give away the answer to a question, which turns `showsTimesInLegend` off.
    private func orderLegends(_ form: ArrivalDisplay) -> ScaleVersions {
        let steps =
            form == .colors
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

    /// The number of orange colours. `lateColorBounds` are the boundaries between them.
    private static var orangeCount: Int { lateColorBounds.count + 1 }

    private var hasLateArrivals: Bool { firstLateTime != nil }

    /// The times at which the first and the last orange colour begin; nil if no arrival was late.
    private var lateTimes: ClosedRange<TimeSpan>? {
        guard let start = firstLateTime, let lastBound = Self.lateColorBounds.last else {
            return nil
        }
        // The last orange colour begins 14/16 of `onTimeSpan` after the first: `lastBound` is 14, and
        // `partsPerSpan` is 16. With a span of 800 ms, that is 700 ms after `start`.
        let offset = TimeSpan.microseconds(onTimeSpan.microseconds * lastBound / Self.partsPerSpan)
        return start...(start + offset)
    }
}

extension HopCounts {
    /// The last hop in which the value has reached a node on time.
    fileprivate var lastHopReached: Int { newNodeCounts.count }
}
