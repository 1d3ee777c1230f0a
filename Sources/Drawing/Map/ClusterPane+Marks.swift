import Engine
import Text

/// The pane's use of the marks that a protocol puts on its nodes, which it reports as a `Marking`.
///
/// Marks with colours take the place of the arrival times, and are drawn by a `MarkingOverlay`.
/// Marks without colours are only a symbol at each node, which `drawSymbols` draws. The pane shows
/// at most one of the two kinds.
extension ClusterPane {
    /// The marks for the value in focus or for the whole cluster; nil if the protocol has none, or
    /// if it has a `symbolMarking`.
    private var marking: Marking? {
        guard symbolMarking == nil else { return nil }
        return snapshot.protocolState.marking(about: focus?.value)
    }

    /// The marks without colours, such as those of a protocol file; nil if there are none.
    private var symbolMarking: Marking? {
        let marking = snapshot.protocolState.marking(about: nil)
        return marking?.hasColors == false ? marking : nil
    }

    /// The meanings of the marks without colours. Those of a protocol file have none.
    var nodeMarkLegend: StyledText {
        let groups = snapshot.runsProtocolFile ? [] : symbolMarking?.groups ?? []
        return .joining(
            groups.map { .sign($0.mark.symbol, .metric) + .faint(" \($0.mark.meaning)") })
    }

    /// Draws the marks without colours, beside which the arrival times stay visible.
    func drawSymbols(on canvas: inout Canvas, layout: ClusterLayout) {
        for group in symbolMarking?.groups ?? [] {
            for node in group.nodes {
                let area = layout.area(of: node.index)
                let column = symbolColumn(in: area, on: canvas)
                // On a filled node, the symbol keeps the node's colour.
                let below = canvas[column, area.row].style
                let isFilled = below == .holder || below == .tile || Style.heard.contains(below)
                canvas.write(
                    String(group.mark.symbol), column: column, row: area.row,
                    style: isFilled ? below : .metric)
            }
        }
    }

    /// Returns the column for the symbol of the node in `area`: its first, or the one before.
    private func symbolColumn(in area: Rect, on canvas: Canvas) -> Int {
        guard area.column > 0 else { return area.column }
        // A node that shows only its number has no cell to spare.
        if area.columns == 2 { return area.column - 1 }

        // A letter that touched the name would read as a part of it.
        let wouldTouchName =
            snapshot.hasMesh && area.columns > 2 && area.rows == 1
            && canvas[area.column, area.row].glyph == " "
            && canvas[area.column + 1, area.row].glyph != " "
        return wouldTouchName ? area.column - 1 : area.column
    }

    /// The protocol's marks for the value in focus or for the whole cluster; nil if it has none.
    var marks: MarkingOverlay? {
        guard let marking else { return nil }
        if marking.groups.isEmpty && snapshot.protocolState.hasValues { return nil }
        return MarkingOverlay(marking, scale: scale)
    }

    /// The pane for the picture below the marks, which replace the arrival times.
    var belowMarks: ClusterPane {
        guard let marking, !marking.groups.isEmpty else { return self }
        var pane = self
        pane.arrivalMap = nil
        if marking.value == nil { pane.arrivals = nil }
        return pane
    }

    /// Returns the protocol's sentence below the picture in at most `columns`; nil if it has none.
    /// With `givesResult`, it states the protocol's result, because no other pane does.
    package func protocolCaption(within columns: Int, givesResult: Bool = true) -> StyledText? {
        var versions = marking?.caption?.versions ?? []
        var tone = marking?.caption?.tone ?? .neutral
        // A headline about another value than the one in focus is not shown.
        if givesResult, let headline = snapshot.protocolState.headline, !headline.captions.isEmpty,
            headline.value == nil || headline.value == focus?.value
        {
            versions = headline.captions
            if headline.value != marking?.value { tone = .neutral }
        }
        guard !versions.isEmpty else { return nil }

        let style: Style =
            switch tone {
            case .neutral: .plain
            case .success: .pass
            case .warning: .warning
            }
        return StyledText(versions.first { $0.columns <= columns } ?? "", style)
    }
}
