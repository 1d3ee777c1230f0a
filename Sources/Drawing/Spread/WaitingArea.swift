import Engine
import Text

/// The strip at the right edge of a `SpreadPicture`, which lists the nodes that are not in the tree
/// yet. It is as wide as all nodes need, so that the tree does not move while the strip empties.
///
/// The nodes fill it column by column, as names or else as dots. If not even dots fit, the nodes
/// have no places, and the picture only counts them.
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

        // Take the longest names with which all nodes fit below the heading. The last choice,
        // without labels, stands for dots.
        let maxColumns = max(6, picture.columns / 6)
        let linesBelowHeading = picture.rows - 1
        let nodesPerLine = (nodeCount + linesBelowHeading - 1) / max(1, linesBelowHeading)
        func placeWidth(for labels: [String]) -> Int {
            labels.lazy.map(\.columns).reduce(1, max) + 1
        }
        let choices = names + [[]]
        let fitting = choices.first { hasRoom && nodesPerLine * placeWidth(for: $0) <= maxColumns }
        labels = fitting ?? []
        placeColumns = fitting.map(placeWidth) ?? 0

        // The strip must also hold its heading, and the number of waiting nodes.
        let minColumns = max(isWide ? 8 : 5, nodeCount.grouped.count + 1)
        let margin = isWide ? 1 : 0
        let columns = hasRoom ? max(minColumns, nodesPerLine * placeColumns) + margin : 0
        area = picture.droppingColumns(picture.columns - columns)
    }

    /// True if the nodes are shown one by one, and not only counted.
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
