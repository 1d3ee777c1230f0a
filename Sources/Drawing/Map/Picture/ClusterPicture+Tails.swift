import Engine

/// The tails of messages in flight, and the numbers of their values: the `·7` of `──·7▶───`.
///
/// `drawMessages` draws them after all heads, into the cells that are still vacant. An `index` is
/// that of a message in `messages`, and a `Rank` is its importance. The value in focus is the value
/// whose spread the picture shows in colour.
extension ClusterPicture {
    /// True if the nodes are single cells, and the protocol sends over a mesh, as GossipSub does.
    /// A tail that is on no line would look like one more node there.
    private var omitsTails: Bool { layout.size == .dot && snapshot.hasMesh }

    /// Draws the tail of a message and, unless it is redundant or one of many, its value's number.
    mutating func drawTail(
        of index: Int, _ rank: Rank, at place: MessagePlace, style: Style
    ) {
        // The two highest ranks get a number and a tail of two cells, where there is room.
        let hasFullTail = rank == .selected || rank == .bringingFocus
        let deservesNumber = hasFullTail || (rank == .useful && !isBusy)
        // Where nodes show only their numbers (`12` for n12), a value would look like a node.
        let layoutAllowsNumber = !layout.showsNumbers && layout.size != .dot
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
        let isAlong = near.row == place.head.row
        let isLeftOfHead = near.column < place.head.column
        var firstColumn = near.column
        if !isAlong {
            firstColumn -= digits.count / 2
        } else if isLeftOfHead {
            firstColumn -= digits.count - 1
        }
        let cells = digits.indices.map { Point(column: firstColumn + $0, row: near.row) }
        let before = Point(column: firstColumn - 1, row: near.row)
        let after = Point(column: firstColumn + digits.count, row: near.row)

        // Right beside a digit or a node's name, the number would read as a part of it. It may
        // touch a node only if the node's tile sets the name apart. The tile must be wider than a
        // name such as `n12`, and have several rows. One row is enough for the value in focus on
        // a horizontal line, because the nodes that have that value are filled with colour.
        let isTileWide = layout.size.columns > 3
        let isTileTall = layout.size.rows > 1
        let isFocusAlongLine = isAlong && value == focusValue
        let mayTouchNode = isTileWide && (isTileTall || isFocusAlongLine)
        func wouldMerge(with cell: Point) -> Bool {
            if isCovered(cell) { return !mayTouchNode }
            return ("0"..."9").contains(canvas[cell].glyph)
        }
        guard !wouldMerge(with: before), !wouldMerge(with: after), cells.allSatisfy(isVacant) else {
            return false
        }
        for (digit, cell) in zip(digits, cells) { put(digit, at: cell, for: index) }

        // Several digits along the line take the usual cell of the tail.
        var tail = place.farTail
        if isAlong && digits.count > 1 { tail = isLeftOfHead ? before : after }
        if let tail, isVacant(tail) {
            put(Cell(glyph: glyphs.tail, style: style), at: tail, for: index)
        }
        return true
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
