import ArgumentParser
import Engine

/// A graph as one word, for command lines and stored runs: `graph:NAME:NODES:LINKS`, such as
/// `graph:path:3:0-1/1-2`.
///
/// NODES is the number of nodes, or a list of NAME, NAME=LABEL or NAME=LABEL=X=Y. In
/// `a/b=label/c==0.5=2`, `c` has no label, and the position (0.5, 2).
///
/// LINKS is a list such as `0-1/1-2`, with `0>1` for a one-way link. The numbers are the indices of
/// the nodes.
///
/// Texts are percent-encoded, as in URLs. The order of each node's neighbours is kept, because the
/// course of a simulation depends on it.
enum InlineGraph {
    static let prefix = "graph:"

    private static var maximumNodeCount: Int { NodeRangeText.maxNodeIndex + 1 }
    /// The number of characters of a bad node or link that an error quotes.
    private static var excerptLength: Int { 40 }

    // MARK: Writing

    static func text(of graph: TopologyGraph, called name: String) -> String {
        let parts = [
            name.percentEncoded(keeping: "-/"), nodesText(of: graph), linksText(of: graph),
        ]
        return prefix + parts.joined(separator: ":")
    }

    /// Returns NODES: `3` if the nodes have no names, labels or positions, or else `a/b/c`.
    private static func nodesText(of graph: TopologyGraph) -> String {
        if graph.names.isEmpty && graph.labels.isEmpty && graph.positions.isEmpty {
            return "\(graph.nodeCount)"
        }
        return (0..<graph.nodeCount).map { text(ofNode: $0, in: graph) }.joined(separator: "/")
    }

    /// Returns one entry of NODES: `a`, `b=label` or `c==0.5=2.0`.
    private static func text(ofNode node: Int, in graph: TopologyGraph) -> String {
        let label = graph.label(ofNode: node) ?? ""
        var fields = [graph.name(ofNode: node)]
        if let position = graph.position(ofNode: node) {
            fields += [label, "\(position.x)", "\(position.y)"]
        } else if !label.isEmpty || graph.nodeCount == 1 {
            // A single name must not look like a number of nodes, so it keeps its `=`, as in `7=`.
            fields.append(label)
        }
        return fields.map { $0.percentEncoded(keeping: "-") }.joined(separator: "=")
    }

    /// Returns LINKS: `0-1/1-2` if that reads back as the same neighbours in the same order, or
    /// else each direction by itself, as in `0>1/1>2/1>0/2>1`.
    private static func linksText(of graph: TopologyGraph) -> String {
        var twoWayLinks: [String] = []
        var neighborsReadBack = [[NodeID]](repeating: [], count: graph.nodeCount)
        for (node, neighbors) in graph.neighbors.enumerated() {
            for neighbor in neighbors where neighbor.index > node {
                twoWayLinks.append("\(node)-\(neighbor.index)")
                neighborsReadBack[node].append(neighbor)
                neighborsReadBack[neighbor.index].append(NodeID(node))
            }
        }
        if neighborsReadBack == graph.neighbors { return twoWayLinks.joined(separator: "/") }

        var oneWayLinks: [String] = []
        for (node, neighbors) in graph.neighbors.enumerated() {
            for neighbor in neighbors { oneWayLinks.append("\(node)>\(neighbor.index)") }
        }
        return oneWayLinks.joined(separator: "/")
    }

    // MARK: Reading

    /// Parses a word such as `graph:path:a/b/c:0-1/1-2`. Throws a `ValidationError` that says what
    /// is expected.
    static func topology(in text: Substring) throws -> ClusterTopology {
        let parts = text.pieces(between: ":")
        guard parts.count == 4 else {
            throw ValidationError(
                "an inline graph is graph:NAME:NODES:LINKS, such as graph:path:3:0-1/1-2")
        }
        let name = parts[1].isEmpty ? "graph" : parts[1].percentDecoded

        var graph = try unlinkedGraph(ofNodes: parts[2])
        for link in parts[3].pieces(between: "/") where !link.isEmpty {
            try addLink(link, to: &graph)
        }
        if let node = graph.neighbors.firstIndex(where: { Set($0).count < $0.count }) {
            throw ValidationError("node \(node) has a link twice: leave one out")
        }
        return ClusterTopology(graph, name: name)
    }

    /// Parses NODES: `3` or `a/b=label/c==0.5=2`.
    private static func unlinkedGraph(ofNodes text: Substring) throws -> TopologyGraph {
        let entries = text.pieces(between: "/")
        let givenCount = Int(digits: text)
        let nodeCount = givenCount ?? entries.count
        guard !text.isEmpty, (1...maximumNodeCount).contains(nodeCount) else {
            throw ValidationError("a graph has 1 to \(maximumNodeCount) nodes")
        }

        var graph = TopologyGraph(neighbors: Array(repeating: [], count: nodeCount))
        let isOnlyCount = givenCount != nil
        if isOnlyCount { return graph }

        for entry in entries { try describeNextNode(by: entry, in: &graph) }
        guard Set(graph.names).count == graph.names.count else {
            throw ValidationError("two nodes have the same name: give each a name of its own")
        }
        return graph
    }

    /// Parses `a`, `b=label` or `c==0.5=2`, and appends the node's name, label and position.
    private static func describeNextNode(by entry: Substring, in graph: inout TopologyGraph) throws
    {
        let fields = entry.pieces(between: "=").map(\.percentDecoded)
        let coordinates = fields.dropFirst(2).compactMap { Double($0) }.filter(\.isFinite)
        let hasPosition = fields.count == 4 && coordinates.count == 2
        guard fields.count <= 2 || hasPosition else {
            throw ValidationError(
                "'\(entry.prefix(excerptLength))' must be NAME, NAME=LABEL or NAME=LABEL=X=Y")
        }

        graph.names.append(fields[0])
        graph.labels.append(fields.count > 1 ? fields[1] : nil)
        graph.positions.append(
            hasPosition ? TopologyGraph.Position(x: coordinates[0], y: coordinates[1]) : nil)
    }

    /// Parses `0-1` or `0>1`, and adds the link.
    private static func addLink(_ text: Substring, to graph: inout TopologyGraph) throws {
        let isOneWay = text.utf8.contains(UInt8(ascii: ">"))
        let ends = text.pieces(between: isOneWay ? ">" : "-").map { Int(digits: $0) }
        guard ends.count == 2, let source = ends[0], let target = ends[1],
            max(source, target) < graph.nodeCount
        else {
            throw ValidationError(
                "'\(text.prefix(excerptLength))' must be a link such as 0-1 or 0>1, between nodes "
                    + "from 0 to \(graph.nodeCount - 1)")
        }

        graph.neighbors[source].append(NodeID(target))
        // A link from a node to itself, such as `0-0`, is its own reverse.
        if !isOneWay && source != target { graph.neighbors[target].append(NodeID(source)) }
    }
}

extension Substring {
    /// Splits the text at an ASCII character, and keeps empty pieces. It works on bytes, which is
    /// much faster than on characters.
    func pieces(between separator: Unicode.Scalar) -> [Substring] {
        utf8.split(separator: UInt8(ascii: separator), omittingEmptySubsequences: false)
            .map { Substring($0) }
    }
}
