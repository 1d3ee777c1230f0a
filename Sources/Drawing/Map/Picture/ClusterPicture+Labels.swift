import Engine
import Text

/// The links that are drawn as labels. For a link that gets no line, the `LinkPlan` can put a label
/// at the sender instead: `→8` stands for a link to n8.
///
/// A message on such a link does not cross the picture. Its head takes the place of the label's
/// arrow, and appears again at the receiver's "port", a free cell beside it. Here, n15 sends to n6:
///
/// ```
///  n15 n16        ▶ n6
///  ▶6  →8
/// ```
///
/// The followed value is the value whose path through the cluster is drawn, in the style `.tree`.
extension ClusterPicture {
    /// Draws the labels, which are faint unless the followed value or the selected node uses them.
    mutating func drawLabels() {
        for label in plan.labels {
            let isTravelled = label.destinations.contains {
                self.isTravelled(from: label.source, to: $0)
            }
            let isSelected =
                label.source == pane.selectedNode
                || label.destinations.contains { $0 == pane.selectedNode }
            let restingStyle: Style = isSelected ? .title : .faint
            write(label, style: isTravelled ? .tree : restingStyle)
        }
        for (text, area) in plan.explanations { canvas.writeLine(text, in: area) }

        // Where the followed value arrived over a link without a line, an arrow marks the port.
        for (index, source) in (pane.followed?.sources ?? []).enumerated() {
            guard let source, plan.isShownAtEnds(from: source, to: NodeID(index)),
                let port = port(of: NodeID(index))
            else { continue }
            canvas[port.cell] = Cell(glyph: glyphs.arrows[port.heading.rawValue], style: .tree)
        }
    }

    mutating func write(_ label: LinkLabel, style: Style) {
        canvas.write(label.text, column: label.area.column, row: label.area.row, style: style)
    }

    /// Lights up the label and the receiver of `messages[index]`, unless an earlier message has.
    ///
    /// - Parameters:
    ///   - heads: The message's head for each direction, indexed by `Direction.rawValue`.
    ///   - isQuiet: True for an unimportant message, which only restyles its label.
    mutating func lightLabel(for index: Int, heads: [Cell], isQuiet: Bool) {
        let message = messages[index]
        guard message.fate != .cut else { return }

        let arrows = glyphs.arrows
        func head(_ heading: Direction) -> Cell {
            var cell = heads[heading.rawValue]
            // A label at rest is dim too, so a dim message would not show on it.
            let isDim = cell.style == .redundant || cell.style == .faint
            if isDim { cell.style = .label }
            // In ASCII, the head may be a letter, which would look like a part of a name.
            if cell.glyph.properties.isAlphabetic { cell.glyph = arrows[heading.rawValue] }
            return cell
        }

        if let label = plan.label(from: message.source, to: message.destination),
            !hasMessage(at: label.markCell)
        {
            let mark = head(.right)
            // `drawLabels` has given the style `.tree` to the labels on the followed value's path.
            let isOnFollowedPath = canvas[label.markCell].style == .tree
            let keepsStyle = isQuiet && isOnFollowedPath
            if !keepsStyle { write(label, style: mark.style) }

            // Only a head that is itself an arrow replaces the label's arrow.
            let isArrow = Direction.all.contains {
                [glyphs.head($0), glyphs.hollowHead($0), arrows[$0.rawValue]].contains(mark.glyph)
            }
            if !isQuiet && label.hasArrow && isArrow { canvas[label.markCell] = mark }
            messageAt.fill(label.area, with: Int32(index))
        }
        guard !isQuiet else { return }
        markReceiver(of: index, with: head)
    }

    /// Draws the head of `messages[index]` at its receiver's port, if the message brings something
    /// new or is selected.
    private mutating func markReceiver(of index: Int, with head: (Direction) -> Cell) {
        let message = messages[index]
        guard message.role != .redundant || message.number == pane.selectedMessage,
            let port = port(of: message.destination), isVacant(port.cell)
        else { return }
        put(head(port.heading), at: port.cell, for: index)
    }

    /// A cell beside a node, and the direction from there to the node.
    typealias Port = (cell: Point, heading: Direction)

    /// Returns the port at which links without a line arrive at a node; nil if there is none.
    func port(of node: NodeID) -> Port? {
        let box = layout.area(of: node.index)
        let left: Port = (Point(column: box.column - 1, row: box.middle.row), .right)
        let right: Port = (Point(column: box.endColumn, row: box.middle.row), .left)
        // Skip a side whose port is the only cell between this node and the next. A mark there
        // would look like a link between the two.
        let sides = [left, right].filter { port in
            let cellBeyond = port.cell.moved(port.heading.opposite)
            return !isCovered(cellBeyond)
        }
        let offsetsFromMiddle = [-1, 1, 0]
        let above: [Port] =
            offsetsFromMiddle
            .map { (Point(column: box.middle.column + $0, row: box.row - 1), .down) }
            .filter { box.columnRange.contains($0.cell.column) }

        // A name such as `n12` fills a tile of three columns, and a mark beside it would look like
        // a part of the name.
        let isNarrow = box.columns <= 3
        let preferred = isNarrow ? above + sides : sides + above
        let open = preferred.filter { canvas.bounds.contains($0.cell) && !isCovered($0.cell) }
        let portWithoutLine = open.first { plan.router.strokes[$0.cell] == nil }
        return portWithoutLine ?? open.first
    }

    /// Replaces the arrows of impaired and cut links by the signs of their faults.
    mutating func drawFaultsOnLabels() {
        for label in plan.labels {
            let isCut =
                !snapshot.blockedLinks.isEmpty
                && label.destinations.contains {
                    snapshot.blockedLinks.contains(from: label.source, to: $0)
                }
            guard label.hasArrow else {
                // There is no arrow to replace, so only a cut shows, in the label's style.
                if isCut { write(label, style: .cut) }
                continue
            }
            for fault in snapshot.faults {
                guard let sign = sign(of: fault), let links = fault.links else { continue }
                let isImpaired = label.destinations.contains {
                    links.contains(from: label.source, to: $0)
                }
                if isImpaired { canvas[label.markCell] = Cell(glyph: sign, style: .warning) }
            }
            if isCut {
                canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut)
            }
        }

        // A link whose next message the user has ordered to be dropped looks cut too.
        for case .next(let source, let destination) in pane.drops.map(\.target) {
            guard let label = plan.label(from: source, to: destination) else { continue }
            canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut)
        }
    }
}
