import Engine
import Text

/// Finds room for the labels that a `LinkPlan` shows in place of lines: next to their nodes, or
/// else in a list at the edge of the picture.
///
/// ```
/// n14 → n4 n5      ← listed at the edge
///         n12
///         →n0      ← below its node
///         →n1
/// ```
///
/// A node's targets are the nodes that its label names. The placement is a value, so a copy serves
/// to try an arrangement without keeping it.
struct LabelPlacement {
    private(set) var labels: [LinkLabel] = []
    private let input: LinkPlan.Input
    private let router: LinkRouter
    /// True for the cells that this placement has taken.
    private var isLabel: CellMap<Bool>

    /// One row of a label, with the nodes that it names.
    private typealias Row = (text: String, destinations: [NodeID])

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

        /// True if the form shortens a name such as `n6` to its number.
        var usesNumbers: Bool { self != .stacked && self != .wide }
    }

    init(_ input: LinkPlan.Input, router: LinkRouter) {
        self.input = input
        self.router = router
        isLabel = CellMap(false, columns: input.bounds.columns, rows: input.bounds.rows)
    }

    /// Places a label for each node that has targets. Entry i of `targets` has those of node i.
    /// Returns false if some labels have no room.
    mutating func place(_ targets: [[NodeID]]) -> Bool {
        var unplaced = targets.indices.filter { !targets[$0].isEmpty }

        // Labels are easier to read if they share a form, so the form that fits most often is used
        // first. The nodes that are left then try each form in turn.
        let mainForm = formWithFewestMisfits(for: targets, of: unplaced)
        for form in [mainForm] + Form.allCases {
            unplaced = placeLabels(of: unplaced, to: targets, in: form)
        }

        // List all of the remaining nodes or none, because a partial list would look complete.
        var listed = self
        for node in unplaced {
            guard listed.listAtEdge(targets[node], of: node) else { return false }
        }
        self = listed
        return true
    }

    /// Returns the form that leaves the fewest of `nodes` without a label; of several, the first.
    private func formWithFewestMisfits(for targets: [[NodeID]], of nodes: [Int]) -> Form {
        var best = Form.stacked
        var fewestMisfits = Int.max
        for form in Form.allCases {
            var trial = self
            let misfitCount = trial.placeLabels(of: nodes, to: targets, in: form).count
            if misfitCount < fewestMisfits {
                best = form
                fewestMisfits = misfitCount
            }
        }
        return best
    }

    /// Places the labels of `nodes` in one form, and returns the nodes whose labels have no room.
    private mutating func placeLabels(of nodes: [Int], to targets: [[NodeID]], in form: Form)
        -> [Int]
    {
        let texts = nodes.map { labelRows(targets[$0], of: $0, form) }
        let widest = texts.joined().map(\.text.displayWidth).max() ?? 0

        var unplaced: [Int] = []
        for (node, rows) in zip(nodes, texts) {
            let size = Rect(columns: rows.map(\.text.displayWidth).max() ?? 0, rows: rows.count)
            let isOnlyLoop = rows[0].text == "↺"  // A loop comes after any other targets.
            let candidates = areas(
                of: size, at: input.boxes[node], widest: widest, isLoop: isOnlyLoop)
            if let free = candidates.first(where: { isFree($0, mayTouch: node) }) {
                add(rows, of: node, in: free)
            } else {
                unplaced.append(node)
            }
        }
        return unplaced
    }

    private func labelRows(_ targets: [NodeID], of node: Int, _ form: Form) -> [Row] {
        // A link to the node itself is `↺` in the braille glyph set, and otherwise its own name.
        let hasLoop = input.glyphs == .braille && targets.contains(NodeID(node))
        let loop: [Row] = hasLoop ? [("↺", [NodeID(node)])] : []
        let others = targets.filter { !hasLoop || $0.index != node }
        guard !others.isEmpty else { return loop }

        let names = others.map { target in
            let name = input.names[target]
            let isNumbered = name.hasPrefix("n") && Int(name.dropFirst()) != nil
            return isNumbered && form.usesNumbers ? String(name.dropFirst()) : name
        }
        switch form {
        case .wide: return [("→ " + (names + loop.map(\.text)).joined(separator: " "), targets)]
        case .numbers: return [("→" + names.joined(separator: ",") + (hasLoop ? "↺" : ""), targets)]
        case .bare: return zip(names, others).map { name, target in (name, [target]) } + loop
        case .stacked, .stackedNumbers:
            return zip(names, others).map { name, target in ("→" + name, [target]) } + loop
        }
    }

    /// Returns the places for a label of `size` at the node in `box`, best first.
    /// `widest` is the width of the widest label that is being placed.
    private func areas(of size: Rect, at box: Rect, widest: Int, isLoop: Bool) -> [Rect] {
        // If each label were centred by itself, `→6` could start further in than `→10`. So labels
        // are centred as if all had a common width. A label that is wider than that uses its own.
        let commonWidth = min(widest, box.columns)
        let centredWidth = max(size.columns, commonWidth)
        let indent = (box.columns - centredWidth + 1) / 2
        let below = Point(column: box.column + indent, row: box.endRow)

        var origins = [below]
        if isLoop {
            let lastColumn = box.endColumn - 1
            origins = [
                Point(column: box.endColumn, row: box.row),  // to the right
                Point(column: box.column - 1, row: box.row),  // to the left
                below,
                Point(column: lastColumn, row: box.endRow),  // below the right end
                Point(column: lastColumn, row: box.row - 1),  // above the right end
            ]
        } else if router.strokes[box.middle.column, box.endRow] != nil {
            // A line runs right below the middle of the node, so the label may go beside that line.
            let lineColumn = box.middle.column
            origins += [
                Point(column: lineColumn + 2, row: box.endRow),  // to its right, with a gap
                Point(column: lineColumn + 1, row: box.endRow),  // to its right
                Point(column: lineColumn - size.columns, row: box.endRow),  // to its left
            ]
        }

        // The last resort is directly to the right of the node. A lone digit, such as `6`, does not
        // go there; after `n1`, it would read as `n16`.
        let isSingleColumn = size.columns <= 1
        if !isSingleColumn && size.rows <= box.rows {
            origins.append(Point(column: box.endColumn, row: box.row + (box.rows - size.rows) / 2))
        }
        return origins.map {
            Rect(column: $0.column, row: $0.row, columns: size.columns, rows: size.rows)
        }
    }

    /// Places `n12 → n0 n1` at the left or right edge, as high as possible. Returns false if there
    /// is no room.
    private mutating func listAtEdge(_ targets: [NodeID], of node: Int) -> Bool {
        let text = input.names[NodeID(node)] + " " + labelRows(targets, of: node, .wide)[0].text
        let areas = edgeAreas(columns: text.displayWidth, rows: Array(input.bounds.rowRange))
        guard let area = areas.first(where: { isFree($0) }) else { return false }
        add([(text, targets)], of: node, in: area)
        return true
    }

    // MARK: Free cells

    /// Returns the areas of this width at the left and right end of each of `rows`.
    private func edgeAreas(columns: Int, rows: [Int]) -> [Rect] {
        rows.flatMap { row in
            [0, input.bounds.columns - columns].map {
                Rect(column: $0, row: row, columns: columns, rows: 1)
            }
        }
    }

    /// True if the area is empty, and no label or node is directly to its left or right. Only
    /// `node`, if it is given, may be there.
    private func isFree(_ area: Rect, mayTouch node: Int? = nil) -> Bool {
        guard area.column >= 0, area.row >= 0, area.endColumn <= input.bounds.columns,
            area.endRow <= input.bounds.rows
        else { return false }

        return area.rowRange.allSatisfy { row in
            (area.column - 1...area.endColumn).allSatisfy { column in
                guard !isLabel[column, row] else { return false }
                let owner = router.owners[column, row]
                let isVacant = owner == LinkRouter.noOwner
                let isMargin = !area.columnRange.contains(column)
                if isMargin { return isVacant || owner == node }
                return isVacant && router.strokes[column, row] == nil
            }
        }
    }

    private mutating func add(_ rows: [Row], of node: Int, in area: Rect) {
        isLabel.fill(area, with: true)
        for (offset, row) in rows.enumerated() {
            labels.append(
                LinkLabel(
                    source: NodeID(node), destinations: row.destinations, text: row.text,
                    area: area.line(offset).leftColumns(row.text.displayWidth)))
        }
    }

    // MARK: Explanations

    /// A line of text in an upper corner of the picture that says how to read the labels.
    typealias Explanation = (text: StyledText, area: Rect)

    /// Returns up to two lines that explain `labels`, such as `→n6: sends to n6` and
    /// `↺: to itself`; none if there is no room.
    func explanations(of labels: [LinkLabel]) -> [Explanation] {
        var texts: [StyledText] = []

        // A label such as `→n6` serves as the example. Without one, explain the labels that have no
        // arrow, such as `6`, if there are any.
        let example = labels.first(where: \.isSingleArrow)
        let hasBareNumbers = example == nil && labels.contains { !$0.hasArrow && !$0.isLoop }
        if let example {
            let name = input.names[example.destinations[0]]
            texts.append(.faint("\(example.text): sends to \(name)"))
        } else if hasBareNumbers {
            // This is short for "the numbers below a node are the nodes that it sends to".
            texts.append(.faint("below: sends to"))
        }
        if labels.contains(where: \.endsInLoop) {
            let followsExample = example != nil
            texts.append(.faint(followsExample ? "↺: to itself" : "↺: sends to itself"))
        }

        let fitting = fitIntoCorners(texts)
        if fitting.isEmpty && hasBareNumbers { return narrowExplanationOfBareNumbers() }
        return fitting
    }

    /// Returns `below: sends to` broken into two lines; none unless both fit into the same corner.
    private func narrowExplanationOfBareNumbers() -> [Explanation] {
        let narrow = fitIntoCorners([.faint("below:"), .faint("sends to")])
        let isInOneCorner = narrow.count == 2 && narrow[0].area.column == narrow[1].area.column
        return isInOneCorner ? narrow : []
    }

    /// Returns `texts` with their areas, up to the first text that has no room.
    private func fitIntoCorners(_ texts: [StyledText]) -> [Explanation] {
        var trial = self
        var fitting: [Explanation] = []
        for text in texts {
            // The first text goes into the top row. The next prefers the row below.
            let rows = fitting.isEmpty ? [0] : [1, 0]
            let areas = edgeAreas(columns: text.columns, rows: rows)
            let free = areas.first { trial.isFree($0) && !hasLineBeside($0) }
            guard let free else { break }
            trial.isLabel.fill(free, with: true)
            fitting.append((text, free))
        }
        return fitting
    }

    /// True if a link's line passes right before or after an area of one row.
    private func hasLineBeside(_ area: Rect) -> Bool {
        router.strokes[area.column - 1, area.row] != nil
            || router.strokes[area.endColumn, area.row] != nil
    }
}
