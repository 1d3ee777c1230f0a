import Engine
import Text

/// Finds room for the size of a batch, and draws it there. A batch is a message with several values
/// or, in a protocol that sends its values in batches, with one or more.
///
/// ```
/// ──[5]──▸   one-way      ◂[2]──[5]▸   two-way      ◂2──5▸   short
/// ```
///
/// A size moves with its batch along the line of the link, whose cells are called *steps*. A batch
/// `standsOut` if it is in colour, and not grey. In a picture with many messages, grey batches stay
/// at the receiving end of their line, so that the eye can follow those in colour.
extension ClusterPicture {
    /// The forms of a batch, widest first: `[5]`, `5` and `■`.
    private enum Form {
        case bracketed, bare, oneCell
    }

    /// The glyphs of a batch, in one row.
    private struct Shape {
        let text: [Unicode.Scalar]
        /// The cell of the first glyph.
        let start: Point
    }

    /// Draws a batch whose link has no line in the plan. It usually flies straight to its receiver.
    /// Returns false if it draws nothing, as for a batch of one value.
    mutating func drawWithoutLine(_ batch: ShownBatch) -> Bool {
        let message = messages[batch.index]
        guard batch.size > 1 else { return false }

        // The sizes of many messages would fill the picture, so only the important ones are shown.
        let isImportant = batch.standsOut && message.role == .useful
        if hasManyMessages && !isImportant { return false }

        let mayFly = !plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination)
        guard mayFly else { return false }

        guard let place = place(of: message, keepsExactPlace: true) else { return false }
        let shape = makeShape(of: batch, .bracketed, at: place.head, heading: place.heading)
        return put(shape.text, at: shape.start, for: batch)
    }

    // MARK: Lines

    /// Draws a batch in the widest form that fits, as near to its place as possible. Returns false
    /// if no form fits.
    mutating func drawOnLine(_ batch: ShownBatch, of link: LinkPlan.Link) -> Bool {
        let message = messages[batch.index]
        var steps = link.route(from: message.source).steps[...]
        // Keep off the arrowhead in the last cell of a one-way link, unless the line bends there.
        let endsStraight = steps[steps.count - 1].isStraight
        if !link.isMutual, steps.count > 1, endsStraight { steps.removeLast() }

        let staysAtReceiver = hasManyMessages && !batch.standsOut
        // The part of the way that the batch has covered, from 0 to 1.
        let share = staysAtReceiver ? 1 : message.progress(at: snapshot.now)
        let wanted = Self.position(at: share, count: steps.count)

        for form in fittingForms(of: batch, on: link) {
            // On a two-way link, the batch needs its own arrowhead to show its direction.
            let hasHead = link.isMutual && form != .oneCell
            for position in steps.indices.ordered(from: wanted) {
                let step = steps[position]
                let shape = makeShape(
                    of: batch, form, at: step.cell, heading: hasHead ? step.forward : nil)
                if hidesOtherLine(shape, ownSteps: steps) { continue }
                // A bare size would read as a part of a name beside it.
                if form == .bare, hasDigitBesideName(shape) { continue }
                if put(shape.text, at: shape.start, for: batch) { return true }
            }
        }
        return false
    }

    /// Returns true if `shape` covers a horizontal or vertical line outside `ownSteps`.
    private func hidesOtherLine(_ shape: Shape, ownSteps: ArraySlice<LinkRoute.Step>) -> Bool {
        shape.text.indices.contains { offset in
            let cell = Point(column: shape.start.column + offset, row: shape.start.row)
            // A `.box` stroke is a box-drawing character, such as `─` or `│`.
            guard case .box? = plan.router.strokes[cell] else { return false }
            return !ownSteps.contains { $0.cell == cell }
        }
    }

    /// Returns true if `shape` starts or ends with a digit that touches a node or a label.
    private func hasDigitBesideName(_ shape: Shape) -> Bool {
        let before = shape.start.moved(.left)
        let after = Point(column: shape.start.column + shape.text.count, row: shape.start.row)
        return (GlyphSet.digits.contains(shape.text[0]) && isCovered(before))
            || (GlyphSet.digits.contains(shape.text[shape.text.count - 1]) && isCovered(after))
    }

    /// Returns the forms that leave a part of the line visible, widest first.
    private func fittingForms(of batch: ShownBatch, on link: LinkPlan.Link) -> [Form] {
        guard layout.nodeSize != .dot else { return [.oneCell] }

        let room = roomForSize(on: link)
        let digitCount = ClusterGlyphs.batchSize(batch.size).utf8.count

        let bracketedWidth = digitCount + 2
        var forms: [Form] = room >= bracketedWidth ? [.bracketed] : []
        // Where nodes show only their numbers (`12` for n12), a bare size would look like a node.
        if room >= digitCount, !layout.shortensNamesToNumbers { forms.append(.bare) }
        return forms + [.oneCell]
    }

    /// Returns the number of cells that the size of a batch may take on a link, without its head.
    private func roomForSize(on link: LinkPlan.Link) -> Int {
        let steps = link.route.steps
        let isHorizontal =
            steps[0].cell.row == steps[steps.count - 1].cell.row && steps[0].forward.isHorizontal
        // With many messages, a two-way link is expected to carry a batch in each direction.
        let isSharedByTwoBatches = link.isMutual && hasManyMessages

        // On a horizontal link, the size lies along the line. For example, the 9 cells of
        // `◂[2]─[5]▸` are one of visible line, and four for each batch: its head and its size.
        if isHorizontal {
            let batchCount = isSharedByTwoBatches ? 2 : 1
            let visibleLineCells = 1
            let headCells = 1
            let cellsPerBatch = (steps.count - visibleLineCells) / batchCount
            return cellsPerBatch - headCells
        }

        // On a vertical or slanted link, the size sticks out sideways, so the link's length sets no
        // limit. But two batches between small nodes are limited to the width of a bare `12`.
        let hasSmallNodes = layout.nodeSize.rows == 1
        let widthOfTwoDigits = 2
        return isSharedByTwoBatches && hasSmallNodes ? widthOfTwoDigits : Int.max
    }

    /// Returns the shape of a batch. Given a `heading`, it has an arrowhead in `cell`; otherwise it
    /// is centred there.
    private func makeShape(of batch: ShownBatch, _ form: Form, at cell: Point, heading: Direction?)
        -> Shape
    {
        let sizeText: String =
            switch form {
            case .bracketed: ClusterGlyphs.batch(of: batch.size)
            case .bare: ClusterGlyphs.batchSize(batch.size)
            case .oneCell: String(glyphs.batch)
            }
        var text = Array(sizeText.unicodeScalars)
        // The index in `text` of the glyph that goes into `cell`.
        var offset = text.count / 2

        if let heading {
            // The size trails its head. On a vertical line, it is on the right if there is room.
            let hasRoomOnRight = cell.column + text.count < canvas.columns
            let isSizeOnLeft =
                switch heading {
                case .right: true
                case .left: false
                case .up, .down: !hasRoomOnRight
                }
            let head =
                batch.standsOut ? glyphs.largeArrow(heading) : glyphs.arrows[heading.rawValue]
            offset = isSizeOnLeft ? text.count : 0
            text.insert(head, at: offset)
        }
        return Shape(text: text, start: Point(column: cell.column - offset, row: cell.row))
    }

    /// Writes `text`, and returns true, if its cells are free and it touches no other message.
    private mutating func put(
        _ text: [Unicode.Scalar], at start: Point, for batch: ShownBatch
    ) -> Bool {
        let cells = text.indices.map { Point(column: start.column + $0, row: start.row) }
        let before = start.moved(.left)
        let after = Point(column: start.column + text.count, row: start.row)
        guard !hasMessage(at: before), !hasMessage(at: after),
            cells.allSatisfy({ isVacant($0) && !isOnWall($0) })
        else { return false }

        for (glyph, cell) in zip(text, cells) {
            put(Cell(glyph: glyph, style: batch.style), at: cell, for: batch.index)
        }
        return true
    }
}
