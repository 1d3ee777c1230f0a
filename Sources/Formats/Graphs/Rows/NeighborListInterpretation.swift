/// A way to read rows as neighbour lists, with the strength of the evidence for it.
///
/// Files lay out the neighbours `1` and `2` of the node `0` in several ways:
///
///     0 1 2        the node, and its neighbours
///     0 2 1 2      the node, the number of its neighbours (its degree), and the neighbours
///     0 1:7 2:9    the node, and its neighbours with their weights
///     1 2          only the neighbours: the first row is for node 0 or 1, and so on
///
/// The layout `0 1 7 2 9`, with a weight after each neighbour, is recognized only to be refused. It
/// would otherwise pass for more neighbours, or for one link with three attributes.
///
/// The rows come as `NeighborList`s, in which the first field is taken for the node and all other
/// fields for its neighbours. `init(keyed:)` looks for degrees and weights in them.
/// `bestLayout(of:)` builds on it, and also tries the last two layouts.
struct NeighborListInterpretation {
    /// The strength of the evidence that the rows are lists, and not an edge list; weakest first.
    enum Evidence: Comparable {
        /// The rows are valid lists, and nothing more.
        case none
        /// The rows fit, but an edge list may fit as well.
        case possible
        /// An edge list would be a strange one.
        case likely
        /// The rows are lists, even if they are a valid edge list too.
        case conclusive
    }

    let graph: NeighborListGraph
    var evidence: Evidence
    /// The rows above the first list, except for a header such as `node,neighbors`.
    var titleRows: [TableRow] = []
    /// True if a symbol follows each node, as the colon does in `a: b c`.
    private(set) var hasSeparatorAfterNodes = false
    private(set) var direction = NeighborListGraph.Direction.inferredFromConnectivity
    /// The number of the first row's node, 0 or 1, if the nodes are *implicit*: row i then has only
    /// the neighbours of node i. Nil if the rows begin with their nodes.
    let firstImplicitNodeNumber: Int?

    private init(_ graph: NeighborListGraph, _ evidence: Evidence, firstNumber: Int? = nil) {
        self.graph = graph
        self.evidence = evidence
        firstImplicitNodeNumber = firstNumber
    }

    /// Creates the best reading of lines such as `a: b, c`.
    init(of keyed: KeyedLists) {
        self.init(keyed: keyed.lists)
        titleRows = keyed.titleRows
        hasSeparatorAfterNodes = true
        direction = keyed.direction
    }

    /// Creates the best reading of lists that begin with their nodes.
    ///
    /// The *plain* layout takes the lists as they are; the others see degrees or weights in them. A
    /// layout that `hasRepetitions` is ruled out.
    private init(keyed lists: [NeighborList]) {
        let plain = NeighborListGraph(lists)
        // If the neighbours have their weights already, as from `1:7`, no other layout is tried.
        let hasWeights = lists.contains { list in
            list.neighbors.contains { !$0.attributes.isEmpty }
        }
        let others = hasWeights ? [] : Self.graphsOfOtherLayouts(lists)

        // 1. Best is a symmetric layout: `0 1 2`, `1 0`, `2 0`.
        let symmetric = ([plain] + others).first { $0.isSymmetric && !$0.hasRepetitions }
        if let symmetric {
            self.init(symmetric, .conclusive)
            return
        }

        // 2. Next is the first layout with plausible nodes.
        //
        // The plain layout is tried first, unless the rows differ in length and each has its
        // degree, like `a 2 b c` and `b 1 c`. That is hardly chance, so it is then tried last.
        let hasDegrees =
            Self.haveUnequalLengths(lists) && !hasWeights && lists.withoutDegrees != nil
        let candidates = hasDegrees ? others + [plain] : [plain] + others
        let plausible = candidates.first {
            !$0.hasRepetitions && ($0.hasListForEveryNode || $0.hasConsecutiveNames)
        }
        if let plausible {
            self.init(plausible, Self.evidence(for: plausible))
            return
        }

        // 3. Nothing suggests lists.
        self.init(plain, Evidence.none)
    }

    private static func graphsOfOtherLayouts(_ lists: [NeighborList]) -> [NeighborListGraph] {
        let layouts = [lists.withoutDegrees, lists.withAlternatingWeights].compactMap(\.self)
        // A layout that leaves at most one neighbour in each row does not count: `0 1 7` may just
        // as well be a link with its weight.
        return layouts.map(NeighborListGraph.init).filter { $0.maximumDegree > 1 }
    }

    /// Returns the best reading of rows whose first field may be the node, or already a neighbour.
    static func bestLayout(of lists: [NeighborList]) -> Self {
        // 1. Each row begins with its node. Weights as in `1:7` are split off first. Rows that are
        // all pairs, such as `0 1`, give no evidence in this step.
        var best = Self(keyed: lists.withAttachedWeights ?? lists)
        let areAllPairs = lists.allSatisfy { $0.neighbors.count == 1 }
        if areAllPairs { best.evidence = .none }
        if best.evidence == .conclusive { return best }

        // 2. The rows have only neighbours. Put a node before each, counting from 0 or from 1.
        // From 0, the rows `1 2`, `0`, `0` become `0 1 2`, `1 0`, `2 0`.
        for firstNumber in [0, 1] {
            guard let numbered = lists.numbered(from: firstNumber) else { break }

            // Now each row has a node, so degrees and weights are found as in step 1. But the
            // evidence has rules of its own.
            let graph = Self(keyed: numbered).graph
            let evidence = evidence(forRowsWithoutNodes: graph, areAllPairs: areAllPairs)
            let reading = Self(graph, evidence, firstNumber: firstNumber)

            // Strong evidence wins at once. Weak evidence wins only against no evidence.
            if evidence >= .likely { return reading }
            if evidence == .possible && best.evidence == .none { best = reading }
        }
        return best
    }

    // MARK: Evidence

    /// True if the rows are more than an edge list with a mistake, so that they are read as lists
    /// if they are no valid edge list.
    var areUnlikeLinks: Bool {
        evidence >= .likely || (evidence == .possible && Self.hasNameInPlaceOfWeight(graph))
    }

    /// True if rows that are a valid edge list could just as well be these lists.
    ///
    /// Small weights often equal the numbers of nodes. So rows of three numbers are in doubt only
    /// if each of the numbers begins a row, as in `0 1 2`, `1 2 3`, `2 3 0`, `3 0 1`.
    var rivalsEdgeList: Bool {
        guard evidence == .possible else { return evidence > .possible }

        let areNodesImplicit = firstImplicitNodeNumber != nil
        let neighborCountOfLink = areNodesImplicit ? 3 : 2
        let areWeightedLinks =
            graph.lists.allSatisfy { $0.neighbors.count == neighborCountOfLink }
            && !Self.hasNameInPlaceOfWeight(graph)
        return !areWeightedLinks || (graph.hasListForEveryNode && !areNodesImplicit)
    }

    /// Returns the evidence that the rows have only neighbours. `graph` results from reading them
    /// in that way, and `areAllPairs` is true if each row has two fields.
    private static func evidence(forRowsWithoutNodes graph: NeighborListGraph, areAllPairs: Bool)
        -> Evidence
    {
        let fits = graph.hasListForEveryNode && !graph.hasRepetitions && !graph.hasSelfLoops
        guard fits else { return .none }
        if !areAllPairs { return graph.isSymmetric ? .conclusive : .possible }

        // Pairs look like an edge list, so they must be symmetric lists of at least four nodes:
        // the rows `1 3`, `0 2`, `1 3`, `0 2` are the lists of the ring 0–1–2–3–0.
        return graph.isSymmetric && graph.lists.count > 3 ? .likely : .none
    }

    /// Returns the evidence of lists that are not symmetric, but have plausible nodes. Each rule
    /// looks for something that would be strange in an edge list with weights.
    private static func evidence(for graph: NeighborListGraph) -> Evidence {
        let lists = graph.lists

        if hasNameInPlaceOfWeight(graph) {
            if graph.hasListForEveryNode { return .conclusive }
            return graph.hasNeighborWithOwnList ? .likely : .possible
        }

        // No edge list has a row with a single node below its first link: `2` below `0 1`, `1 2`.
        let fromFirstLink = lists.drop(while: \.neighbors.isEmpty)
        let hasSingleNode = fromFirstLink.contains(where: \.neighbors.isEmpty)
        if graph.hasListForEveryNode && hasSingleNode { return .conclusive }

        // If each row is at most a pair, or a node lists itself, nothing suggests lists.
        guard graph.maximumDegree > 1, !graph.hasSelfLoops else { return .none }

        // A row such as `0 1 2 3` is longer than a link with its weight.
        let hasLongRow = graph.maximumDegree > 2
        if hasLongRow && (graph.hasListForEveryNode || haveUnequalLengths(lists)) { return .likely }

        if isMostlySymmetric(graph) || needsAllColumns(graph) { return .likely }
        return .possible
    }

    /// Returns true if a list has a word where a link would have a number: the `c` in `a b c`.
    private static func hasNameInPlaceOfWeight(_ graph: NeighborListGraph) -> Bool {
        graph.lists.contains { list in
            list.neighbors.dropFirst().contains { !$0.name.looksLikeNumber }
        }
    }

    /// Returns true if there are at least 8 links, and three quarters are listed at both ends.
    private static func isMostlySymmetric(_ graph: NeighborListGraph) -> Bool {
        graph.linkCount >= 8 && 4 * graph.reciprocalLinkCount >= 3 * graph.linkCount
    }

    /// Returns true if the lists have consecutive names and are connected, whereas their first two
    /// columns, as an edge list, are neither.
    ///
    /// As lists, `0 1 2`, `1 3 4` and `2 5 6` are a tree of the nodes 0 to 6. As weighted links,
    /// they are the two pieces 0–1–3 and 2–5, and there is no node 4.
    private static func needsAllColumns(_ graph: NeighborListGraph) -> Bool {
        let firstLinks = graph.lists.map { list in
            NeighborList([list.node] + list.neighbors.prefix(1).map(\.name), line: list.line)
        }
        let edgeList = NeighborListGraph(firstLinks)
        let hasGaps = !edgeList.hasConsecutiveNames && !edgeList.isWeaklyConnected
        return hasGaps && graph.hasConsecutiveNames && graph.isWeaklyConnected
    }

    private static func haveUnequalLengths(_ lists: [NeighborList]) -> Bool {
        lists.contains { $0.neighbors.count != lists[0].neighbors.count }
    }
}
