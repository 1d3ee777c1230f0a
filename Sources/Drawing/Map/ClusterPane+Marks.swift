import Engine
import Text

/// The marks with which a protocol shows the state of its nodes on the map.
///
/// A protocol's `Marking` is of one of two kinds:
///
/// - A symbol marking only adds a character to each marked node, such as the `*` of a hub. The
///   nodes keep their usual colours, which show when the value in focus arrived.
/// - A colour marking paints the nodes in its own colours, such as push-sum's blue and orange for
///   estimates that are too low and too high. A `MarkingOverlay` draws it over the picture.
///
/// The pane shows at most one marking. If the protocol reports both kinds, the symbols win.
extension ClusterPane {
    // MARK: Symbol markings

    private var symbolMarking: Marking? {
        guard let marking = snapshot.protocolState.marking(about: nil), !marking.hasColors else {
            return nil
        }
        return marking
    }

    /// The legend's entries for the symbol marking, such as `* hub`; empty without such a marking.
    var nodeMarkEntries: StyledText {
        // A protocol file does not say what its symbols mean.
        guard !snapshot.runsProtocolFile, let symbolMarking else { return .empty }

        let entries: [StyledText] = symbolMarking.groups.map { group in
            .sign(group.mark.symbol, .metric) + .faint(" \(group.mark.meaning)")
        }
        return .joining(entries)
    }

    func drawSymbolMarking(on canvas: inout Canvas, layout: ClusterLayout) {
        guard let symbolMarking else { return }

        for group in symbolMarking.groups {
            for node in group.nodes {
                let box = layout.area(of: node.index)
                let column = symbolColumn(for: box, on: canvas)

                // On a node's usual background, the symbol takes that style, so as not to leave a
                // hole in the node. Elsewhere, it has the same style as in the legend.
                let cellStyle = canvas[column, box.row].style
                let style = Self.isNodeBackground(cellStyle) ? cellStyle : .metric
                canvas.write(String(group.mark.symbol), column: column, row: box.row, style: style)
            }
        }
    }

    /// Returns true for the backgrounds of a node that has the value in focus (`holder`), or
    /// that shows the time of its arrival (`heard`).
    private static func isNodeBackground(_ style: Style) -> Bool {
        style == .holder || Style.heard.contains(style)
    }

    /// Returns the column for the symbol of the node that is drawn in `box`: usually the first
    /// column of the box, but the column to its left if the symbol would spoil the node's name.
    private func symbolColumn(for box: Rect, on canvas: Canvas) -> Int {
        let isAtLeftEdge = box.column == 0
        if isAtLeftEdge { return box.column }

        // The narrowest node with any text shows `12` for `n12`, and needs both of its cells.
        let showsOnlyNumber = box.columns == ClusterLayout.NodeSize.number.columns
        if showsOnlyNumber { return box.column - 1 }

        // GossipSub's symbol is a letter, `s` for silent. Right before a name, it would read as a
        // part of that name: `sn12`.
        let isGossipSub = snapshot.hasMesh
        let isOneLineOfText = box.rows == 1 && box.columns > 2
        guard isGossipSub, isOneLineOfText else { return box.column }

        let hasOneBlankBeforeName =
            canvas[box.column, box.row].glyph == " " && canvas[box.column + 1, box.row].glyph != " "
        return hasOneBlankBeforeName ? box.column - 1 : box.column
    }

    // MARK: Colour markings

    /// The marking about the value in focus, or else that about the whole cluster; nil if there is
    /// neither, or if the pane shows a symbol marking.
    var colorMarking: Marking? {
        guard symbolMarking == nil else { return nil }
        return snapshot.protocolState.marking(about: focus?.value)
    }

    /// The overlay that draws the colour marking and its legend; nil to keep the usual picture.
    var markingOverlay: MarkingOverlay? {
        guard let colorMarking else { return nil }
        // Until a node is marked, a protocol that spreads values keeps the usual legend.
        let marksNoNode = colorMarking.groups.isEmpty
        if marksNoNode && snapshot.protocolState.hasValues { return nil }
        return MarkingOverlay(colorMarking, colorSupport: arrivalDisplay)
    }

    /// The pane from which to draw the picture under the `markingOverlay`: this pane, without the
    /// information that the marking's colours replace. A marking without groups replaces nothing.
    var paneUnderColorMarking: ClusterPane {
        guard let colorMarking, !colorMarking.groups.isEmpty else { return self }

        var pane = self
        pane.arrivalMap = nil
        // The senders from which the nodes got the value in focus stay relevant only if the marking
        // is about this value.
        let isAboutWholeCluster = colorMarking.value == nil
        if isAboutWholeCluster { pane.arrivals = nil }
        return pane
    }
}
