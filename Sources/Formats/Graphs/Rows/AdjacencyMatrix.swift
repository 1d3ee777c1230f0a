/// A square table whose entry in row i and column j says whether node i sends to node j.
///
/// The entries may be weights. The nodes may be named by a *header* above the entries, by *labels*
/// in the first column, or by both. This is the path a, b, c with both:
///
///       a b c
///     a 0 1 0
///     b 1 0 1
///     c 0 1 0
///
/// An *entry* is a field for which `entryValue` has a number, such as `1`, `8ms` or `yes`. A
/// *title* is a row above the matrix, such as `network 1`.
///
/// Three weighted links such as `0 1 4` are a square table too. So a matrix that was found is only
/// one possible reading of a file, unless it `isUnambiguous`.
///
/// This file finds the layout, and weighs the evidence. `AdjacencyMatrix+Entries` reads the fields,
/// `AdjacencyMatrix+Graph` makes links of them, and `AdjacencyMatrix+Mistakes` explains a table
/// that is almost a matrix.
struct AdjacencyMatrix {
    /// The most rows that are tried as a matrix, with a margin for titles. A larger matrix, written
    /// in full, would exceed the size limit of a graph file.
    static let rowLimit = 4_200

    /// The places where a table names its nodes.
    private struct Layout {
        let hasHeader: Bool
        let hasLabels: Bool

        /// All layouts, in the order in which they are tried.
        static let all = [
            Layout(hasHeader: true, hasLabels: true),
            Layout(hasHeader: false, hasLabels: false),
            Layout(hasHeader: true, hasLabels: false),
            Layout(hasHeader: false, hasLabels: true),
        ]
    }

    private(set) var titleRows: [TableRow] = []
    /// The units in the corner above the labels, and in a row such as `unit,s,s`.
    private(set) var unitMentions: [UnitMention] = []
    /// The name of the node of each row; `0`, `1` and so on if the file has no names.
    private(set) var names: [String]
    /// The entries as text, n rows of n. The columns are in the order of the rows.
    private(set) var rows: [TableRow]
    /// The same entries as numbers, with 0 for an empty one or a missing link.
    private(set) var values: [[Double]] = []
    /// True if the labels or the entries show that the table is a matrix, and not an edge list.
    private(set) var isUnambiguous = false

    /// True if the table has a header or labels.
    private let hasNames: Bool
    /// True if the header repeats the labels and does not begin with a number, as `,a,b` does above
    /// `a,0,1` and `b,1,0`. That alone shows that the table is a matrix.
    private var hasConclusiveLabels = false

    var nodeCount: Int { names.count }

    /// Finds the matrix below any titles; nil if there is none.
    ///
    /// It tries each number of titles with each layout. Of the readings that fit, it takes the
    /// first that is unambiguous. If none is, it takes the first.
    init?(in rows: [TableRow]) {
        guard rows.count <= Self.rowLimit else { return nil }
        var rows = Self.withOneEntryPerField(rows)
        let rowOfUnits = Self.removeRowOfUnits(from: &rows)

        var firstReading: AdjacencyMatrix?
        for titleCount in rows.indices.prefix(RowFileParser.maximumTitleRowCount + 1) {
            let titles = rows[..<titleCount]
            for layout in Layout.all {
                guard var matrix = Self(rows[titleCount...], layout: layout),
                    titles.allSatisfy(matrix.isPossibleTitle)
                else { continue }

                matrix.titleRows = Array(titles)
                if let rowOfUnits { matrix.unitMentions.append(rowOfUnits) }
                if matrix.isUnambiguous {
                    self = matrix
                    return
                }
                if firstReading == nil { firstReading = matrix }
            }
        }
        guard let firstReading else { return nil }
        self = firstReading
    }

    /// Reads all of `table` as a matrix with `layout`; nil if it does not fit.
    private init?(_ table: ArraySlice<TableRow>, layout: Layout) {
        let body = table.dropFirst(layout.hasHeader ? 1 : 0)
        let size = body.count
        guard size > 1, let top = table.first else { return nil }

        // 1. Separate the labels from the entries.
        hasNames = layout.hasHeader || layout.hasLabels
        names = layout.hasLabels ? body.map { Self.name(in: $0[0]) } : (0..<size).map(String.init)
        rows = body.map { row in
            var row = row
            if layout.hasLabels && !row.fields.isEmpty { row.fields.removeFirst() }
            return row
        }
        guard rows.allSatisfy({ $0.fields.count <= size }), Self.areNames(names) else { return nil }

        // 2. Find the column of each node. The header may also supply the names.
        var columnOfNode = Array(0..<size)
        if layout.hasHeader {
            guard let columns = readHeader(top, aboveLabels: layout.hasLabels) else { return nil }
            columnOfNode = columns
        }

        // 3. Make `rows` square, and fill `values`.
        guard completeRows(), readValues(inColumns: columnOfNode) else { return nil }

        // 4. Check the *corner*, the field above the labels. A number there suggests that the first
        // row is no header: in the links `0 1 4`, `1 2 3`, `4 5 6`, it repeats the first column
        // only by chance.
        let hasCorner = layout.hasHeader && layout.hasLabels && top.fields.count > size
        let hasNumberInCorner = hasCorner && top[0].looksLikeNumber
        if hasNumberInCorner && !allowsNumberInCorner { return nil }
        if hasCorner, let unit = UnitMention(text: top[0], line: top.line) { unitMentions = [unit] }

        isUnambiguous = hasConclusiveLabels || hasTypicalEntries
    }

    /// True if three or more nodes are numbered in order, and the entries are 0 or 1, with at least
    /// one link. The header of such a matrix may be `0 0 1 2`, with a number in the corner.
    private var allowsNumberInCorner: Bool {
        isBinary && nodeCount > 2 && Self.areIndices(names) && values.joined().contains(1)
    }

    /// Returns true if `row` gives the number of nodes, as `3` or `3 3` does above three rows, or
    /// if at most half of its fields are entries, as in `network 1`.
    private func isPossibleTitle(_ row: TableRow) -> Bool {
        let givesSize = row.fields.count <= 2 && row.declaredCounts?.first == nodeCount
        if givesSize { return true }

        let columns = row.nonEmptyIndices
        let entryCount = columns.count { Self.entryValue(row[$0]) != nil }
        return 2 * entryCount <= columns.count
    }

    // MARK: Names

    /// Returns the name in a label or a heading: `a` for `a:`, and `1` for `1.0` or for R's `[1,]`.
    private static func name(in text: String) -> String {
        var name = text
        if text.hasPrefix("[") && text.contains(",") {
            name = text.filter(\.isNumber)
        } else if text.hasSuffix(":") {
            name = String(text.dropLast())
        }
        return name.wholeNumberText ?? name
    }

    /// Returns true if `texts` are distinct, valid names, and not weights such as `0.25`.
    private static func areNames(_ texts: [String]) -> Bool {
        texts.allSatisfy { (1...GraphBuilder.maximumNameLength).contains($0.utf8.count) }
            && Set(texts).count == texts.count
            && !texts.contains { $0.hasPrefix("0.") && Double($0) != nil }
    }

    /// Returns true if the names count upwards from 0 or from 1.
    private static func areIndices(_ names: [String]) -> Bool {
        func countsUp(from first: Int) -> Bool {
            names.indices.allSatisfy { names[$0] == "\(first + $0)" }
        }
        return countsUp(from: 0) || countsUp(from: 1)
    }

    /// Reads a header such as `,a,b,c`, and returns the column of each node; nil if the row is no
    /// header. The first rule that applies decides:
    ///
    /// 1. The headings are the labels, in any order: the columns are matched by name. This also
    ///    sets `hasConclusiveLabels`.
    /// 2. The row is the header of an edge list, such as `source,target,weight`: nil.
    /// 3. The headings only number the columns: the labels name the nodes.
    /// 4. The labels are missing or only number the rows: the headings become the `names`. But a
    ///    row of entries, such as `5,7`, is no header.
    ///
    /// Rules 3 and 4 are for pandas, which numbers the rows or the columns that have no names.
    ///
    ///     rule 1     rule 3     rule 4
    ///     ,b,a       ,0,1       ,a,b
    ///     a,1,0      a,0,1      0,0,1
    ///     b,0,1      b,1,0      1,1,0
    private mutating func readHeader(_ header: TableRow, aboveLabels: Bool) -> [Int]? {
        let size = nodeCount
        // Above labels, the header may begin with a corner.
        let headings = header.fields.suffix(size).map(Self.name(in:))
        let maximumWidth = aboveLabels ? size + 1 : size
        guard headings.count == size, header.fields.count <= maximumWidth, Self.areNames(headings)
        else { return nil }

        // Rule 1.
        if aboveLabels {
            let columnsByName = Dictionary(uniqueKeysWithValues: zip(headings, 0...))
            let columns = names.compactMap { columnsByName[$0] }
            if columns.count == size {
                // The match may be chance. The rows `0 1 2`, `1 0 3` and `2 3 0` have no names, but
                // their first row equals their first column. Such a row begins with a number.
                let hasCorner = header.fields.count > size
                let firstField = hasCorner ? header[0] : headings[0]
                hasConclusiveLabels = !firstField.looksLikeNumber
                return columns
            }
        }

        // Rule 2.
        let namesEndsOfLinks = header.linkColumns != nil
        if namesEndsOfLinks { return nil }

        // Rule 3.
        let areColumnsNumbered = Self.areIndices(headings)
        if aboveLabels && areColumnsNumbered { return Array(0..<size) }

        // Rule 4. Without labels, `names` holds the numbers of the rows.
        guard Self.areIndices(names) else { return nil }
        let isRowOfEntries =
            !areColumnsNumbered && headings.allSatisfy { Self.entryValue($0) != nil }
        if isRowOfEntries { return nil }
        names = headings
        return Array(0..<size)
    }

    // MARK: Entries

    /// Returns true if the rows form a square, once their missing entries are taken as empty.
    /// Entries may be missing in a triangle with zeros on its diagonal, or in a spreadsheet.
    ///
    /// This pads an upper triangle on the left. Entries that are missing on the right need no
    /// padding, since they read as empty.
    private mutating func completeRows() -> Bool {
        let size = rows.count
        if rows.allSatisfy({ $0.fields.count == size }) { return true }

        // The rows `0 5 7`, `0 2` and `0`.
        let isUpperTriangle = rows.indices.allSatisfy { index in
            rows[index].fields.count == size - index && Self.entryValue(rows[index][0]) == 0
        }
        if isUpperTriangle && size > 2 {
            for index in rows.indices {
                rows[index].fields.insert(contentsOf: repeatElement("", count: index), at: 0)
            }
            return true
        }

        // The rows `0`, `5 0` and `7 2 0`.
        let isLowerTriangle = rows.indices.allSatisfy { index in
            rows[index].fields.count == index + 1 && Self.entryValue(rows[index][index]) == 0
        }
        if isLowerTriangle && size > 2 { return true }

        // A spreadsheet may leave out the empty cells at the end of a row: `a,,1,1` above `b,1`.
        // Rows that are separated by white space have no empty cells.
        let isSpreadsheet = rows[0].separator != nil
        guard isSpreadsheet else { return false }

        // Short rows are accepted if the table is certainly a matrix, or has other empty cells.
        let mayOmitCells = hasConclusiveLabels || rows.contains { $0.fields.contains("") }
        guard mayOmitCells else { return false }

        // Names, or one complete row, must confirm the size.
        return hasNames || rows.contains { $0.fields.count == size }
    }

    /// Puts the fields of each row in the order of `columns`, and converts them to `values`.
    /// Returns false if a field is no entry.
    private mutating func readValues(inColumns columns: [Int]) -> Bool {
        for index in rows.indices {
            rows[index].fields = columns.map { rows[index][$0] }
            values.append(rows[index].fields.compactMap(Self.entryValue))
            guard values[index].count == columns.count else { return false }
        }
        return true
    }

    // MARK: Evidence

    var isBinary: Bool {
        values.allSatisfy { row in row.allSatisfy { $0 == 0 || $0 == 1 } }
    }

    /// True if the first two columns could be the ends of links: pairs of whole numbers from 0
    /// upwards, without a self-loop or a repeated pair.
    var couldBeEdgeList: Bool {
        // With a header or labels, `values` is only a part of the table, so it rules out nothing.
        if hasNames { return true }

        let links = values.map { [$0[0], $0[1]] }
        guard Set(links).count == links.count else { return false }
        return links.allSatisfy { ends in
            ends[0] != ends[1] && ends.allSatisfy { $0 >= 0 && $0.rounded() == $0 }
        }
    }

    /// True if the entries have a pattern that is typical of a matrix. A small edge list may have a
    /// pattern by chance, so the smaller the table is, the fewer patterns count.
    private var hasTypicalEntries: Bool {
        // At any size: shares that sum to 1, as in the rows `0.5 0.5` and `0.25 0.75`.
        let hasFractions = values.contains { $0.contains(where: Self.isFraction) }
        if hasFractions && isStochastic { return true }
        guard nodeCount > 2 else { return false }

        // From three rows on: a row that begins with a fraction, since no node is called 0.25.
        if !hasNames && values.contains(where: { Self.isFraction($0[0]) }) { return true }

        // From three rows on: only zeros and ones, or zeros on the diagonal.
        let hasZeroDiagonal = values.indices.allSatisfy { values[$0][$0] == 0 }
        if isBinary || hasZeroDiagonal { return true }

        // From four rows on, symmetry is enough. Three rows such as `1 2 3`, `2 4 5` and `3 5 6`
        // are symmetric, but may well be links.
        if nodeCount > 3 { return hasSymmetricZeros || isSymmetric }
        return isSymmetric && !couldBeEdgeList
    }

    private static func isFraction(_ value: Double) -> Bool { value > 0 && value < 1 }

    /// True if all rows or all columns sum to about 1, as the shares in gossip averaging do.
    private var isStochastic: Bool {
        func isAboutOne(_ sum: Double) -> Bool { abs(sum - 1) < 0.05 }

        if values.allSatisfy({ isAboutOne($0.reduce(0, +)) }) { return true }
        return values.indices.allSatisfy { column in
            isAboutOne(values.reduce(0) { sum, row in sum + row[column] })
        }
    }

    private var isSymmetric: Bool {
        values.indices.allSatisfy { row in
            (0..<row).allSatisfy { column in values[row][column] == values[column][row] }
        }
    }

    /// True if several pairs of nodes have no link, and no pair has a link in one direction only.
    private var hasSymmetricZeros: Bool {
        var unlinkedPairCount = 0
        for row in values.indices {
            for column in 0..<row {
                let isZero = values[row][column] == 0
                let isMirrorZero = values[column][row] == 0
                if isZero != isMirrorZero { return false }
                if isZero { unlinkedPairCount += 1 }
            }
        }
        return unlinkedPairCount > 1
    }
}
