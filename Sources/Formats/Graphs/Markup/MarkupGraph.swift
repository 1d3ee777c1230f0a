import Text

/// The nodes and links of a GML or GraphML file, which may list them in any order.
struct MarkupGraph {
    struct Node {
        var id: String?
        var attributes = NodeAttributes()
        /// True for a frame around other nodes.
        var isGroup = false
        let line: Int
    }

    struct Link {
        var source: String?
        var target: String?
        /// The link's own direction; nil for that of the graph.
        var isDirected: Bool?
        /// The arrowheads that yEd draws; nil in the files of other programs.
        var arrowheads: (atSource: Bool, atTarget: Bool)?
        private(set) var attributes: [(name: String, text: String)] = []
        let line: Int

        init(line: Int) { self.line = line }

        mutating func setAttribute(_ name: String, to text: String) {
            if name.utf8.count <= GraphBuilder.maximumNameLength { attributes.append((name, text)) }
        }
    }

    /// The limit for elements of XML or lists of GML inside each other.
    static let maximumDepth = 128

    var nodes: [Node] = []
    var links: [Link] = []
    var isDirected = false
    /// True if x and y are longitude and latitude.
    var isGeographic = false
    /// The link whose attributes the others have, unless they give their own.
    var defaultLink = Link(line: 0)
    var warnings: [GraphFileError] = []

    /// Returns a builder with the nodes and links.
    func makeBuilder() throws(GraphFileError) -> GraphBuilder {
        guard !nodes.isEmpty || !links.isEmpty else {
            throw GraphFileError("the graph has no nodes")
        }
        var builder = GraphBuilder()
        builder.warnings = warnings
        var ends: Set<[UInt8]> = []
        for link in links {
            guard let source = link.source, let target = link.target else {
                throw GraphFileError("an edge needs a 'source' and a 'target'", line: link.line)
            }
            ends.formUnion([Array(source.utf8), Array(target.utf8)])
        }
        let isFrame = { (node: Node) in node.isGroup && !ends.contains(Array((node.id ?? "").utf8))
        }
        if let first = nodes.first(where: isFrame) {
            builder.warnings.append(.unlinkedGroups(nodes.count(where: isFrame), line: first.line))
        }
        let indices = try Self.add(
            nodes.filter { !isFrame($0) }, isGeographic: isGeographic, to: &builder)
        guard indices.isEmpty || ends.isEmpty || ends.contains(where: { indices[$0] != nil }) else {
            throw GraphFileError(
                "no edge names the 'id' of a node: \((links[0].source ?? "").quotedExcerpt) is none",
                line: links[0].line)
        }
        try addLinks(between: indices, to: &builder)
        return builder
    }

    /// Adds nodes, and returns their indices by id.
    private static func add(
        _ nodes: [Node], isGeographic: Bool, to builder: inout GraphBuilder
    ) throws(GraphFileError) -> [[UInt8]: Int] {
        var indices: [[UInt8]: Int] = [:]
        for (index, node) in nodes.enumerated() {
            guard let id = node.id else {
                throw GraphFileError("a node needs an 'id'", line: node.line)
            }
            guard indices.updateValue(index, forKey: Array(id.utf8)) == nil else {
                throw GraphFileError(
                    "two nodes have the id \(id.quotedExcerpt): rename one", line: node.line)
            }
        }
        let repeatsIDs = nodes.allSatisfy { ($0.attributes.label ?? $0.id) == $0.id }
        let labels = nodes.map { (repeatsIDs ? nil : $0.attributes.label) ?? $0.attributes.name }
        let usesLabels = areNames(labels, ratherThan: indices)
        for (index, node) in nodes.enumerated() {
            builder.line = node.line
            let name = (usesLabels ? labels[index] : node.id) ?? ""
            guard try builder.findOrAddNode(name) == index else {
                throw GraphFileError(
                    "two nodes are called \(name.quotedExcerpt): rename one", line: node.line)
            }
            if let label = labels[index] { builder.setLabel(label, of: index) }
            var attributes = node.attributes
            if isGeographic, let x = attributes.x, let y = attributes.y {
                (attributes.longitude, attributes.latitude) = (x, y)
            }
            attributes.applyPosition(index, in: &builder)
        }
        return indices
    }

    /// Returns true if the labels can be names, and the ids would be mistaken for them. That
    /// happens when a program numbers the nodes 1, 2 … from 0.
    private static func areNames(_ labels: [String?], ratherThan indices: [[UInt8]: Int]) -> Bool {
        let names = labels.compactMap(\.self).filter {
            $0.utf8.count <= GraphBuilder.maximumNameLength
        }
        return Set(names).count == labels.count
            && names.indices.contains { indices[Array(names[$0].utf8)] ?? $0 != $0 }
    }

    private func addLinks(
        between indices: [[UInt8]: Int], to builder: inout GraphBuilder
    ) throws(GraphFileError) {
        guard links.count * defaultLink.attributes.count <= 2 * GraphBuilder.maximumLinkCount else {
            throw GraphFileError("there are too many default attributes for so many edges")
        }
        var (unlisted, redrawn): ([(name: String, line: Int)], [Link]) = ([], [])
        for link in links {
            builder.line = link.line
            var ends: [Int] = []
            for id in [link.source ?? "", link.target ?? ""] {
                let count = builder.nodeNames.count
                let listed = indices[Array(id.utf8)]
                let node = if let listed { listed } else { try builder.findOrAddNode(id) }
                guard listed != nil || node >= indices.count else {
                    throw GraphFileError(
                        "an edge names \(id.quotedExcerpt), which is a node's label: give its 'id'",
                        line: link.line)
                }
                if node == count && !indices.isEmpty { unlisted.append((id, link.line)) }
                ends.append(node)
            }
            var isOneWay = link.isDirected ?? isDirected
            if isOneWay, let arrowheads = link.arrowheads, arrowheads != (false, true) {
                redrawn.append(link)
                isOneWay = arrowheads.atSource != arrowheads.atTarget
                if isOneWay { ends.reverse() }
            }
            if isOneWay { builder.isDeclaredDirected = true }
            try builder.addLink(ends[0], ends[1], isDirected: isOneWay)
            let own = defaultLink.attributes.isEmpty ? [] : Set(link.attributes.map(\.name))
            for (name, text) in defaultLink.attributes.filter({ !own.contains($0.name) })
                + link.attributes
            {
                builder.setLinkAttribute(name, to: text)
            }
        }
        if let first = unlisted.first {
            builder.warnings.append(.unlistedNodes(unlisted.map(\.name), line: first.line))
        }
        if let first = redrawn.first {
            let edges = redrawn.count.groupedWithNoun(
                "directed edge is", plural: "directed edges are")
            let problem =
                "\(edges) read as drawn: both ways with no arrowhead or two, and otherwise "
                + "towards the arrowhead"
            builder.warnings.append(GraphFileError(problem, line: first.line))
        }
    }
}

extension String {
    /// The value of `true`, `false`, `1` or `0`, in any letter case; nil for any other text.
    var booleanValue: Bool? {
        switch utf8.count < 20 ? trimmed.lowercased() : "" {
        case "true", "1": true
        case "false", "0": false
        default: nil
        }
    }

    /// True if the text names a coordinate reference system with degrees, as osmnx's `crs` does.
    var isGeographicCRS: Bool {
        utf8.count < 200
            && (lowercased().contains("epsg:4326") || contains("+proj=longlat"))
    }
}
