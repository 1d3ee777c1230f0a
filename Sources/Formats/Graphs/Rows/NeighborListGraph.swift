import Engine

/// The graph that some neighbour lists describe, with the evidence that they are such lists.
struct NeighborListGraph {
    /// The meaning of a link that only one of its ends lists.
    enum Direction {
        case oneWay, bothWays
        /// Both ways if no link is listed at both ends, and the graph needs that to be strongly
        /// connected. networkx writes undirected graphs in this way, and a directed reading would
        /// leave nodes unreachable.
        case inferredFromConnectivity
        /// Both ways if all links are on one side of the diagonal.
        case bothWaysIfTriangular
    }

    let lists: [NeighborList]
    /// The nodes that have a list, and then the others.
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
    private let listedCount: Int
    private var neighbors: [[NodeID]] = []
    /// The first link without its reverse.
    private var oneWayLink: (source: Int, target: Int)?

    init(_ lists: [NeighborList]) {
        self.lists = lists
        var (names, indices) = ([String](), [String: Int]())
        func index(of name: String) -> Int {
            // The builder refuses a longer name, which could be slow to hash.
            let key = name.utf8.count > GraphBuilder.maximumNameLength ? "" : name
            if let index = indices[key] { return index }
            indices[key] = names.count
            names.append(key)
            return names.count - 1
        }
        let sources = lists.map { index(of: $0.node) }
        listedCount = names.count
        let targets = lists.map { $0.neighbors.map { index(of: $0.name) } }
        self.nodeNames = names
        hasRepetitions = listedCount < lists.count
        neighbors = Array(repeating: [], count: names.count)
        var links = Set<Int>()
        for (source, list) in zip(sources, targets) {
            for target in list {
                if !links.insert(source * names.count + target).inserted {
                    hasRepetitions = true
                } else if source == target {
                    hasSelfLoops = true
                } else {
                    neighbors[source].append(NodeID(target))
                }
            }
        }
        for source in neighbors.indices {
            for target in neighbors[source].lazy.map(\.index) {
                linkCount += 1
                if target < listedCount { hasNeighborWithOwnList = true }
                if links.contains(target * names.count + source) {
                    reciprocalLinkCount += 1
                } else if oneWayLink == nil {
                    oneWayLink = (source, target)
                }
            }
        }
    }

    // MARK: Evidence

    /// True if every neighbour has a list of its own.
    var hasListForEveryNode: Bool { listedCount == nodeNames.count }

    /// True if each link is listed at both of its ends, which hardly happens by chance.
    var isSymmetric: Bool { linkCount > 0 && reciprocalLinkCount == linkCount }

    /// True if all lists have only later nodes, as networkx writes them, or only earlier nodes.
    var isTriangular: Bool {
        [true, false].contains { isUpper in
            neighbors.indices.allSatisfy { node in
                neighbors[node].allSatisfy { ($0.index > node) == isUpper }
            }
        }
    }

    var maximumDegree: Int { lists.lazy.map(\.neighbors.count).max() ?? 0 }

    /// True if the graph is in one piece, ignoring directions.
    var isWeaklyConnected: Bool {
        TopologyGraph(neighbors: neighbors).statistics.componentSizes.count == 1
    }

    /// True if the names are consecutive, such as `1` to `9`, `n0` to `n4`, or `A` to `F`.
    var hasConsecutiveNames: Bool {
        let prefix = nodeNames.first?.utf8.prefix { !$0.isASCIIDigit }
        let numbers = nodeNames.compactMap { name -> Int? in
            if name.utf8.count == 1, let byte = name.utf8.first, byte > 0x40 { return -Int(byte) }
            guard let prefix, name.utf8.starts(with: prefix) else { return nil }
            return UInt32(Substring(name.utf8.dropFirst(prefix.count))).map { Int($0) }
        }
        guard numbers.count == nodeNames.count, let low = numbers.min(), let high = numbers.max()
        else { return false }
        return high - low + 1 == numbers.count
    }

    /// Returns true if `row` has the number of nodes, and perhaps the number of links.
    func matchesCounts(_ row: TableRow) -> Bool {
        guard let sizes = row.declaredCounts, sizes[0] == nodeNames.count else { return false }
        let linkCounts = [linkCount, linkCount - reciprocalLinkCount / 2, nodeNames.count]
        return sizes.count == 1 || linkCounts.contains(sizes[1])
    }

    // MARK: Result

    /// Adds the nodes and links to `builder`. Returns a sentence about the direction of the links
    /// if the lists leave it open.
    func add(
        to builder: inout GraphBuilder, direction: Direction
    ) throws(GraphFileError) -> GraphFileError? {
        let isUndirected =
            switch direction {
            case .oneWay: false
            case .bothWays: true
            case .inferredFromConnectivity:
                reciprocalLinkCount == 0
                    && !TopologyGraph(neighbors: neighbors).statistics.isConnected
            case .bothWaysIfTriangular: isTriangular
            }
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
        guard let oneWayLink,
            direction == .inferredFromConnectivity || direction == .bothWaysIfTriangular
        else {
            return nil
        }
        guard !isUndirected else {
            return GraphFileError(
                "each link is given at one end only, and is taken to go both ways")
        }
        let (source, target) = (nodeNames[oneWayLink.source], nodeNames[oneWayLink.target])
        return GraphFileError(
            "\(source.quotedExcerpt) has a link to \(target.quotedExcerpt), but there is none back, so the "
                + "graph is taken to be directed",
            line: lists.first { $0.node == source }?.line ?? 0
        )
    }
}
