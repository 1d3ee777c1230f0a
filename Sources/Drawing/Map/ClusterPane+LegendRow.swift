import Engine

/// Fitting the legend below the map into its row.
///
/// ```
/// reached after 0 ██████ 800 ms  [3] batch of 3  ▷ redundant
/// └─ heading ─┘                  └─ numbers ──┘  └ symbols ┘
/// └────────── scale ──────────┘  └──────── entries ────────┘
/// ```
///
/// The *scale* explains the colours of the nodes. The *entries* explain the numbers and the symbols
/// in the picture. Each part comes as a list of wordings, best first. The functions here list the
/// combinations of entries in order of preference, and a `LegendRow` picks the first that fits.
extension ClusterPane {
    /// The room for a legend, which one scale and one entry share.
    struct LegendRow {
        /// The width of the space between two parts of the legend.
        static let gapColumns = 2

        let scales: ArrivalMap.Wordings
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

    /// Returns a scale with as many entries as fit; empty if nothing has room.
    func scaleWithEntries(of layout: ClusterLayout, in row: LegendRow) -> StyledText {
        // The best wording of the numbers may already explain `◆`, the sign of a repair message:
        // `[3] batch of 3  ◆ gossip`. The symbols then do not repeat it.
        let numbers = numberWordings(in: layout)
        let numbersExplainRepair = numbers.first?.spans.contains { $0.style == .repair } ?? false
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

        return LegendRow(scales: scalesBesideSymbols(row.scales), columns: row.columns)
            .text(withFirstOf: choices)
    }

    /// Returns the scales that may stand beside symbols. The symbols get only the room that the
    /// shortest of these leaves, so they cannot reduce the scale to a bare `████ late`.
    private func scalesBesideSymbols(_ all: ArrivalMap.Wordings) -> ArrivalMap.Wordings {
        // The heading gives way only to the symbols of a value that has crossed a healed cut.
        let mayOmitHeading = arrivalAcrossCut != nil
        var scales = all
        scales.withoutHeading = mayOmitHeading ? Array(all.withoutHeading.dropLast()) : []
        return scales
    }

    /// Returns the legend for a picture with numbers. It has the first of these that fits:
    ///
    /// 1. A scale with a heading, the numbers, and the symbols.
    /// 2. A scale with a heading, the protocol's own symbols such as `* hub`, and the numbers in
    ///    any wording but the tersest.
    /// 3. Any scale, the protocol's own symbols, and the numbers in any wording.
    /// 4. Any scale, and the numbers.
    ///
    /// Step 2 leaves out the tersest wording, because clear numbers matter more than a heading. For
    /// example, in a row of 36 columns:
    ///
    /// ```
    /// latency 0 ██████ 800 ms  [3] batch of 3   step 2: too wide, with 39 columns
    /// latency 0 ██████ 800 ms  [3] batch        would fit, but step 2 leaves it out
    /// 0 ██████ 800 ms  [3] batch of 3           step 3: chosen
    /// ```
    private func scaleWithNumbers(
        _ numbers: [StyledText], symbols: [StyledText], in row: LegendRow
    ) -> StyledText {
        // The explanation of batches is not shortened to make room for symbols.
        let bestWording = Array(numbers.prefix(1))
        let allowedBesideSymbols = snapshot.sendsBatches ? bestWording : numbers
        // `each(followedBy:)` joins every wording of one list with every wording of the other.
        let withSymbols = allowedBesideSymbols.each(followedBy: symbols)

        // If the protocol has no symbols of its own, `withProtocolSymbols` equals `numbers`.
        let withProtocolSymbols = [symbolMarkingLegend].each(followedBy: numbers)
        let allButTersest = Array(withProtocolSymbols.dropLast())

        var choices = row.fittingBesideHeading(withSymbols)  // 1.
        choices += row.fittingBesideHeading(allButTersest)  // 2.
        choices += withProtocolSymbols  // 3.
        choices += numbers  // 4.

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
