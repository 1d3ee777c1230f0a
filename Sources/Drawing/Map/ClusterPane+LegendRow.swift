import Engine

/// Fitting the legend below the map into its row.
///
/// ```
/// reached after 0 ██████ 800 ms  [3] batch of 3  * hub  ▷ redundant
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
        // Anti-entropy repairs gaps with messages drawn as `◆`. Their entry may be appended to that
        // for batches, as in `[3] batch of 3  ◆ gossip`. The symbols must not repeat it then.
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
    /// shortest of these leaves.
    private func scalesBesideSymbols(_ all: ArrivalMap.Wordings) -> ArrivalMap.Wordings {
        // Usually, the scale's heading matters more than the symbols.
        let hasValueCrossedHealedCut = arrivalAcrossCut != nil
        guard hasValueCrossedHealedCut else {
            return ArrivalMap.Wordings(withHeading: all.withHeading, withoutHeading: [])
        }

        // The picture is now about the repair that crossed the cut, so its symbol may displace the
        // heading. It may not reduce the scale to its tersest wording, such as `████ late`.
        let allButTersest = Array(all.withoutHeading.dropLast())
        return ArrivalMap.Wordings(withHeading: all.withHeading, withoutHeading: allButTersest)
    }

    /// Returns the legend for a picture with numbers. It has the first of these that fits:
    ///
    /// 1. A scale with a heading, the numbers, and the symbols, which include the marks.
    /// 2. A scale with a heading, the marks, and the numbers in any wording but the tersest.
    /// 3. Any scale, the marks, and the numbers.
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

        // For most protocols, `nodeMarkEntries` is an empty text, which adds nothing.
        let withMarks = [nodeMarkEntries].each(followedBy: numbers)

        let withSymbolsBesideHeading = row.fittingBesideHeading(withSymbols)
        let withMarksBesideHeading = row.fittingBesideHeading(Array(withMarks.dropLast()))
        let choices = [withSymbolsBesideHeading, withMarksBesideHeading, withMarks, numbers]
            .flatMap { $0 }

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
