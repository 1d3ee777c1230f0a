/// A row of an edge list with arrows between its nodes, such as `a -> b -> c 5`.
///
/// A name may have several words: `Boston -- New York`. The last node may be followed by a weight,
/// and by attributes such as `[delay=5]`, which apply to all links of the row. The row arrives
/// split into fields, with each arrow in a field of its own: `Boston`, `--`, `New`, `York`.
struct ArrowRow {
    /// Arrow i is between node i and node i + 1. There is at least one arrow.
    private(set) var arrows: [EdgeListParser.ArrowDirection] = []
    private var nodeWords: [[String]] = [[]]
    /// The words after the last name, such as `5` and `ms`.
    private var weightWords: ArraySlice<String> = []
    private let row: TableRow

    /// Throws unless each arrow is between two nodes.
    init(_ row: TableRow) throws(GraphFileError) {
        self.row = row
        try splitAtArrows()
        guard !arrows.isEmpty, !nodeWords.contains(where: \.isEmpty) else {
            throw GraphFileError("expected a link, such as 'a -- b' or 'a -> b'", line: row.line)
        }
        separateWeight()
    }

    var nodeCount: Int { nodeWords.count }

    private var lastNodeIndex: Int { nodeWords.count - 1 }

    /// The weight, which may be empty, and pairs such as `[delay=5]` or `{'delay': 5}`.
    var attributes: [NeighborList.Attribute] {
        let weight = weightWords.drop { $0 == ":" }.joined()

        // Text in square brackets was split into fields. Text in braces is in `pythonDictionary`.
        let bracketed = row.fields.drop { !$0.hasPrefix("[") }.joined(separator: " ")
        return [("weight", weight)] + ListScanner.attributes(in: bracketed + row.pythonDictionary)
    }

    /// Returns the name of a node. Throws if it has the punctuation of a list, as the middle of
    /// `a -> b, c -> d` has.
    func name(ofNode index: Int) throws(GraphFileError) -> String {
        let words = nodeWords[index]
        var name = words.joined(separator: " ")

        // A comma or a colon may stand before the weight: `a -> b, 5` or `a -> b: 5`.
        let isBeforeWeight = index == lastNodeIndex && !weightWords.isEmpty
        if isBeforeWeight && (name.hasSuffix(",") || name.hasSuffix(":")) { name.removeLast() }

        // Any other final colon (`b:`), or a comma among several words (`b, c`), shows a list.
        let isList = name.hasSuffix(":") || (words.count > 1 && name.contains(","))
        if isList { throw severalLinksError }
        return name
    }

    /// Collects the arrows and the words between them, up to any attributes in brackets. A
    /// semicolon may end the row, but no arrow may follow it, as in `a -> b; c -> d`.
    private mutating func splitAtArrows() throws(GraphFileError) {
        var isAfterSemicolon = false
        for field in row.fields {
            if let arrow = EdgeListParser.arrows[field] {
                if isAfterSemicolon { throw severalLinksError }
                arrows.append(arrow)
                nodeWords.append([])
            } else if field.hasPrefix("[") {
                return
            } else if field.hasSuffix(";") {
                isAfterSemicolon = true
                if field != ";" { nodeWords[lastNodeIndex].append(String(field.dropLast())) }
            } else {
                nodeWords[lastNodeIndex].append(field)
            }
        }
    }

    /// Cuts the weight off the last name, as in `a -> b 5` or `a -> b : 5`.
    private mutating func separateWeight() {
        // In `Node 1 -> Node 2`, the first name shows that names have numbers, so 2 is no weight.
        let firstWords = nodeWords[0]
        if firstWords.count > 1 && firstWords[1].looksLikeNumber { return }

        let lastWords = nodeWords[lastNodeIndex]
        let start = lastWords.dropFirst().firstIndex { $0.looksLikeNumber || $0 == ":" }
        guard let start else { return }
        nodeWords[lastNodeIndex] = Array(lastWords[..<start])
        weightWords = lastWords[start...]
    }

    private var severalLinksError: GraphFileError {
        GraphFileError("write one link per line, such as 'a -> b'", line: row.line)
    }
}
