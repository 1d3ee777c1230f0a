package import Engine
import Text

/// The state of an epidemic protocol on the cluster's picture: each node's estimate in push-sum, or
/// the infective and removed nodes of a rumour.
package enum EpidemicOverlay {
    case estimates(Averaging)
    case rumor(ValueSpread, infective: NodeSet)

    /// The appearance of one node.
    private struct Mark {
        /// The symbol that says the same as the colour.
        let sign: Unicode.Scalar
        let style: Style
        /// The text below the node's name, where there is room.
        var detail = ""
    }

    /// The relative errors between the steps of the scale, on either side of the true mean.
    private static let bounds = [Averaging.tolerance, 0.01, 0.1, 0.3]
    /// Blue below the true mean and orange above it, darker with the distance.
    private static let styles: [Style] = [
        .heard5, .heard4, .heard2, .heard0, .holder, .heard6, .heard7, .heard8, .heard9,
    ]
    private static let infective = Mark(sign: "!", style: .heard6)
    private static let removed = Mark(sign: "✓", style: .heard4)

    /// Returns the step of the scale for an estimate: 1 to 9, and 5 within 0.1 % of `mean`.
    package static func step(of estimate: Double, mean: Double) -> Int {
        let distance = bounds.count { abs(estimate - mean) > $0 * mean }
        return estimate < mean ? 5 - distance : 5 + distance
    }

    private static func mark(step: Int, _ scale: ArrivalScale) -> Mark {
        let coarse: Style = step < 5 ? .heard0 : step > 5 ? .heard6 : .holder
        return Mark(
            sign: GlyphSet.digits[step], style: scale == .colors ? styles[step - 1] : coarse)
    }

    private func mark(of node: NodeID, _ scale: ArrivalScale) -> Mark? {
        switch self {
        case .estimates(let averaging):
            return averaging.estimates[node.index].map { estimate in
                var mark = Self.mark(step: Self.step(of: estimate, mean: averaging.mean), scale)
                mark.detail = estimate.fixed(estimate < 99.995 ? 2 : estimate < 999.95 ? 1 : 0)
                return mark
            }
        case .rumor(let spread, let infective):
            guard spread.holders.contains(node) else { return nil }
            return infective.contains(node) ? Self.infective : Self.removed
        }
    }

    /// Draws over the running nodes of a finished picture.
    func draw(on canvas: inout Canvas, layout: ClusterLayout, of pane: ClusterPane) {
        var showsSigns = true
        if case .estimates = self { showsSigns = pane.scale != .colors }
        let states = pane.snapshot.nodeStates
        if layout.isTerritory && !layout.isGrouped {
            return drawTiles(on: &canvas, nodeCount: states.count, pane.scale, showsSigns)
        }
        for index in layout.positions.indices.prefix(states.count) where states[index] == .running {
            let node = NodeID(index)
            guard let mark = mark(of: node, pane.scale) else { continue }
            let area = layout.area(of: index)
            let textStyle = node == pane.selectedNode ? .selected : mark.style
            canvas.fill(area, with: Cell(glyph: " ", style: mark.style))
            if layout.isTerritory || area.columns < 2 {
                canvas.fill(area, with: Cell(glyph: showsSigns ? mark.sign : " ", style: textStyle))
                continue
            }
            var name = layout.labels.isEmpty ? pane.snapshot.names[node] : layout.labels[index]
            let isSignBeside = showsSigns && area.rows == 1
            let isDigitBeside = isSignBeside && GlyphSet.digits.contains(mark.sign)
            let nameRoom = area.columns - (isDigitBeside ? 2 : isSignBeside ? 1 : 0)
            if name.columns > nameRoom {
                // In the smallest nodes, a symbol takes the place of the name.
                let number = "\(pane.snapshot.overlay.editNumber(of: node))"
                if name == "n\(number)" || nameRoom < 3 {
                    name = number.columns <= nameRoom ? number : ""
                }
                name = name.shortened(to: nameRoom)
            }
            // Without the colon, the digit would look like a part of the name.
            if isDigitBeside && !name.isEmpty {
                name = (name + ":").rightAligned(to: area.columns - 1)
            }
            let row = area.rows == 2 ? area.row : area.middle.row
            let room = area.columns - (showsSigns && area.rows < 3 ? 1 : 0)
            name = name.shortened(to: room)
            canvas.write(
                name, column: area.column + (room - name.columns) / 2, row: row, style: textStyle)
            if showsSigns {
                canvas[area.endColumn - 1, area.row] = Cell(glyph: mark.sign, style: mark.style)
            }
            if area.rows > 1, mark.detail.columns <= area.columns {
                canvas.write(
                    mark.detail, column: area.column + (area.columns - mark.detail.columns) / 2,
                    row: row + 1, style: mark.style)
            }
        }
    }

    /// Draws a large cluster, with the first node of each cell. Walls and markers stay visible.
    private func drawTiles(
        on canvas: inout Canvas, nodeCount: Int, _ scale: ArrivalScale, _ showsSigns: Bool
    ) {
        let tiles = TileGrid(nodeCount: nodeCount, columns: canvas.columns, rows: canvas.rows)
        let markers: [Style] = [.cut, .crashed, .paused, .selected]
        for row in 0..<canvas.rows {
            let first = tiles.nodeRows(at: row).lowerBound * tiles.side
            for column in 0..<canvas.columns where !markers.contains(canvas[column, row].style) {
                let index = first + tiles.nodeColumns(at: column).lowerBound
                guard index < nodeCount, let mark = mark(of: NodeID(index), scale) else { continue }
                canvas[column, row] = Cell(glyph: showsSigns ? mark.sign : " ", style: mark.style)
            }
        }
    }

    // MARK: Text

    /// Returns the meaning of the colours and symbols in at most `columns`.
    func legend(_ scale: ArrivalScale, within columns: Int) -> StyledText {
        guard case .estimates = self else {
            let marks = [(Self.infective, " infective"), (Self.removed, " removed")]
            let entries = marks.map { StyledText.sign($0.sign, $0.style) + .faint($1) }
            return .joining(entries + [.faint("empty: susceptible")], within: columns)
        }
        let steps = (1...9).map { step in
            let mark = Self.mark(step: step, scale)
            return StyledText.sign(scale == .colors ? " " : mark.sign, mark.style)
        }
        let bar = steps.reduce(StyledText.empty, +)
        let full: StyledText = .faint("30 % too low ") + bar + .faint(" too high")
        let brief: StyledText = .faint("low ") + bar + .faint(" high")
        let right: StyledText = .faint("  ") + steps[4] + .faint(" within 0.1 %")
        return [full + right, brief + right, brief].first { $0.columns <= columns } ?? .empty
    }

    /// Returns the sentence below the picture in at most `columns`.
    package func caption(in snapshot: ClusterSnapshot, within columns: Int) -> StyledText {
        let (sentences, style) =
            switch self {
            case .estimates(let averaging): Self.sentences(about: averaging)
            case .rumor(let spread, let infective):
                Self.sentences(about: spread, infective.count, in: snapshot)
            }
        return StyledText(sentences.first { $0.columns <= columns } ?? "", style)
    }

    /// Returns alternatives, the longest first.
    private static func sentences(about averaging: Averaging) -> ([String], Style) {
        guard let latest = averaging.latest else { return (["no node is running"], .warning) }
        let mean = averaging.mean.fixed(2)
        if latest.error <= Averaging.tolerance {
            let rounds = averaging.convergedAfter.map { " after \($0.of("round"))" } ?? ""
            let text = "within 0.1 % of \(mean)"
            return (["all estimates are \(text)\(rounds)", text + rounds, text], .pass)
        }
        if averaging.isMassChanged, let limit = averaging.limit,
            abs(limit - averaging.mean) > Averaging.tolerance * averaging.mean
        {
            let cause = averaging.lost.weight >= 0 ? "lost mass" : "added mass"
            let result = "\(limit.fixed(2)), not \(mean)"
            let sentences = [
                "\(cause) shifts the result to \(result)", "\(cause): the result is \(result)",
                "result \(result)", result,
            ]
            return (sentences, .warning)
        }
        let range =
            "\(latest.estimates.lowerBound.fixed(2)) to \(latest.estimates.upperBound.fixed(2))"
        let round = "round \(averaging.roundCount)"
        let full = "\(round): estimates \(range), true mean \(mean)"
        return ([full, "\(round): \(range), mean \(mean)", range], .plain)
    }

    private static func sentences(
        about spread: ValueSpread, _ infectiveCount: Int, in snapshot: ClusterSnapshot
    ) -> ([String], Style) {
        guard snapshot.liveCount > 0 else { return (["no node is running"], .warning) }
        let (rumor, missing) = ("rumour \(spread.value)", snapshot.liveCount - spread.holderCount)
        guard infectiveCount == 0, !snapshot.messages.contains(where: { $0.brings(spread.value) })
        else {
            let counts =
                "\(infectiveCount) infective, \(spread.holderCount - infectiveCount) removed"
            let all = "\(counts), \(missing) susceptible"
            return (["\(rumor): \(all)", all, counts], .plain)
        }
        guard missing > 0 else {
            return (["\(rumor) reached all nodes, and has died out", "died out, all know"], .pass)
        }
        let isFinal = !snapshot.scenario.broadcastProtocol.repairsLosses
        let residue =
            "\(missing) of \(snapshot.liveCount) \(isFinal ? "never heard" : "still lack") it"
        return (
            ["\(rumor) has died out: \(residue)", "died out: \(residue)", "died out"], .warning
        )
    }
}

extension ClusterPane {
    /// The state of push-sum, or of the rumour in focus; nil with other protocols.
    package var epidemic: EpidemicOverlay? {
        if let averaging = snapshot.averaging { return .estimates(averaging) }
        guard let focus,
            let index = snapshot.recentValues.lastIndex(where: { $0.value == focus.value }),
            index < snapshot.infectiveNodes.count
        else { return nil }
        return .rumor(snapshot.recentValues[index], infective: snapshot.infectiveNodes[index])
    }

    /// The pane for the picture below the overlay, whose marks replace the arrival times.
    var belowEpidemic: ClusterPane {
        guard epidemic != nil else { return self }
        var pane = self
        pane.arrivalMap = nil
        if snapshot.averaging != nil { pane.arrivals = nil }
        return pane
    }

    /// The titles, longest first, for a cluster whose chosen topology has no effect on its random
    /// gossip; empty for any other cluster.
    var unusedTopologyTitles: [String] {
        let spreading = snapshot.scenario.broadcastProtocol
        guard spreading.routing == .random, spreading.canGossipWithNeighbors,
            snapshot.overlay != .grid, snapshot.overlay != .total
        else { return [] }
        return [
            "cluster ── the topology has no effect without :gossip-peers neighbors",
            "cluster ── no links without :gossip-peers neighbors",
            "cluster ── no links: see :gossip-peers",
        ]
    }
}
