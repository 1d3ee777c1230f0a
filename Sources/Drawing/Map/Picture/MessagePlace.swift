import Engine

/// The place of a message on its way: `·•▶` is the far tail, the near tail and the head.
struct MessagePlace {
    let head: Point
    let heading: Direction
    /// The two cells behind the head; nil where there is no room.
    var nearTail: Point?
    var farTail: Point?
}

/// A message moves along the cells of its way in proportion to its `progress`, the part of its
/// travel time that has passed.
extension ClusterScene {
    /// Returns the place of a message; nil if it is hidden or will be stopped by a blocked link.
    func place(of message: InFlightMessage) -> MessagePlace? {
        guard message.fate != .cut else { return nil }
        let source = message.source
        let destination = message.destination
        guard source != destination else {
            // A message to the sender itself stays above its top right corner.
            guard source.index < layout.positions.count, !layout.isGrouped else { return nil }
            let box = layout.area(of: source.index)
            return MessagePlace(
                head: Point(column: box.endColumn - 1, row: box.row - 1), heading: .down)
        }

        return place(from: source, to: destination, at: message.progress(at: snapshot.now))
    }

    /// Returns the place at a fraction, 0...1, of the way between two nodes; nil if it is hidden.
    func place(from source: NodeID, to destination: NodeID, at progress: Double) -> MessagePlace? {
        // In a picture of groups, nodes share the line between their groups. Services, whose
        // indices come after those of the nodes, are in no group.
        let isBetweenNodes = max(source.index, destination.index) < layout.positions.count
        if let groups = layout.groups, isBetweenNodes {
            guard let cells = groups.link(from: source, to: destination)?.cells else { return nil }
            let isForward = groups.groupOfNode[source.index] < groups.groupOfNode[destination.index]
            return Self.placeAlongCells(at: progress, count: cells.count) {
                cells[isForward ? $0 : cells.count - 1 - $0]
            }
        }

        if plan.showsMessagesOnlyAtEnds(from: source, to: destination) {
            let label = plan.label(from: source, to: destination)
            return label.map { MessagePlace(head: $0.markCell, heading: .right) }
        }

        if let index = plan.link(from: source, to: destination) {
            return placeOnLine(ofLink: index, from: source, at: progress)
        }

        // Without a line, the message flies straight.
        guard let line = visiblePath(from: source, to: destination) else { return nil }
        return Self.placeAlongCells(
            at: progress, count: line.visible.count, heading: line.path.heading
        ) {
            line.path.cell(at: line.visible.lowerBound + $0)
        }
    }

    /// Returns the place on the line of `plan.links[index]`, seen from its end `source`.
    private func placeOnLine(ofLink index: Int, from source: NodeID, at progress: Double)
        -> MessagePlace
    {
        let steps = plan.links[index].route.steps
        let isForward = plan.links[index].source == source
        let position = Self.position(at: progress, count: steps.count)
        let stepIndex = isForward ? position : steps.count - 1 - position
        let heading = isForward ? steps[stepIndex].forward : steps[stepIndex].backward
        return Self.placeAlongCells(at: progress, count: steps.count, heading: heading) {
            isForward
                ? steps[$0].cell : lanes.cell(beside: steps[steps.count - 1 - $0].cell, of: index)
        }
    }

    /// Returns the index of the head among `count` cells. If there are more than two, the first
    /// cell is left to the tail.
    private static func position(at progress: Double, count: Int) -> Int {
        let first = count > 2 ? 1 : 0
        return min(count - 1, first + Int(progress * Double(count - first)))
    }

    /// Returns the place on a way of `count` cells, which `cell` gives by index from the sender.
    /// Without a `heading`, the message points from the cell behind its head to the head.
    private static func placeAlongCells(
        at progress: Double, count: Int, heading: Direction? = nil, cell: (Int) -> Point
    ) -> MessagePlace {
        let index = position(at: progress, count: count)
        // A head in the first cell has no cell behind it, and points to the second cell instead.
        let behind = max(0, index - 1)
        let ahead = min(count - 1, behind + 1)
        return MessagePlace(
            head: cell(index),
            heading: heading ?? Direction(from: cell(behind), to: cell(ahead)),
            nearTail: index > 0 ? cell(index - 1) : nil,
            farTail: index > 1 ? cell(index - 2) : nil)
    }
}
