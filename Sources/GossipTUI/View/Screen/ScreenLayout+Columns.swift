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
    /// The rows that the main pane gets beyond its minimum if the user has asked for that very
    /// pane, and not merely for its view.
    private static let rowsForRequestedPane = 7
    /// The width of a small map beside another pane, in percent of the screen.
    private static let smallMapPercent = 36
    private static let minColumnsForThree = 150

    /// True if the screen has room for three columns.
    var isWide: Bool { columns >= Self.minColumnsForThree }

    /// Gives the whole body to the main pane.
    mutating func fillWithMainPane() {
        // The upper and the lower edge of the frame take a row each.
        stack([(content.mainPane, body.rows - 2)], in: body)
    }

    /// Places one pane, beside a small map if the screen has at least `minColumns`.
    mutating func layOutBesideMap(_ pane: PaneKind, from minColumns: Int) {
        let paneColumn = [PaneClaim(pane, rows: 1, weight: 1)]
        let mapColumn = [PaneClaim.map]
        let claims = columns >= minColumns ? [mapColumn, paneColumn] : [paneColumn]
        layOutColumns(claims, sidePercent: Self.smallMapPercent)
    }

    /// Places up to three *stacks* of panes side by side. Each lists its panes from the most
    /// important to the least. The main pane's stack is the widest; of two stacks, the other has
    /// `sidePercent` of the width. A narrow screen joins all panes in one stack.
    mutating func layOutColumns(_ claims: [[PaneClaim]], sidePercent: Int = 45) {
        // Leave out the panes that the run does not have, and the stacks that are then empty.
        var stacks = claims.map { stack in stack.filter { $0.rows > 0 } }.filter { !$0.isEmpty }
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

    /// Returns the panes of a stack that fit, in their order, with heights that fill the body.
    private func heights(for claims: [PaneClaim]) -> [PaneHeight] {
        let main = content.mainPane
        // A view opens with its usual main pane, so any other main pane was asked for by name.
        let isRequestedByName = main != main.view.mainPane
        var claims = claims
        // The stack's lower edge takes a row.
        var spare = body.rows - 1

        // 1. Grant each pane its minimum, or drop it. The main pane is served first. The pane that
        // is served first is not dropped, but shrinks to the rows that there are.
        let servingOrder =
            claims.indices.filter { claims[$0].pane == main }
            + claims.indices.filter { claims[$0].pane != main }
        for index in servingOrder {
            // Each pane also takes a row for its upper edge.
            let available = spare - 1
            var wanted = claims[index].rows
            if claims[index].pane == main && isRequestedByName {
                wanted += Self.rowsForRequestedPane
            }
            if index == servingOrder.first { wanted = min(wanted, available) }

            if wanted <= available {
                claims[index].rows = wanted
                spare = available - wanted
            } else {
                claims[index].rows = 0
            }
        }
        claims.removeAll { $0.rows == 0 }

        // 2. Share the spare rows by weight. If no pane has a weight, the last takes them all.
        if claims.allSatisfy({ $0.weight == 0 }) { claims[claims.count - 1].weight = 1 }
        var remainingWeight = claims.reduce(0) { $0 + $1.weight }
        for index in claims.indices where claims[index].weight != 0 {
            // Each share is taken from what is left, so that no row is lost to rounding.
            let extra = spare * claims[index].weight / remainingWeight
            claims[index].rows += extra
            spare -= extra
            remainingWeight -= claims[index].weight
        }
        return claims.map { ($0.pane, $0.rows) }
    }
}
