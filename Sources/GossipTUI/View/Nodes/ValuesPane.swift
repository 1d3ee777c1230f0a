import Drawing
import Engine
import Text

/// The values that each node holds: a chart, and below it the set of the selected node.
///
/// ```
///  value n0   n5   n10  n15  n20
///   0-30 ■■■■■■■■■■■■■■■■■■■■■■■■■
///     31 ··■···■■■·■■■■■·■■■···■··
///  n12 has {0-31}
/// ```
///
/// `ValueSets` prepares the data, and `ValueSetChart` chooses the form of the chart and draws it.
/// This pane adds the title, which explains the symbols, and the set of the node. `NodesView`
/// creates it.
struct ValuesPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// All values, in ranges that have the same holders; nil to use only the snapshot's recent
    /// values.
    var ranges: [HeldRange]?
    /// The end (exclusive) of the values that the user has scrolled back to; nil for the newest.
    var scrollEnd: Int?
    /// The value that the user has asked to follow, which the chart marks; nil for none.
    var selected: ValueID?
    /// The selected node, whose set is written out below the chart; nil for none.
    var node: NodeID?
    /// The value that the dashboard itself has chosen for the map, which the map shows unless a
    /// value is `selected`; nil for none.
    var focus: ValueID?
    /// The area that the pane will get, which decides what its title explains; nil if unknown.
    var area: Rect?
    /// The sides of the partition; nil if no link is cut.
    var sides: PartitionSides?

    /// The most rows for the selected node's set while each node has a row in the chart.
    private static let maxSetRows = 3

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        // A holder is presumed if messages imply that a real node has a value, but no read has
        // shown the value yet.
        let hasPresumedHolders = snapshot.recentValues.contains { !$0.presumedHolders.isEmpty }
        let presumed: Unicode.Scalar = glyphs == .braille ? "□" : "o"
        let notes: [String] =
            if let scrollEnd {
                ["up to \(scrollEnd - 1), PgDn for newer", "up to \(scrollEnd - 1)"]
            } else if hasPresumedHolders {
                ["■ read, \(presumed) inferred", "\(presumed) inferred"]
            } else {
                symbolNotes
            }

        // The name is shortened to `values` before a shorter note is tried.
        let titles = notes.flatMap { ["value sets ── \($0)", "values ── \($0)"] }
        return titles.first { $0.columns <= columns } ?? "value sets"
    }

    /// The explanations of the symbols in use, longest first.
    private var symbolNotes: [String] {
        // Only the matrix form of the chart, with a cell per node and value, has these symbols.
        let chart = area.map { self.chart(of: sets, in: $0) }
        if let chart, !chart.isMatrix { return ["who has each value", "who has it"] }

        let lacking = ClusterGlyphs(glyphs).missingValue
        // A cell can stand for a range of values, of which its node may have only some.
        let hasPartialCells = chart?.hasMixedRanges ?? false
        let notes =
            hasPartialCells
            ? ["■ has  \(lacking) lacks  ▒ has some", "■ all ▒ some \(lacking) none"]
            : ["■ has  \(lacking) lacks", "■ has \(lacking) lacks"]
        let withDown = snapshot.nodeStates.contains(.down) ? notes.map { "\($0) ─ down" } : []
        return withDown + notes + ["■ has"]
    }

    /// The data of the chart. If a partition has two sides, the nodes are grouped by side.
    private var sets: ValueSets {
        let all = ranges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        var sets = ValueSets(all, liveCount: snapshot.liveCount)
        sets.end = scrollEnd
        sets.selected = selected
        sets.focus = focus

        if let sides, sides.count == 2 {
            sets.gather(
                by: sides.both[0].nodes, names: sides.both.map(\.name), arePlaces: sides.arePlaces)
        }
        return sets
    }

    /// Returns the value at a point of the area, or the newest of a range; nil if there is none.
    func value(at point: Point, in area: Rect) -> ValueID? {
        // Drawing returns the places of the values, so the chart is drawn on an empty canvas.
        var emptyCanvas = Canvas(columns: 0, rows: 0)
        let places = chart(of: sets, in: area).draw(on: &emptyCanvas)
        return places.first { $0.place.contains(point) }?.value
    }

    func summary(within columns: Int) -> StyledText {
        guard snapshot.valueCount > 0 else { return .faint("none broadcast yet") }
        return .joining(
            [
                .metric(snapshot.valueCount.grouped) + .label(" broadcast"), spreadText,
                .faint("of the newest \(snapshot.recentValues.count.grouped)"),
            ], within: columns)
    }

    /// The number of newest values that have not reached every node.
    private var spreadText: StyledText {
        let liveCount = snapshot.liveCount
        guard liveCount > 0 else { return StyledText("all nodes are down", .crashed) }
        let incomplete = snapshot.recentValues.count { $0.holderCount < liveCount }
        return incomplete == 0
            ? StyledText("all complete", .informed)
            : .metric(incomplete.grouped)
                + .label(snapshot.phase == .finished ? " not everywhere" : " still spreading")
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let sets = sets
        guard !sets.isEmpty else {
            let text = "No value yet. This pane will show the values of each node."
            return canvas.write(text, wrappedIn: area)
        }
        chart(of: sets, in: area).draw(on: &canvas)

        let below = area.lowest(setRows(in: area))
        guard let node, snapshot.nodeStates.indices.contains(node.index), below.rows > 0 else {
            return
        }
        let name = StyledText.metric(snapshot.label(of: node))
        guard snapshot.nodeStates[node.index] != .down else {
            return canvas.writeLine(name + StyledText(" is down", .crashed), in: below)
        }
        let lines = sets.lines(
            of: node, after: name + .label(" has "), columns: area.columns, rows: below.rows)
        canvas.write(lines, in: below.lowest(lines.count))
    }

    /// Returns the number of rows below the chart for the selected node's set.
    private func setRows(in area: Rect) -> Int {
        guard node != nil, area.rows > 2 else { return 0 }

        // If the chart can have a heading and a row for each node, the set gets only spare rows.
        let nodeCount = snapshot.nodeStates.count
        let headingRows = 1
        let spareRows = area.rows - headingRows - nodeCount
        if spareRows >= 0 { return min(Self.maxSetRows, spareRows) }

        // Otherwise the set gets one row, or a quarter of the pane if there are also too many nodes
        // for a column each.
        let hasColumnPerNode = nodeCount <= area.columns
        return hasColumnPerNode ? 1 : max(1, area.rows / 4)
    }

    /// Returns the chart, which gets the rows of `area` above the selected node's set.
    private func chart(of sets: ValueSets, in area: Rect) -> ValueSetChart {
        ValueSetChart(
            sets, in: snapshot, glyphs: glyphs, selectedNode: node,
            area: area.highest(area.rows - setRows(in: area)))
    }
}
