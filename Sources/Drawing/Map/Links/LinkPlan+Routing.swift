/// The second step of a `LinkPlan`: choosing the shape of the line for each `Pair` of nodes.
///
/// The plan's `router` offers the shapes (see `LinkRouter`), and returns nil for one that is
/// blocked. A "detour" is a line of horizontal and vertical pieces around other nodes. The code
/// here decides in which order the pairs and the shapes are tried.
///
/// Each `route…` function adds the lines that it finds, and returns the pairs that still have none.
/// `tryToAdd` does the adding, so `pairs.filter { !tryToAdd(…) }` does both.
extension LinkPlan {
    /// The least `LinkRouter.searchBudget` for added links. They are routed last, when the other
    /// lines may have spent the budget.
    private static let searchBudgetForAddedLinks = 200_000
    /// The "bulges" to try, best first. A bulge is the distance of a curve's apex from the straight
    /// line, in columns. Positive bulges lead towards the middle of the picture.
    static let bulges: [Double] = [0, 1, 2, 3, 4.5, 6, -1, -2, -3, 9, -4.5, -6, -9]
    /// The bulges for a slanted line without any curve.
    private static let noBulge: [Double] = [0]

    /// True if lines take the shortest way, whatever they pass: while the nodes glide to a new
    /// layout, and between dots, which are too close for detours.
    private var usesDirectRoutes: Bool { input.isMoving || nodesAreDots }
    /// True if each node is a single cell, without room for its name.
    private var nodesAreDots: Bool { !hasNames }

    /// Adds the lines, and returns the pairs for which there is no room. Each line is an obstacle
    /// for later ones, so simple shapes usually come first. `labelRows` has the top rows of the
    /// nodes for which step 1 chose a label.
    mutating func routeLines(_ pairs: [Pair], leavingRoomForLabelsIn labelRows: Set<Int> = [])
        -> [Pair]
    {
        var rest = pairs
        if input.isSerpentine && !input.isMoving { rest = routeSerpentine(rest) }

        if usesDirectRoutes { return routeDirectly(rest) }
        // If the links may change in every frame, detours would jump about.
        if input.linksMayChangeEachFrame { return routeWithoutDetours(rest) }

        if isTree { rest = routeBranches(rest, leavingRoomForLabelsIn: labelRows) }
        rest = routeStraight(rest)

        // Among horizontal and vertical lines, a detour looks better than a curve.
        let areMostLinesStraight = 4 * rest.count < pairs.count  // more than three quarters
        return routeAroundNodes(rest, prefersDetours: isTree || areMostLinesStraight)
    }

    /// Adds straight lines within the rows of a winding line of nodes, and U-turns between rows
    /// that touch.
    private mutating func routeSerpentine(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { pair in
            let turn = isStacked(pair) ? router.uTurn(from: pair.source, to: pair.destination) : nil
            return !tryToAdd(pair, turn ?? router.straight(from: pair.source, to: pair.destination))
        }
    }

    private mutating func routeDirectly(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { !tryToAdd($0, directRoute(from: $0.source, to: $0.destination)) }
    }

    /// Adds horizontal and vertical lines.
    private mutating func routeStraight(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { !tryToAdd($0, router.straight(from: $0.source, to: $0.destination)) }
    }

    /// Adds straight or curved lines, or else lines that pass behind nodes.
    private mutating func routeWithoutDetours(_ pairs: [Pair]) -> [Pair] {
        pairs.filter { pair in
            let route =
                router.straight(from: pair.source, to: pair.destination)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
                ?? directRoute(from: pair.source, to: pair.destination)
            return !tryToAdd(pair, route)
        }
    }

    /// Adds the forks of a tree. A fork is the set of lines from one parent to its children.
    private mutating func routeBranches(_ pairs: [Pair], leavingRoomForLabelsIn labelRows: Set<Int>)
        -> [Pair]
    {
        // In a crowded tree, forks may run to the right. The first to be routed gets the upper row.
        // Take the branches a → c and b → d. If `a` came first, its line would block the way down
        // from `b` (at the ╳), so the branches are routed from right to left.
        //
        //     b first          a first
        //     a   b            a   b
        //     │   ╰─────╮      ╰───╳─╮
        //     ╰─────╮   │            │
        //           c   d            c   d
        //
        // The pairs are in the order of their source nodes, which is left to right in each layer.
        let rightToLeft: [Pair] = pairs.reversed()
        return rightToLeft.filter { pair in
            guard isBranch(pair.source, pair.destination) else { return true }
            let parent = pair.source

            // If the parent's layer has labels below it, the line first runs straight down past
            // them. That piece is its stem.
            let stemRows = labelRows.contains(input.boxes[parent].row) ? LinkLabel.rows : 0
            let elbow = router.elbow(from: parent, to: pair.destination, stemRows: stemRows)
            // Lines of the same bundle may join, so those of one parent merge into a fork.
            return !tryToAdd(pair, elbow, bundle: parent)
        }
    }

    /// Adds slanted lines, curves and detours, for the shortest links first.
    private mutating func routeAroundNodes(_ pairs: [Pair], prefersDetours: Bool) -> [Pair] {
        pairs.sorted { length(of: $0) < length(of: $1) }.filter { pair in
            let bulgesBeforeDetour = bulgesPreferredToDetour(
                for: pair, prefersDetours: prefersDetours)
            let route =
                router.curve(from: pair.source, to: pair.destination, bulges: bulgesBeforeDetour)
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: false)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
            return !tryToAdd(pair, route)
        }
    }

    /// Returns the bulges of the curves that look better than a detour, which is a matter of taste.
    /// The other curves are tried only if there is no detour.
    private func bulgesPreferredToDetour(for pair: Pair, prefersDetours: Bool) -> [Double] {
        // The other lines of a tree have right angles.
        if isTree { return [] }

        // Between nodes that touch, a line has no cell. It must go around their outside.
        let nodesTouch = directRoute(from: pair.source, to: pair.destination) == nil
        if nodesTouch { return [] }

        return prefersDetours ? Self.noBulge : Self.bulges
    }

    /// Adds the lines of links that the user has added, without moving any other line.
    mutating func routeAdded(_ pairs: [Pair]) -> [Pair] {
        if usesDirectRoutes { return routeLines(pairs) }

        router.searchBudget = max(router.searchBudget, Self.searchBudgetForAddedLinks)
        return pairs.filter { pair in
            let slanted = visibleSlantedLine(for: pair)
            let route =
                router.straight(from: pair.source, to: pair.destination) ?? slanted
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: false)
                ?? router.curve(from: pair.source, to: pair.destination, bulges: Self.bulges)
                ?? router.detour(from: pair.source, to: pair.destination, mayOverlap: true)
            return !tryToAdd(pair, route)
        }
    }

    /// Returns the slanted line for a pair; nil if it is blocked, or has at most two cells of its
    /// own, which would make it hard to see.
    private func visibleSlantedLine(for pair: Pair) -> LinkRoute? {
        let line = router.curve(from: pair.source, to: pair.destination, bulges: Self.noBulge)
        guard let line else { return nil }
        let ownCellCount = line.steps.count { router.strokes[$0.cell] == nil }
        return ownCellCount > 2 ? line : nil
    }

    /// Returns the straight line between two nodes, whatever it passes; nil if the nodes touch, so
    /// that no cell lies between them.
    func directRoute(from source: Int, to destination: Int) -> LinkRoute? {
        LinkRoute(
            from: input.boxes[source], to: input.boxes[destination], bulge: 0,
            hasDots: router.usesBraille)
    }
}
