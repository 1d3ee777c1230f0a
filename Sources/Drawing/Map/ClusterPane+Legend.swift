import Engine

/// The legend: the line that explains the colours and the main symbols of the picture.
///
/// ```
/// reached after 0 ████████████ 800 ms  ▶ new to its receiver  ▷ redundant
/// └───────────── scale ─────────────┘  └──────────── entries ───────────┘
/// ```
///
/// Every part comes as a list of alternatives, longest or best first. The functions here combine
/// the lists in order of preference, and `line(of:after:within:)` picks what fits. "Essential"
/// entries explain numbers in the picture, such as the `[3]` of a batch, and outrank the others.
/// `nodeMarkLegend` explains the symbols with which a protocol marks nodes; it may be empty.
extension ClusterPane {
    /// The width of the space between two parts of the legend.
    private static let gapColumns = 2
    /// The number of scales, at the end of their list, that lack a heading such as `reached after`.
    private static let bareScaleCount = 2

    /// Returns a brief legend for a picture in `area`, at most `columns` wide: the scale of arrival
    /// times and the essential entries, but not the main symbols.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        let layout = restingLayout(in: area)
        if let marks { return marks.legend(of: layout, within: columns) }
        guard arrivalMap != nil else { return .empty }

        let essentials = essentialEntries(in: layout)
        let withNodeMarks = essentials.map { StyledText.joining([nodeMarkLegend, $0]) }
        let onlyNodeMarks = StyledText.joining([nodeMarkLegend, .empty])
        let choices = withNodeMarks + essentials + [onlyNodeMarks]
        return line(of: choices, after: scales(in: layout), within: columns)
    }

    /// Returns the full legend for a picture in `area`, with the main symbols if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: restingLayout(in: area), within: columns)
    }

    /// Returns the scale with the main symbols, or with a note if some links between groups are
    /// hidden. The `membership` and `marks` overlays have legends of their own.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(of: layout, in: self, within: columns) }
        if let marks { return marks.legend(of: layout, within: columns) }

        let scales = scales(in: layout)
        let scale = scales.first { $0.columns <= columns } ?? .empty
        if let groups = layout.groups, groups.hiddenLinkCount > 0 {
            let notes = notesOnHiddenLinks(of: groups)
            let lines = notes.map { StyledText.joining([scale, .faint($0)], by: "   ") }
            return lines.first { $0.columns <= columns } ?? scale
        }

        let line = lineWithSymbols(in: layout, after: scales, within: columns)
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
    private func lineWithSymbols(
        in layout: ClusterLayout, after scales: [StyledText], within columns: Int
    ) -> StyledText {
        let essentials = essentialEntries(in: layout)
        let isRepairExplained = essentials.first?.spans.contains { $0.style == .repair } ?? false
        let symbols = symbolEntries(in: layout, explainsRepair: !isRepairExplained)

        let headedScales = scales.dropLast(Self.bareScaleCount)
        let roomBesideHeading = columns - Self.gapColumns - (headedScales.last?.columns ?? 0)
        func leavingRoomForHeading(_ choices: [StyledText]) -> [StyledText] {
            choices.filter { $0.columns <= roomBesideHeading }
        }

        guard let longestEssential = essentials.first else {
            // A value set such as `{0-4}` nearly explains itself, so its entry never displaces all
            // the symbols.
            let setEntries = tileValues(in: layout)?.legends ?? []
            let withSets = (symbols.isEmpty ? [.empty] : symbols).flatMap { symbol in
                setEntries.map { StyledText.joining([$0, symbol]) }
            }
            // The heading of the scale matters more than the symbols, except for the repair that
            // has crossed a cut.
            let allowedScales = crossing == nil ? headedScales : scales.dropLast()
            let choices = leavingRoomForHeading(withSets) + symbols
            return line(of: choices, after: Array(allowedScales), within: columns)
        }

        let starts = snapshot.sendsBatches ? [longestEssential] : essentials
        let withSymbols = starts.flatMap { start in symbols.map { StyledText.joining([start, $0]) }
        }
        let withNodeMarks = essentials.map { StyledText.joining([nodeMarkLegend, $0]) }
        let preferred = leavingRoomForHeading(withSymbols + withNodeMarks.dropLast())
        let choices = preferred + withNodeMarks + essentials

        // An unexplained number on the map is worse than colours without a scale.
        let columnsForBoth =
            (essentials.last?.columns ?? 0) + Self.gapColumns + (scales.last?.columns ?? 0)
        let dropsScale = columnsForBoth > columns && essentials.contains { $0.columns <= columns }
        return line(of: choices, after: dropsScale ? [] : scales, within: columns)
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
        // After a cut, the nodes that it has held up matter more than their exact times.
        if form == .colors, crossing != nil, arrivalMap.isRepaired {
            return arrivalMap.legendsAfterCut
        }
        if form == .colors || layout.size == .dot { return arrivalMap.legends(form) }

        // Otherwise the time is a mark beside each node, if the layout has room for that.
        let lacksRoomForMarks = layout.showsNumbers || (layout.isGrouped && !layout.hasTileMargins)
        return lacksRoomForMarks ? [] : arrivalMap.markLegends(form)
    }

    /// Returns the entries for the numbers in the picture, longest first: counts of values in the
    /// nodes, and sizes of batches. Empty if there are no such numbers.
    private func essentialEntries(in layout: ClusterLayout) -> [StyledText] {
        var counts: [StyledText] = []
        if let values = tileValues(in: layout), values.areCounts { counts = values.legends }

        // Without latency, no batch is ever in flight.
        let isInstant = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let hidesBatches = layout.isTerritory || (hasFastLinks && isInstant)
        let batches = hidesBatches ? [] : batchEntries(in: layout)
        guard let shortBatch = batches.last else { return counts }

        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let entries: [StyledText] =
            [.joining([longCount, batches[0]])] + batches.map { .joining([shortCount, $0]) }
        guard snapshot.scenario.broadcastProtocol.antiEntropy != nil else { return entries }

        // The marks of anti-entropy matter more than the longer words for batches.
        let shortestColumns = shortCount.columns + shortBatch.columns + Self.gapColumns
        let withGossip = entries.filter { $0.columns > shortestColumns }
            .flatMap { entry in antiEntropyEntries.map { StyledText.joining([entry, $0]) } }
        return withGossip.sorted { $0.columns > $1.columns } + entries
    }

    /// Returns the entries for symbols, best first. From left to right, and in order of priority,
    /// they explain the mesh, the marked nodes, the repair, and the `mainEntries`.
    private func symbolEntries(in layout: ClusterLayout, explainsRepair: Bool) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let main = mainEntries(in: layout)
        let mesh = meshSymbols(in: layout)
        let nodeMarks = nodeMarkLegend

        var repair: StyledText?
        if explainsRepair, let arrivalMap, !arrivalMap.repairedNodes.isEmpty,
            let name = arrivalMap.repairName
        {
            let hasGossipCrossedCut =
                crossing?.isByAntiEntropy == true
                && snapshot.scenario.broadcastProtocol.antiEntropy != nil
            if hasGossipCrossedCut { return antiEntropyEntries }
            repair = StyledText.sign(signs.repair, .repair) + .faint(" \(name)")
        }
        guard !mesh.isEmpty || nodeMarks.columns > 0 || repair != nil else { return main }

        let control = StyledText.sign(signs.control, .label) + .faint(" control")
        let hasControl = snapshot.hasMesh && !layout.isTerritory
        var endings = main.map { hasControl ? .joining([$0, control]) : $0 } + main
        if let repair { endings = (endings + [.empty]).map { .joining([repair, $0]) } }

        let starts = (mesh.isEmpty ? [.empty] : mesh).map { StyledText.joining([$0, nodeMarks]) }
        let complete = starts.prefix(2).flatMap { start in
            endings.map { StyledText.joining([start, $0]) }
        }
        return complete + starts + [nodeMarks]
    }
}
