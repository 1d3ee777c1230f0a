import Drawing
import Engine

/// The symbols of the cluster's picture with their meanings; other panes use some of them, too.
struct ClusterLegend {
    private(set) var entries: [HelpOverlay.Entry] = []
    private let state: DashboardState
    private let signs: ClusterGlyphs
    /// The layout of the picture; nil to explain all symbols.
    private let layout: ClusterLayout?

    /// Creates a legend of all symbols or, given a `layout`, of the symbols that have appeared in
    /// this run. Symbols are not removed, so that the legend stays steady.
    init(_ state: DashboardState, of layout: ClusterLayout? = nil) {
        self.state = state
        self.layout = layout
        signs = ClusterGlyphs(state.glyphs)
        addNodes()
        addLinks()
        addMessages()
        addFaults()
    }

    private var isTerritory: Bool { layout?.isTerritory ?? false }

    private var isGrouped: Bool { layout?.isGrouped ?? false }

    /// False for large clusters, whose links and messages are not drawn.
    private var hasMessages: Bool { !isTerritory || isGrouped }

    /// The faults and changes so far.
    private var past: [RunEvent] {
        state.run.cluster.timeline.marks.filter { $0.instant <= state.run.cluster.snapshot.now }
            .map(\.event)
    }

    private mutating func add(_ label: StyledText, _ summary: String, if isInPicture: Bool) {
        guard layout == nil || isInPicture else { return }
        entries.append(HelpOverlay.Entry(label: label, summary: summary))
    }

    private mutating func addNodes() {
        // The line below the picture explains the colours and the values.
        add(
            StyledText(" n1 ", .heard0) + StyledText(" n2 ", .heard8),
            "nodes that got the followed value on time, and late because of a fault", if: false)
        add(StyledText(" n3 ", .tile), "a node that lacks the followed value", if: false)
        add(.label("{0-2 5}"), "a node's values: 0, 1, 2 and 5", if: false)
        add(.label("all -8"), "if sets do not fit: it has all values, or lacks 8", if: false)
        add(.label("…48"), "in the value sets: a row of several values, up to 48", if: false)
        add(.faint("+3 ++"), "without colours: the time of arrival, or late", if: false)
        if let nodes = state.run.cluster.realNodes {
            add(
                StyledText("░n1░", .informed),
                "a node that got the value, but has not shown it yet", if: true)
            add(
                .sign(signs.mistake, .fail), "a node that made a mistake",
                if: !nodes.misbehaving.isEmpty)
        }
        if state.glyphs == .braille {
            let hasHops = state.run.selection.followedValue != nil && !isTerritory
            add(StyledText("⁰¹²", .informed), "hop of the followed value", if: hasHops)
        }
        add(
            .sign("✓", .informed) + .sign("?", .suspect) + .sign("✗", .outdated),
            "a node that is considered alive, suspect or dead", if: state.run.suspicionView != nil)
        add(.sign(signs.fullNode, .plain), "the node that got the value first", if: isTerritory)
        add(.sign("·", .frame), "a node that lacks it", if: isTerritory)
        add(
            .sign(signs.down, .crashed) + .label(" ") + .sign(signs.paused, .paused),
            "a node that is down, or paused",
            if: past.contains { if case .nodes = $0 { true } else { false } })
    }

    private mutating func addLinks() {
        let hasLines = !isTerritory && !isGrouped && state.run.cluster.snapshot.showsLinks
        let isDirected =
            hasLines
            && (!state.run.cluster.snapshot.drawnOverlay.isUndirected
                || state.run.cluster.snapshot.hasChosenLinks)
        let arrow = StyledText("──", .link) + .sign(signs.arrows[0], .label)
        add(arrow, "a link, and the end that receives", if: isDirected)
        add(.faint("→n6"), "a link to n6 without a line", if: isDirected)
        add(
            StyledText("\(signs.head(.right))n6", .useful), "a message on that link",
            if: isDirected && hasMessages)
        if state.glyphs == .braille {
            add(.label("↺"), "a link to the node itself", if: isDirected)
        }
        add(
            StyledText("──", .tree) + .sign(signs.arrows[0], .tree), "the path that the value took",
            if: false)
        add(
            StyledText(state.glyphs == .braille ? "━━━" : "═══", .link),
            "a link with four or more messages", if: false)
        add(
            StyledText("─+─", .addedLink), "a link that you added",
            if: hasLines
                && state.run.cluster.snapshot.drawnOverlay.edits.contains { !$0.changesNodes })
        let hasMesh = state.run.cluster.snapshot.hasMesh
        add(
            StyledText("═══", .title),
            hasMesh ? "the mesh of the selected node" : "a link of the selected node",
            if: hasMesh && hasLines)
        if hasMesh {
            add(StyledText("─", .link), "a peer outside that mesh", if: hasLines)
            add(
                .sign("m", .title) + .label(" p"),
                "its mesh and its other peers, in a large cluster",
                if: layout?.hasSingleCells ?? false)
        }
        guard hasMesh || state.run.cluster.snapshot.protocolState.center != nil else { return }
        for group in state.run.cluster.snapshot.protocolState.marking(about: nil)?.groups ?? [] {
            add(.sign(group.mark.symbol, .metric), "a \(group.mark.meaning) node", if: true)
        }
    }

    private mutating func addMessages() {
        let spreading = state.run.cluster.snapshot.scenario.broadcastProtocol
        let repairs = spreading.repairsLosses && state.run.cluster.realNodes == nil
        let tail = "\(signs.tail)"
        add(
            StyledText("\(tail)3\(signs.head(.right))", .focus),
            "a message with the followed value, 3", if: hasMessages)
        add(
            .label("\(tail)\(signs.useful)"), "a message with another value",
            if: hasMessages)
        add(
            StyledText("\(tail)\(signs.hollowHead(.right)) \(tail)\(signs.hollow)", .redundant),
            "a redundant message",
            if: hasMessages && (repairs || !state.run.cluster.snapshot.overlay.isTree))
        let hasBatches = hasMessages && state.run.cluster.snapshot.sendsBatches
        add(
            .label("[3] 3"), "a batch of three values",
            if: hasBatches || (hasMessages && state.run.cluster.snapshot.runsProtocolFile))
        add(StyledText("[3]", .batch), "a batch with the followed value", if: hasBatches)
        add(
            .sign(ClusterGlyphs(state.glyphs).emptyBatch, .label), "an empty batch",
            if: hasBatches
                && state.run.cluster.snapshot.scenario.broadcastProtocol.batching.sendsEmpty)
        add(.label("(3)"), "three values queued for the next batch", if: hasBatches)
        let hasControl =
            state.run.cluster.snapshot.runsProtocolFile
            || spreading.traits.messages.verbs.contains { $0.purpose == .control }
        if hasControl {
            add(.sign(signs.control, .label), "a control message, without values", if: hasMessages)
        }
        let repair = StyledText.sign(signs.repair, .repair)
        if let name = spreading.repair?.name {
            add(
                repair, "\(name): a message, or where it arrived",
                if: state.run.cluster.realNodes == nil)
        }
        if state.run.cluster.snapshot.hasChosenLinks {
            add(
                StyledText("──", .cut), "a link to a node that is down",
                if: state.run.cluster.snapshot.nodeStates.contains(.down))
        }
    }

    private mutating func addFaults() {
        // An entry for each cut so far, true if it is drawn as a line between its sides.
        let walls: [Bool] = past.compactMap { event in
            guard layout != nil, case .cut(let links) = event, !links.isEmpty else { return nil }
            let nodeCount = state.run.cluster.snapshot.neighbors.count
            return !isGrouped && links.sides(nodeCount: nodeCount).contains { $0 > 0 }
        }
        let hasLinks = isGrouped || state.run.cluster.snapshot.showsLinks
        let (cut, hasMarks) = (StyledText.sign(signs.cut, .cut), walls.contains(false))
        add(
            cut, "a link that is cut",
            if: hasMarks && hasLinks)
        add(cut, "a node that is cut off from most others", if: hasMarks && !hasLinks)
        add(.sign("┃", .cut), "a cut", if: walls.contains(true))
        add(
            StyledText("━━\(signs.largeArrow(.right))", .crossing),
            "the first message across a healed cut",
            if: !walls.isEmpty && !isTerritory && !isGrouped)
        let isImpaired =
            hasMessages && past.contains { if case .impaired = $0 { true } else { false } }
        add(
            StyledText("\(signs.loss)\(signs.duplication)\(signs.clog)", .warning),
            "a link that loses, duplicates or delays", if: isImpaired)
        add(.sign(signs.duplication, .useful), "a duplicated message", if: isImpaired)
        let hasLosses = hasMessages && state.run.cluster.snapshot.statistics.traffic.lostCount > 0
        add(.sign(signs.lost, .warning), "a lost message", if: hasLosses)
        add(
            cut + .label(" ") + .sign("✓", .pass),
            "on the timeline: a cut and its end; a letter is a key that you pressed", if: false)
    }
}
