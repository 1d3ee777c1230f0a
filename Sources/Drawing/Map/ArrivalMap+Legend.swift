import Engine

/// The line below the map that explains the colours, digits or marks of the arrival times.
///
/// Each explanation comes in several versions, longest first, and the caller takes one that fits.
/// A version has a part for the arrivals that were on time (blue), and perhaps a part for those
/// that a fault has made late (orange). The longer versions begin with a heading, such as
/// `reached after`.
///
/// A colour index selects a colour in `Style.heard`, and is also the digit that replaces the colour
/// where a terminal cannot show it. Indices 0 to 5 are blue, and 6 to 9 orange.
extension ArrivalMap {
    private struct LegendParts {
        var onTime: StyledText
        /// Empty if no arrival was late.
        var late = StyledText.empty

        var both: [StyledText] { [onTime, late] }
    }

    /// Returns the longest version of the scale that fits into `columns`; empty if none does. Here
    /// is one for colours, and one for digits:
    ///
    /// ```
    /// reached after 0 ██████ 2.6 s   late: 4.8 s ████ over 7.0 s   ◆ anti-entropy
    /// latency digits: 3 = 1.0 s, 4-5 more   late: 6 = 4.8 s, 9 = over 7.0 s
    /// ```
    package func legend(within columns: Int, _ form: ArrivalScale) -> StyledText {
        legends(form).first { $0.columns <= columns } ?? .empty
    }

    /// Returns the versions of the scale, longest first. The last two have no heading.
    func legends(_ form: ArrivalScale) -> [StyledText] {
        guard namesTimes else { return orderLegends(form) }

        let wide: LegendParts
        let medium: LegendParts
        let narrow: LegendParts
        let brief: LegendParts
        if form == .colors {
            wide = colorScale("reached after ", width: 2)
            medium = colorScale("reached after ")
            narrow = colorScale("latency ")
            brief = colorScale("")
        } else {
            wide = digitKey("latency digits: ", form)
            medium = digitKey("arrival digit ", form)
            narrow = digitKey("digit ", form)
            brief = digitKey("", form)
        }

        // The sign is explained only if repairs are anti-entropy, and have no name of their own.
        let hasAntiEntropy = !repairedNodes.isEmpty && repairName == nil
        let repairSign: StyledText =
            hasAntiEntropy ? StyledText("◆", .repair) + .faint(" anti-entropy") : .empty
        let headed: [[StyledText]] = [
            wide.both + [repairSign], wide.both, medium.both, narrow.both,
        ]

        // The shortest version has room for only one part. If an arrival was late, it says
        // what orange means, which matters more than the times of the blue colours.
        let explainsOrange = form == .colors && hasLateArrivals
        let shortest = explainsOrange ? brief.late : brief.onTime
        return headed.map { .joining($0, by: "   ") } + [.joining(brief.both), shortest]
    }

    /// The versions of the colour scale for a value that a cut (a partition) has held up, longest
    /// first. They say that orange means late, but give no times for it. The last two have no
    /// heading.
    var legendsAfterCut: [StyledText] {
        let late = Self.bar(of: Style.heard.dropFirst(Self.blueCount)) + .faint(" late")
        let headings = ["reached after ", "latency ", ""]
        return headings.map { .joining([colorScale($0).onTime, late]) } + [late]
    }

    /// Returns the explanations of the marks `+4` and `++` that `mark(at:)` gives the nodes,
    /// longest first. The last two have no heading.
    func markLegends(_ form: ArrivalScale) -> [StyledText] {
        guard namesTimes else { return legends(form) }

        // The mark `+4` serves as the example for all marks with a number.
        let time = (markUnit * 4).brief
        let shortest = StyledText.faint("+4 = \(time)")
        let onTime: [StyledText] = [
            .faint("+4: reached after about \(time)"), .faint("+4: after \(time)"), shortest,
        ]
        let lateSign: StyledText =
            form == .digits
            ? .faint("++") : .sign(" ", Self.ground(colorIndex: Self.blueCount, form))
        let late = hasLateArrivals ? lateSign + .faint(" late") : .empty
        return onTime.map { .joining([$0, late]) } + [shortest]
    }

    /// Returns versions of the scale that name no times, but only the order of the arrivals.
    private func orderLegends(_ form: ArrivalScale) -> [StyledText] {
        let steps =
            form == .colors ? Self.bar(of: Style.heard.prefix(Self.blueCount)) : .faint("0 1 2")
        return ["reached first ", "first ", ""].map { .faint($0) + steps + .faint(" later") }
    }

    /// Returns the blue and the orange colours with their time ranges. Each colour is `width` cells
    /// wide. An empty `heading` asks for the brief version, in which orange has no times.
    private func colorScale(_ heading: String, width: Int = 1) -> LegendParts {
        let blue = Self.bar(of: Style.heard.prefix(Self.blueCount), width: width)
        var parts = LegendParts(
            onTime: .faint("\(heading)0 ") + blue + .faint(" \(blueSpan.brief)"))
        if let hops {
            // In a large tree, the colours stand for hops: `hop 1-3 ██████ 8+`. The first colour
            // includes all earlier hops, and `+` says that the last includes later hops.
            let colored = hops.coloredHops
            let first = colored.lowerBound > 1 ? "1-\(colored.lowerBound)" : "1"
            let lastHopReached = hops.newNodeCounts.count
            let more = lastHopReached > colored.upperBound ? "+" : ""
            parts.onTime = .faint("hop \(first) ") + blue + .faint(" \(colored.upperBound)\(more)")
        }
        guard let lateTimes else { return parts }

        let orange = Self.bar(of: Style.heard.dropFirst(Self.blueCount), width: width)
        if heading.isEmpty {
            parts.late = orange + .faint(" late")
        } else {
            parts.late =
                .faint("late: \(lateTimes.lowerBound.brief) ") + orange
                + .faint(" over \(lateTimes.upperBound.brief)")
        }
        return parts
    }

    /// Returns the times for which some of the digits stand. An empty `heading` asks for the brief
    /// version, which explains only the first of the digits for late arrivals.
    private func digitKey(_ heading: String, _ form: ArrivalScale) -> LegendParts {
        func entry(colorIndex: Int, _ time: String) -> StyledText {
            let cell = Self.cell(colorIndex: colorIndex, form)
            return .sign(cell.glyph, cell.style) + .faint(" = \(time)")
        }

        // The digits 0 to 3 count units of `markUnit`, so one example explains them all. The digits
        // 4 and 5 stand for wider ranges, and the legend only says that they mean more.
        let example = entry(colorIndex: 3, "\((markUnit * 3).brief), 4-5 more")
        var parts = LegendParts(onTime: .faint(heading) + example)
        if let hops {
            // In a large tree, the digits stand for hops, with letters from hop 10 on.
            let lastHop = max(hops.coloredHops.upperBound, hops.newNodeCounts.count)
            parts.onTime = .faint(lastHop < 10 ? "digit: hop" : "digit: hop (A = 10)")
        }
        guard let lateTimes else { return parts }

        let lastColorIndex = Self.blueCount + Self.orangeBounds.count
        let first = entry(colorIndex: Self.blueCount, lateTimes.lowerBound.brief)
        let last = entry(colorIndex: lastColorIndex, "over \(lateTimes.upperBound.brief)")
        parts.late = heading.isEmpty ? first : .faint("late: ") + first + .faint(", ") + last
        return parts
    }

    /// Returns `width` blank cells in each of the styles.
    private static func bar(of styles: ArraySlice<Style>, width: Int = 1) -> StyledText {
        styles.map { StyledText.sign(" ", $0, count: width) }.reduce(.empty, +)
    }

    private var hasLateArrivals: Bool { firstLateTime != nil }

    /// The times at which the first and the last orange colour begin; nil if no arrival was late.
    private var lateTimes: ClosedRange<TimeSpan>? {
        guard let start = firstLateTime, let lastBound = Self.orangeBounds.last else { return nil }
        let offset = TimeSpan.microseconds(blueSpan.microseconds * lastBound / Self.partsPerSpan)
        return start...(start + offset)
    }
}
