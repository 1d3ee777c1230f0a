package import Engine
import JSON
import Text

/// Both formats read back as the same graph. Only in an undirected graph, the neighbours come back
/// in ascending order, and DOT may have the positions in another unit.
extension TopologyGraph {
    /// The graph in Graphviz's DOT language, with a line break at the end.
    package var dotText: String {
        let isDirected = needsArrows
        let ids = neighbors.indices.map { names.isEmpty ? "n\($0)" : Self.quoted(names[$0]) }
        var text = isDirected ? "digraph {\n" : "graph {\n"
        let points = positionsInPoints
        for node in neighbors.indices {
            var attributes: [String] = []
            if !labels.isEmpty, let label = labels[node] {
                attributes.append(
                    "label=" + Self.quoted(label.replacingBytes(of: "&", with: "&amp;")))
            }
            if !points.isEmpty, let point = points[node] {
                attributes.append("pos=\"\(point.x.compactText),\(point.y.compactText)\"")
            }
            let list = attributes.isEmpty ? "" : " [\(attributes.joined(separator: ", "))]"
            text += "  \(ids[node])\(list);\n"
        }
        forEachLink(isDirected: isDirected) { source, target in
            text += "  \(ids[source]) \(isDirected ? "->" : "--") \(ids[target]);\n"
        }
        return text + "}\n"
    }

    /// The graph in the node-link format of networkx and d3, with a line for each node and link,
    /// and a line break at the end.
    ///
    /// The links are there twice: networkx reads `edges` since 3.6, and `links` before, as d3 does.
    package var jsonText: String {
        let isDirected = needsArrows
        let ids = neighbors.indices.map { JSONValue.string(names.isEmpty ? "n\($0)" : names[$0]) }
        let nodes = neighbors.indices.map { node in
            var object: JSONObject = ["id": ids[node]]
            if !labels.isEmpty, let label = labels[node] { object.append("label", .string(label)) }
            if !positions.isEmpty, let position = positions[node] {
                object.append("pos", [JSONValue(position.x), JSONValue(position.y)])
            }
            return "\n    \(JSONValue.object(object))"
        }
        var links: [String] = []
        forEachLink(isDirected: isDirected) { source, target in
            let link: JSONValue = ["source": ids[source], "target": ids[target]]
            links.append("\n    \(link)")
        }
        return """
            {
              "directed": \(isDirected),
              "multigraph": false,
              "nodes": [\(nodes.joined(separator: ","))
              ],
              "links": [\(links.joined(separator: ","))
              ],
              "edges": [\(links.joined(separator: ","))
              ]
            }

            """.withUnicodeEscapes
    }

    /// The positions in points, as `neato -n` reads them. Unless the median link has a length that
    /// suits Graphviz's nodes, they are scaled to about 200 by 200 points per node.
    private var positionsInPoints: [Position?] {
        let (xs, ys) = (positions.compactMap(\.?.x), positions.compactMap(\.?.y))
        guard let left = xs.min(), let right = xs.max(), let bottom = ys.min(), let top = ys.max(),
            case let extent = max(right - left, top - bottom), extent > 0, extent.isFinite
        else { return positions }
        var lengths: [Double] = []
        forEachLink(isDirected: true) { source, target in
            guard let start = positions[source], let end = positions[target], start != end
            else { return }
            let (width, height) = (end.x - start.x, end.y - start.y)
            lengths.append((width * width + height * height).squareRoot())
        }
        let median = lengths.isEmpty ? extent : lengths.sorted()[lengths.count / 2]
        guard !(36...2_000).contains(median) else { return positions }
        let side = 200 * Double(xs.count).squareRoot()
        let inPoints = { (length: Double) in (length / extent * side * 100).rounded() / 100 }
        return positions.map { position in
            position.map { Position(x: inPoints($0.x - left), y: inPoints($0.y - bottom)) }
        }
    }

    /// True if some link goes one way, or is a self-loop, which an undirected file would lose.
    private var needsArrows: Bool {
        let statistics = statistics
        return statistics.isDirected || statistics.selfLoopCount > 0
    }

    private func forEachLink(isDirected: Bool, _ body: (_ source: Int, _ target: Int) -> Void) {
        for source in neighbors.indices {
            for target in neighbors[source] where isDirected || target.index >= source {
                body(source, target.index)
            }
        }
    }

    /// Returns the text as a quoted string. DOT has no escapes for control characters, so they
    /// become character references, which Graphviz reads in labels.
    private static func quoted(_ text: String) -> String {
        let escaped = text.replacingBytes(of: "&#", with: "&#38;#").escaping {
            if $0 == "\"" || $0 == "\\" { return "\\\($0)" }
            return $0.isTerminalControl || $0 == "\n" ? "&#\($0.value);" : nil
        }
        return "\"\(escaped)\""
    }
}
