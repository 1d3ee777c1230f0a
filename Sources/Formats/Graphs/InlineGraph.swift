import ArgumentParser
import Engine

/// A graph as one word, for command lines and stored runs: `graph:NAME:NODES:LINKS`.
///
/// NODES is their number, or a list such as `a/b=label/c==0.5=2` of names with optional labels and
/// positions. LINKS is a list such as `0-1/1-2`, with `0>1` for a one-way link. Texts are
/// percent-encoded. The order of each node's neighbours is kept, because it decides a run.
enum InlineGraph {
    static let prefix = "graph:"

    static func text(of graph: TopologyGraph, called name: String) -> String {
        prefix
            + [name.percentEncoded(keeping: "-/"), nodes(of: graph), links(of: graph)]
            .joined(separator: ":")
    }

    private static func nodes(of graph: TopologyGraph) -> String {
        if graph.names.isEmpty && graph.labels.isEmpty && graph.positions.isEmpty {
            return "\(graph.nodeCount)"
        }
        let nodes = (0..<graph.nodeCount).map { index -> String in
            var fields = [graph.names.isEmpty ? "n\(index)" : graph.names[index]]
            fields.append(graph.labels.isEmpty ? "" : graph.labels[index] ?? "")
            if !graph.positions.isEmpty, let position = graph.positions[index] {
                fields += ["\(position.x)", "\(position.y)"]
            }
            // A single name must not look like a number of nodes.
            if fields.last == "" && graph.nodeCount > 1 { fields.removeLast() }
            return fields.map { $0.percentEncoded(keeping: "-") }.joined(separator: "=")
        }
        return nodes.joined(separator: "/")
    }

    private static func links(of graph: TopologyGraph) -> String {
        var mutual: [String] = []
        var rebuilt = [[NodeID]](repeating: [], count: graph.nodeCount)
        for (index, list) in graph.neighbors.enumerated() {
            for node in list where node.index > index {
                mutual.append("\(index)-\(node.index)")
                rebuilt[index].append(node)
                rebuilt[node.index].append(NodeID(index))
            }
        }
        if rebuilt == graph.neighbors { return mutual.joined(separator: "/") }
        return graph.neighbors.enumerated().flatMap { index, list in
            list.map { "\(index)>\($0.index)" }
        }.joined(separator: "/")
    }

    /// Parses `text`. Throws a `ValidationError` that says what is expected.
    static func overlay(in text: Substring) throws -> Overlay {
        let parts = text.pieces(between: ":")
        guard parts.count == 4 else {
            throw ValidationError(
                "an inline graph is graph:NAME:NODES:LINKS, such as graph:path:3:0-1/1-2")
        }
        var graph = try nodes(in: parts[2])
        for link in parts[3].pieces(between: "/") where !link.isEmpty {
            let isOneWay = link.utf8.contains(UInt8(ascii: ">"))
            let ends = link.pieces(between: isOneWay ? ">" : "-").map { Int(digits: $0) }
            guard ends.count == 2, let one = ends[0], let other = ends[1],
                max(one, other) < graph.nodeCount
            else {
                throw ValidationError(
                    "'\(link.prefix(40))' must be a link such as 0-1 or 0>1, between nodes from 0 "
                        + "to \(graph.nodeCount - 1)")
            }
            graph.neighbors[one].append(NodeID(other))
            if !isOneWay && one != other { graph.neighbors[other].append(NodeID(one)) }
        }
        if let node = graph.neighbors.firstIndex(where: { Set($0).count < $0.count }) {
            throw ValidationError("node \(node) has a link twice: leave one out")
        }
        return Overlay(graph, name: parts[1].isEmpty ? "graph" : parts[1].percentDecoded)
    }

    private static func nodes(in text: Substring) throws -> TopologyGraph {
        let entries = text.pieces(between: "/")
        let given = Int(digits: text)
        let count = given ?? entries.count
        guard !text.isEmpty, (1...NodeRangeText.maxNodeIndex + 1).contains(count) else {
            throw ValidationError("a graph has 1 to \(NodeRangeText.maxNodeIndex + 1) nodes")
        }
        var graph = TopologyGraph(neighbors: Array(repeating: [], count: count))
        for entry in given == nil ? entries : [] {
            let fields = entry.pieces(between: "=").map(\.percentDecoded)
            let numbers = fields.dropFirst(2).compactMap { Double($0) }.filter(\.isFinite)
            guard fields.count <= 2 || fields.count == 4 && numbers.count == 2 else {
                throw ValidationError(
                    "'\(entry.prefix(40))' must be NAME, NAME=LABEL or NAME=LABEL=X=Y")
            }
            graph.names.append(fields[0])
            graph.labels.append(fields.dropFirst().first)
            graph.positions.append(
                numbers.isEmpty ? nil : TopologyGraph.Position(x: numbers[0], y: numbers[1]))
        }
        guard Set(graph.names).count == graph.names.count else {
            throw ValidationError("two nodes have the same name: give each a name of its own")
        }
        return graph
    }
}

extension Substring {
    /// Splits the text at an ASCII character, which is much faster by bytes.
    func pieces(between separator: Unicode.Scalar) -> [Substring] {
        utf8.split(separator: UInt8(ascii: separator), omittingEmptySubsequences: false)
            .map { Substring($0) }
    }
}
