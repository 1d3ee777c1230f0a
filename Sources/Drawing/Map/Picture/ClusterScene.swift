import Engine

/// The facts from which one frame of a `ClusterPicture` is drawn: the contents, and their places.
///
/// A scene never changes. It is a class so that all painters can share it without a copy.
final class ClusterScene {
    let pane: ClusterPane
    let snapshot: ClusterSnapshot
    let glyphs: ClusterGlyphs
    let arrivalDisplay: ArrivalDisplay
    let layout: ClusterLayout
    let plan: LinkPlan
    let bounds: Rect
    /// The wall between the sides of a cut; nil if there is none.
    let wall: CutWall?
    /// Nodes that are cut off from most of their group or cluster, if no wall shows the cut.
    let isolatedNodes: NodeSet
    /// The second lines of two-way links; none unless the picture `isAboutMessages`.
    let lanes: ReturnLanes
    /// The messages to draw. The painters identify a message by its `index` here.
    let messages: [InFlightMessage]
    /// True if there are so many messages that the unimportant ones must take little room.
    let hasManyMessages: Bool
    /// True if the nodes are not filled, because the picture is about the messages.
    let isAboutMessages: Bool

    // These are stored because the pane and the snapshot compute them again on each access.
    let sendsBatches: Bool
    let marksAllMessages: Bool
    private let holderNodes: NodeSet

    /// The number of messages, apart from empty batches, above which a picture `hasManyMessages`.
    private static let maxProminentMessages = 24

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        self.pane = pane
        self.layout = layout
        snapshot = pane.snapshot
        glyphs = ClusterGlyphs(pane.glyphs)
        arrivalDisplay = pane.arrivalDisplay(in: layout)
        let plan = pane.linkPlan(for: layout, columns: columns, rows: rows)
        self.plan = plan
        bounds = plan.canvas.bounds

        wall = layout.isGrouped ? nil : CutWall.wall(in: snapshot, plan)
        isolatedNodes = wall == nil ? Self.isolatedNodes(in: snapshot, layout, plan) : NodeSet()

        marksAllMessages = pane.marksAllMessages
        isAboutMessages = pane.isAboutMessages && !layout.isTerritory
        lanes = isAboutMessages && !plan.input.isMoving ? ReturnLanes(in: plan) : .none
        holderNodes = isAboutMessages ? NodeSet() : pane.holderNodes

        sendsBatches = snapshot.sendsBatches
        messages = Self.visibleMessages(in: pane)
        let nonemptyCount =
            sendsBatches ? messages.count { !$0.content.isEmptyBatch } : messages.count
        hasManyMessages = nonemptyCount > Self.maxProminentMessages
    }

    /// The glyphs of a line that stands out. Without braille, most heavy lines (`┃`) would become
    /// `█` or `#`, so double lines (`║`) stand in for them.
    var emphasizedLineGlyphs: [Unicode.Scalar] {
        pane.glyphs == .braille ? LineWeight.heavy : LineWeight.double
    }

    // MARK: The value in focus

    var focusValue: ValueID? { pane.focus?.value }

    func carriesFocus(_ message: InFlightMessage) -> Bool {
        focusValue.map(message.content.carries) ?? false
    }

    /// Returns true if `node` holds the value in focus or, without a focus, is up to date.
    func isHolder(_ node: NodeID) -> Bool {
        // Real nodes whose workload broadcasts no values, such as a counter, are judged by their
        // answers to clients.
        if pane.focus == nil, let answers = snapshot.answers { return answers.isCurrent(at: node) }
        return holderNodes.contains(node)
    }

    /// True if the followed value first reached `destination` from `source`.
    func isOnFollowedTree(from source: NodeID, to destination: NodeID) -> Bool {
        pane.followedValue?.sources[destination.index] == source
    }

    // MARK: Messages

    private static func visibleMessages(in pane: ClusterPane) -> [InFlightMessage] {
        let snapshot = pane.snapshot
        var messages = snapshot.messages
        if snapshot.scenario.network.hasBandwidthLimit {
            // A message that still waits for its sender's bandwidth is not on its link yet.
            messages.removeAll {
                $0.departsAt > snapshot.now && $0.number != pane.selectedMessageNumber
            }
        }

        // A dense picture shows only the links of one node, and fewer messages too.
        if snapshot.showsLinksOfOneNodeOnly { return pane.messagesShownWithMesh(messages) }

        let calls = snapshot.serviceMessages.filter { $0.arrivesAt >= snapshot.now }
        return calls.isEmpty ? messages : messages + calls
    }

    /// The numbers of messages with two copies in flight.
    var duplicatedNumbers: Set<Int> {
        let mayDuplicate = snapshot.faults.contains { fault in
            if case .duplication = fault { true } else { false }
        }
        guard mayDuplicate else { return [] }

        var seen: Set<Int> = []
        return Set(snapshot.messages.map(\.number).filter { !seen.insert($0).inserted })
    }

    func isRepair(_ message: InFlightMessage) -> Bool {
        message.role == .repair || isAntiEntropy(message.content.kind)
    }

    /// Returns true for a message of anti-entropy. In a protocol that spreads values by
    /// anti-entropy alone, it counts as ordinary traffic.
    func isAntiEntropy(_ kind: Message.Kind) -> Bool {
        guard kind != .dissemination else { return false }
        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        let hasAntiEntropy = broadcastProtocol.antiEntropy != nil
        let alsoForwardsValues = !broadcastProtocol.rule.sendsNothing
        return hasAntiEntropy && alsoForwardsValues
    }

    // MARK: Isolated nodes

    /// Returns the nodes that a cut separates from most of their group or, without groups, from the
    /// largest side of the cluster.
    private static func isolatedNodes(
        in snapshot: ClusterSnapshot, _ layout: ClusterLayout, _ plan: LinkPlan
    ) -> NodeSet {
        let sides = snapshot.sides
        let isDivided = sides.contains { $0 > 0 }
        guard isDivided else { return NodeSet() }

        if let groups = layout.groups?.groups { return minorities(in: groups, sides: sides) }

        // If all links are drawn, the cut links are marked instead of the nodes.
        let drawsAllLinks =
            snapshot.showsLinks && !snapshot.showsLinksOfOneNodeOnly && !plan.omitsLinks
        return drawsAllLinks ? NodeSet() : nodesOutsideLargestSide(sides)
    }

    /// Returns the nodes that are on the same side as less than half of their group. If a cut
    /// splits a group of five into three and two, those are the two.
    private static func minorities(in groups: [GroupLayout.Group], sides: [Int]) -> NodeSet {
        let nodes = groups.flatMap { group in
            let parts = Dictionary(grouping: group.nodes) { sides[$0.index] }.values
            return parts.filter { 2 * $0.count < group.nodes.count }.joined()
        }
        return NodeSet(nodes)
    }

    private static func nodesOutsideLargestSide(_ sides: [Int]) -> NodeSet {
        // Among sides of equal size, the one with the lowest number counts as the largest.
        let sizeOfSide = Dictionary(grouping: sides) { $0 }.mapValues(\.count)
        let largest = sizeOfSide.max { one, other in
            one.value == other.value ? one.key > other.key : one.value < other.value
        }
        return NodeSet(sides.indices.filter { sides[$0] != largest?.key }.map(NodeID.init))
    }

    // MARK: Cells and paths

    /// True if a node, a label, a group or a service covers the cell.
    func isCovered(_ cell: Point) -> Bool { plan.router.owners[cell] != LinkRouter.noOwner }

    func isOnWall(_ cell: Point) -> Bool { wall?.cells[cell] != nil }

    /// Returns the middle cell of a node or a service; nil if it is not in the picture.
    func middle(of node: NodeID) -> Point? {
        if node.index < layout.positions.count { return layout.positions[node.index] }
        for (service, area) in zip(snapshot.services, layout.serviceAreas)
        where service.service == node {
            return area.middle
        }
        return nil
    }

    /// A path and its steps between the nodes at both ends. Other nodes may still cover some.
    struct VisiblePath {
        let path: LinkPath
        let visible: ClosedRange<Int>
    }

    /// Returns the straight path between two nodes or services, without the covered cells at its
    /// ends; nil if nothing is left.
    func visiblePath(from source: NodeID, to destination: NodeID) -> VisiblePath? {
        guard let start = middle(of: source), let end = middle(of: destination) else { return nil }
        let path = LinkPath(from: start, to: end, resolution: .cell)

        var first = 0
        while first <= path.lastStep && isCovered(path.cell(at: first)) { first += 1 }
        guard first <= path.lastStep else { return nil }
        var last = path.lastStep
        while isCovered(path.cell(at: last)) { last -= 1 }
        return VisiblePath(path: path, visible: first...last)
    }

    // MARK: Ports

    /// A cell beside or above a node, and the direction from there to the node. It shows that
    /// something has arrived without a line: the `▶` of `▶ n6`.
    typealias Port = (cell: Point, heading: Direction)

    /// Returns the port at which links without a line arrive at a node; nil if there is none.
    func entryPort(of node: NodeID) -> Port? {
        let open = openPorts(of: node)
        return open.first { plan.router.strokes[$0.cell] == nil } ?? open.first
    }

    /// Returns the ports of a node that no other node or label covers, best first.
    func openPorts(of node: NodeID) -> [Port] {
        let box = layout.area(of: node.index)
        let left: Port = (Point(column: box.column - 1, row: box.middle.row), .right)
        let right: Port = (Point(column: box.endColumn, row: box.middle.row), .left)
        // Skip a side whose port is the only cell between this node and the next. A mark there
        // would look like a link between the two.
        let sides = [left, right].filter { port in
            let cellBeyond = port.cell.moved(port.heading.opposite)
            return !isCovered(cellBeyond)
        }

        let offsetsFromMiddle = [-1, 1, 0]
        let above: [Port] =
            offsetsFromMiddle
            .map { (Point(column: box.middle.column + $0, row: box.row - 1), .down) }
            .filter { box.columnRange.contains($0.cell.column) }

        // A name such as `n12` fills a tile of three columns, and a mark beside it would look like
        // a part of the name.
        let isNarrow = box.columns <= 3
        let preferred = isNarrow ? above + sides : sides + above
        return preferred.filter { bounds.contains($0.cell) && !isCovered($0.cell) }
    }
}
