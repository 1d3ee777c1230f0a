import Engine

/// The messages in flight. Each has a head, a tail and, if there is room, the number of its value.
/// Its `ImportanceRank` decides on its head. An `index` is a position in `messages`.
///
/// ```
/// ──·7▶───   the value in focus       ──·8•───   another value
/// ──·◆────   anti-entropy
/// ```
///
/// Under load and with batches, most messages are a `MessageMark` instead.
extension ClusterPicture {
    /// The tail of a message whose head has been drawn.
    private struct PendingTail {
        let index: Int
        let rank: ImportanceRank
        let place: MessagePlace
        let style: Style
    }

    /// Returns the messages to draw.
    static func visibleMessages(in pane: ClusterPane) -> [InFlightMessage] {
        let snapshot = pane.snapshot
        var messages = snapshot.messages
        if snapshot.scenario.network.hasBandwidthLimit {
            // A message that still waits for its sender's bandwidth is not on its link yet.
            messages.removeAll {
                $0.departsAt > snapshot.now && $0.number != pane.selectedMessageNumber
            }
        }

        // A dense picture shows only the links of one node (its *mesh*), and fewer messages too.
        if snapshot.showsLinksOfOneNodeOnly { return pane.messagesShownWithMesh(messages) }

        // Real nodes may also call services, such as a key-value store.
        let calls = snapshot.serviceMessages.filter { $0.arrivesAt >= snapshot.now }
        return calls.isEmpty ? messages : messages + calls
    }

    /// Draws the messages, most important first, and then their tails into the cells left over.
    mutating func drawMessages() {
        guard !messages.isEmpty else { return }
        let ranks = messages.map(importanceRank)
        var needingHeads: [Int] = []
        var marks: [(index: Int, mark: MessageMark)] = []
        var quietMarks: [(index: Int, mark: MessageMark)] = []
        for index in orderedByImportance(ranks) {
            switch ranks[index] == .selected ? nil : mark(of: messages[index]) {
            case nil: needingHeads.append(index)
            case let mark? where mark == .emptyBatch || mark == .control:
                quietMarks.append((index, mark))
            case let mark?: marks.append((index, mark))
            }
        }

        let tails = drawHeads(of: needingHeads, ranks: ranks)
        // The tail of the selected message may be all that tells it from the marks around it.
        drawTails(tails.filter { $0.rank == .selected })
        drawMarks(marks + quietMarks)
        drawTails(tails.filter { $0.rank != .selected })
    }

    private mutating func drawTails(_ tails: [PendingTail]) {
        for tail in tails {
            drawTail(of: tail.index, tail.rank, at: tail.place, style: tail.style)
        }
    }

    /// Returns the indices of `ranks`, the highest rank first.
    private func orderedByImportance(_ ranks: [ImportanceRank]) -> [Int] {
        var indicesByRank = [[Int]](repeating: [], count: ImportanceRank.allCases.count)
        for index in ranks.indices { indicesByRank[ranks[index].rawValue].append(index) }
        return indicesByRank.reduce([], +)
    }

    /// Draws the heads of the messages at `indices`, where there is room, and returns their tails.
    /// Entry i of `ranks` is that of `messages[i]`.
    private mutating func drawHeads(of indices: [Int], ranks: [ImportanceRank]) -> [PendingTail] {
        let duplicated = duplicatedNumbers
        var tails: [PendingTail] = []
        for index in indices {
            let message = messages[index]
            let rank = ranks[index]
            let isQuiet = self.isQuiet(message, rank)

            // Some links have a label, such as `→n6`, in place of a line.
            if plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination) {
                drawMessageOnLabel(for: index, rank, isQuiet: isQuiet)
                continue
            }

            guard let place = place(of: message) else { continue }
            var head = headCell(of: message, rank, heading: place.heading)
            if duplicated.contains(message.number) { head.glyph = glyphs.duplication }
            let hasRoom = isQuiet ? isVacantAndUncluttered(place.head) : isVacant(place.head)
            guard hasRoom else { continue }
            put(head, at: place.head, for: index)
            if !isQuiet {
                tails.append(PendingTail(index: index, rank: rank, place: place, style: head.style))
            }
        }
        return tails
    }

    /// Returns true if a message must take little room: it gets no tail, and is left out where it
    /// would add clutter, for example on a bend of a line or beside another message.
    private func isQuiet(_ message: InFlightMessage, _ rank: ImportanceRank) -> Bool {
        let isMinorAmongMany = hasManyMessages && !rank.isProminent
        if isMinorAmongMany { return true }

        // Redundant messages with several values are quiet even if they are few. Anti-entropy sends
        // such messages between nodes that already agree.
        return rank == .redundant && message.content.valueCount > 1
    }

    // MARK: Cells

    /// Returns the message that is drawn at a cell or, failing that, right beside it.
    func message(near cell: Point) -> InFlightMessage? {
        let candidates = [cell] + Direction.all.map(cell.moved)
        guard let found = candidates.first(where: hasMessage) else { return nil }
        return messages[Int(messageIndexAt[found])]
    }

    /// Returns true if `cell` is in the picture, and holds no message, node, label, or heavy line
    /// of a repair, which has the style `.crossing`. It may hold the line of a link.
    func isVacant(_ cell: Point) -> Bool {
        guard !hasMessage(at: cell), !isCovered(cell), canvas.bounds.contains(cell) else {
            return false
        }
        return canvas[cell].style != .crossing
    }

    /// True if `cell` is vacant, and a message there would hide no bend, fork or arrowhead, and
    /// touch no other message.
    func isVacantAndUncluttered(_ cell: Point) -> Bool {
        guard isVacant(cell), message(near: cell) == nil else { return false }

        // A box-drawing character is a bend or a fork unless it joins just two opposite sides.
        let horizontal = Direction.left.bit | Direction.right.bit
        let vertical = Direction.up.bit | Direction.down.bit
        if case .box(let sides)? = plan.router.strokes[cell], sides != horizontal, sides != vertical
        {
            return false
        }
        return !glyphs.arrows.contains(canvas[cell].glyph)
    }

    /// Draws `look`, and records that `cell` belongs to `messages[index]`.
    mutating func put(_ look: Cell, at cell: Point, for index: Int) {
        canvas[cell] = look
        messageIndexAt[cell] = Int32(index)
    }

    // MARK: Duplicates

    /// The numbers of messages with two copies in flight.
    var duplicatedNumbers: Set<Int> {
        let mayDuplicate = snapshot.faults.contains { fault in
            if case .duplication = fault { true } else { false }
        }
        guard mayDuplicate else { return [] }

        var seen: Set<Int> = []
        return Set(snapshot.messages.map(\.number).filter { !seen.insert($0).inserted })
    }

    // MARK: Losses

    /// Marks lost messages a quarter of the way from their sender. These include trails, which are
    /// messages that were too quick to be seen in flight.
    mutating func drawLosses() {
        let recent = pane.lostMessages.map { ($0.source, $0.destination) }
        let trails = pane.trails.filter { $0.result == .lost }.map { ($0.source, $0.destination) }
        for (source, destination) in recent + trails where source != destination {
            guard let place = place(from: source, to: destination, at: 0.25) else { continue }
            canvas[place.head] = Cell(glyph: glyphs.lost, style: .warning)
        }
    }
}
