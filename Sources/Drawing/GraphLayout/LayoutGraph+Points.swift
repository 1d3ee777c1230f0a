/// Positions in the plane for the nodes of any graph.
///
/// Each connected component is laid out alone, in units of one link: it starts from a guess, which
/// `StressModel` then relaxes. The components are put together in the unit of the positions that
/// the caller gives.
extension LayoutGraph {
    /// A component in which no node has a given position, with a layout of its own.
    private struct LooseComponent {
        let nodes: [Int]
        /// Entry i is the position of `nodes[i]`.
        let points: [LayoutPoint]
    }

    /// Returns a position for each node.
    ///
    /// `given` is empty, or has an entry for each node. Nodes with a position in it stay there, and
    /// the others are placed among their neighbours. If no position is given, links are about 1
    /// long, and components are side by side. The time is quadratic up to 700 nodes
    /// (`StressModel.maxDenseNodeCount`), and about linear above.
    package func points(keeping given: [LayoutPoint?] = []) -> [LayoutPoint] {
        precondition(
            given.isEmpty || given.count == nodeCount,
            "\(given.count) positions for \(nodeCount) nodes")
        let known = given.compactMap { $0 }
        if known.count == nodeCount { return known }

        // A component with a given position is anchored there. The others are loose.
        let linkLength = typicalLinkLength(at: given)
        var points = [LayoutPoint](repeating: .zero, count: nodeCount)
        // The positions of all nodes of anchored components, in units of one link.
        var anchored: [LayoutPoint] = []
        var loose: [LooseComponent] = []
        for component in components {
            let nodes = component.nodes
            // `given` may be the empty array, and is only indexed if some position is known.
            let isAnchored = !known.isEmpty && nodes.contains { given[$0] != nil }
            if isAnchored {
                let givenInLinks = nodes.map { node in given[node].map { $0 * (1 / linkLength) } }
                let placed = component.graph.fillingInPositions(givenInLinks)
                // Given positions are copied, because converting them back could round them.
                for (node, point) in zip(nodes, placed) {
                    points[node] = given[node] ?? point * linkLength
                }
                anchored += placed
            } else {
                let share = Double(nodes.count) / Double(nodeCount)
                let layout = component.graph.layoutWithoutAnchors(timeShare: share)
                loose.append(LooseComponent(nodes: nodes, points: layout))
            }
        }

        let shifts = Self.shifts(packing: loose, beside: anchored)
        for (component, shift) in zip(loose, shifts) {
            for (node, point) in zip(component.nodes, component.points) {
                points[node] = (point + shift) * linkLength
            }
        }
        return points
    }

    /// Returns the vector by which to move each loose component, so that the components stand in
    /// rows to the right of the `anchored` points (shelf packing):
    ///
    ///     ┌──────────┐ ┌─────┐ ┌───┐
    ///     │          │ │  1  │ │ 2 │
    ///     │ anchored │ └─────┘ └───┘
    ///     │          │ ┌───┐ ┌───┐
    ///     │          │ │ 3 │ │ 4 │
    ///     └──────────┘ └───┘ └───┘
    private static func shifts(
        packing loose: [LooseComponent], beside anchored: [LayoutPoint]
    ) -> [LayoutPoint] {
        // Lengths are in links, and y grows upwards. A component's *box* is its bounding box,
        // whose origin is its lower left corner.
        let gap = 1.2
        let (origin, size) = anchored.bounds
        let indent = anchored.isEmpty ? 0 : size.x + gap
        let upperLeft = origin + LayoutPoint(x: indent, y: size.y)

        // Choose the width of the rows so that together they are about as high as the anchored
        // points. Without such points, aim at a block that is 2.5 times as wide as high.
        let boxes = loose.map { $0.points.bounds }
        let area: Double = boxes.reduce(0) { $0 + ($1.size.x + gap) * ($1.size.y + gap) }
        let aspectRatio = 2.5
        let rowWidth = anchored.isEmpty ? (aspectRatio * area).squareRoot() : area / (size.y + gap)

        var shifts: [LayoutPoint] = []
        // The upper left corner of the next box, relative to `upperLeft`.
        var cursor = LayoutPoint.zero
        var rowHeight = 0.0
        for box in boxes {
            let startsNewRow = cursor.x > 0 && cursor.x + box.size.x > rowWidth
            if startsNewRow {
                cursor = LayoutPoint(x: 0, y: cursor.y - rowHeight - gap)
                rowHeight = 0
            }

            // Move the box's origin to the cursor, and then down by the box's height.
            shifts.append(upperLeft + cursor - box.origin - LayoutPoint(x: 0, y: box.size.y))
            cursor.x += box.size.x + gap
            rowHeight = max(rowHeight, box.size.y)
        }
        return shifts
    }

    /// Returns the positions after nodes or links were edited. `previous` has the old position of
    /// each node, or nil for a new node.
    ///
    /// Unlike `points(keeping:)`, this lets the old nodes move, so that the picture adapts to the
    /// new links. No node moves by more than a third of a typical link.
    package func points(after previous: [LayoutPoint?]) -> [LayoutPoint] {
        var points = points(keeping: previous)
        guard previous.contains(where: { $0 != nil }) else { return points }

        let maxMove = typicalLinkLength(at: previous) / 3
        for component in components where component.nodes.count > 2 {
            let nodes = component.nodes
            let old = nodes.map { points[$0] }
            guard let new = component.graph.refining(old, maxMove: maxMove) else { continue }
            for (node, point) in zip(nodes, new) { points[node] = point }
        }
        return points
    }

    /// Returns the layout `old` of a connected graph, with the nodes moved by at most `maxMove`
    /// towards places that suit the links better. Returns nil if all nodes are in one place.
    private func refining(_ old: [LayoutPoint], maxMove: Double) -> [LayoutPoint]? {
        // Scale the points to the model's unit, the hop, and use a small step, which only refines
        // the layout.
        var model = StressModel(self)
        let scaled = model.scaled(old)
        let scaledExtent = scaled.bounds.size.length
        guard scaledExtent > 0 else { return nil }
        var relaxed = scaled
        model.relax(&relaxed, firstStep: 0.3)

        // Scale the moves back, and shorten them all alike if one would exceed `maxMove`.
        let lengthOfHop = old.bounds.size.length / scaledExtent
        let moves = zip(relaxed, scaled).map { ($0 - $1) * lengthOfHop }
        let longestMove: Double = moves.reduce(.leastDivisor) { max($0, $1.length) }
        let share = min(1, maxMove / longestMove)
        return zip(old, moves).map { point, move in point + move * share }
    }

    /// Returns the median length of the links whose ends have two different positions in `given`.
    /// Without such links, it estimates a length from the extent of the positions, or returns 1.
    private func typicalLinkLength(at given: [LayoutPoint?]) -> Double {
        guard !given.isEmpty else { return 1 }
        var lengths: [Double] = []
        for (first, second) in links {
            if let a = given[first], let b = given[second], (a - b).length > 0 {
                lengths.append((a - b).length)
            }
        }

        let extent = given.compactMap { $0 }.bounds.size.length
        // Nodes that are spread evenly over a square are about extent / √n apart.
        if lengths.isEmpty { return extent > 0 ? extent / Double(nodeCount).squareRoot() : 1 }

        let median = lengths[sortedIndices(by: lengths)[lengths.count / 2]]
        // Positions are divided by this length. If it were tiny compared with the extent, the
        // quotients would be so large that their squares could overflow.
        return max(1e-9 * extent, median)
    }

    // MARK: A component without given positions

    /// The most layouts from random points that are tried, besides the layout from pivots.
    private static let maxRandomStartCount = 11
    /// The estimated work that all components together may spend on layouts from random points.
    private static let maxRandomStartWork = 120_000.0
    /// The size of the random shifts that separate nodes which start in the same place.
    private static let startNoise = 1e-3

    /// Returns the best of several layouts. `timeShare`, from 0 to 1, is the part of the time for
    /// the whole graph that this component may take.
    private func layoutWithoutAnchors(timeShare: Double) -> [LayoutPoint] {
        guard nodeCount > 2 else { return (0..<nodeCount).map { LayoutPoint(x: Double($0), y: 0) } }
        var model = StressModel(self)
        var random = LayoutRandom()

        // The first layout starts from the distances to the pivots. Leaves of one parent can have
        // the same distances, and so the same place, until noise is added.
        let guess = model.scaled(Pivots(of: self, count: layoutPivotCount).roughLayout())
        var first = guess.map { $0 + random.point() * Self.startNoise }
        // The guess has a rough shape already, and is relaxed with a moderate step.
        model.relax(&first, firstStep: model.moderateStep)
        var layouts = [first]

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
        // Relaxing a layout costs one unit of work for each term of the model. Counting its
        // crossings tests pairs of links, and 100 tests are taken to cost one unit.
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

    // MARK: A component around given positions

    /// Returns `given`, which has at least one position, with the missing positions filled in.
    /// The nodes with a given position are the *anchors*, and do not move.
    private func fillingInPositions(_ given: [LayoutPoint?]) -> [LayoutPoint] {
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

    // MARK: Orientation

    // A finished layout may lie at any angle. Turning it needs the average of many directions, in
    // which opposite vectors count as the same. A plain sum would cancel them, so the angles are
    // doubled first, and the angle of the sum is halved:
    //
    //     10° and 190°   ──double──▶   20° and 20°   ──add──▶   20°   ──halve──▶   10°
    //
    // Doubling twice does the same for vectors at right angles, such as those at 10° and 100°.
    //
    // An angle is doubled by squaring the vector as a complex number (`squared`), which also
    // squares its length. `halfAngle` halves the angle again, and returns a unit vector.

    /// Returns the layout centred, turned so that its main axis is horizontal, and mirrored so that
    /// the first node is in the upper left. y grows upwards.
    private func inStandardOrientation(_ points: [LayoutPoint]) -> [LayoutPoint] {
        let center = points.centroid
        let axis = mainAxis(of: points, around: center)
        // `axis` with its angle negated. Turning by this unit vector brings `axis` onto the x axis.
        let reverseRotation = LayoutPoint(x: axis.x, y: -axis.y)
        let turned = points.map { ($0 - center).rotated(by: reverseRotation) }

        let isFirstOnRight = turned[0].x > 0
        let isFirstBelow = turned[0].y < 0
        let flip = LayoutPoint(x: isFirstOnRight ? -1 : 1, y: isFirstBelow ? -1 : 1)
        return turned.map { LayoutPoint(x: $0.x * flip.x, y: $0.y * flip.y) }
    }

    /// Returns the unit vector that should become horizontal: the direction in which the points
    /// spread most. If there is no such direction, or if the links form a grid, it is instead the
    /// direction that makes the links level and upright.
    private func mainAxis(of points: [LayoutPoint], around center: LayoutPoint) -> LayoutPoint {
        let (doubledSpread, spreadsEvenly) = spreadDirection(of: points, around: center)
        let (quadrupledLinks, isGrid) = linkDirection(at: points)
        guard spreadsEvenly || isGrid else { return doubledSpread.halfAngle }

        return linkAxis(from: quadrupledLinks, nearestTo: doubledSpread)
    }

    /// Returns that one of the links' two axes which is nearer to the direction of the spread. For
    /// links at 10° and 100°, and points that spread at 80°, the vectors have these angles:
    ///
    ///                   plain   doubled   quadrupled
    ///     first axis     10°      20°        40°
    ///     second axis   100°     200°        40°
    ///     spread         80°     160°
    ///
    /// Doubled, the two axes are opposite vectors, so the sign of one dot product decides between
    /// them. Here 20° points away from 160°, so the result lies along the second axis.
    private func linkAxis(from quadrupledLinks: LayoutPoint, nearestTo doubledSpread: LayoutPoint)
        -> LayoutPoint
    {
        let doubledFirst = quadrupledLinks.halfAngle
        let doubledSecond = doubledFirst * -1
        let isSecondNearer = doubledFirst.dot(doubledSpread) < 0
        return isSecondNearer ? doubledSecond.halfAngle : doubledFirst.halfAngle
    }

    /// Returns a vector at twice the angle at which the points spread most. `isEven` is true if
    /// they spread about equally in all directions.
    private func spreadDirection(
        of points: [LayoutPoint], around center: LayoutPoint
    ) -> (doubled: LayoutPoint, isEven: Bool) {
        var sum = LayoutPoint.zero
        // The length that `sum` would have if all points lay on a line. The squared offsets would
        // then all point the same way, and their lengths would add up.
        var greatestLength = 0.0
        for point in points {
            let offset = point - center
            sum = sum + offset.squared
            greatestLength += offset.length * offset.length
        }
        return (sum, sum.length < 0.05 * greatestLength)
    }

    /// Returns a vector at four times the average angle of the links. `isGrid` is true if most
    /// links are parallel or at right angles.
    private func linkDirection(at points: [LayoutPoint]) -> (quadrupled: LayoutPoint, isGrid: Bool)
    {
        var sum = LayoutPoint.zero
        let links = links
        for (first, second) in links {
            let link = points[first] - points[second]
            // Long and short links count alike, so the square is divided by its own length.
            let squaredLength = max(.leastDivisor, link.length * link.length)
            let doubledUnitVector = link.squared * (1 / squaredLength)
            sum = sum + doubledUnitVector.squared
        }

        // Each link adds a unit vector. In a perfect grid, these all point the same way.
        let greatestLength = Double(links.count)
        return (sum, sum.length > 0.8 * greatestLength)
    }
}

extension LayoutPoint {
    /// The vector with twice the angle and the square of the length: the square as a complex
    /// number.
    fileprivate var squared: LayoutPoint { rotated(by: self) }
}
