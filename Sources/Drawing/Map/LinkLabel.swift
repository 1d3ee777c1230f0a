import Engine
import Text

/// One line of text that stands for arcs without a line: `→n6`, or `↺` for a self-loop.
struct LinkLabel: Sendable {
    let source: NodeID
    let destinations: [NodeID]
    let text: String
    let area: Rect

    /// The rows for the labels below a leaf of the heap.
    static let rows = 2

    /// True if the label is only the sign of a self-loop.
    var isLoop: Bool { text == "↺" }

    /// False for a self-loop, and for a bare number.
    var hasArrow: Bool { text.unicodeScalars.contains("→") }

    /// The cell of the arrow, where messages and faults are marked.
    var markCell: Point {
        let start = hasArrow ? String(text.unicodeScalars.prefix { $0 != "→" }).columns : 0
        return Point(column: area.column + start, row: area.row)
    }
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
        /// `→n6` above `→n7`
        case stacked
        /// `→6` above `→7`
        case stackedNumbers
        /// `→ n6 n7`
        case wide
        /// `→6,7`
        case numbers
        /// `6` above `7`
        case bare
    }

    init(_ input: LinkPlan.Input, router: LinkRouter) {
        (self.input, self.router) = (input, router)
        isLabel = CellMap(false, columns: input.bounds.columns, rows: input.bounds.rows)
    }

    /// Places a label for each node i with `targets[i]`. Returns false if some have no room.
    mutating func place(_ targets: [[NodeID]]) -> Bool {
        var rest = targets.indices.filter { !targets[$0].isEmpty }
        // Labels of one form are easier to read, so the form that fits most often comes first.
        let misfits = Form.allCases.map { form in
            var trial = self
            return trial.place(targets, of: rest, form).count
        }
        let best = Form.allCases[misfits.firstIndex(of: misfits.min() ?? 0) ?? 0]
        for form in [best] + Form.allCases { rest = place(targets, of: rest, form) }
        // A partial list would look complete.
        var listed = self
        guard rest.allSatisfy({ listed.list(targets[$0], of: $0) }) else { return false }
        self = listed
        return true
    }

    /// Returns an explanation of `labels` for the upper corners; empty if there is no room.
    func key(to labels: [LinkLabel]) -> [(text: StyledText, area: Rect)] {
        var entries: [StyledText] = []
        let example = labels.first { $0.text.hasPrefix("→") && $0.destinations.count == 1 }
        let hasBareNumbers = example == nil && labels.contains { !$0.hasArrow && !$0.isLoop }
        if let example {
            let name = input.names[example.destinations[0]]
            entries.append(.faint("\(example.text): sends to \(name)"))
        } else if hasBareNumbers {
            entries.append(.faint("below: sends to"))
        }
        if labels.contains(where: { $0.text.hasSuffix("↺") }) {
            entries.append(.faint(example == nil ? "↺: sends to itself" : "↺: to itself"))
        }
        let key = place(key: entries)
        guard key.isEmpty, hasBareNumbers else { return key }

        let narrow = place(key: [.faint("below:"), .faint("sends to")])
        return narrow.count == 2 && narrow[0].area.column == narrow[1].area.column ? narrow : []
    }

    /// Returns the first `entries` that have room, with their areas.
    private func place(key entries: [StyledText]) -> [(text: StyledText, area: Rect)] {
        var placement = self
        var key: [(text: StyledText, area: Rect)] = []
        for entry in entries {
            let areas = edgeAreas(columns: entry.columns, rows: key.isEmpty ? [0] : [1, 0])
            let free = areas.first { area in
                placement.isFree(area, for: -1)
                    && [area.column - 1, area.endColumn].allSatisfy {
                        router.strokes[$0, area.row] == nil
                    }
            }
            guard let free else { break }
            placement.isLabel.fill(free, with: true)
            key.append((entry, free))
        }
        return key
    }

    private func lines(_ targets: [NodeID], of node: Int, _ form: Form) -> [Line] {
        let hasLoop = input.glyphs == .braille && targets.contains(NodeID(node))
        let loop: [Line] = hasLoop ? [("↺", [NodeID(node)])] : []
        let others = targets.filter { !hasLoop || $0.index != node }
        guard !others.isEmpty else { return loop }
        let names = others.map { target in
            let name = input.names[target]
            let isNumbered = name.hasPrefix("n") && Int(name.dropFirst()) != nil
            return isNumbered && form != .stacked && form != .wide ? String(name.dropFirst()) : name
        }
        switch form {
        case .wide: return [("→ " + (names + loop.map(\.text)).joined(separator: " "), targets)]
        case .numbers: return [("→" + names.joined(separator: ",") + (hasLoop ? "↺" : ""), targets)]
        case .bare: return zip(names, others).map { ($0, [$1]) } + loop
        case .stacked, .stackedNumbers:
            return zip(names, others).map { ("→" + $0, [$1]) } + loop
        }
    }

    /// Places the labels of `nodes` in one form, and returns the nodes whose labels have no room.
    private mutating func place(_ targets: [[NodeID]], of nodes: [Int], _ form: Form) -> [Int] {
        let texts = nodes.map { lines(targets[$0], of: $0, form) }
        let widest = texts.joined().map(\.text.columns).max() ?? 0
        return zip(nodes, texts).filter { node, lines in
            let size = Rect(columns: lines.map(\.text.columns).max() ?? 0, rows: lines.count)
            let free = areas(
                of: size, at: input.boxes[node], widest: widest, isLoop: lines[0].text == "↺"
            ).first {
                isFree($0, for: node)
            }
            if let free { add(lines, of: node, in: free) }
            return free == nil
        }.map(\.0)
    }

    /// Returns the places for a label at a node, best first. Below the nodes, labels up to the
    /// width `widest` start in the same column.
    private func areas(of size: Rect, at box: Rect, widest: Int, isLoop: Bool) -> [Rect] {
        let width = max(size.columns, min(widest, box.columns))
        let below = Point(column: box.column + (box.columns - width + 1) / 2, row: box.endRow)
        var corners = [below]
        if isLoop {
            let (right, left) = (box.endColumn, box.column - 1)
            corners =
                [right, left].map { Point(column: $0, row: box.row) } + [below]
                + [box.endRow, box.row - 1].map { Point(column: right - 1, row: $0) }
        } else if router.strokes[box.middle.column, box.endRow] != nil {
            // A line leaves the node there, so the label goes beside that line.
            corners += [2, 1, -size.columns].map {
                Point(column: box.middle.column + $0, row: box.endRow)
            }
        }
        if size.columns > 1 && size.rows <= box.rows {
            corners.append(Point(column: box.endColumn, row: box.row + (box.rows - size.rows) / 2))
        }
        return corners.map {
            Rect(column: $0.column, row: $0.row, columns: size.columns, rows: size.rows)
        }
    }

    /// Places `n12 → n0 n1` at the left or right edge, as high as possible.
    private mutating func list(_ targets: [NodeID], of node: Int) -> Bool {
        let text = input.names[NodeID(node)] + " " + lines(targets, of: node, .wide)[0].text
        let areas = edgeAreas(columns: text.columns, rows: Array(input.bounds.rowRange))
        guard let area = areas.first(where: { isFree($0, for: -1) }) else { return false }
        add([(text, targets)], of: node, in: area)
        return true
    }

    /// Returns the lines of this width at the left and right end of each row.
    private func edgeAreas(columns: Int, rows: [Int]) -> [Rect] {
        rows.flatMap { row in
            [0, input.bounds.columns - columns].map {
                Rect(column: $0, row: row, columns: columns, rows: 1)
            }
        }
    }

    /// True if the area is empty, and no other node or label is right beside it.
    private func isFree(_ area: Rect, for node: Int) -> Bool {
        guard area.column >= 0, area.row >= 0, area.endColumn <= input.bounds.columns,
            area.endRow <= input.bounds.rows
        else { return false }
        return area.rowRange.allSatisfy { row in
            (area.column - 1...area.endColumn).allSatisfy { column in
                let owner = router.owners[column, row]
                guard area.columnRange.contains(column) else {
                    return !isLabel[column, row] && (owner < 0 || owner == node)
                }
                return owner < 0 && !isLabel[column, row] && router.strokes[column, row] == nil
            }
        }
    }

    private mutating func add(_ lines: [Line], of node: Int, in area: Rect) {
        isLabel.fill(area, with: true)
        for (offset, line) in lines.enumerated() {
            labels.append(
                LinkLabel(
                    source: NodeID(node), destinations: line.destinations, text: line.text,
                    area: area.line(offset).leftmost(line.text.columns)))
        }
    }
}
