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
    /// The holders of all values; nil to use only the values of the snapshot.
    var ranges: [HeldRange]?
    /// One more than the newest value that the user has scrolled to; nil for the newest values.
    var end: Int?
    /// The marked value; nil for none.
    var selected: ValueID?
    /// The node whose set is written out; nil for none.
    var node: NodeID?
    /// The value that the map follows; nil for none.
    var focus: ValueID?
    /// The area that the pane will get, which decides what its title explains; nil if unknown.
    var area: Rect?
    /// The sides of the partition; nil if no link is cut.
    var sides: PartitionSides?

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        // A holder is presumed if messages imply that a real node has a value, but no read has
        // shown the value yet.
        let hasPresumedHolders = snapshot.recentValues.contains { !$0.presumedHolders.isEmpty }
        let presumed = ClusterGlyphs(glyphs).pick("□", "o", "o")
        let notes: [String] =
            if let end {
                ["up to \(end - 1), PgDn for newer", "up to \(end - 1)"]
            } else if hasPresumedHolders {
                ["■ read, \(presumed) inferred", "\(presumed) inferred"]
            } else {
                symbolNotes
            }

        // The symbols matter more than the pane's whole name.
        let titles = notes.flatMap { ["value sets ── \($0)", "values ── \($0)"] }
        return titles.first { $0.columns <= columns } ?? "value sets"
    }

    /// The explanations of the symbols in use, longest first.
    private var symbolNotes: [String] {
        let chart = area.map { self.chart(of: sets, in: $0) }
        if let chart, !chart.isMatrix { return ["who has each value", "who has it"] }

        let lacking = ClusterGlyphs(glyphs).missingValue
        let notes =
            chart?.hasMixedRanges == true
            ? ["■ has  \(lacking) lacks  ▒ has some", "■ all ▒ some \(lacking) none"]
            : ["■ has  \(lacking) lacks", "■ has \(lacking) lacks"]
        let withDown = snapshot.nodeStates.contains(.down) ? notes.map { "\($0) ─ down" } : []
        return withDown + notes + ["■ has"]
    }

    /// The data of the chart. If a partition has two sides, the nodes are grouped by side.
    private var sets: ValueSets {
        let all = ranges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        var sets = ValueSets(all, liveCount: snapshot.liveCount)
        sets.end = end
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

    /// Returns the number of rows for the selected node's set. It never takes a row that would
    /// let each node have its own.
    private func setRows(in area: Rect) -> Int {
        guard node != nil, area.rows > 2 else { return 0 }
        let nodeCount = snapshot.nodeStates.count
        let spareRows = area.rows - 1 - nodeCount
        if spareRows >= 0 { return min(3, spareRows) }

        // There are too many nodes for a row each.
        return nodeCount > area.columns ? max(1, area.rows / 4) : 1
    }

    /// Returns the chart, which gets the rows of `area` above the selected node's set.
    private func chart(of sets: ValueSets, in area: Rect) -> ValueSetChart {
        ValueSetChart(
            sets, in: snapshot, glyphs: glyphs, selectedNode: node,
            area: area.highest(area.rows - setRows(in: area)))
    }
}
