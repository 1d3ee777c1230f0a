import Engine
import Text

/// The strip at the right edge of a `SpreadPicture`, which lists the nodes that are not in the tree
/// yet. It is as wide as all nodes need, so that the tree does not move while the strip empties.
///
/// The nodes fill it column by column, as names or else as dots. If not even dots fit, the nodes
/// have no places, and the picture only counts them.
struct WaitingArea {
    /// The size of the smallest picture that has a strip.
    private static let minPictureColumns = 30
    private static let minPictureRows = 3
    /// The width from which a picture has room for the long heading, and for a margin after it.
    private static let widePictureColumns = 60
    /// The widths that the headings `not yet` and `lack` need, with the column before them.
    private static let longHeadingColumns = 8
    private static let shortHeadingColumns = 5
    /// The places may take a sixth of the picture's width, or this many columns if that is more.
    private static let guaranteedColumns = 6

    /// The strip, with its heading in the first line; empty in a picture that is too small.
    let area: Rect
    /// The way in which the nodes are shown one by one; nil if they are only counted.
    private let form: NodeForm?

    private struct NodeForm {
        /// The text of each node; nil for dots.
        let labels: [String]?
        /// The width of a place, including a cell before the node for a sign, as for a crash.
        let placeColumns: Int

        init(labels: [String]?) {
            self.labels = labels
            let nodeColumns = labels?.lazy.map(\.displayWidth).reduce(1, max) ?? 1
            placeColumns = nodeColumns + 1
        }
    }

    /// Creates the strip in `picture`. `names` are the `ClusterSnapshot.nameVersions`.
    init(in picture: Rect, names: [[String]], nodeCount: Int) {
        let hasStrip =
            picture.columns >= Self.minPictureColumns && picture.rows >= Self.minPictureRows
        let isWide = picture.columns >= Self.widePictureColumns

        // Take the longest names with which all nodes fit below the heading, or else dots.
        let maxColumns = max(Self.guaranteedColumns, picture.columns / 6)
        let linesBelowHeading = picture.rows - 1
        let nodesPerLine = (nodeCount + linesBelowHeading - 1) / max(1, linesBelowHeading)
        let choices: [[String]?] = hasStrip ? names + [nil] : []
        form = choices.lazy.map(NodeForm.init).first {
            nodesPerLine * $0.placeColumns <= maxColumns
        }
        let placeColumns = form?.placeColumns ?? 0

        let headingColumns = isWide ? Self.longHeadingColumns : Self.shortHeadingColumns
        let countColumns = nodeCount.grouped.count + 1
        let contentColumns = max(nodesPerLine * placeColumns, headingColumns, countColumns)
        let margin = isWide ? 1 : 0
        let columns = hasStrip ? contentColumns + margin : 0
        area = picture.droppingColumns(picture.columns - columns)
    }

    /// True if the nodes are shown one by one, and not only counted.
    var hasPlaces: Bool { form != nil }

    var heading: String { area.columns >= Self.longHeadingColumns ? "not yet" : "lack" }

    /// Returns the place of `node`, which is number `rank` of the waiting nodes, counted from 0.
    func place(of node: NodeID, rank: Int) -> SpreadPicture.Place {
        let linesBelowHeading = area.rows - 1
        let (across, down) = rank.quotientAndRemainder(dividingBy: linesBelowHeading)
        let label = form?.labels?[node.index]
        let placeColumns = form?.placeColumns ?? 0

        // Skip the cell for the sign, and the line of the heading.
        let cells = Rect(
            column: area.column + across * placeColumns + 1, row: area.row + 1 + down,
            columns: label?.displayWidth ?? 1, rows: 1)
        return SpreadPicture.Place(node: node, area: cells, label: label)
    }
}
