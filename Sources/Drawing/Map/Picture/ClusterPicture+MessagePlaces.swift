import Engine

/// The cell in which a message is drawn. A message moves along the cells of its way in proportion
/// to the part of its travel time that has passed.
extension ClusterPicture {
    /// The place of a message on its way: `·•▶` is the far tail, the near tail and the head.
    struct MessagePlace {
        let head: Point
        let heading: Direction
        /// The two cells behind the head; nil where there is no room.
        var nearTail: Point?
        var farTail: Point?
    }

    /// Returns the place of a message; nil if it is hidden or will be stopped by a cut.
    func place(of message: InFlightMessage, isProminent: Bool) -> MessagePlace? {
        guard message.fate != .cut else { return nil }
        let source = message.source
        let destination = message.destination
        guard source != destination else {
            // A message to the sender itself stays beside it.
            guard source.index < layout.positions.count, !layout.isGrouped else { return nil }
            let box = layout.area(of: source.index)
            return MessagePlace(
                head: Point(column: box.endColumn - 1, row: box.row - 1), heading: .down)
        }

        let mayCrowd = !isProminent && message.content.valueCount <= 1
        return place(
            from: source, to: destination, at: message.progress(at: snapshot.now),
            mayCrowd: mayCrowd)
    }

    /// Returns the place at a fraction, 0...1, of the way between two nodes; nil if it is hidden.
    ///
    /// With `mayCrowd`, messages on a crowded link take every second cell and have no tail. The
    /// line stays visible, and few cells change from frame to frame.
    func place(
        from source: NodeID, to destination: NodeID, at share: Double, mayCrowd: Bool = false
    )
        -> MessagePlace?
    {
        // In a picture of groups, nodes share the line between their groups. Services are in none.
        if let groups = layout.groups, max(source.index, destination.index) < layout.positions.count
        {
            guard let cells = groups.link(from: source, to: destination)?.cells else { return nil }
            let isForward = groups.groupOfNode[source.index] < groups.groupOfNode[destination.index]
            return Self.place(at: share, count: cells.count) {
                cells[isForward ? $0 : cells.count - 1 - $0]
            }
        }

        // A message that must not cross the picture stays at the label of its link.
        if plan.isIndirect(from: source, to: destination) {
            let label = plan.label(from: source, to: destination)
            return label.map { MessagePlace(head: $0.markCell, heading: .right) }
        }

        if let index = plan.link(from: source, to: destination) {
            return place(onLink: index, from: source, at: share, mayCrowd: mayCrowd)
        }

        // Without a line, the message flies straight.
        guard let line = route(from: source, to: destination) else { return nil }
        return Self.place(at: share, count: line.visible.count, heading: line.path.heading) {
            line.path.cell(at: line.visible.lowerBound + $0)
        }
    }

    /// Returns the place on the line of `plan.links[index]`, seen from its end `source`.
    private func place(onLink index: Int, from source: NodeID, at share: Double, mayCrowd: Bool)
        -> MessagePlace?
    {
        let steps = plan.links[index].route.steps
        let isForward = plan.links[index].source == source
        let position = Self.position(at: share, count: steps.count)
        let stepIndex = isForward ? position : steps.count - 1 - position
        let heading = isForward ? steps[stepIndex].forward : steps[stepIndex].backward

        if mayCrowd && traffic[index] > max(2, steps.count / 3) {
            // Round up to an odd step or, at the end of the line, down.
            let odd = (stepIndex | 1) < steps.count ? stepIndex | 1 : stepIndex - 1
            return odd < 0 ? nil : MessagePlace(head: steps[odd].cell, heading: heading)
        }
        return Self.place(at: share, count: steps.count, heading: heading) {
            steps[isForward ? $0 : steps.count - 1 - $0].cell
        }
    }

    /// Returns the index of the head among `count` cells. The first cell is left to the tail.
    static func position(at share: Double, count: Int) -> Int {
        let first = count > 2 ? 1 : 0
        return min(count - 1, first + Int(share * Double(count - first)))
    }

    /// Returns the place on a way of `count` cells, which `cell` gives by index from the sender.
    /// Without a `heading`, the message points from the cell behind its head to the head.
    private static func place(
        at share: Double, count: Int, heading: Direction? = nil, cell: (Int) -> Point
    ) -> MessagePlace {
        let index = position(at: share, count: count)
        return MessagePlace(
            head: cell(index),
            heading: heading
                ?? Direction(from: cell(max(0, index - 1)), to: cell(min(count - 1, max(1, index)))),
            nearTail: index > 0 ? cell(index - 1) : nil,
            farTail: index > 1 ? cell(index - 2) : nil)
    }

}
