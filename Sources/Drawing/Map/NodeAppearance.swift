import Engine

/// The colours and symbols of a node.
struct NodeAppearance {
    /// True if the node holds the value in focus or, without a focus, is up to date.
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
        let answers = picture.pane.focus == nil ? snapshot.answers : nil
        let holds = answers?.isCurrent(at: node) ?? picture.filledNodes.contains(node)
        let outage = snapshot.nodeStates[node.index].sign(in: picture.glyphs)
        isFilled = holds && outage == nil
        isPresumed = picture.pane.focus?.presumedHolders.contains(node) ?? false
        if picture.scale == .colors { textStyle = .tile }
        lineStyle = holds ? .informed : .frame
        if holds, let age = picture.pane.arrivalMap?.age(at: node.index) {
            self.age = age
            fillStyle = ArrivalMap.ground(age: age, picture.scale)
            if picture.scale != .colors {
                digit = picture.pane.arrivalMap?.digit(at: node.index, age: age)
            }
            if picture.crossingEnds.contains(node) { fillStyle = .crossingEnd }
            // Other tiles have this mark beside them.
            let layout = picture.layout
            if layout.size == .dot || (layout.isGrouped && layout.size.columns > 3),
                picture.pane.arrivalMap?.repairedNodes.contains(node) == true
            {
                sign = picture.glyphs.repair
            }
        }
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

    private mutating func markFault(with sign: Unicode.Scalar, style: Style) {
        self.sign = sign
        lineStyle = style
        textStyle = style
    }
}
