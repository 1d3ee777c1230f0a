import Engine

/// The texts that can follow the scale of colours in the legend below the map.
///
/// A *choice* is one such text, made of one or more explanations: `-8 lacks 8  [3] batch`. Each
/// function here returns a list of choices, best first, of which the legend shows the first that
/// fits. They are joined from the lists called `…Entries`, which hold the wordings of one part,
/// again best first.
extension ClusterPane {
    // MARK: Numbers

    /// Returns the choices for the numbers in the picture; empty if it has none. These are the
    /// counts of missing values that nodes show, such as `-8`, and the sizes of batches.
    func numberEntries(in layout: ClusterLayout) -> [StyledText] {
        let counts = countEntries(in: layout)
        let batches = explainsBatches(in: layout) ? batchEntries(in: layout) : []
        guard let longBatch = batches.first, let shortBatch = batches.last else { return counts }

        // The wording for counts is shortened first, and then that for batches:
        //
        //     -8 lacks 8 values  [3] batch of 3
        //     -8 lacks 8  [3] batch of 3
        //     -8 lacks 8  [3] batch
        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let longest = StyledText.joining([longCount, longBatch])
        let choices = [longest] + [shortCount].each(followedBy: batches)
        guard hasAntiEntropy else { return choices }

        // Anti-entropy, which the screen also calls gossip, has the sign `◆`. If the protocol has
        // anti-entropy, choices that end in that sign come before all of these, the widest first:
        //
        //     -8 lacks 8 values  [3] batch of 3  ◆ gossip
        //     -8 lacks 8  [3] batch of 3  ◆ gossip
        //
        // Readable numbers matter more than the sign, so the tersest choice gets no sign. That is
        // `-8 lacks 8  [3] batch` or, without counts, `[3] batch`. The list can hold that text more
        // than once, so the filter goes by width, and not by position. Without counts, the limit
        // still includes the gap, and is 11 columns: `[3] batch` has 9, and gets no sign, while
        // `[3] batch of 3` has 14, and gets one.
        let tersestColumns = shortCount.columns + LegendRow.gapColumns + shortBatch.columns
        let allButTersest = choices.filter { $0.columns > tersestColumns }
        let withAntiEntropy = allButTersest.each(followedBy: antiEntropyEntries)
        return withAntiEntropy.sorted { $0.columns > $1.columns } + choices
    }

    /// Returns the entries for counts such as `-8`; empty if the nodes list their values instead,
    /// or show none.
    private func countEntries(in layout: ClusterLayout) -> [StyledText] {
        guard let values = tileValues(in: layout), values.areCounts else { return [] }
        return values.legends
    }

    /// Returns false for the two kinds of picture that hide batches. The protocol is not checked
    /// here, because `batchEntries` is empty for a protocol that sends no batches.
    private func explainsBatches(in layout: ClusterLayout) -> Bool {
        // In a territory, the nodes are patches of colour without links.
        if layout.isTerritory { return false }

        // Without latency, a batch arrives at once, and can be seen only as a *trail*, the path
        // that it took. The legend explains trails if the pane's creator has set `hasFastLinks`.
        // The dashboard sets it if the latency is below the time of a frame, but it is false by
        // default.
        let hasNoLatency = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let leavesOnlyTrails = hasFastLinks && hasNoLatency
        return !leavesOnlyTrails
    }

    private var hasAntiEntropy: Bool { snapshot.scenario.broadcastProtocol.antiEntropy != nil }

    // MARK: Symbols

    /// Returns the choices for symbols. Each has a start, for the nodes, and an ending, for the
    /// messages. The ending is shortened first.
    ///
    /// ```
    /// ══ mesh of n3  s silent  ◆ repair  ▶ new ▷ redundant
    /// └────── start ────────┘  └───────── ending ────────┘
    /// ```
    ///
    /// A *mesh* is the neighbours to which a node pushes values. A *repair* brings nodes values
    /// that they have missed, for example by anti-entropy or by retries.
    func symbolEntries(in layout: ClusterLayout, includingRepair: Bool) -> [StyledText] {
        let repair = includingRepair ? repairEntry : nil

        // There is one sign for repairs, `◆`, with two wordings:
        //
        // - Anti-entropy has brought the value across a healed partition. The picture is about that
        //   event, so `◆ gossip` (`antiEntropyEntries`) is the only symbol explained.
        // - Otherwise, the sign has the name of the protocol's repair (`repairEntry`), and is one
        //   symbol among others.
        if repair != nil && hasCrossedPartitionByAntiEntropy { return antiEntropyEntries }

        let mesh = meshEntries(in: layout)
        let markedNodes = symbolMarkingLegend  // Such as `s silent` or `* hub`; often empty.
        let messages = mainEntries(in: layout)  // Such as `▶ new ▷ redundant`.
        if mesh.isEmpty && markedNodes.columns == 0 && repair == nil { return messages }

        let meshParts: [StyledText] = mesh.isEmpty ? [.empty] : mesh
        let starts = meshParts.each(followedBy: [markedNodes])

        // The choices, best first:
        // 1. `withEndings`: mesh, marked nodes and an ending. Only the two best starts are tried.
        // 2. `starts`: mesh and marked nodes.
        // 3. The marked nodes alone.
        let allEndings = endings(messages: messages, repair: repair, in: layout)
        let withEndings = starts.prefix(2).each(followedBy: allEndings)
        return withEndings + starts + [markedNodes]
    }

    private var hasCrossedPartitionByAntiEntropy: Bool {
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

    /// Returns the endings for `symbolEntries`. If there is a `repair` entry, each begins with it.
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
