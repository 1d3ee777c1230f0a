import Charts
import Engine
import Text

/// The compact forms of rows, for a tree that is too wide or too deep.
///
/// If the names of the nodes fit, they stand in *chains*: a stroke joins a node to its first child,
/// if both are in the same row.
///
/// ```
/// hop   ms new
/// 1-2 ≤200   2  n1──n2
/// 3-4 ≤400   2  n3──n4
/// ```
///
/// Otherwise, unless histograms are drawn, each row is a *bar*, whose length shows the number of
/// its nodes:
///
/// ```
/// hop  ms new
///   3 300 120  ▁▁▁▁▁▁▁▁
///   4 400 240  ▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁
/// ```
extension SpreadPicture {
    /// The cells after a name: one for a mark, such as `◦` for a redundant copy, and one for `─`.
    private static let columnsAfterName = 2

    /// Returns the places of the nodes, with the longest version of their names that fits into
    /// every row; empty if no version fits.
    func chainPlaces(in geometry: Geometry) -> [Place] {
        let scale = geometry.scale
        let body = geometry.body
        for labels in map.snapshot.nameVersions {
            // All slots are equally wide. The last name of a row needs no cells after it.
            let slotColumns = labels.map(\.displayWidth).reduce(1, max) + Self.columnsAfterName
            let widestRow = scale.maxNodesPerRow * slotColumns - Self.columnsAfterName
            guard widestRow <= body.columns else { continue }

            // Every node of the final tree has a slot, which stays empty until the value arrives.
            var places: [Place] = []
            for row in scale.rows(of: finalTree) {
                for (slot, node) in depthFirstNodes(of: row).enumerated()
                where treeSoFar.contains(node) {
                    let label = labels[node.index]
                    let area = Rect(
                        column: body.column + slot * slotColumns,
                        row: scale.line(ofHop: row.firstHop), columns: label.displayWidth, rows: 1
                    )
                    places.append(Place(node: node, area: area, label: label))
                }
            }
            return places
        }
        return []
    }

    /// Returns the nodes of a row in depth-first order, in which a first child follows its parent.
    private func depthFirstNodes(of row: HopScale.HopRow) -> [NodeID] {
        let nodes = row.hops.flatMap(\.nodes).sorted()
        func subtree(of node: NodeID) -> [NodeID] {
            [node] + nodes.filter { finalTree.parent(of: $0) == node }.flatMap(subtree)
        }
        return nodes.filter { finalTree.hop(of: $0) == row.firstHop }.flatMap(subtree)
    }

    /// Joins each node to the node on its left, if that is its parent.
    func drawChains(_ places: [Place], on canvas: inout Canvas) {
        for (left, right) in zip(places, places.dropFirst()) {
            let isInSameRow = left.area.row == right.area.row
            guard isInSameRow, treeSoFar.parent(of: right.node) == left.node else { continue }
            let between = Rect(
                column: left.area.endColumn, row: left.area.row,
                columns: right.area.column - left.area.endColumn, rows: 1)
            canvas.fill(between, with: Cell(glyph: "─", style: .label))
        }
    }

    /// Draws a bar for each row, in the colours of its nodes, and the name of the selected node.
    func drawBars(in geometry: Geometry, on canvas: inout Canvas) {
        let scale = geometry.scale
        let body = geometry.body

        // The fullest row has the longest bar, with at most two cells for each of its nodes.
        let fullCount = scale.maxNodesPerRow
        let fullLength = max(1, min(body.columns - 1, 2 * fullCount))
        let glyph = glyphs.pick("▁", "▁", "#")

        for row in scale.rows(of: treeSoFar) {
            let line = scale.line(ofHop: row.firstHop)
            let count = row.nodeCount
            let length = max(1, (count * fullLength + fullCount / 2) / fullCount)

            // The row's nodes are spread evenly over the bar. Each cell takes the colour of the
            // node at its middle, which is (cell + ½) / length of the way along.
            var cursor = NodeCursor(remainingHops: row.hops)
            for cell in 0..<length {
                let rankInRow = (2 * cell + 1) * count / (2 * length)
                guard let node = cursor.advance(toRank: rankInRow) else { break }
                canvas[body.column + cell, line] = Cell(glyph: glyph, style: arrivalStyle(of: node))
            }
        }

        guard let node = map.selectedNode, let hop = treeSoFar.hop(of: node) else { return }
        let name = StyledText(map.snapshot.names[node], .selected)
        canvas.writeLine(name, in: body.line(scale.line(ofHop: hop)))
    }

    // MARK: Histograms

    // Histograms of the arrival times are drawn if hops take unequal times. A node two hops from
    // the origin may then get the value after a node five hops away.
    //
    // ```
    //  hop   ms new 0       200     400
    //    1 ≤437  12    ▁▁▁▁▁▁         ▁
    //    2 ≤529  66       ▁▁▂▂▃▂▂▁▁▁    ▁
    //    3 ≤559 236            ▁▂▃▅▇█▆▃▂▁
    // ```

    /// The greatest height, in lines, at which a histogram may touch the one above it.
    private static let maxLinesWithoutGap = 3
    /// The columns that the axis allows for each of its labels.
    private static let columnsPerTick = 8

    /// The horizontal axis, from the moment at which the origin accepted the value to its last
    /// arrival.
    private struct TimeAxis {
        let columns: Int
        let end: TimeSpan

        func column(of time: TimeSpan) -> Int {
            min(columns - 1, Int(time.microseconds * Int64(columns) / max(1, end.microseconds)))
        }
    }

    func drawTimes(in geometry: Geometry, on canvas: inout Canvas) {
        guard geometry.body.columns > 1 else { return }
        let axis = TimeAxis(columns: geometry.body.columns - 1, end: geometry.scale.longestTime)
        drawHistograms(along: axis, in: geometry, on: &canvas)
        drawTicks(of: axis, in: geometry.body, on: &canvas)
        drawSelectedName(along: axis, in: geometry, on: &canvas)
    }

    private func drawHistograms(
        along axis: TimeAxis, in geometry: Geometry, on canvas: inout Canvas
    ) {
        /// Returns the number of the nodes of `hopRow` that arrive in each column.
        func heights(of hopRow: HopScale.HopRow, in tree: SpreadTree) -> [Int] {
            var heights = [Int](repeating: 0, count: axis.columns)
            for node in hopRow.hops.lazy.flatMap(\.nodes) {
                guard let arrival = tree.arrival(at: node) else { continue }
                heights[axis.column(of: arrival.at - arrivals.acceptedAt)] += 1
            }
            return heights
        }

        // The peak is that of the final tree, so that the scale stays while the value spreads as
        // predicted.
        let scale = geometry.scale
        let peak = scale.rows(of: finalTree).flatMap { heights(of: $0, in: finalTree) }.max() ?? 1

        // Each histogram rises from the line of its labels into the free lines above. Line 0 is
        // kept for the times.
        var firstFreeLine = 1
        for hopRow in scale.rows(of: treeSoFar) {
            let labelLine = scale.line(ofHop: hopRow.firstHop)
            let availableLines = labelLine + 1 - firstFreeLine
            let gap = availableLines > Self.maxLinesWithoutGap ? 1 : 0
            let area = geometry.body.droppingRows(firstFreeLine + gap).topRows(availableLines - gap)
            ColumnChart(heights: heights(of: hopRow, in: treeSoFar), peak: peak)
                .draw(on: &canvas, in: area, style: .bar)
            firstFreeLine = labelLine + 1
        }
    }

    /// Writes round times, in milliseconds, into the first line.
    private func drawTicks(of axis: TimeAxis, in body: Rect, on canvas: inout Canvas) {
        // The range covers at least a microsecond, even if all arrivals are at time 0.
        let milliseconds = AxisScale(.linear, range: 0...max(0.001, axis.end.inMilliseconds))
        let maxTickCount = max(2, axis.columns / Self.columnsPerTick)
        for tick in milliseconds.ticks(atMost: maxTickCount) {
            let label = tick.grouped
            let start = axis.column(of: .microseconds(Int64(tick * 1_000)))
            guard start + label.displayWidth <= axis.columns else { continue }
            canvas.write(label, column: body.column + start, row: 0, style: .faint)
        }
    }

    /// Writes the name of the selected node on its histogram, at the time of its arrival. The
    /// origin, hop 0, is not named.
    private func drawSelectedName(
        along axis: TimeAxis, in geometry: Geometry, on canvas: inout Canvas
    ) {
        guard let node = map.selectedNode, let hop = treeSoFar.hop(of: node), hop > 0,
            let arrival = treeSoFar.arrival(at: node)
        else { return }

        let name = StyledText(map.snapshot.names[node], .selected)
        let arrivalColumn = axis.column(of: arrival.at - arrivals.acceptedAt)
        // Move the name to the left if it would run past the end of the axis.
        let start = max(0, min(arrivalColumn, axis.columns - name.columns))
        let line = geometry.body.line(geometry.scale.line(ofHop: hop))
        canvas.writeLine(name, in: line.droppingColumns(start))
    }
}

/// A forward walk through the nodes of a row, hop by hop.
private struct NodeCursor {
    var remainingHops: ArraySlice<SpreadTree.Hop>
    /// The number of nodes in the hops that have been passed.
    var passedCount = 0

    /// Returns the row's node at position `rank`, counted from 0; nil past the end. `rank` must not
    /// decrease from one call to the next.
    mutating func advance(toRank rank: Int) -> NodeID? {
        while let hop = remainingHops.first {
            let rankInHop = rank - passedCount
            if rankInHop < hop.nodes.count { return hop.nodes[rankInHop] }
            passedCount += hop.nodes.count
            remainingHops.removeFirst()
        }
        return nil
    }
}
