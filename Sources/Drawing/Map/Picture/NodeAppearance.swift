import Engine

/// The colours and symbols with which `ClusterPicture` draws one node.
///
/// A node is either a *tile*, which is a box with its name, or a *dot* of one cell. It is *filled*
/// if it holds the value in focus, which is the value that the picture follows. Four facts affect
/// its look, and each takes priority over those before it:
///
/// 1. the time at which the value arrived, which gives the colour;
/// 2. a mistake that the node has made, if it is a real program and not a simulated node;
/// 3. isolation from most other nodes by a partition;
/// 4. an outage, that is, a crash or a pause.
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
    /// The style of a filled tile, and of a filled dot that has a `colorIndex`.
    var fillStyle = Style.holder
    /// The style of a dot that has no arrival colour, and of a `sign` outside its tile.
    var lineStyle: Style
    /// The style of the name in a tile that is not filled.
    var textStyle = Style.label
    /// The symbol for an outage, a mistake, isolation or a *repair*, which is a delivery by
    /// anti-entropy; nil for none.
    var sign: Unicode.Scalar?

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
        if picture.hasAllColors { textStyle = .tile }
        lineStyle = isHolder ? .informed : .frame

        // 1. The arrival time.
        if isHolder { showArrival(at: node, in: picture) }

        // 2. A mistake, whose colour replaces that of the arrival time.
        if picture.pane.misbehaving.contains(node) {
            fillStyle = .outdated
            colorIndex = nil
            markFault(with: picture.glyphs.mistake, style: .fail)
        }

        // 3. Isolation.
        if picture.isolatedNodes.contains(node) {
            if picture.layout.size == .dot, !picture.layout.isGrouped {
                // The sign of isolation is a cross. It would take the only cell of a dot, and the
                // node would look dead. So only the colour changes.
                fillStyle = .cut
                lineStyle = .cut
            } else {
                markFault(with: picture.glyphs.cut, style: .cut)
            }
        }

        // 4. An outage.
        if let outage { markFault(with: outage.glyph, style: outage.style) }
    }

    /// Shows when the value arrived at the node, if that is known, and whether a repair brought it.
    private mutating func showArrival(at node: NodeID, in picture: ClusterPicture) {
        guard let colorIndex = picture.pane.arrivalMap?.colorIndex(at: node.index) else { return }
        self.colorIndex = colorIndex
        fillStyle = ArrivalMap.ground(colorIndex: colorIndex, picture.scale)
        if !picture.hasAllColors {
            digit = picture.pane.arrivalMap?.digit(at: node.index, colorIndex: colorIndex)
        }

        // A repair, such as the message that crossed a healed partition, is drawn as a line. If
        // there was no room for the line, its sender and its receiver get a colour of their own.
        if picture.crossingEnds.contains(node) { fillStyle = .crossingEnd }

        // Dots and wide nodes in groups show a repair with their own `sign`. For a tile outside
        // groups, `ClusterPicture.drawRepairs` puts the symbol beside the tile instead.
        let layout = picture.layout
        let showsRepairAsSign =
            layout.size == .dot
            || (layout.isGrouped && layout.size.columns >= Self.minColumnsForRepairSign)
        guard showsRepairAsSign else { return }
        let isRepaired = picture.pane.arrivalMap?.repairedNodes.contains(node) ?? false
        if isRepaired { sign = picture.glyphs.repair }
    }

    private mutating func markFault(with sign: Unicode.Scalar, style: Style) {
        self.sign = sign
        lineStyle = style
        textStyle = style
    }
}

extension ClusterPicture {
    /// True if the terminal has enough colours to show arrival times without digits.
    fileprivate var hasAllColors: Bool { scale == .colors }
}
