import Engine
import Text

/// The form `columnPerNode`. The nodes stand in *groups* of five, of which the first is named. This
/// is one band:
///
/// ```
///  value n0    n5    n10
///   0-30 ■■■■■ ■■■■■ ■■■
///     31 ··■·· ■■■·· ■··
/// ```
extension ValueSetChart {
    /// The width that the labels must keep if the nodes are to be spaced out.
    private static let labelColumnsBeforeSpacing = minLabelColumns + 3
    /// The width that the labels get if there is room, even if they are all shorter.
    private static let usualLabelColumns = 10

    /// Returns the number of rows that a band has for entries, below the row of names.
    func entriesPerBand(bandCount: Int) -> Int { area.rows / bandCount - 1 }

    func drawColumns(bandCount: Int, on canvas: inout Canvas) -> [EntryPlace] {
        let height = area.rows / bandCount
        let nodesOfBands = nodeChunks(atMost: bandCount, multipleOf: Self.groupSize)

        var places: [EntryPlace] = []
        for (number, nodes) in nodesOfBands.enumerated() {
            let band = area.droppingRows(number * height).topRows(height)
            // Every band is spaced like the first, so that a shorter last band lines up.
            let spacing = Spacing(nodeCount: nodesOfBands[0].count, bandColumns: band.columns)
            places += drawBand(of: nodes, spacing: spacing, on: &canvas, in: band)
        }
        return places
    }

    /// The horizontal distances between the nodes of a band. If there is room, nodes are two
    /// columns apart, and a gap after each group makes them easier to count.
    private struct Spacing {
        /// The number of nodes in a full band.
        let nodeCount: Int
        /// The distance from one node to the next within a group: 1 or 2.
        let step: Int
        /// The further columns between two groups: 0 or 1.
        let groupGap: Int

        init(nodeCount: Int, bandColumns: Int) {
            self.nodeCount = nodeCount
            let room = bandColumns - labelColumnsBeforeSpacing
            let widthWithGroupGaps = nodeCount + (nodeCount - 1) / groupSize
            let widthWithAllGaps = widthWithGroupGaps + (nodeCount - 1)
            step = widthWithAllGaps <= room ? 2 : 1
            groupGap = widthWithGroupGaps <= room ? 1 : 0
        }

        /// Returns the column of the node at `position` in its band, counted from the first node.
        func column(at position: Int) -> Int { position * step + position / groupSize * groupGap }

        /// The width of a full band without its labels.
        var width: Int { column(at: nodeCount - 1) + 1 }
    }

    private func drawBand(
        of nodes: Range<Int>, spacing: Spacing, on canvas: inout Canvas, in band: Rect
    ) -> [EntryPlace] {
        // The labels, each with a blank after it, take what they want of the room that is left.
        let entries = entries
        let wantedLabelColumns = entries.reduce(Self.usualLabelColumns) {
            max($0, $1.label().displayWidth + 1)
        }
        let labelColumns = min(wantedLabelColumns, band.columns - spacing.width)
        let nodeColumns = (0..<nodes.count).map {
            band.column + labelColumns + spacing.column(at: $0)
        }

        drawCornerHeading(on: &canvas, in: band.leftColumns(labelColumns))
        for position in stride(from: 0, to: nodes.count, by: Self.groupSize) {
            let name = names[nodes.lowerBound + position]
            let column = nodeColumns[position]
            guard column + name.displayWidth <= band.endColumn else { continue }
            canvas.write(name, column: column, row: band.row, style: .label)
        }

        // The selected node is marked in the first entry only.
        return entries.enumerated().map { number, entry in
            let line = band.line(1 + number)
            let style = sets.style(of: entry)
            drawLabel(of: entry, on: &canvas, in: line.leftColumns(labelColumns))
            for (index, column) in zip(nodes, nodeColumns) {
                canvas[column, line.row] = cell(of: entry, at: index, style: style)
                let isMarked = index == selectedNode?.index && number == 0
                if isMarked { canvas[column, line.row].style = .selected }
            }
            return (line, entry.newestValue)
        }
    }
}
