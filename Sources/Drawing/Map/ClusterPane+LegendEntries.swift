import Engine

/// The part of the map's legend that explains the most common symbols of the picture.
///
/// An *entry* is a sample of a symbol with its meaning: `▷ redundant`. A *wording* is a line of one
/// or more entries: `▶ new ▷ redundant`. Each list of wordings holds alternatives, best first, of
/// which the legend shows at most one.
///
/// The `focus` is the broadcast value that the picture is about; nil if it is about all values.
extension ClusterPane {
    /// The small arrowhead in samples such as `3▸`. The `arrows` begin with the one to the right.
    var smallRightArrow: Unicode.Scalar { ClusterGlyphs(glyphs).arrows[0] }

    /// Returns the wordings for the most common symbols; empty if none need an explanation.
    func commonSymbolWordings(in layout: ClusterLayout) -> [StyledText] {
        // A cluster that is too large for the pane is drawn as a *territory*: patches of colour
        // without links. It has its own symbols, unless it is divided among the frames of groups.
        if layout.isUngroupedTerritory { return territoryWordings(in: layout) }

        // Once the value has crossed a healed cut, the row is left to the entry for the repair,
        // such as `◆ gossip`, which the caller adds.
        if arrivalAcrossCut != nil { return [] }

        // On fast links, most messages are seen only as trails after they have arrived.
        if hasFastLinks, snapshot.phase != .finished { return trailWordings }

        // Batches are explained by `batchWordings`.
        let showsSingleMessages = focus != nil && !snapshot.sendsBatches
        return showsSingleMessages ? messageWordings : []
    }

    // MARK: Single messages

    /// The arrowhead of a message that brings the value in focus to a node that lacks it.
    private var solidHead: StyledText { .sign(ClusterGlyphs(glyphs).head(.right), .focus) }

    /// The arrowhead of a message that brings the value in focus to a node that has it already.
    private var hollowHead: StyledText { .sign(ClusterGlyphs(glyphs).hollowHead(.right), .focus) }

    private var redundantEntry: StyledText { hollowHead + .faint(" redundant") }

    /// The wordings for single messages while a value is in focus.
    private var messageWordings: [StyledText] {
        let hasCutLinks = !snapshot.blockedLinks.isEmpty
        if hasCutLinks { return cutWordings }

        // GossipSub, the protocol with a mesh, explains that mesh and its control messages in this
        // row, and not the messages of other values.
        let valuesOverlap =
            snapshot.scenario.workload.mayOverlapValues && snapshot.phase == .operating
        let explainsOtherValues = valuesOverlap && !snapshot.hasMesh
        if explainsOtherValues { return overlappingValueWordings }

        let drawsPathOfValue = followedValue != nil
        if drawsPathOfValue { return pathWordings }

        return [
            solidHead + .faint(" new to its receiver  ") + redundantEntry,
            solidHead + .faint(" new ") + redundantEntry,
        ]
    }

    /// The wordings for a picture with cut links.
    private var cutWordings: [StyledText] {
        let cut = StyledText("━ \(ClusterGlyphs(glyphs).cut)", .cut) + .faint(" cut")
        return [.joining([cut, solidHead + .faint(" new"), redundantEntry]), cut]
    }

    /// The wordings for a picture that highlights the links over which the value has spread.
    private var pathWordings: [StyledText] {
        let link = StyledText("─\(smallRightArrow)", .tree)
        let long = link + .faint(" the value's path")
        let brief = link + .faint(" value's path")
        return [.joining([long, redundantEntry]), .joining([brief, redundantEntry]), brief]
    }

    /// The wordings for a picture in which many values spread at once. Messages without the value
    /// in focus are dots, solid or hollow like the arrowheads.
    private var overlappingValueWordings: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let solidDot = StyledText.sign(signs.useful, .label)
        let hollowDot = StyledText.sign(signs.redundantHead, .redundant)

        let useful = solidHead + solidDot + .faint(" useful message")
        let redundant = hollowHead + hollowDot + .faint(" redundant")
        return [
            .joining([useful, redundant]),
            .joining([solidDot + .faint(" message"), hollowDot + .faint(" redundant")]),
            solidDot + hollowDot + .faint(" messages"),
        ]
    }

    // MARK: Territories

    /// Returns the wordings for the cells of a territory.
    private func territoryWordings(in layout: ClusterLayout) -> [StyledText] {
        // The cell of a node that lacks a value.
        let lacking = TerritoryPicture.lackingCell(of: self, in: layout)
        let lackingSample = StyledText.sign(lacking.glyph, lacking.style)

        // With no value in focus, the cells tell which nodes have missed any value.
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

    // MARK: Trails and anti-entropy

    /// The wordings for trails, the marks of messages that were too quick to be seen in flight.
    private var trailWordings: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let broadcast = snapshot.scenario.broadcastProtocol
        // Trails along links look different from those between unlinked nodes.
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

    /// The wordings for the sign of anti-entropy.
    var antiEntropyWordings: [StyledText] {
        [" gossip (anti-entropy)", " gossip"].map {
            .sign(ClusterGlyphs(glyphs).repair, .repair) + .faint($0)
        }
    }
}
