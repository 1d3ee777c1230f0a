import Engine

/// The legend: the line that explains the colours and the main symbols of the picture.
///
/// ```
/// reached after 0 ████████████ 800 ms  ▶ new to its receiver  ▷ redundant
/// └───────────── scale ─────────────┘  └──────────── entries ───────────┘
/// ```
///
/// The scale explains the nodes' colours, which stand for the times at which a value arrived. The
/// entries are of two ranks:
///
/// - Number entries explain numbers in the picture, such as the `[3]` of a batch of three values.
/// - Symbol entries explain signs such as `▶`. They are the first to be left out in a narrow pane.
///
/// The scale and the entries each come as a list of alternatives, of which at most one is shown.
/// `ClusterPane+LegendChoices.swift` lists the entries. The functions here combine them in order of
/// preference, and a `LegendRow` picks the first combination that fits.
extension ClusterPane {
    /// The room for a legend, which one scale and one entry share.
    struct LegendRow {
        /// The width of the space between two parts of the legend.
        static let gapColumns = 2

        let scales: ArrivalMap.ScaleVersions
        let columns: Int

        /// Returns the `entries` that fit beside the shortest scale that has a heading.
        func fittingBesideHeading(_ entries: [StyledText]) -> [StyledText] {
            let room = columns - Self.gapColumns - (scales.withHeading.last?.columns ?? 0)
            return entries.filter { $0.columns <= room }
        }

        /// Picks the first of `entries` that leaves room for the shortest scale, and returns it
        /// after the longest scale that still fits.
        func text(withFirstOf entries: [StyledText]) -> StyledText {
            let entryRoom = columns - (scales.leastColumns.map { $0 + Self.gapColumns } ?? 0)
            let entry = entries.first { $0.columns <= entryRoom } ?? .empty

            let scaleRoom = entry.columns > 0 ? columns - Self.gapColumns - entry.columns : columns
            let scale = scales.longest(within: scaleRoom)
            return .joining([scale, entry])
        }
    }

    // MARK: Whole legends

    /// Returns a brief legend for a picture in `area`, at most `columns` wide: the scale, the
    /// number entries, and the symbols with which the protocol marks nodes, such as `* hub`.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        let layout = restingLayout(in: area)
        if let markingOverlay { return markingOverlay.legend(of: layout, within: columns) }
        guard arrivalMap != nil else { return .empty }

        let numbers = numberEntries(in: layout)
        let withMarking = numbers.map { StyledText.joining([symbolMarkingLegend, $0]) }
        let choices = withMarking + numbers + [symbolMarkingLegend]
        let row = LegendRow(scales: scaleVersions(in: layout), columns: columns)
        return row.text(withFirstOf: choices)
    }

    /// Returns the full legend for a picture in `area`, with symbol entries if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: restingLayout(in: area), within: columns)
    }

    /// Returns the scale with its entries, or with a note if some links between groups are hidden.
    /// A failure detector (`membership`) or a protocol that colours the nodes (`markingOverlay`)
    /// has its own legend.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(of: layout, in: self, within: columns) }
        if let markingOverlay { return markingOverlay.legend(of: layout, within: columns) }

        let scales = scaleVersions(in: layout)
        let scale = scales.longest(within: columns)
        if let groups = layout.groups, groups.hiddenLinkCount > 0 {
            let notes = notesOnHiddenLinks(of: groups)
            let lines = notes.map { StyledText.joining([scale, .faint($0)], by: "   ") }
            return lines.first { $0.columns <= columns } ?? scale
        }

        let line = scaleWithEntries(of: layout, in: LegendRow(scales: scales, columns: columns))
        return line.columns > 0 ? line : scale
    }

    private func notesOnHiddenLinks(of groups: GroupLayout) -> [String] {
        let shown = groups.links.count
        guard shown > 0 else { return ["links are not drawn"] }
        let count = shown + groups.hiddenLinkCount
        return ["the busiest \(shown) of \(count) links are drawn", "\(shown) of \(count) links"]
    }

    /// Returns the versions of the scale; none if the nodes do not show arrival times.
    private func scaleVersions(in layout: ClusterLayout) -> ArrivalMap.ScaleVersions {
        guard let arrivalMap else { return .none }
        // Times are shown as colours, as digits, or as both.
        let form = scale(in: layout)

        // Once a repair has brought the value across a cut, the scale only calls the nodes behind
        // the cut `late`, and omits their times.
        let hasCrossedCut = crossing != nil
        if form == .colors, hasCrossedCut, arrivalMap.isRepaired {
            return arrivalMap.legendsAfterCut
        }
        // The time is the node's colour, or a digit in place of its dot.
        if form == .colors || layout.size == .dot { return arrivalMap.legends(form) }

        // Otherwise the time is a mark such as `+4` beside each node, if there is room for that.
        // There is none if nodes are cut down to their numbers, or have no margins in their group.
        let lacksRoomForMarks = layout.showsNumbers || (layout.isGrouped && !layout.hasTileMargins)
        return lacksRoomForMarks ? .none : arrivalMap.markLegends(form)
    }

    // MARK: Combining the entries

    /// Returns a scale with as many entries as fit; empty if nothing has room.
    private func scaleWithEntries(of layout: ClusterLayout, in row: LegendRow) -> StyledText {
        // The best number entry may already explain the sign of a repair, which is recognized by
        // its style. The symbol entries then leave the repair out.
        let numbers = numberEntries(in: layout)
        let numbersExplainRepair = numbers.first?.spans.contains { $0.style == .repair } ?? false
        let symbols = symbolEntries(in: layout, includingRepair: !numbersExplainRepair)

        if numbers.isEmpty { return scaleWithSymbols(symbols, of: layout, in: row) }
        return scaleWithNumbers(numbers, symbols: symbols, in: row)
    }

    /// Returns the legend for a picture that needs no number entries.
    private func scaleWithSymbols(
        _ symbols: [StyledText], of layout: ClusterLayout, in row: LegendRow
    ) -> StyledText {
        // Nodes may show their values as a set such as `{0-4}`. That nearly explains itself, so the
        // entry for sets is only added to the symbols, and never replaces them.
        let sets = tileValues(in: layout)?.legends ?? []
        let withSets =
            symbols.isEmpty
            ? sets.map { StyledText.joining([$0]) }
            : symbols.flatMap { symbol in sets.map { StyledText.joining([$0, symbol]) } }
        let choices = row.fittingBesideHeading(withSets) + symbols

        // The scale normally keeps its heading, even if symbols must go. Once the value has crossed
        // a healed cut, only the very shortest scale is ruled out.
        let hasCrossedCut = crossing != nil
        var scales = row.scales
        scales.withoutHeading = hasCrossedCut ? Array(scales.withoutHeading.dropLast()) : []
        return LegendRow(scales: scales, columns: row.columns).text(withFirstOf: choices)
    }

    /// Returns the legend for a picture with numbers, whose entries outrank those for symbols.
    private func scaleWithNumbers(
        _ numbers: [StyledText], symbols: [StyledText], in row: LegendRow
    ) -> StyledText {
        // Best: numbers and symbols. The explanation of batches is not shortened to allow that.
        let numbersBesideSymbols = snapshot.sendsBatches ? Array(numbers.prefix(1)) : numbers
        var choices = row.fittingBesideHeading(numbersBesideSymbols.each(followedBy: symbols))

        // Next: the protocol's marks, such as `* hub`, and numbers. The scale gives up its heading
        // before the numbers fall back on their last wording.
        let withMarking = numbers.map { StyledText.joining([symbolMarkingLegend, $0]) }
        choices += row.fittingBesideHeading(Array(withMarking.dropLast()))
        choices += withMarking

        // Last: the numbers alone.
        choices += numbers

        // An unexplained number on the map is worse than colours without a scale. So the scale goes
        // if the numbers fit only without it.
        let leastColumnsForBoth =
            (numbers.last?.columns ?? 0) + LegendRow.gapColumns + (row.scales.leastColumns ?? 0)
        let fitsWithoutScale = numbers.contains { $0.columns <= row.columns }
        if leastColumnsForBoth > row.columns && fitsWithoutScale {
            return LegendRow(scales: .none, columns: row.columns).text(withFirstOf: choices)
        }
        return row.text(withFirstOf: choices)
    }
}
