import Engine

/// The tails of messages in flight, and the numbers of their values: the `·7` of `──·7▶───`.
///
/// Tails are drawn after all heads, into the cells that are still vacant. In `·7▶`, the 7 is in the
/// `nearTail` cell and the dot in the `farTail` cell. An `index` is a position in `messages`, and
/// an `ImportanceRank` is a message's importance.
extension ClusterPicture {
    /// True if the nodes are dots that forward to a mesh of peers, as in GossipSub. Among such
    /// dots, a tail without a line would look like one more node.
    private var omitsTails: Bool { layout.nodeSize == .dot && snapshot.hasMesh }

    /// Draws the tail of a message and, if the message is important enough, its value's number.
    mutating func drawTail(
        of index: Int, _ rank: ImportanceRank, at place: MessagePlace, style: Style
    ) {
        // Behind a mark, a dot would look like another message, so an arrow points at it instead.
        if rank == .selected, selectedMark(of: messages[index]) != nil {
            guard let near = place.nearTail, isVacant(near) else { return }
            let arrow = glyphs.arrows[Direction(from: near, to: place.head).rawValue]
            return put(Cell(glyph: arrow, style: .selected), at: near, for: index)
        }

        let hasFullTail = rank == .selected || rank == .featured
        let deservesNumber = hasFullTail || (rank == .useful && !hasManyMessages)
        // Where nodes show only their numbers (`12` for n12), a value would look like a node.
        let layoutAllowsNumber = !layout.shortensNamesToNumbers && layout.nodeSize != .dot
        if deservesNumber, layoutAllowsNumber, let value = singleValue(of: messages[index]) {
            // The number comes with a tail of its own.
            if drawNumber(value, of: index, at: place, style: style) { return }
        }

        guard let near = place.nearTail, isVacant(near), !omitsTails else { return }
        let isLong = hasFullTail && place.farTail != nil
        let glyph = isLong ? glyphs.thickTail : glyphs.tail
        put(Cell(glyph: glyph, style: style), at: near, for: index)
        guard isLong, let far = place.farTail, isVacant(far) else { return }
        put(Cell(glyph: glyphs.tail, style: style), at: far, for: index)
    }

    /// Draws the number of a value between the head and the tail of its message. Returns false if
    /// there is no room.
    private mutating func drawNumber(
        _ value: ValueID, of index: Int, at place: MessagePlace, style: Style
    ) -> Bool {
        guard let near = place.nearTail else { return false }
        let digits = "\(value.index)".unicodeScalars.map { Cell(glyph: $0, style: style) }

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
            let isNodeOrLabel = isCovered(cell)
            if isNodeOrLabel { return !mayTouchNode }
            return ("0"..."9").contains(canvas[cell].glyph)
        }
        guard !wouldMerge(with: before), !wouldMerge(with: after), cells.allSatisfy(isVacant) else {
            return false
        }
        for (digit, cell) in zip(digits, cells) { put(digit, at: cell, for: index) }

        // The tail goes in the far cell or, if a second digit has taken that, just past the number.
        var tail = place.farTail
        if isHorizontal && digits.count > 1 { tail = isLeftOfHead ? before : after }
        if let tail, isVacant(tail) {
            put(Cell(glyph: glyphs.tail, style: style), at: tail, for: index)
        }
        return true
    }

    /// Returns true if the number of `value` can stand right beside a node's box, and still be told
    /// from the name in it.
    private func mayNumberTouchNode(_ value: ValueID, onHorizontalLine: Bool) -> Bool {
        // A name such as `n12` fills a narrow box up to its edge.
        let isBoxNarrow = layout.nodeSize.columns <= 3
        if isBoxNarrow { return false }

        // A wide box of several rows is clearly a thing of its own.
        if layout.nodeSize.rows > 1 { return true }

        // A box of one row stands out only if it is filled with colour, as are the nodes that have
        // the value in focus (the one whose spread the picture shows). On a horizontal line, the
        // box behind the number is taken to be the sender's, and the sender has `value`.
        let isSenderFilled = value == focusValue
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
        guard snapshot.hasSpreadingWorkload, let value, value.index < snapshot.valueCount else {
            return nil
        }
        return value
    }
}
