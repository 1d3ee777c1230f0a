import Text

/// The nodes and links of a GML or GraphML file, as the file gives them.
///
/// A file may have a link before its nodes, as in `edge [ source 1 target 2 ] node [ id 1 ] …`. So
/// the parsers first collect everything here, and `makeBuilder()` then resolves the ids.
///
/// A node has up to three texts. Links refer to its *id*, and its *label* is a caption. Its *name*
/// identifies it in the finished graph, and is usually the id.
struct MarkupGraph {
    struct Node {
        var id: String?
        var attributes = NodeAttributes()
        /// True for a group, which is drawn around other nodes.
        var isGroup = false
        let line: Int
    }

    struct Link {
        struct Attribute {
            let name: String
            let text: String
        }

        var source: String?
        var target: String?
        /// The link's own direction; nil for that of the graph.
        var isDirected: Bool?
        /// The arrowheads that the editor yEd draws; nil in the files of other programs.
        var arrowheads: Arrowheads?
        private(set) var attributes: [Attribute] = []
        let line: Int

        init(line: Int) { self.line = line }

        mutating func setAttribute(_ name: String, to text: String) {
            guard name.utf8.count <= GraphBuilder.maximumNameLength else { return }
            attributes.append(Attribute(name: name, text: text))
        }
    }

    struct Arrowheads {
        var isAtSource = false
        var isAtTarget = false

        /// True for the usual drawing of a directed link.
        var isOnlyAtTarget: Bool { isAtTarget && !isAtSource }
    }

    /// The UTF-8 of an id, so that ids are compared byte by byte.
    private typealias IDBytes = [UInt8]

    /// The nodes that links name, although the file does not list them.
    private struct UnlistedNodes {
        var ids: [String] = []
        /// The line of the first link that names such a node.
        var firstLine: Int?
    }

    /// The limit for elements of XML or lists of GML inside each other.
    static let maximumDepth = 128

    var nodes: [Node] = []
    var links: [Link] = []
    /// The direction of the links that have none of their own.
    var isDirected = false
    /// True if x and y are longitude and latitude.
    var isGeographic = false
    /// The holder of the default attributes, which each link has unless it gives its own.
    var defaultLink = Link(line: 0)
    var warnings: [GraphFileError] = []

    func makeBuilder() throws(GraphFileError) -> GraphBuilder {
        if nodes.isEmpty && links.isEmpty { throw GraphFileError("the graph has no nodes") }
        var builder = GraphBuilder()
        builder.warnings = warnings

        let linkedIDs = try linkedIDs()
        let realNodes = nodesWithoutFrames(linkedIDs: linkedIDs, warnings: &builder.warnings)
        let indexByID = try Self.indexByID(of: realNodes)
        try addNodes(realNodes, indexByID: indexByID, to: &builder)

        // A link may add a node that the file does not list. But if the file lists nodes, at least
        // one link must name one of them.
        let someLinkNamesNode = linkedIDs.contains { indexByID[$0] != nil }
        if !realNodes.isEmpty, !someLinkNamesNode, let link = links.first {
            throw GraphFileError(
                "no edge names the 'id' of a node: \((link.source ?? "").quotedExcerpt) is none",
                line: link.line)
        }
        try addLinks(indexByID: indexByID, to: &builder)
        return builder
    }

    /// Throws if a link lacks an end.
    private func linkedIDs() throws(GraphFileError) -> Set<IDBytes> {
        var ids: Set<IDBytes> = []
        for link in links {
            guard let source = link.source, let target = link.target else {
                throw GraphFileError("an edge needs a 'source' and a 'target'", line: link.line)
            }
            ids.insert(IDBytes(source.utf8))
            ids.insert(IDBytes(target.utf8))
        }
        return ids
    }

    // MARK: Nodes

    /// Returns the nodes without the *frames*, and warns if there are any. A frame is a group that
    /// no link names, so it is only a box in the drawing.
    private func nodesWithoutFrames(
        linkedIDs: Set<IDBytes>, warnings: inout [GraphFileError]
    ) -> [Node] {
        func isFrame(_ node: Node) -> Bool {
            node.isGroup && !linkedIDs.contains(IDBytes((node.id ?? "").utf8))
        }

        guard let firstFrame = nodes.first(where: isFrame) else { return nodes }
        warnings.append(.unlinkedGroups(nodes.count(where: isFrame), line: firstFrame.line))
        return nodes.filter { !isFrame($0) }
    }

    /// Throws if an id is missing or repeated.
    private static func indexByID(of nodes: [Node]) throws(GraphFileError) -> [IDBytes: Int] {
        var indexByID: [IDBytes: Int] = [:]
        for (index, node) in nodes.enumerated() {
            guard let id = node.id else {
                throw GraphFileError("a node needs an 'id'", line: node.line)
            }
            let earlierIndex = indexByID.updateValue(index, forKey: IDBytes(id.utf8))
            guard earlierIndex == nil else {
                throw GraphFileError(
                    "two nodes have the id \(id.quotedExcerpt): rename one", line: node.line)
            }
        }
        return indexByID
    }

    /// Adds `nodes` with their labels and positions, at the indices that they have in the array.
    private func addNodes(
        _ nodes: [Node], indexByID: [IDBytes: Int], to builder: inout GraphBuilder
    ) throws(GraphFileError) {
        let labels = Self.labels(of: nodes)
        let areLabelsNames = Self.shouldNameNodes(by: labels, indexByID: indexByID)

        for (index, node) in nodes.enumerated() {
            builder.line = node.line
            let name = (areLabelsNames ? labels[index] : node.id) ?? ""
            let isNew = try builder.findOrAddNode(name) == index
            guard isNew else {
                throw GraphFileError(
                    "two nodes are called \(name.quotedExcerpt): rename one", line: node.line)
            }
            if let label = labels[index] { builder.setLabel(label, of: index) }

            var attributes = node.attributes
            if isGeographic, let x = attributes.x, let y = attributes.y {
                attributes.longitude = x
                attributes.latitude = y
            }
            attributes.applyPosition(index, in: &builder)
        }
    }

    /// Returns the attribute `label` of each node, or else its attribute `name`. If every `label`
    /// only repeats its node's id, all nodes use the attribute `name`.
    private static func labels(of nodes: [Node]) -> [String?] {
        let labelsRepeatIDs = nodes.allSatisfy { node in
            node.attributes.label == nil || node.attributes.label == node.id
        }
        if labelsRepeatIDs { return nodes.map(\.attributes.name) }
        return nodes.map { $0.attributes.label ?? $0.attributes.name }
    }

    /// Returns true if each node has a unique label, and some label is the id of another node.
    /// Named by its id, the second node here would be called 1, which is the first node's label:
    ///
    ///     node [ id 0 label "1" ] node [ id 1 label "2" ]
    private static func shouldNameNodes(by labels: [String?], indexByID: [IDBytes: Int]) -> Bool {
        let names = labels.compactMap(\.self).filter {
            $0.utf8.count <= GraphBuilder.maximumNameLength
        }
        let hasEachNodeUniqueName = Set(names).count == labels.count
        guard hasEachNodeUniqueName else { return false }

        return names.enumerated().contains { index, name in
            guard let nodeWithThatID = indexByID[IDBytes(name.utf8)] else { return false }
            return nodeWithThatID != index
        }
    }

    // MARK: Links

    private func addLinks(
        indexByID: [IDBytes: Int], to builder: inout GraphBuilder
    ) throws(GraphFileError) {
        // Each link gets a copy of the defaults, so a small file could need very much memory.
        guard links.count * defaultLink.attributes.count <= 2 * GraphBuilder.maximumLinkCount else {
            throw GraphFileError("there are too many default attributes for so many edges")
        }

        var unlisted = UnlistedNodes()
        var linksReadAsDrawn: [Link] = []
        for link in links {
            builder.line = link.line
            // `linkedIDs()` has checked that both ends are present.
            var source = try Self.findOrAddNode(
                id: link.source ?? "", indexByID: indexByID, in: &builder, unlisted: &unlisted)
            var target = try Self.findOrAddNode(
                id: link.target ?? "", indexByID: indexByID, in: &builder, unlisted: &unlisted)

            // If the drawing of a directed link disagrees with its direction, the drawing wins.
            // An arrowhead only at the source reverses the link; none or two make it two-way.
            var isOneWay = link.isDirected ?? isDirected
            if isOneWay, let arrowheads = link.arrowheads, !arrowheads.isOnlyAtTarget {
                linksReadAsDrawn.append(link)
                isOneWay = arrowheads.isAtSource != arrowheads.isAtTarget
                if isOneWay { swap(&source, &target) }
            }

            if isOneWay { builder.isDeclaredDirected = true }
            try builder.addLink(source, target, isDirected: isOneWay)
            setAttributes(of: link, in: &builder)
        }

        if let line = unlisted.firstLine {
            builder.warnings.append(.unlistedNodes(unlisted.ids, line: line))
        }
        if let first = linksReadAsDrawn.first {
            builder.warnings.append(
                Self.readAsDrawnWarning(linkCount: linksReadAsDrawn.count, line: first.line))
        }
    }

    /// Returns the node with the `id` that a link names, adding it if the file does not list it.
    /// Throws if `id` is instead the name of a listed node, as when nodes are named by labels.
    private static func findOrAddNode(
        id: String, indexByID: [IDBytes: Int], in builder: inout GraphBuilder,
        unlisted: inout UnlistedNodes
    ) throws(GraphFileError) -> Int {
        if let listed = indexByID[IDBytes(id.utf8)] { return listed }

        let countBefore = builder.nodeNames.count
        let node = try builder.findOrAddNode(id)
        // The listed nodes were added first, so they have the lowest indices.
        let isListedUnderOtherID = node < indexByID.count
        if isListedUnderOtherID {
            throw GraphFileError(
                "an edge names \(id.quotedExcerpt), which is a node's label: give its 'id'",
                line: builder.line)
        }

        // In a file that lists no nodes, it is normal that the links introduce them.
        let isNew = node == countBefore
        if isNew && !indexByID.isEmpty {
            unlisted.ids.append(id)
            unlisted.firstLine = unlisted.firstLine ?? builder.line
        }
        return node
    }

    /// Gives the link that was added last the defaults that `link` does not override, and then the
    /// attributes of `link`.
    private func setAttributes(of link: Link, in builder: inout GraphBuilder) {
        if !defaultLink.attributes.isEmpty {
            let ownNames = Set(link.attributes.map(\.name))
            for attribute in defaultLink.attributes where !ownNames.contains(attribute.name) {
                builder.setLinkAttribute(attribute.name, to: attribute.text)
            }
        }
        for attribute in link.attributes {
            builder.setLinkAttribute(attribute.name, to: attribute.text)
        }
    }

    /// Returns a warning such as `2 directed edges are read as drawn: …`.
    private static func readAsDrawnWarning(linkCount: Int, line: Int) -> GraphFileError {
        let edges = linkCount.groupedWithNoun("directed edge is", plural: "directed edges are")
        return GraphFileError(
            "\(edges) read as drawn: both ways with no arrowhead or two, and otherwise "
                + "towards the arrowhead", line: line)
    }
}

extension String {
    /// The value of `true`, `false`, `1` or `0`, in any letter case; nil for any other text. Spaces
    /// around the word are ignored, but a text of 20 bytes or more is not examined.
    var booleanValue: Bool? {
        let lengthLimit = 20
        guard utf8.count < lengthLimit else { return nil }

        switch trimmed.lowercased() {
        case "true", "1": return true
        case "false", "0": return false
        default: return nil
        }
    }

    /// True if the text names a coordinate reference system (CRS) of longitudes and latitudes, such
    /// as `epsg:4326`, which the street-map library osmnx writes. A text of 200 bytes or more is
    /// not examined.
    var isGeographicCRS: Bool {
        let lengthLimit = 200
        guard utf8.count < lengthLimit else { return false }
        return lowercased().contains("epsg:4326") || contains("+proj=longlat")
    }
}
