import Engine
import Text

/// The batches in flight, which are drawn as their size. A batch is a message that forwards several
/// values or, in a protocol that sends its values in batches, one or more.
///
/// ```
/// ──[5]──▸   one-way      ◂[2]──[5]▸   two-way      ◂2──5▸   short
/// ```
///
/// An *arc* is one direction of a link. It shows only its most important batch, because more would
/// cover it. As a rule, a batch is in colour if it is selected or has the value in focus (the value
/// that the picture is about), and otherwise grey.
///
/// The `plan` draws a link as a line, as a *label* at its sender (`→6` for a link to n6), or not at
/// all. This file chooses the batches, and shows those whose link is a label.
/// `ClusterPicture+BatchSizes.swift` finds room for the others.
extension ClusterPicture {
    /// The colour of a batch with the value in focus.
    private static var focusBatchStyle: Style { .batch }
    /// The grey of ordinary text.
    static var greyBatchStyle: Style { .label }

    /// A batch that has been chosen to be drawn.
    struct ShownBatch {
        /// The index in `messages`.
        let index: Int
        let size: Int
        let style: Style

        /// True if the batch is in colour: it has the value in focus, or the user has selected it.
        var standsOut: Bool { style == focusBatchStyle || style == .selected }
    }

    /// Draws the batches among the messages at `indices`, which are ordered by importance. Entry i
    /// of `ranks` is the importance of `messages[i]`. Returns the indices that are left to be drawn
    /// as plain arrowheads or dots: messages that are not batches, and batches that found no room.
    mutating func drawBatches(among indices: [Int], ranks: [ImportanceRank]) -> [Int] {
        var shownArcs = Set<LinkPlan.Arc>()
        var rest: [Int] = []
        let hasFocus = pane.focus != nil
        let smallestBatchSize = sendsBatches ? 1 : 2

        for index in indices {
            let message = messages[index]
            let size = message.content.valueCount
            // Only the ordinary forwarding of values counts, and not anti-entropy.
            let isBatch = message.content.kind == .dissemination && size >= smallestBatchSize
            let willBeCut = message.fate == .cut
            guard isBatch, !willBeCut else {
                rest.append(index)
                continue
            }

            // Further batches on an arc are not drawn at all, not even as arrowheads.
            let arc = LinkPlan.Arc(from: message.source, to: message.destination)
            let isFirstOnArc = shownArcs.insert(arc).inserted
            guard isFirstOnArc else { continue }

            let style = Self.batchStyle(for: ranks[index], hasFocus: hasFocus)
            let isDrawn = draw(ShownBatch(index: index, size: size, style: style))
            if !isDrawn { rest.append(index) }
        }
        return rest
    }

    /// Returns the style of a batch.
    private static func batchStyle(for rank: ImportanceRank, hasFocus: Bool) -> Style {
        // If there is a value in focus, the ranks `.featured` and `.carryingFocus` have it.
        switch rank {
        case .selected: .selected
        case .featured, .carryingFocus: hasFocus ? focusBatchStyle : greyBatchStyle
        case .repair, .useful, .redundant: greyBatchStyle
        case .lost: .faint
        }
    }

    /// Draws a batch. Returns false if it has no room.
    private mutating func draw(_ batch: ShownBatch) -> Bool {
        let message = messages[batch.index]
        if let link = plan.link(from: message.source, to: message.destination) {
            return drawOnLine(batch, of: plan.links[link])
        }
        if let label = plan.label(from: message.source, to: message.destination) {
            draw(batch, on: label)
            return true
        }
        return drawWithoutLine(batch)
    }

    /// Lights up a label such as `→6`, unless another message has. The label gets no size, which
    /// would read as the number of a node.
    private mutating func draw(_ batch: ShownBatch, on label: LinkLabel) {
        guard !hasMessage(at: label.markCell) else { return }
        // A label without a message is grey too, so a grey batch needs a colour to show.
        let isGrey = batch.style == Self.greyBatchStyle
        write(label, style: isGrey ? .useful : batch.style)
        // Claim the label, so that later messages leave it alone.
        messageIndexAt.fill(label.area, with: Int32(batch.index))
    }
}
