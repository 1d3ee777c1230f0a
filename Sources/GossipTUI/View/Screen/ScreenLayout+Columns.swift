import Drawing

/// The rows that a pane asks for in a column of panes; see `ScreenLayout.layOutColumns`.
struct PaneClaim {
    /// A small map.
    static let map = PaneClaim(.cluster, rows: 14, weight: 2)

    let pane: PaneKind
    /// The fewest rows in which the pane is useful; 0 if the run has no such pane.
    var rows: Int
    /// The pane's share of the rows that are left once the panes have their minimum.
    var weight: Int

    init(_ pane: PaneKind, rows: Int, weight: Int = 0) {
        self.pane = pane
        self.rows = rows
        self.weight = weight
    }
}

/// The layouts from which a `DashboardView` chooses: one pane, or columns of as many panes as fit.
/// The main pane is the pane that the user has asked for.
extension ScreenLayout {
    /// The narrowest screen on which panes stand side by side.
    private static let minColumnsSideBySide = 76
    /// The width of each column without the main pane, in percent, if there are three columns.
    private static let sidePercentOfThree = 31
    /// The additional rows of a main pane that is not the usual main pane of its view.
    private static let rowsForRequestedPane = 7

    /// True if the screen has room for three columns.
    var isWide: Bool { columns >= 150 }

    /// Gives the whole body to the main pane.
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
        if columns < Self.minColumnsSideBySide { stacks = [Array(stacks.joined())] }

        let mainIndex = stacks.firstIndex { $0.contains { $0.pane == content.mainPane } }
        guard let mainIndex else { return fillWithMainPane() }

        let sideWidth = columns * (stacks.count == 2 ? sidePercent : Self.sidePercentOfThree) / 100
        let mainWidth = columns - sideWidth * (stacks.count - 1)
        var rest = body
        for (index, claims) in stacks.enumerated() {
            let width = index == mainIndex ? mainWidth : sideWidth
            stack(heights(for: claims), in: rest.leftmost(width))
            rest = rest.droppingColumns(width)
        }
    }

    /// Returns the panes of a column that fit, with heights that fill it. The main pane is served
    /// first, and gets more than its minimum if the user has asked for it by name.
    private func heights(for claims: [PaneClaim]) -> [PaneHeight] {
        let main = content.mainPane
        let isRequestedByName = main != main.view.mainPane
        var claims = claims
        // The column's lower edge takes a row, and each pane takes a row for its upper edge.
        var spare = body.rows - 1

        // 1. Grant each pane its minimum, or drop it. The first pane shrinks instead.
        let order =
            claims.indices.filter { claims[$0].pane == main }
            + claims.indices.filter { claims[$0].pane != main }
        for index in order {
            var wanted = claims[index].rows
            if claims[index].pane == main && isRequestedByName {
                wanted += Self.rowsForRequestedPane
            }
            if index == order[0] { wanted = min(wanted, spare - 1) }

            let fits = wanted < spare
            claims[index].rows = fits ? wanted : 0
            if fits { spare -= wanted + 1 }
        }
        claims.removeAll { $0.rows == 0 }

        // 2. Share the spare rows by weight. If no pane has a weight, the last takes them all.
        if claims.allSatisfy({ $0.weight == 0 }) { claims[claims.count - 1].weight = 1 }
        var remainingWeight = claims.reduce(0) { $0 + $1.weight }
        return claims.map { claim in
            let extra = claim.weight == 0 ? 0 : spare * claim.weight / remainingWeight
            spare -= extra
            remainingWeight -= claim.weight
            return (claim.pane, claim.rows + extra)
        }
    }
}
