import Engine

/// Draws the messages that are a `MessageMark`, into the cells that the heads have left vacant.
///
/// ```
/// ─•──••─•▸   without batches      ──▇▸────▸   a batch, and its heading
/// ```
struct MessageMarkPainter {
    let scene: ClusterScene

    /// Draws the `marks`, which are ordered by importance, and then their headings.
    func draw(_ marks: [(index: Int, mark: MessageMark)], on canvas: inout PictureCanvas) {
        let links = marks.map {
            scene.plan.link(
                from: scene.messages[$0.index].source, to: scene.messages[$0.index].destination)
        }
        var countsByLink = [Int](repeating: 0, count: scene.plan.links.count)
        for case let link? in links { countsByLink[link] += 1 }

        let duplicated = scene.duplicatedNumbers
        var headings: [(index: Int, cell: Point, look: Cell)] = []
        for ((index, mark), linkIndex) in zip(marks, links) where scene.messages[index].fate != .cut
        {
            let message = scene.messages[index]
            let isDuplicated = duplicated.contains(message.number)
            let look = Cell(
                glyph: isDuplicated ? scene.glyphs.duplication : mark.glyph(in: scene.glyphs),
                style: style(of: mark, for: message))
            guard let linkIndex else {
                drawWithoutLine(look, of: mark, for: index, on: &canvas)
                continue
            }

            // Single values that made way for each other would fill a crowded line, which would
            // then seem to stand still.
            let link = scene.plan.links[linkIndex]
            let cellCount = link.route.steps.count * (scene.lanes.hasLane(linkIndex) ? 2 : 1)
            let isCrowded = 2 * countsByLink[linkIndex] > cellCount
            let isBatch = scene.sendsBatches || message.content.valueCount > 1
            guard
                let place = freePlace(
                    for: message, onLink: linkIndex, makesWay: isBatch || !isCrowded, on: canvas)
            else { continue }
            canvas.put(look, at: place.cell, for: index)

            // A one-way line has an arrowhead of its own.
            let needsHeading = look.style == .focus || (!isOneWay(linkIndex) && !isCrowded)
            if needsHeading, case .values = mark, let ahead = place.ahead {
                headings.append(
                    (index, ahead.cell, arrow(heading: ahead.heading, style: look.style)))
            }
        }

        for (index, cell, look) in headings where canvas.isVacant(cell) {
            canvas.put(look, at: cell, for: index)
        }
    }

    /// Returns the colour of a mark. While a value is in focus, only its own messages have one.
    private func style(of mark: MessageMark, for message: InFlightMessage) -> Style {
        guard message.fate != .lost else { return .faint }
        switch mark {
        case .values: return scene.carriesFocus(message) ? .focus : scene.pane.markStyle
        case .emptyBatch, .control: return .label
        case .repair: return message.role == .repair ? .repair : .redundant
        }
    }

    /// Returns the arrow ahead of a mark in `style`. It has no colour, so as not to look like a
    /// message. That of the value in focus is large, and stands out without colours too.
    private func arrow(heading: Direction, style: Style) -> Cell {
        style == .focus
            ? Cell(glyph: scene.glyphs.largeArrow(heading), style: .focus)
            : Cell(glyph: scene.glyphs.arrows[heading.rawValue], style: .label)
    }

    // MARK: Places

    /// Returns true if each line of `plan.links[index]` carries messages in one direction only.
    private func isOneWay(_ index: Int) -> Bool {
        !scene.plan.links[index].isMutual || scene.lanes.hasLane(index)
    }

    /// The cell of a mark on a line, and the next cell towards the receiver, if there is one.
    private struct LinePlace {
        let cell: Point
        let ahead: (cell: Point, heading: Direction)?
    }

    /// Returns the cell of the line that the message has reached or, if it `makesWay`, the nearest
    /// vacant cell. Nil if there is no room, or if a copy of the message stands for it.
    private func freePlace(
        for message: InFlightMessage, onLink index: Int, makesWay: Bool, on canvas: PictureCanvas
    )
        -> LinePlace?
    {
        let link = scene.plan.links[index]
        let steps = link.route.steps
        let isForward = link.source == message.source
        func step(_ position: Int) -> LinkRoute.Step {
            steps[isForward ? position : steps.count - 1 - position]
        }

        // The arrowhead of a one-way line stays, because its marks show no heading.
        let count = isOneWay(index) && steps.count > 1 ? steps.count - 1 : steps.count
        let wanted = min(count - 1, Int(message.progress(at: scene.snapshot.now) * Double(count)))

        // Look behind first: the message in the way is older, and so ahead.
        for turn in 0..<(makesWay ? 2 * count : 1) {
            let position = turn.isMultiple(of: 2) ? wanted + turn / 2 : wanted - (turn + 1) / 2
            guard position >= 0, position < count else { continue }
            let onLine = step(position).cell
            let cell = isForward ? onLine : scene.lanes.cell(beside: onLine, of: index)
            if hasCopy(of: message, at: cell, on: canvas) { return nil }
            guard canvas.isVacant(cell) else { continue }
            guard position + 1 < steps.count else { return LinePlace(cell: cell, ahead: nil) }

            let next = step(position + 1)
            let heading = isForward ? next.forward : next.backward
            return LinePlace(cell: cell, ahead: (next.cell, heading))
        }
        return nil
    }

    /// Returns true if `cell` has the same message for another receiver. In a tree, such copies
    /// share a mark until their lines fork.
    private func hasCopy(of message: InFlightMessage, at cell: Point, on canvas: PictureCanvas)
        -> Bool
    {
        guard let other = canvas.message(at: cell) else { return false }
        return other.source == message.source && other.destination != message.destination
            && other.sentAt == message.sentAt && other.content == message.content
    }

    /// Draws a message whose link has no line. It colours the arrow of a label such as `→n6`, flies
    /// straight to its receiver, or follows the line between two groups.
    private func drawWithoutLine(
        _ look: Cell, of mark: MessageMark, for index: Int, on canvas: inout PictureCanvas
    ) {
        let message = scene.messages[index]
        if let label = scene.plan.label(from: message.source, to: message.destination) {
            guard case .values = mark, !canvas.hasMessage(at: label.markCell) else { return }
            if look.style == .focus { canvas.base.write(label, style: .focus) }
            // A bright number would outshine the marks, so only a sign takes their colour.
            let isNumber = Character(canvas[label.markCell].glyph).isNumber
            if !isNumber { canvas[label.markCell].style = look.style }
            return canvas.reserve(label.area, for: index)
        }

        guard !scene.plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination),
            let cell = scene.place(of: message)?.head
        else { return }

        // Many marks without lines would merge into a blot.
        let keepsApart = scene.hasManyMessages && look.style != .focus
        if keepsApart ? canvas.isVacantAndUncluttered(cell) : canvas.isVacant(cell) {
            canvas.put(look, at: cell, for: index)
        }
    }
}
