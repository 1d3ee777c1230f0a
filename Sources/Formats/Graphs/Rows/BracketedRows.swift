/// Rows in brackets, as programs print a matrix or a list of links: `[[0 1] [1 0]]`, `[0 1; 1 0]`,
/// `[(0, 1), (1, 2)]`, or one `[0, 1]` per line.
///
/// This reader only removes the notation. `RowFileParser` decides what the rows mean. A *title* is
/// a line without brackets above the rows.
enum BracketedRows {
    private typealias Token = ListScanner.Token

    /// Returns any titles, and then the rows in brackets; nil if the text has another form.
    static func rows(in bytes: [UInt8]) -> [TableRow]? {
        var scanner = ListScanner(bytes)
        var titles: [TableRow] = []
        var lists: [ArraySlice<Token>] = []
        while let line = scanner.nextLine() {
            if let list = line[...].collectionLiteralContents {
                guard !beginsWithBracketedName(line), !hasRelations(list) else { return nil }
                lists.append(list)
                continue
            }

            let hasRoomForTitle = lists.isEmpty && titles.count < RowFileParser.maximumTitleRowCount
            guard hasRoomForTitle, !line.contains(where: { $0.kind == .openingBracket }) else {
                return nil
            }

            // The line `graph =` is skipped: its value follows on the next line.
            let beginsAssignment = line.last?.text == "="
            if !beginsAssignment { titles.append(row(of: line[...])) }
        }

        guard let firstList = lists.first else { return nil }
        if lists.count == 1 { return titles + rows(inList: firstList) }

        // Several lists are one row each.
        return lists.allSatisfy(isFlatRow) ? titles + lists.map(row) : nil
    }

    /// Returns true for the contents of `[0, 1]`, but not of `[]` or `[[0], [1]]`.
    private static func isFlatRow(_ list: ArraySlice<Token>) -> Bool {
        !list.isEmpty && list.allSatisfy { $0.depth == 1 }
    }

    /// Returns true for a line such as `[a] b`, in which the brackets belong to a name.
    private static func beginsWithBracketedName(_ line: [Token]) -> Bool {
        let maximumTokenCount = 4  // `[`, `a`, `]` and `b`
        return line.count <= maximumTokenCount && line[0].kind == .openingBracket
            && line.last?.kind == .word
    }

    /// Returns true for the contents of `{a: b}` or `[a -> b]`. The scanner takes a dash for an
    /// arrow too, but here it may be an entry of a matrix, as in `[- 1]`.
    private static func hasRelations(_ list: ArraySlice<Token>) -> Bool {
        list.contains { $0.kind == .relationSymbol && $0.text != "-" }
    }

    /// Returns the rows of a file that is one list, given the tokens between the outer brackets.
    private static func rows(inList list: ArraySlice<Token>) -> [TableRow] {
        // `[[0 1] [1 0]]` has a row for each inner list.
        if list.contains(where: { $0.kind == .openingBracket }) {
            let innerLists = list.split { $0.kind == .closingBracket }
            return innerLists.map(row).filter { !$0.fields.isEmpty }
        }

        // `[(0, 1), (1, 2)]` has a row for each tuple.
        let beginsWithTuple = list.first?.text.tupleComponents != nil
        if beginsWithTuple {
            let tuples = list.filter { $0.kind == .word }
            return tuples.map { tuple in
                TableRow(
                    fields: tuple.text.tupleComponents?.parts ?? [tuple.text], line: tuple.line)
            }
        }
        return matlabRows(in: list)
    }

    /// Returns the rows of `[0 1; 1 0]`. In MATLAB, a row ends with a semicolon or with its line.
    private static func matlabRows(in list: ArraySlice<Token>) -> [TableRow] {
        var rows: [TableRow] = []
        for piece in list.split(whereSeparator: { $0.text == ";" }) {
            var rest = piece
            while let first = rest.first {
                let sameLine = rest.prefix { $0.line == first.line }
                rows.append(row(of: sameLine))
                rest = rest[sameLine.endIndex...]
            }
        }
        return rows.filter { !$0.fields.isEmpty }
    }

    /// Returns the words and dashes among `tokens` as a row.
    private static func row(of tokens: ArraySlice<Token>) -> TableRow {
        let cells = tokens.filter { $0.kind == .word || $0.text == "-" }
        return TableRow(fields: cells.map(\.text), line: cells.first?.line ?? 0)
    }
}
