import Engine

/// The choices for the part of the legend that follows the scale of arrival times. Each function
/// returns alternatives, best first, of which `ClusterPane+Legend.swift` shows at most one.
///
/// A choice is joined from entries, such as `▷ redundant`, whose wordings are mostly in
/// `ClusterPane+LegendEntries.swift`.
extension ClusterPane {
    // MARK: Numbers

    /// Returns the entries for the numbers in the picture; empty if it has none. These are the
    /// counts of missing values that nodes show, such as `-8`, and the sizes of batches.
    func numberEntries(in layout: ClusterLayout) -> [StyledText] {
        let counts = countEntries(in: layout)
        let batches = drawsBatches(in: layout) ? batchEntries(in: layout) : []
        guard let longBatch = batches.first, let shortBatch = batches.last else { return counts }

        // The wording for counts is shortened first, and then that for batches:
        //
        //     -8 lacks 8 values  [3] batch of 3
        //     -8 lacks 8  [3] batch of 3
        //     -8 lacks 8  [3] batch
        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let longest = StyledText.joining([longCount, longBatch])
        let entries = [longest] + [shortCount].each(followedBy: batches)
        guard hasAntiEntropy else { return entries }

        // It is better to explain the sign of anti-entropy too, unless that leaves only the tersest
        // wording for the numbers.
        let tersestColumns = shortCount.columns + LegendRow.gapColumns + shortBatch.columns
        let fullerEntries = entries.filter { $0.columns > tersestColumns }
        let withAntiEntropy = fullerEntries.each(followedBy: antiEntropyEntries)
        return withAntiEntropy.sorted { $0.columns > $1.columns } + entries
    }

    /// Returns the entries for counts such as `-8`; empty if the nodes list their values instead,
    /// or show none.
    private func countEntries(in layout: ClusterLayout) -> [StyledText] {
        guard let values = tileValues(in: layout), values.areCounts else { return [] }
        return values.legends
    }

    /// Returns false for a territory, whose nodes are patches of colour without links, and if
    /// batches take no time, so that they leave only trails.
    private func drawsBatches(in layout: ClusterLayout) -> Bool {
        if layout.isTerritory { return false }
        let hasNoLatency = snapshot.scenario.network.meanLatencies.upperBound == .zero
        return !(hasFastLinks && hasNoLatency)
    }

    private var hasAntiEntropy: Bool { snapshot.scenario.broadcastProtocol.antiEntropy != nil }

    // MARK: Symbols

    /// Returns the entries for symbols. Each has a start, for the nodes, and an ending, for the
    /// messages. The ending is shortened first.
    ///
    /// ```
    /// ══ mesh of n3  s silent  ◆ repair  ▶ new ▷ redundant
    /// └────── start ────────┘  └───────── ending ────────┘
    /// ```
    ///
    /// A *mesh* is the neighbours to which a node pushes values. A *repair* brings nodes values
    /// that they have missed, by anti-entropy or by a mechanism that is built into the protocol.
    func symbolEntries(in layout: ClusterLayout, includingRepair: Bool) -> [StyledText] {
        let repair = includingRepair ? namedRepairEntry : nil

        // If anti-entropy has brought the value across a cut, its sign takes the place of the
        // repair's entry, and of all others.
        if repair != nil, hasAntiEntropy, let crossing, crossing.isByAntiEntropy {
            return antiEntropyEntries
        }

        let mesh = meshEntries(in: layout)
        let markedNodes = symbolMarkingLegend
        if mesh.isEmpty && markedNodes.columns == 0 && repair == nil {
            return mainEntries(in: layout)
        }

        // Only the two longest starts get an ending. After those come the starts alone.
        let meshParts: [StyledText] = mesh.isEmpty ? [.empty] : mesh
        let starts = meshParts.each(followedBy: [markedNodes])
        let withEndings = starts.prefix(2).each(followedBy: endings(in: layout, repair: repair))
        return withEndings + starts + [markedNodes]
    }

    /// The entry for a repair that is built into the protocol, and so has a name of its own; nil
    /// until a repair has brought the value to some node.
    private var namedRepairEntry: StyledText? {
        guard let arrivalMap, !arrivalMap.repairedNodes.isEmpty, let name = arrivalMap.repairName
        else { return nil }
        return StyledText.sign(ClusterGlyphs(glyphs).repair, .repair) + .faint(" \(name)")
    }

    /// Returns the endings for `symbolEntries`. If there is a `repair` entry, each begins with it.
    private func endings(in layout: ClusterLayout, repair: StyledText?) -> [StyledText] {
        // A protocol with a mesh also sends control messages, which are explained if there is room.
        let main = mainEntries(in: layout)
        let control = StyledText.sign(ClusterGlyphs(glyphs).control, .label) + .faint(" control")
        let showsControl = snapshot.hasMesh && !layout.isTerritory
        let messages = showsControl ? main.each(followedBy: [control]) + main : main

        guard let repair else { return messages }
        return [repair].each(followedBy: messages + [.empty])
    }
}

extension Sequence<StyledText> {
    /// Returns each text joined with each ending: for `a, b` and `x, y`, the texts `a  x`, `a  y`,
    /// `b  x` and `b  y`.
    func each(followedBy endings: [StyledText]) -> [StyledText] {
        flatMap { start in endings.map { StyledText.joining([start, $0]) } }
    }
}
