import Engine
import Text

/// The lines and labels of all links: a function of the nodes' boxes and the adjacency lists, which
/// is computed once for all frames.
///
/// A link is the first of these that passes behind no other node: a straight line, a slanted line,
/// an arc, an orthogonal detour. If none does, it is a label at its source. In a directed tree, all
/// arcs but those from a parent to its children are labels.
///
/// A line that passed behind a node would seem to join that node. The heap's arcs outside its tree
/// have no line, and its messages there no path, because they would cross the whole tree.
/// Undirected graphs lose most arrowheads, and dense graphs most links, because those would hide
/// the messages.
struct LinkPlan: Sendable {
    /// Everything that the plan depends on.
    struct Input: Equatable, Sendable {
        var boxes: [Rect]
        /// Entry i holds the nodes that node i sends to; empty to draw no links.
        var neighbors: [[NodeID]]
        var bounds: Rect
        var glyphs = GlyphSet.braille
        var names = NodeNames()
        /// The number of children per node, if the boxes form a tree in heap order.
        var arity: Int?
        /// Entry i is the place of node i in that order; empty if it is i.
        var ranks: [Int] = []
        /// True for the heap, which is directed even if it is so small that each arc has a reverse.
        var isHeap = false
        /// True if the boxes form a line that turns at the ends of its rows.
        var isSerpentine = false
        /// The arcs that edits have added. They always get a line, and are routed last.
        var added: Set<Arc> = []
        /// True while the nodes move. Then all lines are straight, and may pass behind nodes.
        var isMoving = false
        /// True if the links may change from frame to frame. Then no line depends on another, so
        /// that each stays in its place.
        var isVolatile = false
    }

    struct Arc: Hashable, Sendable {
        let source: Int
        let destination: Int

        init(_ source: Int, _ destination: Int) {
            (self.source, self.destination) = (source, destination)
        }

        init(from source: NodeID, to destination: NodeID) {
            self.init(source.index, destination.index)
        }
    }

    /// One line, for the arc from `source` to `destination` and perhaps the reverse arc.
    struct Link: Sendable {
        let source: NodeID
        let destination: NodeID
        let isMutual: Bool
        let route: LinkRoute
        /// True if an edit has added the link.
        var isAdded = false

        /// Returns the route as seen from `end`, which is one of its two nodes.
        func route(from end: NodeID) -> LinkRoute {
            end == source ? route : LinkRoute(reversing: route)
        }
    }

    let input: Input
    private(set) var links: [Link] = []
    private(set) var labels: [LinkLabel] = []
    /// The explanation of a tree's labels, where there is room for it.
    private(set) var key: [(text: StyledText, area: Rect)] = []
    /// True if some links have neither a line nor a label, because there are too many.
    private(set) var omitsLinks = false
    /// True if some arc has no reverse arc.
    private(set) var isDirected = false
    /// True if every end that receives has an arrowhead. In most undirected graphs they would be
    /// clutter.
    private(set) var hasAllArrowheads = false
    /// The router, with the cells of all boxes, lines and labels.
    private(set) var router: LinkRouter
    /// The lines.
    private(set) var canvas: Canvas
    /// Entry i lists the arcs from node i that have a route, with their indices in `links`.
    private var arcs: [[(destination: NodeID, link: Int)]]
    /// The arcs that never have a line, with their indices in `labels`; -1 if there is no room.
    private var labelIndices: [Arc: Int] = [:]

    /// The largest cluster whose undirected links have arrowheads.
    private static let largestWithAllArrowheads = 9
    /// The number of arcs above which no lines are planned.
    private static let maxArcs = 4_000
    /// The total length of the lines, in dots per cell, above which they would merge into a blob.
    private static let maxDensity = 3.2
    /// The bulges of arcs in columns, best first. Positive bulges lead towards the middle.
    static let bulges: [Double] = [0, 1, 2, 3, 4.5, 6, -1, -2, -3, 9, -4.5, -6, -9]
    private static let cache = Cache<Input, LinkPlan>()

    private typealias Pair = (source: Int, destination: Int, isMutual: Bool)

    /// Returns the plan, from the cache if possible.
    static func plan(for input: Input) -> LinkPlan {
        input.isMoving ? LinkPlan(input) : cache.value(for: input) { LinkPlan(input) }
    }

    init(_ input: Input) {
        self.input = input
        router = LinkRouter(
            boxes: input.boxes, bounds: input.bounds, hasDots: input.glyphs == .braille)
        canvas = Canvas(columns: input.bounds.columns, rows: input.bounds.rows)
        arcs = Array(repeating: [], count: input.boxes.count)
        guard input.neighbors.reduce(0, { $0 + $1.count }) <= Self.maxArcs else {
            omitsLinks = true
            return
        }
        var (pairs, labelled) = classifyArcs()
        for pair in labelled { labelIndices[Arc(pair.source, pair.destination)] = -1 }
        let added = pairs.filter(isAdded)
        pairs.removeAll(where: isAdded)
        if isDense(pairs) { (pairs, omitsLinks) = (pairs.filter(isExample), true) }
        // Between rows that touch, a few detours at the edges would suggest another graph.
        if hasNames, input.arity == nil, !input.isSerpentine,
            2 * pairs.count(where: isStacked) > input.boxes.count
        {
            (pairs, omitsLinks) = (pairs.filter { !isStacked($0) }, true)
        }
        let labelRows = Set(labelled.map { input.boxes[$0.source].row })
        let unrouted = route(pairs, clearingLabelsOf: labelRows)
        label(labelled + (omitsLinks || !hasNames ? [] : unrouted))
        let unroutedAdded = route(added: added)
        if !omitsLinks && hasNames { label(unroutedAdded) }
        if input.arity != nil { key = LabelPlacement(input, router: router).key(to: labels) }
        for line in key { router.reserve(line.area) }
        for link in links {
            for step in link.route.steps {
                canvas[step.cell] = Cell(
                    glyph: (router.strokes[step.cell] ?? step.stroke).glyph, style: .link)
            }
        }
        let count = input.neighbors.count
        let isSimple = links.allSatisfy { link in
            guard link.route.steps.count >= 3 else { return false }
            if case .box = link.route.steps[0].stroke { return true }
            return links.count <= count
        }
        hasAllArrowheads =
            isDirected || isSimple && input.arity == nil && count <= Self.largestWithAllArrowheads
    }

    /// Returns the index in `links` of the line for an arc; nil if it has none.
    func link(from source: NodeID, to destination: NodeID) -> Int? {
        guard source.index < arcs.count else { return nil }
        return arcs[source.index].first { $0.destination == destination }?.link
    }

    /// True if a message must not cross the picture, but is shown at its label and its receiver.
    /// In the heap, that holds for all messages outside the lines, with or without a label.
    func isIndirect(from source: NodeID, to destination: NodeID) -> Bool {
        if input.isHeap && max(source, destination).index < input.neighbors.count {
            return link(from: source, to: destination) == nil
        }
        return !labelIndices.isEmpty && labelIndices[Arc(from: source, to: destination)] != nil
    }

    /// Returns the label for an arc; nil if it has none.
    func label(from source: NodeID, to destination: NodeID) -> LinkLabel? {
        labelIndices[Arc(from: source, to: destination)].flatMap { $0 < 0 ? nil : labels[$0] }
    }

    /// False if the nodes are single cells, which labels could not name, and which are too close
    /// for detours.
    private var hasNames: Bool { (input.boxes.first?.columns ?? 0) > 1 }

    // MARK: Choosing the links

    /// Returns the pairs of nodes that get a line, and the arcs that get a label.
    private mutating func classifyArcs() -> (lines: [Pair], labels: [Pair]) {
        let count = input.neighbors.count
        var all = Set<Int>()
        var ordered: [(Int, Int)] = []
        for (source, destinations) in input.neighbors.enumerated() {
            for node in destinations
            where node.index < count && all.insert(source * count + node.index).inserted {
                ordered.append((source, node.index))
            }
        }
        isDirected =
            input.isHeap && !ordered.isEmpty
            || ordered.contains { !all.contains($1 * count + $0) }
        let labelsOthers = isDirected && input.arity != nil
        var (lines, labels): ([Pair], [Pair]) = ([], [])
        for (source, destination) in ordered {
            let isNew = input.added.contains(Arc(source, destination))
            let isMutual =
                all.contains(destination * count + source)
                && (!labelsOthers || isNew && input.added.contains(Arc(destination, source)))
            if source == destination || labelsOthers && !isNew && !isBranch(source, destination) {
                labels.append((source, destination, false))
            } else if !isMutual || source < destination {
                lines.append((source, destination, isMutual))
            }
        }
        return (lines, labels)
    }

    /// True if the arc leads from a parent to its child in the tree that the boxes form.
    private func isBranch(_ source: Int, _ destination: Int) -> Bool {
        guard let arity = input.arity else { return false }
        let (parent, child) =
            input.ranks.isEmpty
            ? (source, destination) : (input.ranks[source], input.ranks[destination])
        return child > 0 && (child - 1) / arity == parent
    }

    private func isAdded(_ pair: Pair) -> Bool {
        input.added.contains(Arc(pair.source, pair.destination))
            || pair.isMutual && input.added.contains(Arc(pair.destination, pair.source))
    }

    /// True if one node is right above the other, with no row between them.
    private func isStacked(_ pair: Pair) -> Bool {
        let (one, other) = (input.boxes[pair.source], input.boxes[pair.destination])
        return one.middle.column == other.middle.column
            && (one.endRow == other.row || other.endRow == one.row)
    }

    /// Returns the length of a straight line in braille dots.
    private func length(of pair: Pair) -> Int {
        let (one, other) = (input.boxes[pair.source].middle, input.boxes[pair.destination].middle)
        return max(2 * abs(one.column - other.column), 4 * abs(one.row - other.row))
    }

    private func isDense(_ pairs: [Pair]) -> Bool {
        let hidden = 2 * (input.boxes.first?.columns ?? 0)
        let dots = pairs.reduce(0) { $0 + max(0, length(of: $1) - hidden) }
        return pairs.count > 2 * input.boxes.count + 4
            && Double(dots) > Self.maxDensity * Double(canvas.columns * canvas.rows)
    }

    /// True if the link is drawn as an example of the hidden links: it joins consecutive nodes or,
    /// in a complete graph, crosses the circle.
    private func isExample(_ pair: Pair) -> Bool {
        let count = input.neighbors.count
        let around = abs(pair.source - pair.destination)
        let distance = min(around, count - around)
        let isLarge = canvas.columns * canvas.rows > 1_500
        guard input.neighbors[pair.source].count >= count - 1 else { return distance == 1 }
        return distance == 1 || distance == count / 2 && (isLarge || pair.source % 2 == 0)
            || distance == count / 3 && isLarge
    }

    // MARK: Routing

    /// Adds the lines, simplest first, and returns the pairs for which there is no room. The forks
    /// of a tree leave room for the labels of nodes that start in `labelRows`.
    private mutating func route(_ pairs: [Pair], clearingLabelsOf labelRows: Set<Int> = [])
        -> [Pair]
    {
        var rest = pairs
        if input.isSerpentine && !input.isMoving {
            rest = rest.filter { pair in
                let (source, destination) = (pair.source, pair.destination)
                let turn = isStacked(pair) ? router.turn(from: source, to: destination) : nil
                return !add(pair, turn ?? router.straight(from: source, to: destination))
            }
        }
        if input.isMoving || !hasNames {
            return rest.filter { !add($0, direct(from: $0.source, to: $0.destination)) }
        }
        if input.isVolatile {
            return rest.filter { pair in
                let (source, destination) = (pair.source, pair.destination)
                let route =
                    router.straight(from: source, to: destination)
                    ?? router.curve(from: source, to: destination, bulges: Self.bulges)
                return !add(pair, route ?? direct(from: source, to: destination))
            }
        }
        // Parents without room are pushed to the left, so those on the right get the upper rows.
        rest = (input.arity == nil ? rest : rest.reversed()).filter { pair in
            guard isBranch(pair.source, pair.destination) else { return true }
            let stem = labelRows.contains(input.boxes[pair.source].row) ? LinkLabel.rows : 0
            let elbow = router.elbow(from: pair.source, to: pair.destination, stem: stem)
            return !add(pair, elbow, bundle: pair.source)
        }
        rest = rest.filter { !add($0, router.straight(from: $0.source, to: $0.destination)) }
        // Among horizontal and vertical lines, a detour looks better than an arc.
        let isRectilinear = input.arity != nil || 4 * rest.count < pairs.count
        return rest.sorted { length(of: $0) < length(of: $1) }.filter { pair in
            let (source, destination) = (pair.source, pair.destination)
            let areTouching = direct(from: source, to: destination) == nil
            let bulges = input.arity != nil || areTouching ? [] : isRectilinear ? [0] : Self.bulges
            let route =
                router.curve(from: source, to: destination, bulges: bulges)
                ?? router.detour(from: source, to: destination, mayOverlap: false)
                ?? router.curve(from: source, to: destination, bulges: Self.bulges)
            return !add(pair, route)
        }
    }

    /// Adds the lines of added links around the nodes, without moving any other line. Returns the
    /// pairs for which there is no room.
    private mutating func route(added pairs: [Pair]) -> [Pair] {
        if input.isMoving || !hasNames { return route(pairs) }
        router.searchBudget = max(router.searchBudget, 200_000)
        return pairs.filter { pair in
            let (source, destination) = (pair.source, pair.destination)
            // A slanted line needs a few cells of its own, or it is a speck that hides a link.
            let slanted = router.curve(from: source, to: destination, bulges: [0]).flatMap { line in
                line.steps.count { router.strokes[$0.cell] == nil } > 2 ? line : nil
            }
            let route =
                router.straight(from: source, to: destination) ?? slanted
                ?? router.detour(from: source, to: destination, mayOverlap: false)
                ?? router.curve(from: source, to: destination, bulges: Self.bulges)
                ?? router.detour(from: source, to: destination, mayOverlap: true)
            return !add(pair, route)
        }
    }

    /// Returns the straight line between two nodes, whatever it passes.
    func direct(from source: Int, to destination: Int) -> LinkRoute? {
        LinkRoute(
            from: input.boxes[source], to: input.boxes[destination], bulge: 0,
            hasDots: router.hasDots)
    }

    /// Adds a link, and returns true, unless `route` is nil.
    private mutating func add(_ pair: Pair, _ route: LinkRoute?, bundle: Int? = nil) -> Bool {
        guard let route else { return false }
        let (source, destination) = (NodeID(pair.source), NodeID(pair.destination))
        router.add(route, bundle: bundle ?? input.boxes.count + links.count)
        arcs[pair.source].append((destination, links.count))
        if pair.isMutual { arcs[pair.destination].append((source, links.count)) }
        links.append(
            Link(
                source: source, destination: destination, isMutual: pair.isMutual, route: route,
                isAdded: isAdded(pair)))
        return true
    }

    /// Adds labels for both directions of the pairs. Later lines go around the labels.
    private mutating func label(_ pairs: [Pair]) {
        guard !pairs.isEmpty, !input.isMoving else { return }
        guard hasNames else { return omitsLinks = true }
        var targets = [[NodeID]](repeating: [], count: input.boxes.count)
        for pair in pairs {
            targets[pair.source].append(NodeID(pair.destination))
            if pair.isMutual { targets[pair.destination].append(NodeID(pair.source)) }
        }
        var placement = LabelPlacement(input, router: router)
        if !placement.place(targets) { omitsLinks = true }
        for label in placement.labels {
            for node in label.destinations {
                labelIndices[Arc(from: label.source, to: node)] = labels.count
            }
            router.reserve(label.area)
            labels.append(label)
        }
    }
}
