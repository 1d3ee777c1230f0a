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
/// The pane only describes what to show. Its user creates it from a snapshot, sets the properties
/// that apply, and draws it. Three types then do the work, in this order:
///
/// 1. `ClusterLayout` decides where the nodes are, and how large. It is cached.
/// 2. `LinkPlan` routes the lines between the nodes of that layout. It is cached too, except while
///    the nodes move.
/// 3. `ClusterPicture` copies the plan's lines, and adds what changes from frame to frame:
///    messages, faults and the nodes' colours.
///
/// If the nodes do not fit, the layout is a *territory*, in which each node is a patch of colour.
/// Unless it is divided into groups, it has no links, and `TerritoryPicture` does steps 2 and 3.
///
/// Most pictures are about one broadcast value, the `focus`.
package struct ClusterPane {
    @Indirect package var snapshot: ClusterSnapshot
    package var glyphs: GlyphSet
    /// The node that keys act upon; nil to leave it unmarked.
    package var selectedNode: NodeID?
    /// The peers that the selected node has chosen; nil if it sends over the topology's links.
    package var peersOfSelectedNode: [NodeID]?
    /// The number of the message that keys act upon; nil for none.
    package var selectedMessageNumber: Int?
    /// The value "in focus", whose holders and messages are in colour; nil if the picture is about
    /// all values.
    package var focus: ValueSpread?
    /// The tree of links over which the user's followed value has spread; nil to draw none.
    package var followedValue: FollowedValue?
    /// The log of the value in focus: which node got it when, and from whom; nil if unknown.
    package var arrivals: ValueArrivals?
    /// The times of those arrivals as a colour for each node; nil if unknown.
    package var arrivalMap: ArrivalMap?
    /// The holders of all values; nil to show only the newest values in the nodes.
    package var heldRanges: [HeldRange]?
    /// The most detail in which nodes may show their values, if they have the room.
    package var valueForm = ValueForm.sets
    /// The way to show the times of arrival, as the terminal allows: colours, digits, or both.
    package var arrivalDisplay = ArrivalDisplay.colors
    /// Messages that the network has just lost.
    package var lostMessages: [Message] = []
    /// The arrival with which the value in focus got across a healed cut; nil for none.
    package var arrivalAcrossCut: ValueArrivals.Arrival?
    /// Pending commands to drop the next message over a link. Each gets a mark near the receiver.
    package var pendingDrops: [MessageCommand] = []
    /// The statuses that the failure detector gives the nodes; nil to show a value instead.
    package var membership: MembershipOverlay?
    /// The real nodes, which are external programs under test, that have made mistakes.
    package var nodesWithMistakes = NodeSet()
    /// True if the links are those that real nodes use, and not those of their topology.
    package var hasObservedLinks = false
    /// The paths of messages that were too quick to be seen in flight, most important first.
    package var trails: [MessageTrail] = []
    /// True if the links are so fast, at the present speed, that most messages are trails.
    package var hasFastLinks = false
    /// True if other clusters are beside this one. All nodes of a territory then have the same
    /// area, so that the eye can compare how far a value has spread.
    package var isSideBySide = false
    /// The animation after a change of topology; nil if there is none.
    package var transition: LayoutTransition?
    /// The link that the user is drawing; nil for none.
    package var linkDraft: LinkDraft?
    /// The sentence below the picture. Even an empty one keeps the rows for the caption and the
    /// legend; nil leaves the whole area to the picture.
    package var caption: StyledText? = .empty
    /// False to leave out the number of messages in flight below the picture.
    package var showsMessageCount = true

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

    package init(
        snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID? = nil,
        focus: ValueSpread? = nil
    ) {
        self.snapshot = snapshot
        self.glyphs = glyphs
        self.selectedNode = selectedNode
        self.focus = focus
    }

    /// True if there are values, but none is in focus, for example during fast playback.
    var isAboutAllValues: Bool { focus == nil && snapshot.valueCount > 0 }

    /// The nodes that are drawn filled: those that have the value in focus. If the picture is about
    /// all values, they are the live nodes that lack no value except those still spreading.
    var holderNodes: NodeSet {
        guard isAboutAllValues else { return focus?.holders ?? NodeSet() }

        let lacking = snapshot.outdatedNodes.union(snapshot.downNodes)
        return lacking.complement(nodeCount: snapshot.nodeStates.count)
    }

    // MARK: Drawing

    /// Draws the cluster and the text below it into all of `area`.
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
            snapshot.sendsBatches
            ? Self.minColumnsForLongCountWithBatches : Self.minColumnsForLongCount
        let isNarrow = area.columns < minColumns
        // In a narrow pane, the legend of a failure detector's symbols gets the whole row.
        let showsFailureDetector = membership != nil
        let hasCount = showsMessageCount && !(isNarrow && showsFailureDetector)

        // The room for the count is fixed, so that the legend does not change with the count.
        let countColumns = isNarrow ? Self.briefCountColumns : Self.longCountColumns
        let legendColumns = area.columns - (hasCount ? countColumns : 0)
        canvas.writeLine(fullLegend(of: layout, within: legendColumns), in: area)

        let count = inFlightCountText(isBrief: isNarrow)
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

        let layout = currentLayout(columns: columns, rows: rows)

        // If the protocol marks nodes with its own colours, these replace those of arrival times.
        let basePane = paneUnderMarking
        var drawn =
            layout.isUngroupedTerritory
            ? TerritoryPicture(basePane, layout: layout, columns: columns, rows: rows).canvas
            : ClusterPicture(basePane, layout: layout, columns: columns, rows: rows).canvas

        // The layers on top of the picture. Each draws nothing if it does not apply.
        membership?.draw(on: &drawn, layout: layout, of: self)
        markingOverlay?.draw(on: &drawn, layout: layout, of: self)
        drawSymbolMarking(on: &drawn, layout: layout)
        drawMeshLetters(on: &drawn, layout: layout)
        linkDraft?.draw(on: &drawn, layout: layout, glyphs: ClusterGlyphs(glyphs))

        // Below a large tree, a bar counts the nodes that each hop has reached.
        if let place = layout.hopBarArea, let hops = basePane.arrivalMap?.hopCounts {
            HopBar(hops, nodeCount: layout.positions.count, display: arrivalDisplay(in: layout))
                .draw(on: &drawn, in: place)
        }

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

    // MARK: Content for both kinds of picture

    /// Returns the way in which `layout` shows arrival times. A terminal with few colours uses
    /// digits, because its stippled shades look patchy around a name. A territory has no names, so
    /// it keeps the shades.
    func arrivalDisplay(in layout: ClusterLayout) -> ArrivalDisplay {
        arrivalDisplay == .digitsOnColors && layout.isTerritory ? .colors : arrivalDisplay
    }

    /// The time for which a repair stays drawn after it has arrived, in latencies of the slowest
    /// link. Without it, a repair would be easy to miss.
    private static let repairLingerHops: Int64 = 4

    /// The ends of the repairs that get a dotted path: those that are bringing the value in focus
    /// to a node that lacks it, and those that have recently done so. A *repair* is a message with
    /// values that its receiver has missed.
    var dottedRepairPaths: [(source: NodeID, destination: NodeID)] {
        guard let focus, !hasOnlyPartialRepair else { return [] }

        let hopTime = snapshot.scenario.network.meanLatencies.upperBound
        let coming = snapshot.messages.filter {
            $0.role == .repair && $0.brings(focus.value) && !focus.holders.contains($0.destination)
        }
        let recent = (arrivals?.arrivals ?? []).filter {
            $0.isByRepair && $0.at + hopTime * Self.repairLingerHops > snapshot.now
        }
        return coming.map { ($0.source, $0.destination) }
            + recent.compactMap { arrival in arrival.source.map { ($0, arrival.node) } }
    }

    /// True if the protocol has only a partial repair, such as retries. Its messages follow the
    /// links, and so need no paths of their own.
    private var hasOnlyPartialRepair: Bool {
        guard let repair = snapshot.scenario.broadcastProtocol.repair else { return false }
        return repair.scope != .allValues
    }
}
