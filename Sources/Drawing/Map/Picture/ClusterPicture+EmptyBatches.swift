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

    /// Draws a dot for the leading empty batch on each arc that carries nothing else.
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

    /// Returns the free cell of a batch's line that is nearest to the batch's true place; nil if
    /// there is none, or if its link is a label. Without a line, only the true place will do.
    private func cell(forEmptyBatch message: InFlightMessage) -> Point? {
        guard plan.label(from: message.source, to: message.destination) == nil else { return nil }
        guard let link = plan.link(from: message.source, to: message.destination) else {
            guard let cell = place(of: message, keepsExactPlace: false)?.head else { return nil }
            return isVacantAndUncluttered(cell) ? cell : nil
        }

        let steps = plan.links[link].route(from: message.source).steps
        let wanted = Self.position(at: message.progress(at: snapshot.now), count: steps.count)
        return steps.indices.ordered(from: wanted).lazy.map { steps[$0].cell }
            .first(where: isVacantAndUncluttered)
    }
}
