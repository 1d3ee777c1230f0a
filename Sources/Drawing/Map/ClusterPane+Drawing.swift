package import Engine
import Text

/// Laying out and drawing the pane, and finding what is drawn at a cell.
extension ClusterPane {
    /// The smallest heights of the pane at which rows are set aside for the text below the picture.
    private static let minRowsWithCaption = 6
    private static let minRowsWithLegend = 11
    /// The smallest widths at which the legend leaves room for the long form of the message count.
    /// With batches, the legend has more to explain.
    private static let minColumnsForLongCount = 72
    private static let minColumnsForLongCountWithBatches = 90
    /// The columns that are reserved for `312 in flight` and for `312 messages in flight`.
    private static let briefCountColumns = 16
    private static let longCountColumns = 26

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard let layout = drawPicture(on: &canvas, in: picture), let caption else { return }

        let textArea = area.droppingRows(picture.rows).inset(columns: 1)
        let hasLegendRow = textArea.rows > 1
        if hasLegendRow {
            drawLegendAndCount(of: layout, on: &canvas, in: textArea)
            canvas.writeLine(caption, in: textArea.bottomRows(1))
        } else {
            // The number of messages shares the caption's row, if it fits.
            let count = showsMessageCount ? inFlightCountText(isBrief: true) : .empty
            let both = StyledText.joining([caption, count], by: "   ")
            canvas.writeLine(both.columns <= textArea.columns ? both : caption, in: textArea)
        }
    }

    /// Returns the picture's area inside the pane's frame. If there is room, one row each is
    /// reserved for the caption and the legend.
    package static func pictureArea(in area: Rect) -> Rect {
        let textRows =
            switch area.rows {
            case minRowsWithLegend...: 2
            case minRowsWithCaption...: 1
            default: 0
            }
        return area.topRows(area.rows - textRows)
    }

    /// Fills the first row of `area`: the legend on the left, and the number of messages in flight
    /// on the right.
    private func drawLegendAndCount(
        of layout: ClusterLayout, on canvas: inout Canvas, in area: Rect
    ) {
        let minColumns =
            marksAllMessages
            ? Self.minColumnsForLongCountWithBatches : Self.minColumnsForLongCount
        let isNarrow = area.columns < minColumns
        // In a narrow pane, the legend of a failure detector's symbols gets the whole row.
        let showsFailureDetector = membership != nil
        let hasCount = showsMessageCount && !(isNarrow && showsFailureDetector)

        // The room for the count is fixed, so that the legend does not change with the count.
        let countColumns = isNarrow ? Self.briefCountColumns : Self.longCountColumns
        let legendColumns = area.columns - (hasCount ? countColumns : 0)
        let legend = MapLegend(pane: self, layout: layout)
        canvas.writeLine(legend.full(within: legendColumns), in: area)

        let count = inFlightCountText(isBrief: isNarrow)
        if hasCount, count.columns <= area.columns {
            canvas.writeLine(count, in: area.droppingColumns(area.columns - count.columns))
        }
    }

    /// Draws the cluster without any text below it, and returns its layout; nil if `area` is empty.
    ///
    /// The picture of nodes, links and messages is covered by these layers:
    ///
    /// 1. The statuses that a failure detector gives the nodes.
    /// 2. A protocol's colour marking, such as push-sum's colours for low and high estimates.
    /// 3. A protocol's symbol marking, such as the `*` on a hub.
    /// 4. Letters on the selected node's peers in GossipSub, if the nodes are single cells.
    /// 5. The link that the user is drawing.
    @discardableResult
    package func drawPicture(on canvas: inout Canvas, in area: Rect) -> ClusterLayout? {
        let columns = area.columns
        let rows = area.rows
        guard columns > 0 && rows > 0 else { return nil }

        let layout = currentLayout(columns: columns, rows: rows)

        let basePane = paneUnderColorMarking
        var drawn =
            layout.isUngroupedTerritory
            ? TerritoryPicture(basePane, layout: layout, columns: columns, rows: rows).canvas
            : ClusterPicture(basePane, layout: layout, columns: columns, rows: rows).canvas

        membership?.draw(on: &drawn, layout: layout, of: self)
        markingOverlay?.draw(on: &drawn, layout: layout, of: self)
        drawSymbolMarking(on: &drawn, layout: layout)
        drawMeshLetters(on: &drawn, layout: layout)
        linkDraft?.draw(on: &drawn, layout: layout, glyphs: ClusterGlyphs(glyphs))

        canvas.draw(drawn, column: area.column, row: area.row)
        return layout
    }

    /// Returns the number of messages in flight: `312 messages in flight`, or `312 in flight`.
    package func inFlightCountText(isBrief: Bool) -> StyledText {
        let count = snapshot.messages.count + snapshot.omittedMessageCount
        let noun = count == 1 ? " message" : " messages"
        let words = isBrief ? " in flight" : "\(noun) in flight"
        return StyledText(count.grouped, count > 0 ? .metric : .label) + .label(words)
    }

    // MARK: Layout

    /// Returns the layout of a picture in `area`, without any animation.
    package func layoutWithoutAnimation(in area: Rect) -> ClusterLayout {
        let hidesValues = valueForm == .hidden
        let options = ClusterLayout.Options(hasOnlyNames: hidesValues, isSideBySide: isSideBySide)
        return ClusterLayout(
            snapshot, columns: area.columns, rows: area.rows, options: options,
            origin: focus?.origin)
    }

    /// Returns the layout for this frame, in which the nodes may be on their way to new places.
    private func currentLayout(columns: Int, rows: Int) -> ClusterLayout {
        let layout = layoutWithoutAnimation(in: Rect(columns: columns, rows: rows))
        // Groups stay where they are, and a territory has no nodes to move.
        guard let transition, !layout.isGrouped, !layout.isTerritory else { return layout }
        return layout.interpolated(transition, columns: columns, rows: rows)
    }

    /// Returns the lines between the nodes of `layout`.
    ///
    /// Grouped nodes get no lines from the plan, because `GroupLayout` joins their frames. The
    /// picture still needs a plan then, to look up which cells the frames cover.
    func linkPlan(for layout: ClusterLayout, columns: Int, rows: Int) -> LinkPlan {
        let groupFrames = layout.groups?.groups.map(\.frame)
        let boxes = groupFrames ?? layout.positions.indices.map(layout.area)
        let hasLines = snapshot.showsLinks && !layout.isGrouped
        var input = LinkPlan.Input(
            boxes: boxes + layout.serviceAreas, neighbors: hasLines ? drawnNeighbors : [],
            bounds: Rect(columns: columns, rows: rows), glyphs: glyphs,
            names: snapshot.names)
        input.isMoving = transition.map { $0.progress < 1 } ?? false

        // Lines that can change in any frame are routed without regard to the topology.
        input.linksMayChangeEachFrame =
            snapshot.hasVolatileLinks || snapshot.showsLinksOfOneNodeOnly
        if !input.linksMayChangeEachFrame { describeTopology(in: &input, for: layout) }
        return LinkPlan.plan(for: input)
    }

    /// Lets the lines take routes that suit the topology's shape.
    private func describeTopology(in input: inout LinkPlan.Input, for layout: ClusterLayout) {
        let topology = snapshot.drawnTopology
        let unedited = topology.base
        if case .tree(let arity) = unedited.outline {
            input.arity = arity
            if !layout.isGrouped {
                let nodeCount = layout.positions.count
                input.placesInTree = placesInTree(of: topology, nodeCount: nodeCount)
            }
        }
        input.isHeap = unedited.hasLinksOutsideTree
        input.isSerpentine = unedited.outline == .line
        input.addedArcs = topology.addedArcs
    }

    /// Returns each node's place in the tree, counted level by level; empty if the nodes' own
    /// indices serve as their places.
    ///
    /// Removing a node renumbers the later nodes, but each keeps its place, which is its original
    /// index. Without node 1 of four, the others have the indices 0, 1, 2 and the places 0, 2, 3.
    private func placesInTree(of topology: ClusterTopology, nodeCount: Int) -> [Int] {
        // A topology from which a node was removed has a required size. Without one, no node has
        // been renumbered.
        guard let requiredNodeCount = topology.requiredNodeCount else { return [] }
        // A cluster of real processes may have another size than its topology.
        guard nodeCount == requiredNodeCount else { return [] }

        return (0..<nodeCount).map { topology.editNumber(of: NodeID($0)) }
    }

    // MARK: Finding

    /// Returns the message that is drawn at a cell of the screen or right beside it; nil if there
    /// is none. `area` is the one that `draw(on:in:)` gets.
    package func message(atColumn column: Int, row: Int, in area: Rect) -> InFlightMessage? {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard picture.contains(Point(column: column, row: row)) else { return nil }
        let layout = currentLayout(columns: picture.columns, rows: picture.rows)
        // Without groups, a territory is a `TerritoryPicture`, which records no messages.
        guard !layout.isUngroupedTerritory else { return nil }

        // A picture records the cells of its messages while it is drawn, so draw it again.
        let drawn = ClusterPicture(
            self, layout: layout, columns: picture.columns, rows: picture.rows)
        return drawn.message(near: Point(column: column - picture.column, row: row - picture.row))
    }

    /// Returns the cells of the line from one node to another in a picture of the size of `area`,
    /// counted from the picture's top left corner; nil if no such line is drawn.
    package func line(from source: NodeID, to destination: NodeID, inPicture area: Rect) -> [Point]?
    {
        let layout = currentLayout(columns: area.columns, rows: area.rows)
        // With or without groups, a territory has no lines between single nodes.
        guard !layout.isTerritory else { return nil }
        let plan = linkPlan(for: layout, columns: area.columns, rows: area.rows)
        guard let index = plan.link(from: source, to: destination) else { return nil }
        return plan.links[index].route(from: source).steps.map(\.cell)
    }
}
