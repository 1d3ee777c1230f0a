import Engine

/// The colours and symbols with which `ClusterPicture` draws one node.
///
/// A node is filled if it holds the value in focus, which is the value that the picture follows.
/// Each of these then overrides those before it:
///
/// 1. the time at which the value arrived, which gives the colour;
/// 2. a mistake that the node has made;
/// 3. isolation from most other nodes;
/// 4. an outage, that is, a crash or a pause.
struct NodeAppearance {
    /// True if the node has no outage, and holds the value in focus or, without a focus, is up to
    /// date.
    let isFilled: Bool
    /// True if it is known only from messages that the node holds the value.
    let isPresumed: Bool
    /// The arrival time as an index into `ArrivalColor.all`; nil if unknown.
    var age: Int?
    /// The age as a digit, if there are no colours.
    var digit: Unicode.Scalar?
    /// The style of a filled node with its name.
    var fillStyle = Style.holder
    /// The style of a node without a name.
    var lineStyle: Style
    /// The style of the name of an empty node.
    var textStyle = Style.label
    /// The symbol for an outage, a mistake, isolation or delivery by anti-entropy; nil for none.
    var sign: Unicode.Scalar?

    init(of node: NodeID, in picture: ClusterPicture) {
        let snapshot = picture.snapshot
        // Without a focus, real nodes are judged by their answers to clients.
        let answers = picture.pane.focus == nil ? snapshot.answers : nil
        let holds = answers?.isCurrent(at: node) ?? picture.filledNodes.contains(node)
        let outage = snapshot.nodeStates[node.index].sign(in: picture.glyphs)
        isFilled = holds && outage == nil
        isPresumed = picture.pane.focus?.presumedHolders.contains(node) ?? false
        if picture.scale == .colors { textStyle = .tile }
        lineStyle = holds ? .informed : .frame

        if holds { showArrival(at: node, in: picture) }
        if picture.pane.misbehaving.contains(node) {
            fillStyle = .outdated
            age = nil
            markFault(with: picture.glyphs.mistake, style: .fail)
        }
        if picture.isolatedNodes.contains(node) {
            if picture.layout.size == .dot, !picture.layout.isGrouped {
                // A cross would replace the node, which would then look dead.
                fillStyle = .cut
                lineStyle = .cut
            } else {
                markFault(with: picture.glyphs.cut, style: .cut)
            }
        }
        if let outage { markFault(with: outage.glyph, style: outage.style) }
    }

    /// Shows when the value arrived at the node, if that is known, and whether a repair brought it.
    private mutating func showArrival(at node: NodeID, in picture: ClusterPicture) {
        guard let age = picture.pane.arrivalMap?.age(at: node.index) else { return }
        self.age = age
        fillStyle = ArrivalMap.ground(age: age, picture.scale)
        if picture.scale != .colors {
            digit = picture.pane.arrivalMap?.digit(at: node.index, age: age)
        }
        // The value crossed a healed partition to or from this node.
        if picture.crossingEnds.contains(node) { fillStyle = .crossingEnd }

        // Other nodes have the sign of a repair beside them.
        let layout = picture.layout
        let hasRepairSignInside =
            layout.size == .dot || (layout.isGrouped && layout.size.columns > 3)
        if hasRepairSignInside, picture.pane.arrivalMap?.repairedNodes.contains(node) == true {
            sign = picture.glyphs.repair
        }
    }

    private mutating func markFault(with sign: Unicode.Scalar, style: Style) {
        self.sign = sign
        lineStyle = style
        textStyle = style
    }
}
