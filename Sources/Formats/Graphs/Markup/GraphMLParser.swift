import Text

/// A parser for GraphML, with the labels, shapes and arrows of the editor yEd:
///
///     <graphml>
///       <key id="d0" for="edge" attr.name="delay"/>
///       <graph edgedefault="undirected">
///         <node id="a"/> <node id="b"/>
///         <edge source="a" target="b"><data key="d0">1.5</data></edge>
///       </graph>
///     </graphml>
///
/// A *key* declares an attribute for a *domain*, such as `node`, `edge` or `all`, and a `data`
/// element gives its value. The nodes and edges of nested graphs become part of the outermost
/// graph.
struct GraphMLParser {
    private typealias Tag = XMLScanner.Tag

    private var scanner: XMLScanner
    private var graph = MarkupGraph()
    /// The name of the attribute that each key declares, by `lookupKey(domain:id:)`.
    private var attributeNames: [[UInt8]: String] = [:]
    /// The attributes that a node has unless it gives its own.
    private var nodeDefaults = NodeAttributes()

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = GraphMLParser(scanner: XMLScanner(bytes))
        try parser.readDocument()
        return try parser.graph.makeBuilder()
    }

    private init(scanner: XMLScanner) { self.scanner = scanner }

    /// Reads `<graphml>…</graphml>`. Any graph after the first is skipped with a warning.
    private mutating func readDocument() throws(GraphFileError) {
        guard let root = try scanner.nextChild() else {
            throw GraphFileError("there is no <graphml> element")
        }
        guard root.name == "graphml" else { throw Self.wrongRootError(root) }

        var graphCount = 0
        while let tag = try scanner.nextChild() {
            switch tag.name {
            case "key": try readKey(tag)
            case "graph":
                graphCount += 1
                if graphCount == 1 {
                    try readGraph(tag, isDirected: false)
                } else {
                    if graphCount == 2 { graph.warnings.append(.secondGraph(line: tag.line)) }
                    try scanner.skipContent()
                }
            case "node", "edge":
                throw GraphFileError("this <\(tag.name)> is outside of <graph>", line: tag.line)
            default: try scanner.skipContent()
            }
        }
        guard graphCount > 0 else {
            throw GraphFileError("there is no <graph> in <graphml>", line: root.line)
        }

        // Only another <graphml> may follow. It is ignored, with the same single warning as a
        // further <graph>.
        guard let next = try scanner.nextChild() else { return }
        guard next.name == "graphml" else {
            throw GraphFileError("this <\(next.name)> is outside of <graphml>", line: next.line)
        }
        if graphCount == 1 { graph.warnings.append(.secondGraph(line: next.line)) }
    }

    /// Returns an error such as `it is a web page, which is not read; download the raw file …`.
    private static func wrongRootError(_ root: Tag) -> GraphFileError {
        switch root.name.lowercased() {
        case "gexf": GraphFormat.unsupportedFormatError("GEXF", networkxReader: "read_gexf")
        case "html":
            GraphFormat.unsupportedFormatError(
                "a web page", advice: "download the raw file that the page shows")
        default:
            GraphFormat.unsupportedFormatError(
                "XML with the root <\(root.name)> instead of <graphml>",
                advice: "export the graph as GraphML")
        }
    }

    // MARK: Keys

    /// Reads `<key id="d0" for="edge" attr.name="delay"><default>2</default></key>`.
    private mutating func readKey(_ tag: Tag) throws(GraphFileError) {
        guard let id = tag["id"] else {
            throw GraphFileError("a key needs an 'id'", line: tag.line)
        }
        let name = tag["attr.name"] ?? id
        let domain = tag["for"] ?? "all"
        attributeNames[Self.lookupKey(domain: domain, id: id)] = name

        while let child = try scanner.nextChild() {
            let text = try scanner.readContent().trimmed
            guard child.name == "default", !text.isEmpty else { continue }
            if domain == "node" || domain == "all" { nodeDefaults.set(name, to: text) }
            if domain == "edge" || domain == "all" {
                graph.defaultLink.setAttribute(name, to: text)
            }
        }
    }

    /// Returns the name of the attribute in `<data key="d0">`. Gephi declares only some of its
    /// keys, so the id of an undeclared key serves as the name.
    private func attributeName(of data: Tag, in domain: String) -> String {
        let id = data["key"] ?? ""
        return attributeNames[Self.lookupKey(domain: domain, id: id)]
            ?? attributeNames[Self.lookupKey(domain: "all", id: id)]
            ?? id
    }

    /// Returns the index into `attributeNames`, such as `edge d0`. It includes the domain, because
    /// two domains may use the same id. It is in UTF-8, so that ids are compared byte by byte.
    private static func lookupKey(domain: String, id: String) -> [UInt8] {
        Array("\(domain) \(id)".utf8)
    }

    // MARK: Graphs

    /// Reads `<graph edgedefault="directed">…</graph>`. Without `edgedefault`, its edges have the
    /// `inherited` direction, which is that of the enclosing graph.
    private mutating func readGraph(_ tag: Tag, isDirected inherited: Bool) throws(GraphFileError) {
        let isDirected = try Self.declaredDirection(of: tag) ?? inherited
        while let child = try scanner.nextChild() {
            switch child.name {
            case "node": try readNode(child, isDirected: isDirected)
            case "edge": try readEdge(child, isDirected: isDirected)
            case "graph": try readGraph(child, isDirected: isDirected)
            case "key": try readKey(child)
            case "data", "desc":
                let text = try scanner.readContent()
                let name = attributeName(of: child, in: "graph")
                if name.utf8.elementsEqual("crs".utf8) { graph.isGeographic = text.isGeographicCRS }
            default: throw Self.unsupportedElementError(child)
            }
        }
    }

    /// Returns true for `edgedefault="directed"`; nil if the graph has no such attribute.
    private static func declaredDirection(of graph: Tag) throws(GraphFileError) -> Bool? {
        guard let text = graph["edgedefault"] else { return nil }
        let maximumLength = 20
        switch text.prefix(maximumLength).trimmed.lowercased() {
        case "directed": return true
        case "undirected": return false
        default:
            throw GraphFileError("'edgedefault' must be directed or undirected", line: graph.line)
        }
    }

    /// Returns the error for an element that is not supported where it stands. Skipping the element
    /// could lose nodes or links unnoticed.
    private static func unsupportedElementError(_ tag: Tag) -> GraphFileError {
        let problem =
            switch tag.name {
            case "hyperedge": "a link has two ends: replace the <hyperedge> with <edge> elements"
            case "locator": "a <locator> is not followed: put the graph into this file"
            default: "this <\(tag.name)> is misplaced: a <graph> consists of <node> and <edge>"
            }
        return GraphFileError(problem, line: tag.line)
    }

    /// Reads `<node id="a"><data key="label">Bern</data></node>`. `isDirected` is the default for a
    /// graph inside the node.
    private mutating func readNode(_ tag: Tag, isDirected: Bool) throws(GraphFileError) {
        // The node takes its place now, so that it precedes the nodes of a graph inside it.
        let index = graph.nodes.count
        var node = MarkupGraph.Node(id: tag["id"], attributes: nodeDefaults, line: tag.line)
        graph.nodes.append(node)

        // The start tag may itself have a label or a position: <node id="a" x="1" y="2">.
        for attribute in tag.attributes { node.attributes.set(attribute.name, to: attribute.text) }

        // yEd describes the node's shape and label in elements inside <data>.
        var drawing = NodeAttributes()
        while let child = try scanner.nextChild() {
            switch child.name {
            case "data":
                let text = try scanner.readContent { descendant, descendantText in
                    Self.readNodeDrawing(descendant, text: descendantText, into: &drawing)
                }
                node.attributes.set(attributeName(of: child, in: "node"), to: text)
            case "graph":
                try readGraph(child, isDirected: isDirected)
                let hasInnerNodes = graph.nodes.count > index + 1
                node.isGroup = hasInnerNodes
            case "node", "edge", "locator": throw Self.unsupportedElementError(child)
            default: try scanner.skipContent()
            }
        }

        node.attributes.center = drawing.center
        if let label = drawing.label { node.attributes.set("label", to: label) }
        graph.nodes[index] = node
    }

    /// Reads `<edge source="a" target="b"><data key="delay">1.5</data></edge>`.
    private mutating func readEdge(_ tag: Tag, isDirected: Bool) throws(GraphFileError) {
        var link = try Self.link(in: tag, isDirected: isDirected)
        while let child = try scanner.nextChild() {
            switch child.name {
            case "data":
                let content = try scanner.readContent { descendant, descendantText in
                    Self.readEdgeDrawing(descendant, text: descendantText, into: &link)
                }
                let text = content.trimmed
                if !text.isEmpty {
                    link.setAttribute(attributeName(of: child, in: "edge"), to: text)
                }
            case "graph": try readGraph(child, isDirected: isDirected)
            case "node", "edge": throw Self.unsupportedElementError(child)
            default: try scanner.skipContent()
            }
        }
        graph.links.append(link)
    }

    /// Returns the link in a start tag such as `<edge source="a" target="b" directed="true">`.
    private static func link(
        in tag: Tag, isDirected: Bool
    ) throws(GraphFileError) -> MarkupGraph.Link {
        var link = MarkupGraph.Link(line: tag.line)
        link.isDirected = isDirected
        for attribute in tag.attributes {
            switch attribute.name {
            case "source": link.source = attribute.text
            case "target": link.target = attribute.text
            case "directed":
                guard let ownDirection = attribute.text.booleanValue else {
                    throw GraphFileError("'directed' must be true or false", line: tag.line)
                }
                link.isDirected = ownDirection
            // These identify the edge and its points of attachment, so they are not attributes.
            case "id", "sourceport", "targetport": break
            default: link.setAttribute(attribute.name, to: attribute.text)
            }
        }
        return link
    }

    // MARK: yEd

    /// Takes the first label and the first rectangle from the elements that draw a node, such as
    /// `<y:NodeLabel>Bern</y:NodeLabel>` and `<y:Geometry x="0" y="20" width="30" height="20"/>`.
    private static func readNodeDrawing(
        _ tag: Tag, text: String, into drawing: inout NodeAttributes
    ) {
        switch tag.name {
        case "NodeLabel", "Label", "Label.Text":
            if drawing.label == nil { drawing.set("label", to: tag["Text"] ?? text) }
        case "Geometry", "RectD":
            let isFirstRectangle = drawing.center.x == nil
            guard isFirstRectangle else { return }
            guard let left = number("x", in: tag), let top = number("y", in: tag) else { return }
            let width = number("width", in: tag) ?? 0
            let height = number("height", in: tag) ?? 0
            // The y of the drawing grows downwards, and that of `center` upwards.
            drawing.center = (x: left + width / 2, y: -top - height / 2)
        default: break
        }
    }

    /// Returns the number in an attribute such as `x="1.5"` or `X="1,5"`. `name` is in lower case.
    private static func number(_ name: String, in tag: Tag) -> Double? {
        let attribute = tag.attributes.first { $0.name.lowercased() == name }
        guard let attribute else { return nil }
        return CellNumber.value(attribute.text[...])
    }

    /// Takes the label and the arrowheads from the elements that draw an edge, such as
    /// `<y:EdgeLabel>5</y:EdgeLabel>` and `<y:Arrows source="none" target="standard"/>`.
    private static func readEdgeDrawing(
        _ tag: Tag, text: String, into link: inout MarkupGraph.Link
    ) {
        switch tag.name {
        case "EdgeLabel":
            let label = text.trimmed
            if !label.isEmpty { link.setAttribute("label", to: label) }
        case "Arrows":
            let sourceShape = tag["source"] ?? "none"
            let targetShape = tag["target"] ?? "none"
            link.arrowheads = MarkupGraph.Arrowheads(
                isAtSource: sourceShape != "none", isAtTarget: targetShape != "none")
        default: break
        }
    }
}
