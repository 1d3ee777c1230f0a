import Drawing

/// The rows that a pane asks for in a *stack*: panes one above the other.
struct PaneClaim {
    static let map = PaneClaim(.cluster, rows: 14, weight: 2)

    let pane: PaneKind
    /// The fewest rows in which the pane is useful; 0 if the run has no such pane.
    let rows: Int
    /// The pane's share of the rows that are left once the panes have their minimum.
    let weight: Int

    init(_ pane: PaneKind, rows: Int, weight: Int = 0) {
        self.pane = pane
        self.rows = rows
        self.weight = weight
    }
}

/// The layouts from which a `DashboardView` chooses: one pane, or up to three stacks side by side.
extension ScreenLayout {
    private static let minWidthForTwoStacks = 76
    private static let minWidthForThreeStacks = 150
    /// The width of each stack without the main pane, in percent, if there are three stacks.
    private static let sidePercentOfThree = 31
    /// The rows that the main pane gets beyond its claim if the user has requested it by name.
    private static let extraRowsForRequestedPane = 7
    /// The width of a small map beside another pane, in percent of the screen.
    private static let smallMapPercent = 36

    var isWide: Bool { columns >= Self.minWidthForThreeStacks }

    mutating func fillWithMainPane() {
        // The upper and the lower edge of the frame take a row each.
        stack([(content.mainPane, body.rows - 2)], in: body)
    }

    mutating func layOutBesideMap(_ pane: PaneKind, from minWidth: Int) {
        let paneStack = [PaneClaim(pane, rows: 1, weight: 1)]
        let mapStack = [PaneClaim.map]
        let claims = columns >= minWidth ? [mapStack, paneStack] : [paneStack]
        layOutStacks(claims, sidePercent: Self.smallMapPercent)
    }

    /// Places up to three stacks of panes side by side. Each lists its panes from the most
    /// important to the least. The main pane's stack is the widest; of two stacks, the other has
    /// `sidePercent` of the width. A narrow screen joins all panes in one stack.
    mutating func layOutStacks(_ claims: [[PaneClaim]], sidePercent: Int = 45) {
        var stacks = claims.map { panes in panes.filter { $0.rows > 0 } }.filter { !$0.isEmpty }
        if columns < Self.minWidthForTwoStacks { stacks = [Array(stacks.joined())] }

        let mainIndex = stacks.firstIndex { $0.contains { $0.pane == content.mainPane } }
        guard let mainIndex else { return fillWithMainPane() }

        let sideStackCount = stacks.count - 1
        let percentPerSide = sideStackCount == 1 ? sidePercent : Self.sidePercentOfThree
        let sideWidth = columns * percentPerSide / 100
        let mainWidth = columns - sideWidth * sideStackCount
        var rest = body
        for (index, claims) in stacks.enumerated() {
            let width = index == mainIndex ? mainWidth : sideWidth
            stack(heights(for: claims), in: rest.leftColumns(width))
            rest = rest.droppingColumns(width)
        }
    }

    // MARK: The heights in a stack

    /// A pane of a stack, with the inner height that it has got so far.
    private struct Grant {
        let pane: PaneKind
        var rows: Int
        var weight: Int
    }

    /// Returns the panes of a stack that fit, in their order, with heights that fill the body.
    private func heights(for claims: [PaneClaim]) -> [PaneHeight] {
        // The stack's lower edge takes a row.
        var spareRows = body.rows - 1
        var grants = grantMinimums(of: claims, from: &spareRows)
        Self.share(spareRows, among: &grants)
        return grants.map { ($0.pane, $0.rows) }
    }

    /// Takes each pane's minimum from `spareRows`, the main pane's first, and leaves out the panes
    /// that do not fit. The pane that is served first shrinks to the available rows instead.
    private func grantMinimums(of claims: [PaneClaim], from spareRows: inout Int) -> [Grant] {
        let servingOrder =
            claims.indices.filter { claims[$0].pane == content.mainPane }
            + claims.indices.filter { claims[$0].pane != content.mainPane }

        // The grants keep the order of the claims. One that gets no rows is removed at the end.
        var grants = claims.map { Grant(pane: $0.pane, rows: 0, weight: $0.weight) }
        for index in servingOrder {
            // Each pane also takes a row for its upper edge.
            let available = spareRows - 1
            var rows = minimumRows(of: claims[index])
            if index == servingOrder.first { rows = min(rows, available) }
            guard rows <= available else { continue }

            grants[index].rows = rows
            spareRows = available - rows
        }
        return grants.filter { $0.rows != 0 }
    }

    private func minimumRows(of claim: PaneClaim) -> Int {
        let isRequested = claim.pane == content.mainPane && !isDefaultOfItsView(claim.pane)
        return isRequested ? claim.rows + Self.extraRowsForRequestedPane : claim.rows
    }

    private func isDefaultOfItsView(_ pane: PaneKind) -> Bool { pane == pane.view.defaultMainPane }

    /// Adds `rows` to the panes by their weights. If no pane has a weight, the last takes them all.
    /// `grants` must not be empty.
    private static func share(_ rows: Int, among grants: inout [Grant]) {
        if grants.allSatisfy({ $0.weight == 0 }) { grants[grants.count - 1].weight = 1 }

        var remainingRows = rows
        var remainingWeight = grants.reduce(0) { $0 + $1.weight }
        for index in grants.indices where grants[index].weight != 0 {
            // Each share is taken from what is left, so that no row is lost to rounding.
            let extra = remainingRows * grants[index].weight / remainingWeight
            grants[index].rows += extra
            remainingRows -= extra
            remainingWeight -= grants[index].weight
        }
    }
}
