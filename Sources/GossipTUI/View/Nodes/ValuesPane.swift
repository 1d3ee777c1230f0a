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
/// `ValueSetChart` draws the chart or, while values overlap, `ValueRaster`. The title explains the
/// symbols.
struct ValuesPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// All values, in ranges that have the same holders; nil to use only the snapshot's recent
    /// values.
    var ranges: [HeldRange]?
    /// The end (exclusive) of the values that the user has scrolled back to; nil for the newest.
    var scrollEnd: Int?
    /// The value that the user has selected, which the chart marks; nil for none.
    var selected: ValueID?
    /// The selected node, whose set is written out below the chart; nil for none.
    var node: NodeID?
    /// The value that the dashboard has chosen to follow on the map; nil for none. It counts only
    /// while the user has `selected` none.
    var automaticValue: ValueID?
    /// The area that the pane will get, which decides what its title explains; nil if unknown.
    var area: Rect?
    /// The sides of the partition; nil if no link is cut.
    var sides: PartitionSides?

    /// The most rows for the selected node's set while each node has a row in the chart.
    private static let maxSetRows = 3

    // MARK: The title and the summary

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        if let area, let raster = raster(of: chartData, in: area) {
            return titles(of: raster).first { $0.displayWidth <= columns } ?? "value sets"
        }

        // The name is shortened to `values` before a shorter note is tried.
        let titles = titleNotes.flatMap { ["value sets ── \($0)", "values ── \($0)"] }
        return titles.first { $0.displayWidth <= columns } ?? "value sets"
    }

    private func titles(of raster: ValueRaster) -> [String] {
        // The remarks, the most important first.
        var remarks: [String] = []
        if raster.valueStride > 1 { remarks.append("every \(raster.valueStride.ordinal) value") }
        if raster.nodeStride > 1 { remarks.append("every \(raster.nodeStride.ordinal) node") }
        let samplesBoth = remarks.count == 2
        let scrollRemark = "PgDn for newer"
        if scrollEnd != nil { remarks.append(scrollRemark) }
        if !raster.nodesLackingOlderValues.isEmpty {
            remarks.append("\(raster.olderSign) lacks older")
        }

        var meanings = ["who has which value", "who has what"]
        if raster.marksEmptyDots, hasPresumedValues {
            meanings = presumedLegends
        } else if !raster.hasLegend {
            meanings =
                raster.marksEmptyDots
                ? matrixLegends(hasPartialCells: false) : meanings + ["\(raster.fullGlyph) has"]
        }

        // A remark matters more than the meaning of the dots.
        var titles: [String] = []
        for count in (0...remarks.count).reversed() {
            let kept = Array(remarks.prefix(count))
            titles += meanings.map { "value sets ── " + ([$0] + kept).joined(separator: ", ") }
            guard count > 0 else { break }

            let note = kept.joined(separator: ", ")
            if count == 1, raster.valueStride > 1 { titles.append("value sets ── showing \(note)") }
            titles += ["value sets ── \(note)", "sets ── \(note)"]
            if samplesBoth, count == 2 { titles.append("sample of nodes and values") }
            // Old values are solid, so without this remark all nodes would seem up to date.
            if count > 1, kept.last == scrollRemark {
                if raster.nodeStride == 1 { titles.append("\(remarks[0]), PgDn: newer") }
                titles.append("sample, \(scrollRemark)")
            }
        }
        return titles
    }

    /// A real node is *presumed* to hold a value if that is inferred from its messages, and no read
    /// has shown the value yet.
    private var hasPresumedValues: Bool {
        snapshot.recentValues.contains { !$0.presumedHolders.isEmpty }
    }

    private var presumedLegends: [String] {
        let presumed = ClusterGlyphs(glyphs).presumedValue
        return ["■ read, \(presumed) inferred", "\(presumed) inferred"]
    }

    /// The wordings of the note after the pane's name.
    private var titleNotes: [String] {
        if let scrollEnd {
            return ["up to \(scrollEnd - 1), PgDn for newer", "up to \(scrollEnd - 1)"]
        }

        if hasPresumedValues { return presumedLegends }

        // The form of the chart depends on its area. If that is unknown, assume a plain matrix.
        guard let area else { return matrixLegends(hasPartialCells: false) }
        let chart = chart(of: chartData, in: area)
        guard chart.isMatrix else { return ["who has each value", "who has it"] }
        return matrixLegends(hasPartialCells: chart.hasMixedRanges)
    }

    /// Returns the legends for a chart with a cell per node and value. A *partial* cell stands for
    /// a range of values, of which its node has only some.
    private func matrixLegends(hasPartialCells: Bool) -> [String] {
        let lacking = ClusterGlyphs(glyphs).missingValue
        let wideAndNarrow =
            hasPartialCells
            ? ["■ has  \(lacking) lacks  ▒ has some", "■ all ▒ some \(lacking) none"]
            : ["■ has  \(lacking) lacks", "■ has \(lacking) lacks"]
        let isAnyNodeDown = snapshot.nodeStates.contains(.down)
        let withDown = isAnyNodeDown ? wideAndNarrow.map { "\($0) ─ down" } : []
        return withDown + wideAndNarrow + ["■ has"]
    }

    func summary(within columns: Int) -> StyledText {
        guard snapshot.valueCount > 0 else { return .faint("none broadcast yet") }
        return .joining(
            [
                .metric(snapshot.valueCount.grouped) + .label(" broadcast"), spreadText,
                .faint("of the newest \(snapshot.recentValues.count.grouped)"),
            ], within: columns)
    }

    private var spreadText: StyledText {
        let liveCount = snapshot.liveCount
        guard liveCount > 0 else { return StyledText("all nodes are down", .crashed) }
        let incomplete = snapshot.recentValues.count { $0.holderCount < liveCount }
        return incomplete == 0
            ? StyledText("all complete", .informed)
            : .metric(incomplete.grouped)
                + .label(snapshot.phase == .finished ? " not everywhere" : " still spreading")
    }

    // MARK: The chart and the node's set

    func draw(on canvas: inout Canvas, in area: Rect) {
        let sets = chartData
        guard !sets.isEmpty else {
            let text = "No value yet. This pane will show the values of each node."
            return canvas.write(text, wrappedIn: area)
        }
        if let raster = raster(of: sets, in: area) {
            raster.draw(on: &canvas)
        } else {
            chart(of: sets, in: area).draw(on: &canvas)
        }

        let below = area.bottomRows(setRows(in: area))
        guard let node, snapshot.nodeStates.indices.contains(node.index), below.rows > 0 else {
            return
        }
        let name = StyledText.metric(snapshot.label(of: node))
        guard snapshot.nodeStates[node.index] != .down else {
            return canvas.writeLine(name + StyledText(" is down", .crashed), in: below)
        }
        let lines = sets.lines(
            of: node, after: name + .label(" has "), columns: area.columns, rows: below.rows)
        canvas.write(lines, in: below.bottomRows(lines.count))
    }

    /// The data of the chart. In a partition with two sides, values are grouped by the side that
    /// holds them.
    private var chartData: ValueSets {
        let all = ranges ?? snapshot.recentValues.reduce(into: [HeldRange]()) { $0.add($1) }
        var sets = ValueSets(all, liveCount: snapshot.liveCount)
        sets.scrollEnd = scrollEnd
        sets.selected = selected
        sets.automaticValue = automaticValue

        if let sides, sides.sideCount == 2 {
            let firstSide = sides.both[0].nodes
            sets.setPartition(
                by: firstSide, names: sides.both.map(\.name), arePlaces: sides.areCalledLeftAndRight
            )
        }
        return sets
    }

    /// Returns the value at a point of the area, or the newest of a range; nil if there is none.
    func value(at point: Point, in area: Rect) -> ValueID? {
        if let raster = raster(of: chartData, in: area) { return raster.value(at: point) }

        // Only drawing finds the places of the values. A canvas without cells discards the picture.
        var emptyCanvas = Canvas(columns: 0, rows: 0)
        let places = chart(of: chartData, in: area).draw(on: &emptyCanvas)
        return places.first { $0.place.contains(point) }?.value
    }

    /// Returns the number of rows below the chart for the selected node's set.
    private func setRows(in area: Rect) -> Int {
        guard node != nil, area.rows > 2 else { return 0 }

        // If the chart can have a heading and a row for each node, the set gets only spare rows.
        let nodeCount = snapshot.nodeStates.count
        let headingRows = 1
        let spareRows = area.rows - headingRows - nodeCount
        if spareRows >= 0 { return min(Self.maxSetRows, spareRows) }

        // A raster keeps its form when a node is selected; the map's caption has its numbers.
        if snapshot.hasOverlappingValues {
            return area.rows > ValueRaster.preferredRows(nodeCount: nodeCount) ? 1 : 0
        }

        // Otherwise the set gets one row, or a quarter of the pane if there are also too many nodes
        // for a column each.
        let hasColumnPerNode = nodeCount <= area.columns
        return hasColumnPerNode ? 1 : max(1, area.rows / 4)
    }

    private func raster(of sets: ValueSets, in area: Rect) -> ValueRaster? {
        guard snapshot.hasOverlappingValues else { return nil }
        var raster = ValueRaster(
            sets, in: snapshot, glyphs: glyphs, area: area.topRows(area.rows - setRows(in: area)))
        raster.selectedNode = node
        return raster
    }

    private func chart(of sets: ValueSets, in area: Rect) -> ValueSetChart {
        ValueSetChart(
            sets, in: snapshot, glyphs: glyphs, selectedNode: node,
            area: area.topRows(area.rows - setRows(in: area)))
    }
}
