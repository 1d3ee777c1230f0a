import Engine

/// The graph that some neighbour lists describe, with the evidence that they are such lists.
///
///     a b
///     b a c
///     c b
///
/// These rows could also be an edge list. But every node has one list, and each link is listed at
/// both ends. A parser weighs such evidence first, and then calls `add(to:direction:)`.
struct NeighborListGraph {
    /// The meaning of a link that only one of its ends lists.
    enum Direction {
        case oneWay, bothWays
        /// Both ways if two things hold: no link is listed at both ends, and one-way links would
        /// leave some node unable to reach another. So `a: b` and `b: c` are undirected, but with
        /// `c: a` they are a directed ring.
        case inferredFromConnectivity
        /// Both ways if all lists have only later nodes, or all have only earlier nodes, as in an
        /// adjacency matrix of which only one triangle is filled in.
        case bothWaysIfTriangular
    }

    let lists: [NeighborList]
    /// The names of the nodes that have a list, and then of the others. In this type, a node is
    /// identified by its index in this array.
    private(set) var nodeNames: [String] = []
    /// True if some node has two lists, or is twice in one list.
    private(set) var hasRepetitions = false
    private(set) var hasSelfLoops = false
    /// The number of links without self-loops, counting each direction.
    private(set) var linkCount = 0
    /// The number of links whose reverse is listed too.
    private(set) var reciprocalLinkCount = 0
    /// True if some node with a list is the neighbour of another.
    private(set) var hasNeighborWithOwnList = false
    private let listOwnerCount: Int
    /// The neighbours of each node, without repetitions and self-loops.
    private var neighbors: [[NodeID]] = []
    /// The first link without its reverse.
    private var oneWayLink: (source: Int, target: Int)?

    init(_ lists: [NeighborList]) {
        var names: [String] = []
        var nodesByName: [String: Int] = [:]
        func findOrAddNode(_ name: String) -> Int {
            // A very long name could be slow to hash, so all such names count as the empty name.
            // `add(to:direction:)` refuses them later.
            let key = name.utf8.count > GraphBuilder.maximumNameLength ? "" : name
            if let node = nodesByName[key] { return node }
            nodesByName[key] = names.count
            names.append(key)
            return names.count - 1
        }

        self.lists = lists
        let sources = lists.map { findOrAddNode($0.node) }
        listOwnerCount = names.count
        hasRepetitions = listOwnerCount < lists.count

        let targets = lists.map { list in list.neighbors.map { findOrAddNode($0.name) } }
        nodeNames = names

        let linkKeys = fillNeighbors(sources: sources, targets: targets)
        countLinks(withKeys: linkKeys)
    }

    /// Links `sources[i]` to each of `targets[i]`, and returns the `linkKey` of every link.
    private mutating func fillNeighbors(sources: [Int], targets: [[Int]]) -> Set<Int> {
        neighbors = Array(repeating: [], count: nodeNames.count)
        var linkKeys = Set<Int>()
        for (source, list) in zip(sources, targets) {
            for target in list {
                let isNew = linkKeys.insert(linkKey(from: source, to: target)).inserted
                if !isNew {
                    hasRepetitions = true
                } else if source == target {
                    hasSelfLoops = true
                } else {
                    neighbors[source].append(NodeID(target))
                }
            }
        }
        return linkKeys
    }

    private mutating func countLinks(withKeys linkKeys: Set<Int>) {
        for source in neighbors.indices {
            for target in neighbors[source].lazy.map(\.index) {
                linkCount += 1
                // The nodes with a list have the lowest indices.
                if target < listOwnerCount { hasNeighborWithOwnList = true }

                if linkKeys.contains(linkKey(from: target, to: source)) {
                    reciprocalLinkCount += 1
                } else if oneWayLink == nil {
                    oneWayLink = (source, target)
                }
            }
        }
    }

    private func linkKey(from source: Int, to target: Int) -> Int {
        source * nodeNames.count + target
    }

    // MARK: Evidence

    var hasListForEveryNode: Bool { listOwnerCount == nodeNames.count }

    /// True if each link is listed at both of its ends, which hardly happens by chance.
    var isSymmetric: Bool { linkCount > 0 && reciprocalLinkCount == linkCount }

    /// True if all lists have only later nodes, as networkx writes them, or only earlier nodes.
    var isTriangular: Bool {
        allLinksSatisfy { source, target in target > source }
            || allLinksSatisfy { source, target in target < source }
    }

    private func allLinksSatisfy(_ condition: (_ source: Int, _ target: Int) -> Bool) -> Bool {
        neighbors.indices.allSatisfy { source in
            neighbors[source].allSatisfy { condition(source, $0.index) }
        }
    }

    var maximumDegree: Int { lists.lazy.map(\.neighbors.count).max() ?? 0 }

    /// True if the graph is in one piece, ignoring directions.
    var isWeaklyConnected: Bool {
        TopologyGraph(neighbors: neighbors).statistics.componentSizes.count == 1
    }

    /// True if every node can reach every other, following each link only in its direction.
    private var isStronglyConnected: Bool {
        TopologyGraph(neighbors: neighbors).statistics.isConnected
    }

    /// True if the names are consecutive, such as `1` to `9`, `n0` to `n4`, or `A` to `F`.
    var hasConsecutiveNames: Bool {
        guard let firstName = nodeNames.first else { return false }
        let prefix = firstName.utf8.prefix { !$0.isASCIIDigit }

        let numbers = nodeNames.compactMap { Self.number(in: $0, after: prefix) }
        guard numbers.count == nodeNames.count, let low = numbers.min(), let high = numbers.max()
        else { return false }
        return high - low + 1 == numbers.count
    }

    /// Returns the number after `prefix`, such as 4 for `n4`. Single letters get consecutive
    /// numbers too, which are negative to keep them apart: -65 for `A`, and -66 for `B`.
    private static func number(in name: String, after prefix: Substring.UTF8View) -> Int? {
        if name.utf8.count == 1, let letter = name.utf8.first, letter >= UInt8(ascii: "A") {
            return -Int(letter)
        }
        guard name.utf8.starts(with: prefix) else { return nil }
        return UInt32(Substring(name.utf8.dropFirst(prefix.count))).map { Int($0) }
    }

    /// Returns true if `row` has the number of nodes, and perhaps the number of links, as in `5 4`.
    /// It may also have the size of the adjacency matrix: `5 5`.
    func matchesCounts(_ row: TableRow) -> Bool {
        let nodeCount = nodeNames.count
        guard let counts = row.declaredCounts, counts[0] == nodeCount else { return false }

        // A link that is listed at both ends counts once here.
        let undirectedLinkCount = linkCount - reciprocalLinkCount / 2
        return counts.count == 1 || [linkCount, undirectedLinkCount, nodeCount].contains(counts[1])
    }

    // MARK: Result

    /// Adds the nodes and links to `builder`. Returns a warning about the direction of the links
    /// if it had to be guessed.
    func add(
        to builder: inout GraphBuilder, direction: Direction
    ) throws(GraphFileError) -> GraphFileError? {
        let isUndirected =
            switch direction {
            case .oneWay: false
            case .bothWays: true
            case .inferredFromConnectivity: reciprocalLinkCount == 0 && !isStronglyConnected
            case .bothWaysIfTriangular: isTriangular
            }

        // The nodes with lists are added first, so that they keep the order of their rows.
        var sources: [Int] = []
        for list in lists {
            builder.line = list.line
            sources.append(try builder.findOrAddNode(list.node))
        }

        for (source, list) in zip(sources, lists) {
            builder.line = list.line
            for neighbor in list.neighbors {
                let target = try builder.findOrAddNode(neighbor.name)
                try builder.addLink(source, target, isDirected: !isUndirected)
                for (name, text) in neighbor.attributes { builder.setLinkAttribute(name, to: text) }
            }
        }

        let isGuessed = direction == .inferredFromConnectivity || direction == .bothWaysIfTriangular
        return isGuessed ? directionWarning(isUndirected: isUndirected) : nil
    }

    /// Returns a warning such as `'3' has a link to '2', but there is none back, …`; nil if every
    /// link is listed at both ends.
    private func directionWarning(isUndirected: Bool) -> GraphFileError? {
        guard let oneWayLink else { return nil }
        if isUndirected {
            return GraphFileError(
                "each link is given at one end only, and is taken to go both ways")
        }

        let source = nodeNames[oneWayLink.source]
        let target = nodeNames[oneWayLink.target]
        return GraphFileError(
            "\(source.quotedExcerpt) has a link to \(target.quotedExcerpt), but there is none "
                + "back, so the graph is taken to be directed",
            line: lists.first { $0.node == source }?.line ?? 0)
    }
}
