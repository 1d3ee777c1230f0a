import Engine

/// The boxes and links of a picture, among which `EditApplier` places the nodes that the user has
/// added. Nodes are known by their edit numbers.
///
/// Every possible place gets a cost, and the cheapest wins. The cost grows with the distance from
/// the node's neighbours, with the nearness of any box, and if the place covers a link.
struct AddedNodePlacer {
    // The weights of the costs. For comparison, a place costs 1 if it is the typical distance
    // between nodes, the `spacing`, away from the new node's neighbours.

    /// The cost of a box at distance 0. It falls to nothing at a distance of one `spacing`.
    private static let nearnessCost = 3.0
    private static let touchingCost = 1.0
    private static let coveredLinkCost = 3.0
    /// The small reward for each `spacing` from the middle of the picture. Among otherwise equal
    /// places, it favours the outside.
    private static let outsideReward = 0.02

    /// The longest link, in `spacing`s, from a new node of several rows to its only neighbour.
    private static let maxLoneLinkLength = 1.7
    /// The most links per node at which new nodes avoid the links. A denser graph has links
    /// nearly everywhere.
    private static let maxAvoidedDegree = 8

    private let area: Rect
    /// The boxes by edit number; nil for a removed node.
    private var boxes: [Rect?]
    /// True for the cells on the straight lines of links, and for those of their labels.
    private var isOnLink: CellMap<Bool>

    init(_ layout: ClusterLayout, of base: ClusterTopology, in area: Rect) {
        self.area = area
        boxes = layout.positions.indices.map(layout.area)
        isOnLink = CellMap(false, columns: area.columns, rows: area.rows)
        let neighbors = base.neighbors(nodeCount: boxes.count)
        let degreeSum = neighbors.reduce(0) { $0 + $1.count }
        guard degreeSum <= Self.maxAvoidedDegree * boxes.count else { return }

        for (node, others) in neighbors.enumerated() {
            let box = layout.area(of: node)
            let labels = Rect(
                column: box.column, row: box.endRow, columns: box.columns, rows: LinkLabel.rows)
            for other in others {
                // A minor link, from a leaf of the heap topology back up, has a label in place of a
                // line.
                if base.isMinor(from: NodeID(node), to: other) {
                    isOnLink.fill(labels, with: true)
                } else {
                    addLink(layout.positions[node], layout.positions[other.index])
                }
            }
        }
    }

    private mutating func addLink(_ start: Point, _ end: Point) {
        let path = LinkPath(from: start, to: end, resolution: .cell)
        for step in 0...path.lastStep { isOnLink[path.cell(at: step)] = true }
    }

    mutating func remove(_ number: Int) { if number < boxes.count { boxes[number] = nil } }

    /// Adds a node of the size of `box` at the best free place, and returns that place; nil if
    /// there is none. `numbers` are the edit numbers of the node's neighbours.
    mutating func add(_ box: Rect, linkedTo numbers: [Int]) -> Rect? {
        guard box.columns <= area.columns, box.rows <= area.rows else { return nil }
        let others = boxes.compactMap(\.self)
        let neighbors = numbers.compactMap { boxes[$0] }
        let spacing = spacing(nodeCount: others.count)
        guard let place = cheapestPlace(for: box, near: neighbors, among: others, spacing: spacing)
        else { return nil }

        // Reject a tall node that is far from its only neighbour. The layout is then tried again
        // with smaller nodes, which may leave a nearer place.
        if place.rows > 1, neighbors.count == 1,
            place.distance(to: neighbors[0]) > Self.maxLoneLinkLength * spacing
        {
            return nil
        }
        boxes.append(place)
        for neighbor in neighbors { addLink(place.middle, neighbor.middle) }
        return place
    }

    /// Returns the unit of all distances: the side of the square that each node gets if the picture
    /// is divided evenly. A row counts as two columns.
    private func spacing(nodeCount: Int) -> Double {
        // A few imaginary nodes keep the unit from growing to the picture's size in a tiny cluster.
        let imaginaryCount = 8
        let pictureSize = Double(2 * area.columns * area.rows)
        return (pictureSize / Double(nodeCount + imaginaryCount)).squareRoot()
    }

    /// Tries `box` at every place in the picture, and returns the cheapest; nil if none has room.
    private func cheapestPlace(
        for box: Rect, near neighbors: [Rect], among others: [Rect], spacing: Double
    ) -> Rect? {
        var best: (cost: Double, box: Rect?) = (.infinity, nil)
        for row in 0...area.rows - box.rows {
            for column in 0...area.columns - box.columns {
                let place = Rect(column: column, row: row, columns: box.columns, rows: box.rows)

                var cost: Double = neighbors.reduce(0) { $0 + place.distance(to: $1) / spacing }
                cost /= Double(max(1, neighbors.count))
                let distanceFromMiddle = place.distance(to: area)
                cost -= Self.outsideReward * distanceFromMiddle / spacing

                // Crowding only adds to the cost, so it need not be computed for a hopeless place.
                guard cost < best.cost else { continue }
                cost += crowding(at: place, among: others, spacing: spacing)
                if cost < best.cost { best = (cost, place) }
            }
        }
        return best.box
    }

    /// Returns the cost of being near other boxes and on their links; infinite if there is no room.
    private func crowding(at place: Rect, among others: [Rect], spacing: Double) -> Double {
        let margin = place.inset(columns: -1, rows: -1)
        var cost = 0.0
        for other in others {
            let touchesOrOverlaps =
                margin.columnRange.overlaps(other.columnRange)
                && margin.rowRange.overlaps(other.rowRange)
            if touchesOrOverlaps {
                guard Self.mayTouch(place, other) else { return .infinity }
                cost += Self.touchingCost
            }
            let nearness = max(0, 1 - place.distance(to: other) / spacing)
            cost += Self.nearnessCost * nearness * nearness
        }
        let coversLink = place.rowRange.contains { row in
            place.columnRange.contains { isOnLink[$0, row] }
        }
        return cost + (coversLink ? Self.coveredLinkCost : 0)
    }

    /// Returns true if a node at `place` is still legible right next to `other`. A dot only needs a
    /// cell of its own, and a name that is one row high a row of its own. Taller nodes must not
    /// touch.
    private static func mayTouch(_ place: Rect, _ other: Rect) -> Bool {
        guard place.rows == 1 else { return false }
        let isDot = place.columns == 1
        return isDot ? place != other : place.row != other.row
    }
}

extension Rect {
    /// Returns the distance between the middles in columns; a cell is twice as high as wide.
    fileprivate func distance(to other: Rect) -> Double {
        let across = middle.column - other.middle.column
        let down = middle.row - other.middle.row
        return Double(across * across + 4 * down * down).squareRoot()
    }
}
