import Engine

/// The line below the picture of a `ClusterPane` that explains its colours and main symbols.
///
/// ```
/// reached after 0 ██████ 800 ms  -12 lacks 12    * hub  ▷ redundant
/// └─ heading ─┘                                  marks
/// └────────── scale ──────────┘  └─ numbers ──┘  └──── symbols ───┘
///                                └─────────── entries ────────────┘
/// ```
///
/// The *scale* explains how the nodes show the times at which a value arrived. An *entry* explains
/// one number or symbol. Among the symbols are the *marks*, which some protocols put on nodes.
///
/// The wordings of the parts come from the `ArrivalMap`, `NumberWordings` and `SymbolWordings`. The
/// legend combines them in order of preference, and a `LegendRow` picks the first that fits.
struct MapLegend {
    let pane: ClusterPane
    let layout: ClusterLayout

    private var numberWordings: NumberWordings { NumberWordings(pane: pane, layout: layout) }
    private var symbolWordings: SymbolWordings { SymbolWordings(pane: pane, layout: layout) }

    /// Returns the legend for the maps of a race, which stand side by side. It explains arrival
    /// times, the sizes of marks, and protocol symbols such as `* hub`.
    func brief(within columns: Int) -> StyledText {
        if let markingOverlay = pane.markingOverlay {
            return markingOverlay.legend(within: columns)
        }
        // A map without arrival times, such as that of a failure detector, has no brief legend.
        guard pane.arrivalMap != nil else { return .empty }

        let symbols = symbolWordings.landedCopyWordings.last ?? pane.nodeMarkEntries
        let numbersAlone = numberWordings.all
        let symbolsWithNumbers = numbersAlone.map { StyledText.joining([symbols, $0]) }
        let row = LegendRow(scales: scaleWordings, columns: columns)
        return row.text(withFirstOf: symbolsWithNumbers + numbersAlone + [symbols])
    }

    /// Returns the scale with as many entries as fit into `columns`.
    func full(within columns: Int) -> StyledText {
        if let membership = pane.membership {
            return membership.legend(of: layout, in: pane, within: columns)
        }
        if let markingOverlay = pane.markingOverlay {
            return markingOverlay.legend(within: columns)
        }

        let scales = scaleWordings
        let scaleAlone = scales.longest(within: columns)

        if let groups = layout.groups, groups.hiddenLinkCount > 0 {
            let notes = notesOnHiddenLinks(of: groups)
            let lines = notes.map { StyledText.joining([scaleAlone, .faint($0)], by: "   ") }
            return lines.first { $0.columns <= columns } ?? scaleAlone
        }

        let line = scaleWithEntries(in: LegendRow(scales: scales, columns: columns))
        return line.columns > 0 ? line : scaleAlone
    }

    private func notesOnHiddenLinks(of groups: GroupLayout) -> [String] {
        let shown = groups.links.count
        guard shown > 0 else { return ["links are not drawn"] }
        let count = shown + groups.hiddenLinkCount
        return ["the busiest \(shown) of \(count) links are drawn", "\(shown) of \(count) links"]
    }

    /// Returns only the entry for the marks of redundant copies; empty if there are no such marks,
    /// or if it does not fit into `columns`.
    func entryOfRedundantCopies(within columns: Int) -> StyledText {
        symbolWordings.landedCopyWordings.first { $0.columns <= columns } ?? .empty
    }

    // MARK: The scale

    /// The wordings of the scale; none if the nodes do not show arrival times.
    private var scaleWordings: ArrivalMap.Wordings {
        guard var arrivalMap = pane.arrivalMap else { return .none }
        if layout.isUngroupedTerritory {
            arrivalMap.firstColorInLegend = ArrivalMap.firstColorOfAreas
        }
        let display = pane.arrivalDisplay(in: layout)
        if display == .colors { return colorScaleWordings(of: arrivalMap) }

        // Without colours, the levels of a tree show only the times of late nodes.
        if layout.levels != nil, !arrivalMap.scale.hasLateArrivals { return .none }

        // Without enough colours, a node of a single cell shows its time as a digit.
        if layout.nodeSize == .dot { return arrivalMap.wordings(display) }

        // A larger node shows its time as a note beside it, such as `+4`.
        return isTooCrowdedForTimeNotes ? .none : arrivalMap.timeNoteWordings(display)
    }

    /// True if names such as `n12` are shortened to `12`, or if the nodes fill the frames of their
    /// groups without margins between them.
    private var isTooCrowdedForTimeNotes: Bool {
        let isPackedInGroups = layout.isGrouped && !layout.hasMarginsAroundGroupedNodes
        return layout.shortensNamesToNumbers || isPackedInGroups
    }

    private func colorScaleWordings(of arrivalMap: ArrivalMap) -> ArrivalMap.Wordings {
        // If a repair has delivered the value after a partition, it matters more which nodes were
        // late than by how much.
        let isRepairedAfterCut = pane.arrivalAcrossCut != nil && arrivalMap.hasRepairedLateNode
        return isRepairedAfterCut ? arrivalMap.wordingsAfterCut : arrivalMap.wordings(.colors)
    }

    // MARK: The entries

    /// Returns a scale with as many entries as fit; empty if nothing has room.
    private func scaleWithEntries(in row: LegendRow) -> StyledText {
        // The entry for repair messages may come with the numbers: `■ 4-7  ▇ 8+  ◆ gossip`.
        // The symbols must not repeat it then.
        let numbers = numberWordings.all
        let numbersExplainRepair = numbers.first?.hasRepairSign ?? false
        let symbols = symbolWordings.all(includingRepair: !numbersExplainRepair)

        if numbers.isEmpty { return scaleWithSymbols(symbols, in: row) }
        return scaleWithNumbers(numbers, symbols: symbols, in: row)
    }

    private func scaleWithSymbols(_ symbols: [StyledText], in row: LegendRow) -> StyledText {
        // The entry for sets of values, such as `{0-4}`, is an extra: it may join the symbols, but
        // does not replace them.
        let sets = pane.tileValues(in: layout)?.legends ?? []
        let symbolsOrNothing: [StyledText] = symbols.isEmpty ? [.empty] : symbols
        var withSets: [StyledText] = []
        for symbol in symbolsOrNothing {
            for set in sets { withSets.append(.joining([set, symbol])) }
        }
        let choices = row.fittingBesideHeading(withSets) + symbols

        // The symbols get the room that the shortest of these scales leaves.
        let scales = ArrivalMap.Wordings(
            withHeading: row.scales.withHeading,
            withoutHeading: headlessScalesBesideSymbols(in: row))
        return LegendRow(scales: scales, columns: row.columns).text(withFirstOf: choices)
    }

    /// Returns the scales without a heading to which the legend may resort, to make room for
    /// symbols. Usually there are none, because the heading matters more.
    private func headlessScalesBesideSymbols(in row: LegendRow) -> [StyledText] {
        // The exception is a value that has crossed a healed cut: the symbol of the message that
        // took it across matters more than the heading.
        let hasCrossedHealedCut = pane.arrivalAcrossCut != nil
        guard hasCrossedHealedCut else { return [] }

        // Even then, the last scale, such as `████ late`, is too terse.
        return Array(row.scales.withoutHeading.dropLast())
    }

    private func scaleWithNumbers(
        _ numbers: [StyledText], symbols: [StyledText], in row: LegendRow
    ) -> StyledText {
        let choices = rankedEntries(numbers: numbers, symbols: symbols, in: row)

        // An unexplained number on the map is worse than colours without a scale. So the scale is
        // dropped if the numbers fit only without it.
        let leastColumnsForBoth =
            (numbers.last?.columns ?? 0) + LegendRow.gapColumns + (row.scales.leastColumns ?? 0)
        let fitsWithoutScale = numbers.contains { $0.columns <= row.columns }
        if leastColumnsForBoth > row.columns && fitsWithoutScale {
            return LegendRow(scales: .none, columns: row.columns).text(withFirstOf: choices)
        }
        return row.text(withFirstOf: choices)
    }

    /// Returns the wordings of the entries for a picture with numbers, best first.
    private func rankedEntries(numbers: [StyledText], symbols: [StyledText], in row: LegendRow)
        -> [StyledText]
    {
        // 1. The numbers and all symbols, if the scale keeps its heading. The explanation of
        //    batches is not shortened to make room for symbols.
        let numbersBesideSymbols = pane.snapshot.sendsBatches ? Array(numbers.prefix(1)) : numbers
        var choices = row.fittingBesideHeading(numbersBesideSymbols.each(followedBy: symbols))

        // 2. The marks, if any, and clear numbers, if the scale keeps its heading. The last wording
        //    of the numbers, such as `•▇ messages`, is left out: clarity beats the heading.
        let marks = [pane.nodeMarkEntries]
        let clearNumbers = Array(numbers.dropLast())
        choices += row.fittingBesideHeading(marks.each(followedBy: clearNumbers))

        // 3. The marks and the numbers, even if the scale loses its heading.
        choices += marks.each(followedBy: numbers)

        // 4. The numbers alone.
        choices += numbers
        return choices
    }
}

/// The room for a legend, which the scale and the entries share.
struct LegendRow {
    static let gapColumns = 2

    let scales: ArrivalMap.Wordings
    let columns: Int

    /// Returns the `wordings` that fit beside the shortest scale that has a heading.
    func fittingBesideHeading(_ wordings: [StyledText]) -> [StyledText] {
        let room = columns - Self.gapColumns - (scales.withHeading.last?.columns ?? 0)
        return wordings.filter { $0.columns <= room }
    }

    /// Picks the first of `wordings` that leaves room for the shortest scale, and returns it
    /// after the longest scale that still fits.
    func text(withFirstOf wordings: [StyledText]) -> StyledText {
        let room = columns - (scales.leastColumns.map { $0 + Self.gapColumns } ?? 0)
        let entries = wordings.first { $0.columns <= room } ?? .empty

        let scaleRoom =
            entries.columns > 0 ? columns - Self.gapColumns - entries.columns : columns
        let scale = scales.longest(within: scaleRoom)
        return .joining([scale, entries])
    }
}

extension Sequence<StyledText> {
    /// Returns each text joined with each ending: for `a, b` and `x, y`, the texts `a  x`, `a  y`,
    /// `b  x` and `b  y`.
    func each(followedBy endings: [StyledText]) -> [StyledText] {
        flatMap { start in endings.map { StyledText.joining([start, $0]) } }
    }
}

extension StyledText {
    /// True if the text has the `◆` of a repair message, which is recognised by its style.
    fileprivate var hasRepairSign: Bool { spans.contains { $0.style == .repair } }
}
