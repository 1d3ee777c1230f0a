import Engine

/// The layout of a topology to which the user has added nodes, or from which nodes were removed.
///
/// As far as possible, edits leave the other nodes where they are: a removed node leaves a gap, and
/// an added node gets a free place near its first neighbours.
///
/// Removing a node changes the IDs of later nodes, so edits name nodes by "edit numbers", which
/// never change: first the nodes of the unedited base, then the added nodes in order.
extension ClusterLayout {
    /// The largest number of added nodes for which places are searched.
    private static let maxAddedNodes = 200

    /// Applies the edits of a topology to layouts of its base, which the caller offers with ever
    /// smaller nodes until one has room for the added nodes.
    struct EditApplier {
        private let overlay: Overlay
        private let area: Rect
        /// The first layout that was offered, which is what the user saw before the edits.
        private var original: ClusterLayout?

        init(overlay: Overlay, area: Rect) {
            self.overlay = overlay
            self.area = area
        }

        /// Returns `base` with the edits; nil if an added node has no room. `form` is nil if all
        /// nodes have the same size.
        mutating func tryEdits(on base: ClusterLayout, form: NodeForm?) -> ClusterLayout? {
            if let original {
                // Rather than move the nodes, first let them shrink at their original positions.
                let inPlace = base.withPositions(of: original)?
                    .applyingEdits(of: overlay, form: form, in: area)
                if let inPlace { return inPlace }
            } else {
                original = base
            }
            return base.applyingEdits(of: overlay, form: form, in: area)
        }
    }

    /// Returns this layout with the positions of `other`; nil if any node is larger here than in
    /// `other`, and so might not fit there.
    private func withPositions(of other: ClusterLayout) -> ClusterLayout? {
        let isNoWider = positions.indices.allSatisfy {
            area(of: $0).columns <= other.area(of: $0).columns
        }
        guard isNoWider, size.rows <= other.size.rows else { return nil }
        var layout = self
        layout.positions = other.positions
        return layout
    }

    /// Returns the layout of `overlay`, given that this is the layout of its base; nil if an added
    /// node has no room. `form` is nil if all nodes have the same size.
    private func applyingEdits(of overlay: Overlay, form: NodeForm?, in area: Rect)
        -> ClusterLayout?
    {
        let edits = overlay.edits
        guard let nodeCount = overlay.fixedNodeCount, edits.contains(where: \.changesNodes) else {
            return self
        }
        guard edits.count(where: { $0 == .addNode }) <= Self.maxAddedNodes else { return nil }
        // Entry i is the edit number of node i.
        let numbers = (0..<nodeCount).map { overlay.editNumber(of: NodeID($0)) }

        // Replay the edits. During the loop, the layout's arrays are indexed by edit number.
        var layout = self
        var room = FreeRoom(self, of: overlay.base, in: area)
        for (index, edit) in edits.enumerated() {
            if case .removeNode(let number) = edit { room.remove(number) }
            guard edit == .addNode else { continue }

            let number = layout.positions.count
            var width = size.columns
            if let form, size != .dot {
                // A node that a later edit removes has no name any more, so it is measured by its
                // number.
                let name = numbers.firstIndex(of: number).map { overlay.nodeNames[NodeID($0)] }
                let label = [name ?? "n\(number)"].abbreviated(to: form.labelColumns)[0]
                width = form.width(of: label)
                layout.labels.append(label)
            }

            // The node is placed near its first neighbours: the older nodes that are named together
            // with it in the link edits right after its addition.
            let linkEdits = edits[(index + 1)...].prefix {
                !$0.changesNodes && $0.numbers.contains(number)
            }
            let neighbors = linkEdits.flatMap(\.numbers).filter { $0 < number }
            guard let box = room.add(Rect(columns: width, rows: size.rows), linkedTo: neighbors)
            else { return nil }

            layout.positions.append(box.middle)
            let hasIndividualWidths = form != nil
            if hasIndividualWidths { layout.widths.append(width) }
            layout.isInRows = false
        }

        // Drop the removed nodes, so that the arrays are indexed by node again.
        let all = layout
        layout.positions = numbers.map { all.positions[$0] }
        if !all.labels.isEmpty { layout.labels = numbers.map { all.labels[$0] } }
        if !all.widths.isEmpty { layout.widths = numbers.map { all.widths[$0] } }
        return layout
    }
}

/// The boxes and links of a picture, among which new nodes are placed.
///
/// Every possible place gets a cost, and the cheapest wins. The cost grows with the distance from
/// the node's neighbours, with the nearness of any box, and if the place covers a link.
private struct FreeRoom {
    // The weights of the costs. For comparison, a place costs 1 if it is the typical distance
    // between nodes, the `spacing`, away from the new node's neighbours.

    /// The cost of a box at distance 0. It falls to nothing at a distance of one `spacing`.
    private static let nearnessCost = 3.0
    private static let touchingCost = 1.0
    private static let coveredLinkCost = 3.0
    /// The small reward for each `spacing` from the middle of the picture. Among otherwise equal
    /// places, it favours the outside, which leaves the most room for links.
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

    init(_ layout: ClusterLayout, of base: Overlay, in area: Rect) {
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
                // A "minor" link, from a leaf of the heap topology back up, has no line. It is
                // written as a label below its sender.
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

        // The unit of all distances: the side of the square that each node gets if the picture is
        // divided evenly. A row counts as two columns. A few imaginary nodes keep the unit from
        // growing to the size of the picture in a tiny cluster.
        let imaginaryCount = 8
        let pictureSize = Double(2 * area.columns * area.rows)
        let spacing = (pictureSize / Double(others.count + imaginaryCount)).squareRoot()

        var best: (cost: Double, box: Rect?) = (.infinity, nil)
        for row in 0...area.rows - box.rows {
            for column in 0...area.columns - box.columns {
                let place = Rect(column: column, row: row, columns: box.columns, rows: box.rows)
                // The mean distance to the neighbours, less the reward for being on the outside.
                var cost: Double = neighbors.reduce(0) { $0 + place.distance(to: $1) / spacing }
                cost /= Double(max(1, neighbors.count))
                cost -= Self.outsideReward * place.distance(to: area) / spacing
                // Crowding only adds to the cost, so it need not be computed for a hopeless place.
                guard cost < best.cost else { continue }
                cost += crowding(at: place, among: others, spacing: spacing)
                if cost < best.cost { best = (cost, place) }
            }
        }
        guard let place = best.box else { return nil }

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
