import Drawing

/// A pane's claim to rows in a column.
struct PaneClaim {
    /// A small map.
    static let map = PaneClaim(.cluster, rows: 14, weight: 2)

    let pane: PaneKind
    /// The fewest rows in which the pane is useful; 0 if the run has no such pane.
    var rows: Int
    /// The pane's share of the spare rows.
    var weight: Int

    init(_ pane: PaneKind, rows: Int, weight: Int = 0) {
        (self.pane, self.rows, self.weight) = (pane, rows, weight)
    }
}

/// The layouts from which views choose: one pane, or columns of panes, as many as fit.
extension ScreenLayout {
    /// True if the screen has room for three columns.
    var isWide: Bool { columns >= 150 }

    mutating func fillWithMainPane() { stack([(content.mainPane, body.rows - 2)], in: body) }

    /// Places one pane, beside a small map if the screen has at least `minColumns`.
    mutating func layOutBesideMap(_ pane: PaneKind, from minColumns: Int) {
        let own = [PaneClaim(pane, rows: 1, weight: 1)]
        layOutColumns(columns >= minColumns ? [[.map], own] : [own], sidePercent: 36)
    }

    /// Places columns of panes, each from its most important pane to its least important. The main
    /// pane's column is the widest; of two columns, the other has `sidePercent` of the width.
    mutating func layOutColumns(_ claims: [[PaneClaim]], sidePercent: Int = 45) {
        var stacks = claims.map { $0.filter { $0.rows > 0 } }.filter { !$0.isEmpty }
        if columns < 76 { stacks = [Array(stacks.joined())] }
        let mainIndex = stacks.firstIndex { $0.contains { $0.pane == content.mainPane } }
        guard let mainIndex else { return fillWithMainPane() }
        let narrow = columns * (stacks.count == 2 ? sidePercent : 31) / 100
        var rest = body
        for (index, claims) in stacks.enumerated() {
            let width = index == mainIndex ? columns - narrow * (stacks.count - 1) : narrow
            stack(rows(for: claims), in: rest.leftmost(width))
            rest = rest.droppingColumns(width)
        }
    }

    /// Returns the panes of a column that fit, with rows that fill it. The main pane is served
    /// first, and gets more than its minimum if the user has asked for it by name.
    private func rows(for claims: [PaneClaim]) -> [(PaneKind, Int)] {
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
