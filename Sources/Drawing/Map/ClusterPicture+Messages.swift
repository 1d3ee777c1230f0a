import Engine

/// The messages in flight. Each has a head, a tail and, if there is room, the number of its value.
/// Only the value in focus is in colour. Batches have a form of their own.
///
/// ```
/// ──·7▶───   the value in focus       ──·8•───   another value
/// ──·◆────   anti-entropy             ━•━◦━━━━   a link under load
/// ```
extension ClusterPicture {
    /// The place of a message on its way.
    struct MessagePlace {
        let head: Point
        let heading: Direction
        /// The cells behind the head, nearest first; nil where there is no room.
        var tail: (Point?, Point?) = (nil, nil)
    }

    /// The importance of a message. If several share a cell, the most important one is shown.
    enum Rank: Int, CaseIterable {
        case selected, bringingFocus, repair, carryingFocus, useful, redundant, lost

        var isProminent: Bool { rawValue <= Rank.carryingFocus.rawValue }
    }

    /// The largest number of messages that all count as in focus while no value is.
    static let maxProminentMessages = 24

    /// True if there are so many messages that those without the value in focus must take little
    /// room.
    var isBusy: Bool { loadedCount > Self.maxProminentMessages }

    private var omitsTails: Bool { layout.size == .dot && snapshot.hasMesh }

    private var focusValue: ValueID? { pane.focus?.value }

    /// Returns the messages to draw. A message in an uplink's queue is not on its link yet.
    static func visibleMessages(in pane: ClusterPane) -> [InFlightMessage] {
        let snapshot = pane.snapshot
        var messages = snapshot.messages
        if snapshot.scenario.network.hasBandwidthLimit {
            messages.removeAll { $0.departure > snapshot.now && $0.number != pane.selectedMessage }
        }
        if snapshot.showsOneMesh { return pane.messagesBesideMesh(messages) }

        let calls = snapshot.serviceMessages.filter { $0.arrivesAt >= snapshot.now }
        return calls.isEmpty ? messages : messages + calls
    }

    /// Draws the messages, most important first, and then their tails into the cells left over.
    mutating func drawMessages() {
        guard !messages.isEmpty else { return }
        let copied = copiedNumbers
        let ranks = messages.map(rank)
        let loaded = ranks.indices.filter { !isQuietBatch(messages[$0]) }
        let order = Rank.allCases.flatMap { rank in loaded.filter { ranks[$0] == rank } }
        var tails: [(index: Int, place: MessagePlace, style: Style, rank: Rank)] = []

        for index in drawBatches(among: order, ranks: ranks) {
            let message = messages[index]
            let rank = ranks[index]
            let isIdleExchange = rank == .redundant && message.content.valueCount > 1
            let isQuiet = (isBusy && !rank.isProminent) || isIdleExchange
            if plan.isIndirect(from: message.source, to: message.destination) {
                let heads = Direction.all.map { self.look(of: message, rank, heading: $0) }
                lightLabel(for: index, heads: heads, isQuiet: isQuiet)
                continue
            }

            guard let place = place(of: message, isProminent: rank.isProminent) else { continue }
            var look = look(of: message, rank, heading: place.heading)
            if copied.contains(message.number) { look.glyph = glyphs.duplication }
            guard isQuiet ? leavesLineVisible(place.head) : isVacant(place.head) else { continue }
            put(look, at: place.head, for: index)
            if !isQuiet { tails.append((index, place, look.style, rank)) }
        }

        for tail in tails where !(isBusy && sendsBatches) {
            drawTail(of: tail.index, tail.rank, at: tail.place, style: tail.style)
        }
        if loaded.count < messages.count { drawEmptyBatches() }
    }

    /// Draws the tail of a message and, unless it is redundant or one of many, its value's number.
    private mutating func drawTail(
        of index: Int, _ rank: Rank, at place: MessagePlace, style: Style
    ) {
        let isLeading = rank == .selected || rank == .bringingFocus
        if isLeading || rank == .useful && !isBusy, !layout.showsNumbers, layout.size != .dot,
            let value = singleValue(of: messages[index]),
            drawNumber(value, of: index, at: place, style: style)
        {
            return
        }
        // Among nodes of one cell, tails without lines would look like more nodes.
        guard let near = place.tail.0, isVacant(near), !omitsTails else { return }
        let isLong = isLeading && place.tail.1 != nil
        let glyph = isLong ? glyphs.thickTail : glyphs.tail
        put(Cell(glyph: glyph, style: style), at: near, for: index)
        guard isLong, let far = place.tail.1, isVacant(far) else { return }
        put(Cell(glyph: glyphs.tail, style: style), at: far, for: index)
    }

    /// Draws the number of a value between the head and the tail of its message. Returns false if
    /// there is no room.
    private mutating func drawNumber(
        _ value: ValueID, of index: Int, at place: MessagePlace, style: Style
    ) -> Bool {
        guard let near = place.tail.0 else { return false }
        let digits = "\(value.index)".unicodeScalars.map { Cell(glyph: $0, style: style) }
        // The number lies along a horizontal line, and across any other line.
        let isAlong = near.row == place.head.row
        let isLeft = near.column < place.head.column
        let shift = !isAlong ? digits.count / 2 : isLeft ? digits.count - 1 : 0
        let first = near.column - shift
        let cells = digits.indices.map { Point(column: first + $0, row: near.row) }
        let ends = [first - 1, first + digits.count].map { Point(column: $0, row: near.row) }
        // Beside another number or a bare name, it would read as a part of that. A node with the
        // value in focus is filled.
        let areNamesBare =
            layout.size.columns <= 3 || (layout.size.rows < 2 && !(isAlong && value == focusValue))
        let isApart = !ends.contains {
            isCovered($0) ? areNamesBare : ("0"..."9").contains(canvas[$0].glyph)
        }
        guard isApart, cells.allSatisfy(isVacant) else { return false }
        for (digit, cell) in zip(digits, cells) { put(digit, at: cell, for: index) }
        let end = isAlong && digits.count > 1 ? ends[isLeft ? 0 : 1] : place.tail.1
        if let end, isVacant(end) {
            put(Cell(glyph: glyphs.tail, style: style), at: end, for: index)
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
        let count = snapshot.answers == nil ? snapshot.valueCount : 0
        return value.flatMap { $0.index < count ? $0 : nil }
    }

    /// Returns the message that is drawn at a cell or, failing that, right beside it.
    func message(near cell: Point) -> InFlightMessage? {
        let index = ([cell] + Direction.all.map(cell.moved)).lazy.map { messageAt[$0] }.first {
            $0 >= 0
        }
        return index.map { messages[Int($0)] }
    }

    func isVacant(_ cell: Point) -> Bool {
        messageAt[cell] < 0 && !isCovered(cell) && canvas.bounds.contains(cell)
            && canvas[cell].style != .crossing
    }

    /// True if a message in `cell` would hide no bend, fork or arrowhead, and touch no other.
    func leavesLineVisible(_ cell: Point) -> Bool {
        guard isVacant(cell), message(near: cell) == nil else { return false }
        if case .box(let sides)? = plan.router.strokes[cell], sides != 0b0101, sides != 0b1010 {
            return false
        }
        return !glyphs.arrows.contains(canvas[cell].glyph)
    }

    mutating func put(_ look: Cell, at cell: Point, for index: Int) {
        (canvas[cell], messageAt[cell]) = (look, Int32(index))
    }

    private func rank(of message: InFlightMessage) -> Rank {
        if message.number == pane.selectedMessage { return .selected }
        if message.fate == .lost { return .lost }
        if message.role == .repair { return .repair }
        // Anti-entropy carries all values, and so is about none of them.
        if message.role == .redundant, message.content.kind != .dissemination { return .redundant }
        guard let focus = focusValue else {
            return message.role == .redundant ? .redundant : isBusy ? .useful : .bringingFocus
        }
        guard message.content.carries(focus) else {
            return message.role == .useful ? .useful : .redundant
        }
        return message.role == .useful ? .bringingFocus : .carryingFocus
    }

    /// Returns the head of a message.
    private func look(of message: InFlightMessage, _ rank: Rank, heading: Direction) -> Cell {
        switch rank {
        case .selected: Cell(glyph: glyphs.head(heading), style: .selected)
        case .bringingFocus:
            Cell(glyph: glyphs.head(heading), style: focusValue == nil ? .useful : .focus)
        case .repair: Cell(glyph: glyphs.repair, style: .repair)
        case .carryingFocus: Cell(glyph: glyphs.hollowHead(heading), style: .focus)
        case .useful: Cell(glyph: glyphs.useful, style: isBusy ? .faint : .label)
        case .redundant where message.content.isControl: Cell(glyph: glyphs.control, style: .label)
        case .redundant where isAntiEntropy(message.content.kind):
            Cell(glyph: glyphs.repair, style: .redundant)
        case .redundant: Cell(glyph: glyphs.hollow, style: .redundant)
        case .lost: Cell(glyph: glyphs.hollow, style: .faint)
        }
    }

    /// Returns true for gossip that repairs losses, and is not the protocol's only way to spread.
    func isAntiEntropy(_ kind: Message.Kind) -> Bool {
        guard kind != .dissemination else { return false }
        let spreading = snapshot.scenario.broadcastProtocol
        return spreading.antiEntropy != nil && !spreading.rule.sendsNothing
    }

    /// Returns the place of a message; nil if it is hidden or will be stopped by a cut.
    func place(of message: InFlightMessage, isProminent: Bool) -> MessagePlace? {
        guard message.fate != .cut else { return nil }
        let (source, destination) = (message.source, message.destination)
        guard source != destination else {
            // A message to the sender itself stays beside it.
            guard source.index < layout.positions.count, !layout.isGrouped else { return nil }
            let box = layout.area(of: source.index)
            return MessagePlace(
                head: Point(column: box.endColumn - 1, row: box.row - 1), heading: .down)
        }
        let mayCrowd = !isProminent && message.content.valueCount <= 1
        return place(
            from: source, to: destination, at: message.progress(at: snapshot.now),
            mayCrowd: mayCrowd)
    }

    /// Returns the place at a fraction, 0...1, of the way between two nodes; nil if it is hidden.
    ///
    /// With `mayCrowd`, messages on a crowded link take every second cell and have no tail. The
    /// line stays visible, and few cells change from frame to frame.
    func place(
        from source: NodeID, to destination: NodeID, at share: Double, mayCrowd: Bool = false
    )
        -> MessagePlace?
    {
        if let groups = layout.groups, max(source.index, destination.index) < layout.positions.count
        {
            guard let cells = groups.link(from: source, to: destination)?.cells else { return nil }
            let isForward = groups.groupOfNode[source.index] < groups.groupOfNode[destination.index]
            return Self.place(at: share, count: cells.count) {
                cells[isForward ? $0 : cells.count - 1 - $0]
            }
        }
        guard !plan.isIndirect(from: source, to: destination) else {
            let label = plan.label(from: source, to: destination)
            return label.map { MessagePlace(head: $0.markCell, heading: .right) }
        }
        guard let index = plan.link(from: source, to: destination) else {
            guard let line = route(from: source, to: destination) else { return nil }
            return Self.place(at: share, count: line.visible.count, heading: line.path.heading) {
                line.path.cell(at: line.visible.lowerBound + $0)
            }
        }
        let (steps, isForward) = (plan.links[index].route.steps, plan.links[index].source == source)
        let position = Self.position(at: share, count: steps.count)
        let stepIndex = isForward ? position : steps.count - 1 - position
        let heading = isForward ? steps[stepIndex].forward : steps[stepIndex].backward
        if mayCrowd && traffic[index] > max(2, steps.count / 3) {
            let odd = (stepIndex | 1) < steps.count ? stepIndex | 1 : stepIndex - 1
            return odd < 0 ? nil : MessagePlace(head: steps[odd].cell, heading: heading)
        }
        return Self.place(at: share, count: steps.count, heading: heading) {
            steps[isForward ? $0 : steps.count - 1 - $0].cell
        }
    }

    /// Returns the index of the head among `count` cells. The first cell is left to the tail.
    static func position(at share: Double, count: Int) -> Int {
        let first = count > 2 ? 1 : 0
        return min(count - 1, first + Int(share * Double(count - first)))
    }

    private static func place(
        at share: Double, count: Int, heading: Direction? = nil, cell: (Int) -> Point
    ) -> MessagePlace {
        let index = position(at: share, count: count)
        return MessagePlace(
            head: cell(index),
            heading: heading
                ?? Direction(from: cell(max(0, index - 1)), to: cell(min(count - 1, max(1, index)))),
            tail: (index > 0 ? cell(index - 1) : nil, index > 1 ? cell(index - 2) : nil))
    }

    /// The numbers of messages with two copies in flight.
    private var copiedNumbers: Set<Int> {
        guard snapshot.faults.contains(where: { if case .duplication = $0 { true } else { false } })
        else { return [] }
        var seen: Set<Int> = []
        return Set(snapshot.messages.map(\.number).filter { !seen.insert($0).inserted })
    }

    /// Marks lost messages near their sender.
    mutating func drawLosses() {
        let quick = pane.trails.filter { $0.result == .lost }.map { ($0.source, $0.destination) }
        for (source, destination) in pane.losses.map({ ($0.source, $0.destination) }) + quick
        where source != destination {
            guard let place = place(from: source, to: destination, at: 0.25) else { continue }
            canvas[place.head] = Cell(glyph: glyphs.lost, style: .warning)
        }
    }
}
