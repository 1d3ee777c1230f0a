import JSON

/// A parser for graphs in JSON: Maelstrom's topology, alone or in its message, and the node-link
/// format of networkx and d3.
struct GraphJSONParser {
    /// A value with the way to it, from which an error finds its line.
    private struct Element {
        let value: JSONValue
        /// The position in each enclosing array or object, from the outside in.
        var path: [Int] = []

        /// The elements of an array, or the values of an object.
        var children: [Element] {
            let values: [JSONValue] =
                switch value {
                case .array(let elements): elements
                case .object(let object): object.members.map(\.value)
                default: []
                }
            return values.indices.map { Element(value: values[$0], path: path + [$0]) }
        }

        /// The keys of an object; nil for any other value.
        var keys: [String]? {
            if case .object(let object) = value { object.members.map(\.key) } else { nil }
        }

        var isArray: Bool { if case .array = value { true } else { false } }

        /// The value of the first of `keys` that is not null, in any letter case.
        subscript(keys: String...) -> Element? {
            guard case .object(let object) = value else { return nil }
            for key in keys {
                let index = object.members.lastIndex {
                    $0.key.utf8.count == key.utf8.count && $0.key.lowercased() == key
                }
                guard let index else { continue }
                if case .null = object.members[index].value { continue }
                return Element(value: object.members[index].value, path: path + [index])
            }
            return nil
        }

        /// The value as the name of a node. networkx writes a tuple as an array.
        var name: String? {
            guard isArray else { return scalarText }
            let parts = children.compactMap(\.scalarText)
            return parts.count == children.count ? "(\(parts.joined(separator: ", ")))" : nil
        }

        var scalarText: String? {
            switch value {
            case .string(let text): text
            case .number(let number):
                number.text.hasSuffix(".0") ? String(number.text.dropLast(2)) : number.text
            default: nil
            }
        }

        var number: Double? { scalarText.flatMap { Double($0) } }
    }

    private let bytes: [UInt8]
    /// The offset of the document.
    private var start: Int
    private var builder = GraphBuilder()

    static func parse(_ bytes: [UInt8], from start: Int) throws(GraphFileError) -> GraphBuilder {
        var parser = GraphJSONParser(bytes: bytes, start: start)
        try parser.read(try parser.readDocument())
        return parser.builder
    }

    private init(bytes: [UInt8], start: Int) { (self.bytes, self.start) = (bytes, start) }

    /// Returns the only value of the file, or the first topology message among several values.
    private mutating func readDocument() throws(GraphFileError) -> Element {
        var second: Int?
        while true {
            let value: JSONValue
            let rest: ArraySlice<UInt8>
            do {
                (value, rest) = try JSONValue.first(in: bytes[start...])
            } catch {
                throw GraphFileError(
                    "it is not valid JSON: expected \(error.expected), found \(error.found)",
                    line: bytes.line(at: start + error.offset))
            }
            let document = Element(value: value)
            if rest.isEmpty && second == nil || document["body"]?["topology"] != nil {
                return document
            }
            second = second ?? rest.startIndex
            guard !rest.isEmpty else {
                throw GraphFileError(
                    "a second JSON value begins here, and none is a topology message: keep one "
                        + "graph", line: bytes.line(at: second ?? 0))
            }
            start = rest.startIndex
        }
    }

    /// Returns an error in the line where `element` begins.
    private func failure(_ problem: String, at element: Element) -> GraphFileError {
        var offset = start
        for ordinal in element.path {
            while offset < bytes.count, !"[{".utf8.contains(bytes[offset]) { skipByte(&offset) }
            offset += 1
            var (depth, commas) = (0, 0)
            while offset < bytes.count, commas < ordinal {
                switch bytes[offset].ascii {
                case "[", "{": depth += 1
                case "]", "}": depth -= 1
                case ",": if depth == 0 { commas += 1 }
                default: break
                }
                skipByte(&offset)
            }
        }
        while offset < bytes.count, bytes[offset] <= 0x20 { offset += 1 }
        return GraphFileError(problem, line: bytes.line(at: offset))
    }

    /// Skips one byte, or a whole string.
    private func skipByte(_ offset: inout Int) {
        if bytes[offset].ascii == "\"" {
            offset += 1
            while offset < bytes.count, bytes[offset].ascii != "\"" {
                offset += bytes[offset].ascii == "\\" ? 2 : 1
            }
        }
        offset += 1
    }

    private mutating func node(_ name: String?, at element: Element) throws(GraphFileError) -> Int {
        guard let name else {
            throw failure(
                "expected the name of a node, found \(element.value.summary)", at: element)
        }
        do {
            return try builder.node(name)
        } catch {
            throw failure(error.problem, at: element)
        }
    }

    // MARK: Forms

    private mutating func read(_ document: Element) throws(GraphFileError) {
        var graph = document
        while graph["links", "edges"] == nil,
            let inner = graph["body", "topology", "elements", "graph"],
            inner.keys?.isEmpty == false,
            graph["nodes"] == nil
        {
            graph = inner
        }
        let (nodes, links) = (graph["nodes", "vertices"], graph["links", "edges"])
        let isDirected =
            graph["directed"]?.value == true || graph["options"]?["type"]?.scalarText == "directed"
        builder.isDeclaredDirected = isDirected
        if let links {
            guard links.isArray || links.keys != nil else {
                throw failure("the links must be an array, not \(links.value.summary)", at: links)
            }
            // Only networkx has this key, and its y grows upwards.
            if let nodes { try readNodes(nodes, isYUpwards: graph["multigraph"] != nil) }
            try readLinks(links.children, isDirected: isDirected)
        } else if let nodes, nodes.children.first?.keys != nil {
            throw failure(
                "there are 'nodes', but no 'links' or 'edges': add them, as in "
                    + #""links": [{"source": "a", "target": "b"}]"#, at: nodes)
        } else if let keys = graph.keys {
            try readLists(graph.children, of: keys)
        } else if Self.areNeighborLists(graph.children) {
            try readLists(graph.children, of: graph.children.indices.map(String.init))
        } else {
            try readLinks(graph.children, isDirected: false)
        }
    }

    /// Returns true if `rows` are the neighbours of nodes 0, 1 … in an undirected graph, rather
    /// than pairs.
    private static func areNeighborLists(_ rows: [Element]) -> Bool {
        var arcs: Set<Int> = []
        for (node, row) in rows.enumerated() {
            guard row.isArray else { return false }
            for child in row.children {
                guard let other = child.value.integer, other != node, rows.indices.contains(other)
                else { return false }
                arcs.insert(node * rows.count + other)
            }
        }
        return arcs.allSatisfy { arcs.contains($0 % rows.count * rows.count + $0 / rows.count) }
    }

    /// Reads the nodes that each of `names` sends to.
    private mutating func readLists(_ lists: [Element], of names: [String]) throws(GraphFileError) {
        for (name, list) in zip(names, lists) {
            let count = builder.names.count
            guard try node(name, at: list) == count else {
                throw failure("\(name.excerpt) has a second list: merge the two", at: list)
            }
            // Go writes an empty list as null, and networkx has a dictionary of dictionaries.
            let isNested =
                list.keys != nil
                && list.children.allSatisfy { $0.keys != nil || $0.value.integer != nil }
            guard list.isArray || isNested || list.value == .null else {
                throw failure(
                    "\(name.excerpt) is \(list.value.summary), not a list of neighbours: write "
                        + #"{"n0": ["n1"], "n1": ["n0"]}, or an object with "nodes" and "links""#,
                    at: list)
            }
        }
        for (source, list) in lists.enumerated() {
            let (children, keys) = (list.children, list.keys)
            for index in children.indices {
                let target = try node(keys?[index] ?? children[index].name, at: children[index])
                try builder.link(source, target, isDirected: true)
            }
        }
    }

    private mutating func readNodes(_ list: Element, isYUpwards: Bool) throws(GraphFileError) {
        let (entries, keys) = (list.children, list.keys)
        // Without an id, d3 refers to nodes by index, and their names may repeat.
        let titles = entries.compactMap {
            $0["name", "label"]?.name?.prefix(GraphBuilder.maximumNameLength)
        }
        let areTitlesUnique = Set(titles).count == entries.count && !titles.contains("")
        for (index, entry) in entries.enumerated() {
            let fields = entry["data", "attributes"].flatMap { $0.keys == nil ? nil : $0 } ?? entry
            let title = entry["label", "name"]?.name ?? fields["label", "name"]?.name
            let id = keys?[index] ?? (entry["id", "key"] ?? fields["id"])?.name
            let fallback = areTitlesUnique ? entry["name", "label"]?.name : "\(index)"
            let name = id ?? (entry.keys == nil ? entry.name : fallback)
            guard try node(name, at: entry) == index else {
                throw failure("two nodes are called \((name ?? "").excerpt): rename one", at: entry)
            }
            if let title { builder.setLabel(title, of: index) }
            let place = entry["pos", "position"] ?? (entry["x"] == nil ? fields : entry)
            if place.isArray, case let pair = place.children, pair.count > 1 {
                builder.setPosition(x: pair[0].number, y: pair[1].number, of: index)
            } else if let latitude = place["latitude", "lat"]?.number {
                let longitude = place["longitude", "lon", "lng", "long"]?.number
                builder.setPosition(x: longitude, y: latitude, of: index)
            } else if let y = place["y"]?.number {
                builder.setPosition(x: place["x"]?.number, y: isYUpwards ? y : -y, of: index)
            }
        }
    }

    private mutating func readLinks(_ links: [Element], isDirected: Bool) throws(GraphFileError) {
        var ends: [Element] = []
        for link in links {
            let fields = link["source", "from"] == nil ? link["data"] ?? link : link
            let pair =
                link.isArray
                ? link.children
                : [fields["source", "from", "src"], fields["target", "to", "dst", "dest"]]
                    .compactMap { $0 }
            guard pair.count == 2 || pair.count == 3 else {
                throw failure(
                    #"a link needs two nodes, as in {"source": "a", "target": "b"}"#, at: link)
            }
            // After a simulation, d3 has replaced the ids with the nodes themselves.
            ends += pair.prefix(2).map { $0["id", "index", "name"] ?? $0 }
        }
        let nodes = try resolve(ends)
        for index in stride(from: 0, to: nodes.count, by: 2) {
            try builder.link(nodes[index], nodes[index + 1], isDirected: isDirected)
        }
    }

    /// Returns the nodes at the ends of the links, which are all names or all indices.
    private mutating func resolve(_ ends: [Element]) throws(GraphFileError) -> [Int] {
        let count = builder.names.count
        var nodes: [Int] = []
        for end in ends {
            if count == 0 || end.name == nil {
                nodes.append(try node(end.name, at: end))
            } else if let node = end.name.flatMap(builder.existingNode) {
                nodes.append(node)
            } else {
                let indices = ends.compactMap(\.value.integer)
                let stray = indices.firstIndex { !(0..<count).contains($0) }
                if indices.count == ends.count && stray == nil { return indices }
                let culprit = indices.count == ends.count && nodes.isEmpty ? ends[stray ?? 0] : end
                throw failure(
                    "a link names \((culprit.name ?? "").excerpt), which is neither the id nor the "
                        + "index of a node: add it to 'nodes'", at: culprit)
            }
        }
        return nodes
    }
}
