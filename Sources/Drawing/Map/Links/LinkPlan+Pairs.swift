import Engine

/// The first step of a plan: deciding which arcs get a line, and which a label.
///
/// A *tree* here is any graph whose nodes are laid out as a tree, even if its links form cycles, as
/// in the heap topology. A *branch* is an arc from a parent to its child in that layout.
extension LinkPlan {
    /// The indices of two nodes that a line or a label is to join.
    struct Pair {
        let source: Int
        let destination: Int
        /// True if the pair also stands for the arc from `destination` to `source`.
        let isMutual: Bool
    }

    /// The arcs of a graph, by the way in which they are to be shown.
    struct ClassifiedArcs {
        /// True if some arc has no reverse arc, or if the graph is the heap topology.
        let isDirected: Bool
        var lines: [Pair] = []
        var labelled: [Pair] = []
    }

    private enum Appearance {
        case label
        case oneWayLine
        /// One line for the arc and its reverse.
        case mutualLine
    }

    var isTree: Bool { input.arity != nil }

    // MARK: Lines and labels

    func classifyArcs() -> ClassifiedArcs {
        let nodeCount = input.neighbors.count
        func code(_ source: Int, _ destination: Int) -> Int { source * nodeCount + destination }

        // List each arc once, in order. `codes` has the same arcs, for looking them up.
        var codes = Set<Int>()
        var arcs: [Arc] = []
        for (source, destinations) in input.neighbors.enumerated() {
            for node in destinations where node.index < nodeCount {
                let isFirst = codes.insert(code(source, node.index)).inserted
                if isFirst { arcs.append(Arc(source, node.index)) }
            }
        }
        func hasReverse(_ arc: Arc) -> Bool { codes.contains(code(arc.destination, arc.source)) }

        let isHeapWithArcs = input.isHeap && !arcs.isEmpty
        let isDirected = isHeapWithArcs || !arcs.allSatisfy(hasReverse)

        var classified = ClassifiedArcs(isDirected: isDirected)
        for arc in arcs {
            let appearance =
                isDirected && isTree
                ? appearanceInDirectedTree(of: arc, hasReverse: hasReverse(arc))
                : ordinaryAppearance(of: arc, hasReverse: hasReverse(arc))
            let pair = Pair(
                source: arc.source, destination: arc.destination,
                isMutual: appearance == .mutualLine)
            switch appearance {
            case .label: classified.labelled.append(pair)
            case .oneWayLine: classified.lines.append(pair)
            case .mutualLine:
                // The line is listed once, for the arc from the lower index.
                if arc.source < arc.destination { classified.lines.append(pair) }
            }
        }
        return classified
    }

    private func ordinaryAppearance(of arc: Arc, hasReverse: Bool) -> Appearance {
        if arc.source == arc.destination { return .label }
        return hasReverse ? .mutualLine : .oneWayLine
    }

    /// Gives lines to branches and added arcs only. Other lines, such as one from a leaf back to
    /// the root, could cross the tree.
    private func appearanceInDirectedTree(of arc: Arc, hasReverse: Bool) -> Appearance {
        if arc.source == arc.destination { return .label }
        if input.addedArcs.contains(arc) {
            let isReverseAdded = input.addedArcs.contains(Arc(arc.destination, arc.source))
            return hasReverse && isReverseAdded ? .mutualLine : .oneWayLine
        }
        return isBranch(arc.source, arc.destination) ? .oneWayLine : .label
    }

    // MARK: Properties of arcs and pairs

    func isBranch(_ source: Int, _ destination: Int) -> Bool {
        guard let arity = input.arity else { return false }
        let sourcePlace = placeInTree(of: source)
        let destinationPlace = placeInTree(of: destination)
        // The parent of place p is place (p - 1) / arity. The root has none.
        return destinationPlace > 0 && (destinationPlace - 1) / arity == sourcePlace
    }

    private func placeInTree(of node: Int) -> Int {
        input.placesInTree.isEmpty ? node : input.placesInTree[node]
    }

    /// True if an edit of the topology has added one of the pair's arcs.
    func isAdded(_ pair: Pair) -> Bool {
        input.addedArcs.contains(Arc(pair.source, pair.destination))
            || (pair.isMutual && input.addedArcs.contains(Arc(pair.destination, pair.source)))
    }

    /// True if one node is right above the other, with no row between them.
    func isStacked(_ pair: Pair) -> Bool {
        let one = input.boxes[pair.source]
        let other = input.boxes[pair.destination]
        return one.middle.column == other.middle.column
            && (one.endRow == other.row || other.endRow == one.row)
    }

    // MARK: Dense graphs

    /// The mean number of braille dots of line per cell above which a graph may count as dense.
    private static let maxDotsPerCell = 3.2
    /// The number of cells above which a picture has room for more examples of hidden links.
    private static let largePictureCellCount = 1_500

    /// Returns the length of a straight line in braille dots, of which a cell has 2 by 4.
    func length(of pair: Pair) -> Int {
        let one = input.boxes[pair.source].middle
        let other = input.boxes[pair.destination].middle
        return max(2 * abs(one.column - other.column), 4 * abs(one.row - other.row))
    }

    /// True if the lines are too many and too long to be told apart.
    func isDense(_ pairs: [Pair]) -> Bool {
        // Half a node covers each end of a line: one node's width in all, at two dots per column.
        let coveredDots = 2 * (input.boxes.first?.columns ?? 0)
        let visibleDots = pairs.reduce(0) { $0 + max(0, length(of: $1) - coveredDots) }

        // A graph with about two links per node, such as a grid, keeps its lines however long.
        let slack = 4
        let maxSparseCount = 2 * input.boxes.count + slack
        let hasManyLinks = pairs.count > maxSparseCount
        return hasManyLinks
            && Double(visibleDots) > Self.maxDotsPerCell * Double(canvas.columns * canvas.rows)
    }

    /// True if a dense graph keeps this link as an example of the hidden links.
    ///
    /// Picture the nodes on a circle, in the order of their indices. The links around the circle
    /// are kept. A node that is linked to all others also keeps some chords: in a large picture,
    /// those that span a half or a third of the circle, and in a small one, every second of those
    /// that span a half.
    func isKeptWhenDense(_ pair: Pair) -> Bool {
        let nodeCount = input.neighbors.count
        let difference = abs(pair.source - pair.destination)
        let distanceOnCircle = min(difference, nodeCount - difference)
        if distanceOnCircle == 1 { return true }

        let isLinkedToAll = input.neighbors[pair.source].count >= nodeCount - 1
        guard isLinkedToAll else { return false }

        let spansHalf = distanceOnCircle == nodeCount / 2
        let spansThird = distanceOnCircle == nodeCount / 3
        let isLarge = canvas.columns * canvas.rows > Self.largePictureCellCount
        if isLarge { return spansHalf || spansThird }
        return spansHalf && pair.source.isMultiple(of: 2)
    }
}
