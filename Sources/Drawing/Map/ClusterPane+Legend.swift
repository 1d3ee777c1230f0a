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
/// The functions here put the alternatives in order of preference, and `line(of:after:within:)`
/// picks the first that fits.
extension ClusterPane {
    /// The width of the space between two parts of the legend.
    private static let gapColumns = 2
    /// The number of scales, at the end of their list, that lack a heading such as `reached after`.
    private static let bareScaleCount = 2

    /// Returns a brief legend for a picture in `area`, at most `columns` wide: the scale, the
    /// number entries, and the symbols with which the protocol marks nodes, such as `* hub`.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        let layout = restingLayout(in: area)
        if let markingOverlay { return markingOverlay.legend(of: layout, within: columns) }
        guard arrivalMap != nil else { return .empty }

        let numbers = numberEntries(in: layout)
        let withMarking = numbers.map { StyledText.joining([symbolMarkingLegend, $0]) }
        let choices = withMarking + numbers + [symbolMarkingLegend]
        return line(of: choices, after: scales(in: layout), within: columns)
    }

    /// Returns the full legend for a picture in `area`, with symbol entries if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: restingLayout(in: area), within: columns)
    }

    /// Returns the scale with its entries, or with a note if some links between groups are hidden.
    /// A failure detector (`membership`) or a protocol that colours the nodes has its own legend.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(of: layout, in: self, within: columns) }
        if let markingOverlay { return markingOverlay.legend(of: layout, within: columns) }

        let scales = scales(in: layout)
        let scale = scales.first { $0.columns <= columns } ?? .empty
        if let groups = layout.groups, groups.hiddenLinkCount > 0 {
            let notes = notesOnHiddenLinks(of: groups)
            let lines = notes.map { StyledText.joining([scale, .faint($0)], by: "   ") }
            return lines.first { $0.columns <= columns } ?? scale
        }

        let line = lineWithEntries(in: layout, after: scales, within: columns)
        return line.columns > 0 ? line : scale
    }

    private func notesOnHiddenLinks(of groups: GroupLayout) -> [String] {
        let shown = groups.links.count
        guard shown > 0 else { return ["links are not drawn"] }
        let count = shown + groups.hiddenLinkCount
        return ["the busiest \(shown) of \(count) links are drawn", "\(shown) of \(count) links"]
    }

    // MARK: Fitting the line

    /// Returns one of `scales` with as many entries as fit; empty if nothing has room.
    private func lineWithEntries(
        in layout: ClusterLayout, after scales: [StyledText], within columns: Int
    ) -> StyledText {
        // The best number entry may already include the sign of a repair, which has its own style.
        let numbers = numberEntries(in: layout)
        let numbersExplainRepair = numbers.first?.spans.contains { $0.style == .repair } ?? false
        let symbols = symbolEntries(in: layout, includingRepair: !numbersExplainRepair)

        if numbers.isEmpty {
            return lineWithoutNumbers(symbols: symbols, in: layout, after: scales, within: columns)
        }
        return line(numbers: numbers, symbols: symbols, after: scales, within: columns)
    }

    /// Returns the legend for a picture that needs no number entries.
    private func lineWithoutNumbers(
        symbols: [StyledText], in layout: ClusterLayout, after scales: [StyledText],
        within columns: Int
    ) -> StyledText {
        // Nodes may show their values as a set such as `{0-4}`. That nearly explains itself, so the
        // entry for sets is only added to the symbols, and never replaces them.
        let setEntries = tileValues(in: layout)?.legends ?? []
        let withSets = (symbols.isEmpty ? [.empty] : symbols).flatMap { symbol in
            setEntries.map { StyledText.joining([$0, symbol]) }
        }
        let choices = leavingRoomForHeading(withSets, of: scales, within: columns) + symbols

        // The scale normally keeps its heading, even if symbols must go. Once the value has crossed
        // a healed cut, the symbols may also use the first scale without a heading.
        let hasCrossedCut = crossing != nil
        let allowedScales = scales.dropLast(hasCrossedCut ? 1 : Self.bareScaleCount)
        return line(of: choices, after: Array(allowedScales), within: columns)
    }

    /// Returns the legend for a picture with numbers. The entries are the first of these that fit:
    ///
    /// 1. numbers and symbols, beside a scale with a heading;
    /// 2. the protocol's marks and the numbers, in any wording but the last, beside such a scale;
    /// 3. the protocol's marks and the numbers, beside any scale;
    /// 4. the numbers alone.
    private func line(
        numbers: [StyledText], symbols: [StyledText], after scales: [StyledText],
        within columns: Int
    ) -> StyledText {
        // The explanation of batches is never shortened to make room for symbols.
        let numbersBesideSymbols = snapshot.sendsBatches ? [numbers[0]] : numbers
        let withSymbols = numbersBesideSymbols.flatMap { number in
            symbols.map { StyledText.joining([number, $0]) }
        }
        let withMarking = numbers.map { StyledText.joining([symbolMarkingLegend, $0]) }
        let besideHeading = leavingRoomForHeading(
            withSymbols + withMarking.dropLast(), of: scales, within: columns)
        let choices = besideHeading + withMarking + numbers

        // An unexplained number on the map is worse than colours without a scale. So the scale goes
        // if the numbers fit only without it.
        let leastColumnsForBoth =
            (numbers.last?.columns ?? 0) + Self.gapColumns + (scales.last?.columns ?? 0)
        let dropsScale = leastColumnsForBoth > columns && numbers.contains { $0.columns <= columns }
        return line(of: choices, after: dropsScale ? [] : scales, within: columns)
    }

    /// Returns the `entries` that fit beside the shortest of the `scales` that has a heading.
    private func leavingRoomForHeading(
        _ entries: [StyledText], of scales: [StyledText], within columns: Int
    ) -> [StyledText] {
        let scaleColumns = scales.dropLast(Self.bareScaleCount).last?.columns ?? 0
        let room = columns - Self.gapColumns - scaleColumns
        return entries.filter { $0.columns <= room }
    }

    /// Picks the first of `entries` that leaves room for the shortest of `scales`, and returns it
    /// after the longest scale that still fits.
    private func line(of entries: [StyledText], after scales: [StyledText], within columns: Int)
        -> StyledText
    {
        let entryRoom = columns - (scales.last.map { $0.columns + Self.gapColumns } ?? 0)
        let entry = entries.first { $0.columns <= entryRoom } ?? .empty

        let scaleRoom = entry.columns > 0 ? columns - Self.gapColumns - entry.columns : columns
        let scale = scales.first { $0.columns <= scaleRoom } ?? .empty
        return .joining([scale, entry])
    }

    // MARK: Listing the alternatives

    /// Returns the forms of the scale of arrival times, longest first.
    private func scales(in layout: ClusterLayout) -> [StyledText] {
        guard let arrivalMap else { return [] }
        let form = scale(in: layout)

        // Once a repair has brought the value across a cut, the scale only calls the nodes behind
        // the cut `late`, and omits their times.
        if form == .colors, crossing != nil, arrivalMap.isRepaired {
            return arrivalMap.legendsAfterCut
        }
        // The time is the node's colour, or a digit in place of its dot.
        if form == .colors || layout.size == .dot { return arrivalMap.legends(form) }

        // Otherwise the time is a mark such as `+4` beside each node, if there is room for that.
        let lacksRoomForMarks = layout.showsNumbers || (layout.isGrouped && !layout.hasTileMargins)
        return lacksRoomForMarks ? [] : arrivalMap.markLegends(form)
    }

    /// Returns the entries for the numbers in the picture, best first; empty if it has none. These
    /// are the sizes of batches, and the counts of missing values that nodes show, such as `-8`.
    private func numberEntries(in layout: ClusterLayout) -> [StyledText] {
        var counts: [StyledText] = []
        if let values = tileValues(in: layout), values.areCounts { counts = values.legends }

        // No batch is drawn in a territory, which has no links, or if batches take no time.
        let hasNoLatency = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let hidesBatches = layout.isTerritory || (hasFastLinks && hasNoLatency)
        let batches = hidesBatches ? [] : batchEntries(in: layout)
        guard let longBatch = batches.first, let shortBatch = batches.last else { return counts }

        // The wording for counts is shortened first, and then that for batches.
        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let entries: [StyledText] =
            [.joining([longCount, longBatch])] + batches.map { .joining([shortCount, $0]) }
        guard snapshot.scenario.broadcastProtocol.antiEntropy != nil else { return entries }

        // With anti-entropy, the wordings above the shortest width are also offered with its sign
        // appended. These combinations are preferred to all wordings without the sign.
        let shortestColumns = shortCount.columns + shortBatch.columns + Self.gapColumns
        let withAntiEntropy = entries.filter { $0.columns > shortestColumns }
            .flatMap { entry in antiEntropyEntries.map { StyledText.joining([entry, $0]) } }
        return withAntiEntropy.sorted { $0.columns > $1.columns } + entries
    }

    /// Returns the entries for symbols, best first. Each has a start, for the nodes, and an ending,
    /// for the messages. The ending is shortened first.
    ///
    /// ```
    /// ══ mesh of n3  s silent  ◆ repair  ▶ new ▷ redundant
    /// └ mesh, marked nodes ─┘  └── repair, mainEntries ──┘
    /// ```
    private func symbolEntries(in layout: ClusterLayout, includingRepair: Bool) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let main = mainEntries(in: layout)
        let mesh = meshEntries(in: layout)
        let markedNodes = symbolMarkingLegend

        // A repair that is built into the protocol has a name, and gets an entry once it has
        // brought the value to some node.
        var repair: StyledText?
        if includingRepair, let arrivalMap, !arrivalMap.repairedNodes.isEmpty,
            let name = arrivalMap.repairName
        {
            // If anti-entropy has brought the value across a cut, its sign is the only entry.
            let hasAntiEntropy = snapshot.scenario.broadcastProtocol.antiEntropy != nil
            if hasAntiEntropy, let crossing, crossing.isByAntiEntropy { return antiEntropyEntries }
            repair = StyledText.sign(signs.repair, .repair) + .faint(" \(name)")
        }
        let hasOnlyMainEntries = mesh.isEmpty && markedNodes.columns == 0 && repair == nil
        if hasOnlyMainEntries { return main }

        // A protocol with a mesh also sends control messages, which are explained if there is room.
        let control = StyledText.sign(signs.control, .label) + .faint(" control")
        let showsControl = snapshot.hasMesh && !layout.isTerritory
        var endings = main.map { showsControl ? .joining([$0, control]) : $0 } + main
        if let repair { endings = (endings + [.empty]).map { .joining([repair, $0]) } }

        // Only the two longest starts get an ending. After those come the starts alone.
        let starts = (mesh.isEmpty ? [.empty] : mesh).map { StyledText.joining([$0, markedNodes]) }
        let withEndings = starts.prefix(2).flatMap { start in
            endings.map { StyledText.joining([start, $0]) }
        }
        return withEndings + starts + [markedNodes]
    }
}
