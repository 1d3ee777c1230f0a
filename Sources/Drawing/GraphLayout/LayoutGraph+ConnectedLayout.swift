/// The layout of a connected graph, in which links are about 1 long. `points(keeping:)` calls it
/// for each component.
///
/// A layout starts from a guess. `StressModel` then moves the nodes, so that their distances in the
/// plane approach their distances in hops; the remaining error is the layout's stress.
extension LayoutGraph {
    // MARK: Without given positions

    /// Returns the best of up to 12 layouts. `timeShare`, from 0 to 1, is the part of the time for
    /// the whole graph that this component may take.
    func freeLayout(timeShare: Double) -> [LayoutPoint] {
        guard nodeCount > 2 else { return (0..<nodeCount).map { LayoutPoint(x: Double($0), y: 0) } }
        var model = StressModel(self)
        var random = LayoutRandom()

        // The first layout starts from the distances to a few pivots. That gives the leaves of one
        // parent the same place, so a little noise is added.
        let pivots = Pivots(of: self, count: max(6, min(40, 2_000_000 / nodeCount)))
        var first = model.scaled(pivots.roughLayout()).map { $0 + random.point() * 1e-3 }
        model.relax(&first, firstStep: max(4, model.longestDistance))
        var layouts = [first]

        // Further layouts start from random points, as many as there is time for. Each must be
        // relaxed, and have its crossings counted, which is quadratic in the links.
        let linkCount: Int = neighbors.reduce(0) { $0 + $1.count } / 2
        let workPerLayout = Double(model.termCount) + Double(linkCount) * Double(linkCount) / 100
        let randomStartCount = min(11, Int(timeShare * 120_000 / workPerLayout))
        for _ in 0..<randomStartCount {
            var points: [LayoutPoint] = neighbors.map { _ in random.point() }
            model.relax(&points, firstStep: model.longestDistance * model.longestDistance)
            layouts.append(points)
        }
        guard layouts.count > 1 else { return upright(first) }

        // With the fourth root, half as many crossings are worth a fifth more stress.
        let costs: [Double] = layouts.map { points in
            let crossings = Double(crossingCount(at: points) + 2)
            return (model.stress(of: points) + 0.01) * crossings.squareRoot().squareRoot()
        }
        let cheapest = sortedIndices(by: costs)[0]
        return upright(layouts[cheapest])
    }

    /// Returns the layout centred, turned so that its main axis is horizontal, and mirrored so that
    /// the first node is in the upper left.
    private func upright(_ points: [LayoutPoint]) -> [LayoutPoint] {
        let center = points.centroid
        let axis = mainAxis(of: points, around: center)
        let reverseRotation = LayoutPoint(x: axis.x, y: -axis.y)
        let turned = points.map { ($0 - center).rotated(by: reverseRotation) }

        let flip = LayoutPoint(x: turned[0].x > 0 ? -1 : 1, y: turned[0].y < 0 ? -1 : 1)
        return turned.map { LayoutPoint(x: $0.x * flip.x, y: $0.y * flip.y) }
    }

    /// Returns the unit vector that should become horizontal: the direction in which the points
    /// spread most. If there is no such direction, or if the links form a grid, it is instead the
    /// direction that makes the links level and upright.
    ///
    /// Directions are averaged as complex numbers. Squaring a vector doubles its angle, so opposite
    /// vectors add up instead of cancelling. With fourth powers, so do vectors at right angles.
    private func mainAxis(of points: [LayoutPoint], around center: LayoutPoint) -> LayoutPoint {
        // The angle of `offsetSquares` is twice that of the direction of the greatest spread.
        var offsetSquares = LayoutPoint.zero
        var spread = 0.0
        for point in points {
            let offset = point - center
            offsetSquares = offsetSquares + offset.rotated(by: offset)
            spread += offset.length * offset.length
        }

        // The angle of `linkFourthPowers` is four times that of the links. Each link adds a unit
        // vector, so the sum is long only if most links are parallel or at right angles.
        var linkFourthPowers = LayoutPoint.zero
        let links = links
        for (first, second) in links {
            let link = points[first] - points[second]
            let unitSquare = link.rotated(by: link) * (1 / max(1e-100, link.length * link.length))
            linkFourthPowers = linkFourthPowers + unitSquare.rotated(by: unitSquare)
        }

        let spreadsEvenly = offsetSquares.length < 0.05 * spread
        let isGrid = linkFourthPowers.length > 0.8 * Double(links.count)
        guard spreadsEvenly || isGrid else { return offsetSquares.halfAngle }

        // Of the two directions of the links, take the one nearer to the greatest spread. Negating
        // a doubled angle turns the direction by a right angle.
        let doubledLinkAngle = linkFourthPowers.halfAngle
        let isAcrossSpread = doubledLinkAngle.dot(offsetSquares) < 0
        return (isAcrossSpread ? doubledLinkAngle * -1 : doubledLinkAngle).halfAngle
    }

    // MARK: Around given positions

    /// Returns `given`, which has at least one position, with the missing positions filled in.
    func completing(_ given: [LayoutPoint?]) -> [LayoutPoint] {
        var points = given.map { $0 ?? .zero }
        let isFixed = given.map { $0 != nil }
        let anchors = isFixed.indices.filter { isFixed[$0] }
        guard anchors.count < nodeCount else { return points }

        // Work outwards from the anchors. Each node starts near those of its neighbours that are
        // closer to an anchor, and so have a place already.
        var hops = [Int](repeating: -1, count: nodeCount)
        var random = LayoutRandom()
        for node in search(from: anchors, hops: &hops).dropFirst(anchors.count) {
            let placed = neighbors[node].filter { hops[$0] < hops[node] }.map { points[$0] }
            points[node] = placed.centroid + random.point()
        }

        // If most positions are given, the graph is taken for a map. There, the number of hops to a
        // distant node says little about its place, so only nodes within two hops count.
        let isMap = 2 * anchors.count > nodeCount
        var model = StressModel(self, fixed: isFixed, reach: isMap ? 2 : .max)
        model.relax(&points, firstStep: 2 * model.longestDistance * model.longestDistance)
        return points
    }
}
