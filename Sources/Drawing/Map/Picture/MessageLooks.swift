import Engine

/// Decides how important a message in flight is, and which head or `MessageMark` shows it.
struct MessageLooks {
    let scene: ClusterScene

    func importanceRank(_ message: InFlightMessage) -> ImportanceRank {
        if message.number == scene.pane.selectedMessageNumber { return .selected }
        if message.fate == .lost { return .lost }
        switch message.role {
        case .repair: return .repair
        case .useful: return isFeatured(usefulMessage: message) ? .featured : .useful
        case .redundant: return forwardsFocus(message) ? .carryingFocus : .redundant
        }
    }

    private func isFeatured(usefulMessage message: InFlightMessage) -> Bool {
        guard let focus = scene.focusValue else { return !scene.hasManyMessages }
        return message.content.carries(focus)
    }

    /// True if a message passes on the value in focus by dissemination. Other kinds do not count:
    /// anti-entropy, for example, may carry all values.
    private func forwardsFocus(_ message: InFlightMessage) -> Bool {
        guard message.content.kind == .dissemination, let focus = scene.focusValue else {
            return false
        }
        return message.content.carries(focus)
    }

    func headCell(of message: InFlightMessage, _ rank: ImportanceRank, heading: Direction) -> Cell {
        switch rank {
        case .selected: selectedHead(of: message, heading: heading)
        case .featured:
            Cell(
                glyph: scene.glyphs.head(heading), style: scene.focusValue == nil ? .useful : .focus
            )
        case .repair: Cell(glyph: scene.glyphs.repair, style: .repair)
        case .carryingFocus: Cell(glyph: scene.glyphs.hollowHead(heading), style: .focus)
        case .useful:
            Cell(glyph: scene.glyphs.useful, style: scene.hasManyMessages ? .faint : .label)
        case .redundant where message.content.isControl:
            Cell(glyph: scene.glyphs.control, style: .label)
        case .redundant where scene.isAntiEntropy(message.content.kind):
            Cell(glyph: scene.glyphs.repair, style: .redundant)
        case .redundant: Cell(glyph: scene.glyphs.redundantHead, style: .redundant)
        // Among marks, a hollow dot is an empty batch.
        case .lost where scene.marksAllMessages:
            Cell(
                glyph: scene.isRepair(message) ? scene.glyphs.repair : scene.glyphs.useful,
                style: .faint)
        case .lost: Cell(glyph: scene.glyphs.redundantHead, style: .faint)
        }
    }

    private func selectedHead(of message: InFlightMessage, heading: Direction) -> Cell {
        guard let mark = selectedMark(of: message) else {
            return Cell(glyph: scene.glyphs.head(heading), style: .selected)
        }
        // The largest mark fills its cell, and so would vanish in reverse video.
        let fillsCell = mark == MessageMark(valueCount: .max)
        return Cell(glyph: mark.glyph(in: scene.glyphs), style: fillsCell ? .metric : .selected)
    }

    // MARK: Marks

    /// Returns the mark of a message; nil if it is drawn with a head and a tail.
    func mark(of message: InFlightMessage) -> MessageMark? {
        let content = message.content
        let valueCount = content.valueCount

        let isRepair = scene.isRepair(message)
        guard scene.marksAllMessages else {
            let isBatch = !isRepair && content.kind == .dissemination && valueCount > 1
            return isBatch ? MessageMark(valueCount: valueCount) : nil
        }

        if content.isControl, message.role != .repair { return .control }
        if isRepair {
            let hasLine = scene.plan.link(from: message.source, to: message.destination) != nil
            return hasLine ? .repair : nil
        }
        // An empty batch of a real node cannot be told from an acknowledgement.
        let isEmptyBatch = content.isEmptyBatch && !scene.pane.hasRealNodes
        if valueCount == 0 { return isEmptyBatch ? .emptyBatch : .control }

        // The value in focus looks the same as when it spreads alone.
        let isFocusAlone = !scene.sendsBatches && valueCount == 1 && scene.carriesFocus(message)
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
}

/// The importance of a message, highest first. If several share a cell, the most important one
/// is shown.
enum ImportanceRank: Int, CaseIterable {
    case selected
    /// It is one of the useful messages that the eye should follow: those with the value in
    /// focus or, in a picture with few messages and no focus, all of them.
    case featured
    case repair
    /// It is redundant, but forwards the value in focus.
    case carryingFocus
    case useful
    /// It is redundant, and does not forward the value in focus.
    case redundant
    /// Its receiver is down.
    case lost

    /// True for the ranks from `selected` to `carryingFocus`, which keep their full form even
    /// in a picture with many messages.
    var isProminent: Bool { rawValue <= ImportanceRank.carryingFocus.rawValue }
}
