import Engine

/// The line that explains the colours and the main symbols of the picture.
///
/// ```
/// reached after 0 ████████████ 800 ms  ▶ new to its receiver  ▷ redundant
/// ```
extension ClusterPane {
    /// Returns the arrival time scale for a picture in `area`, at most `columns` wide.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        let layout = ClusterLayout(snapshot, columns: area.columns, rows: area.rows)
        if let marks { return marks.legend(of: layout, within: columns) }
        guard arrivalMap != nil else { return .empty }
        return line(of: essentials(in: layout), after: scales(in: layout), within: columns)
    }

    /// Returns the forms of the arrival time scale, longest first.
    private func scales(in layout: ClusterLayout) -> [StyledText] {
        let form = scale(in: layout)
        // After a cut, the nodes that it has held up matter more than their exact times.
        if form == .colors, crossing != nil, let arrivalMap, arrivalMap.isRepaired {
            return arrivalMap.legendsAfterCut
        }
        guard form != .colors, layout.size != .dot else { return arrivalMap?.legends(form) ?? [] }
        return layout.showsNumbers || (layout.isGrouped && !layout.hasTileMargins)
            ? [] : arrivalMap?.markLegends(form) ?? []
    }

    /// Returns the longest of `symbols` that leaves room for one of `scales`, after the longest
    /// scale that still fits.
    private func line(of symbols: [StyledText], after scales: [StyledText], within columns: Int)
        -> StyledText
    {
        let room = columns - (scales.last.map { $0.columns + 2 } ?? 0)
        let shown = symbols.first { $0.columns <= room } ?? .empty
        let rest = shown.columns > 0 ? columns - 2 - shown.columns : columns
        return .joining([scales.first { $0.columns <= rest } ?? .empty, shown])
    }

    /// Returns the explanations without which the numbers in the picture would be riddles, longest
    /// first; empty if there are no such numbers.
    private func essentials(in layout: ClusterLayout) -> [StyledText] {
        var held: [StyledText] = [.empty, .empty]
        if let values = tileValues(in: layout), values.areCounts,
            let node = snapshot.nodeStates.firstIndex(where: { $0 != .down })
        {
            held = [" values held", " held"].map {
                StyledText.label(values.texts[node]) + .faint($0)
            }
        }
        guard snapshot.sendsBatches, !layout.isTerritory else {
            return held.filter { $0.columns > 0 }
        }

        let size = ClusterGlyphs.batch(of: 3)
        let sample = batchSample(in: layout)
        var batches = [" batch of 3", " batch"].map { StyledText.label(sample) + .faint($0) }
        let shortest = batches[1]
        if let value = focus?.value {
            let followed = StyledText(size, .batch)
            // One burst at a time has hardly any other batches, but waits visibly.
            let waiting = StyledText.label("  (3)") + .faint(" waiting")
            batches =
                snapshot.scenario.workload.isPaced
                ? [" batch of 3", " batch"].map { followed + .faint($0) + waiting }
                : [" with value", " value"].map {
                    .joining([shortest, followed + .faint("\($0) \(value)")])
                }
        }
        let choices: [[StyledText]] = [
            [held[0], batches[0]], [held[0], batches[1]], [held[1], batches[1]],
            [held[1], shortest],
        ]
        return legends(ofBatchesInFlight: choices, held: held)
    }

    /// Returns the `choices` for batches with values, with the empty batches of the protocol. In a
    /// quiet cluster, only those and the counts in the nodes are left.
    private func legends(ofBatchesInFlight choices: [[StyledText]], held: [StyledText])
        -> [StyledText]
    {
        let hasValues = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }
        guard snapshot.scenario.broadcastProtocol.batching.sendsEmpty else {
            // While clients send, the legend stays between two values.
            let hasClients = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
            let isQuiet = !hasClients && !hasValues && snapshot.valueStates.incomplete.isEmpty
            return isQuiet ? held.filter { $0.columns > 0 } : choices.map { .joining($0) }
        }

        let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
        guard hasValues else { return held.map { .joining([$0, dot + .faint(" empty batch")]) } }

        let lines = choices.map { StyledText.joining($0 + [dot + .faint(" empty")]) }
        guard snapshot.scenario.broadcastProtocol.antiEntropy != nil else { return lines }
        let gossip = StyledText.sign(ClusterGlyphs(glyphs).repair, .repair) + .faint(" gossip")
        return lines.dropLast().map { .joining([$0, gossip]) } + lines
    }

    /// Returns the forms that a batch of three values has in `layout`.
    private func batchSample(in layout: ClusterLayout) -> String {
        let signs = ClusterGlyphs(glyphs)
        let bracketed = ClusterGlyphs.batch(of: 3)
        let overlay = snapshot.drawnOverlay.base
        if overlay.hasMinorLinks, layout.size.columns == 3 {
            return "\(bracketed) \(signs.batchOnLabel)"
        }
        guard layout.size.rows == 1, snapshot.showsLinks, !layout.isGrouped else {
            return bracketed
        }

        // Only short links with a batch for each direction have no room for brackets.
        if overlay.isUndirected, overlay != .star { return "3\(signs.arrows[0]) \(signs.batch)" }
        return layout.size.columns < 3 ? "\(bracketed) \(signs.batch)" : bracketed
    }

    /// Returns the same scale, and the main symbols if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: ClusterLayout(snapshot, columns: area.columns, rows: area.rows), within: columns)
    }

    /// Returns the arrival time scale with the main symbols, or with a note if some links between
    /// groups are hidden.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(of: layout, in: self, within: columns) }
        if let marks { return marks.legend(of: layout, within: columns) }
        let scales = scales(in: layout)
        let scale = scales.first { $0.columns <= columns } ?? .empty
        guard let groups = layout.groups, groups.hiddenLinkCount > 0 else {
            let essentials = essentials(in: layout)
            let symbols = symbolsWithProtocol(in: layout)
            guard let first = essentials.first else {
                // The heading of the scale matters more than these symbols, except for the repair.
                let headed = line(
                    of: symbols, after: scales.dropLast(crossing == nil ? 2 : 1), within: columns)
                return headed.columns > 0 ? headed : scale
            }
            let room = columns - 2 - (scales.dropLast(2).last?.columns ?? 0)
            let both = symbols.map { StyledText.joining([first, $0]) }.filter { $0.columns <= room }
            let marked = essentials.map { StyledText.joining([symbolLegend, $0]) }
            // A riddle on the map is worse than colours without a scale.
            let leastColumns = (essentials.last?.columns ?? 0) + 2 + (scales.last?.columns ?? 0)
            let dropsScale =
                snapshot.sendsBatches && leastColumns > columns
                && essentials.contains { $0.columns <= columns }
            return line(
                of: both + marked + essentials, after: dropsScale ? [] : scales, within: columns)
        }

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
        if let crossing, let name, crossing.isByAntiEntropy,
            snapshot.scenario.broadcastProtocol.antiEntropy != nil
        {
            return ["gossip (\(name))", "gossip"].map {
                .sign(signs.repair, .repair) + .faint(" \($0)")
            }
        }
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
        guard let number = focus?.value.index, !snapshot.sendsBatches, crossing == nil else {
            return []
        }
        let new = StyledText.sign(signs.head(.right), .value(number))
        let copy = StyledText.sign(signs.hollowHead(.right), .value(number))
        let redundant = copy + .faint(" redundant")
        if !snapshot.blockedLinks.isEmpty {
            let cut = StyledText("━ \(signs.cut)", .cut) + .faint(" cut")
            return [.joining([cut, new + .faint(" new"), redundant]), cut]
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
