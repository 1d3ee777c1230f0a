import Engine
import Text

/// The way in which each link of a cluster is drawn: as a line between its nodes, or as a label
/// such as `→n6` at its source.
///
/// The plan depends only on its `Input`, chiefly the nodes' boxes and the adjacency lists, so
/// frames can share it. `ClusterPicture` draws it, and moves messages along its lines. An *arc* is
/// one direction of a link. The plan is made in three steps:
///
/// 1. Choose the pairs of nodes that get a line (`LinkPlan+Pairs.swift`). In a directed tree, these
///    are parents and their children; most other arcs would cross the tree, so they are labels.
///    Dense graphs lose many links, which would hide the messages.
/// 2. Route each line (`LinkPlan+Routing.swift`), usually in a shape that passes behind no other
///    node: for example straight, curved, or an orthogonal detour. A line that passes behind a node
///    seems to join that node.
/// 3. Give labels to the arcs that are left without a line, with a `LabelPlacement`.
///
/// Links that the user has added to the topology go through steps 2 and 3 after all others, so that
/// the other lines usually stay where they are.
struct LinkPlan: Sendable {
    let input: Input
    /// The links that have a line.
    private(set) var links: [Link] = []
    /// The labels that stand in for lines.
    private(set) var labels: [LinkLabel] = []
    /// The explanation of a tree's labels, such as `→n6: sends to n6`, where there is room for it.
    private(set) var explanations: [LabelPlacement.Explanation] = []
    /// True if some links have neither a line nor a label, because there are too many.
    private(set) var omitsLinks = false
    /// True if some arc has no reverse arc.
    private(set) var isDirected = false
    /// True if every end that receives has an arrowhead. In most undirected graphs they would be
    /// clutter. If false, only some lines get one, such as those on the path of a followed value.
    private(set) var hasAllArrowheads = false
    /// The router, with the cells of all boxes, lines and labels.
    var router: LinkRouter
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

        // Step 1: choose the pairs that get a line.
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
        // Higher indices belong to services, such as a key-value store.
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

    var isTree: Bool { input.arity != nil }

    /// True if the nodes are wide enough to show their names, to which labels refer.
    var hasNames: Bool { (input.boxes.first?.columns ?? 0) > 1 }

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

        // A pair is *stacked* if one node is right above the other, with no row for a line between
        // them. If many are, a few could make detours at the edges, but that would suggest another
        // graph. Trees and winding lines of nodes keep such links; the latter have U-turns for
        // them.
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

    /// Adds a link, and returns true, unless `route` is nil.
    ///
    /// Lines with the same `bundle` number merge into a junction such as `┬` where they meet. The
    /// number is the index of the node at which they fork; nil for a line that merges with none.
    mutating func tryToAdd(_ pair: Pair, _ route: LinkRoute?, bundle: Int? = nil) -> Bool {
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
}
