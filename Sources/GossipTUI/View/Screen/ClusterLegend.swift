import Drawing
import Engine

/// The symbols of the cluster's picture with their meanings; other panes use some of them, too.
///
/// This is the section "Symbols" of the help. Each entry pairs a sample, in the style that the map
/// gives it, with a description. Some entries appear only in the runs that can show their symbol.
struct ClusterLegend {
    private(set) var entries: [HelpOverlay.Entry] = []
    private let cluster: ClusterState
    private let hasAllCharacters: Bool
    private let symbols: ClusterGlyphs

    init(_ cluster: ClusterState, glyphs: GlyphSet) {
        self.cluster = cluster
        hasAllCharacters = glyphs == .braille
        symbols = ClusterGlyphs(glyphs)
        addNodes()
        addLinks()
        addProtocolMarks()
        addMessages()
        addFaults()
    }

    private mutating func add(_ sample: StyledText, _ meaning: String) {
        entries.append(HelpOverlay.Entry(label: sample, summary: meaning))
    }

    private mutating func addNodes() {
        // The styles `heard0` to `heard8` are the shades of a node that has the value.
        add(
            StyledText(" n1 ", .heard0) + StyledText(" n2 ", .heard8),
            "nodes that got the followed value on time, and late because of a fault")
        add(StyledText(" n3 ", .tile), "a node that lacks the followed value")
        add(.label("{0-2 5}"), "a node's values: 0, 1, 2 and 5")
        // In place of its set, a node shows `all`, or `-8` if eight values are missing.
        let lacks = cluster.snapshot.hasOverlappingValues ? "has missed" : "lacks"
        add(.label("all -8"), "if sets do not fit: it has all values, or \(lacks) 8")
        // In the pane of value sets, `…48` is short for a range such as `20-48`.
        add(.label("…48"), "in the value sets: a row of several values, up to 48")
        add(.faint("+3 ++"), "without colours: the time of arrival, or late")

        let hasRealNodes = cluster.realNodes != nil
        if hasRealNodes {
            // A real node *shows* a value by returning it to a client's read.
            add(
                StyledText("░n1░", .informed),
                "a node that got the value, but has not shown it yet")
            add(.sign(symbols.mistake, .fail), "a node that made a mistake")
        }

        if hasAllCharacters { add(StyledText("⁰¹²", .informed), "hop of the followed value") }
        add(
            .sign("✓", .informed) + .sign("?", .suspect) + .sign("✗", .outdated),
            "a node that is considered alive, suspect or dead")
        add(.sign(symbols.fullNode, .plain), "the node that got the value first")
        add(.sign("·", .frame), "a node that lacks it")
        add(
            .sign(symbols.down, .crashed) + .label(" ") + .sign(symbols.paused, .paused),
            "a node that is down, or paused")
    }

    private mutating func addLinks() {
        let arrowhead = symbols.arrows[Direction.right.rawValue]
        let arrow = StyledText("──", .link) + .sign(arrowhead, .label)
        add(arrow, "a link, and the end that receives")
        add(.faint("→n6"), "a link to n6 without a line")
        add(
            StyledText("\(symbols.head(.right))n6", .useful),
            "a message on that link; under load, only its arrow lights up")
        if hasAllCharacters { add(.label("↺"), "a link to the node itself") }
        add(StyledText("──", .tree) + .sign(arrowhead, .tree), "the path that the value took")
        add(StyledText("─+─", .addedLink), "a link that you added")

        let hasMesh = cluster.snapshot.hasMesh
        add(
            StyledText("═══", .title),
            hasMesh ? "the mesh of the selected node" : "a link of the selected node")
        if hasMesh {
            add(StyledText("─", .link), "a peer outside that mesh")
            add(
                .sign("m", .title) + .label(" p"),
                "its mesh and its other peers, in a large cluster")
        }
    }

    /// Adds the symbols that mark special nodes: the silent nodes of a mesh, or the hubs of a star.
    /// Other protocols mark nodes by colour, which the legend of the map itself explains.
    private mutating func addProtocolMarks() {
        let protocolState = cluster.snapshot.protocolState
        let hasStar = protocolState.center != nil
        guard cluster.snapshot.hasMesh || hasStar else { return }

        // Nil asks for the marks that concern no particular value.
        guard let marking = protocolState.marking(about: nil) else { return }
        for group in marking.groups {
            add(.sign(group.mark.symbol, .metric), "a \(group.mark.meaning) node")
        }
    }

    private mutating func addMessages() {
        let broadcastProtocol = cluster.snapshot.scenario.broadcastProtocol
        let tail = "\(symbols.tail)"
        add(
            StyledText("\(tail)3\(symbols.head(.right))", .focus),
            "a message with the followed value, 3")
        add(.label("\(tail)\(symbols.useful)"), "a message with another value")
        add(
            StyledText(
                "\(tail)\(symbols.hollowHead(.right)) \(tail)\(symbols.redundantHead)", .redundant),
            "a redundant message")
        add(
            .label("\(symbols.hollowHead(.right)) \(symbols.twoHollowHeads)"),
            "a redundant copy that has arrived, or one in each direction")
        add(
            StyledText(symbols.trailSample, .useful),
            "the trail of a message that was too quick to see")
        add(StyledText(symbols.offLinkTrailSample, .repair), "the trail of gossip")

        add(
            MessageMark.sizes(in: symbols),
            "under load or in batches: a message with 1, 2-3, 4-7, or 8 and more values")
        add(.sign(MessageMark.emptyBatch.glyph(in: symbols), .label), "an empty batch")
        add(
            StyledText("n1", .batch) + .label("0"),
            "a node that fills with the values for its next batch")

        // A protocol file may send any kind of message.
        let maySendControlMessages =
            cluster.snapshot.runsProtocolFile
            || broadcastProtocol.traits.messages.verbs.contains { $0.purpose == .control }
        if maySendControlMessages {
            add(.sign(symbols.control, .label), "a control message, without values")
        }
        if let repairName = broadcastProtocol.repair?.name {
            add(.sign(symbols.repair, .repair), "\(repairName): a message, or where it arrived")
        }

        // The nodes of a protocol file may choose their own peers, even peers that are down.
        if cluster.snapshot.protocolFileReportsLinks {
            add(StyledText("──", .cut), "a link to a node that is down")
        }
    }

    private mutating func addFaults() {
        let cut = StyledText.sign(symbols.cut, .cut)
        add(cut, "a link that is cut")
        add(cut, "a node that is cut off from most others")
        add(.sign("┃", .cut), "a cut")
        add(
            StyledText("━━\(symbols.largeArrow(.right))", .crossing),
            "a repair, or the first message across a healed cut")
        add(
            StyledText("\(symbols.loss)\(symbols.duplication)\(symbols.clog)", .warning),
            "a link that loses, duplicates or delays")
        add(.sign(symbols.duplication, .useful), "a duplicated message")
        add(.sign(symbols.lost, .warning), "a lost message")
        add(
            cut + .label(" ") + .sign("✓", .pass),
            "on the timeline: a cut and its end; a letter is a key that you pressed")
    }
}
