/// The layout of a connected graph, in which links are about 1 long. `points(keeping:)` calls it
/// for each component.
///
/// A layout starts from a guess. `StressModel` then *relaxes* it: it moves the nodes in ever
/// smaller steps, so that their distances in the plane approach their distances in hops. The
/// remaining error is the layout's *stress*.
extension LayoutGraph {
    // MARK: Without given positions

    /// The most layouts from random points that are tried, besides the layout from pivots.
    private static let maxRandomStartCount = 11
    /// The estimated work that all components together may spend on layouts from random points.
    private static let maxRandomStartWork = 120_000.0
    /// The size of the random shifts that separate nodes which start in the same place.
    private static let startNoise = 1e-3

    /// Returns the best of several layouts. `timeShare`, from 0 to 1, is the part of the time for
    /// the whole graph that this component may take.
    func layoutWithoutAnchors(timeShare: Double) -> [LayoutPoint] {
        guard nodeCount > 2 else { return (0..<nodeCount).map { LayoutPoint(x: Double($0), y: 0) } }
        var model = StressModel(self)
        var random = LayoutRandom()

        // The first layout starts from the distances to a few far-apart nodes, the pivots. Leaves
        // of one parent can have the same distances, and so the same place, until noise is added.
        let guess = model.scaled(Pivots(of: self, count: layoutPivotCount).roughLayout())
        var first = guess.map { $0 + random.point() * Self.startNoise }
        // The guess has a rough shape already, and is relaxed with a moderate step.
        model.relax(&first, firstStep: model.moderateStep)
        var layouts = [first]

        // Further layouts start from random points, as many as there is time for.
        for _ in 0..<randomStartCount(for: model, timeShare: timeShare) {
            var points: [LayoutPoint] = neighbors.map { _ in random.point() }
            // Random points have no shape to keep, so the step may rearrange everything.
            model.relax(&points, firstStep: model.rearrangingStep)
            layouts.append(points)
        }

        // A single layout needs no comparison, which saves counting its crossings.
        guard layouts.count > 1 else { return inStandardOrientation(first) }

        let costs: [Double] = layouts.map { cost(of: $0, in: model) }
        let cheapest = sortedIndices(by: costs)[0]
        return inStandardOrientation(layouts[cheapest])
    }

    /// Returns the number of layouts from random points that fit into `timeShare`.
    private func randomStartCount(for model: StressModel, timeShare: Double) -> Int {
        // Relaxing a layout costs one unit of work for each term, a pair of nodes in the model.
        // Counting its crossings tests pairs of links, and 100 tests are taken to cost one unit.
        let linkCount: Int = neighbors.reduce(0) { $0 + $1.count } / 2
        let workPerLayout = Double(model.termCount) + Double(linkCount) * Double(linkCount) / 100
        let affordableCount = Int(timeShare * Self.maxRandomStartWork / workPerLayout)
        return min(Self.maxRandomStartCount, affordableCount)
    }

    /// The number of pivots for the first layout: 40, or down to 6 in a very large graph, because
    /// each pivot costs a search of the whole graph.
    private var layoutPivotCount: Int { max(6, min(40, 2_000_000 / nodeCount)) }

    /// Returns the cost by which layouts are compared: the stress times the fourth root of the
    /// number of crossings. Sixteen times as many crossings are thus about as bad as twice the
    /// stress.
    private func cost(of points: [LayoutPoint], in model: StressModel) -> Double {
        // Both factors are kept above 0, so that the other factor still counts if one is perfect.
        let crossings = Double(crossingCount(at: points) + 2)
        let stress = model.stress(of: points) + 0.01
        return stress * crossings.squareRoot().squareRoot()
    }

    // MARK: Around given positions

    /// Returns `given`, which has at least one position, with the missing positions filled in.
    /// The nodes with a given position are the *anchors*, and do not move.
    func fillingInPositions(_ given: [LayoutPoint?]) -> [LayoutPoint] {
        var points = given.map { $0 ?? .zero }
        let isFixed = given.map { $0 != nil }
        let anchors = isFixed.indices.filter { isFixed[$0] }
        guard anchors.count < nodeCount else { return points }

        // Work outwards from the anchors. Each node starts near those of its neighbours that are
        // closer to an anchor, and so have a place already.
        var hops = [Int](repeating: Self.unreached, count: nodeCount)
        var random = LayoutRandom()
        let nearestFirst = search(from: anchors, hops: &hops)
        for node in nearestFirst.dropFirst(anchors.count) {
            let placed = neighbors[node].filter { hops[$0] < hops[node] }.map { points[$0] }
            points[node] = placed.centroid + random.point()
        }

        // If most positions are given, they are taken to be places on a map. There, the number of
        // hops to a distant node says little about the distance, so only nearby nodes count.
        let isMap = 2 * anchors.count > nodeCount
        var model = StressModel(self, isFixed: isFixed, maxHops: isMap ? 2 : .max)
        model.relax(&points, firstStep: model.stepAroundFixedNodes)
        return points
    }
}
