import Engine
import Text

/// Draws each `LinkLabel` as it looks when no message is passing, and the faults of its links. The
/// sign of a fault replaces the label's arrow.
///
/// ```
///  n15 n16
///  →6  →8
/// ```
struct LabelPainter {
    let scene: ClusterScene

    /// Draws the labels, which are faint unless the followed value or the selected node uses them.
    func draw(on canvas: inout Canvas) {
        for label in scene.plan.labels {
            let isTravelled = label.destinations.contains {
                scene.isOnFollowedTree(from: label.source, to: $0)
            }
            let isSelected =
                label.source == scene.pane.selectedNode
                || label.destinations.contains { $0 == scene.pane.selectedNode }
            let ordinaryStyle: Style = isSelected ? .title : .faint
            canvas.write(label, style: isTravelled ? .tree : ordinaryStyle)
        }

        for (text, area) in scene.plan.explanations { canvas.writeLine(text, in: area) }

        markArrivalsOfFollowedValue(on: &canvas)
    }

    /// Draws an arrow, as in `▸ n8`, at each node that got the followed value over a link which the
    /// plan shows only at its ends, such as a label. No line shows that arrival.
    private func markArrivalsOfFollowedValue(on canvas: inout Canvas) {
        for (index, source) in (scene.pane.followedValue?.sources ?? []).enumerated() {
            let receiver = NodeID(index)
            guard let source, scene.plan.showsMessagesOnlyAtEnds(from: source, to: receiver) else {
                continue
            }

            guard let port = scene.entryPort(of: receiver) else { continue }
            canvas[port.cell] = Cell(
                glyph: scene.glyphs.arrows[port.heading.rawValue], style: .tree)
        }
    }

    // MARK: Faults

    func drawFaultMarks(on canvas: inout Canvas) {
        for label in scene.plan.labels {
            if label.hasArrow {
                replaceArrowWithFaultSign(in: label, on: &canvas)
            } else if isCut(label) {
                // A bare `6` has no arrow to replace, so a cut shows by its colour.
                canvas.write(label, style: .cut)
            }
        }
        drawPendingDropsOnLabels(on: &canvas)
    }

    /// Draws the sign of a fault, if one affects a link of the label. A cut wins over other faults.
    private func replaceArrowWithFaultSign(in label: LinkLabel, on canvas: inout Canvas) {
        for fault in scene.snapshot.faults {
            guard let sign = fault.sign(in: scene.glyphs), let links = fault.links else { continue }
            let isImpaired = label.destinations.contains {
                links.contains(from: label.source, to: $0)
            }
            if isImpaired { canvas[label.markCell] = Cell(glyph: sign, style: .warning) }
        }
        if isCut(label) { canvas[label.markCell] = Cell(glyph: scene.glyphs.cut, style: .cut) }
    }

    /// True if one of the links that the label stands for is blocked.
    private func isCut(_ label: LinkLabel) -> Bool {
        guard !scene.snapshot.blockedLinks.isEmpty else { return false }
        return label.destinations.contains {
            scene.snapshot.blockedLinks.contains(from: label.source, to: $0)
        }
    }

    private func drawPendingDropsOnLabels(on canvas: inout Canvas) {
        for case .next(let source, let destination) in scene.pane.pendingDrops.map(\.target) {
            guard let label = scene.plan.label(from: source, to: destination) else { continue }
            canvas[label.markCell] = Cell(glyph: scene.glyphs.cut, style: .cut)
        }
    }
}

extension Canvas {
    mutating func write(_ label: LinkLabel, style: Style) {
        write(label.text, column: label.area.column, row: label.area.row, style: style)
    }
}
