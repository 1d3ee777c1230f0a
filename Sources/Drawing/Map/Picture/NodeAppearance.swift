import Engine

/// The colours and symbols with which `NodePainter` draws one node.
///
/// A node is a *holder* if it has the value in focus or, if no value is in focus, is up to date. A
/// holder without an outage is *filled* with colour.
///
/// Four facts affect its look, and each takes priority over those before it:
///
/// 1. the arrival of the value: its time gives the colour, and a repair may add a sign;
/// 2. a mistake that a real node has made;
/// 3. isolation from most other nodes by a partition;
/// 4. an outage.
struct NodeAppearance {
    let isFilled: Bool
    /// True if a real node seems to hold the value, to judge by the observed messages, although
    /// none of its replies to clients has shown the value yet.
    let isPresumed: Bool
    /// The colour for the time at which the value arrived, as an index into `ArrivalColor.all`; nil
    /// if the node shows no arrival time.
    private(set) var colorIndex: Int?
    /// The arrival time as a digit, if the terminal has too few colours; otherwise nil.
    private(set) var arrivalDigit: Unicode.Scalar?
    /// The colour of a node that holds the value: the background of a filled tile.
    private(set) var fillStyle = Style.holder
    /// The style of a glyph on the picture's own background, such as a dot or a `sign`.
    private(set) var glyphStyle: Style
    /// The style of the name in a tile that is not filled.
    private(set) var textStyle: Style
    /// The symbol that the node carries for a repair, a mistake, isolation or an outage; or nil.
    private(set) var sign: Unicode.Scalar?

    /// True if the node is filled with the colour of its arrival time.
    var hasArrivalColor: Bool { isFilled && colorIndex != nil }

    /// True if the node is neither a holder nor marked for a fault.
    var isPlain: Bool { glyphStyle == .frame }

    /// The style of the node if it is drawn as a dot.
    var dotStyle: Style { hasArrivalColor ? fillStyle : glyphStyle }

    /// True if the arrival time is known, but the terminal has too few colours to show it.
    var needsArrivalAsText: Bool { arrivalDigit != nil }

    /// The least width of a tile that has room for the sign of a repair.
    private static let minColumnsForRepairSign = 4
    /// The fill of the sender and the receiver of a repair whose line could not be drawn.
    private static let unroutedRepairFill = Style.crossingEnd

    init(of node: NodeID, in scene: ClusterScene, endsOfUnroutedRepair: NodeSet) {
        let isHolder = scene.isHolder(node)
        let outage = scene.snapshot.nodeStates[node.index].sign(in: scene.glyphs)
        isFilled = isHolder && outage == nil
        isPresumed = scene.pane.focus?.presumedHolders.contains(node) ?? false
        // A node recedes only beside others that are filled, and none is if the picture is about
        // the messages.
        textStyle = scene.isAboutMessages ? .label : .tile
        glyphStyle = isHolder ? .informed : .frame

        if isHolder { showArrival(at: node, in: scene, endsOfUnroutedRepair: endsOfUnroutedRepair) }
        if scene.isAboutMessages, scene.snapshot.outdatedNodes.contains(node) {
            showMissedValues()
        }
        if scene.pane.nodesWithMistakes.contains(node) { showMistake(in: scene) }
        if scene.isolatedNodes.contains(node) { showIsolation(in: scene) }
        if let outage { markFault(with: outage.glyph, style: outage.style) }
    }

    /// Shows when the value arrived at the node, and the node's part in a repair. Does nothing if
    /// the arrival time is unknown.
    private mutating func showArrival(
        at node: NodeID, in scene: ClusterScene, endsOfUnroutedRepair: NodeSet
    ) {
        guard let colorIndex = scene.pane.arrivalMap?.colorIndex(at: node.index) else { return }
        self.colorIndex = colorIndex
        fillStyle = ArrivalMap.backgroundStyle(colorIndex: colorIndex, scene.arrivalDisplay)
        if scene.arrivalDisplay != .colors { arrivalDigit = GlyphSet.digits[colorIndex] }

        // If there is no route for the heavy line of a repair, the colour of its sender and its
        // receiver shows the repair instead.
        if endsOfUnroutedRepair.contains(node) { fillStyle = Self.unroutedRepairFill }

        let isRepaired = scene.pane.arrivalMap?.repairedNodes.contains(node) ?? false
        if isRepaired, Self.nodesCarryRepairSign(in: scene.layout) {
            sign = scene.glyphs.repair
        }
    }

    /// Returns true if a repaired node carries the `◆` of the repair as its own `sign`.
    private static func nodesCarryRepairSign(in layout: ClusterLayout) -> Bool {
        // A dot turns into the `◆`.
        if layout.nodeSize == .dot { return true }
        // A tile in a group carries it if the tile is wide enough.
        if layout.isGrouped { return layout.nodeSize.columns >= minColumnsForRepairSign }
        // Any other tile has room around it, where the picture draws the `◆` separately.
        return false
    }

    /// Sets a node that has missed values apart from the plain nodes around it.
    private mutating func showMissedValues() {
        glyphStyle = .fail
        textStyle = .fail
    }

    private mutating func showMistake(in scene: ClusterScene) {
        colorIndex = nil
        fillStyle = .outdated
        markFault(with: scene.glyphs.mistake, style: .fail)
    }

    /// Gives the node the sign of isolation, except that a dot outside a group only changes colour.
    private mutating func showIsolation(in scene: ClusterScene) {
        if scene.layout.nodeSize == .dot, !scene.layout.isGrouped {
            // The sign of isolation, a cross, would replace the dot, and the node would look dead.
            fillStyle = .cut
            glyphStyle = .cut
        } else {
            markFault(with: scene.glyphs.cut, style: .cut)
        }
    }

    private mutating func markFault(with sign: Unicode.Scalar, style: Style) {
        self.sign = sign
        glyphStyle = style
        textStyle = style
    }
}
