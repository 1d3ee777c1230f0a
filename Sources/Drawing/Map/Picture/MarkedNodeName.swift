import Engine
import Text

/// The name of a node, fitted into the node's box in a `MarkingOverlay`. The overlay draws the rest
/// of the box: a symbol for the node's state (`▲`) in the top right cell, and a figure (`42.50`)
/// below the name. Here is the node n12 in boxes of three heights:
///
/// ```
/// 3 rows       2 rows       1 row
/// ░░░░░░▲      ░n12░░▲      ░n12░░▲
/// ░░n12░░      ░42.50░
/// ░42.50░
/// ```
struct MarkedNodeName {
    private let fullName: String
    /// The node's number, such as 12 for n12: the index that the node would have if no nodes had
    /// been removed from the cluster.
    private let number: Int

    /// The least room for a name that is cut short. In less room, a node shows its number instead.
    private static let minColumnsForCutName = 3

    init(of node: NodeID, in layout: ClusterLayout, of pane: ClusterPane) {
        fullName = layout.labels.isEmpty ? pane.snapshot.names[node] : layout.labels[node.index]
        number = pane.snapshot.overlay.editNumber(of: node)
    }

    /// Writes the name into `row` of the box `area`, and leaves room for `symbol`, if there is one.
    func draw(
        on canvas: inout Canvas, in area: Rect, row: Int, style: Style,
        leavingRoomFor symbol: Unicode.Scalar?
    ) {
        // In a box of one or two rows, the name is in the top row, whose last cell has the symbol.
        let sharesRowWithSymbol = symbol != nil && area.rows <= 2
        let room = area.columns - (sharesRowWithSymbol ? 1 : 0)

        let text: String
        if let symbol, area.rows == 1 {
            text = fittedName(beforeSymbol: symbol, within: room).shortened(to: room)
        } else {
            // A taller box chooses between name and number by its full width, with or without a
            // symbol. With two rows, the symbol may then cost the name its last column.
            text = fittedName(within: area.columns).shortened(to: room)
        }
        canvas.write(text, column: area.column + (room - text.columns) / 2, row: row, style: style)
    }

    /// Returns the name for a box of one row, where `symbol` directly follows `room`.
    private func fittedName(beforeSymbol symbol: Unicode.Scalar, within room: Int) -> String {
        guard GlyphSet.digits.contains(symbol) else { return fittedName(within: room) }

        // A symbol that is a digit would look like a part of the name, so a colon comes between
        // them: `n1:5`, and not `n15`.
        let name = fittedName(within: room - 1)
        return name.isEmpty ? name : (name + ":").rightAligned(to: room)
    }

    /// Returns the name in at most `room` columns. The first rule that applies:
    ///
    /// 1. The full name, if it fits.
    /// 2. The node's number, for a default name (`n12` becomes `12`) or in very little room. If not
    ///    even the number fits, the result is empty.
    /// 3. The name cut short.
    private func fittedName(within room: Int) -> String {
        guard fullName.columns > room else { return fullName }

        var name = fullName
        let digits = "\(number)"
        let hasDefaultName = fullName == "n\(digits)"
        if hasDefaultName || room < Self.minColumnsForCutName {
            name = digits.columns <= room ? digits : ""
        }
        return name.shortened(to: room)
    }
}
