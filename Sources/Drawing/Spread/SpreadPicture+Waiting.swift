import Engine
import Text

/// The strip at the right edge of the picture, for the nodes that wait for the value. The rest of
/// the picture is the `tree`, which has each node below the node that sent it the value.
///
/// A *place* is the spot at which one node is drawn, with its name or as a nameless *dot*. If the
/// strip has room for places, it is a list (left). Otherwise it is a count above a gauge (right).
///
/// ```
/// ┊not yet      not yet
/// ┊n5           412
/// ┊n6           ░░░░░░
/// ```
///
/// The list and the count cover different nodes:
///
///     a node outside the tree that      listed   counted
///     lacks the value, and is not down  yes      yes
///     is down                           yes      no
///     has the value, path unknown       yes      no
///
/// The last case occurs with real programs: a client's read can show the value at a node although
/// no message was seen. `tree.hasReached` is true for such a node, but `tree.contains` is false.
extension SpreadPicture {
    /// Returns the places of the nodes that are not in the tree; empty if they are only counted.
    func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        let waitingNodes = (0..<tree.nodeCount).map(NodeID.init).filter { !tree.contains($0) }
        return waitingNodes.enumerated().map { rank, node in
            geometry.waiting.place(of: node, rank: rank)
        }
    }

    /// Draws the nodes that the value has not reached: one by one if they have places, and
    /// otherwise as their number above a gauge.
    func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        // The first column of the waiting area is for a divider, and for the signs of nodes.
        let strip = geometry.waiting.area.droppingColumns(1)
        guard strip.columns > 0 else { return }

        // 1. The list. A named node has its sign, such as that of a crash, before it.
        let places = waitingPlaces(in: geometry)
        let listsNodes = !places.isEmpty
        let divider = geometry.waiting.area.leftColumns(1).topRows(places.count + 1)
        if listsNodes { canvas.fill(divider, with: Cell(glyph: "┊", style: .frame)) }
        for place in places {
            draw(place, on: &canvas)
            if !place.isDot, let sign = sign(of: place.node) {
                canvas[place.area.column - 1, place.area.row] = sign
            }
        }

        // 2. The heading, as long as the count is above zero. After that, `all 25` may close the
        // tree, beside its last row. It is left out if the list still occupies the strip.
        let states = map.snapshot.nodeStates
        let waitingCount = states.indices.count {
            states[$0] != .down && !tree.hasReached(NodeID($0))
        }
        guard waitingCount > 0 else {
            let lastRow = strip.line(geometry.scale.line(ofHop: tree.hops.count - 1))
            if !listsNodes { drawCompletion(on: &canvas, in: lastRow) }
            return
        }
        canvas.writeLine(.label(geometry.waiting.heading), in: strip)

        // 3. Without places, the number of waiting nodes above a gauge. The gauge's height is their
        // share of all nodes, rounded up.
        guard !listsNodes else { return }
        canvas.writeLine(.metric(waitingCount.grouped), in: strip.line(1))
        let gauge = strip.droppingRows(2).leftColumns(strip.columns - 1)
        let height = (gauge.rows * waitingCount + states.count - 1) / states.count
        canvas.fill(gauge.topRows(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Writes `all 25` into `area` if all 25 nodes of the cluster have the value.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        // `valueSpread` is the snapshot's record of the nodes that hold the value now. Snapshots keep
        // it only for recent values. For an older value, assume that all live nodes have it.
        let holderCount = valueSpread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == tree.nodeCount else { return }
        let words = "all \(tree.nodeCount.grouped)"
        let text = StyledText(words.columns <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }
}
