import Engine

/// The messages that are drawn as a `MessageMark`. An `index` is a position in `messages`.
///
/// ```
/// ─•──••─•▸   without batches      ──▇▸────▸   a batch, and its heading
/// ```
extension ClusterPicture {
    /// Returns the mark of a message; nil if it is drawn with a head and a tail.
    func mark(of message: InFlightMessage) -> MessageMark? {
        let content = message.content
        let valueCount = content.valueCount

        let isRepair = isRepair(message)
        guard marksAllMessages else {
            let isBatch = !isRepair && content.kind == .dissemination && valueCount > 1
            return isBatch ? MessageMark(valueCount: valueCount) : nil
        }

        if content.isControl, message.role != .repair { return .control }
        if isRepair {
            let hasLine = plan.link(from: message.source, to: message.destination) != nil
            return hasLine ? .repair : nil
        }
        // An empty batch of a real node cannot be told from an acknowledgement.
        let isEmptyBatch = content.isEmptyBatch && !pane.hasRealNodes
        if valueCount == 0 { return isEmptyBatch ? .emptyBatch : .control }

        // The value in focus looks the same as when it spreads alone.
        let isFocusAlone = !sendsBatches && valueCount == 1 && carriesFocus(message)
        return isFocusAlone ? nil : MessageMark(valueCount: valueCount)
    }

    /// Returns the mark that a message keeps as its head while it is selected; nil if it has the
    /// usual head, behind which there is room for the number of its single value.
    func selectedMark(of message: InFlightMessage) -> MessageMark? {
        switch message.content.valueCount {
        case 0: mark(of: message)
        case 1: nil
        case let valueCount: MessageMark(valueCount: valueCount)
        }
    }

    func isRepair(_ message: InFlightMessage) -> Bool {
        message.role == .repair || isAntiEntropy(message.content.kind)
    }

    /// Draws the `marks`, which are ordered by importance, and then their headings.
    mutating func drawMarks(_ marks: [(index: Int, mark: MessageMark)]) {
        let links = marks.map {
            plan.link(from: messages[$0.index].source, to: messages[$0.index].destination)
        }
        var countsByLink = [Int](repeating: 0, count: plan.links.count)
        for case let link? in links { countsByLink[link] += 1 }

        let duplicated = duplicatedNumbers
        var headings: [(index: Int, cell: Point, look: Cell)] = []
        for ((index, mark), linkIndex) in zip(marks, links) where messages[index].fate != .cut {
            let message = messages[index]
            let isDuplicated = duplicated.contains(message.number)
            let look = Cell(
                glyph: isDuplicated ? glyphs.duplication : mark.glyph(in: glyphs),
                style: style(of: mark, for: message))
            guard let linkIndex else {
                drawWithoutLine(look, of: mark, for: index)
                continue
            }

            // Single values that made way for each other would fill a crowded line, which would
            // then seem to stand still.
            let link = plan.links[linkIndex]
            let cellCount = link.route.steps.count * (lanes.hasLane(linkIndex) ? 2 : 1)
            let isCrowded = 2 * countsByLink[linkIndex] > cellCount
            let isBatch = sendsBatches || message.content.valueCount > 1
            guard
                let place = freePlace(
                    for: message, onLink: linkIndex, makesWay: isBatch || !isCrowded)
            else { continue }
            put(look, at: place.cell, for: index)

            // A one-way line has an arrowhead of its own.
            let needsHeading = look.style == .focus || (!isOneWay(linkIndex) && !isCrowded)
            if needsHeading, case .values = mark, let ahead = place.ahead {
                headings.append(
                    (index, ahead.cell, arrow(heading: ahead.heading, style: look.style)))
            }
        }

        for (index, cell, look) in headings where isVacant(cell) {
            put(look, at: cell, for: index)
        }
    }

    private func carriesFocus(_ message: InFlightMessage) -> Bool {
        focusValue.map(message.content.carries) ?? false
    }

    /// Returns the colour of a mark. While a value is in focus, only its own messages have one.
    private func style(of mark: MessageMark, for message: InFlightMessage) -> Style {
        guard message.fate != .lost else { return .faint }
        switch mark {
        case .values: return carriesFocus(message) ? .focus : pane.markStyle
        case .emptyBatch, .control: return .label
        case .repair: return message.role == .repair ? .repair : .redundant
        }
    }

    /// Returns the arrow ahead of a mark in `style`. It has no colour, so as not to look like a
    /// message. That of the value in focus is large, and stands out without colours too.
    private func arrow(heading: Direction, style: Style) -> Cell {
        style == .focus
            ? Cell(glyph: glyphs.largeArrow(heading), style: .focus)
            : Cell(glyph: glyphs.arrows[heading.rawValue], style: .label)
    }

    // MARK: Places

    /// Returns true if each line of `plan.links[index]` carries messages in one direction only.
    private func isOneWay(_ index: Int) -> Bool {
        !plan.links[index].isMutual || lanes.hasLane(index)
    }

    /// The cell of a mark on a line, and the next cell towards the receiver, if there is one.
    private struct LinePlace {
        let cell: Point
        let ahead: (cell: Point, heading: Direction)?
    }

    /// Returns the cell of the line that the message has reached or, if it `makesWay`, the nearest
    /// vacant cell. Nil if there is no room, or if a copy of the message stands for it.
    private func freePlace(for message: InFlightMessage, onLink index: Int, makesWay: Bool)
        -> LinePlace?
    {
        let link = plan.links[index]
        let steps = link.route.steps
        let isForward = link.source == message.source
        func step(_ position: Int) -> LinkRoute.Step {
            steps[isForward ? position : steps.count - 1 - position]
        }

        // The arrowhead of a one-way line stays, because its marks show no heading.
        let count = isOneWay(index) && steps.count > 1 ? steps.count - 1 : steps.count
        let wanted = min(count - 1, Int(message.progress(at: snapshot.now) * Double(count)))

        // Look behind first: the message in the way is older, and so ahead.
        for turn in 0..<(makesWay ? 2 * count : 1) {
            let position = turn.isMultiple(of: 2) ? wanted + turn / 2 : wanted - (turn + 1) / 2
            guard position >= 0, position < count else { continue }
            let onLine = step(position).cell
            let cell = isForward ? onLine : lanes.cell(beside: onLine, of: index)
            if hasCopy(of: message, at: cell) { return nil }
            guard isVacant(cell) else { continue }
            guard position + 1 < steps.count else { return LinePlace(cell: cell, ahead: nil) }

            let next = step(position + 1)
            let heading = isForward ? next.forward : next.backward
            return LinePlace(cell: cell, ahead: (next.cell, heading))
        }
        return nil
    }

    /// Returns true if `cell` has the same message for another receiver. In a tree, such copies
    /// share a mark until their lines fork.
    private func hasCopy(of message: InFlightMessage, at cell: Point) -> Bool {
        guard hasMessage(at: cell) else { return false }
        let other = messages[Int(messageIndexAt[cell])]
        return other.source == message.source && other.destination != message.destination
            && other.sentAt == message.sentAt && other.content == message.content
    }

    /// Explains the coloured arrows of labels in a free corner, under load.
    mutating func drawNoteOnLabels() {
        guard isAboutMessages, plan.labels.contains(where: \.hasArrow) else { return }
        let lines = [
            StyledText("→", .message) + .faint(" lit: a message"), .faint("is on that link"),
        ]
        let onLeaves = ["leaves send back", "into the tree"].map(StyledText.faint)
        let notes = plan.input.isHeap ? [onLeaves + lines, onLeaves] : [lines]
        for note in notes where drawInFreeCorner(note, atTop: true) { return }
    }

    /// Draws a message whose link has no line. It colours the arrow of a label such as `→n6`, flies
    /// straight to its receiver, or follows the line between two groups.
    private mutating func drawWithoutLine(_ look: Cell, of mark: MessageMark, for index: Int) {
        let message = messages[index]
        if let label = plan.label(from: message.source, to: message.destination) {
            guard case .values = mark, !hasMessage(at: label.markCell) else { return }
            if look.style == .focus { write(label, style: .focus) }
            // A bright number would outshine the marks, so only a sign takes their colour.
            let isNumber = Character(canvas[label.markCell].glyph).isNumber
            if !isNumber { canvas[label.markCell].style = look.style }
            return messageIndexAt.fill(label.area, with: Int32(index))
        }

        guard !plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination),
            let cell = place(of: message)?.head
        else { return }

        // Many marks without lines would merge into a blot.
        let keepsApart = hasManyMessages && look.style != .focus
        if keepsApart ? isVacantAndUncluttered(cell) : isVacant(cell) {
            put(look, at: cell, for: index)
        }
    }
}
