import Engine
import Text

/// The name of a node in a `MarkingOverlay`, which fits it into the node's box. The box may also
/// show a symbol for the node's state, in its top right cell:
///
/// ```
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
        on canvas: inout Canvas, in area: Rect, row: Int, style: Style, symbol: Unicode.Scalar?
    ) {
        // In a box of one or two rows, the name is in the top row, and must end before the symbol.
        let sharesRowWithSymbol = symbol != nil && area.rows <= 2
        let room = area.columns - (sharesRowWithSymbol ? 1 : 0)

        let name: String
        if let symbol, area.rows == 1 {
            name = form(before: symbol, within: room)
        } else {
            name = form(within: area.columns)
        }
        // A box of two rows has chosen the form for its whole width, so it may lose a column here.
        let text = name.shortened(to: room)
        canvas.write(text, column: area.column + (room - text.columns) / 2, row: row, style: style)
    }

    /// Returns the form of the name for a box of one row, where `symbol` directly follows `room`.
    private func form(before symbol: Unicode.Scalar, within room: Int) -> String {
        guard GlyphSet.digits.contains(symbol) else { return form(within: room) }

        // A symbol that is a digit would look like a part of the name, so a colon comes between
        // them: `n1:5`, and not `n15`.
        let name = form(within: room - 1)
        return name.isEmpty ? name : (name + ":").rightAligned(to: room)
    }

    /// Returns the full name if it fits, and otherwise the node's number or the name cut short.
    private func form(within room: Int) -> String {
        guard fullName.columns > room else { return fullName }

        // `n12` becomes `12`. If not even that fits, the node shows no name.
        var name = fullName
        let digits = "\(number)"
        let hasDefaultName = fullName == "n\(digits)"
        if hasDefaultName || room < Self.minColumnsForCutName {
            name = digits.columns <= room ? digits : ""
        }
        return name.shortened(to: room)
    }
}
