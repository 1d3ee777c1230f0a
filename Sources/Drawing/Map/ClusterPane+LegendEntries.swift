import Engine

/// The entries from which the legend below the map is composed. An entry is a sample of a symbol
/// with its meaning, such as `▷ redundant`.
///
/// Each list here holds alternative wordings, best first, of which the legend shows at most one.
/// The `focus` is the value that the picture is about.
extension ClusterPane {
    /// The small arrowhead in samples such as `3▸`.
    private var rightArrow: Unicode.Scalar { ClusterGlyphs(glyphs).arrows[0] }

    // MARK: Messages and nodes

    /// Returns the entries for the most common symbols of the picture, by the first case that
    /// applies; empty if none need an explanation.
    func mainEntries(in layout: ClusterLayout) -> [StyledText] {
        if layout.isUngroupedTerritory { return territoryEntries(in: layout) }

        // Once the value has crossed a healed cut, the legend is about that repair instead.
        let hasCrossedCut = crossing != nil
        if hasCrossedCut { return [] }

        if hasFastLinks, snapshot.phase != .finished { return trailEntries }
        // Batches have their own entries.
        let showsSingleMessages = focus != nil && !snapshot.sendsBatches
        return showsSingleMessages ? messageEntries : []
    }

    /// The entries for single messages while a value is in focus. A message with that value is an
    /// arrowhead: solid if the value is `new` to its receiver, and hollow if it is a `copy`.
    private var messageEntries: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let new = StyledText.sign(signs.head(.right), .focus)
        let copy = StyledText.sign(signs.hollowHead(.right), .focus)
        let redundant = copy + .faint(" redundant")

        if !snapshot.blockedLinks.isEmpty {
            let cut = StyledText("━ \(signs.cut)", .cut) + .faint(" cut")
            return [.joining([cut, new + .faint(" new"), redundant]), cut]
        }

        let valuesOverlap = snapshot.scenario.workload.isUnderLoad && snapshot.phase == .operating
        if valuesOverlap, !snapshot.hasMesh { return entriesUnderLoad(new: new, copy: copy) }

        let showsValuePath = followed != nil
        if showsValuePath {
            let link = StyledText("─\(rightArrow)", .tree)
            let path = link + .faint(" value's path")
            let long = link + .faint(" the value's path")
            return [.joining([long, redundant]), .joining([path, redundant]), path]
        }
        return [
            new + .faint(" new to its receiver  ") + redundant, new + .faint(" new ") + redundant,
        ]
    }

    /// Returns the entries for messages while many values spread at once. Messages with other
    /// values than the one in focus are dots, solid or hollow like the arrowheads `new` and `copy`.
    private func entriesUnderLoad(new: StyledText, copy: StyledText) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let solidDot = StyledText.sign(signs.useful, .label)
        let hollowDot = StyledText.sign(signs.hollow, .redundant)

        let useful = new + solidDot + .faint(" useful message")
        let redundant = copy + hollowDot + .faint(" redundant")
        return [
            .joining([useful, redundant]),
            .joining([solidDot + .faint(" message"), hollowDot + .faint(" redundant")]),
            solidDot + hollowDot + .faint(" messages"),
        ]
    }

    /// Returns the entries for the cells of a territory, in which nodes are patches of colour.
    private func territoryEntries(in layout: ClusterLayout) -> [StyledText] {
        let lacking = TerritoryPicture.lackingCell(of: self, in: layout)
        let lackingSample = StyledText.sign(lacking.glyph, lacking.style)
        if isAboutAllValues {
            let filled = TerritoryPicture.filledCell
            let current = StyledText.sign(filled.glyph, filled.style) + .faint(" up to date")
            let missed = lackingSample + .faint(" has missed values")
            let mixed = StyledText.sign("▄", filled.style) + .faint(" mixed")
            return [[current, missed, mixed], [current, missed], [current]].map { .joining($0) }
        }

        let node = lackingSample + .faint(" node")
        let showsArrivalTimes = arrivalMap != nil
        guard showsArrivalTimes else { return [node] }

        let origin = StyledText.sign(ClusterGlyphs(glyphs).fullNode, .plain) + .faint(" origin")
        let next = StyledText.sign("░", lacking.style) + .faint(" next")
        let long = [origin, next + .faint(" to get it"), node + .faint(" without it")]
        return [long, [origin, next, node], [origin, next]].map { .joining($0) }
    }

    /// The entries for trails, the marks of messages that were too quick to be seen in flight.
    private var trailEntries: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let broadcast = snapshot.scenario.broadcastProtocol
        // Trails along links look different from the "extra" trails between unlinked nodes.
        let trail = StyledText(
            snapshot.showsLinks ? signs.trailSample : signs.extraTrailSample, .useful)
        let long = trail + .faint(" just arrived")

        // Anti-entropy ("gossip") needs an entry of its own only beside other messages.
        let hasTwoKindsOfTrails = broadcast.antiEntropy != nil && !broadcast.rule.sendsNothing
        guard hasTwoKindsOfTrails else {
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

        // While clients send, the entry stays even if no batch is in flight at this moment.
        let areClientsSending = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
        let isQuiet =
            !areClientsSending && !hasValuesInFlight && snapshot.valueStates.incomplete.isEmpty
        return isQuiet ? [] : loadedBatchEntries(in: layout)
    }

    /// Returns the entries for batches that are not empty, and for the values queued at a node.
    /// They are put together from parts such as these:
    ///
    /// ```
    /// [3] batch of 3     any batch
    /// [3] with value 5   a batch with the value in focus, which has a style of its own
    /// (3) queued         the values that wait at a node
    /// ```
    private func loadedBatchEntries(in layout: ClusterLayout) -> [StyledText] {
        let samples = batchSamples(in: layout)
        let sample = StyledText.label(samples.joined(separator: " "))
        let anyBatch = sample + .faint(" batch")
        // A second sample is `■`, which shows no size, so the words then name none either.
        let anyBatchWithSize = samples.count == 1 ? sample + .faint(" batch of 3") : anyBatch
        let general = [anyBatchWithSize, anyBatch]
        guard let value = focus?.value else { return general }

        let focusSample = StyledText(ClusterGlyphs.batch(of: 3), .batch)
        let queue = StyledText.label("(3)") + .faint(" queued")

        // With one value at a time, nearly all batches carry the value in focus.
        let workload = snapshot.scenario.workload
        let hasOneValueAtATime = workload.isPaced && !workload.isStream
        if hasOneValueAtATime {
            return [
                .joining([focusSample + .faint(" batch of 3"), queue]),
                .joining([focusSample + .faint(" batch"), queue]),
                anyBatch,
            ]
        }

        let bothKinds = StyledText.joining([anyBatch, focusSample + .faint(" with value \(value)")])
        let entries = [bothKinds] + general
        guard mayShowQueues(in: layout) else { return entries }
        return entries.map { .joining([$0, queue]) } + general
    }

    /// Returns true if the legend should explain queues, such as `(3)` beside a node.
    ///
    /// The picture draws queues only while at most `maxProminentMessages` batches are in flight.
    /// The legend allows twice as many, so that its entry does not come and go with each burst.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        let loadedCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return !layout.showsNumbers && loadedCount <= 2 * ClusterPicture.maxProminentMessages
    }

    /// Returns the forms that a batch of three values is expected to have in `layout`.
    ///
    /// The picture draws `[3]` where a link has room for it, or else `3▸`, or else `■`. This
    /// function does not measure the links, but judges by the topology and the size of the nodes.
    private func batchSamples(in layout: ClusterLayout) -> [String] {
        let bracketed = ClusterGlyphs.batch(of: 3)
        let bare = "3\(rightArrow)"
        let square = "\(ClusterGlyphs(glyphs).batch)"
        let topology = snapshot.drawnOverlay.base

        let isHeap = topology.hasLinksOutsideTree
        let hasUnpaddedShortNames = layout.size.columns == 3  // As in `n10`.
        if isHeap && hasUnpaddedShortNames { return [bracketed] }

        // Nodes that are only one row high suggest a crowded picture, in which links are short.
        let hasShortLinks = layout.size.rows == 1 && snapshot.showsLinks && !layout.isGrouped
        guard hasShortLinks else { return [bracketed] }

        // A two-way link may have to hold a batch for each direction, and has no room for brackets.
        if topology.isUndirected { return topology == .star ? [bare] : [bare, square] }

        let isTooNarrowForNames = layout.size.columns <= ClusterLayout.NodeSize.number.columns
        return isTooNarrowForNames ? [bracketed, square] : [bracketed]
    }
}
