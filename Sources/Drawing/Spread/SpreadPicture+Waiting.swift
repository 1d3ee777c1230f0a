import Engine
import Text

/// The strip at the right edge of the picture, for the nodes that wait for the value. The rest of
/// the picture is the `treeSoFar`, which has each node below the node that sent it the value.
///
/// The strip is a *list* of the nodes if there is room, and otherwise a *count* above a gauge:
///
/// ```
/// A list:  ┊not yet      A count:  not yet
///          ┊n5                     412
///          ┊n6                     ░░░░░░
/// ```
///
/// The list has every node that is not in the tree. The count leaves out two kinds of them: nodes
/// that are down, and nodes that have got the value, but by an unknown path.
extension SpreadPicture {
    /// The number of all nodes, in the tree or not.
    private var clusterSize: Int { map.snapshot.nodeStates.count }

    /// Returns the places of the nodes that are not in the tree; empty if they are only counted.
    func waitingPlaces(in geometry: Geometry) -> [Place] {
        guard geometry.waiting.hasPlaces else { return [] }
        let listedNodes = (0..<clusterSize).map(NodeID.init).filter { !treeSoFar.contains($0) }
        return listedNodes.enumerated().map { rank, node in
            geometry.waiting.place(of: node, rank: rank)
        }
    }

    /// Draws the strip: the list or the count, and a heading until all live nodes are reached.
    func drawWaiting(in geometry: Geometry, on canvas: inout Canvas) {
        // The first column is for the list's divider `┊`.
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
            drawCount(unreachedCount, on: &canvas, in: strip)
        } else {
            // The strip is empty, and has room for a closing note beside the tree's last row.
            let lastRow = strip.line(geometry.scale.line(ofHop: treeSoFar.depth))
            drawCompletion(on: &canvas, in: lastRow)
        }

        if unreachedCount > 0 { canvas.writeLine(.label(geometry.waiting.heading), in: strip) }
    }

    /// Draws a divider, and each node as its name or, if names do not fit, as a dot. Before a name
    /// stands the sign of the node's state, such as that of a crash, if it has one.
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
    /// the cluster, rounded up.
    private func drawCount(_ count: Int, on canvas: inout Canvas, in strip: Rect) {
        canvas.writeLine(.metric(count.grouped), in: strip.line(1))
        let gauge = strip.droppingRows(2).leftColumns(strip.columns - 1)
        let height = (gauge.rows * count + clusterSize - 1) / clusterSize
        canvas.fill(gauge.topRows(height), with: Cell(glyph: "░", style: .faint))
    }

    /// Writes `all 25` into `area` if all 25 nodes of the cluster have the value.
    private func drawCompletion(on canvas: inout Canvas, in area: Rect) {
        // If the value is so old that it is no longer tracked, assume that live nodes have it.
        let holderCount = valueSpread?.holderCount ?? map.snapshot.liveCount
        guard holderCount == clusterSize else { return }
        let words = "all \(clusterSize.grouped)"
        let text = StyledText(words.displayWidth <= area.columns ? words : "all", .informed)
        canvas.writeLine(text, in: area)
    }
}
