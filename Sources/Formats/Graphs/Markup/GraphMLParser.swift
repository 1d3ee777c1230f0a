import Text

/// A parser for GraphML, with the labels, shapes and arrows of yEd. The nodes and edges of nested
/// graphs become part of the outermost graph.
struct GraphMLParser {
    private typealias Tag = XMLScanner.Tag

    private var scanner: XMLScanner
    private var graph = MarkupGraph()
    /// The names of attributes, by the kind of element and the id of their key.
    private var names: [[UInt8]: String] = [:]
    private var nodeDefaults = NodeAttributes()

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = GraphMLParser(scanner: XMLScanner(bytes))
        try parser.readDocument()
        return try parser.graph.makeBuilder()
    }

    private init(scanner: XMLScanner) { self.scanner = scanner }

    private mutating func readDocument() throws(GraphFileError) {
        let root = try scanner.nextChild()
        guard let root, root.name == "graphml" else { throw Self.refusal(root: root?.name) }
        var graphCount = 0
        while let tag = try scanner.nextChild() {
            if tag.name == "graph" { graphCount += 1 }
            switch tag.name {
            case "key": try readKey(tag)
            case "graph" where graphCount == 1: try readGraph(tag, isDirected: false)
            case "graph":
                if graphCount == 2 { graph.warnings.append(.secondGraph(line: tag.line)) }
                try scanner.readContent()
            case "node", "edge":
                throw GraphFileError("this <\(tag.name)> is outside of <graph>", line: tag.line)
            default: try scanner.readContent()
            }
        }
        guard graphCount > 0 else {
            throw GraphFileError("there is no <graph> in <graphml>", line: root.line)
        }
        guard let tag = try scanner.nextChild() else { return }
        guard tag.name == "graphml" else {
            throw GraphFileError("this <\(tag.name)> is outside of <graphml>", line: tag.line)
        }
        if graphCount == 1 { graph.warnings.append(.secondGraph(line: tag.line)) }
    }

    /// Returns the refusal of a document whose root element is not that of GraphML.
    private static func refusal(root: String?) -> GraphFileError {
        switch root?.lowercased() {
        case nil: GraphFileError("there is no <graphml> element")
        case "gexf": GraphFormat.unsupportedFormatError("GEXF", networkxReader: "read_gexf")
        case "html":
            GraphFormat.unsupportedFormatError(
                "a web page", advice: "download the raw file that the page shows")
        default:
            GraphFormat.unsupportedFormatError(
                "XML with the root <\(root ?? "")> instead of <graphml>",
                advice: "export the graph as GraphML")
        }
    }

    // MARK: Keys

    private mutating func readKey(_ tag: Tag) throws(GraphFileError) {
        guard let id = tag["id"] else {
            throw GraphFileError("a key needs an 'id'", line: tag.line)
        }
        let (name, domain) = (tag["attr.name"] ?? id, tag["for"] ?? "all")
        names[Array("\(domain) \(id)".utf8)] = name
        while let child = try scanner.nextChild() {
            let text = try scanner.readContent().trimmed
            guard child.name == "default", !text.isEmpty else { continue }
            if domain == "node" || domain == "all" { nodeDefaults.set(name, to: text) }
            if domain == "edge" || domain == "all" {
                graph.defaultLink.setAttribute(name, to: text)
            }
        }
    }

    /// Returns the name of the attribute in a `data` element. Gephi declares only some of its keys.
    private func attributeName(of data: Tag, in domain: String) -> String {
        let id = data["key"] ?? ""
        return names[Array("\(domain) \(id)".utf8)] ?? names[Array("all \(id)".utf8)] ?? id
    }

    // MARK: Graphs

    /// Reads a graph, whose edges have the direction `isDirected` unless it has another default.
    private mutating func readGraph(_ tag: Tag, isDirected: Bool) throws(GraphFileError) {
        let direction = tag["edgedefault"]?.prefix(20).trimmed.lowercased()
        guard [nil, "directed", "undirected"].contains(direction) else {
            throw GraphFileError("'edgedefault' must be directed or undirected", line: tag.line)
        }
        let isDirected = direction.map { $0 == "directed" } ?? isDirected
        while let child = try scanner.nextChild() {
            switch child.name {
            case "node": try readNode(child, isDirected: isDirected)
            case "edge": try readEdge(child, isDirected: isDirected)
            case "graph": try readGraph(child, isDirected: isDirected)
            case "key": try readKey(child)
            case "data", "desc":
                let text = try scanner.readContent()
                if attributeName(of: child, in: "graph").utf8.elementsEqual("crs".utf8) {
                    graph.isGeographic = text.isGeographicCRS
                }
            default: throw Self.unsupported(child)
            }
        }
    }

    /// Returns the error for an element that would hide nodes or links if it were skipped.
    private static func unsupported(_ tag: Tag) -> GraphFileError {
        let problem =
            switch tag.name {
            case "hyperedge": "a link has two ends: replace the <hyperedge> with <edge> elements"
            case "locator": "a <locator> is not followed: put the graph into this file"
            default: "this <\(tag.name)> is misplaced: a <graph> consists of <node> and <edge>"
            }
        return GraphFileError(problem, line: tag.line)
    }

    private mutating func readNode(_ tag: Tag, isDirected: Bool) throws(GraphFileError) {
        let index = graph.nodes.count
        var node = MarkupGraph.Node(id: tag["id"], attributes: nodeDefaults, line: tag.line)
        graph.nodes.append(node)
        for (name, text) in tag.attributes { node.attributes.set(name, to: text) }
        var shape = NodeAttributes()
        while let child = try scanner.nextChild() {
            switch child.name {
            case "data":
                let text = try scanner.readContent { Self.readShape($0, text: $1, into: &shape) }
                node.attributes.set(attributeName(of: child, in: "node"), to: text)
            case "graph":
                try readGraph(child, isDirected: isDirected)
                node.isGroup = graph.nodes.count > index + 1
            case "node", "edge", "locator": throw Self.unsupported(child)
            default: try scanner.readContent()
            }
        }
        node.attributes.center = shape.center
        if let label = shape.label { node.attributes.set("label", to: label) }
        graph.nodes[index] = node
    }

    private mutating func readEdge(_ tag: Tag, isDirected: Bool) throws(GraphFileError) {
        var link = MarkupGraph.Link(line: tag.line)
        link.isDirected = isDirected
        for (name, text) in tag.attributes {
            switch name {
            case "source": link.source = text
            case "target": link.target = text
            case "directed":
                guard let flag = text.booleanValue else {
                    throw GraphFileError("'directed' must be true or false", line: tag.line)
                }
                link.isDirected = flag
            case "id", "sourceport", "targetport": break
            default: link.setAttribute(name, to: text)
            }
        }
        while let child = try scanner.nextChild() {
            switch child.name {
            case "data":
                let text = try scanner.readContent { Self.readLine($0, text: $1, into: &link) }
                    .trimmed
                if !text.isEmpty {
                    link.setAttribute(attributeName(of: child, in: "edge"), to: text)
                }
            case "graph": try readGraph(child, isDirected: isDirected)
            case "node", "edge": throw Self.unsupported(child)
            default: try scanner.readContent()
            }
        }
        graph.links.append(link)
    }

    // MARK: yEd

    /// Takes the first label and the first rectangle from the elements that draw a node.
    private static func readShape(_ tag: Tag, text: String, into shape: inout NodeAttributes) {
        switch tag.name {
        case "NodeLabel", "Label", "Label.Text":
            if shape.label == nil { shape.set("label", to: tag["Text"] ?? text) }
        case "Geometry", "RectD":
            guard shape.center.x == nil else { return }
            let number = { (name: String) in
                tag.attributes.first { $0.name.lowercased() == name }
                    .flatMap { CellNumber.value($0.text[...]) }
            }
            guard let left = number("x"), let top = number("y") else { return }
            shape.center = (left + (number("width") ?? 0) / 2, -top - (number("height") ?? 0) / 2)
        default: break
        }
    }

    /// Takes the label and the arrowheads from the elements that draw an edge.
    private static func readLine(_ tag: Tag, text: String, into link: inout MarkupGraph.Link) {
        if tag.name == "EdgeLabel", !text.trimmed.isEmpty {
            link.setAttribute("label", to: text.trimmed)
        }
        if tag.name == "Arrows" {
            link.arrowheads = (tag["source"] ?? "none" != "none", tag["target"] ?? "none" != "none")
        }
    }
}
