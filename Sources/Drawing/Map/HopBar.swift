import Text

/// A bar for all nodes of a large tree, divided among the hops that have reached them. It shows the
/// doubling wherever the value has started, and however many nodes share a cell of the map.
///
/// ```
/// 2 4 8 … 64 █128█ ████256████ ████████489████████
/// new nodes per hop   hop 8          hop 9
/// ```
///
/// `ClusterPane` draws it below the tree. The parts have the same colours as the nodes on the map.
struct HopBar {
    /// A section of the bar: a hop, the nodes that a fault has made late, or `…` for omitted hops.
    private struct Part {
        /// The number of nodes; 0 for hops that are left out.
        let count: Int
        /// The text within the part.
        let label: String
        let style: Style
        /// The text below the part.
        var name = ""
    }

    /// An empty row, the bar and its labels.
    static let rows = 3
    /// The number of parts at each end that are shown even in a narrow bar.
    private static let keptCount = 3

    private let parts: [Part]
    private let nodeCount: Int

    init(_ hops: HopCounts, nodeCount: Int, scale: ArrivalScale) {
        self.nodeCount = nodeCount
        var parts = hops.newNodeCounts.enumerated().map { index, count in
            let style = ArrivalMap.ground(age: hops.age(ofHop: index + 1), scale)
            return Part(count: count, label: count.compact, style: style, name: "hop \(index + 1)")
        }
        if hops.lateCount > 0 {
            let style = ArrivalMap.ground(age: ArrivalColor.usual.count, scale)
            parts.append(
                Part(count: hops.lateCount, label: "\(hops.lateCount.compact) late", style: style))
        }
        self.parts = parts
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.fill(area, with: .blank)
        let heading = "new nodes per hop"
        canvas.writeLine(.label(heading), in: area.lowest(1))

        let parts = shownParts(within: area.columns)
        var rest = area.line(1)
        for (part, width) in zip(parts, widths(of: parts, within: area.columns)) {
            guard width <= rest.columns else { continue }
            let place = rest.leftmost(width)
            canvas.fill(place, with: Cell(glyph: " ", style: part.style))
            canvas.write(StyledText(part.label, part.style), centeredIn: place)
            let isPastHeading = place.column > area.column + heading.columns
            if isPastHeading, part.name.columns <= width {
                canvas.write(.faint(part.name), centeredIn: place.line(1))
            }
            rest = rest.droppingColumns(width + 1)
        }
    }

    /// Returns the parts with `…` in place of some middle hops, if the labels would otherwise take
    /// more than two thirds of the bar. That leaves room to draw the last hops in proportion.
    private func shownParts(within columns: Int) -> [Part] {
        func isCrowded(_ parts: [Part]) -> Bool {
            let labelColumns = parts.reduce(0) { $0 + $1.label.columns + 1 }
            return 3 * labelColumns > 2 * columns
        }

        var shown = parts
        // The number of parts after the `…`, which at first replaces two parts.
        var lastCount = parts.count - Self.keptCount - 2
        while lastCount >= Self.keptCount, isCrowded(shown) {
            let gap = Part(count: 0, label: "…", style: .label)
            shown = Array(parts.prefix(Self.keptCount)) + [gap] + parts.suffix(lastCount)
            lastCount -= 1
        }
        return shown
    }

    /// Returns the width of each part: in proportion to its nodes, but enough for its label. The
    /// nodes that lack the value keep their share of the bar empty.
    private func widths(of shown: [Part], within columns: Int) -> [Int] {
        // The origin has the value, but belongs to no hop.
        let missingCount = max(0, nodeCount - 1 - parts.reduce(0) { $0 + $1.count })

        // Find the greatest `length` for all nodes at which the parts and their gaps fit.
        for length in (0...columns).reversed() {
            let widths = shown.map { max($0.label.columns, $0.count * length / nodeCount) }
            let used = widths.reduce(shown.count - 1, +) + missingCount * length / nodeCount
            if used <= columns { return widths }
        }
        return shown.map(\.label.columns)
    }
}
