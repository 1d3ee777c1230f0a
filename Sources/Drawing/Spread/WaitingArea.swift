import Engine
import Text

/// The strip at the right edge of a spread in which nodes wait for the value. It is as wide as all
/// nodes need, so that the tree does not move.
struct WaitingArea {
    /// The strip, with its heading in the first line; empty in a narrow picture.
    let area: Rect
    /// The text of each node; empty if nodes are dots.
    private let labels: [String]
    /// The width of a place, including a cell for a sign before it; 0 if nodes have no places.
    private let placeColumns: Int

    /// Creates the strip in `picture`. `names` are those of `ClusterSnapshot.nameVersions`.
    init(in picture: Rect, names: [[String]], nodeCount: Int) {
        let hasRoom = picture.columns >= 30 && picture.rows >= 3
        let isWide = picture.columns >= 60
        let limit = max(6, picture.columns / 6)
        let perLine = (nodeCount + picture.rows - 2) / max(1, picture.rows - 1)
        let width = { (labels: [String]) in labels.lazy.map(\.columns).reduce(1, max) + 1 }
        let fitting = (names + [[]]).first { hasRoom && perLine * width($0) <= limit }
        (labels, placeColumns) = (fitting ?? [], fitting.map(width) ?? 0)
        let least = max(isWide ? 8 : 5, nodeCount.grouped.count + 1)
        let columns = hasRoom ? max(least, perLine * placeColumns) + (isWide ? 1 : 0) : 0
        area = picture.droppingColumns(picture.columns - columns)
    }

    var hasPlaces: Bool { placeColumns > 0 }

    /// The word above the nodes.
    var heading: String { area.columns >= 8 ? "not yet" : "lack" }

    /// Returns the place of `node`, which has this rank among the waiting nodes.
    func place(of node: NodeID, rank: Int) -> SpreadPicture.Place {
        let (across, down) = rank.quotientAndRemainder(dividingBy: area.rows - 1)
        let label = labels.isEmpty ? nil : labels[node.index]
        let cells = Rect(
            column: area.column + across * placeColumns + 1, row: area.row + 1 + down,
            columns: label?.columns ?? 1, rows: 1)
        return SpreadPicture.Place(node: node, area: cells, label: label)
    }
}
