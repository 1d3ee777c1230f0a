import Engine

/// The layout of a topology to which the user has added nodes, or from which nodes were removed.
///
/// Edits leave all other nodes where they are: a removed node leaves a gap, and an added node gets
/// a free place near its first neighbours.
///
/// Removing a node changes the IDs of later nodes, so edits name nodes by "edit numbers", which
/// never change: first the nodes of the unedited base, then the added nodes in order.
extension ClusterLayout {
    /// The largest number of added nodes for which places are searched.
    private static let maxAddedNodes = 200

    /// Returns the layout with the positions of `other`; nil if a node would be larger than there.
    func moved(into other: ClusterLayout) -> ClusterLayout? {
        let isSmaller = positions.indices.allSatisfy {
            area(of: $0).columns <= other.area(of: $0).columns
        }
        guard isSmaller, size.rows <= other.size.rows else { return nil }
        var layout = self
        layout.positions = other.positions
        return layout
    }

    /// Returns the layout of `overlay`, given that this is the layout of its base; nil if an added
    /// node has no room. `form` is nil if all nodes have the same size.
    func applyingEdits(of overlay: Overlay, form: NodeForm?, in area: Rect) -> ClusterLayout? {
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
                // A node that a later edit removes has no name.
                let name = numbers.firstIndex(of: number).map { overlay.nodeNames[NodeID($0)] }
                let label = [name ?? "n\(number)"].abbreviated(to: form.labelColumns)[0]
                width = form.width(of: label)
                layout.labels.append(label)
            }

            // The node's first neighbours are those in the edits of links that directly follow.
            let linkEdits = edits[(index + 1)...].prefix {
                !$0.changesNodes && $0.numbers.contains(number)
            }
            let neighbors = linkEdits.flatMap(\.numbers).filter { $0 < number }
            guard let box = room.add(Rect(columns: width, rows: size.rows), linkedTo: neighbors)
            else { return nil }

            layout.positions.append(box.middle)
            if form != nil { layout.widths.append(width) }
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
        // In a dense graph, there is no place away from the links.
        guard neighbors.reduce(0, { $0 + $1.count }) <= 8 * boxes.count else { return }
        for (node, others) in neighbors.enumerated() {
            let box = layout.area(of: node)
            let labels = Rect(
                column: box.column, row: box.endRow, columns: box.columns, rows: LinkLabel.rows)
            for other in others {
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

    /// Moves `box` to the best free place, and returns it; nil if there is none.
    mutating func add(_ box: Rect, linkedTo numbers: [Int]) -> Rect? {
        guard box.columns <= area.columns, box.rows <= area.rows else { return nil }
        let others = boxes.compactMap(\.self)
        let anchors = numbers.compactMap { boxes[$0] }
        // The unit of all distances: roughly that between nodes that are spread evenly.
        let spacing = (Double(2 * area.columns * area.rows) / Double(others.count + 8)).squareRoot()

        var best: (cost: Double, box: Rect?) = (.infinity, nil)
        for row in 0...area.rows - box.rows {
            for column in 0...area.columns - box.columns {
                let place = Rect(column: column, row: row, columns: box.columns, rows: box.rows)
                var cost: Double = anchors.reduce(0) { $0 + place.distance(to: $1) / spacing }
                cost /= Double(max(1, anchors.count))
                // Among equal places, the outside leaves the most room for links.
                cost -= 0.02 * place.distance(to: area) / spacing
                // Crowding only adds to the cost, so it need not be computed for a hopeless place.
                guard cost < best.cost else { continue }
                cost += crowding(at: place, among: others, spacing: spacing)
                if cost < best.cost { best = (cost, place) }
            }
        }
        guard let place = best.box else { return nil }

        // Smaller nodes are better than a node that is far from its only neighbour.
        if place.rows > 1, anchors.count == 1, place.distance(to: anchors[0]) > 1.7 * spacing {
            return nil
        }
        boxes.append(place)
        for anchor in anchors { addLink(place.middle, anchor.middle) }
        return place
    }

    /// Returns the cost of being near other boxes and on their links; infinite if there is no room.
    private func crowding(at place: Rect, among others: [Rect], spacing: Double) -> Double {
        let margin = place.inset(columns: -1, rows: -1)
        var cost = 0.0
        for other in others {
            if margin.columnRange.overlaps(other.columnRange)
                && margin.rowRange.overlaps(other.rowRange)
            {
                // Nodes of one row may be in adjacent rows, and dots in adjacent cells.
                let isApart = place.columns == 1 ? place != other : place.row != other.row
                guard place.rows == 1 && isApart else { return .infinity }
                cost += 1
            }
            let nearness = max(0, 1 - place.distance(to: other) / spacing)
            cost += 3 * nearness * nearness
        }
        let coversLink = place.rowRange.contains { row in
            place.columnRange.contains { isOnLink[$0, row] }
        }
        return cost + (coversLink ? 3 : 0)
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
