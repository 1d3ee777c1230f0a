import Text

/// A bar below a large tree that shows how many nodes a value has reached in each hop. The whole
/// width stands for all nodes. In a binary tree, the counts can double with each hop; the map
/// itself shows that poorly, because many nodes can share one cell.
///
/// ```
/// 2 4 8 … 64 █128█ ████256████ ████████489████████
/// new nodes per hop   hop 8          hop 9
/// ```
///
/// The parts have the same colours as the nodes on the map.
struct HopBar {
    /// A section of the bar: one hop, all nodes that a fault has delayed, or `…` for omitted hops.
    private struct Part {
        /// The number of nodes; 0 for hops that are left out.
        let count: Int
        /// The text within the part.
        let label: String
        let style: Style
        /// The text below the part.
        var name = ""
    }

    /// The height: an empty row, the bar, and the names of its parts.
    static let rows = 3
    /// The number of parts at each end that are shown even in a narrow bar.
    private static let keptCount = 3

    private let parts: [Part]
    private let nodeCount: Int

    init(_ hops: HopCounts, nodeCount: Int, display: ArrivalDisplay) {
        self.nodeCount = nodeCount
        var parts = hops.newNodeCounts.enumerated().map { index, count in
            let hop = index + 1
            let style = ArrivalMap.backgroundStyle(colorIndex: hops.colorIndex(ofHop: hop), display)
            return Part(count: count, label: count.compactText, style: style, name: "hop \(hop)")
        }
        if hops.lateCount > 0 {
            // The colours for late arrivals follow the usual ones.
            let firstLateColorIndex = ArrivalColor.onTime.count
            let style = ArrivalMap.backgroundStyle(colorIndex: firstLateColorIndex, display)
            let label = "\(hops.lateCount.compactText) late"
            parts.append(Part(count: hops.lateCount, label: label, style: style))
        }
        self.parts = parts
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.fill(area, with: .blank)
        let heading = "new nodes per hop"
        canvas.writeLine(.label(heading), in: area.bottomRows(1))

        let parts = shownParts(within: area.columns)
        // The part of the bar's row that is still free.
        var rest = area.line(1)
        for (part, width) in zip(parts, widths(of: parts, within: area.columns)) {
            guard width <= rest.columns else { continue }
            let place = rest.leftColumns(width)
            canvas.fill(place, with: Cell(glyph: " ", style: part.style))
            canvas.write(StyledText(part.label, part.style), centeredIn: place)

            // The name goes into the row below, which the heading shares.
            let isPastHeading = place.column > area.column + heading.displayWidth
            if isPastHeading, part.name.displayWidth <= width {
                canvas.write(.faint(part.name), centeredIn: place.line(1))
            }
            rest = rest.droppingColumns(width + 1)
        }
    }

    /// Returns the parts with `…` in place of some middle hops, if the labels would otherwise take
    /// more than two thirds of the bar. That leaves more room to draw the last hops in proportion.
    /// A bar of few parts keeps them all.
    private func shownParts(within columns: Int) -> [Part] {
        func isCrowded(_ parts: [Part]) -> Bool {
            let labelColumns = parts.reduce(0) { $0 + $1.label.displayWidth + 1 }
            return 3 * labelColumns > 2 * columns
        }

        // Omit ever more parts after the first few. The `…` is only worth it for two or more.
        var shown = parts
        var omittedCount = 2
        while isCrowded(shown), parts.count - omittedCount >= 2 * Self.keptCount {
            let ellipsis = Part(count: 0, label: "…", style: .label)
            let lastParts = parts.dropFirst(Self.keptCount + omittedCount)
            shown = Array(parts.prefix(Self.keptCount)) + [ellipsis] + lastParts
            omittedCount += 1
        }
        return shown
    }

    /// Returns the width of each part: in proportion to its nodes, but enough for its label. The
    /// nodes that lack the value keep their share of the bar empty.
    private func widths(of shown: [Part], within columns: Int) -> [Int] {
        // The origin has the value, but belongs to no hop.
        let missingCount = max(0, nodeCount - 1 - parts.reduce(0) { $0 + $1.count })

        // Small parts are widened for their labels, and a gap follows each part but the last. So
        // the scale, the `length` that stands for all nodes, shrinks until everything fits.
        let gapColumns = shown.count - 1
        for length in (0...columns).reversed() {
            let widths = shown.map { max($0.label.displayWidth, $0.count * length / nodeCount) }
            let used = widths.reduce(0, +) + gapColumns + missingCount * length / nodeCount
            if used <= columns { return widths }
        }
        return shown.map(\.label.displayWidth)
    }
}
