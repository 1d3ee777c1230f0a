import Drawing
import Text

/// The legends of the clusters' pictures on the `RaceScreen`. If several pictures have the same
/// legend, it is written only once, in the frame with the most room for it.
struct RaceLegends {
    let names: [String]
    let lanes: [RaceLayout.Lane]
    let pictures: Pictures

    /// The pictures in the lanes, by side.
    enum Pictures {
        case maps([ClusterPane])
        case spreads([(pane: SpreadPane, area: Rect)])
    }

    /// The columns after a cluster's name that a legend in the same edge leaves for the status,
    /// such as `── first!`.
    private static let statusColumns = 15

    func draw(on canvas: inout Canvas) {
        let areas: [Rect] = zip(lanes, names).map { Self.area(in: $0, name: $1) }
        let widest = areas.map(\.columns).reduce(0, max)
        let sidesByRoom = areas.indices.sorted { areas[$0].columns > areas[$1].columns }

        var drawn: [String] = []
        for side in sidesByRoom where areas[side].rows > 0 {
            // A legend is shortened to fit, so equal legends may differ in areas of different
            // widths. Compare them at one width.
            let comparable = legend(of: side, within: widest).text
            let columns = areas[side].columns
            let text =
                drawn.contains(comparable)
                ? overflow(of: side, within: columns) : legend(of: side, within: columns)
            drawn.append(comparable)
            draw(text, of: side, on: &canvas, in: areas[side])
        }
    }

    /// Returns the entry for which a legend in an upper edge lacks the room, so that a lane without
    /// a legend of its own can show it.
    private func overflow(of side: Int, within columns: Int) -> StyledText {
        guard case .maps(let maps) = pictures, lanes[side].legend.isInUpperEdge else {
            return .empty
        }
        let entries = zip(maps, lanes).map {
            $0.legendOfRedundantCopies(ofPictureIn: $1.picture, within: columns)
        }
        return entries.first { $0.columns > 0 } ?? .empty
    }

    private static func area(in lane: RaceLayout.Lane, name: String) -> Rect {
        switch lane.legend {
        case .belowPicture(let area): area
        case .upperEdge:
            lane.frame.line(0).inset(columns: 2).droppingColumns(name.displayWidth + statusColumns)
        }
    }

    private func legend(of side: Int, within columns: Int) -> StyledText {
        switch pictures {
        case .maps(let maps):
            maps[side].briefLegend(ofPictureIn: lanes[side].picture, within: columns)
        case .spreads(let spreads):
            spreads[side].pane.legend(ofPictureIn: spreads[side].area, within: columns)
        }
    }

    private func draw(_ text: StyledText, of side: Int, on canvas: inout Canvas, in area: Rect) {
        guard text.columns > 0 else { return }

        let indent = lanes[side].legend.isInUpperEdge ? area.columns - text.columns : 0
        // The negative inset adds a column on each side, for the spaces around the text.
        let place = area.droppingColumns(indent).inset(columns: -1)
        canvas.writeLine(.label(" ") + text + .label(" "), in: place)
    }
}
