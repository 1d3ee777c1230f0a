/// A graph that the user has given as a topology, usually in a file.
struct GivenGraph: Hashable, Sendable {
    /// The graph in a normal form: an empty label is nil, and a list of only defaults is empty.
    let graph: TopologyGraph
    /// The path of the file, `-` for standard input, or another name.
    let name: String
    let isUndirected: Bool
    /// Equality ignores the metadata.
    let metadata: GraphMetadata

    init(_ graph: TopologyGraph, name: String, metadata: GraphMetadata) {
        precondition(graph.nodeCount > 0, "a topology needs at least one node")
        var graph = graph
        graph.labels = graph.labels.map { $0 == "" ? nil : $0 }
        graph.removeDefaults()

        self.graph = graph
        self.name = name
        self.metadata = metadata
        isUndirected = Self.isSymmetric(graph.neighbors)
    }

    static func == (left: Self, right: Self) -> Bool {
        left.name == right.name && left.graph == right.graph
    }

    func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// The name without folders and extension: `net` for `graphs/net.dot`.
    var title: String {
        guard name != "-" else { return "standard input" }
        let file = name.split(separator: "/").last ?? "graph"
        let stem = file[..<(file.lastIndex(of: ".") ?? file.endIndex)]
        // A name such as `.net` has nothing before its dot, and stays whole.
        return String(stem.isEmpty ? file : stem).withoutControlCharacters
    }

    private static func isSymmetric(_ neighbors: [[NodeID]]) -> Bool {
        // Entry i lists the nodes that send to node i.
        var sources = [[NodeID]](repeating: [], count: neighbors.count)
        for (index, list) in neighbors.enumerated() {
            for node in list { sources[node.index].append(NodeID(index)) }
        }

        // The sources are ascending. The first comparison saves sorting neighbours that are too.
        return neighbors.indices.allSatisfy {
            neighbors[$0] == sources[$0] || neighbors[$0].sorted() == sources[$0]
        }
    }
}

extension TopologyGraph {
    mutating func removeDefaults() {
        if names.indices.allSatisfy({ names[$0] == "n\($0)" }) { names = [] }
        if labels.allSatisfy({ $0 == nil }) { labels = [] }
        if positions.allSatisfy({ $0 == nil }) { positions = [] }
    }

    /// The names to show. In a file, a node has a *name*, which identifies it, and may also have a
    /// *label*, which need not be unique.
    ///
    /// Entry i is the label of node i if no other node has that text as its label or name, and
    /// otherwise the name. Empty if the nodes have neither labels nor names.
    var displayNames: [String] {
        guard !labels.isEmpty else { return names.map(\.withoutControlCharacters) }
        var shown = names.isEmpty ? neighbors.indices.map { "n\($0)" } : names

        // List every use of a text as a name or a label. A label that equals the name of its own
        // node is not a second use. Sorting puts equal texts side by side.
        var uses = shown.indices.map { (text: shown[$0], node: $0) }
        for (node, label) in labels.enumerated() {
            if let label, label != shown[node] { uses.append((label, node)) }
        }
        uses.sort { $0.text < $1.text }

        // Show each label whose text is used only once.
        for (index, use) in uses.enumerated() {
            let isLabel = labels[use.node] == use.text
            guard isLabel else { continue }
            let equalsPrevious = index > 0 && uses[index - 1].text == use.text
            let equalsNext = index + 1 < uses.count && uses[index + 1].text == use.text
            if !equalsPrevious && !equalsNext { shown[use.node] = use.text }
        }
        return shown.map(\.withoutControlCharacters)
    }
}

extension String {
    /// The text with a space for each character that would control a terminal, break a line or
    /// change the direction of writing.
    fileprivate var withoutControlCharacters: String {
        let isControl = { (scalar: Unicode.Scalar) -> Bool in
            switch scalar.value {
            // Control characters.
            case 0..<0x20, 0x7F...0x9F: true
            // Separators of lines and paragraphs, and controls of the direction of writing.
            case 0x2028...0x202E, 0x2066...0x2069: true
            // Noncharacters.
            case 0xFFFE, 0xFFFF: true
            default: false
            }
        }
        guard unicodeScalars.contains(where: isControl) else { return self }
        return String(UnicodeScalarView(unicodeScalars.map { isControl($0) ? " " : $0 }))
    }
}
