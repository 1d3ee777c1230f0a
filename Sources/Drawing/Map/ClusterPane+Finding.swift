package import Engine

/// Finding a message or a line in the picture of a cluster, for example under the mouse.
///
/// If the nodes do not fit, the layout is a *territory*, in which they are patches of colour. The
/// patches either fill the picture, or lie in frames, one for each *group* such as a data centre.
/// A territory with groups still shows the links and messages between the frames.
extension ClusterPane {
    /// The entry of `ClusterPicture.messageIndexAt` for a cell without a message.
    private static let noMessage: Int32 = -1

    /// Returns the message that is drawn at a cell of the screen or right beside it; nil if there
    /// is none. `area` is the one that `draw(on:in:)` gets.
    package func message(atColumn column: Int, row: Int, in area: Rect) -> InFlightMessage? {
        let picture = caption == nil ? area : Self.pictureArea(in: area)
        guard picture.contains(Point(column: column, row: row)) else { return nil }
        let layout = currentLayout(columns: picture.columns, rows: picture.rows)
        // Without groups, a territory is a `TerritoryPicture`, which records no messages.
        guard !layout.isUngroupedTerritory else { return nil }

        // A picture records the cells of its messages while it is drawn, so draw it again.
        let drawn = ClusterPicture(
            self, layout: layout, columns: picture.columns, rows: picture.rows)
        let cell = Point(column: column - picture.column, row: row - picture.row)
        let isOnNodeOrLabel = drawn.isCovered(cell) && drawn.messageIndexAt[cell] == Self.noMessage
        return isOnNodeOrLabel ? nil : drawn.message(near: cell)
    }

    /// Returns the cells of the line from one node to another in a picture of the size of `area`,
    /// counted from the picture's top left corner; nil if no such line is drawn.
    package func line(from source: NodeID, to destination: NodeID, inPicture area: Rect) -> [Point]?
    {
        let layout = currentLayout(columns: area.columns, rows: area.rows)
        // With or without groups, a territory has no lines between single nodes.
        guard !layout.isTerritory else { return nil }
        let plan = linkPlan(for: layout, columns: area.columns, rows: area.rows)
        guard let index = plan.link(from: source, to: destination) else { return nil }
        return plan.links[index].route(from: source).steps.map(\.cell)
    }
}
