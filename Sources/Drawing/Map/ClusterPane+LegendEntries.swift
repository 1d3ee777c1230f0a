import Engine

/// The entries from which the legend below the map is composed. An entry is a sample of a symbol
/// with its meaning, such as `▷ redundant`.
///
/// Each list here holds alternative wordings, best first, of which the legend shows at most one.
/// The `focus` is the value that the picture is about.
extension ClusterPane {
    /// The small arrowhead in samples such as `3▸`. The `arrows` begin with the one to the right.
    var smallRightArrow: Unicode.Scalar { ClusterGlyphs(glyphs).arrows[0] }

    /// Returns the entries for the most common symbols of the picture, by the first case that
    /// applies; empty if none need an explanation. In a *territory*, the nodes are patches of
    /// colour without links.
    func commonSymbolWordings(in layout: ClusterLayout) -> [StyledText] {
        if layout.isUngroupedTerritory { return territoryEntries(in: layout) }

        // Once the value has crossed a healed cut, the legend is about that repair instead.
        if arrivalAcrossCut != nil { return [] }

        // On fast links, most messages are seen only as trails after they have arrived.
        if hasFastLinks, snapshot.phase != .finished { return trailEntries }

        // Batches have their own entries, from `batchWordings`.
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

        let valuesOverlap =
            snapshot.scenario.workload.mayOverlapValues && snapshot.phase == .operating
        if valuesOverlap, !snapshot.hasMesh {
            return entriesForOverlappingValues(new: new, copy: copy)
        }

        if followedValue != nil {
            let link = StyledText("─\(smallRightArrow)", .tree)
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
    private func entriesForOverlappingValues(new: StyledText, copy: StyledText) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let solidDot = StyledText.sign(signs.useful, .label)
        let hollowDot = StyledText.sign(signs.redundantHead, .redundant)

        let useful = new + solidDot + .faint(" useful message")
        let redundant = copy + hollowDot + .faint(" redundant")
        return [
            .joining([useful, redundant]),
            .joining([solidDot + .faint(" message"), hollowDot + .faint(" redundant")]),
            solidDot + hollowDot + .faint(" messages"),
        ]
    }

    /// Returns the entries for the cells of a territory.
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
            snapshot.showsLinks ? signs.trailSample : signs.offLinkTrailSample, .useful)
        let long = trail + .faint(" just arrived")

        // Anti-entropy ("gossip") needs an entry of its own only beside other messages.
        let hasTwoKindsOfTrails = broadcast.antiEntropy != nil && !broadcast.rule.sendsNothing
        guard hasTwoKindsOfTrails else {
            return [trail + .faint(" message that just arrived"), long]
        }
        let gossip = StyledText(signs.offLinkTrailSample, gossipTrailStyle) + .faint(" gossip")
        return [.joining([long, gossip]), .joining([trail + .faint(" arrived"), gossip]), gossip]
    }

    /// The entries for the mark of anti-entropy.
    var antiEntropyWordings: [StyledText] {
        [" gossip (anti-entropy)", " gossip"].map {
            .sign(ClusterGlyphs(glyphs).repair, .repair) + .faint($0)
        }
    }
}
