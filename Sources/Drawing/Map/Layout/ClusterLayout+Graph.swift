import Engine
import GraphLayout
import Text

/// The layout of a graph without a fixed outline, such as a random graph or one from a file.
///
/// `GraphPlacement` finds a point for each node. The code here turns the points into boxes, each as
/// wide as its label. The caller tries the `NodeForm`s in order, until `withFreeOutline` accepts
/// one. If none fits, the cluster becomes a "territory": patches of colour without links.
extension ClusterLayout {
    /// A way to draw the nodes of a graph.
    struct NodeForm: Hashable {
        /// The smallest size of a node.
        let size: NodeSize
        /// The width beyond which labels are shortened.
        var labelColumns = 0
        /// The blank cells beside a label, on both sides together.
        var padding = 0
        /// The cells around a node that its links need.
        let gap: CellBox.Size
        /// The largest share of the picture that the nodes and their gaps may take. Raising it
        /// keeps this form in more crowded pictures; lowering it moves on to the next form sooner.
        let maxCoverage: Double

        func width(of label: String) -> Int { max(size.columns, label.columns + padding) }

        /// Returns the forms, best first. Of `sizes`, only those with a value set are used, which
        /// is a second row such as `{0-4}`.
        static func all(sizes: [NodeSize], graph: GraphPlacement.Key) -> [NodeForm] {
            let wide = CellBox.Size(columns: 5, rows: 2)
            let narrow = CellBox.Size(columns: 1, rows: 1)
            let twoRows = NodeSize(columns: 5, rows: 2)
            let oneRow = NodeSize(columns: 3, rows: 1)
            let count = graph.nodeCount

            // 1. Nodes with value sets, for which a small cluster accepts more crowding. A label
            // leaves a blank cell on either side, so the last size, which has none, is left out.
            let valueSetCoverage = count <= largestSmallCluster ? 0.5 : 0.35
            var forms = sizes.filter(\.hasValueSet).dropLast().map { size in
                NodeForm(
                    size: size, labelColumns: size.columns - 2, gap: wide,
                    maxCoverage: valueSetCoverage)
            }

            // 2. Padded labels. A graph with few links needs less room for lines, so its nodes may
            // cover more. A large graph never counts as sparse.
            let maxSparseDegree = 5
            let isSparse =
                count < smallestSlowGraph
                && graph.overlay.neighbors(nodeCount: count).joined().count
                    <= maxSparseDegree * count
            forms += [
                NodeForm(
                    size: twoRows, labelColumns: 15, padding: 2, gap: wide,
                    maxCoverage: isSparse ? 0.45 : 0.35),
                NodeForm(size: oneRow, labelColumns: 15, padding: 2, gap: narrow, maxCoverage: 0.3),
                NodeForm(size: oneRow, labelColumns: 10, padding: 2, gap: narrow, maxCoverage: 0.3),
            ]

            // 3. Bare labels, ever shorter and more crowded.
            forms += [
                NodeForm(size: oneRow, labelColumns: 10, gap: narrow, maxCoverage: 0.45),
                NodeForm(size: oneRow, labelColumns: 7, gap: narrow, maxCoverage: 0.55),
                NodeForm(size: oneRow, labelColumns: 5, gap: narrow, maxCoverage: 0.6),
            ]

            // 4. Dots, in at most every second cell.
            return forms + [
                NodeForm(size: .dot, gap: CellBox.Size(columns: 0, rows: 0), maxCoverage: 0.5)
            ]
        }
    }

    /// Everything that a cached layout depends on.
    private struct GraphKey: Equatable {
        let placement: GraphPlacement.Key
        let form: NodeForm
        let area: Rect
    }

    /// The largest graph that is laid out. Larger graphs are territories.
    private static let largestLaidOut = 2_000
    /// The smallest graph whose layout takes so long that the answer to a key press would lag.
    private static let smallestSlowGraph = 200
    private static let graphs = Cache<GraphKey, ClusterLayout?>()

    /// True in a thread that must not wait. A large graph is then drawn as a territory until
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
    static func withFreeOutline(_ key: GraphPlacement.Key, as form: NodeForm, in area: Rect)
        -> ClusterLayout?
    {
        // Do not compute a placement, which is slow, if not even dots would fit.
        let maxDotCount = area.columns * area.rows / 2
        guard key.nodeCount <= min(largestLaidOut, maxDotCount) else { return nil }

        let placement = GraphPlacement.placement(for: key)
        let labels = form.size == .dot ? [] : placement.labels.abbreviated(to: form.labelColumns)
        let widths = form.size == .dot ? placement.labels.map { _ in 1 } : labels.map(form.width)

        let totalColumns: Int = widths.reduce(0) { $0 + $1 + form.gap.columns }
        let usedCells = Double(totalColumns * (form.size.rows + form.gap.rows))
        guard usedCells <= form.maxCoverage * Double(area.columns * area.rows) else { return nil }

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
    /// Returns the labels in at most `columns` each, so that they still differ if possible.
    ///
    /// If a label is too long and all labels end in the same part of a domain name, such as `.com`,
    /// that part goes first. A label that is still too long gets one of its `abbreviations`.
    func abbreviated(to columns: Int) -> [String] {
        let domain = first?.split(separator: ".").last.map { ".\($0)" } ?? "."
        let needsShortening = count > 1 && contains { $0.columns > columns }
        if needsShortening, allSatisfy({ $0.hasSuffix(domain) && $0.count > domain.count }) {
            return map { String($0.dropLast(domain.count)) }.abbreviated(to: columns)
        }

        // Each label takes its first candidate that no other label has, or else its last one.
        let candidates = map { Self.abbreviations(of: $0, within: columns) }
        var labelCounts: [String: Int] = [:]
        for candidate in candidates.flatMap({ Set($0) }) { labelCounts[candidate, default: 0] += 1 }
        return candidates.map { own in own.first { labelCounts[$0] == 1 } ?? own[own.count - 1] }
    }

    /// Returns the ways to write `label` in at most `columns`, best first: its first words, its
    /// start, its initials, and its end, which tells `server-017` from `server-018`. There is at
    /// least one.
    private static func abbreviations(of label: String, within columns: Int) -> [String] {
        guard label.columns > columns else { return [label] }
        let words = label.split { " ,;({[".contains($0) }

        // As many of the first words as fit, then fewer, but not a mere fragment such as `New`.
        let minPhraseLength = 4
        let phrases = words.indices.reversed().map { words[...$0].joined(separator: " ") }
        var found: [String] = phrases.filter {
            $0.columns <= columns && $0.count >= minPhraseLength
        }

        found.append(label.shortened(to: columns))

        let initials = String(words.compactMap(\.first))
        if words.count > 1, initials.columns <= columns { found.append(initials) }

        // A character can take two columns, so search for the longest ending that fits.
        let endings = (0..<columns).reversed().lazy.map { "…" + String(label.suffix($0)) }
        if let ending = endings.first(where: { $0.columns <= columns }) { found.append(ending) }
        return found
    }
}
