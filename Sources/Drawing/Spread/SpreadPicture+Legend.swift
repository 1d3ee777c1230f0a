import Engine
import Text

/// The line below the picture, which explains its marks, such as `◦ redundant copy`, and the
/// colours of its nodes.
extension SpreadPicture {
    /// Returns the meaning of the marks and colours of the picture in `area`, in at most `columns`.
    package func legend(ofPictureIn area: Rect, scale: HopScale, within columns: Int) -> StyledText
    {
        // If the nodes do not fit one by one, the picture has histograms or bars instead.
        let nodes = places(in: geometry(in: area, scale: scale)).map(\.node)
        let showsSingleNodes = !nodes.isEmpty
        let showsHistograms = !showsSingleNodes && treeSoFar.showsTimes
        if showsHistograms {
            let texts = [
                "the nodes of each hop by their arrival times, in ms", "arrival times, in ms",
            ]
            return .faint(texts.first { $0.columns <= columns } ?? "")
        }

        let marks = StyledText.joining(notes(on: nodes), within: columns)

        let gapColumns = 2
        guard let key = colorKey(within: columns - marks.columns - gapColumns) else { return marks }
        return .joining([marks, key])
    }

    /// Returns the key to the colours of the nodes, which stand for their arrival times as on the
    /// cluster's map. Nil if the map has no such times, or shows them as digits: the label of each
    /// row gives its time already.
    private func colorKey(within columns: Int) -> StyledText? {
        guard map.arrivalDisplay == .colors, let arrivalMap = map.arrivalMap else { return nil }
        let key = arrivalMap.legend(within: columns, .colors)

        // The longest version of the map's key may explain the mark of a repair too. That mark is
        // left to `notes`, so take the next shorter version.
        let explainsRepair = key.spans.contains { $0.style == .repair }
        return explainsRepair ? arrivalMap.legend(within: key.columns - 1, .colors) : key
    }

    /// Returns the notes on the marks. `nodes` are the nodes that the picture shows one by one;
    /// empty if it shows bars.
    private func notes(on nodes: [NodeID]) -> [StyledText] {
        var notes: [StyledText] = []
        func explain(_ glyph: Unicode.Scalar, _ style: Style, _ words: String) {
            notes.append(.sign(glyph, style) + .faint(" \(words)"))
        }

        if treeSoFar.untracedCount > 0 {
            notes.append(.faint("\(treeSoFar.untracedCount.grouped) with unknown sender"))
        }

        // Bars have no marks.
        guard !nodes.isEmpty else { return notes }

        let states = map.snapshot.nodeStates
        // A presumed holder is a real node that should have the value, though no read has shown it.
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
