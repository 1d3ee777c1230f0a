import Engine

/// The messages in flight. Each has a head, a tail and, if there is room, the number of its value.
/// Only the value in focus, which the picture is about, is in colour. Functions name a message by
/// its `index` in `messages`. Its `Rank` is its importance, and decides on its head.
///
/// A *batch* forwards several values at once, and is drawn as its size, such as `[3]`. Some
/// protocols send a batch on schedule even if they have no values. Such an *empty batch* is a dot.
///
/// ```
/// ──·7▶───   the value in focus       ──·8•───   another value
/// ──·◆────   anti-entropy             ━•━◦━━━━   a link under load
/// ```
///
/// In a picture with many messages (`isBusy`), the unimportant ones take less room. Such a
/// *quiet* message gets no tail, and is left out where it would obscure a line.
extension ClusterPicture {
    /// Returns the messages to draw, including calls to services such as a key-value store.
    static func visibleMessages(in pane: ClusterPane) -> [InFlightMessage] {
        let snapshot = pane.snapshot
        var messages = snapshot.messages
        if snapshot.scenario.network.hasBandwidthLimit {
            // A message that still waits for its sender's bandwidth is not on its link yet.
            messages.removeAll {
                $0.departsAt > snapshot.now && $0.number != pane.selectedMessageNumber
            }
        }
        // If the nodes choose their peers and the links are too dense, the map draws only the links
        // of the selected node (its "mesh"). `messagesShownWithMesh` picks the messages to show
        // together with that mesh: chiefly those from and to the node. That picture has no calls to
        // services.
        if snapshot.showsLinksOfOneNodeOnly { return pane.messagesShownWithMesh(messages) }

        let calls = snapshot.serviceMessages.filter { $0.arrivesAt >= snapshot.now }
        return calls.isEmpty ? messages : messages + calls
    }

    /// Draws the messages, most important first, and then their tails into the cells left over.
    mutating func drawMessages() {
        guard !messages.isEmpty else { return }
        let duplicated = duplicatedNumbers
        let ranks = messages.map(importanceRank)
        // Empty batches wait for step 3, except for one that the user has selected.
        let nonempty = ranks.indices.filter { !isUnselectedEmptyBatch(messages[$0]) }
        let mostImportantFirst = Rank.allCases.flatMap { rank in
            nonempty.filter { ranks[$0] == rank }
        }

        // 1. The batches, and then the heads. `drawBatches` returns the messages that need a head:
        // those that are not batches, and the batches that found no room or that a cut will stop.
        let needingHeads = drawBatches(among: mostImportantFirst, ranks: ranks)
        var tails: [(index: Int, place: MessagePlace, style: Style, rank: Rank)] = []
        for index in needingHeads {
            let message = messages[index]
            let rank = ranks[index]
            let isQuiet = self.isQuiet(message, rank)

            // If the link is shown as a label, such as `→n6`, the message lights up that label.
            // Unless the message is quiet, its head also appears on a free side of the receiver.
            // `drawMessageOnLabel` chooses that side, so it needs a head for each of the four directions.
            if plan.showsMessagesOnlyAtEnds(from: message.source, to: message.destination) {
                let heads = Direction.all.map { headCell(of: message, rank, heading: $0) }
                drawMessageOnLabel(for: index, heads: heads, isQuiet: isQuiet)
                continue
            }

            guard let place = place(of: message, isProminent: rank.isProminent) else { continue }
            var look = headCell(of: message, rank, heading: place.heading)
            if duplicated.contains(message.number) { look.glyph = glyphs.duplication }
            let hasRoom = isQuiet ? leavesLineVisible(place.head) : isVacant(place.head)
            guard hasRoom else { continue }
            put(look, at: place.head, for: index)
            if !isQuiet { tails.append((index, place, look.style, rank)) }
        }

        // 2. The tails, which come after all heads so that they take no cell from one. A busy
        // picture with batches gets no tails.
        let isCrowdedWithBatches = isBusy && sendsBatches
        if !isCrowdedWithBatches {
            for tail in tails {
                drawTail(of: tail.index, tail.rank, at: tail.place, style: tail.style)
            }
        }

        // 3. The empty batches, where there is still room.
        if nonempty.count < messages.count { drawEmptyBatches() }
    }

    /// Returns true for an unimportant message in a busy picture. A redundant message with several
    /// values, such as anti-entropy between nodes that agree, is quiet in any picture.
    private func isQuiet(_ message: InFlightMessage, _ rank: Rank) -> Bool {
        if isBusy && !rank.isProminent { return true }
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
    /// of a repair. It may hold the line of a link.
    func isVacant(_ cell: Point) -> Bool {
        guard !hasMessage(at: cell), !isCovered(cell), canvas.bounds.contains(cell) else {
            return false
        }
        // The style `.crossing` is that of the heavy lines which `drawRepairs` draws.
        let isOnRepairLine = canvas[cell].style == .crossing
        return !isOnRepairLine
    }

    /// True if a message in `cell` would hide no bend, fork or arrowhead, and touch no other
    /// message.
    func leavesLineVisible(_ cell: Point) -> Bool {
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
    private var duplicatedNumbers: Set<Int> {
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
