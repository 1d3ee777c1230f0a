import Engine
import Text

/// The line below the picture, which explains its marks, such as `◦ redundant copy`, and the
/// colours of its nodes.
extension SpreadPicture {
    /// Returns the meaning of the marks and colours of the picture in `area`, in at most `columns`.
    package func legend(ofPictureIn area: Rect, scale: HopScale, within columns: Int) -> StyledText
    {
        let nodes = places(in: geometry(in: area, scale: scale)).map(\.node)
        let showsHistograms = nodes.isEmpty && tree.showsTimes
        if showsHistograms {
            let texts = [
                "the nodes of each hop by their arrival times, in ms", "arrival times, in ms",
            ]
            return .faint(texts.first { $0.columns <= columns } ?? "")
        }

        let marks = StyledText.joining(notes(on: nodes), within: columns)

        // The rows have their times, so a scale of digits in place of colours needs no legend.
        guard map.scale == .colors, let colors = map.arrivalMap else { return marks }
        var times = colors.legend(within: columns - marks.columns - 2, .colors)
        // The longest form ends with the mark of a repair, which `notes` explains.
        if times.spans.contains(where: { $0.style == .repair }) {
            times = colors.legend(within: times.columns - 1, .colors)
        }
        return .joining([marks, times])
    }

    /// Returns the notes on the marks. `nodes` are those that the tree shows one by one.
    private func notes(on nodes: [NodeID]) -> [StyledText] {
        var notes: [StyledText] = []
        func explain(_ glyph: Unicode.Scalar, _ style: Style, _ words: String) {
            notes.append(.sign(glyph, style) + .faint(" \(words)"))
        }

        if tree.untracedCount > 0 {
            notes.append(.faint("\(tree.untracedCount.grouped) with unknown sender"))
        }

        // Bars have no marks.
        guard !nodes.isEmpty else { return notes }

        let states = map.snapshot.nodeStates
        if nodes.contains(where: isPresumed) { notes.append(.faint("no colour: not read yet")) }
        if states.contains(.down) { explain(glyphs.down, .crashed, "down") }
        if states.contains(.paused) { explain(glyphs.paused, .paused, "paused") }
        if nodes.contains(where: { states[$0.index] == .running && !holds($0) }) {
            explain(glyphs.emptyNode, .label, "lost it")
        }
        if marksRepairs, nodes.contains(where: { tree.arrival(at: $0)?.isByAntiEntropy == true }) {
            let repair = map.snapshot.scenario.broadcastProtocol.repair
            explain(glyphs.repair, .repair, repair?.name ?? "repair")
        }
        if !arrivals.redundantCounts.isEmpty {
            explain(glyphs.redundant, .redundant, "redundant copy")
        }
        return notes
    }
}
