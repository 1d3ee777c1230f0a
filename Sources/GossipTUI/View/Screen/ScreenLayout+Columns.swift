import Drawing

/// The layout of the views other than the map: columns of panes, as many as fit.
extension ScreenLayout {
    /// A pane's claim to rows in a column.
    private struct Claim {
        let pane: PaneKind
        /// The fewest rows in which the pane is useful; 0 if the run has no such pane.
        var rows: Int
        /// The pane's share of the spare rows.
        var weight: Int

        init(_ pane: PaneKind, rows: Int, weight: Int = 0) {
            (self.pane, self.rows, self.weight) = (pane, rows, weight)
        }
    }

    mutating func layOutColumns() {
        let main = content.mainPane
        var stacks = claims.map { $0.filter { $0.rows > 0 } }.filter { !$0.isEmpty }
        if columns < 76 { stacks = [Array(stacks.joined())] }
        let mainIndex = stacks.firstIndex { $0.contains { $0.pane == main } }
        // The trade-off chart needs the width of a small screen.
        guard let mainIndex, main != .tradeOff || columns >= 96 else {
            return stack([(main, body.rows - 2)], in: body)
        }
        // The main pane's column is the widest, by far if the other column has only a small map.
        let isSingle = main.view == .messages || main.view == .log
        let share = stacks.count == 2 ? (isSingle ? 36 : 45) : 31
        let narrow = columns * share / 100
        var rest = body
        for (index, claims) in stacks.enumerated() {
            let width = index == mainIndex ? columns - narrow * (stacks.count - 1) : narrow
            stack(rows(for: claims), in: rest.leftmost(width))
            rest = rest.droppingColumns(width)
        }
    }

    /// The columns of the view, each from its most important pane to its least important.
    private var claims: [[Claim]] {
        let map = Claim(.cluster, rows: 14, weight: 2)
        let hasValues = content.answerRows == nil
        let isWide = columns >= 150
        switch content.mainPane.view {
        case .map: return [[map]]
        case .messages:
            return (columns >= 140 ? [[map]] : []) + [[Claim(.messages, rows: 1, weight: 1)]]
        case .log: return (columns >= 116 ? [[map]] : []) + [[Claim(.log, rows: 1, weight: 1)]]
        case .nodes:
            // Without values or keys, the pane of values would repeat the selected node.
            let hasSets = hasValues || content.hasKeys
            let values = Claim(.values, rows: hasSets ? 7 : 0, weight: 4)
            let node = Claim(.node, rows: 5, weight: 1)
            let load = Claim(.load, rows: 5, weight: 2)
            let matrix = Claim(.membership, rows: content.hasMembership ? 9 : 0, weight: 4)
            let first = content.hasMembership ? matrix : hasSets ? values : node
            let others = [node, values, load].filter { $0.pane != first.pane }
            return isWide ? [[first], others, [map]] : [[first], others + [map]]
        case .statistics:
            let latency = Claim(
                .latency, rows: content.answerRows.map { min(max(2, $0), 12) } ?? 8,
                weight: hasValues ? 3 : 0)
            let traffic = Claim(.traffic, rows: 4, weight: 1)
            let table = Claim(.topologies, rows: min(content.topologyRows, max(4, body.rows / 4)))
            let verdict = Claim(.challenge, rows: content.outcomeRows > 0 ? content.verdictRows : 0)
            let path = Claim(.value, rows: hasValues ? 6 : 0, weight: 2)
            let tradeOff = Claim(.tradeOff, rows: hasValues && columns >= 96 ? 14 : 0, weight: 2)
            return isWide
                ? [[latency, traffic], [path, tradeOff], [verdict, table, map]]
                : [[latency, traffic, table, map], [verdict, path, tradeOff]]
        }
    }

    /// Returns the panes of a column that fit, with rows that fill it. The main pane is served
    /// first, and gets more than its minimum if the user has asked for it by name.
    private func rows(for claims: [Claim]) -> [(PaneKind, Int)] {
        let main = content.mainPane
        var claims = claims
        // Each pane takes a row for its upper edge.
        var spare = body.rows - 1
        let order =
            claims.indices.filter { claims[$0].pane == main }
            + claims.indices.filter { claims[$0].pane != main }
        for index in order {
            var wanted = claims[index].rows
            if claims[index].pane == main && main != main.view.mainPane {
                wanted = wanted + 7
            }
            if index == order[0] { wanted = min(wanted, spare - 1) }
            claims[index].rows = wanted < spare ? wanted : 0
            if wanted < spare { spare -= wanted + 1 }
        }
        claims.removeAll { $0.rows == 0 }
        if claims.allSatisfy({ $0.weight == 0 }) { claims[claims.count - 1].weight = 1 }
        var weights = claims.reduce(0) { $0 + $1.weight }
        return claims.map { claim in
            let extra = claim.weight == 0 ? 0 : spare * claim.weight / weights
            (spare, weights) = (spare - extra, weights - claim.weight)
            return (claim.pane, claim.rows + extra)
        }
    }
}
