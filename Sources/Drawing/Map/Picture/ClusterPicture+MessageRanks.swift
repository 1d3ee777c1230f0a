import Engine

/// The importance of a message in flight, and the head (its front cell) that shows it.
///
/// The value in focus is the value whose spread the picture shows in colour; there may be none. A
/// message is *useful* if it has something that its receiver lacks, and otherwise *redundant*. A
/// *repair* brings values that its receiver has missed.
extension ClusterPicture {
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
        /// It is useful, but not featured.
        case useful
        /// It is redundant, and does not forward the value in focus.
        case redundant
        /// Its receiver is down.
        case lost

        /// True for the ranks from `selected` to `carryingFocus`, which keep their full form even
        /// in a picture with many messages.
        var isProminent: Bool { rawValue <= ImportanceRank.carryingFocus.rawValue }
    }

    var focusValue: ValueID? { pane.focus?.value }

    /// Returns the rank of a message.
    func importanceRank(_ message: InFlightMessage) -> ImportanceRank {
        if message.number == pane.selectedMessageNumber { return .selected }
        if message.fate == .lost { return .lost }
        switch message.role {
        case .repair: return .repair
        case .useful: return isFeatured(usefulMessage: message) ? .featured : .useful
        case .redundant: return forwardsFocus(message) ? .carryingFocus : .redundant
        }
    }

    private func isFeatured(usefulMessage message: InFlightMessage) -> Bool {
        guard let focus = focusValue else { return !hasManyMessages }
        return message.content.carries(focus)
    }

    /// True if a message passes on the value in focus by ordinary forwarding (`.dissemination`).
    /// Other kinds do not count: anti-entropy, for example, may carry all values.
    private func forwardsFocus(_ message: InFlightMessage) -> Bool {
        guard message.content.kind == .dissemination, let focus = focusValue else { return false }
        return message.content.carries(focus)
    }

    /// Returns the head of a message.
    func headCell(of message: InFlightMessage, _ rank: ImportanceRank, heading: Direction) -> Cell {
        switch rank {
        case .selected: selectedHead(of: message, heading: heading)
        case .featured:
            Cell(glyph: glyphs.head(heading), style: focusValue == nil ? .useful : .focus)
        case .repair: Cell(glyph: glyphs.repair, style: .repair)
        case .carryingFocus: Cell(glyph: glyphs.hollowHead(heading), style: .focus)
        case .useful: Cell(glyph: glyphs.useful, style: hasManyMessages ? .faint : .label)
        case .redundant where message.content.isControl: Cell(glyph: glyphs.control, style: .label)
        case .redundant where isAntiEntropy(message.content.kind):
            Cell(glyph: glyphs.repair, style: .redundant)
        case .redundant: Cell(glyph: glyphs.redundantHead, style: .redundant)
        // Among marks, a hollow dot is an empty batch.
        case .lost where marksAllMessages:
            Cell(glyph: isRepair(message) ? glyphs.repair : glyphs.useful, style: .faint)
        case .lost: Cell(glyph: glyphs.redundantHead, style: .faint)
        }
    }

    private func selectedHead(of message: InFlightMessage, heading: Direction) -> Cell {
        guard let mark = selectedMark(of: message) else {
            return Cell(glyph: glyphs.head(heading), style: .selected)
        }
        // The largest mark fills its cell, and so would vanish in reverse video.
        let fillsCell = mark == MessageMark(valueCount: .max)
        return Cell(glyph: mark.glyph(in: glyphs), style: fillsCell ? .metric : .selected)
    }

    /// Returns true for a message of anti-entropy: the periodic gossip that repairs losses. In a
    /// protocol that spreads values by that gossip alone, it counts as ordinary traffic.
    func isAntiEntropy(_ kind: Message.Kind) -> Bool {
        guard kind != .dissemination else { return false }
        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        let hasAntiEntropy = broadcastProtocol.antiEntropy != nil
        let alsoForwardsValues = !broadcastProtocol.rule.sendsNothing
        return hasAntiEntropy && alsoForwardsValues
    }
}
