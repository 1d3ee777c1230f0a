extension LayoutGraph {
    /// Returns a position for each node.
    ///
    /// Nodes with an entry in `given` stay there, and the others are placed among their neighbours.
    /// Without any, links are about 1 long, and the longer axis is horizontal. Components are side
    /// by side. The time is quadratic up to 700 nodes, and about linear above.
    package func points(keeping given: [LayoutPoint?] = []) -> [LayoutPoint] {
        precondition(
            given.isEmpty || given.count == nodeCount,
            "\(given.count) positions for \(nodeCount) nodes")
        let known = given.compactMap { $0 }
        if known.count == nodeCount { return known }
        let unit = linkLength(at: given)
        var points = [LayoutPoint](repeating: .zero, count: nodeCount)
        var (anchored, loose) = ([LayoutPoint](), [(nodes: [Int], points: [LayoutPoint])]())
        for (nodes, graph) in components {
            guard !known.isEmpty, nodes.contains(where: { given[$0] != nil }) else {
                loose.append(
                    (nodes, graph.freeLayout(share: Double(nodes.count) / Double(nodeCount))))
                continue
            }
            let placed = graph.completing(nodes.map { given[$0].map { $0 * (1 / unit) } })
            for (node, point) in zip(nodes, placed) { points[node] = given[node] ?? point * unit }
            anchored += placed
        }
        // Shelves, which start to the right of the nodes that have their places.
        let gap = 1.2
        let (origin, size) = anchored.bounds
        let corner = origin + LayoutPoint(x: anchored.isEmpty ? 0 : size.x + gap, y: size.y)
        let boxes = loose.map { $0.points.bounds }
        let area: Double = boxes.reduce(0) { $0 + ($1.size.x + gap) * ($1.size.y + gap) }
        let width = anchored.isEmpty ? (2.5 * area).squareRoot() : area / (size.y + gap)
        var (cursor, shelfHeight) = (LayoutPoint.zero, 0.0)
        for (part, box) in zip(loose, boxes) {
            if cursor.x > 0 && cursor.x + box.size.x > width {
                (cursor, shelfHeight) = (LayoutPoint(x: 0, y: cursor.y - shelfHeight - gap), 0)
            }
            let shift = corner + cursor - box.origin - LayoutPoint(x: 0, y: box.size.y)
            for (node, point) in zip(part.nodes, part.points) {
                points[node] = (point + shift) * unit
            }
            cursor.x += box.size.x + gap
            shelfHeight = max(shelfHeight, box.size.y)
        }
        return points
    }

    /// Returns the positions after an edit. `previous` has an entry for each node, nil for a new
    /// one. The picture adapts to the links, but no node moves by more than a third of a typical
    /// link; with `points(keeping:)`, none moves at all.
    package func points(after previous: [LayoutPoint?]) -> [LayoutPoint] {
        var points = points(keeping: previous)
        guard previous.contains(where: { $0 != nil }) else { return points }
        let unit = linkLength(at: previous)
        for (nodes, graph) in components where nodes.count > 2 {
            var model = StressModel(graph)
            let old = nodes.map { points[$0] }
            var relaxed = model.scaled(old)
            let (before, extent) = (relaxed, relaxed.bounds.size.length)
            guard extent > 0 else { continue }
            model.relax(&relaxed, firstStep: 0.3)
            let scale = old.bounds.size.length / extent
            let moves = zip(relaxed, before).map { ($0 - $1) * scale }
            let longest: Double = moves.reduce(1e-100) { max($0, $1.length) }
            let share = min(1, unit / 3 / longest)
            for index in nodes.indices { points[nodes[index]] = old[index] + moves[index] * share }
        }
        return points
    }

    /// Returns the median length of the links whose ends have different positions, or an estimate.
    private func linkLength(at given: [LayoutPoint?]) -> Double {
        guard !given.isEmpty else { return 1 }
        var lengths: [Double] = []
        for (first, second) in links {
            if let a = given[first], let b = given[second], (a - b).length > 0 {
                lengths.append((a - b).length)
            }
        }
        let extent = given.compactMap { $0 }.bounds.size.length
        // The lower limit keeps the squares of distances, in links, from overflowing.
        if !lengths.isEmpty {
            return max(1e-9 * extent, lengths[ascending(lengths)[lengths.count / 2]])
        }
        return extent > 0 ? extent / Double(nodeCount).squareRoot() : 1
    }

    // MARK: Connected graphs

    /// Returns the best of several layouts. `share` is the part of the time that it may take.
    private func freeLayout(share: Double) -> [LayoutPoint] {
        guard nodeCount > 2 else { return (0..<nodeCount).map { LayoutPoint(x: Double($0), y: 0) } }
        var model = StressModel(self)
        var random = LayoutRandom()
        let pivots = Pivots(of: self, count: max(6, min(40, 2_000_000 / nodeCount)))
        // Pivot MDS gives the leaves of one parent the same place.
        var first = model.scaled(pivots.scaling()).map { $0 + random.point() * 1e-3 }
        model.relax(&first, firstStep: max(4, model.longestDistance))
        var layouts = [first]
        let linkCount: Int = neighbors.reduce(0) { $0 + $1.count } / 2
        let cost = Double(model.termCount) + Double(linkCount) * Double(linkCount) / 100
        for _ in 0..<min(11, Int(share * 120_000 / cost)) {
            var points: [LayoutPoint] = neighbors.map { _ in random.point() }
            model.relax(&points, firstStep: model.longestDistance * model.longestDistance)
            layouts.append(points)
        }
        guard layouts.count > 1 else { return upright(first) }
        // Half as many crossings are worth a fifth more stress.
        let scores: [Double] = layouts.map { points in
            let crossings = Double(crossingCount(at: points) + 2)
            return (model.stress(of: points) + 0.01) * crossings.squareRoot().squareRoot()
        }
        return upright(layouts[ascending(scores)[0]])
    }

    /// Returns the layout with its principal axis horizontal, and the first node in the upper left.
    /// A layout without such an axis, such as a square grid, is turned so that its links are level.
    private func upright(_ points: [LayoutPoint]) -> [LayoutPoint] {
        let center = points.centroid
        var (squares, spread) = (LayoutPoint.zero, 0.0)
        for point in points {
            let offset = point - center
            squares = squares + offset.rotated(by: offset)
            spread += offset.length * offset.length
        }
        var fourthPowers = LayoutPoint.zero
        let links = links
        for (first, second) in links {
            let link = points[first] - points[second]
            let square = link.rotated(by: link) * (1 / max(1e-100, link.length * link.length))
            fourthPowers = fourthPowers + square.rotated(by: square)
        }
        var axis = squares.halfAngle
        if squares.length < 0.05 * spread || fourthPowers.length > 0.8 * Double(links.count) {
            let level = fourthPowers.halfAngle
            let isAcross = level.x * squares.x + level.y * squares.y < 0
            axis = (isAcross ? level * -1 : level).halfAngle
        }
        let turned = points.map { ($0 - center).rotated(by: LayoutPoint(x: axis.x, y: -axis.y)) }
        let flip = LayoutPoint(x: turned[0].x > 0 ? -1 : 1, y: turned[0].y < 0 ? -1 : 1)
        return turned.map { LayoutPoint(x: $0.x * flip.x, y: $0.y * flip.y) }
    }

    /// Returns `given`, which has at least one position, with the missing positions filled in.
    private func completing(_ given: [LayoutPoint?]) -> [LayoutPoint] {
        var points = given.map { $0 ?? .zero }
        let fixed = given.map { $0 != nil }
        let anchors = fixed.indices.filter { fixed[$0] }
        guard anchors.count < nodeCount else { return points }
        var hops = [Int](repeating: -1, count: nodeCount)
        var random = LayoutRandom()
        for node in search(from: anchors, hops: &hops).dropFirst(anchors.count) {
            let placed = neighbors[node].filter { hops[$0] < hops[node] }.map { points[$0] }
            points[node] = placed.centroid + random.point()
        }
        // On a map, the number of hops to a distant node says little about its place.
        let isMap = 2 * anchors.count > nodeCount
        var model = StressModel(self, fixed: fixed, reach: isMap ? 2 : .max)
        model.relax(&points, firstStep: 2 * model.longestDistance * model.longestDistance)
        return points
    }
}
