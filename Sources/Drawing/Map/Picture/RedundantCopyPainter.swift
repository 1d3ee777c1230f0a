import Engine

/// Draws the marks that the redundant copies of the value in focus leave behind. In flight, such a
/// copy is a hollow arrowhead, and that arrowhead stays where it has arrived.
///
/// ```
/// n0 ───▸ n1
/// ▾       ▾       n5 and n6 got the value from above, and then sent it to each other.
/// n5 ◁──▷ n6
/// ```
struct RedundantCopyPainter {
    let scene: ClusterScene

    func draw(on canvas: inout Canvas) {
        guard scene.pane.marksRedundantCopies, !scene.layout.isGrouped, !scene.plan.input.isMoving
        else { return }

        var marked = Set<Point>()
        for copy in scene.pane.redundantCopies {
            guard
                let port = endOfLine(of: copy, on: canvas)
                    ?? blankPort(of: copy.destination, on: canvas)
            else {
                continue
            }
            // Both directions of a short link end in the same cell.
            let isShared = !marked.insert(port.cell).inserted
            let glyph =
                isShared ? scene.glyphs.twoHollowHeads : scene.glyphs.hollowHead(port.heading)
            canvas[port.cell] = Cell(glyph: glyph, style: ClusterPane.landedCopyStyle)
        }
    }

    /// Returns the cell at which the line of `copy` ends; nil if it has no line, or if that cell
    /// shows the value's path.
    private func endOfLine(of copy: RedundantCopy, on canvas: Canvas) -> ClusterScene.Port? {
        guard let index = scene.plan.link(from: copy.source, to: copy.destination) else {
            return nil
        }
        let link = scene.plan.links[index]
        let isForward = link.source == copy.source
        let steps = link.route.steps
        let end = steps[isForward ? steps.count - 1 : 0]
        guard canvas[end.cell].style != .tree else { return nil }
        return (end.cell, isForward ? end.forward : end.backward)
    }

    /// Returns the best port of `node` in which nothing is drawn; nil if there is none.
    private func blankPort(of node: NodeID, on canvas: Canvas) -> ClusterScene.Port? {
        scene.openPorts(of: node).first { canvas[$0.cell] == .blank }
    }
}

extension ClusterPane {
    /// The style of the mark that a redundant copy leaves. It has no colour, so that the value's
    /// path stays the main thing.
    static let landedCopyStyle = Style.label
    /// The most marks per node, on average. A grid has fewer than two. The many copies of a dense
    /// graph would only surround every node.
    private static let maxMarksPerNode = 2

    var marksRedundantCopies: Bool {
        (1...Self.maxMarksPerNode * max(1, snapshot.neighbors.count))
            .contains(redundantCopies.count)
    }
}
