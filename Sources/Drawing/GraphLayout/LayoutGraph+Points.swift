/// Positions in the plane for the nodes of any graph.
///
/// Each connected component is laid out alone, as `LayoutGraph+ConnectedLayout.swift` describes.
/// This file puts the components together. It computes in units of one link, and converts from and
/// to the unit of the positions that the caller gives.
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

        // Move the loose components to free places beside the anchored ones.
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
        // `StressModel` moves nodes so that their distances approach their distances in hops.
        // Scale the points to that unit, and use a small step, which only refines the layout.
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
}
