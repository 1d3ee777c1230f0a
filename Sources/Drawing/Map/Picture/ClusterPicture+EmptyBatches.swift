import Engine

/// The empty batches in flight: messages without a value, in a protocol that sends its values in
/// batches. They matter least, so they are drawn last, as small dots, and only where there is room.
/// If the user selects an empty batch, it is drawn like any other message instead.
///
/// An *arc* is one direction of a link. The `plan` draws a link as a line, as a *label* at its
/// sender (`→6` for a link to n6), or not at all.
extension ClusterPicture {
    /// Returns true for an empty batch that the user has not selected.
    func isUnselectedEmptyBatch(_ message: InFlightMessage) -> Bool {
        sendsBatches && message.content.isEmptyBatch && message.number != pane.selectedMessageNumber
    }

    /// Draws one dot on each arc that carries only empty batches. It stands for the batch that
    /// arrives first, because `messages` are in the order of their arrival.
    mutating func drawEmptyBatches() {
        let arcs = messages.map { LinkPlan.Arc(from: $0.source, to: $0.destination) }
        var takenArcs = Set<LinkPlan.Arc>()
        for (arc, message) in zip(arcs, messages) where !isUnselectedEmptyBatch(message) {
            takenArcs.insert(arc)
        }

        // All other messages have taken their arcs, so only empty batches get past the guard.
        // A message that a blocked link will stop (`.cut`) is not drawn.
        for (index, message) in messages.enumerated() where message.fate != .cut {
            let isFirstOnArc = takenArcs.insert(arcs[index]).inserted
            guard isFirstOnArc, let cell = cell(forEmptyBatch: message) else { continue }
            put(Cell(glyph: glyphs.emptyBatch, style: Self.greyBatchStyle), at: cell, for: index)
        }
    }

    /// Returns the cell for the dot of an empty batch; nil if there is no room, or if its link is a
    /// label.
    private func cell(forEmptyBatch message: InFlightMessage) -> Point? {
        guard plan.label(from: message.source, to: message.destination) == nil else { return nil }
        if let link = plan.link(from: message.source, to: message.destination) {
            return cell(for: message, onLineOf: plan.links[link])
        }
        return cellWithoutLine(for: message)
    }

    /// Returns the cell of the line that is nearest to the batch, among those with room for a dot.
    private func cell(for message: InFlightMessage, onLineOf link: LinkPlan.Link) -> Point? {
        let steps = link.route(from: message.source).steps
        let wanted = Self.position(at: message.progress(at: snapshot.now), count: steps.count)
        return steps.indices.ordered(from: wanted).lazy.map { steps[$0].cell }
            .first(where: isVacantAndUncluttered)
    }

    /// Returns the cell that the batch has reached in its flight, if it has room for a dot.
    private func cellWithoutLine(for message: InFlightMessage) -> Point? {
        guard let cell = place(of: message, keepsExactPlace: false)?.head else { return nil }
        return isVacantAndUncluttered(cell) ? cell : nil
    }
}

extension Range<Int> {
    /// Returns the numbers by their distance from `start`; of two equally distant, the higher
    /// first. For `0..<5` and a start of 2, that is 2, 3, 1, 4, 0.
    func ordered(from start: Int) -> some Sequence<Int> {
        (0...2 * count).lazy.map { turn in
            // The turns 0, 1, 2, 3, 4 have the offsets 0, +1, -1, +2, -2.
            turn.isMultiple(of: 2) ? start - turn / 2 : start + turn / 2 + 1
        }
        .filter { contains($0) }
    }
}
