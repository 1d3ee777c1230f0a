import Engine

/// The ways to word the part of the map's legend that explains numbers and symbols.
///
/// An *entry* explains one sign in the picture: `* hub`. A *wording* is a line of one or more
/// entries: `-8 lacks 8  * hub`. Each list of wordings holds alternatives, best first, of which
/// the legend shows at most one.
extension ClusterPane {
    // MARK: Numbers

    /// Returns the wordings for the numbers in the picture; empty if it has none. These are the
    /// counts of missing values that nodes show, such as `-8`, and the sizes of marks.
    func numberWordings(in layout: ClusterLayout) -> [StyledText] {
        let counts = countWordings(in: layout)
        let batches = canShowBatches(in: layout) ? markWordings(in: layout) : []
        guard let longBatch = batches.first, let shortBatch = batches.last else { return counts }

        // The entry for counts is shortened first, and then that for marks.
        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let longest = StyledText.joining([longCount, longBatch])
        let wordings = [longest] + [shortCount].each(followedBy: batches)
        guard hasAntiEntropy else { return wordings }

        // Readable numbers matter more than the entry for anti-entropy, `◆ gossip`, so the tersest
        // wording does not get it. That wording is told by its width, as it may be repeated.
        let tersestColumns = shortCount.columns + LegendRow.gapColumns + shortBatch.columns
        let allButTersest = wordings.filter { $0.columns > tersestColumns }
        return allButTersest.each(followedBy: Array(antiEntropyWordings.suffix(1))) + wordings
    }

    /// Returns the wordings for counts such as `-8`; empty if the nodes list their values instead,
    /// or show none.
    private func countWordings(in layout: ClusterLayout) -> [StyledText] {
        guard let values = tileValues(in: layout), values.areCounts else { return [] }
        return values.legends
    }

    /// Returns true if batches in flight could be seen in the picture.
    private func canShowBatches(in layout: ClusterLayout) -> Bool {
        // A territory shows a large cluster as patches of colour, without links.
        if layout.isTerritory { return false }

        // On links that are fast for the speed of playback, a batch is seen only if a frame catches
        // it in flight. Without any latency, no frame does.
        let hasNoLatency = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let arrivesUnseen = hasFastLinks && hasNoLatency
        return !arrivesUnseen
    }

    private var hasAntiEntropy: Bool { snapshot.scenario.broadcastProtocol.antiEntropy != nil }

    // MARK: Symbols

    /// Returns the wordings for symbols. A full wording has a start, for the nodes, and an ending,
    /// for the messages:
    ///
    /// ```
    /// ══ mesh  ─ peer  s silent  ◆ repair  ▶ new ▷ redundant
    /// └──── mesh ───┘  └ marks┘  └repair┘  └─── messages ──┘
    /// └──────── start ────────┘  └───────── ending ────────┘
    /// ```
    ///
    /// - The *mesh* of a node is the peers to which it pushes values; it may have other peers too.
    /// - A *mark* is a character that the protocol puts on some nodes, such as `s` or `*`.
    /// - A *repair* brings nodes values that they have missed, as anti-entropy and retries do.
    func symbolWordings(in layout: ClusterLayout, includingRepair: Bool) -> [StyledText] {
        let repair = includingRepair ? repairEntry : nil

        // Once anti-entropy has brought the value across a healed cut (a network partition), the
        // picture is about that event, and no other symbol is explained.
        if repair != nil && hasCrossedCutByAntiEntropy { return antiEntropyWordings }

        let mesh = meshWordings(in: layout)
        let marks = nodeMarkEntries
        let messages = commonSymbolWordings(in: layout)
        let hasOnlyMessages = mesh == nil && marks.columns == 0 && repair == nil
        if hasOnlyMessages { return messages }

        let longAndBriefMesh: [StyledText] =
            if let mesh { [mesh.long, mesh.brief] } else { [.empty] }
        let starts = longAndBriefMesh.each(followedBy: [marks])
        let allEndings = endings(messages: messages, repair: repair, in: layout)

        // As room runs out, the wordings lose one part after another.
        var wordings = starts.each(followedBy: allEndings)  // ══ mesh  ─ peer  s silent  ◆ repair
        wordings += starts  // ══ mesh  ─ peer  s silent
        if let bareMesh = mesh?.withoutOtherPeers {
            wordings.append(.joining([bareMesh, marks]))  // ══ mesh  s silent
        }
        wordings.append(marks)  // s silent
        return wordings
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
