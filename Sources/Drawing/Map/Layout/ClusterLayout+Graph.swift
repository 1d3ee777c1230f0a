import Engine
import GraphLayout
import Text

/// The layout of a graph without a fixed outline, such as a random graph or one from a file.
///
/// `GraphPlacement` finds a point for each node. The code here turns the points into boxes, each as
/// wide as its label. The caller tries the `NodeForm`s in order, until `fitting` accepts one.
extension ClusterLayout {
    /// A way to draw the nodes of a graph.
    struct NodeForm: Hashable {
        /// The smallest size of a node.
        let size: NodeSize
        /// The width beyond which labels are shortened.
        var labelColumns = 0
        /// The cells beside a label, on both sides together.
        var padding = 0
        /// The cells around a node that its links need.
        let gap: CellBox.Size
        /// The largest share of the picture that the nodes and their gaps may take.
        let maxLoad: Double

        func width(of label: String) -> Int { max(size.columns, label.columns + padding) }

        /// Returns the forms, best first. `sizes` are those that a built-in topology could have.
        static func all(sizes: [NodeSize], graph: GraphPlacement.Key) -> [NodeForm] {
            let wide = CellBox.Size(columns: 5, rows: 2)
            let narrow = CellBox.Size(columns: 1, rows: 1)
            let box = NodeSize(columns: 5, rows: 2)
            let line = NodeSize(columns: 3, rows: 1)
            let count = graph.nodeCount
            let load = count > largestSmallCluster ? 0.35 : 0.5
            // Few links find their way among more tiles.
            let isSparse =
                count < smallestSlowGraph
                && graph.overlay.neighbors(nodeCount: count).joined().count <= 5 * count

            // Nodes with value sets, then nodes with padded labels.
            var forms = sizes.filter(\.hasValueSet).dropLast().map {
                NodeForm(size: $0, labelColumns: $0.columns - 2, gap: wide, maxLoad: load)
            }
            forms += [
                NodeForm(
                    size: box, labelColumns: 15, padding: 2, gap: wide,
                    maxLoad: isSparse ? 0.45 : 0.35),
                NodeForm(size: line, labelColumns: 15, padding: 2, gap: narrow, maxLoad: 0.3),
                NodeForm(size: line, labelColumns: 10, padding: 2, gap: narrow, maxLoad: 0.3),
            ]
            // Bare labels, ever shorter and more crowded.
            forms += [
                NodeForm(size: line, labelColumns: 10, gap: narrow, maxLoad: 0.45),
                NodeForm(size: line, labelColumns: 7, gap: narrow, maxLoad: 0.55),
                NodeForm(size: line, labelColumns: 5, gap: narrow, maxLoad: 0.6),
            ]
            // Dots. With fewer than two cells per node, no form fits, and no links are drawn.
            return forms + [
                NodeForm(size: .dot, gap: CellBox.Size(columns: 0, rows: 0), maxLoad: 0.5)
            ]
        }
    }

    private struct GraphKey: Equatable {
        let placement: GraphPlacement.Key
        let form: NodeForm
        let area: Rect
    }

    /// The largest graph that is laid out. Larger graphs are drawn as a `TileGrid`.
    private static let largestLaidOut = 2_000
    /// The smallest graph whose layout takes long enough to delay a key.
    private static let smallestSlowGraph = 200
    private static let graphs = Cache<GraphKey, ClusterLayout?>()

    /// True in a thread that must not wait. A large graph is then drawn as a `TileGrid` until
    /// another thread has laid it out.
    @TaskLocal package static var avoidsWaiting = false

    /// True if the thread must not wait, and the topology's layout is slow and not yet known.
    static func isPending(_ overlay: Overlay, nodeCount: Int) -> Bool {
        guard nodeCount >= smallestSlowGraph, nodeCount <= largestLaidOut, avoidsWaiting,
            overlay.base.outline == .free
        else { return false }
        return !GraphPlacement.cache.contains(
            GraphPlacement.Key(overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        )
    }

    /// Returns the layout of a topology without edits; nil if nodes of this form do not fit.
    static func fitting(_ key: GraphPlacement.Key, as form: NodeForm, in area: Rect)
        -> ClusterLayout?
    {
        guard key.nodeCount <= min(largestLaidOut, area.columns * area.rows / 2) else { return nil }
        let placement = GraphPlacement.placement(for: key)
        let labels = form.size == .dot ? [] : placement.labels.abbreviated(to: form.labelColumns)
        let widths = form.size == .dot ? placement.labels.map { _ in 1 } : labels.map(form.width)

        let totalColumns: Int = widths.reduce(0) { $0 + $1 + form.gap.columns }
        let usedCells = Double(totalColumns * (form.size.rows + form.gap.rows))
        guard usedCells <= form.maxLoad * Double(area.columns * area.rows) else { return nil }

        return graphs.value(for: GraphKey(placement: key, form: form, area: area)) {
            let boxes = placement.graph.boxes(
                at: placement.points,
                sizes: widths.map { CellBox.Size(columns: $0, rows: form.size.rows) },
                in: CellBox.Size(columns: area.columns, rows: area.rows))
            guard let boxes else { return nil }
            var layout = ClusterLayout(
                size: form.size,
                positions: boxes.map { Point(column: $0.center.column, row: $0.center.row) })
            layout.labels = labels
            layout.widths = widths
            layout.isInRows = false

            // Names that touch would read as one.
            let isLegible =
                form.size == .dot || layout.areNodesApart(by: (columns: 1, rows: 0), in: area)
            return isLegible ? layout : nil
        }
    }
}

extension [String] {
    /// Returns the labels in at most `columns` each. A long label keeps its first words if they
    /// tell it from the others, and otherwise its start or, as in `server-017`, its end. A domain
    /// that all labels share is left out first.
    func abbreviated(to columns: Int) -> [String] {
        let domain = first?.split(separator: ".").last.map { ".\($0)" } ?? "."
        if count > 1, contains(where: { $0.columns > columns }),
            allSatisfy({ $0.hasSuffix(domain) && $0.count > domain.count })
        {
            return map { String($0.dropLast(domain.count)) }.abbreviated(to: columns)
        }

        // Each label takes its first candidate that no other label has, or else its last one.
        let candidates = map { Self.abbreviations(of: $0, within: columns) }
        var labelCounts: [String: Int] = [:]
        for candidate in candidates.flatMap({ Set($0) }) { labelCounts[candidate, default: 0] += 1 }
        return candidates.map { own in own.first { labelCounts[$0] == 1 } ?? own[own.count - 1] }
    }

    /// Returns the ways to write `label` in at most `columns`, best first: its first words, its
    /// start, its initials, its end. There is at least one.
    private static func abbreviations(of label: String, within columns: Int) -> [String] {
        guard label.columns > columns else { return [label] }
        let words = label.split { " ,;({[".contains($0) }
        let phrases = words.indices.map { words[...$0].joined(separator: " ") }
        let initials = words.count > 1 ? [String(words.compactMap(\.first))] : []
        let endings = (0..<columns).reversed().lazy.map { "…" + String(label.suffix($0)) }

        var found: [String] = phrases.reversed().filter { $0.columns <= columns && $0.count > 3 }
        found.append(label.shortened(to: columns))
        found += initials.filter { $0.columns <= columns }
        return found + endings.filter { $0.columns <= columns }.prefix(1)
    }
}
