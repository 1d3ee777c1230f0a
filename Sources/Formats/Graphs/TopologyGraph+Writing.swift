package import Engine
import JSON
import Text

/// Writes a graph as a file for other tools, in DOT or in JSON.
///
/// Both formats read back with the same nodes and links. In an undirected graph, the neighbours
/// come back in ascending order, and DOT may have the positions in another unit.
///
/// Graphviz, which draws DOT files, measures lengths in *points* of 1/72 inch.
extension TopologyGraph {
    /// The median lengths of links that suit the size of Graphviz's nodes, in points.
    private static var suitableLinkLengths: ClosedRange<Double> { 36...2_000 }
    /// The side of the square that each node gets in a scaled drawing, in points.
    private static var pointsPerNode: Double { 200 }

    // MARK: DOT

    /// The graph in Graphviz's DOT language, with a line break at the end:
    ///
    ///     graph {
    ///       n0 [label="hub"];
    ///       n1;
    ///       n0 -- n1;
    ///     }
    package var dotText: String {
        let isDirected = needsArrows
        let ids = neighbors.indices.map { names.isEmpty ? "n\($0)" : Self.dotString(names[$0]) }
        var text = isDirected ? "digraph {\n" : "graph {\n"

        let scaledPositions = positionsInPoints
        for node in neighbors.indices {
            let position = scaledPositions.isEmpty ? nil : scaledPositions[node]
            let attributes = Self.dotAttributes(label: label(ofNode: node), position: position)
            text += "  \(ids[node])\(attributes);\n"
        }

        let edgeOperator = isDirected ? "->" : "--"
        forEachLink(isDirected: isDirected) { source, target in
            text += "  \(ids[source]) \(edgeOperator) \(ids[target]);\n"
        }
        return text + "}\n"
    }

    /// Returns a list such as ` [label="hub", pos="0,200"]`; empty if it would have no attributes.
    private static func dotAttributes(label: String?, position: Position?) -> String {
        var attributes: [String] = []
        if let label {
            // In a label, `&` would begin a character reference.
            attributes.append("label=" + dotString(label.replacingBytes(of: "&", with: "&amp;")))
        }
        if let position {
            attributes.append("pos=\"\(position.x.compactText),\(position.y.compactText)\"")
        }
        return attributes.isEmpty ? "" : " [\(attributes.joined(separator: ", "))]"
    }

    /// Returns the text as a quoted string. DOT has no escapes for control characters, so they
    /// become character references such as `&#10;`, which Graphviz reads in labels.
    private static func dotString(_ text: String) -> String {
        // An `&#` in the text itself must not be read back as such a reference.
        let escaped = text.replacingBytes(of: "&#", with: "&#38;#").escaping { scalar in
            if scalar == "\"" || scalar == "\\" { return "\\\(scalar)" }
            if scalar.isTerminalControl || scalar == "\n" { return "&#\(scalar.value);" }
            return nil
        }
        return "\"\(escaped)\""
    }

    /// The positions in points, as Graphviz's `neato -n` reads them. Unless the median link has a
    /// length that suits Graphviz's nodes, they are scaled to about 200 by 200 points per node.
    private var positionsInPoints: [Position?] {
        let known = positions.compactMap(\.self)
        let xs = known.map(\.x)
        let ys = known.map(\.y)
        guard let left = xs.min(), let right = xs.max(), let bottom = ys.min(), let top = ys.max()
        else { return positions }

        let extent = max(right - left, top - bottom)
        guard extent > 0, extent.isFinite else { return positions }

        // If no link has a length, the size of the whole drawing is judged instead.
        let typicalLength = medianLinkLength ?? extent
        if Self.suitableLinkLengths.contains(typicalLength) { return positions }

        let scaledExtent = Self.pointsPerNode * Double(known.count).squareRoot()
        func inPoints(_ length: Double) -> Double {
            (length / extent * scaledExtent * 100).rounded() / 100
        }
        return positions.map { position in
            guard let position else { return nil }
            return Position(x: inPoints(position.x - left), y: inPoints(position.y - bottom))
        }
    }

    /// The median length of the links between two different positions; nil if there are none.
    private var medianLinkLength: Double? {
        var lengths: [Double] = []
        forEachLink(isDirected: true) { source, target in
            guard let start = position(ofNode: source), let end = position(ofNode: target),
                start != end
            else { return }
            let width = end.x - start.x
            let height = end.y - start.y
            lengths.append((width * width + height * height).squareRoot())
        }
        return lengths.isEmpty ? nil : lengths.sorted()[lengths.count / 2]
    }

    // MARK: JSON

    /// The graph in the node-link format of networkx and d3, with a line for each node and link,
    /// and a line break at the end.
    ///
    /// The links are there twice: networkx reads `edges` since its version 3.6, whereas its earlier
    /// versions and d3 read `links`.
    package var jsonText: String {
        let isDirected = needsArrows
        let ids = neighbors.indices.map { JSONValue.string(name(ofNode: $0)) }

        let nodeLines = neighbors.indices.map { node in
            var object: JSONObject = ["id": ids[node]]
            if let label = label(ofNode: node) { object.append("label", .string(label)) }
            if let position = position(ofNode: node) {
                object.append("pos", [JSONValue(position.x), JSONValue(position.y)])
            }
            return "\n    \(JSONValue.object(object))"
        }

        var linkLines: [String] = []
        forEachLink(isDirected: isDirected) { source, target in
            let link: JSONValue = ["source": ids[source], "target": ids[target]]
            linkLines.append("\n    \(link)")
        }
        let links = linkLines.joined(separator: ",")

        // Control characters in the names become escapes such as `\u001b`.
        return """
            {
              "directed": \(isDirected),
              "multigraph": false,
              "nodes": [\(nodeLines.joined(separator: ","))
              ],
              "links": [\(links)
              ],
              "edges": [\(links)
              ]
            }

            """.withUnicodeEscapes
    }

    // MARK: Nodes and links

    func name(ofNode node: Int) -> String { names.isEmpty ? "n\(node)" : names[node] }

    func label(ofNode node: Int) -> String? { labels.isEmpty ? nil : labels[node] }

    func position(ofNode node: Int) -> Position? { positions.isEmpty ? nil : positions[node] }

    /// True if some link goes one way, or is a self-loop, which an undirected file would lose.
    private var needsArrows: Bool {
        let statistics = statistics
        return statistics.isDirected || statistics.selfLoopCount > 0
    }

    /// Calls `body` for each direction of each link if `isDirected`, and otherwise once per link.
    private func forEachLink(isDirected: Bool, _ body: (_ source: Int, _ target: Int) -> Void) {
        for source in neighbors.indices {
            for target in neighbors[source] where isDirected || target.index >= source {
                body(source, target.index)
            }
        }
    }
}
