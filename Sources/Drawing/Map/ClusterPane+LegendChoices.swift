import Engine

/// The entries that can follow the scale of colours in the legend below the map. An entry explains
/// one or more signs in the picture: `-8 lacks 8  [3] batch`.
///
/// Each list of entries holds alternative wordings, best first, of which the legend shows the first
/// that fits. This file joins the lists for single signs into lists for several.
extension ClusterPane {
    // MARK: Numbers

    /// Returns the entries for the numbers in the picture; empty if it has none. These are the
    /// counts of missing values that nodes show, such as `-8`, and the sizes of batches.
    func numberWordings(in layout: ClusterLayout) -> [StyledText] {
        let counts = countEntries(in: layout)
        let batches = canShowBatches(in: layout) ? batchWordings(in: layout) : []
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

        // Entries that also explain anti-entropy, `◆ gossip`, come first. Readable numbers matter
        // more than that sign, so it is added only to the wider entries.
        let tersestColumns = shortCount.columns + LegendRow.gapColumns + shortBatch.columns
        let wider = entries.filter { $0.columns > tersestColumns }
        let withAntiEntropy = wider.each(followedBy: antiEntropyWordings)
        return withAntiEntropy.sorted { $0.columns > $1.columns } + entries
    }

    /// Returns the entries for counts such as `-8`; empty if the nodes list their values instead,
    /// or show none.
    private func countEntries(in layout: ClusterLayout) -> [StyledText] {
        guard let values = tileValues(in: layout), values.areCounts else { return [] }
        return values.legends
    }

    /// Returns true if batches in flight could be seen in the picture.
    private func canShowBatches(in layout: ClusterLayout) -> Bool {
        // In a territory, the nodes are patches of colour without links.
        if layout.isTerritory { return false }

        // Without latency, a batch arrives at once. A pane with fast links explains the trail that
        // it leaves instead.
        let hasNoLatency = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let leavesOnlyTrails = hasFastLinks && hasNoLatency
        return !leavesOnlyTrails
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
    /// that they have missed, for example by anti-entropy or by retries.
    func symbolWordings(in layout: ClusterLayout, includingRepair: Bool) -> [StyledText] {
        let repair = includingRepair ? repairEntry : nil

        // Once anti-entropy has brought the value across a healed cut, the picture is about
        // that event, and no other symbol is explained.
        if repair != nil && hasCrossedCutByAntiEntropy { return antiEntropyWordings }

        let mesh = meshWordings(in: layout)
        let markedNodes = symbolMarkingLegend  // Such as `s silent` or `* hub`; often empty.
        let messages = commonSymbolWordings(in: layout)  // Such as `▶ new ▷ redundant`.
        if mesh.isEmpty && markedNodes.columns == 0 && repair == nil { return messages }

        let meshParts: [StyledText] = mesh.isEmpty ? [.empty] : mesh
        let starts = meshParts.each(followedBy: [markedNodes])

        // Only the two best starts get an ending.
        let allEndings = endings(messages: messages, repair: repair, in: layout)
        let withEndings = starts.prefix(2).each(followedBy: allEndings)
        return withEndings + starts + [markedNodes]
    }

    private var hasCrossedCutByAntiEntropy: Bool {
        guard hasAntiEntropy, let arrivalAcrossCut else { return false }
        return arrivalAcrossCut.isByRepair
    }

    /// The sign and name of the protocol's repair, such as `◆ anti-entropy` or `◆ retries`; nil
    /// until a repair has brought the value to some node.
    private var repairEntry: StyledText? {
        guard let arrivalMap, !arrivalMap.repairedNodes.isEmpty, let name = arrivalMap.repairName
        else { return nil }
        return StyledText.sign(ClusterGlyphs(glyphs).repair, .repair) + .faint(" \(name)")
    }

    /// Returns the endings for `symbolWordings`. If there is a `repair` entry, each begins with it.
    private func endings(messages: [StyledText], repair: StyledText?, in layout: ClusterLayout)
        -> [StyledText]
    {
        // A protocol with a mesh also sends control messages, which are explained if there is room.
        let control = StyledText.sign(ClusterGlyphs(glyphs).control, .label) + .faint(" control")
        let showsControl = snapshot.hasMesh && !layout.isTerritory
        let wordings = showsControl ? messages.each(followedBy: [control]) + messages : messages

        guard let repair else { return wordings }
        return [repair].each(followedBy: wordings + [.empty])
    }
}

extension Sequence<StyledText> {
    /// Returns each text joined with each ending: for `a, b` and `x, y`, the texts `a  x`, `a  y`,
    /// `b  x` and `b  y`.
    func each(followedBy endings: [StyledText]) -> [StyledText] {
        flatMap { start in endings.map { StyledText.joining([start, $0]) } }
    }
}
