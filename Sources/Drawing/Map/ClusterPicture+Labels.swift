import Engine
import Text

/// The links that are labels. A message on such a link does not cross the picture: its head takes
/// the place of the label's arrow, and appears again at the receiver.
///
/// ```
///  n15 n16        ▶ n6
///  ▶6  →8
/// ```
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
            write(label, style: isTravelled ? .tree : isSelected ? .title : .faint)
        }
        for line in plan.key { canvas.writeLine(line.text, in: line.area) }
        for (index, source) in (pane.followed?.sources ?? []).enumerated() {
            guard let source, plan.isIndirect(from: source, to: NodeID(index)),
                let port = port(of: NodeID(index))
            else { continue }
            canvas[port.cell] = Cell(glyph: glyphs.arrows[port.heading.rawValue], style: .tree)
        }
    }

    mutating func write(_ label: LinkLabel, style: Style) {
        canvas.write(label.text, column: label.area.column, row: label.area.row, style: style)
    }

    /// Lights up the label and the receiver of `messages[index]`, unless an earlier message has.
    /// `heads` has its head for each `Direction`. With `isQuiet`, only the label's style changes.
    mutating func lightLabel(for index: Int, heads: [Cell], isQuiet: Bool) {
        let message = messages[index]
        guard message.fate != .cut else { return }
        let arrows = glyphs.arrows
        func head(_ heading: Direction) -> Cell {
            var cell = heads[heading.rawValue]
            if cell.style == .redundant || cell.style == .faint { cell.style = .label }
            // Beside a name, a letter would look like a part of it.
            if cell.glyph.properties.isAlphabetic { cell.glyph = arrows[heading.rawValue] }
            return cell
        }
        if let label = plan.label(from: message.source, to: message.destination),
            messageAt[label.markCell] < 0
        {
            let (mark, isTravelled) = (head(.right), canvas[label.markCell].style == .tree)
            if !isQuiet || !isTravelled { write(label, style: mark.style) }
            let isArrow = Direction.all.contains {
                [glyphs.head($0), glyphs.hollowHead($0), arrows[$0.rawValue]].contains(mark.glyph)
            }
            if !isQuiet && label.hasArrow && isArrow { canvas[label.markCell] = mark }
            messageAt.fill(label.area, with: Int32(index))
        }
        guard !isQuiet else { return }
        markReceiver(of: index, with: head)
    }

    /// Marks the receiver of `messages[index]`, if that brings it something new.
    private mutating func markReceiver(of index: Int, with head: (Direction) -> Cell) {
        let message = messages[index]
        guard message.role != .redundant || message.number == pane.selectedMessage,
            let port = port(of: message.destination), isVacant(port.cell)
        else { return }
        put(head(port.heading), at: port.cell, for: index)
    }

    /// Returns the cell at which labelled links arrive at a node, and the direction to the node;
    /// nil if there is none. Between two close nodes, a mark would look like a link between them.
    func port(of node: NodeID) -> (cell: Point, heading: Direction)? {
        let box = layout.area(of: node.index)
        let isOpen = { (cell: Point) in canvas.bounds.contains(cell) && !isCovered(cell) }
        let sides: [(cell: Point, heading: Direction)] = [
            (Point(column: box.column - 1, row: box.middle.row), .right),
            (Point(column: box.endColumn, row: box.middle.row), .left),
        ].filter { !isCovered($0.cell.moved($0.heading.opposite)) }
        let above: [(cell: Point, heading: Direction)] = [-1, 1, 0]
            .map { (Point(column: box.middle.column + $0, row: box.row - 1), .down) }
            .filter { box.columnRange.contains($0.cell.column) }
        // Beside a name that fills its tile, a mark would look like a part of it.
        let ports = (box.columns > 3 ? sides + above : above + sides).filter { isOpen($0.cell) }
        return ports.first { plan.router.strokes[$0.cell] == nil } ?? ports.first
    }

    /// Replaces the arrows of impaired and cut links by the signs of their faults.
    mutating func drawFaultsOnLabels() {
        for label in plan.labels {
            func isAffected(by links: BlockedLinks) -> Bool {
                !links.isEmpty
                    && label.destinations.contains { links.contains(from: label.source, to: $0) }
            }
            guard label.hasArrow else {
                if isAffected(by: snapshot.blockedLinks) { write(label, style: .cut) }
                continue
            }
            for fault in snapshot.faults {
                guard let sign = sign(of: fault), let links = fault.links,
                    label.destinations.contains(where: {
                        links.contains(from: label.source, to: $0)
                    })
                else { continue }
                canvas[label.markCell] = Cell(glyph: sign, style: .warning)
            }
            if isAffected(by: snapshot.blockedLinks) {
                canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut)
            }
        }
        for case .next(let source, let destination) in pane.drops.map(\.target) {
            guard let label = plan.label(from: source, to: destination) else { continue }
            canvas[label.markCell] = Cell(glyph: glyphs.cut, style: .cut)
        }
    }
}
