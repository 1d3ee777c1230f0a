import Engine
import Text

/// The way in which each link of a cluster is drawn: as a line between its nodes, or as a label
/// such as `→n6` at its source.
///
/// The plan depends only on its `Input`, chiefly the nodes' boxes and the adjacency lists, so
/// frames can share it. An *arc* is one direction of a link. The plan is made in three steps:
///
/// 1. Choose the pairs of nodes that get a line (`LinkPlan+Pairs.swift`). In a directed tree, these
///    are parents and their children; most other arcs would cross the tree, so they are labels.
///    Dense graphs lose many links, which would hide the messages.
/// 2. Route each line, usually in a shape that passes behind no other node, because it would seem
///    to join that node. The `router` offers the shapes, and returns nil for one that is blocked.
///    The plan decides in which order the pairs and the shapes are tried.
/// 3. Give labels to the arcs that are left without a line, with a `LabelPlacement`.
///
/// Links that the user has added to the topology go through steps 2 and 3 after all others, so that
/// the other lines usually stay where they are.
struct LinkPlan: Sendable {
    let input: Input
    /// The links that have a line.
    private(set) var links: [Link] = []
    private(set) var labels: [LinkLabel] = []
    /// The explanation of a tree's labels, such as `→n6: sends to n6`, where there is room for it.
    private(set) var explanations: [LabelPlacement.Explanation] = []
    /// True if some links have neither a line nor a label, because there are too many.
    private(set) var omitsLinks = false
    private(set) var isDirected = false
    /// True if every end that receives has an arrowhead. In most undirected graphs they would be
    /// clutter. If false, only some lines get one, such as those on the path of a followed value.
    private(set) var hasAllArrowheads = false
    /// The router, with the cells of all boxes, lines and labels.
    private(set) var router: LinkRouter
    /// The picture of the lines alone.
    private(set) var canvas: Canvas
    /// Entry i lists the arcs from node i that have a route, with their indices in `links`.
    private var routedArcs: [[(destination: NodeID, link: Int)]]
    /// The state of each arc that has a label, or that step 1 chose for one.
    private var labelStates: [Arc: LabelState] = [:]

    private enum LabelState {
        /// Step 1 chose a label. The arc stays in this state if step 3 does not place it.
        case chosen
        /// The label is at this index in `labels`.
        case placed(Int)
    }

    /// The largest cluster whose undirected links have arrowheads.
    private static let largestWithAllArrowheads = 9
    /// The number of arcs above which no lines are planned.
    private static let maxArcs = 4_000
    /// The fewest cells of a line that has room for an arrowhead at each end, and a cell between.
    private static let shortestWithArrowheads = 3
    private static let cache = Cache<Input, LinkPlan>()

    /// Returns the plan. It is cached, except while the nodes move, when each frame has its own.
    static func plan(for input: Input) -> LinkPlan {
        input.isMoving ? LinkPlan(input) : cache.value(for: input) { LinkPlan(input) }
    }

    init(_ input: Input) {
        self.input = input
        router = LinkRouter(
            boxes: input.boxes, bounds: input.bounds, usesBraille: input.glyphs == .braille)
        canvas = Canvas(columns: input.bounds.columns, rows: input.bounds.rows)
        routedArcs = Array(repeating: [], count: input.boxes.count)

        let arcCount = input.neighbors.reduce(0) { $0 + $1.count }
        guard arcCount <= Self.maxArcs else {
            omitsLinks = true
            return
        }

        // Step 1.
        let classified = classifyArcs()
        isDirected = classified.isDirected
        for pair in classified.labelled {
            labelStates[Arc(pair.source, pair.destination)] = .chosen
        }
        let added = classified.lines.filter(isAdded)
        let original = thinOut(classified.lines.filter { !isAdded($0) })

        // Steps 2 and 3 for the topology's original links.
        let labelRows = Set(classified.labelled.map { input.boxes[$0.source].row })
        let unrouted = routeLines(original, leavingRoomForLabelsIn: labelRows)
        addLabels(for: classified.labelled + pairsToLabel(among: unrouted))

        // Steps 2 and 3 for the links that the user has added.
        let unroutedAdded = routeAdded(added)
        addLabels(for: pairsToLabel(among: unroutedAdded))

        if isTree { addExplanations() }
        drawLines()
        hasAllArrowheads = isDirected || hasRoomForArrowheads
    }

    // MARK: Looking up arcs

    /// Returns the index in `links` of the line for an arc; nil if it has none.
    func link(from source: NodeID, to destination: NodeID) -> Int? {
        guard source.index < routedArcs.count else { return nil }
        return routedArcs[source.index].first { $0.destination == destination }?.link
    }

    /// True if a message must not fly across the picture, but is shown only at its sender's label
    /// and at its receiver.
    func showsMessagesOnlyAtEnds(from source: NodeID, to destination: NodeID) -> Bool {
        // Higher indices belong to services.
        let isBetweenNodes = max(source, destination).index < input.neighbors.count
        // The heap topology is drawn as a tree. To keep that readable, messages between its nodes
        // fly only along lines.
        if input.isHeap && isBetweenNodes {
            return link(from: source, to: destination) == nil
        }
        return !labelStates.isEmpty && labelStates[Arc(from: source, to: destination)] != nil
    }

    /// Returns the label for an arc; nil if it has none.
    func label(from source: NodeID, to destination: NodeID) -> LinkLabel? {
        guard case .placed(let index)? = labelStates[Arc(from: source, to: destination)] else {
            return nil
        }
        return labels[index]
    }

    // MARK: Steps of the planning

    /// True if the nodes are wide enough to show their names, to which labels refer.
    private var hasNames: Bool { (input.boxes.first?.columns ?? 0) > 1 }

    /// True if the graph is small and not a tree, and all its lines are long and simple enough for
    /// an arrowhead at each end.
    private var hasRoomForArrowheads: Bool {
        let nodeCount = input.neighbors.count
        guard !isTree, nodeCount <= Self.largestWithAllArrowheads else { return false }
        let isAsSparseAsRing = links.count <= nodeCount
        return links.allSatisfy { link in
            let isLongEnough = link.route.steps.count >= Self.shortestWithArrowheads
            return isLongEnough && (link.route.isOrthogonal || isAsSparseAsRing)
        }
    }

    /// Returns `pairs` without those whose lines would make the picture illegible, and notes in
    /// `omitsLinks` that it has thinned them out.
    private mutating func thinOut(_ pairs: [Pair]) -> [Pair] {
        var kept = pairs
        if isDense(kept) {
            kept = kept.filter(isKeptWhenDense)
            omitsLinks = true
        }

        // If many pairs are stacked, a few could make detours at the edges, but that would suggest
        // another graph. Trees and winding lines of nodes keep such links; the latter have U-turns
        // for them.
        let mayOmitStacked = hasNames && !isTree && !input.isSerpentine
        if mayOmitStacked, kept.count(where: isStacked) > input.boxes.count / 2 {
            kept = kept.filter { !isStacked($0) }
            omitsLinks = true
        }
        return kept
    }

    private mutating func drawLines() {
        for link in links {
            for step in link.route.steps {
                // Where lines share a cell, the router has their combined stroke.
                let stroke = router.strokes[step.cell] ?? step.stroke
                canvas[step.cell] = Cell(glyph: stroke.glyph, style: .link)
            }
        }
    }

    // MARK: Adding lines

    /// Adds a link, and returns true, unless `route` is nil. Without a `bundle`, the line merges
    /// with no other.
    private mutating func tryToAdd(_ pair: Pair, _ route: LinkRoute?, bundle: Int? = nil) -> Bool {
        guard let route else { return false }

        let source = NodeID(pair.source)
        let destination = NodeID(pair.destination)
        router.add(route, bundle: bundle ?? unusedBundle)
        routedArcs[pair.source].append((destination, links.count))
        if pair.isMutual { routedArcs[pair.destination].append((source, links.count)) }
        links.append(
            Link(
                source: source, destination: destination, isMutual: pair.isMutual, route: route,
                isAdded: isAdded(pair)))
        return true
    }

    /// A bundle number that no other line has: it is above the index of every node, and grows with
    /// each link.
    private var unusedBundle: Int { input.boxes.count + links.count }

    // MARK: Labels

    /// Returns the pairs that get a label because their line found no room. Such labels keep the
    /// picture complete, so a picture that already omits links gets none.
    private func pairsToLabel(among unrouted: [Pair]) -> [Pair] {
        hasNames && !omitsLinks ? unrouted : []
    }

    /// Adds labels for the arcs of the pairs. Later lines go around the labels.
    private mutating func addLabels(for pairs: [Pair]) {
        // Labels wait until the nodes have come to rest.
        guard !pairs.isEmpty, !input.isMoving else { return }
        guard hasNames else {
            omitsLinks = true
            return
        }

        var targets = [[NodeID]](repeating: [], count: input.boxes.count)
        for pair in pairs {
            targets[pair.source].append(NodeID(pair.destination))
            if pair.isMutual { targets[pair.destination].append(NodeID(pair.source)) }
        }

        var placement = LabelPlacement(input, router: router)
        let areAllPlaced = placement.place(targets)
        if !areAllPlaced { omitsLinks = true }

        for label in placement.labels {
            for node in label.destinations {
                labelStates[Arc(from: label.source, to: node)] = .placed(labels.count)
            }
            router.reserve(label.area)
            labels.append(label)
        }
    }

    /// Explains the labels in whatever room the lines and labels have left.
    private mutating func addExplanations() {
        explanations = LabelPlacement(input, router: router).explanations(of: labels)
        for explanation in explanations { router.reserve(explanation.area) }
    }

    // MARK: Routing

    // Each `route…` function adds the lines that it finds, and returns the pairs that still have
    // none. `tryToAdd` does the adding, so `pairs.filter { !tryToAdd(…) }` does both.

    /// The router's least search budget for added links. They are routed last, when the other lines
    /// may have spent the budget.
    private static let searchBudgetForAddedLinks = 200_000
    /// The bulges that `LinkRouter.curve` is to try, best first.
    static let bulges: [Double] = [0, 1, 2, 3, 4.5, 6, -1, -2, -3, 9, -4.5, -6, -9]
    /// The bulges for a slanted line without any curve.
    private static let noBulge: [Double] = [0]

    /// True if lines take the shortest way, whatever they pass: while the nodes glide to a new
    /// layout, and between dots, which are too close for detours.
    private var usesDirectRoutes: Bool { input.isMoving || nodesAreDots }
    private var nodesAreDots: Bool { !hasNames }

    /// Adds the lines, and returns the pairs for which there is no room. Each line is an obstacle
    /// for later ones, so simple shapes usually come first. `labelRows` has the top rows of the
    /// nodes for which step 1 chose a label.
    private mutating func routeLines(
        _ pairs: [Pair], leavingRoomForLabelsIn labelRows: Set<Int> = []
    )
        -> [Pair]
    {
        var rest = pairs
        if input.isSerpentine && !input.isMoving { rest = routeSerpentine(rest) }

        if usesDirectRoutes { return routeDirectly(rest) }
        // If the links may change in every frame, detours would jump about.
        if input.linksMayChangeEachFrame { return routeWithoutDetours(rest) }

        if isTree { rest = routeBranches(rest, leavingRoomForLabelsIn: labelRows) }
        rest = routeStraight(rest)

        // Among horizontal and vertical lines, a detour looks better than a curve.
        let areMostLinesStraight = 4 * rest.count < pairs.count  // more than three quarters
        return routeAroundNodes(rest, prefersDetours: isTree || areMostLinesStraight)
    }

    /// Adds straight lines within the rows of a winding line of nodes, and U-turns between rows
    /// that touch.
    private mutating func routeSerpentine(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { pair in
            let turn = isStacked(pair) ? router.uTurn(from: pair.source, to: pair.destination) : nil
            return !tryToAdd(pair, turn ?? router.straight(from: pair.source, to: pair.destination))
        }
    }

    private mutating func routeDirectly(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { !tryToAdd($0, directRoute(from: $0.source, to: $0.destination)) }
    }

    private mutating func routeStraight(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { !tryToAdd($0, router.straight(from: $0.source, to: $0.destination)) }
    }

    /// Adds straight or curved lines, or else lines that pass behind nodes.
    private mutating func routeWithoutDetours(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { pair in
            let route =
                router.straight(from: pair.source, to: pair.destination)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
                ?? directRoute(from: pair.source, to: pair.destination)
            return !tryToAdd(pair, route)
        }
    }

    /// Adds the forks of a tree: the lines from each parent to its children.
    private mutating func routeBranches(_ pairs: [Pair], leavingRoomForLabelsIn labelRows: Set<Int>)
        -> [Pair]
    {
        // In a crowded tree, forks may run to the right. The first to be routed gets the upper row.
        // Take the branches a → c and b → d. If `a` came first, its line would block the way down
        // from `b` (at the ╳), so the branches are routed from right to left.
        //
        //     b first          a first
        //     a   b            a   b
        //     │   ╰─────╮      ╰───╳─╮
        //     ╰─────╮   │            │
        //           c   d            c   d
        //
        // The pairs are in the order of their source nodes, which is left to right in each layer.
        let rightToLeft: [Pair] = pairs.reversed()
        return rightToLeft.filter { pair in
            guard isBranch(pair.source, pair.destination) else { return true }
            let parent = pair.source

            // If the parent's layer has labels below it, the line first runs straight down past
            // them.
            let stemRows = labelRows.contains(input.boxes[parent].row) ? LinkLabel.rows : 0
            let elbow = router.elbow(from: parent, to: pair.destination, stemRows: stemRows)
            return !tryToAdd(pair, elbow, bundle: parent)
        }
    }

    /// Adds slanted lines, curves and detours, for the shortest links first.
    private mutating func routeAroundNodes(_ pairs: [Pair], prefersDetours: Bool) -> [Pair] {
        pairs.sorted { length(of: $0) < length(of: $1) }.filter { pair in
            let bulgesBeforeDetour = bulgesPreferredToDetour(
                for: pair, prefersDetours: prefersDetours)
            let route =
                router.curve(from: pair.source, to: pair.destination, bulges: bulgesBeforeDetour)
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: false)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
            return !tryToAdd(pair, route)
        }
    }

    /// Returns the bulges of the curves that look better than a detour, which is a matter of taste.
    /// The other curves are tried only if there is no detour.
    private func bulgesPreferredToDetour(for pair: Pair, prefersDetours: Bool) -> [Double] {
        // The other lines of a tree have right angles.
        if isTree { return [] }

        // Between nodes that touch, a line has no cell. It must go around their outside.
        let nodesTouch = directRoute(from: pair.source, to: pair.destination) == nil
        if nodesTouch { return [] }

        return prefersDetours ? Self.noBulge : Self.bulges
    }

    /// Adds the lines of links that the user has added, without moving any other line.
    private mutating func routeAdded(_ pairs: [Pair]) -> [Pair] {
        if usesDirectRoutes { return routeLines(pairs) }

        router.raiseSearchBudget(to: Self.searchBudgetForAddedLinks)
        return pairs.filter { pair in
            let slanted = visibleSlantedLine(for: pair)
            let route =
                router.straight(from: pair.source, to: pair.destination) ?? slanted
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: false)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: true)
            return !tryToAdd(pair, route)
        }
    }

    /// Returns the slanted line for a pair; nil if it is blocked, or has at most two cells of its
    /// own, which would make it hard to see.
    private func visibleSlantedLine(for pair: Pair) -> LinkRoute? {
        let line = router.curve(from: pair.source, to: pair.destination, bulges: Self.noBulge)
        guard let line else { return nil }
        let ownCellCount = line.steps.count { router.strokes[$0.cell] == nil }
        return ownCellCount > 2 ? line : nil
    }

    /// Returns the straight line between two nodes, whatever it passes; nil if the nodes touch, so
    /// that no cell lies between them.
    func directRoute(from source: Int, to destination: Int) -> LinkRoute? {
        LinkRoute(
            from: input.boxes[source], to: input.boxes[destination], bulge: 0,
            hasDots: router.usesBraille)
    }
}
