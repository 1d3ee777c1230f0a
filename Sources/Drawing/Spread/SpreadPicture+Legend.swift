import Engine
import Text

/// The line below the picture of a value's spread. It has *notes* that explain the picture's marks,
/// such as `◦ redundant copy`, and a *key* to the colours of its nodes.
extension SpreadPicture {
    private enum Form {
        case nodes([NodeID])
        /// The nodes do not fit, so histograms show their arrival times.
        case histograms
        /// The nodes do not fit, so coloured bars show their numbers.
        case bars
    }

    /// Returns the meaning of the marks and colours of the picture in `area`, in at most `columns`.
    package func legend(ofPictureIn area: Rect, scale: HopScale, within columns: Int) -> StyledText
    {
        switch form(in: area, scale: scale) {
        case .nodes(let nodes):
            return legend(notes: untracedNotes + notes(onMarksOf: nodes), within: columns)
        case .bars: return legend(notes: untracedNotes, within: columns)
        case .histograms:
            let texts = [
                "the nodes of each hop by their arrival times, in ms", "arrival times, in ms",
            ]
            return .faint(texts.first { $0.displayWidth <= columns } ?? "")
        }
    }

    private func form(in area: Rect, scale: HopScale) -> Form {
        let nodes = places(in: geometry(in: area, scale: scale)).map(\.node)
        if !nodes.isEmpty { return .nodes(nodes) }
        return treeSoFar.hasUnequalHopTimes ? .histograms : .bars
    }

    /// Returns the notes that fit into `columns`, followed by the key in the room that is left.
    private func legend(notes: [StyledText], within columns: Int) -> StyledText {
        let text = StyledText.joining(notes, within: columns)
        let gapColumns = 2
        guard let key = colorKey(within: columns - text.columns - gapColumns) else { return text }
        return .joining([text, key])
    }

    /// Returns the key to the colours of the nodes, which stand for their arrival times as on the
    /// cluster's map. Nil if the map has no such times, or shows them as digits: the label of each
    /// row gives its time already.
    private func colorKey(within columns: Int) -> StyledText? {
        guard map.arrivalDisplay == .colors, let arrivalMap = map.arrivalMap else { return nil }

        // One of the map's wordings may explain the mark of a repair, but here the notes do that.
        let wordings = arrivalMap.wordings(.colors).all.filter { wording in
            !wording.spans.contains { $0.style == .repair }
        }
        return wordings.first { $0.columns <= columns } ?? .empty
    }

    /// The note on the nodes that got the value by an unknown path; empty if there are none.
    private var untracedNotes: [StyledText] {
        let count = treeSoFar.untracedCount
        return count > 0 ? [.faint("\(count.grouped) with unknown sender")] : []
    }

    private func notes(onMarksOf nodes: [NodeID]) -> [StyledText] {
        var notes: [StyledText] = []
        func explain(_ glyph: Unicode.Scalar, _ style: Style, _ words: String) {
            notes.append(.sign(glyph, style) + .faint(" \(words)"))
        }

        let states = map.snapshot.nodeStates
        if nodes.contains(where: isPresumed) { notes.append(.faint("no colour: not read yet")) }
        if states.contains(.down) { explain(glyphs.down, .crashed, "down") }
        if states.contains(.paused) { explain(glyphs.paused, .paused, "paused") }
        if nodes.contains(where: { states[$0.index] == .running && !holds($0) }) {
            explain(glyphs.emptyNode, .label, "lost it")
        }
        if marksRepairs, nodes.contains(where: { treeSoFar.arrival(at: $0)?.isByRepair == true }) {
            let repair = map.snapshot.scenario.broadcastProtocol.repair
            explain(glyphs.repair, .repair, repair?.name ?? "repair")
        }
        let areCopiesCounted = !arrivals.redundantCounts.isEmpty
        if areCopiesCounted { explain(glyphs.redundant, .redundant, "redundant copy") }
        return notes
    }
}
