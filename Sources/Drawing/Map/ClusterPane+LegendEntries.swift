import Engine

/// The entries from which `ClusterPane+Legend.swift` composes the legend. An entry is a sample of a
/// symbol with its meaning, such as `▷ redundant`.
///
/// Each list here holds alternative wordings, longest first, of which the legend shows at most one.
extension ClusterPane {
    // MARK: Messages and nodes

    /// Returns the entries for the most common symbols of the picture, by the first case that
    /// applies; empty if none need an explanation.
    func mainEntries(in layout: ClusterLayout) -> [StyledText] {
        if layout.isTerritory && !layout.isGrouped { return territoryEntries(in: layout) }
        if hasFastLinks, crossing == nil, snapshot.phase != .finished { return trailEntries }
        guard focus != nil, !snapshot.sendsBatches, crossing == nil else { return [] }
        return messageEntries
    }

    /// The entries for single messages while a value is in focus.
    private var messageEntries: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let new = StyledText.sign(signs.head(.right), .focus)
        let copy = StyledText.sign(signs.hollowHead(.right), .focus)
        let redundant = copy + .faint(" redundant")

        if !snapshot.blockedLinks.isEmpty {
            let cut = StyledText("━ \(signs.cut)", .cut) + .faint(" cut")
            return [.joining([cut, new + .faint(" new"), redundant]), cut]
        }

        if snapshot.scenario.workload.isUnderLoad, snapshot.phase == .operating, !snapshot.hasMesh {
            // Under load, most marks on the map are the messages of other values.
            let useful = StyledText.sign(signs.useful, .label)
            let idle = StyledText.sign(signs.hollow, .redundant)
            return [
                .joining([
                    new + useful + .faint(" useful message"), copy + idle + .faint(" redundant"),
                ]),
                .joining([useful + .faint(" message"), idle + .faint(" redundant")]),
                useful + idle + .faint(" messages"),
            ]
        }

        if followed != nil {
            let link = StyledText("─\(signs.arrows[0])", .tree)
            let path = link + .faint(" value's path")
            let long = link + .faint(" the value's path")
            return [.joining([long, redundant]), .joining([path, redundant]), path]
        }
        return [
            new + .faint(" new to its receiver  ") + redundant, new + .faint(" new ") + redundant,
        ]
    }

    /// Returns the entries for the cells of a territory, in which nodes are patches of colour.
    private func territoryEntries(in layout: ClusterLayout) -> [StyledText] {
        let lacking = TerritoryPicture.lackingCell(of: self, in: layout)
        let sample = StyledText.sign(lacking.glyph, lacking.style)
        if isAboutAllValues {
            let filled = TerritoryPicture.filledCell
            let current = StyledText.sign(filled.glyph, filled.style) + .faint(" up to date")
            let missed = sample + .faint(" has missed values")
            let mixed = StyledText.sign("▄", filled.style) + .faint(" mixed")
            return [[current, missed, mixed], [current, missed], [current]].map { .joining($0) }
        }

        let node = sample + .faint(" node")
        guard arrivalMap != nil else { return [node] }

        let origin = StyledText.sign(ClusterGlyphs(glyphs).fullNode, .plain) + .faint(" origin")
        let next = StyledText.sign("░", lacking.style) + .faint(" next")
        let long = [origin, next + .faint(" to get it"), node + .faint(" without it")]
        return [long, [origin, next, node], [origin, next]].map { .joining($0) }
    }

    /// The entries for trails, the marks of messages that were too quick to be seen in flight.
    private var trailEntries: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let spreading = snapshot.scenario.broadcastProtocol
        let trail = StyledText(
            snapshot.showsLinks ? signs.trailSample : signs.extraTrailSample, .useful)
        let long = trail + .faint(" just arrived")
        guard spreading.antiEntropy != nil, !spreading.rule.sendsNothing else {
            return [trail + .faint(" message that just arrived"), long]
        }
        let gossip = StyledText(signs.extraTrailSample, gossipTrailStyle) + .faint(" gossip")
        return [.joining([long, gossip]), .joining([trail + .faint(" arrived"), gossip]), gossip]
    }

    /// The entries for the mark of anti-entropy.
    var antiEntropyEntries: [StyledText] {
        [" gossip (anti-entropy)", " gossip"].map {
            .sign(ClusterGlyphs(glyphs).repair, .repair) + .faint($0)
        }
    }

    // MARK: Batches

    /// Returns the entries for batches; empty if none is to be seen.
    func batchEntries(in layout: ClusterLayout) -> [StyledText] {
        guard snapshot.sendsBatches else { return [] }
        let hasValuesInFlight = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }

        if snapshot.scenario.broadcastProtocol.batching.sendsEmpty {
            let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
            guard hasValuesInFlight else { return [dot + .faint(" empty batch")] }
            return loadedBatchEntries(in: layout).map { .joining([$0, dot + .faint(" empty")]) }
        }

        // While clients send, the entry also stays in the pause between two values.
        let hasClients = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
        let isQuiet = !hasClients && !hasValuesInFlight && snapshot.valueStates.incomplete.isEmpty
        return isQuiet ? [] : loadedBatchEntries(in: layout)
    }

    /// Returns the entries for batches that are not empty, and for the values queued at a node.
    private func loadedBatchEntries(in layout: ClusterLayout) -> [StyledText] {
        let samples = batchSamples(in: layout)
        let sample = StyledText.label(samples.joined(separator: " "))
        // A second sample is a square, which stands for a batch of any size.
        let long = sample + .faint(samples.count == 1 ? " batch of 3" : " batch")
        let short = sample + .faint(" batch")
        guard let value = focus?.value else { return [long, short] }

        let inFocus = StyledText(ClusterGlyphs.batch(of: 3), .batch)
        let queue = StyledText.label("(3)") + .faint(" queued")
        if snapshot.scenario.workload.isPaced, !snapshot.scenario.workload.isStream {
            // With one value at a time there are hardly any other batches, but queues can be seen.
            return [
                .joining([inFocus + .faint(" batch of 3"), queue]),
                .joining([inFocus + .faint(" batch"), queue]), short,
            ]
        }

        let withValue = StyledText.joining([short, inFocus + .faint(" with value \(value)")])
        let entries = [withValue, long, short]
        guard mayShowQueues(in: layout) else { return entries }
        return entries.map { .joining([$0, queue]) } + [long, short]
    }

    /// Returns true if the links are quiet enough for the picture to show queues. The limit is
    /// generous, so that the legend does not flicker with each of a hub's rounds.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        let loadedCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return !layout.showsNumbers && loadedCount <= 2 * ClusterPicture.maxProminentMessages
    }

    /// Returns the forms that a batch of three values has in `layout`: `[3]`, `3▸` or `■`.
    private func batchSamples(in layout: ClusterLayout) -> [String] {
        let signs = ClusterGlyphs(glyphs)
        let bracketed = ClusterGlyphs.batch(of: 3)
        let overlay = snapshot.drawnOverlay.base
        if overlay.hasLinksOutsideTree, layout.size.columns == 3 { return [bracketed] }
        guard layout.size.rows == 1, snapshot.showsLinks, !layout.isGrouped else {
            return [bracketed]
        }

        // Only short links with a batch for each direction have no room for brackets.
        let bare = "3\(signs.arrows[0])"
        if overlay.isUndirected { return overlay == .star ? [bare] : [bare, "\(signs.batch)"] }
        return layout.size.columns < 3 ? [bracketed, "\(signs.batch)"] : [bracketed]
    }

}
