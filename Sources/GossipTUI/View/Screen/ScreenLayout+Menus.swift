import Drawing

/// The place of the menus that open over the *body*, the part of the screen that has the panes.
extension ScreenLayout {
    /// The size that a menu should have at least.
    private static let minMenuRows = 6
    private static let minMenuColumns = 46
    /// The width of a menu in a lesson.
    private static let lessonMenuColumns = 80

    /// The area for menus. To hide little of the cluster, the main screen offers the panes to the
    /// right of the map, if they are wide enough.
    var popupArea: Rect {
        let showsSeveralClusters = content.bodyKind == .clusters
        if showsSeveralClusters { return lowerPart }

        let isBodyHighEnough = body.rows >= Self.minMenuRows
        if isLesson, isBodyHighEnough { return middlePart }
        if let map = frame(of: .cluster) { return panesBeside(map) ?? lowerPart }

        let wholeScreen = Rect(columns: columns, rows: rows)
        return isBodyHighEnough ? body : wholeScreen
    }

    /// The lower two fifths of the body, or more if a menu needs more.
    private var lowerPart: Rect { body.bottomRows(max(Self.minMenuRows, body.rows * 2 / 5)) }

    /// The body without equal margins on the left and the right, for a menu in a lesson.
    private var middlePart: Rect {
        body.inset(columns: max(0, (body.columns - Self.lessonMenuColumns) / 2))
    }

    /// Returns the area of the panes to the right of `map`; nil if there are none, or if they are
    /// too narrow for a menu.
    private func panesBeside(_ map: Rect) -> Rect? {
        let frames = slots.map(\.frame).filter { $0.column == map.endColumn }
        guard let top = frames.first, let bottom = frames.last, top.columns >= Self.minMenuColumns
        else { return nil }
        return body.droppingColumns(top.column).leftColumns(top.columns)
            .topRows(bottom.endRow - body.row)
    }
}
