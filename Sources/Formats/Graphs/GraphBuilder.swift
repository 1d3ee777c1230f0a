import Engine
import Text

/// Collects the nodes and links of a graph file, and enforces the limits of all formats.
///
/// For the line `a b`, a parser calls `findOrAddNode` for each name, and then `addLink`. At the end
/// of the file, `finish()` returns the graph.
///
/// Here, a node is its index in `nodeNames`. The finished graph may number the nodes differently:
/// the file `n10 n9` adds `n10` first, but `n9` becomes the first node of the graph.
///
/// Besides its name, a node can have a *label*, which is a text to show, and a *position* in a
/// drawing. Its *location* is a position on the Earth. A link can have *attributes* with numbers,
/// such as `delay` in `a -- b [delay=5]`.
struct GraphBuilder {
    static let maximumNodeCount = 1_000_000
    static let maximumLinkCount = 4_000_000
    /// The limit in bytes. It also bounds the time to hash a name with many combining marks.
    static let maximumNameLength = 400
    /// The limit of different names of link attributes. Any further attribute is ignored.
    private static let maximumAttributeCount = 64
    /// The limit in bytes for the value of a link attribute. A longer value is ignored.
    private static var maximumValueLength: Int { 40 }
    /// The magnitude from which a coordinate is ignored.
    private static var coordinateLimit: Double { 1e15 }
    /// The most digits that always fit into an `Int`.
    private static var maximumDigitCount: Int { 18 }

    private struct Link {
        let source: Int32
        let target: Int32
        let isDirected: Bool
    }

    /// The names of the nodes, in the order in which they were added.
    private(set) var nodeNames: [String] = []
    private var nodesByName: [String: Int] = [:]
    private var labels: [Int: String] = [:]
    /// The positions for drawing, in any unit.
    private var positions: [Int: TopologyGraph.Position] = [:]
    /// The positions that are a longitude (x) and a latitude (y), in degrees.
    private var locations: [Int: TopologyGraph.Position] = [:]
    private var links: [Link] = []
    private var linkAttributes: [GraphMetadata.LinkAttribute] = []

    /// The line that the parser is reading, for error messages; 0 if it is unknown.
    var line = 0
    /// True if the file calls the graph directed, although each link may have its reverse.
    var isDeclaredDirected = false
    /// True if semicolons separate the cells, as in `a;b;1,5`. The builder only carries this for
    /// the parser: it is a hint that a comma in a latency is a decimal mark.
    var hasSemicolons = false
    var units = GraphFileUnits()
    var warnings: [GraphFileError] = []

    /// Skips a title, with a warning unless it is understood: it may give the unit of the weights.
    mutating func skipTitle(_ row: TableRow) {
        let mention = UnitMention(title: row)
        units.add(mention)
        if mention?.unitName == nil { warnings.append(.ignoredTitle(row)) }
    }

    // MARK: Nodes

    func existingNode(_ name: String) -> Int? {
        guard name.utf8.count <= Self.maximumNameLength else { return nil }
        return nodesByName[Self.withoutControlCharacters(name)]
    }

    mutating func findOrAddNode(_ name: String) throws(GraphFileError) -> Int {
        if let node = existingNode(name) { return node }

        guard name.utf8.count <= Self.maximumNameLength else {
            throw GraphFileError(
                "the name \(name.quotedExcerpt) is longer than \(Self.maximumNameLength) bytes",
                line: line)
        }
        let plainName = Self.withoutControlCharacters(name)
        guard !plainName.isEmpty else { throw GraphFileError("a node's name is empty", line: line) }
        guard nodeNames.count < Self.maximumNodeCount else {
            throw GraphFileError(
                "a topology may have at most \(Self.maximumNodeCount.grouped) nodes", line: line)
        }

        let node = nodeNames.count
        nodesByName[plainName] = node
        nodeNames.append(plainName)
        return node
    }

    /// Returns the name with single spaces if it has a byte below the space, such as a line break.
    private static func withoutControlCharacters(_ name: String) -> String {
        let hasControlCharacter = name.utf8.contains { $0 < UInt8(ascii: " ") }
        return hasControlCharacter ? name.withSingleSpaces : name
    }

    /// Returns `text` as a label: with single spaces, and cut if it is long; nil if it is blank.
    static func label(from text: String) -> String? {
        let scalars = text.withSingleSpaces.unicodeScalars.prefix(maximumNameLength)
        return scalars.isEmpty ? nil : String(scalars)
    }

    /// Sets the label of `node`. If `text` is blank or repeats the name, the node has no label.
    mutating func setLabel(_ text: String, of node: Int) {
        if let label = Self.label(from: text), label != nodeNames[node] {
            labels[node] = label
        } else {
            labels[node] = nil
        }
    }

    /// Sets a position, and returns true, if the coordinates are numbers of a usable size.
    @discardableResult
    mutating func setPosition(x: Double?, y: Double?, of node: Int) -> Bool {
        guard let x, let y, abs(x) < Self.coordinateLimit, abs(y) < Self.coordinateLimit else {
            return false
        }
        positions[node] = TopologyGraph.Position(x: x, y: y)
        return true
    }

    /// Sets a position in degrees, from which the distances between nodes follow. Numbers that are
    /// too large to be degrees only give a position for drawing. Returns false if the numbers are
    /// not usable even for drawing.
    mutating func setLocation(longitude: Double?, latitude: Double?, of node: Int) -> Bool {
        guard setPosition(x: longitude, y: latitude, of: node), let position = positions[node]
        else { return false }

        let isInDegrees = abs(position.x) <= 360 && abs(position.y) <= 90
        if isInDegrees { locations[node] = position }
        return true
    }

    // MARK: Links

    func checkRoom(forLinks count: Int) throws(GraphFileError) {
        if links.count + count > Self.maximumLinkCount {
            throw GraphFileError(
                "a topology may have at most \(Self.maximumLinkCount.grouped) links", line: line)
        }
    }

    mutating func addLink(_ source: Int, _ target: Int, isDirected: Bool) throws(GraphFileError) {
        try checkRoom(forLinks: 1)
        links.append(Link(source: Int32(source), target: Int32(target), isDirected: isDirected))
    }

    /// Sets an attribute of the link that was added last, if `text` begins like a number and the
    /// attribute is within the limits.
    mutating func setLinkAttribute(_ name: String, to text: String) {
        if UnitMention.isUnitLabel(name[...]) && UnitMention.isUnitName(text[...]) {
            units.add(UnitMention(names: [text[...]], isCertain: false, line: line))
        }

        guard let link = links.last, Self.mayBeNumber(text),
            name.utf8.count <= Self.maximumNameLength
        else { return }

        let index = linkAttributes.firstIndex { $0.name == name } ?? linkAttributes.count
        guard index < Self.maximumAttributeCount else { return }
        let isNew = index == linkAttributes.count
        if isNew { linkAttributes.append(GraphMetadata.LinkAttribute(name: name)) }

        linkAttributes[index].values.append(
            GraphMetadata.LinkValue(
                source: NodeID(Int(link.source)), target: NodeID(Int(link.target)),
                isDirected: link.isDirected, text: text))
    }

    /// Returns true for a short text that begins like a number, such as `12`, `.5` or `-7ms`.
    private static func mayBeNumber(_ text: String) -> Bool {
        guard let first = text.utf8.first, text.utf8.count <= maximumValueLength else {
            return false
        }
        return first.isASCIIDigit || ".+-".utf8.contains(first)
    }

    // MARK: Result

    /// Returns the graph, and adds the warnings about it.
    mutating func finish() throws(GraphFileError) -> TopologyGraph {
        guard !nodeNames.isEmpty else {
            throw GraphFileError("there are no nodes: write one link per line, such as 'a b'")
        }

        let order = nodeOrder
        var graph = TopologyGraph(neighbors: neighborLists(in: order))
        // An empty `graph.names` stands for the names `n0`, `n1` and so on.
        let hasDefaultNames = order.indices.allSatisfy { nodeNames[order[$0]] == "n\($0)" }
        if !hasDefaultNames { graph.names = order.map { nodeNames[$0] } }
        if !labels.isEmpty { graph.labels = order.map { labels[$0] } }
        if !positions.isEmpty { graph.positions = order.map { positions[$0] } }

        // Only a directed graph keeps its links from a node to itself. They can be part of its
        // design, as in the built-in topology `heap`.
        let statistics = graph.statistics
        let keepsSelfLoops = statistics.isDirected || isDeclaredDirected
        if !keepsSelfLoops && statistics.selfLoopCount > 0 {
            for node in order.indices { graph.neighbors[node].removeAll { $0.index == node } }
            warnings.append(.ignoredSelfLoops(statistics.selfLoopCount))
        }

        if let unreachable = statistics.missingPath {
            warnings.append(
                .missingPath(
                    from: nodeNames[order[unreachable.source.index]],
                    to: nodeNames[order[unreachable.destination.index]],
                    partCount: statistics.componentSizes.count))
        }
        return graph
    }

    /// The attributes of the links and the locations of the nodes. The nodes are numbered as in the
    /// graph that `finish()` returns.
    var metadata: GraphMetadata {
        var metadata = GraphMetadata()
        guard !linkAttributes.isEmpty || !locations.isEmpty else { return metadata }

        let order = nodeOrder
        if !locations.isEmpty { metadata.locations = order.map { locations[$0] } }

        let finalIndices = Self.finalIndices(in: order)
        metadata.linkAttributes = linkAttributes.map { attribute in
            var renumbered = attribute
            for (index, value) in attribute.values.enumerated() {
                renumbered.values[index].source = NodeID(finalIndices[value.source.index])
                renumbered.values[index].target = NodeID(finalIndices[value.target.index])
            }
            return renumbered
        }
        return metadata
    }

    /// The nodes in the order of the finished graph: by number if all names are one prefix and a
    /// number, such as `n1`, `n9` and `n10`, and otherwise as they were added.
    private var nodeOrder: [Int] {
        guard let numbers = numbersInNames else { return Array(nodeNames.indices) }
        return nodeNames.indices.sorted { numbers[$0] < numbers[$1] }
    }

    /// The number at the end of each name; nil unless all names are one prefix and a number.
    private var numbersInNames: [Int]? {
        let firstName = nodeNames[0].utf8
        let digitCount = firstName.reversed().prefix(while: \.isASCIIDigit).count
        let prefix = Array(firstName.dropLast(digitCount))

        var numbers: [Int] = []
        for name in nodeNames {
            let digits = name.utf8.dropFirst(prefix.count)
            guard name.utf8.starts(with: prefix),
                (1...Self.maximumDigitCount).contains(digits.count),
                digits.allSatisfy(\.isASCIIDigit)
            else { return nil }

            var number = 0
            for digit in digits { number = 10 * number + Int(digit - UInt8(ascii: "0")) }
            numbers.append(number)
        }
        return numbers
    }

    /// Returns the inverse of `order`: entry i is the index of node i in the finished graph.
    private static func finalIndices(in order: [Int]) -> [Int] {
        var finalIndices = order
        for index in order.indices { finalIndices[order[index]] = index }
        return finalIndices
    }

    /// Returns the neighbours of each node of the finished graph, without duplicates. They are in
    /// the file's order if all links were added as directed, and otherwise ascending.
    private func neighborLists(in order: [Int]) -> [[NodeID]] {
        let finalIndices = Self.finalIndices(in: order)
        var lists = [[NodeID]](repeating: [], count: order.count)
        for link in links {
            let source = finalIndices[Int(link.source)]
            let target = finalIndices[Int(link.target)]
            lists[source].append(NodeID(target))
            if !link.isDirected { lists[target].append(NodeID(source)) }
        }

        let keepsFileOrder = links.allSatisfy(\.isDirected)
        // Entry i is the latest node in whose list node i was seen. If that is the node whose list
        // is being filtered, node i is a duplicate. This saves a set for each list.
        var lastListedBy = [Int](repeating: -1, count: order.count)
        for node in lists.indices {
            lists[node] = lists[node].filter { neighbor in
                let isDuplicate = lastListedBy[neighbor.index] == node
                lastListedBy[neighbor.index] = node
                return !isDuplicate
            }
            if !keepsFileOrder { lists[node].sort() }
        }
        return lists
    }
}

extension String {
    /// The text without spaces and lower bytes, such as tabs, at its ends, and with one space for
    /// each run of them inside.
    var withSingleSpaces: String {
        let words = utf8.split { $0 <= UInt8(ascii: " ") }
        return words.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
    }
}
