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
/// That order is a judgement of what a viewer would miss most: as a rule, the numbers.
///
/// `each(followedBy:)` makes the combinations. For the lists `a, b` and `x, y`, it returns the
/// texts `a  x`, `a  y`, `b  x` and `b  y`, in that order. An empty text adds nothing, not even a
/// gap.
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

    /// Returns a scale with as many entries as fit; empty if nothing has room.
    func scaleWithEntries(of layout: ClusterLayout, in row: LegendRow) -> StyledText {
        // The sign `◆` marks a repair, which brings a node values that it has missed. Either list
        // can explain it: in a protocol with batches and anti-entropy, `numberEntries` offers
        // wordings such as `[3] batch of 3  ◆ gossip`. To avoid a second explanation, the symbols
        // omit the sign if the best wording of the numbers has text in the style `.repair`. This is
        // decided before the fitting, so a narrow row may leave the sign unexplained.
        let numbers = numberEntries(in: layout)
        let numbersExplainRepair = numbers.first?.spans.contains { $0.style == .repair } ?? false
        let symbols = symbolEntries(in: layout, includingRepair: !numbersExplainRepair)

        if numbers.isEmpty { return scaleWithSymbols(symbols, of: layout, in: row) }
        return scaleWithNumbers(numbers, symbols: symbols, in: row)
    }

    /// Returns the legend for a picture without numbers that need an explanation.
    private func scaleWithSymbols(
        _ symbols: [StyledText], of layout: ClusterLayout, in row: LegendRow
    ) -> StyledText {
        // Nodes may list their values as a set such as `{0-4}`. That nearly explains itself, so its
        // entry is an extra: it may join the symbols, but does not replace them.
        let sets = tileValues(in: layout)?.legends ?? []
        let symbolsOrNothing: [StyledText] = symbols.isEmpty ? [.empty] : symbols
        var withSets: [StyledText] = []
        for symbol in symbolsOrNothing {
            for set in sets { withSets.append(.joining([set, symbol])) }
        }
        let choices = row.fittingBesideHeading(withSets) + symbols

        // The entry is chosen first, and must leave room just for the shortest scale in the list.
        // With the whole list, a long entry could reduce the scale to `████ late`. So the short
        // scales are removed from the list: the shortest one that remains is sure of its room.
        var scales = row.scales
        let hasValueCrossedHealedPartition = arrivalAcrossCut != nil
        if hasValueCrossedHealedPartition {
            // `arrivalAcrossCut` is the arrival that brought the value across. The symbols that explain it
            // are worth more than the heading. So only the very shortest scale is removed.
            scales.withoutHeading = Array(scales.withoutHeading.dropLast())
        } else {
            // Ordinary symbols get only the room that a scale with a heading leaves.
            scales.withoutHeading = []
        }
        return LegendRow(scales: scales, columns: row.columns).text(withFirstOf: choices)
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
        let withSymbols = allowedBesideSymbols.each(followedBy: symbols)

        // If the protocol has no symbols of its own, `withProtocolSymbols` equals `numbers`.
        let protocolSymbols = symbolMarkingLegend
        let withProtocolSymbols = [protocolSymbols].each(followedBy: numbers)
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
