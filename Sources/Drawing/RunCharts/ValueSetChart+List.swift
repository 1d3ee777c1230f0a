import Engine
import Text

/// The form `list`. An entry's line has its label, a bar for the share of the live nodes that hold
/// all its values, and a description of these holders.
///
/// ```
///  0-30 ▰▰▰▰▰▰ all 29 nodes
///    31 ▰▰▰▰▰▱ all but MIT, UTAH
///    32 ▰▰▱▱▱▱ RAND, SDC and 7 more
/// ```
extension ValueSetChart {
    /// The least width of the labels, without the blank after them.
    private static let minListLabelColumns = 3

    func drawList(on canvas: inout Canvas) -> [EntryPlace] {
        let entries = entries
        let widestLabel = entries.reduce(Self.minListLabelColumns) {
            max($0, $1.label().displayWidth)
        }
        let labelColumns = min(area.columns, widestLabel + 1)

        // The bar, a blank and the description share the rest of the line. The bar always leaves
        // room for a count. If nodes have names, it takes at most a sixth, to leave room for them.
        let total = max(1, sets.liveCount)
        let room = area.columns - labelColumns
        let widestCount = "\(total.grouped) of \(total.grouped) nodes".displayWidth
        let roomBesideCount = max(0, room - widestCount - 1)
        let hasNames = !names.isEmpty
        let barColumns = hasNames ? min(roomBesideCount, room / 6) : roomBesideCount
        let textColumns = room - barColumns - 1

        return entries.enumerated().map { number, entry in
            let line = area.line(number)
            drawLabel(of: entry, on: &canvas, in: line.leftColumns(labelColumns))

            // Even a single holder fills a cell of the bar.
            let holders = entry.holders
            let holderCount = holders.count
            let leastFilled = holderCount > 0 ? 1 : 0
            let filled = min(barColumns, max(leastFilled, holderCount * barColumns / total))
            let bar = StyledText.bar(filled, of: barColumns, sets.style(of: entry), isThin: true)

            // Each of several values may have holders although no node holds them all, so "no node"
            // would mislead.
            let isScattered = holderCount == 0 && entry.values.count > 1
            let text = isScattered ? "none has all" : description(of: holders, within: textColumns)
            canvas.writeLine(bar + .label(" " + text), in: line.droppingColumns(labelColumns))
            return (line, entry.newestValue)
        }
    }

    /// Returns the names of the holders, `RAND, SDC and 7 more`, or of the other live nodes if
    /// those are fewer, `all but MIT, UTAH`. If not even one name fits, returns `9 of 29 nodes`.
    private func description(of holders: NodeSet, within columns: Int) -> String {
        let count = holders.count
        let total = sets.liveCount
        guard count > 0 else { return "no node" }
        guard count < total else { return total == 1 ? "1 node" : "all \(total.grouped) nodes" }

        let listsHolders = 2 * count <= total
        let listedNodes = names.indices.lazy.filter { index in
            guard states[index] != .down else { return false }
            let isHolder = holders.contains(NodeID(index))
            return listsHolders ? isHolder : !isHolder
        }

        // Add one name after the other, and keep the last text that fits. A text that is too wide
        // does not end the search, since the complete list needs no "and 1 more".
        var fittingText = "\(count.grouped) of \(total.grouped) nodes"
        var list = listsHolders ? "" : "all but "
        var unnamedCount = listsHolders ? count : total - count
        for (position, index) in listedNodes.enumerated() {
            guard list.displayWidth <= columns else { break }
            list += (position > 0 ? ", " : "") + names[index]
            unnamedCount -= 1
            let text = unnamedCount > 0 ? "\(list) and \(unnamedCount.grouped) more" : list
            if text.displayWidth <= columns { fittingText = text }
        }
        return fittingText
    }
}
