import Engine
import Text

/// The batches in flight: messages with several values, which are drawn as their size.
///
/// A link shows one batch for each direction, because more would cover it. That is the batch with
/// the value in focus (the value that the picture is about), in colour, or else the leading batch,
/// in grey. In a picture with many messages (`isBusy`), grey batches are drawn at the receiving end
/// of their link, so that only the value in focus moves. An arc is one direction of a link.
///
/// ```
/// ──[5]──▸   one-way      ◂[2]──[5]▸   two-way      ◂2──5▸   short
/// ```
extension ClusterPicture {
    private struct Batch {
        /// The index in `messages`.
        let index: Int
        let size: Int
        let style: Style

        /// True if the batch is in colour: it has the value in focus, or the user has selected it.
        var standsOut: Bool { style == .batch || style == .selected }
    }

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

    /// Draws the batches among the messages at `indices`, which are ordered by importance. Entry i
    /// of `ranks` is that of `messages[i]`. Returns the indices that are left to be drawn as single
    /// messages.
    mutating func drawBatches(among indices: [Int], ranks: [Rank]) -> [Int] {
        var shownArcs = Set<LinkPlan.Arc>()
        var rest: [Int] = []
        let hasFocus = pane.focus != nil
        // If the protocol sends batches, even a single value is drawn as a batch.
        let smallestBatchSize = sendsBatches ? 1 : 2

        for index in indices {
            let message = messages[index]
            let size = message.content.valueCount
            let isBatch = message.content.kind == .dissemination && size >= smallestBatchSize
            guard isBatch, message.fate != .cut else {
                rest.append(index)
                continue
            }
            let arc = LinkPlan.Arc(from: message.source, to: message.destination)
            let isFirstOnArc = shownArcs.insert(arc).inserted
            guard isFirstOnArc else { continue }

            let style: Style =
                switch ranks[index] {
                case .selected: .selected
                case .bringingFocus, .carryingFocus: hasFocus ? .batch : .label
                case .repair, .useful, .redundant: .label
                case .lost: .faint
                }
            let isDrawn = draw(Batch(index: index, size: size, style: style))
            if !isDrawn { rest.append(index) }
        }
        return rest
    }

    /// Draws a batch. Returns false if it has no room.
    private mutating func draw(_ batch: Batch) -> Bool {
        let message = messages[batch.index]
        if let link = plan.link(from: message.source, to: message.destination) {
            return draw(batch, on: plan.links[link])
        }
        if let label = plan.label(from: message.source, to: message.destination) {
            draw(batch, on: label)
            return true
        }
        return drawWithoutLine(batch)
    }

    /// Draws a batch that has neither a line nor a label, and so flies straight across the picture.
    /// Returns false if it is left to be drawn as a single message.
    private mutating func drawWithoutLine(_ batch: Batch) -> Bool {
        let message = messages[batch.index]
        guard batch.size > 1 else { return false }

        // Many sizes would fill a busy picture, which therefore shows only the important ones.
        let isImportant = batch.standsOut && message.role == .useful
        if isBusy && !isImportant { return false }

        // Some arcs are shown only at their two nodes, even if their label has found no room.
        if plan.isShownAtEnds(from: message.source, to: message.destination) { return false }

        guard let place = place(of: message, isProminent: true) else { return false }
        let shape = makeShape(of: batch, .bracketed, at: place.head, heading: place.heading)
        return put(shape.text, at: shape.start, for: batch)
    }

    // MARK: Lines

    /// Draws a batch in the widest form that fits, as near to its place as possible.
    private mutating func draw(_ batch: Batch, on link: LinkPlan.Link) -> Bool {
        let message = messages[batch.index]
        var steps = link.route(from: message.source).steps[...]
        // The last cell of a one-way link is left to its arrowhead, unless the line bends there, as
        // at the end of a tree's fork.
        let endsStraight = steps[steps.count - 1].isStraight
        if !link.isMutual, steps.count > 1, endsStraight { steps.removeLast() }

        let staysAtReceiver = isBusy && !batch.standsOut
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
    private func fittingForms(of batch: Batch, on link: LinkPlan.Link) -> [Form] {
        guard layout.size != .dot else { return [.oneCell] }

        let room = roomForSize(on: link)
        let digitCount = ClusterGlyphs.batchSize(batch.size).utf8.count

        let bracketedWidth = digitCount + 2
        var forms: [Form] = room >= bracketedWidth ? [.bracketed] : []
        // Where nodes show only their numbers (`12` for n12), a bare size would look like a node.
        if room >= digitCount, !layout.showsNumbers { forms.append(.bare) }
        return forms + [.oneCell]
    }

    /// Returns the number of cells that the size of a batch may take on a link, without its head.
    private func roomForSize(on link: LinkPlan.Link) -> Int {
        let steps = link.route.steps
        let isHorizontal =
            steps[0].cell.row == steps[steps.count - 1].cell.row && steps[0].forward.isHorizontal
        let isSharedByTwoBatches = link.isMutual && isBusy
        if isHorizontal {
            // One cell of the line stays visible, and each batch needs a cell for its head.
            let batchCount = isSharedByTwoBatches ? 2 : 1
            return (steps.count - 1) / batchCount - 1
        }

        // A size lies across any other line, whose length therefore sets no limit. But two sizes
        // between nodes that are one row high get two cells each, which rules out brackets.
        let areNodesLow = layout.size.rows == 1
        return isSharedByTwoBatches && areNodesLow ? 2 : Int.max
    }

    /// Returns the shape of a batch. Given a `heading`, it has an arrowhead in `cell`; otherwise it
    /// is centred there.
    private func makeShape(of batch: Batch, _ form: Form, at cell: Point, heading: Direction?)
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
            // The size trails its head. On a vertical line, it is to the right of the head, unless
            // it would leave the picture there.
            let isSizeOnLeft =
                heading.isHorizontal
                ? heading == .right : cell.column + text.count >= canvas.columns
            offset = isSizeOnLeft ? text.count : 0
            text.insert(
                batch.standsOut ? glyphs.largeArrow(heading) : glyphs.arrows[heading.rawValue],
                at: offset)
        }
        return Shape(text: text, start: Point(column: cell.column - offset, row: cell.row))
    }

    /// Writes `text`, and returns true, if its cells are free and it touches no other message.
    private mutating func put(
        _ text: [Unicode.Scalar], at start: Point, for batch: Batch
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

    // MARK: Labels

    /// Lights up a label such as `→6`, unless another message has. The label gets no size, which
    /// would read as the number of a node.
    private mutating func draw(_ batch: Batch, on label: LinkLabel) {
        guard !hasMessage(at: label.markCell) else { return }
        // Without a size, only the colour shows the batch, so a grey batch gets a colour here.
        let isGrey = batch.style == .label
        write(label, style: isGrey ? .useful : batch.style)
        messageAt.fill(label.area, with: Int32(batch.index))
    }

    // MARK: Empty batches

    /// Returns true for an empty batch that the user has not selected.
    func isUnselectedEmptyBatch(_ message: InFlightMessage) -> Bool {
        sendsBatches && message.content.isEmptyBatch && message.number != pane.selectedMessage
    }

    /// Draws a dot for the leading empty batch on each arc that carries nothing else.
    mutating func drawEmptyBatches() {
        let arcs = messages.map { LinkPlan.Arc(from: $0.source, to: $0.destination) }
        var takenArcs = Set<LinkPlan.Arc>()
        for (arc, message) in zip(arcs, messages) where !isUnselectedEmptyBatch(message) {
            takenArcs.insert(arc)
        }

        // All other messages have taken their arcs, so only empty batches get past the guard.
        for (index, message) in messages.enumerated() where message.fate != .cut {
            let isFirstOnArc = takenArcs.insert(arcs[index]).inserted
            guard isFirstOnArc, let cell = cell(forEmptyBatch: message) else { continue }
            put(Cell(glyph: glyphs.emptyBatch, style: .label), at: cell, for: index)
        }
    }

    /// Returns the free cell of a batch's line that is nearest to the batch's true place; nil if
    /// there is none, or if its link is a label. Without a line, only the true place will do.
    private func cell(forEmptyBatch message: InFlightMessage) -> Point? {
        guard plan.label(from: message.source, to: message.destination) == nil else { return nil }
        guard let link = plan.link(from: message.source, to: message.destination) else {
            guard let cell = place(of: message, isProminent: false)?.head else { return nil }
            return leavesLineVisible(cell) ? cell : nil
        }

        let steps = plan.links[link].route(from: message.source).steps
        let wanted = Self.position(at: message.progress(at: snapshot.now), count: steps.count)
        return steps.indices.ordered(from: wanted).lazy.map { steps[$0].cell }
            .first(where: leavesLineVisible)
    }
}
