package import Engine
import Text

/// The content of the cluster pane: nodes, links and messages, and a sentence below them.
package struct ClusterPane {
    @Indirect package var snapshot: ClusterSnapshot
    package var glyphs: GlyphSet
    /// The node that keys act upon; nil to leave it unmarked.
    package var selectedNode: NodeID?
    /// The peers that the selected node has chosen; nil if it sends over the topology's links.
    package var chosenLinks: [NodeID]?
    /// The number of the message that keys act upon; nil for none.
    package var selectedMessage: Int?
    /// The value that the picture is about; nil if it is about all values.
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
        (self.snapshot, self.glyphs) = (snapshot, glyphs)
        (self.selectedNode, self.focus) = (selectedNode, focus)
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

    /// Draws the cluster and the text below it into all of `area`.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard let layout = drawPicture(on: &canvas, in: picture), let caption else { return }
        let below = area.droppingRows(picture.rows).inset(columns: 1)
        guard below.rows > 1 else {
            let both = StyledText.joining(
                [caption, countsMessages ? inFlight(isBrief: true) : .empty], by: "   ")
            return canvas.writeLine(both.columns <= below.columns ? both : caption, in: below)
        }
        // The room for the count is fixed, so that the scale does not change with it.
        let isBrief = below.columns < (snapshot.sendsBatches ? 90 : 72)
        // The meaning of a detector's symbols matters more than the count.
        let hasCount = countsMessages && (!isBrief || membership == nil)
        let room = below.columns - (!hasCount ? 0 : isBrief ? 16 : 26)
        canvas.writeLine(legend(of: layout, within: room), in: below)
        let count = inFlight(isBrief: isBrief)
        if hasCount, count.columns <= below.columns {
            canvas.writeLine(count, in: below.droppingColumns(below.columns - count.columns))
        }
        canvas.writeLine(caption, in: below.lowest(1))
    }

    /// Returns the number of messages in flight: `312 messages in flight`, or `312 in flight`.
    package func inFlight(isBrief: Bool) -> StyledText {
        let count = snapshot.messages.count + snapshot.omittedMessageCount
        let noun = isBrief ? "" : count == 1 ? " message" : " messages"
        return StyledText(count.grouped, count > 0 ? .metric : .label) + .label("\(noun) in flight")
    }

    /// Returns the message that is drawn at a cell of the screen or right beside it; nil if there
    /// is none. `area` is the one that `draw(on:in:)` gets.
    package func message(atColumn column: Int, row: Int, in area: Rect) -> InFlightMessage? {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard picture.contains(Point(column: column, row: row)) else { return nil }
        let layout = layout(columns: picture.columns, rows: picture.rows)
        guard !layout.isTerritory || layout.isGrouped else { return nil }
        let drawn = ClusterPicture(
            self, layout: layout, columns: picture.columns, rows: picture.rows)
        let cell = Point(column: column - picture.column, row: row - picture.row)
        return drawn.isCovered(cell) && drawn.messageAt[cell] < 0 ? nil : drawn.message(near: cell)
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

    /// Returns the layout of a picture in `area`, without any animation.
    package func restingLayout(in area: Rect) -> ClusterLayout {
        ClusterLayout(
            snapshot, columns: area.columns, rows: area.rows,
            options: ClusterLayout.Options(hasOnlyNames: valueForm == .hidden, hasRivals: hasRivals)
        )
    }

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
        guard !input.isVolatile else { return LinkPlan.plan(for: input) }
        let overlay = snapshot.drawnOverlay
        if case .tree(let arity) = overlay.base.outline {
            input.arity = arity
            if overlay.fixedNodeCount == nodes.count, !layout.isGrouped {
                input.ranks = nodes.indices.map { overlay.editNumber(of: NodeID($0)) }
            }
        }
        input.isHeap = overlay.base.hasMinorLinks
        input.isSerpentine = overlay.base.outline == .line
        input.added = overlay.addedArcs
        return LinkPlan.plan(for: input)
    }

    /// Returns the form of the scale. A territory shows no names, so its colours can be stippled.
    func scale(in layout: ClusterLayout) -> ArrivalScale {
        scale == .digitsOnColors && layout.isTerritory ? .colors : scale
    }

    /// Draws the cluster without any text below it, and returns its layout; nil if `area` is empty.
    @discardableResult
    package func drawPicture(on canvas: inout Canvas, in area: Rect) -> ClusterLayout? {
        let (columns, rows) = (area.columns, area.rows)
        guard columns > 0 && rows > 0 else { return nil }
        let layout = layout(columns: columns, rows: rows)
        var drawn =
            layout.isTerritory && !layout.isGrouped
            ? TerritoryPicture(belowMarks, layout: layout, columns: columns, rows: rows).canvas
            : ClusterPicture(belowMarks, layout: layout, columns: columns, rows: rows).canvas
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

    /// Returns the picture's area inside the pane's frame. If there is room, one row each is
    /// reserved for the caption and the scale.
    package static func pictureArea(in area: Rect) -> Rect {
        area.highest(area.rows - (area.rows >= 11 ? 2 : area.rows >= 6 ? 1 : 0))
    }

    /// The cluster in one line, for screens without room for a picture.
    package var summary: String {
        let flight = snapshot.messages.count.grouped("message") + " in flight"
        return ([size] + partition + outages + [flight]).joined(separator: ", ")
    }

    /// The anti-entropy messages to draw: those that are bringing the value in focus to a node that
    /// lacks it, and those that did so in the last few hops' time, so that they can be noticed.
    var repairPaths: [(source: NodeID, destination: NodeID)] {
        let spreading = snapshot.scenario.broadcastProtocol
        // The repair of a protocol follows the links, like any other message.
        guard let focus, spreading.repair?.scope ?? .allValues == .allValues else {
            return []
        }
        let hop = snapshot.scenario.network.meanLatencies.upperBound
        let coming = snapshot.messages.filter {
            $0.role == .repair && $0.brings(focus.value) && !focus.holders.contains($0.destination)
        }
        let recent = (arrivals?.arrivals ?? []).filter {
            $0.isByAntiEntropy && $0.at + hop * 4 > snapshot.now
        }
        return coming.map { ($0.source, $0.destination) }
            + recent.compactMap { arrival in arrival.source.map { ($0, arrival.node) } }
    }
}

/// The title of the pane.
extension ClusterPane {
    /// The full title: `cluster ── 25 nodes, 40 links, 2 parts of 13 and 12, 1 down, loss 0.3
    /// n0>n1`.
    package var title: String { title(within: .max) }

    /// Returns the title in at most `columns`. Faults matter more than the size of the cluster.
    package func title(within columns: Int) -> String {
        let brief = impairments.map(\.brief)
        let least = deadLinkCount.map { $0.grouped("dead link") } ?? nodes
        let groups: [[[String]]] = [
            [[size], partition, outages, impairments.map(\.full)],
            [[size], partition, outages, brief],
            [[size], parts, outages, brief],
            [[least], parts, outages, brief],
            [[least], parts, outages, ["\(brief.count) more"]],
        ]
        let choices: [[String]] = groups.prefix(brief.isEmpty ? 4 : 5).map { Array($0.joined()) }
        let isIntact = partition.isEmpty && outages.isEmpty && brief.isEmpty
        let remarks = isIntact ? unusedTopologyTitles + meshTitles : bypassTitles
        let titles = remarks + choices.map { "cluster ── " + $0.joined(separator: ", ") }
        return titles.first { $0.columns <= columns } ?? titles[titles.count - 1]
    }

    /// The titles, longest first, for cut links that gossip goes around; otherwise empty.
    private var bypassTitles: [String] {
        guard snapshot.gossipBypassesCut else { return [] }
        let faults = outages + impairments.map(\.brief)
        let choices: [[String]] = [[size] + partition, partition, ["links cut"]]
        return choices.map {
            "cluster ── " + [$0, ["gossip goes around"], faults].joined().joined(separator: ", ")
        }
    }

    /// The titles, longest first, for a cluster whose chosen topology has no effect on its random
    /// gossip; empty for any other cluster.
    private var unusedTopologyTitles: [String] {
        let spreading = snapshot.scenario.broadcastProtocol
        guard spreading.routing == .random, spreading.canGossipWithNeighbors,
            snapshot.overlay != .grid, snapshot.overlay != .total
        else { return [] }
        return [
            "cluster ── the topology has no effect without :gossip-peers neighbors",
            "cluster ── no links without :gossip-peers neighbors",
            "cluster ── no links: see :gossip-peers",
        ]
    }

    package var size: String {
        if snapshot.ignoresLinks { return nodes }
        if snapshot.hasChosenLinks {
            let dead = deadLinkCount.map { " (\($0.grouped) dead)" } ?? ""
            return "\(nodes), \(snapshot.neighbors.joined().count.grouped("peer link"))\(dead)"
        }
        let count = snapshot.neighbors.count
        let arcs =
            snapshot.hasImplicitLinks
            ? count * (count - 1) : snapshot.neighbors.reduce(0) { $0 + $1.count }
        // In some workloads, nodes need not communicate.
        if arcs == 0 && snapshot.answers != nil {
            let services = snapshot.services.map { snapshot.names[$0.service] }
            return ([nodes] + services).joined(separator: " and ")
        }
        // As in the metric `links`, self-loops do not count.
        let links =
            snapshot.overlay.isUndirected
            ? (arcs / 2).grouped("link")
            : (arcs - TopologyGraph(neighbors: snapshot.neighbors).selfLoopCount).grouped(
                "one-way link")
        return "\(nodes), \(links)\(hasObservedLinks ? " in use" : "")"
    }

    /// The number of chosen links to nodes that are down; nil unless there could be any.
    private var deadLinkCount: Int? {
        guard snapshot.hasChosenLinks, snapshot.nodeStates.contains(.down) else { return nil }
        return snapshot.neighbors.joined().count(where: snapshot.isStalePeer)
    }

    var nodes: String { snapshot.neighbors.count.grouped("node") }

    /// The number of components in a partition, with their sizes if there are at most four.
    private var partition: [String] {
        guard snapshot.sides.contains(1) else {
            return onlyCutLink.map { [$0] } ?? parts
        }
        let sizes = Dictionary(grouping: snapshot.sides) { $0 }.values.map(\.count).sorted(by: >)
            .map(\.grouped)
        guard sizes.count <= 4 else { return parts }
        let most = sizes.dropLast().joined(separator: ", ")
        return ["\(sizes.count) parts of \(most) and \(sizes[sizes.count - 1])"]
    }

    /// The cut as users write it if it blocks a single link: `cut n0|n3`. Otherwise nil.
    private var onlyCutLink: String? {
        let pairs = snapshot.blockedLinks.pairs
        let ends = Array(pairs.reduce(NodeSet()) { $0.union($1.sources).union($1.destinations) })
        guard ends.count == 2 else { return nil }

        let arcs = [(ends[0], ends[1]), (ends[1], ends[0])].filter {
            snapshot.blockedLinks.contains(from: $0, to: $1)
        }
        return arcs.first.map {
            "cut \(snapshot.names[$0])\(arcs.count == 2 ? "|" : ">")\(snapshot.names[$1])"
        }
    }

    /// The number of parts, or a note that some links are cut; empty if the network is whole.
    private var parts: [String] {
        let count = (snapshot.sides.max() ?? 0) + 1
        if count > 1 { return ["\(count) parts"] }
        return snapshot.blockedLinks.isEmpty ? [] : ["some links cut"]
    }

    /// The numbers of nodes that are down and paused; empty if all run.
    private var outages: [String] {
        [(NodeState.down, "down"), (.paused, "paused")].compactMap { state, word in
            let count = snapshot.nodeStates.count { $0 == state }
            return count > 0 ? "\(count) \(word)" : nil
        }
    }

    /// The faults that lose, duplicate or delay messages, described with and without their links.
    private var impairments: [(full: String, brief: String)] {
        snapshot.faults.compactMap { fault in
            let brief: String? =
                switch fault {
                case .loss(_, let share): "loss \(share)"
                case .duplication(_, let share): "duplicate \(share)"
                case .clog(_, let delay): "clog \(delay)"
                case .partition, .cut, .kill, .pause: nil
                }
            return brief.map { (snapshot.names.naming("\(fault)"), $0) }
        }
    }
}
