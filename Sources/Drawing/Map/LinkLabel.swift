import Engine
import Text

/// One line of text that stands for arcs without a line: `→ n6 n7`, or `↺` for a self-loop.
struct LinkLabel: Sendable {
    let source: NodeID
    let destinations: [NodeID]
    let text: String
    let area: Rect

    /// The rows for the labels below a leaf of the heap.
    static let rows = 2
}

/// Finds room for labels: below or beside their nodes, or else in a list in a free corner.
struct LabelPlacement {
    private(set) var labels: [LinkLabel] = []
    private let input: LinkPlan.Input
    private let router: LinkRouter
    private var isLabel: CellMap<Bool>

    private typealias Line = (text: String, destinations: [NodeID])

    /// The forms of a label, most readable first.
    private enum Form: CaseIterable {
        /// `→ n6 n7`
        case wide
        /// `→n6` above `→n7`
        case stacked
        /// `→6` above `→7`
        case stackedNumbers
        /// `→6,7`
        case numbers
    }

    init(_ input: LinkPlan.Input, router: LinkRouter) {
        (self.input, self.router) = (input, router)
        isLabel = CellMap(false, columns: input.bounds.columns, rows: input.bounds.rows)
    }

    /// Places a label for each node i with `targets[i]`. Returns false if some have no room.
    mutating func place(_ targets: [[NodeID]]) -> Bool {
        let nodes = targets.indices.filter { !targets[$0].isEmpty }
        // Labels of one form are easier to read, so the form that fits most often comes first.
        let misfits = Form.allCases.map { form in
            var trial = self
            return nodes.count { !trial.place(targets[$0], of: $0, form, isBeside: false) }
        }
        let best = Form.allCases[misfits.firstIndex(of: misfits.min() ?? 0) ?? 0]
        var rest = nodes.filter { !place(targets[$0], of: $0, best, isBeside: false) }
        for isBeside in [false, true] {
            for form in Form.allCases {
                rest = rest.filter { !place(targets[$0], of: $0, form, isBeside: isBeside) }
            }
        }
        // A partial list would look complete.
        var listed = self
        guard rest.allSatisfy({ listed.list(targets[$0], of: $0) }) else { return false }
        self = listed
        return true
    }

    private func lines(_ targets: [NodeID], of node: Int, _ form: Form) -> [Line] {
        let hasLoop = input.glyphs == .braille && targets.contains(NodeID(node))
        let loop: [Line] = hasLoop ? [("↺", [NodeID(node)])] : []
        let others = targets.filter { !hasLoop || $0.index != node }
        guard !others.isEmpty else { return loop }
        let names = others.map { target in
            let name = input.names[target]
            let isNumber = (form == .stackedNumbers || form == .numbers) && name == "\(target)"
            return isNumber ? "\(target.index)" : name
        }
        switch form {
        case .wide: return [("→ " + (names + loop.map(\.text)).joined(separator: " "), targets)]
        case .numbers: return [("→" + names.joined(separator: ",") + (hasLoop ? "↺" : ""), targets)]
        case .stacked, .stackedNumbers: return zip(names, others).map { ("→" + $0, [$1]) } + loop
        }
    }

    private mutating func place(_ targets: [NodeID], of node: Int, _ form: Form, isBeside: Bool)
        -> Bool
    {
        let (lines, box) = (lines(targets, of: node, form), input.boxes[node])
        let width = lines.map(\.text.columns).max() ?? 0
        let below = Point(column: box.column + (box.columns - width) / 2, row: box.endRow)
        var corners = isBeside ? [] : [below]
        if width == 1 {
            let (right, left) = (box.endColumn, box.column - 1)
            corners =
                [right, left].map { Point(column: $0, row: box.row) } + [below]
                + [box.endRow, box.row - 1].map { Point(column: right - 1, row: $0) }
        } else if isBeside && lines.count <= box.rows {
            corners = [Point(column: box.endColumn, row: box.row + (box.rows - lines.count) / 2)]
        }
        let areas = corners.map {
            Rect(column: $0.column, row: $0.row, columns: width, rows: lines.count)
        }
        guard let area = areas.first(where: { isFree($0, for: node) }) else { return false }
        add(lines, of: node, in: area)
        return true
    }

    /// Places `n12 → n0 n1` at the left or right edge, as high as possible.
    private mutating func list(_ targets: [NodeID], of node: Int) -> Bool {
        let text = input.names[NodeID(node)] + " " + lines(targets, of: node, .wide)[0].text
        for row in input.bounds.rowRange {
            for column in [0, input.bounds.columns - text.columns] {
                let area = Rect(column: column, row: row, columns: text.columns, rows: 1)
                guard isFree(area, for: -1) else { continue }
                add([(text, targets)], of: node, in: area)
                return true
            }
        }
        return false
    }

    /// True if the area is empty, and no other label or node is right beside it.
    private func isFree(_ area: Rect, for node: Int) -> Bool {
        guard area.column >= 0, area.row >= 0, area.endColumn <= input.bounds.columns,
            area.endRow <= input.bounds.rows
        else { return false }
        return area.rowRange.allSatisfy { row in
            (area.column - 1...area.endColumn).allSatisfy { column in
                let owner = router.owners[column, row]
                guard !isLabel[column, row] else { return false }
                guard area.columnRange.contains(column) else { return owner < 0 || owner == node }
                return owner < 0 && router.strokes[column, row] == nil
            }
        }
    }

    private mutating func add(_ lines: [Line], of node: Int, in area: Rect) {
        isLabel.fill(area, with: true)
        for (offset, line) in lines.enumerated() {
            labels.append(
                LinkLabel(
                    source: NodeID(node), destinations: line.destinations, text: line.text,
                    area: area.line(offset)))
        }
    }
}
