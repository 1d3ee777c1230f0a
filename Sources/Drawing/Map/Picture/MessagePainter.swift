import Engine

/// Draws the messages in flight. Each has a head, a tail and, if there is room, the number of its
/// value. In `·7▶`, the 7 is in the `nearTail` cell and the dot in the `farTail` cell.
///
/// ```
/// ──·7▶───   the value in focus       ──·8•───   another value
/// ──·◆────   anti-entropy
/// ```
///
/// If its link has a label in place of a line, the label takes the message's colour, and the head
/// replaces the label's arrow. The head appears again at the receiver's port. Here, n15 sends to
/// n6:
///
/// ```
///  n15 n16        ▶ n6
///  ▶6  →8
/// ```
///
/// Under load and with batches, most messages are left to `MessageMarkPainter`.
struct MessagePainter {
    let scene: ClusterScene

    private var looks: MessageLooks { MessageLooks(scene: scene) }

    /// The tail of a message whose head has been drawn.
    private struct PendingTail {
        let index: Int
        let rank: ImportanceRank
        let place: MessagePlace
        let style: Style
    }

    /// Draws the messages, most important first, and then their tails into the cells left over.
    func draw(on canvas: inout PictureCanvas) {
        guard !scene.messages.isEmpty else { return }
        let ranks = scene.messages.map(looks.importanceRank)
        var needingHeads: [Int] = []
        var marks: [(index: Int, mark: MessageMark)] = []
        var quietMarks: [(index: Int, mark: MessageMark)] = []
        for index in orderedByImportance(ranks) {
            switch ranks[index] == .selected ? nil : looks.mark(of: scene.messages[index]) {
            case nil: needingHeads.append(index)
            case let mark? where mark == .emptyBatch || mark == .control:
                quietMarks.append((index, mark))
            case let mark?: marks.append((index, mark))
            }
        }

        let tails = drawHeads(of: needingHeads, ranks: ranks, on: &canvas)
        // The tail of the selected message may be all that tells it from the marks around it.
        drawTails(tails.filter { $0.rank == .selected }, on: &canvas)
        MessageMarkPainter(scene: scene).draw(marks + quietMarks, on: &canvas)
        drawTails(tails.filter { $0.rank != .selected }, on: &canvas)
    }

    /// Returns the indices of `ranks`, the highest rank first.
    private func orderedByImportance(_ ranks: [ImportanceRank]) -> [Int] {
        var indicesByRank = [[Int]](repeating: [], count: ImportanceRank.allCases.count)
        for index in ranks.indices { indicesByRank[ranks[index].rawValue].append(index) }
        return indicesByRank.reduce([], +)
    }

    /// Draws the heads of the messages at `indices`, where there is room, and returns their tails.
    /// Entry i of `ranks` is that of message i.
    private func drawHeads(
        of indices: [Int], ranks: [ImportanceRank], on canvas: inout PictureCanvas
    ) -> [PendingTail] {
        let duplicated = scene.duplicatedNumbers
        var tails: [PendingTail] = []
        for index in indices {
            let message = scene.messages[index]
            let rank = ranks[index]
            let isQuiet = self.isQuiet(message, rank)

            if scene.plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination) {
                drawMessageOnLabel(for: index, rank, isQuiet: isQuiet, on: &canvas)
                continue
            }

            guard let place = scene.place(of: message) else { continue }
            var head = looks.headCell(of: message, rank, heading: place.heading)
            if duplicated.contains(message.number) { head.glyph = scene.glyphs.duplication }
            let hasRoom =
                isQuiet ? canvas.isVacantAndUncluttered(place.head) : canvas.isVacant(place.head)
            guard hasRoom else { continue }
            canvas.put(head, at: place.head, for: index)
            if !isQuiet {
                tails.append(PendingTail(index: index, rank: rank, place: place, style: head.style))
            }
        }
        return tails
    }

    /// Returns true if a message must take little room. A *quiet* message gets no tail, and is left
    /// out where it would add clutter, for example on a bend of a line or beside another message.
    private func isQuiet(_ message: InFlightMessage, _ rank: ImportanceRank) -> Bool {
        let isMinorAmongMany = scene.hasManyMessages && !rank.isProminent
        if isMinorAmongMany { return true }

        // Redundant messages with several values are quiet even if they are few. Anti-entropy sends
        // such messages between nodes that already agree.
        return rank == .redundant && message.content.valueCount > 1
    }

    /// Marks lost messages, and lost trails, a quarter of the way from their sender.
    func drawLosses(on canvas: inout PictureCanvas) {
        let recent = scene.pane.lostMessages.map { ($0.source, $0.destination) }
        let trails = scene.pane.trails.filter { $0.result == .lost }.map {
            ($0.source, $0.destination)
        }
        for (source, destination) in recent + trails where source != destination {
            guard let place = scene.place(from: source, to: destination, at: 0.25) else { continue }
            canvas[place.head] = Cell(glyph: scene.glyphs.lost, style: .warning)
        }
    }

    // MARK: Tails

    private func drawTails(_ tails: [PendingTail], on canvas: inout PictureCanvas) {
        for tail in tails { drawTail(tail, on: &canvas) }
    }

    /// True if the nodes are dots that forward to a mesh of peers, as in GossipSub. Among such
    /// dots, a tail without a line would look like one more node.
    private var omitsTails: Bool { scene.layout.nodeSize == .dot && scene.snapshot.hasMesh }

    private func drawTail(_ tail: PendingTail, on canvas: inout PictureCanvas) {
        let index = tail.index
        let rank = tail.rank
        let place = tail.place

        // Behind a mark, a dot would look like another message, so an arrow points at it instead.
        if rank == .selected, looks.selectedMark(of: scene.messages[index]) != nil {
            guard let near = place.nearTail, canvas.isVacant(near) else { return }
            let arrow = scene.glyphs.arrows[Direction(from: near, to: place.head).rawValue]
            return canvas.put(Cell(glyph: arrow, style: .selected), at: near, for: index)
        }

        let hasFullTail = rank == .selected || rank == .featured
        let deservesNumber = hasFullTail || (rank == .useful && !scene.hasManyMessages)
        // Where nodes show only their numbers (`12` for n12), a value would look like a node.
        let layoutAllowsNumber =
            !scene.layout.shortensNamesToNumbers && scene.layout.nodeSize != .dot
        if deservesNumber, layoutAllowsNumber, let value = singleValue(of: scene.messages[index]) {
            // The number comes with a tail of its own.
            if drawNumber(value, in: tail, on: &canvas) { return }
        }

        guard let near = place.nearTail, canvas.isVacant(near), !omitsTails else { return }
        let isLong = hasFullTail && place.farTail != nil
        let glyph = isLong ? scene.glyphs.thickTail : scene.glyphs.tail
        canvas.put(Cell(glyph: glyph, style: tail.style), at: near, for: index)
        guard isLong, let far = place.farTail, canvas.isVacant(far) else { return }
        canvas.put(Cell(glyph: scene.glyphs.tail, style: tail.style), at: far, for: index)
    }

    /// Draws the number of a value between the head and the tail of its message. Returns false if
    /// there is no room.
    private func drawNumber(_ value: ValueID, in tail: PendingTail, on canvas: inout PictureCanvas)
        -> Bool
    {
        let place = tail.place
        guard let near = place.nearTail else { return false }
        let digits = "\(value.index)".unicodeScalars.map { Cell(glyph: $0, style: tail.style) }

        // On a horizontal line, the number extends away from the head: `·12▶` or `◀12·`. On any
        // other line, it is centred across the line.
        let isHorizontal = near.row == place.head.row
        let isLeftOfHead = near.column < place.head.column
        var firstColumn = near.column
        if !isHorizontal {
            firstColumn -= digits.count / 2
        } else if isLeftOfHead {
            firstColumn -= digits.count - 1
        }
        let cells = digits.indices.map { Point(column: firstColumn + $0, row: near.row) }
        let before = Point(column: firstColumn - 1, row: near.row)
        let after = Point(column: firstColumn + digits.count, row: near.row)

        // Right beside a digit or a node's name, the number would read as a part of it.
        let mayTouchNode = mayNumberTouchNode(value, onHorizontalLine: isHorizontal)
        func wouldMerge(with cell: Point) -> Bool {
            let isNodeOrLabel = scene.isCovered(cell)
            if isNodeOrLabel { return !mayTouchNode }
            return ("0"..."9").contains(canvas[cell].glyph)
        }
        guard !wouldMerge(with: before), !wouldMerge(with: after), cells.allSatisfy(canvas.isVacant)
        else { return false }
        for (digit, cell) in zip(digits, cells) { canvas.put(digit, at: cell, for: tail.index) }

        // The tail goes in the far cell or, if a second digit has taken that, just past the number.
        var end = place.farTail
        if isHorizontal && digits.count > 1 { end = isLeftOfHead ? before : after }
        if let end, canvas.isVacant(end) {
            canvas.put(Cell(glyph: scene.glyphs.tail, style: tail.style), at: end, for: tail.index)
        }
        return true
    }

    /// Returns true if the number of `value` can stand right beside a node's box, and still be told
    /// from the name in it.
    private func mayNumberTouchNode(_ value: ValueID, onHorizontalLine: Bool) -> Bool {
        // A name such as `n12` fills a narrow box up to its edge.
        let isBoxNarrow = scene.layout.nodeSize.columns <= 3
        if isBoxNarrow { return false }

        // A wide box of several rows is clearly a thing of its own.
        if scene.layout.nodeSize.rows > 1 { return true }

        // A box of one row stands out only if it is filled with colour, as are the nodes that have
        // the value in focus. On a horizontal line, the box behind the number is taken to be the
        // sender's, and the sender has `value`.
        let isSenderFilled = value == scene.focusValue
        return onHorizontalLine && isSenderFilled
    }

    /// Returns the only value of a message; nil if it has several, or none that was broadcast.
    private func singleValue(of message: InFlightMessage) -> ValueID? {
        let value: ValueID? =
            switch message.content.payload {
            case .one(let value): value
            case .batch(let values) where values.count == 1: values[0]
            default: nil
            }
        // A workload that spreads no values, such as a counter, has no number to show.
        guard scene.snapshot.hasSpreadingWorkload, let value,
            value.index < scene.snapshot.valueCount
        else { return nil }
        return value
    }

    // MARK: On labels

    /// Shows a message on its label, if it has one, and at its receiver. It does not cross the
    /// picture, and a quiet message at most colours its label.
    private func drawMessageOnLabel(
        for index: Int, _ importance: ImportanceRank, isQuiet: Bool, on canvas: inout PictureCanvas
    ) {
        guard scene.messages[index].fate != .cut else { return }

        lightUpLabel(for: index, importance, isQuiet: isQuiet, on: &canvas)
        if !isQuiet { markPort(for: index, importance, on: &canvas) }
    }

    /// Shows a message on its label, unless it has none, or an earlier message is shown there.
    private func lightUpLabel(
        for index: Int, _ importance: ImportanceRank, isQuiet: Bool, on canvas: inout PictureCanvas
    ) {
        let message = scene.messages[index]
        guard let label = scene.plan.label(from: message.source, to: message.destination),
            !canvas.hasMessage(at: label.markCell)
        else { return }
        let head = legibleHead(of: message, importance, heading: .right)

        if isQuiet {
            // The path of the value that the user follows matters more than a quiet message.
            let isOnFollowedPath = canvas[label.markCell].style == .tree
            if !isOnFollowedPath { canvas.base.write(label, style: head.style) }
        } else {
            // The largest mark has no highlight of its own when it is selected.
            canvas.base.write(label, style: importance == .selected ? .selected : head.style)
            // The label must still read as "to n6": `→6` may become `▶6`, but not `•6`.
            if label.hasArrow && isArrow(head.glyph) { canvas[label.markCell] = head }
        }

        canvas.reserve(label.area, for: index)
    }

    /// Draws the head of a message at its receiver's port, if the message brings something new or
    /// is selected.
    private func markPort(
        for index: Int, _ importance: ImportanceRank, on canvas: inout PictureCanvas
    ) {
        let message = scene.messages[index]
        guard message.role != .redundant || message.number == scene.pane.selectedMessageNumber,
            let port = scene.entryPort(of: message.destination), canvas.isVacant(port.cell)
        else { return }
        canvas.put(
            legibleHead(of: message, importance, heading: port.heading), at: port.cell, for: index)
    }

    /// Returns the head of a message, adjusted so that it can be seen next to a label or a name.
    private func legibleHead(
        of message: InFlightMessage, _ importance: ImportanceRank, heading: Direction
    ) -> Cell {
        var head = looks.headCell(of: message, importance, heading: heading)
        // A label without a message is usually dim, so a dim head would not stand out.
        let brighterGrey = Style.label
        let isDim = head.style == .redundant || head.style == .faint
        if isDim { head.style = brighterGrey }
        // In ASCII, the head may be a letter, which would look like a part of a name.
        if head.glyph.properties.isAlphabetic { head.glyph = scene.glyphs.arrows[heading.rawValue] }
        return head
    }

    private func isArrow(_ glyph: Unicode.Scalar) -> Bool {
        let glyphs = scene.glyphs
        let arrows = glyphs.arrows
        return Direction.all.contains {
            [glyphs.head($0), glyphs.hollowHead($0), arrows[$0.rawValue]].contains(glyph)
        }
    }
}
