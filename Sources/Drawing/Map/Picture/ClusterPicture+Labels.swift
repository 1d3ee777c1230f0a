import Engine
import Text

/// The links that are drawn as labels. For a link that gets no line, the `LinkPlan` can put a label
/// at the sender instead: `→8` stands for a link to n8.
///
/// ```
///  n15 n16
///  →6  →8
/// ```
///
/// This file draws the labels as they look when no message is passing, and the faults of their
/// links. The sign of a fault replaces the label's arrow.
///
/// The followed value is the value whose path through the cluster is drawn, in the style `.tree`.
extension ClusterPicture {
    /// Draws the labels, which are faint unless the followed value or the selected node uses them.
    mutating func drawLabels() {
        for label in plan.labels {
            let isTravelled = label.destinations.contains {
                isOnFollowedTree(from: label.source, to: $0)
            }
            let isSelected =
                label.source == pane.selectedNode
                || label.destinations.contains { $0 == pane.selectedNode }
            let ordinaryStyle: Style = isSelected ? .title : .faint
            write(label, style: isTravelled ? .tree : ordinaryStyle)
        }

        // These tell the user how to read the labels, such as `→n6: sends to n6`.
        for (text, area) in plan.explanations { canvas.writeLine(text, in: area) }

        markArrivalsOfFollowedValue()
    }

    /// Draws an arrow, as in `▸ n8`, at each node that got the followed value over a link which the
    /// plan shows only at its ends, such as a label. No line shows that arrival.
    private mutating func markArrivalsOfFollowedValue() {
        // Entry i of `sources` is the node from which node i got the value.
        for (index, source) in (pane.followedValue?.sources ?? []).enumerated() {
            let receiver = NodeID(index)
            guard let source, plan.showsMessagesOnlyAtEnds(from: source, to: receiver) else {
                continue
            }

            // The port is a cell beside the node, with the direction from there to the node.
            guard let port = entryPort(of: receiver) else { continue }
            canvas[port.cell] = Cell(glyph: glyphs.arrows[port.heading.rawValue], style: .tree)
        }
    }

    mutating func write(_ label: LinkLabel, style: Style) {
        canvas.write(label.text, column: label.area.column, row: label.area.row, style: style)
    }

    // MARK: Faults

    /// Shows on the labels which links are impaired or cut, or will drop their next message.
    mutating func drawFaultsOnLabels() {
        for label in plan.labels {
            if label.hasArrow {
                replaceArrowWithFaultSign(in: label)
            } else if isCut(label) {
                // A bare `6` has no arrow to replace, so a cut shows by its colour.
                write(label, style: .cut)
            }
        }
        drawPendingDropsOnLabels()
    }

    /// Draws the sign of a fault, if one affects a link of the label. A cut wins over other faults.
    private mutating func replaceArrowWithFaultSign(in label: LinkLabel) {
        for fault in snapshot.faults {
            guard let sign = sign(of: fault), let links = fault.links else { continue }
            let isImpaired = label.destinations.contains {
                links.contains(from: label.source, to: $0)
            }
            if isImpaired { canvas[label.markCell] = Cell(glyph: sign, style: .warning) }
        }
        if isCut(label) { canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut) }
    }

    /// True if one of the links that the label stands for is blocked.
    private func isCut(_ label: LinkLabel) -> Bool {
        guard !snapshot.blockedLinks.isEmpty else { return false }
        return label.destinations.contains {
            snapshot.blockedLinks.contains(from: label.source, to: $0)
        }
    }

    /// Draws the sign of a cut on each label whose next message the user has ordered to be dropped.
    /// It goes into the `markCell`: the label's arrow or, without one, its first cell.
    private mutating func drawPendingDropsOnLabels() {
        for case .next(let source, let destination) in pane.pendingDrops.map(\.target) {
            guard let label = plan.label(from: source, to: destination) else { continue }
            canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut)
        }
    }
}
