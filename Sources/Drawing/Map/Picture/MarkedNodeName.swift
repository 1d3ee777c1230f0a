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
    /// The node's number, such as 12 for n12. Unlike its index, it stays when nodes are removed.
    private let number: Int

    /// The least room for a name that is cut short. In less room, a node shows its number instead.
    private static let minColumnsForCutName = 3

    init(of node: NodeID, in layout: ClusterLayout, of pane: ClusterPane) {
        fullName = layout.labels.isEmpty ? pane.snapshot.names[node] : layout.labels[node.index]
        number = pane.snapshot.topology.editNumber(of: node)
    }

    /// Writes the name, centred, into `row` of the box `area`. `symbol` is nil if the box has none.
    func draw(
        on canvas: inout Canvas, in area: Rect, row: Int, style: Style,
        leavingRoomFor symbol: Unicode.Scalar?
    ) {
        func write(_ text: String, centredIn room: Int) {
            let column = area.column + (room - text.displayWidth) / 2
            canvas.write(text, column: column, row: row, style: style)
        }

        let isNameInTopRow = area.rows <= 2
        guard let symbol, isNameInTopRow else {
            write(fittedName(within: area.columns), centredIn: area.columns)
            return
        }

        // The symbol takes the last cell of the name's row.
        let room = area.columns - 1
        if area.rows == 1 {
            write(oneRowName(before: symbol, within: room), centredIn: room)
        } else {
            write(twoRowName(boxColumns: area.columns), centredIn: room)
        }
    }

    /// Returns the name for a box of one row, fitted into the `room` to the left of `symbol`.
    private func oneRowName(before symbol: Unicode.Scalar, within room: Int) -> String {
        guard GlyphSet.digits.contains(symbol) else { return fittedName(within: room) }

        // A symbol that is a digit would look like a part of the name, so a colon comes between
        // them: `n1:5`, and not `n15`.
        let name = fittedName(within: room - 1)
        return name.isEmpty ? name : (name + ":").rightAligned(to: room)
    }

    /// Returns the name for a box of two rows with a symbol. It is the same as without a symbol,
    /// and gets no colon, but is cut short if it reaches the symbol's cell. In five columns, `RAND`
    /// stays whole, and `TEXAS` becomes `TEX…`.
    private func twoRowName(boxColumns: Int) -> String {
        let nameWithoutSymbol = fittedName(within: boxColumns)
        return nameWithoutSymbol.shortened(to: boxColumns - 1)
    }

    /// Returns the name in at most `room` columns. The first rule that applies:
    ///
    /// 1. The full name, if it fits.
    /// 2. The node's number, for a default name (`n12` becomes `12`) or in very little room. If not
    ///    even the number fits, the result is empty.
    /// 3. The name cut short.
    private func fittedName(within room: Int) -> String {
        guard fullName.displayWidth > room else { return fullName }

        let digits = "\(number)"
        let hasDefaultName = fullName == "n\(digits)"
        if hasDefaultName || room < Self.minColumnsForCutName {
            return digits.displayWidth <= room ? digits : ""
        }
        return fullName.shortened(to: room)
    }
}
