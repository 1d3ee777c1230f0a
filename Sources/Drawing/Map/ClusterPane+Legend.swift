import Engine

/// The line that explains the colours and the main symbols of the picture.
///
/// ```
/// reached after 0 ████████████ 800 ms  ▶ new to its receiver  ▷ redundant
/// ```
extension ClusterPane {
    /// Returns the arrival time scale for a picture in `area`, at most `columns` wide.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        if let marks { return marks.legend(within: columns) }
        guard arrivalMap != nil else { return .empty }
        let layout = ClusterLayout(snapshot, columns: area.columns, rows: area.rows)
        return arrivalMap?.legend(within: columns, scale(in: layout)) ?? .empty
    }

    /// Returns the same scale, and the main symbols if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: ClusterLayout(snapshot, columns: area.columns, rows: area.rows), within: columns)
    }

    /// Returns the arrival time scale with the main symbols, or with a note if some links between
    /// groups are hidden.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(names: snapshot.names, within: columns) }
        if let marks { return marks.legend(within: columns) }
        let form = scale(in: layout)
        guard let groups = layout.groups, groups.hiddenLinkCount > 0 else {
            let room = columns - 2 - (arrivalMap?.minLegendColumns(form) ?? 0)
            let symbols = symbolsWithProtocol(in: layout).first { $0.columns <= room } ?? .empty
            let rest = symbols.columns > 0 ? columns - 2 - symbols.columns : columns
            return .joining([arrivalMap?.legend(within: rest, form) ?? .empty, symbols])
        }
        let scale = arrivalMap?.legend(within: columns, form) ?? .empty
        let shown = groups.links.count
        let count = shown + groups.hiddenLinkCount
        let notes =
            shown == 0
            ? ["links are not drawn"]
            : ["the busiest \(shown) of \(count) links are drawn", "\(shown) of \(count) links"]
        let lines = notes.map { StyledText.joining([scale, .faint($0)], by: "   ") }
        return lines.first { $0.columns <= columns } ?? scale
    }

    /// Returns the `symbols` after those of the mesh and of marked nodes, which take priority.
    private func symbolsWithProtocol(in layout: ClusterLayout) -> [StyledText] {
        let (usual, mesh) = (symbols(in: layout), meshSymbols(in: layout))
        let marks = symbolLegend
        let signs = ClusterGlyphs(glyphs)
        let name = arrivalMap?.repairedNodes.isEmpty == false ? arrivalMap?.repairName : nil
        let repair = name.map { StyledText.sign(signs.repair, .repair) + .faint(" \($0)") }
        guard !mesh.isEmpty || marks.columns > 0 || repair != nil else { return usual }
        let control = StyledText.sign(signs.control, .label) + .faint(" control")
        let hasControl = snapshot.hasMesh && !layout.isTerritory
        var rests = usual.map { hasControl ? .joining([$0, control]) : $0 } + usual
        if let repair { rests = (rests + [.empty]).map { .joining([repair, $0]) } }
        let starts = (mesh.isEmpty ? [.empty] : mesh).map { StyledText.joining([$0, marks]) }
        return starts.prefix(2).flatMap { start in rests.map { .joining([start, $0]) } }
            + starts + [marks]
    }

    /// Returns explanations of the symbols for the value in focus, longest first.
    private func symbols(in layout: ClusterLayout) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        if layout.isTerritory && !layout.isGrouped {
            let node = StyledText.sign("·", .frame) + .faint(" node")
            guard arrivalMap != nil else { return [node] }
            let origin = StyledText.sign(signs.fullNode, .plain) + .faint(" origin")
            let next = StyledText.sign("░", .frame) + .faint(" next")
            let long = [origin, next + .faint(" to get it"), node + .faint(" without it")]
            return [long, [origin, next, node], [origin, next]].map { .joining($0) }
        }
        guard let number = focus?.value.index else { return [] }
        let new = StyledText.sign(signs.head(.right), .value(number))
        let copy = StyledText.sign(signs.hollowHead(.right), .value(number))
        let redundant = copy + .faint(" redundant")
        if snapshot.scenario.broadcastProtocol.batching != .eager {
            let batch =
                StyledText(ClusterGlyphs.batch(of: 3), .value(number)) + .faint(" batch of 3")
            let busy = StyledText(glyphs == .braille ? "━" : "═", .link) + .faint(" busy")
            return [[batch, busy, redundant], [batch, busy], [batch]].map { .joining($0, by: " ") }
        }
        guard followed == nil else {
            let path = StyledText("──", .tree) + .faint(" its path")
            let long = StyledText("──", .tree) + .faint(" the value's path")
            return [.joining([long, redundant]), .joining([path, redundant]), path]
        }
        return [
            new + .faint(" new to its receiver  ") + redundant, new + .faint(" new ") + redundant,
            new + .faint(" new ") + copy + .faint(" known"),
        ]
    }
}
