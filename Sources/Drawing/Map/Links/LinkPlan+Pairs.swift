import Engine

/// The first step of a `LinkPlan`: deciding which arcs (the directions of links) get a line, and
/// which get a label such as `→n6`. The plan then routes the lines and places the labels.
///
/// A *tree* here is any graph that is drawn in the shape of a tree (`isTree`), even if its links
/// form cycles. A *branch* is an arc from a parent to its child in that shape. An *added* arc is
/// one that the user has added by editing the topology.
///
/// A directed tree can have other arcs too. The heap topology is drawn as a tree, but its leaves
/// send to nodes further up. Lines for those arcs would cross the whole tree, so they get labels.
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
        /// True if some arc has no reverse arc, or if the graph is the heap topology, whose node i
        /// sends to (2i+1) mod n and (2i+2) mod n.
        let isDirected: Bool
        /// The pairs that get a line, and those that get a label.
        var lines: [Pair] = []
        var labelled: [Pair] = []
    }

    /// The total length of the lines, in dots per cell, above which they would merge into a blob.
    private static let maxDensity = 3.2
    /// The number of cells above which a picture has room for more examples of hidden links.
    private static let largePictureCellCount = 1_500

    /// Returns the pairs of nodes that get a line, and the arcs that get a label. The first row
    /// that applies to an arc decides:
    ///
    /// ```
    /// graph           arc       shown as
    /// any             to self   a label
    /// directed tree   added     a line, shared with the reverse arc if that is added too
    /// directed tree   branch    a one-way line
    /// directed tree   other     a label
    /// any other       any       a line, shared with the reverse arc if there is one
    /// ```
    func classifyArcs() -> ClassifiedArcs {
        let nodeCount = input.neighbors.count
        /// Returns a number that identifies an arc.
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

        // In a tiny heap, each arc may happen to have a reverse, but it is still drawn as
        // directed. A picture without any arcs has no directions to show.
        let isHeapWithArcs = input.isHeap && !arcs.isEmpty
        let isDirected = isHeapWithArcs || !arcs.allSatisfy(hasReverse)
        let isDirectedTree = isDirected && isTree
        var classified = ClassifiedArcs(isDirected: isDirected)
        for arc in arcs {
            let source = arc.source
            let destination = arc.destination
            let isAdded = input.addedArcs.contains(arc)
            let mustBeBranch = isDirectedTree && !isAdded
            if source == destination || (mustBeBranch && !isBranch(source, destination)) {
                classified.labelled.append(
                    Pair(source: source, destination: destination, isMutual: false))
                continue
            }

            // The arc gets a line. In a directed tree, only two added arcs may share one.
            let mayShareLine =
                !isDirectedTree || (isAdded && input.addedArcs.contains(Arc(destination, source)))
            let isMutual = mayShareLine && hasReverse(arc)
            // A shared line is listed once, for the arc from the lower index.
            if !isMutual || source < destination {
                classified.lines.append(
                    Pair(source: source, destination: destination, isMutual: isMutual))
            }
        }
        return classified
    }

    /// True if the arc leads from a parent to its child in the tree that the boxes form.
    func isBranch(_ source: Int, _ destination: Int) -> Bool {
        guard let arity = input.arity else { return false }
        // A node's *rank* is its place in the tree, counted level by level from the root, 0. If
        // `heapOrderIndices` is empty, each node's index is its rank.
        let parent = input.heapOrderIndices.isEmpty ? source : input.heapOrderIndices[source]
        let child =
            input.heapOrderIndices.isEmpty ? destination : input.heapOrderIndices[destination]
        return child > 0 && (child - 1) / arity == parent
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

        // A graph with about two links per node, such as a grid, keeps its lines however long. The
        // 4 is slack on top of that: 25 nodes may have 54 lines.
        let maxSparseCount = 2 * input.boxes.count + 4
        let hasManyLinks = pairs.count > maxSparseCount
        return hasManyLinks
            && Double(visibleDots) > Self.maxDensity * Double(canvas.columns * canvas.rows)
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
