import Engine
import Text

/// Collects the nodes and links of a file, and enforces the limits of all formats.
struct GraphBuilder {
    static let maximumNodeCount = 1_000_000
    static let maximumLinkCount = 4_000_000
    /// The limit in bytes. It also bounds the time to hash a name with many combining marks.
    static let maximumNameLength = 400
    /// The limit of link attributes. Any further attribute is ignored.
    private static let maximumAttributeCount = 64

    private struct Link {
        let source: Int32
        let target: Int32
        let isDirected: Bool
    }

    private(set) var nodeNames: [String] = []
    private var indices: [String: Int] = [:]
    private var labels: [Int: String] = [:]
    private var positions: [Int: TopologyGraph.Position] = [:]
    private var locations: [Int: TopologyGraph.Position] = [:]
    private var links: [Link] = []
    private var attributes: [GraphMetadata.LinkAttribute] = []
    /// The line that errors name; 0 for none.
    var line = 0
    /// True if the file calls the graph directed, although each link may have its reverse.
    var isDeclaredDirected = false
    /// True if semicolons separate the cells.
    var hasSemicolons = false
    var warnings: [GraphFileError] = []

    /// Returns the node called `name`; nil if there is none.
    func existingNode(_ name: String) -> Int? {
        name.utf8.count > Self.maximumNameLength ? nil : indices[Self.plain(name)]
    }

    /// Returns the node called `name`, adding it if it is new.
    mutating func findOrAddNode(_ name: String) throws(GraphFileError) -> Int {
        if let index = existingNode(name) { return index }
        guard name.utf8.count <= Self.maximumNameLength else {
            throw GraphFileError(
                "the name \(name.quotedExcerpt) is longer than \(Self.maximumNameLength) bytes",
                line: line)
        }
        let name = Self.plain(name)
        guard !name.isEmpty else { throw GraphFileError("a node's name is empty", line: line) }
        guard nodeNames.count < Self.maximumNodeCount else {
            throw GraphFileError(
                "a topology may have at most \(Self.maximumNodeCount.grouped) nodes", line: line)
        }
        indices[name] = nodeNames.count
        nodeNames.append(name)
        return nodeNames.count - 1
    }

    /// Returns the name without line breaks and control characters.
    private static func plain(_ name: String) -> String {
        name.utf8.contains { $0 < 0x20 } ? name.withSingleSpaces : name
    }

    /// Throws unless `count` more links are within the limit.
    func checkRoom(forLinks count: Int) throws(GraphFileError) {
        guard links.count + count > Self.maximumLinkCount else { return }
        throw GraphFileError(
            "a topology may have at most \(Self.maximumLinkCount.grouped) links", line: line)
    }

    mutating func addLink(_ source: Int, _ target: Int, isDirected: Bool) throws(GraphFileError) {
        try checkRoom(forLinks: 1)
        links.append(Link(source: Int32(source), target: Int32(target), isDirected: isDirected))
    }

    /// Sets an attribute of the link that was added last, if `text` begins like a number.
    mutating func setLinkAttribute(_ name: String, to text: String) {
        guard let link = links.last, let first = text.utf8.first, text.utf8.count <= 40,
            first.isASCIIDigit || ".+-".utf8.contains(first),
            name.utf8.count <= Self.maximumNameLength
        else { return }
        let index = attributes.firstIndex { $0.name == name } ?? attributes.count
        guard index < Self.maximumAttributeCount else { return }
        if index == attributes.count { attributes.append(.init(name: name)) }
        attributes[index].values.append(
            GraphMetadata.LinkValue(
                source: NodeID(Int(link.source)), target: NodeID(Int(link.target)),
                isDirected: link.isDirected, text: text))
    }

    /// Sets a label, unless it is empty or repeats the name. A long label is cut.
    mutating func setLabel(_ text: String, of node: Int) {
        let label = String(text.withSingleSpaces.unicodeScalars.prefix(Self.maximumNameLength))
        labels[node] = label.isEmpty || label == nodeNames[node] ? nil : label
    }

    /// Sets a position, and returns true, if the coordinates are numbers of a usable size.
    @discardableResult
    mutating func setPosition(x: Double?, y: Double?, of node: Int) -> Bool {
        guard let x, let y, abs(x) < 1e15, abs(y) < 1e15 else { return false }
        positions[node] = TopologyGraph.Position(x: x, y: y)
        return true
    }

    /// Sets a position in degrees, from which the distances between nodes follow.
    mutating func setLocation(longitude: Double?, latitude: Double?, of node: Int) {
        guard setPosition(x: longitude, y: latitude, of: node), let position = positions[node],
            abs(position.x) <= 360, abs(position.y) <= 90
        else { return }
        locations[node] = position
    }

    // MARK: Result

    /// The attributes of the links and the locations of the nodes, in the order of `finish()`.
    var metadata: GraphMetadata {
        var metadata = GraphMetadata()
        guard !attributes.isEmpty || !locations.isEmpty else { return metadata }
        let order = nodeOrder
        let rank = Self.ranks(in: order)
        if !locations.isEmpty { metadata.locations = order.map { locations[$0] } }
        metadata.linkAttributes = attributes.map { attribute in
            var attribute = attribute
            for (index, value) in attribute.values.enumerated() {
                attribute.values[index].source = NodeID(rank[value.source.index])
                attribute.values[index].target = NodeID(rank[value.target.index])
            }
            return attribute
        }
        return metadata
    }

    /// Returns the graph, and adds the warnings about it.
    mutating func finish() throws(GraphFileError) -> TopologyGraph {
        guard !nodeNames.isEmpty else {
            throw GraphFileError("there are no nodes: write one link per line, such as 'a b'")
        }
        let order = nodeOrder
        var graph = TopologyGraph(neighbors: neighbors(in: order))
        if !order.indices.allSatisfy({ nodeNames[order[$0]] == "n\($0)" }) {
            graph.names = order.map { nodeNames[$0] }
        }
        if !labels.isEmpty { graph.labels = order.map { labels[$0] } }
        if !positions.isEmpty { graph.positions = order.map { positions[$0] } }

        let statistics = graph.statistics
        // In a directed graph, such as the heap, they are part of the design.
        if !statistics.isDirected && !isDeclaredDirected && statistics.selfLoopCount > 0 {
            for node in order.indices { graph.neighbors[node].removeAll { $0.index == node } }
            let loops = statistics.selfLoopCount.groupedWithNoun(
                "self-loop is", plural: "self-loops are")
            warnings.append(GraphFileError("\(loops) ignored"))
        }
        if let path = statistics.missingPath {
            let count = statistics.componentSizes.count
            let cause =
                count > 1
                ? "the graph has \(count.grouped) parts that are not connected"
                : "the graph is directed, and not strongly connected"
            let ends = [path.source, path.destination].map {
                nodeNames[order[$0.index]].quotedExcerpt
            }
            warnings.append(GraphFileError("\(cause): no value gets from \(ends[0]) to \(ends[1])"))
        }
        return graph
    }

    /// The nodes by number if all names are one prefix and a number, otherwise as they appeared.
    private var nodeOrder: [Int] {
        let digitCount = nodeNames[0].utf8.reversed().prefix(while: \.isASCIIDigit).count
        let prefix = Array(nodeNames[0].utf8.dropLast(digitCount))
        var numbers: [Int] = []
        for name in nodeNames {
            let digits = name.utf8.dropFirst(prefix.count)
            guard name.utf8.starts(with: prefix), (1...18).contains(digits.count),
                digits.allSatisfy(\.isASCIIDigit)
            else { return Array(nodeNames.indices) }
            numbers.append(digits.reduce(0) { 10 * $0 + Int($1 - 0x30) })
        }
        return nodeNames.indices.sorted { numbers[$0] < numbers[$1] }
    }

    private static func ranks(in order: [Int]) -> [Int] {
        var ranks = order
        for index in order.indices { ranks[order[index]] = index }
        return ranks
    }

    /// Returns the lists without duplicates. They are in the file's order if the file gives each
    /// direction, and otherwise ascending.
    private func neighbors(in order: [Int]) -> [[NodeID]] {
        let rank = Self.ranks(in: order)
        var lists = [[NodeID]](repeating: [], count: order.count)
        for link in links {
            let (source, target) = (rank[Int(link.source)], rank[Int(link.target)])
            lists[source].append(NodeID(target))
            if !link.isDirected { lists[target].append(NodeID(source)) }
        }
        let keepsOrder = links.allSatisfy(\.isDirected)
        var lastSource = [Int](repeating: -1, count: order.count)
        for node in lists.indices {
            lists[node] = lists[node].filter { other in
                defer { lastSource[other.index] = node }
                return lastSource[other.index] != node
            }
            if !keepsOrder { lists[node].sort() }
        }
        return lists
    }
}
