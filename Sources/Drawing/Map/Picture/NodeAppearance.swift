import Engine

/// The colours and symbols with which `ClusterPicture` draws one node.
///
/// A node is a *tile*, which is a box with its name, or a *dot* of one cell, or a nameless patch of
/// colour in a very large cluster. Some layouts put the nodes into *groups*, such as data centres,
/// with a frame around each group.
///
/// A node is *filled* if it holds the value in focus, which is the value that the picture follows.
/// Four facts affect its look, and each takes priority over those before it:
///
/// 1. the time at which the value arrived, which gives the colour;
/// 2. a mistake that the node has made, if it is a real program and not a simulated node;
/// 3. isolation from most other nodes by a partition;
/// 4. an outage, that is, a crash or a pause.
///
/// Tiles and dots take their colour from these styles:
///
///     tile, filled                        fillStyle
///     tile, not filled                    textStyle
///     dot, filled and with a colorIndex   fillStyle
///     any other dot                       glyphStyle
///
/// A tile that `isPresumed` and has no `colorIndex` is drawn without `fillStyle`.
struct NodeAppearance {
    /// True if the node has no outage, and holds the value in focus or, without a focus, is up to
    /// date.
    let isFilled: Bool
    /// True if a real node seems to hold the value, to judge by the observed messages, although
    /// none of its replies to clients has shown the value yet.
    let isPresumed: Bool
    /// The colour for the time at which the value arrived, as an index into `ArrivalColor.all`; nil
    /// if the node shows no arrival time.
    var colorIndex: Int?
    /// The arrival time as a digit, in a terminal that has too few colours for it; otherwise nil.
    var digit: Unicode.Scalar?
    /// The style that marks a node as filled. An arrival time gives it its colour.
    var fillStyle = Style.holder
    /// The style of glyphs on the plain background of the map, such as a `sign` beside its tile.
    var glyphStyle: Style
    /// The style of the name in a tile that is not filled.
    var textStyle = Style.label
    /// The symbol for an outage, a mistake, isolation or a *repair*, which is a delivery by
    /// anti-entropy; nil for none.
    var sign: Unicode.Scalar?
    /// True if the tile has a plain grey background while it is not filled. That takes a terminal
    /// with all colours, and a node without the sign of a mistake, isolation or an outage.
    private(set) var hasGreyBackground = false

    /// True if the arrival time is known, but the terminal has too few colours to show it.
    var needsArrivalAsText: Bool { digit != nil }

    /// The fill of a node that has made a mistake.
    private static let mistakeFill = Style.outdated
    /// The least width of a node in a group for which the node shows the sign of a repair.
    private static let minColumnsForRepairSign = 4

    init(of node: NodeID, in picture: ClusterPicture) {
        let snapshot = picture.snapshot
        // Real nodes whose workload broadcasts no values, such as a counter, have `answers`. Unless
        // a value is in focus, these answers to clients say whether a node is up to date.
        let decidingAnswers = picture.pane.focus == nil ? snapshot.answers : nil
        let isHolder = decidingAnswers?.isCurrent(at: node) ?? picture.filledNodes.contains(node)
        let outage = snapshot.nodeStates[node.index].sign(in: picture.glyphs)
        isFilled = isHolder && outage == nil
        isPresumed = picture.pane.focus?.presumedHolders.contains(node) ?? false
        if picture.hasAllColors {
            hasGreyBackground = true
            textStyle = .tile
        }
        glyphStyle = isHolder ? .informed : .frame

        // 1. The arrival time.
        if isHolder { showArrival(at: node, in: picture) }

        // 2. A mistake, whose colour replaces that of the arrival time. Tiles and dots use
        // different styles, so both change: `fillStyle` here, and `glyphStyle` in `markFault`.
        // `digit` can stay, since a dot shows its sign in preference to its digit.
        if picture.pane.nodesWithMistakes.contains(node) {
            fillStyle = Self.mistakeFill
            colorIndex = nil
            markFault(with: picture.glyphs.mistake, style: .fail)
        }

        // 3. Isolation.
        if picture.isolatedNodes.contains(node) {
            if picture.layout.nodeSize == .dot, !picture.layout.isGrouped {
                // The sign of isolation is a cross. It would take the only cell of a dot, and the
                // node would look dead. So only the colour changes, in both of a dot's styles.
                fillStyle = .cut
                glyphStyle = .cut
            } else {
                markFault(with: picture.glyphs.cut, style: .cut)
            }
        }

        // 4. An outage.
        if let outage { markFault(with: outage.glyph, style: outage.style) }
    }

    /// Shows when the value arrived at the node, and whether a repair brought it. Both facts come
    /// from the `arrivalMap`, so a node without an arrival there shows neither.
    private mutating func showArrival(at node: NodeID, in picture: ClusterPicture) {
        guard let colorIndex = picture.pane.arrivalMap?.colorIndex(at: node.index) else { return }
        self.colorIndex = colorIndex
        fillStyle = ArrivalMap.backgroundStyle(colorIndex: colorIndex, picture.arrivalDisplay)
        if !picture.hasAllColors {
            digit = picture.pane.arrivalMap?.digit(at: node.index, colorIndex: colorIndex)
        }
        showRepair(at: node, in: picture)
    }

    /// Shows the node's part in a repair, where `ClusterPicture.drawRepairs` has no room to do so.
    /// A node without an arrival time does not get here, and so gets neither of the two marks.
    ///
    /// `drawRepairs` puts a symbol beside each repaired tile. It also draws a heavy line for a few
    /// notable repairs, such as the *crossing*, which brought the value across a healed partition.
    private mutating func showRepair(at node: NodeID, in picture: ClusterPicture) {
        // If a heavy line has no room, its sender and receiver get a colour of their own instead.
        // With several such pairs, nobody could tell which nodes belong together. So `endsOfUnroutedRepair`
        // has just the first pair.
        let isEndOfMissingLine = picture.endsOfUnroutedRepair.contains(node)
        if isEndOfMissingLine { fillStyle = .crossingEnd }

        // There is no room for a symbol beside a dot, or beside a node in a group. So the symbol
        // becomes the node's own `sign`, unless the node in the group is too narrow for it.
        let layout = picture.layout
        let showsRepairAsSign =
            layout.nodeSize == .dot
            || (layout.isGrouped && layout.nodeSize.columns >= Self.minColumnsForRepairSign)
        guard showsRepairAsSign else { return }
        let isRepaired = picture.pane.arrivalMap?.repairedNodes.contains(node) ?? false
        if isRepaired { sign = picture.glyphs.repair }
    }

    private mutating func markFault(with sign: Unicode.Scalar, style: Style) {
        self.sign = sign
        glyphStyle = style
        textStyle = style
        hasGreyBackground = false
    }
}

extension ClusterPicture {
    /// True if the terminal has enough colours to show arrival times without digits.
    fileprivate var hasAllColors: Bool { arrivalDisplay == .colors }
}
