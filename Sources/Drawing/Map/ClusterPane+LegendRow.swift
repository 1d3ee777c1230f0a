import Engine

/// Fitting the legend below the map into its row.
///
/// ```
/// reached after 0 ██████ 800 ms  -12 lacks 12    * hub  ▷ redundant
/// └─ heading ─┘                                  marks
/// └────────── scale ──────────┘  └─ numbers ──┘  └──── symbols ───┘
///                                └─────────── entries ────────────┘
/// ```
///
/// The *scale* explains the colours of the nodes. The *entries* explain the numbers and the symbols
/// in the picture. Among the symbols are the *marks*, which some protocols put on nodes.
///
/// Each part comes as a list of alternative wordings, best first. The functions here combine the
/// wordings of the entries in order of preference, and a `LegendRow` picks the first that fits.
extension ClusterPane {
    /// The room for a legend, which the scale and the entries share.
    struct LegendRow {
        /// The width of the space between two parts of the legend.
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

    /// Returns a scale with as many entries as fit; empty if nothing has room.
    func scaleWithEntries(of layout: ClusterLayout, in row: LegendRow) -> StyledText {
        // The entry for repair messages may come with the numbers: `■ 4-7  ▇ 8+  ◆ gossip`.
        // The symbols must not repeat it then.
        let numbers = numberWordings(in: layout)
        let numbersExplainRepair = numbers.first?.hasRepairSign ?? false
        let symbols = symbolWordings(in: layout, includingRepair: !numbersExplainRepair)

        if numbers.isEmpty { return scaleWithSymbols(symbols, of: layout, in: row) }
        return scaleWithNumbers(numbers, symbols: symbols, in: row)
    }

    /// Returns the legend for a picture without numbers that need an explanation.
    private func scaleWithSymbols(
        _ symbols: [StyledText], of layout: ClusterLayout, in row: LegendRow
    ) -> StyledText {
        // The entry for sets of values, such as `{0-4}`, is an extra: it may join the symbols, but
        // does not replace them.
        let sets = tileValues(in: layout)?.legends ?? []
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
        // The exception is a value that has crossed a healed cut (a network partition): the symbol
        // of the message that took it across matters more than the heading.
        let hasCrossedHealedCut = arrivalAcrossCut != nil
        guard hasCrossedHealedCut else { return [] }

        // Even then, the last scale, such as `████ late`, is too terse.
        return Array(row.scales.withoutHeading.dropLast())
    }

    /// Returns the legend for a picture with numbers.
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
    /// `each(followedBy:)` joins every wording of one list with every wording of another.
    private func rankedEntries(numbers: [StyledText], symbols: [StyledText], in row: LegendRow)
        -> [StyledText]
    {
        // 1. The numbers and all symbols, if the scale keeps its heading. The explanation of
        //    batches is not shortened to make room for symbols.
        let numbersBesideSymbols = snapshot.sendsBatches ? Array(numbers.prefix(1)) : numbers
        var choices = row.fittingBesideHeading(numbersBesideSymbols.each(followedBy: symbols))

        // 2. The marks, if any, and clear numbers, if the scale keeps its heading. The last wording
        //    of the numbers, such as `•▇ messages`, is left out: clarity beats the heading.
        let marks = [nodeMarkEntries]
        let clearNumbers = Array(numbers.dropLast())
        choices += row.fittingBesideHeading(marks.each(followedBy: clearNumbers))

        // 3. The marks and the numbers, even if the scale loses its heading.
        choices += marks.each(followedBy: numbers)

        // 4. The numbers alone.
        choices += numbers
        return choices
    }
}

extension StyledText {
    /// True if the text has the `◆` of a repair message, which is recognised by its style.
    fileprivate var hasRepairSign: Bool { spans.contains { $0.style == .repair } }
}
