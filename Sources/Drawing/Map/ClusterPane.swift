package import Engine
import Text

/// The map of a cluster in one frame: nodes, links and messages, above a legend and a caption.
///
/// ```
///  n0           n1           n2          ┐
/// {0-4}───◀5·──{0-5}───·▷───{0-5}        ┘ picture
/// reached after 0 ████ 800 ms  ▶ new     legend
/// Value 5, new at n14: 23 of 25 …        caption
/// ```
///
/// The pane only describes what to show. The dashboard's `MapView` creates one from a snapshot,
/// sets the properties that apply, and draws it. Three types then do the work, in this order:
///
/// 1. `ClusterLayout` decides where the nodes are, and how large. It is cached.
/// 2. `LinkPlan` routes the lines between the nodes of that layout. It is cached too, except while
///    the nodes move.
/// 3. `ClusterPicture` copies the plan's lines, and adds what changes from frame to frame:
///    messages, faults and the nodes' colours.
///
/// If the nodes do not fit, the layout is a "territory", in which each node is a patch of colour
/// without links, and `TerritoryPicture` replaces steps 2 and 3. Nodes that a latency map puts into
/// groups, such as data centres, always get a `ClusterPicture`.
package struct ClusterPane {
    @Indirect package var snapshot: ClusterSnapshot
    package var glyphs: GlyphSet
    /// The node that keys act upon; nil to leave it unmarked.
    package var selectedNode: NodeID?
    /// The peers that the selected node has chosen; nil if it sends over the topology's links.
    package var chosenLinks: [NodeID]?
    /// The number of the message that keys act upon; nil for none.
    package var selectedMessage: Int?
    /// The value "in focus", whose holders and messages are in colour; nil if the picture is about
    /// all values.
    package var focus: ValueSpread?
    /// The value whose path is drawn; nil for none.
    package var followed: FollowedValue?
    /// The arrivals of the value in focus; nil if unknown.
    package var arrivals: ValueArrivals?
    /// The time at which each node got the value in focus; nil if unknown.
    package var arrivalMap: ArrivalMap?
    /// The holders of all values; nil to show only the newest values in the nodes.
    package var heldRanges: [HeldRange]?
    /// The richest form in which the nodes may show their values.
    package var valueForm = ValueForm.sets
    /// The form in which the picture shows the times of arrival.
    package var scale = ArrivalScale.colors
    /// Messages that the network has just lost.
    package var losses: [Message] = []
    /// The arrival with which the value in focus got across a healed cut; nil for none.
    package var crossing: ValueArrivals.Arrival?
    /// Commands that drop the next message over a link, which is marked near its receiver.
    package var drops: [MessageCommand] = []
    /// The statuses that the failure detector gives the nodes; nil to show a value instead.
    package var membership: MembershipOverlay?
    /// Real nodes that made mistakes.
    package var misbehaving = NodeSet()
    /// True if the links are those that real nodes use, and not those of their topology.
    package var hasObservedLinks = false
    /// The messages that were too quick to be seen in flight, most important first.
    package var trails: [MessageTrail] = []
    /// True if the links are so fast, at the present speed, that most messages are trails.
    package var hasFastLinks = false
    /// True if other clusters are beside this one. All nodes of a territory then have the same
    /// area, so that the eye can compare how far a value has spread.
    package var hasRivals = false
    /// The animation after a change of topology; nil if there is none.
    package var transition: LayoutTransition?
    /// The link that the user is drawing; nil for none.
    package var draft: LinkDraft?
    /// The sentence below the picture; nil to leave the whole area to the picture.
    package var caption: StyledText? = .empty
    /// False to leave out the number of messages in flight below the picture.
    package var countsMessages = true

    package init(
        snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID? = nil,
        focus: ValueSpread? = nil
    ) {
        self.snapshot = snapshot
        self.glyphs = glyphs
        self.selectedNode = selectedNode
        self.focus = focus
    }

    /// True if there are values, but none is in focus, as at a high speed.
    var isAboutAllValues: Bool { focus == nil && snapshot.valueCount > 0 }

    /// The nodes that have the value in focus. Without a focus, these are the live nodes that are
    /// up to date: they lack only values that are still spreading.
    var filledNodes: NodeSet {
        guard isAboutAllValues else { return focus?.holders ?? NodeSet() }

        let lacking = snapshot.outdatedNodes.union(snapshot.downNodes)
        return lacking.complement(nodeCount: snapshot.nodeStates.count)
    }

    // MARK: Drawing

    /// Draws the cluster and the text below it into all of `area`.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard let layout = drawPicture(on: &canvas, in: picture), let caption else { return }

        let below = area.droppingRows(picture.rows).inset(columns: 1)
        if below.rows > 1 {
            drawLegendAndCount(of: layout, on: &canvas, in: below)
            canvas.writeLine(caption, in: below.lowest(1))
        } else {
            let count = countsMessages ? inFlight(isBrief: true) : .empty
            let both = StyledText.joining([caption, count], by: "   ")
            canvas.writeLine(both.columns <= below.columns ? both : caption, in: below)
        }
    }

    /// Fills the first row of `area`: the legend on the left, and the number of messages in flight
    /// on the right.
    private func drawLegendAndCount(
        of layout: ClusterLayout, on canvas: inout Canvas, in area: Rect
    ) {
        let isBrief = area.columns < (snapshot.sendsBatches ? 90 : 72)
        // The meaning of a failure detector's symbols matters more than the count.
        let hasCount = countsMessages && (!isBrief || membership == nil)
        // The room for the count is fixed, so that the legend does not change with the count.
        let countColumns = isBrief ? 16 : 26
        let legendColumns = area.columns - (hasCount ? countColumns : 0)
        canvas.writeLine(legend(of: layout, within: legendColumns), in: area)

        let count = inFlight(isBrief: isBrief)
        if hasCount, count.columns <= area.columns {
            canvas.writeLine(count, in: area.droppingColumns(area.columns - count.columns))
        }
    }

    /// Draws the cluster without any text below it, and returns its layout; nil if `area` is empty.
    @discardableResult
    package func drawPicture(on canvas: inout Canvas, in area: Rect) -> ClusterLayout? {
        let columns = area.columns
        let rows = area.rows
        guard columns > 0 && rows > 0 else { return nil }

        // `belowMarks` is this pane, without the arrival times if a protocol's marks replace them.
        let layout = layout(columns: columns, rows: rows)
        var drawn =
            layout.isTerritory && !layout.isGrouped
            ? TerritoryPicture(belowMarks, layout: layout, columns: columns, rows: rows).canvas
            : ClusterPicture(belowMarks, layout: layout, columns: columns, rows: rows).canvas

        // These overlays go on top of either kind of picture.
        membership?.draw(on: &drawn, layout: layout, of: self)
        marks?.draw(on: &drawn, layout: layout, of: self)
        drawSymbols(on: &drawn, layout: layout)
        drawMeshLetters(on: &drawn, layout: layout)
        draft?.draw(on: &drawn, layout: layout, glyphs: ClusterGlyphs(glyphs))
        if let place = layout.hopBar, let hops = belowMarks.arrivalMap?.hops {
            HopBar(hops, nodeCount: layout.positions.count, scale: scale(in: layout))
                .draw(on: &drawn, in: place)
        }

        canvas.draw(drawn, column: area.column, row: area.row)
        return layout
    }

    /// Returns the number of messages in flight: `312 messages in flight`, or `312 in flight`.
    package func inFlight(isBrief: Bool) -> StyledText {
        let count = snapshot.messages.count + snapshot.omittedMessageCount
        let noun = count == 1 ? " message" : " messages"
        let words = isBrief ? " in flight" : "\(noun) in flight"
        return StyledText(count.grouped, count > 0 ? .metric : .label) + .label(words)
    }

    // MARK: Finding things in the picture

    /// Returns the message that is drawn at a cell of the screen or right beside it; nil if there
    /// is none. `area` is the one that `draw(on:in:)` gets.
    package func message(atColumn column: Int, row: Int, in area: Rect) -> InFlightMessage? {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard picture.contains(Point(column: column, row: row)) else { return nil }
        let layout = layout(columns: picture.columns, rows: picture.rows)
        guard !layout.isTerritory || layout.isGrouped else { return nil }

        // A picture records the cells of its messages while it is drawn, so draw it again.
        let drawn = ClusterPicture(
            self, layout: layout, columns: picture.columns, rows: picture.rows)
        let cell = Point(column: column - picture.column, row: row - picture.row)
        let isOnNodeOrLabel = drawn.isCovered(cell) && drawn.messageAt[cell] < 0
        return isOnNodeOrLabel ? nil : drawn.message(near: cell)
    }

    /// Returns the cells of the line that is drawn for an arc in a picture of the size of `area`,
    /// counted from its corner; nil if the arc has no line.
    package func line(from source: NodeID, to destination: NodeID, inPicture area: Rect) -> [Point]?
    {
        let layout = layout(columns: area.columns, rows: area.rows)
        guard !layout.isTerritory else { return nil }
        let plan = linkPlan(for: layout, columns: area.columns, rows: area.rows)
        guard let index = plan.link(from: source, to: destination) else { return nil }
        return plan.links[index].route(from: source).steps.map(\.cell)
    }

    // MARK: Layout and links

    /// Returns the layout of a picture in `area`, without any animation.
    package func restingLayout(in area: Rect) -> ClusterLayout {
        ClusterLayout(
            snapshot, columns: area.columns, rows: area.rows,
            options: ClusterLayout.Options(hasOnlyNames: valueForm == .hidden, hasRivals: hasRivals)
        )
    }

    /// Returns the layout for this frame, in which the nodes may be on their way to new places.
    private func layout(columns: Int, rows: Int) -> ClusterLayout {
        let layout = restingLayout(in: Rect(columns: columns, rows: rows))
        // Groups stay where they are.
        guard let transition, !layout.isGrouped else { return layout }
        return layout.interpolated(transition, columns: columns, rows: rows)
    }

    /// Returns the lines between the nodes of `layout`. Groups draw their own.
    func linkPlan(for layout: ClusterLayout, columns: Int, rows: Int) -> LinkPlan {
        let nodes = layout.groups?.groups.map(\.frame) ?? layout.positions.indices.map(layout.area)
        var input = LinkPlan.Input(
            boxes: nodes + layout.services,
            neighbors: layout.isGrouped || !snapshot.showsLinks ? [] : drawnNeighbors,
            bounds: Rect(columns: columns, rows: layout.hopBar?.row ?? rows), glyphs: glyphs,
            names: snapshot.names)
        input.isMoving = transition.map { $0.share < 1 } ?? false
        input.isVolatile = snapshot.hasVolatileLinks || snapshot.showsOneMesh

        // The shape of the topology helps to route its links, unless they can change in any frame.
        guard !input.isVolatile else { return LinkPlan.plan(for: input) }
        let overlay = snapshot.drawnOverlay
        if case .tree(let arity) = overlay.base.outline {
            input.arity = arity
            // Removing a node renumbers the later nodes, but they keep their places in the tree.
            if overlay.fixedNodeCount == nodes.count, !layout.isGrouped {
                input.ranks = nodes.indices.map { overlay.editNumber(of: NodeID($0)) }
            }
        }
        input.isHeap = overlay.base.hasLinksOutsideTree
        input.isSerpentine = overlay.base.outline == .line
        input.added = overlay.addedArcs
        return LinkPlan.plan(for: input)
    }

    /// Returns the picture's area inside the pane's frame. If there is room, one row each is
    /// reserved for the caption and the legend.
    package static func pictureArea(in area: Rect) -> Rect {
        let textRows =
            switch area.rows {
            case 11...: 2
            case 6...: 1
            default: 0
            }
        return area.highest(area.rows - textRows)
    }

    // MARK: Content for both kinds of picture

    /// Returns the form in which `layout` shows arrival times. A territory shows no names, so its
    /// colours can be stippled, and need no digits.
    func scale(in layout: ClusterLayout) -> ArrivalScale {
        scale == .digitsOnColors && layout.isTerritory ? .colors : scale
    }

    /// The anti-entropy messages to draw: those that are bringing the value in focus to a node that
    /// lacks it, and those that did so in the last few hops' time, so that they can be noticed.
    var repairPaths: [(source: NodeID, destination: NodeID)] {
        let spreading = snapshot.scenario.broadcastProtocol
        // A protocol's own, more limited repair follows the links, like any other message.
        let repairScope = spreading.repair?.scope ?? .allValues
        guard let focus, repairScope == .allValues else { return [] }

        let hopTime = snapshot.scenario.network.meanLatencies.upperBound
        let coming = snapshot.messages.filter {
            $0.role == .repair && $0.brings(focus.value) && !focus.holders.contains($0.destination)
        }
        let recent = (arrivals?.arrivals ?? []).filter {
            $0.isByAntiEntropy && $0.at + hopTime * 4 > snapshot.now
        }
        return coming.map { ($0.source, $0.destination) }
            + recent.compactMap { arrival in arrival.source.map { ($0, arrival.node) } }
    }
}
