import Engine

/// The line that explains the colours and the main symbols of the picture.
///
/// ```
/// reached after 0 ████████████ 800 ms  ▶ new to its receiver  ▷ redundant
/// ```
extension ClusterPane {
    /// Returns the arrival time scale for a picture in `area`, at most `columns` wide.
    package func legend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        let layout = restingLayout(in: area)
        if let marks { return marks.legend(of: layout, within: columns) }
        guard arrivalMap != nil else { return .empty }
        let essentials = essentials(in: layout)
        let marked = (essentials + [.empty]).map { StyledText.joining([symbolLegend, $0]) }
        return line(
            of: marked.dropLast() + essentials + marked.suffix(1), after: scales(in: layout),
            within: columns)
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
        let values = tileValues(in: layout)
        let counts = values?.areCounts == true ? values?.legends ?? [] : []
        // Without latency, no batch is ever in flight.
        let isInstant = snapshot.scenario.network.meanLatencies.upperBound == .zero
        let batches =
            layout.isTerritory || (hasFastLinks && isInstant) ? [] : batchLegends(in: layout)
        guard let shortest = batches.last else { return counts }

        let long = counts.first ?? .empty
        let short = counts.last ?? .empty
        let lines: [StyledText] =
            [.joining([long, batches[0]])] + batches.map { .joining([short, $0]) }
        guard snapshot.scenario.broadcastProtocol.antiEntropy != nil else { return lines }

        // The marks of anti-entropy matter more than the longer words for batches.
        let marked = lines.filter { $0.columns > short.columns + shortest.columns + 2 }
            .flatMap { line in antiEntropyLegends.map { StyledText.joining([line, $0]) } }
        return marked.sorted { $0.columns > $1.columns } + lines
    }

    /// The explanations of the trails, longest first.
    private var trailLegends: [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        let spreading = snapshot.scenario.broadcastProtocol
        let trail = StyledText(
            snapshot.showsLinks ? signs.trailSample : signs.extraTrailSample, .useful)
        let long = trail + .faint(" just arrived")
        guard spreading.antiEntropy != nil, !spreading.rule.sendsNothing else {
            return [trail + .faint(" message that just arrived"), long]
        }
        let gossip = StyledText(signs.extraTrailSample, gossipTrailStyle) + .faint(" gossip")
        return [.joining([long, gossip]), .joining([trail + .faint(" arrived"), gossip]), gossip]
    }

    /// The explanations of the mark of anti-entropy, longest first.
    private var antiEntropyLegends: [StyledText] {
        [" gossip (anti-entropy)", " gossip"].map {
            .sign(ClusterGlyphs(glyphs).repair, .repair) + .faint($0)
        }
    }

    /// Returns the explanations of batches, longest first; empty if none is to be seen.
    private func batchLegends(in layout: ClusterLayout) -> [StyledText] {
        guard snapshot.sendsBatches else { return [] }
        let hasValues = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }
        guard snapshot.scenario.broadcastProtocol.batching.sendsEmpty else {
            // While clients send, the legend stays between two values.
            let hasClients = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
            let isQuiet = !hasClients && !hasValues && snapshot.valueStates.incomplete.isEmpty
            return isQuiet ? [] : legendsOfBatchesWithValues(in: layout)
        }

        let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
        guard hasValues else { return [dot + .faint(" empty batch")] }
        return legendsOfBatchesWithValues(in: layout).map {
            .joining([$0, dot + .faint(" empty")])
        }
    }

    private func legendsOfBatchesWithValues(in layout: ClusterLayout) -> [StyledText] {
        let words = [" batch of 3", " batch"]
        // A second form is a square, which stands for a batch of any size.
        let samples = batchSamples(in: layout)
        let sample = StyledText.label(samples.joined(separator: " "))
        let plain = words.map { sample + .faint(samples.count == 1 ? $0 : words[1]) }
        guard let value = focus?.value else { return plain }

        let followed = StyledText(ClusterGlyphs.batch(of: 3), .batch)
        let queue = StyledText.label("(3)") + .faint(" queued")
        guard snapshot.scenario.workload.isPaced, !snapshot.scenario.workload.isStream else {
            let lines = [.joining([plain[1], followed + .faint(" with value \(value)")])] + plain
            return mayShowQueues(in: layout) ? lines.map { .joining([$0, queue]) } + plain : lines
        }
        // One burst at a time has hardly any other batches, but its queues can be seen.
        return words.map { .joining([followed + .faint($0), queue]) } + [plain[1]]
    }

    /// Returns true if the links are quiet enough for the picture to show queues. The limit is
    /// generous, so that the legend does not flicker with each of a hub's rounds.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        let loadedCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return !layout.showsNumbers && loadedCount <= 2 * ClusterPicture.maxProminentMessages
    }

    /// Returns the forms that a batch of three values has in `layout`.
    private func batchSamples(in layout: ClusterLayout) -> [String] {
        let signs = ClusterGlyphs(glyphs)
        let bracketed = ClusterGlyphs.batch(of: 3)
        let overlay = snapshot.drawnOverlay.base
        if overlay.hasMinorLinks, layout.size.columns == 3 { return [bracketed] }
        guard layout.size.rows == 1, snapshot.showsLinks, !layout.isGrouped else {
            return [bracketed]
        }

        // Only short links with a batch for each direction have no room for brackets.
        let bare = "3\(signs.arrows[0])"
        if overlay.isUndirected { return overlay == .star ? [bare] : [bare, "\(signs.batch)"] }
        return layout.size.columns < 3 ? [bracketed, "\(signs.batch)"] : [bracketed]
    }

    /// Returns the same scale, and the main symbols if there is room.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(of: restingLayout(in: area), within: columns)
    }

    /// Returns the arrival time scale with the main symbols, or with a note if some links between
    /// groups are hidden.
    func legend(of layout: ClusterLayout, within columns: Int) -> StyledText {
        if let membership { return membership.legend(of: layout, in: self, within: columns) }
        if let marks { return marks.legend(of: layout, within: columns) }
        let scales = scales(in: layout)
        let scale = scales.first { $0.columns <= columns } ?? .empty
        guard let groups = layout.groups, groups.hiddenLinkCount > 0 else {
            let line = lineWithSymbols(in: layout, after: scales, within: columns)
            return line.columns > 0 ? line : scale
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

    /// Returns one of `scales` with as many explanations as fit; empty if no scale has room.
    private func lineWithSymbols(
        in layout: ClusterLayout, after scales: [StyledText], within columns: Int
    ) -> StyledText {
        let essentials = essentials(in: layout)
        let hasRepair = essentials.first?.spans.contains { $0.style == .repair } ?? false
        let symbols = symbolsWithProtocol(in: layout, explainsRepair: !hasRepair)
        /// Returns the lines that leave room for the heading of the scale.
        func headed(_ lines: [StyledText]) -> [StyledText] {
            let room = columns - 2 - (scales.dropLast(2).last?.columns ?? 0)
            return lines.filter { $0.columns <= room }
        }

        guard let first = essentials.first else {
            // A set nearly explains itself, so it never displaces all the symbols.
            let sets = tileValues(in: layout)?.legends ?? []
            let both = (symbols.isEmpty ? [.empty] : symbols).flatMap { symbols in
                sets.map { StyledText.joining([$0, symbols]) }
            }
            // The heading of the scale matters more than the symbols, except for the repair.
            let longer = scales.dropLast(crossing == nil ? 2 : 1)
            return line(of: headed(both) + symbols, after: Array(longer), within: columns)
        }

        let starts = snapshot.sendsBatches ? [first] : essentials
        let both = starts.flatMap { start in symbols.map { StyledText.joining([start, $0]) } }
        let marked = essentials.map { StyledText.joining([symbolLegend, $0]) }
        // A riddle on the map is worse than colours without a scale.
        let leastColumns = (essentials.last?.columns ?? 0) + 2 + (scales.last?.columns ?? 0)
        let dropsScale = leastColumns > columns && essentials.contains { $0.columns <= columns }
        let choices = [headed(both + marked.dropLast()), marked, essentials].joined()
        return line(of: Array(choices), after: dropsScale ? [] : scales, within: columns)
    }

    /// Returns the `symbols` after those of the mesh and of marked nodes, which take priority.
    private func symbolsWithProtocol(in layout: ClusterLayout, explainsRepair: Bool) -> [StyledText]
    {
        let usual = symbols(in: layout)
        let mesh = meshSymbols(in: layout)
        let marks = symbolLegend
        let signs = ClusterGlyphs(glyphs)
        let needsRepair =
            arrivalMap?.repairedNodes.isEmpty == false && explainsRepair
        let name = needsRepair ? arrivalMap?.repairName : nil
        let repair = name.map { StyledText.sign(signs.repair, .repair) + .faint(" \($0)") }
        if crossing?.isByAntiEntropy == true, name != nil,
            snapshot.scenario.broadcastProtocol.antiEntropy != nil
        {
            return antiEntropyLegends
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

    /// Returns explanations of the cells of a large cluster, longest first.
    private func territorySymbols(in layout: ClusterLayout) -> [StyledText] {
        let lacking = TerritoryPicture.lackingCell(of: self, in: layout)
        let sample = StyledText.sign(lacking.glyph, lacking.style)
        if isAboutAllValues {
            let filled = TerritoryPicture.filledCell
            let current = StyledText.sign(filled.glyph, filled.style) + .faint(" up to date")
            let missed = sample + .faint(" has missed values")
            let mixed = StyledText.sign("▄", filled.style) + .faint(" mixed")
            return [[current, missed, mixed], [current, missed], [current]].map { .joining($0) }
        }

        let node = sample + .faint(" node")
        guard arrivalMap != nil else { return [node] }

        let origin = StyledText.sign(ClusterGlyphs(glyphs).fullNode, .plain) + .faint(" origin")
        let next = StyledText.sign("░", lacking.style) + .faint(" next")
        let long = [origin, next + .faint(" to get it"), node + .faint(" without it")]
        return [long, [origin, next, node], [origin, next]].map { .joining($0) }
    }

    /// Returns explanations of the symbols for the value in focus, longest first.
    private func symbols(in layout: ClusterLayout) -> [StyledText] {
        let signs = ClusterGlyphs(glyphs)
        if layout.isTerritory && !layout.isGrouped { return territorySymbols(in: layout) }
        if hasFastLinks, crossing == nil, snapshot.phase != .finished { return trailLegends }
        guard focus != nil, !snapshot.sendsBatches, crossing == nil else { return [] }
        let new = StyledText.sign(signs.head(.right), .focus)
        let copy = StyledText.sign(signs.hollowHead(.right), .focus)
        let redundant = copy + .faint(" redundant")
        if !snapshot.blockedLinks.isEmpty {
            let cut = StyledText("━ \(signs.cut)", .cut) + .faint(" cut")
            return [.joining([cut, new + .faint(" new"), redundant]), cut]
        }
        if snapshot.scenario.workload.isUnderLoad, snapshot.phase == .operating, !snapshot.hasMesh {
            // Under load, most marks on the map are the messages of other values.
            let useful = StyledText.sign(signs.useful, .label)
            let idle = StyledText.sign(signs.hollow, .redundant)
            return [
                .joining([
                    new + useful + .faint(" useful message"), copy + idle + .faint(" redundant"),
                ]),
                .joining([useful + .faint(" message"), idle + .faint(" redundant")]),
                useful + idle + .faint(" messages"),
            ]
        }
        guard followed == nil else {
            let link = StyledText("─\(signs.arrows[0])", .tree)
            let path = link + .faint(" value's path")
            let long = link + .faint(" the value's path")
            return [.joining([long, redundant]), .joining([path, redundant]), path]
        }
        return [
            new + .faint(" new to its receiver  ") + redundant, new + .faint(" new ") + redundant,
        ]
    }
}
