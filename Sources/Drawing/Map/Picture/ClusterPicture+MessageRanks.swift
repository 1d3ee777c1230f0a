import Engine

/// The importance of a message in flight, and the head (its front cell) that shows it.
///
/// The value in focus is the value whose spread the picture shows in colour; there may be none. A
/// message is *useful* if it has something that its receiver lacks, and otherwise *redundant*. A
/// *repair* brings values that its receiver has missed. A picture with many messages `hasManyMessages`.
extension ClusterPicture {
    /// The importance of a message, highest first. If several share a cell, the most important one
    /// is shown.
    enum ImportanceRank: Int, CaseIterable {
        case selected
        /// It is one of the useful messages that the eye should follow: those with the value in
        /// focus or, in a picture that has no focus and is not busy, all of them.
        case featured
        case repair
        /// It has the value in focus, but nothing that its receiver lacks.
        case carryingFocus
        /// It is useful, but not featured.
        case useful
        case redundant
        /// Its receiver is down.
        case lost

        /// True for the ranks from `selected` to `carryingFocus`, which keep their full form in a
        /// busy picture.
        var isProminent: Bool { rawValue <= ImportanceRank.carryingFocus.rawValue }
    }

    var focusValue: ValueID? { pane.focus?.value }

    /// Returns the rank of a message.
    func importanceRank(_ message: InFlightMessage) -> ImportanceRank {
        if message.number == pane.selectedMessageNumber { return .selected }
        if message.fate == .lost { return .lost }
        if message.role == .repair { return .repair }
        // `.dissemination` is the ordinary forwarding of values. Anti-entropy carries all values,
        // so having the value in focus does not make it notable.
        if message.role == .redundant, message.content.kind != .dissemination { return .redundant }

        guard let focus = focusValue else {
            if message.role == .redundant { return .redundant }
            return hasManyMessages ? .useful : .featured
        }
        guard message.content.carries(focus) else {
            return message.role == .useful ? .useful : .redundant
        }
        return message.role == .useful ? .featured : .carryingFocus
    }

    /// Returns the head of a message.
    func headCell(of message: InFlightMessage, _ rank: ImportanceRank, heading: Direction) -> Cell {
        switch rank {
        case .selected: Cell(glyph: glyphs.head(heading), style: .selected)
        case .featured:
            Cell(glyph: glyphs.head(heading), style: focusValue == nil ? .useful : .focus)
        case .repair: Cell(glyph: glyphs.repair, style: .repair)
        case .carryingFocus: Cell(glyph: glyphs.hollowHead(heading), style: .focus)
        case .useful: Cell(glyph: glyphs.useful, style: hasManyMessages ? .faint : .label)
        case .redundant where message.content.isControl: Cell(glyph: glyphs.control, style: .label)
        case .redundant where isAntiEntropy(message.content.kind):
            Cell(glyph: glyphs.repair, style: .redundant)
        case .redundant: Cell(glyph: glyphs.redundantHead, style: .redundant)
        case .lost: Cell(glyph: glyphs.redundantHead, style: .faint)
        }
    }

    /// Returns true for a message of anti-entropy: the periodic gossip that repairs losses. In a
    /// protocol that spreads values by that gossip alone, it counts as ordinary traffic.
    func isAntiEntropy(_ kind: Message.Kind) -> Bool {
        guard kind != .dissemination else { return false }
        let spreading = snapshot.scenario.broadcastProtocol
        return spreading.antiEntropy != nil && !spreading.rule.sendsNothing
    }
}
