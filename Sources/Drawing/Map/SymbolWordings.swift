import Engine
import Text

/// The wordings with which a `MapLegend` explains the symbols in the picture, such as
/// `▶ new ▷ redundant`.
struct SymbolWordings {
    let pane: ClusterPane
    let layout: ClusterLayout

    private var signs: ClusterGlyphs { ClusterGlyphs(pane.glyphs) }

    /// Returns the wordings for symbols. A full wording has a start, for the nodes, and an ending,
    /// for the messages:
    ///
    /// ```
    /// ══ mesh  ─ peer  s silent  ◆ repair  ▶ new ▷ redundant
    /// └──── mesh ───┘  └ marks┘  └repair┘  └─── messages ──┘
    /// └──────── start ────────┘  └───────── ending ────────┘
    /// ```
    func all(includingRepair: Bool) -> [StyledText] {
        let repair = includingRepair ? repairEntry : nil

        // Once anti-entropy has brought the value across a healed cut, the picture is about that
        // event, and no other symbol is explained.
        if repair != nil && hasCrossedCutByAntiEntropy { return signs.antiEntropyWordings }

        let mesh = meshWordings
        let marks = pane.nodeMarkEntries
        let messages = commonSymbolWordings
        let hasOnlyMessages = mesh == nil && marks.columns == 0 && repair == nil
        if hasOnlyMessages { return messages }

        let longAndBriefMesh: [StyledText] =
            if let mesh { [mesh.long, mesh.brief] } else { [.empty] }
        let starts = longAndBriefMesh.each(followedBy: [marks])
        let allEndings = endings(messages: messages, repair: repair)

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
        guard pane.snapshot.scenario.broadcastProtocol.hasGossip,
            let arrivalAcrossCut = pane.arrivalAcrossCut
        else { return false }
        return arrivalAcrossCut.isByRepair
    }

    /// The sign and name of the protocol's repair, such as `◆ anti-entropy` or `◆ retries`; nil
    /// until a repair has brought the value to some node.
    private var repairEntry: StyledText? {
        guard let arrivalMap = pane.arrivalMap, !arrivalMap.repairedNodes.isEmpty,
            let name = arrivalMap.repairName
        else { return nil }
        return StyledText.sign(signs.repair, .repair) + .faint(" \(name)")
    }

    /// Returns the endings of the wordings. If there is a `repair` entry, each begins with it.
    private func endings(messages: [StyledText], repair: StyledText?) -> [StyledText] {
        // A protocol with a mesh also sends control messages, which are explained if there is room.
        let control = StyledText.sign(signs.control, .label) + .faint(" control")
        let showsControl = pane.snapshot.hasMesh && !layout.isTerritory
        let wordings = showsControl ? messages.each(followedBy: [control]) + messages : messages

        guard let repair else { return wordings }
        return [repair].each(followedBy: wordings + [.empty])
    }

    /// The wordings for the most common symbols; empty if none need an explanation.
    private var commonSymbolWordings: [StyledText] {
        if layout.isUngroupedTerritory { return territoryWordings }

        // Once the value has crossed a healed cut, leave the room to the entry for the repair that
        // took it across, such as `◆ gossip`.
        let hasCrossedHealedCut = pane.arrivalAcrossCut != nil
        if hasCrossedHealedCut { return [] }

        if pane.hasFastLinks, pane.snapshot.phase != .finished { return trailWordings }

        let showsSingleMessages = pane.focus != nil && !pane.snapshot.sendsBatches
        return showsSingleMessages ? messageWordings : []
    }

    // MARK: Single messages

    /// The arrowhead of a message that brings the value in focus to a node that lacks it.
    private var solidHead: StyledText { .sign(signs.head(.right), .focus) }

    /// The arrowhead of a message that brings the value in focus to a node that has it already.
    private var hollowHead: StyledText { .sign(signs.hollowHead(.right), .focus) }

    private var redundantEntry: StyledText { hollowHead + .faint(" redundant") }

    /// The wordings for the marks that redundant copies leave where they have arrived; empty if the
    /// picture has none.
    var landedCopyWordings: [StyledText] {
        guard pane.marksRedundantCopies, !layout.isTerritory, !layout.isGrouped else { return [] }
        let one = StyledText.sign(signs.hollowHead(.right), ClusterPane.landedCopyStyle)
        let two = StyledText.sign(signs.twoHollowHeads, ClusterPane.landedCopyStyle)

        // Two copies share a mark if they took a link of one cell in opposite directions.
        let hasSharedMark = pane.redundantCopies.contains { copy in
            layout.areOneCellApart(copy.source.index, copy.destination.index)
                && pane.redundantCopies.contains {
                    $0.source == copy.destination && $0.destination == copy.source
                }
        }
        guard hasSharedMark, pane.glyphs == .braille else { return [one + .faint(" redundant")] }
        return [
            one + .faint(" redundant  ") + two + .faint(" both ways"),
            one + two + .faint(" redundant"),
        ]
    }

    private var messageWordings: [StyledText] {
        let hasCutLinks = !pane.snapshot.blockedLinks.isEmpty
        if hasCutLinks { return cutWordings }

        // While a few values spread at once, the messages of the other values are explained too,
        // unless they are marks, or the protocol has a mesh (GossipSub), which needs the room.
        let valuesOverlap =
            pane.snapshot.scenario.workload.mayOverlapValues && pane.snapshot.phase == .operating
        if valuesOverlap, !pane.marksAllMessages, !pane.snapshot.hasMesh {
            return overlappingValueWordings
        }

        let highlightsPath = pane.followedValue != nil
        if highlightsPath { return pathWordings }

        return [
            solidHead + .faint(" new to its receiver  ") + redundantEntry,
            solidHead + .faint(" new ") + redundantEntry,
        ]
    }

    private var cutWordings: [StyledText] {
        let cut = StyledText("━ \(signs.cut)", .cut) + .faint(" cut")
        return [.joining([cut, solidHead + .faint(" new"), redundantEntry]), cut]
    }

    /// The wordings for a picture that highlights the links that the value has taken.
    private var pathWordings: [StyledText] {
        let link = StyledText("─\(signs.smallRightArrow)", .tree)
        let long = link + .faint(" the value's path")
        let brief = link + .faint(" value's path")
        let copies = landedCopyWordings
        guard !copies.isEmpty else { return [long, brief] }

        let shortest = link + .faint(" path")
        return [long, brief, shortest, .empty].each(followedBy: copies)
    }

    /// The wordings for a picture in which a few values spread at once. Messages without the value
    /// in focus are dots, solid or hollow like the arrowheads.
    private var overlappingValueWordings: [StyledText] {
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

    private var territoryWordings: [StyledText] {
        let lacking = TerritoryPicture.nodeDot
        let lackingSample = StyledText.sign(lacking.glyph, lacking.style)

        // Without a value in focus, the cells tell which nodes have missed any value.
        if pane.isAboutAllValues {
            let filled = TerritoryPicture.filledCell
            let current = StyledText.sign(filled.glyph, filled.style) + .faint(" up to date")
            let missed = lackingSample + .faint(" is missing values")
            let mixed = StyledText.sign("▄", filled.style) + .faint(" mixed")
            return [[current, missed, mixed], [current, missed], [current]].map { .joining($0) }
        }

        let node = lackingSample + .faint(" node")
        let showsArrivalTimes = pane.arrivalMap != nil
        guard showsArrivalTimes else { return [node] }

        let origin = StyledText.sign(signs.fullNode, .plain) + .faint(" origin")
        let next = StyledText.sign("░", lacking.style) + .faint(" next")
        let long = [origin, next + .faint(" to get it"), node + .faint(" without it")]
        return [long, [origin, next, node], [origin, next]].map { .joining($0) }
    }

    // MARK: Trails

    private var trailWordings: [StyledText] {
        let broadcast = pane.snapshot.scenario.broadcastProtocol
        // Trails along links look different from those between unlinked nodes.
        let trail = StyledText(
            pane.snapshot.showsLinks ? signs.trailSample : signs.offLinkTrailSample, .useful)
        let long = trail + .faint(" just arrived")

        // The trails of anti-entropy get an entry of their own if the protocol also sends other
        // messages.
        let hasTwoKindsOfTrails = broadcast.antiEntropy != nil && !broadcast.rule.sendsNothing
        guard hasTwoKindsOfTrails else {
            return [trail + .faint(" message that just arrived"), long]
        }
        let gossip = StyledText(signs.offLinkTrailSample, pane.gossipTrailStyle) + .faint(" gossip")
        return [.joining([long, gossip]), .joining([trail + .faint(" arrived"), gossip]), gossip]
    }

    // MARK: The mesh

    /// The wordings of the legend's entries for the mesh. If n3 is selected, they are:
    ///
    /// ```
    ///                     nodes with names              nodes of one cell
    /// long                ══ mesh of n3  ─ other peer   + n3  m mesh  p other peer
    /// brief               ══ mesh  ─ peer               m mesh  p peer
    /// withoutOtherPeers   ══ mesh                       m mesh
    /// ```
    ///
    /// If n3 has no peers outside its mesh, `long` and `brief` leave out the entry for such peers,
    /// and `withoutOtherPeers` is nil.
    private struct MeshWordings {
        let long: StyledText
        let brief: StyledText
        let withoutOtherPeers: StyledText?
    }

    /// The wordings for the mesh; nil if no mesh is drawn, or if the links are those of a protocol
    /// file.
    private var meshWordings: MeshWordings? {
        guard let mesh = pane.mesh, pane.snapshot.hasMesh, !layout.isGrouped else { return nil }
        let name = pane.snapshot.names[mesh.node]

        let meshSign: StyledText
        let otherSign: StyledText
        let long: StyledText
        if layout.hasUngroupedDots {
            meshSign = .sign("m", .title)
            otherSign = .sign("p", .label)
            let selected: StyledText = .sign("+", .selected) + .faint(" \(name)")
            long = .joining([selected, meshSign + .faint(" mesh")])
        } else {
            // As in the picture, dense links consist of braille dots if the terminal has those.
            let isBraille = pane.glyphs == .braille && pane.snapshot.showsLinksOfOneNodeOnly
            meshSign = StyledText(isBraille ? "⠶⠶" : "══", .title)
            otherSign = StyledText(isBraille ? "⠒" : "─", .link)
            long = meshSign + .faint(" mesh of \(name)")
        }

        let brief = meshSign + .faint(" mesh")
        guard !mesh.otherPeers.isEmpty else {
            return MeshWordings(long: long, brief: brief, withoutOtherPeers: nil)
        }
        return MeshWordings(
            long: .joining([long, otherSign + .faint(" other peer")]),
            brief: .joining([brief, otherSign + .faint(" peer")]),
            withoutOtherPeers: brief)
    }
}

extension ClusterGlyphs {
    var antiEntropyWordings: [StyledText] {
        [" gossip (anti-entropy)", " gossip"].map { .sign(repair, .repair) + .faint($0) }
    }
}
