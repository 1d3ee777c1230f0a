import Engine
import Text

/// The strip at the right edge of the picture, for the nodes that wait for the value. The rest of
/// the picture is the `treeSoFar`, which has each node below the node that sent it the value.
///
/// If there is room, the strip *lists* the nodes that are not in the tree (left). Otherwise it
/// *counts* the live nodes that the value has not reached, above a gauge (right).
///
/// ```
/// ┊not yet      not yet
/// ┊n5           412
/// ┊n6           ░░░░░░
/// ```
///
/// The list can have more nodes than the count. It includes waiting nodes that are down, and nodes
/// that got the value by an unknown path and so have no place in the tree.
extension SpreadPicture {
    /// Returns the places of the nodes that are not in the tree; empty if they are only counted.
    func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        let listedNodes = (0..<treeSoFar.nodeCount).map(NodeID.init).filter {
            !treeSoFar.contains($0)
        }
        return listedNodes.enumerated().map { rank, node in
            geometry.waiting.place(of: node, rank: rank)
        }
    }

    /// Draws the strip: the list or the count, and a heading until all live nodes are reached.
    func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        // The first column is for the divider `┊`, and for signs such as that of a crashed node.
        let strip = geometry.waiting.area.droppingColumns(1)
        guard strip.columns > 0 else { return }

        let places = waitingPlaces(in: geometry)
        let states = map.snapshot.nodeStates
        let unreachedCount = states.indices.count {
            states[$0] != .down && !treeSoFar.hasReachedByAnyPath(NodeID($0))
        }

        if !places.isEmpty {
            drawList(places, on: &canvas, in: geometry.waiting.area)
        } else if unreachedCount > 0 {
            drawCount(unreachedCount, of: states.count, on: &canvas, in: strip)
        } else {
            // The strip is empty, and has room for a closing note beside the tree's last row.
            let lastRow = strip.line(geometry.scale.line(ofHop: treeSoFar.hops.count - 1))
            drawCompletion(on: &canvas, in: lastRow)
        }

        if unreachedCount > 0 { canvas.writeLine(.label(geometry.waiting.heading), in: strip) }
    }

    /// Draws a divider, and each node as its name or, if names do not fit, as a dot. A name has the
    /// sign of the node's state, such as that of a crash, before it.
    private func drawList(_ places: [Place], on canvas: inout Canvas, in area: Rect) {
        let divider = area.leftColumns(1).topRows(places.count + 1)
        canvas.fill(divider, with: Cell(glyph: "┊", style: .frame))
        for place in places {
            draw(place, on: &canvas)
            if !place.isDot, let sign = sign(of: place.node) {
                canvas[place.area.column - 1, place.area.row] = sign
            }
        }
    }

    /// Writes `count` below the heading's line, and below that a gauge whose height is its share of
    /// `nodeCount`, rounded up.
    private func drawCount(
        _ count: Int, of nodeCount: Int, on canvas: inout Canvas, in strip: Rect
    ) {
        canvas.writeLine(.metric(count.grouped), in: strip.line(1))
        let gauge = strip.droppingRows(2).leftColumns(strip.columns - 1)
        let height = (gauge.rows * count + nodeCount - 1) / nodeCount
        canvas.fill(gauge.topRows(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Writes `all 25` into `area` if all 25 nodes of the cluster have the value.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        // `valueSpread` is nil for a value too old to be tracked. Assume that live nodes have it.
        let holderCount = valueSpread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == treeSoFar.nodeCount else { return }
        let words = "all \(treeSoFar.nodeCount.grouped)"
        let text = StyledText(words.columns <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }
}
