/// Rows in brackets, as programs print a matrix or a list of links: `[[0 1] [1 0]]`, `[0 1; 1 0]`,
/// `[(0, 1), (1, 2)]`, or one `[0, 1]` per line.
enum BracketedRows {
    private typealias Token = ListScanner.Token

    /// Returns the rows; nil if the text has another form.
    static func rows(in bytes: [UInt8]) -> [TableRow]? {
        var scanner = ListScanner(bytes)
        var titles: [TableRow] = []
        var lists: [ArraySlice<Token>] = []
        while let line = scanner.nextLine() {
            if let literal = line[...].collectionLiteralContents {
                // In a line such as '[a] b', the brackets belong to a name.
                guard line[0].kind != .openingBracket || line.last?.kind != .word || line.count > 4,
                    !literal.contains(where: { $0.kind == .relationSymbol && $0.text != "-" })
                else { return nil }
                lists.append(literal)
            } else if lists.isEmpty && titles.count < RowFileParser.maximumTitleRowCount,
                !line.contains(where: { $0.kind == .openingBracket })
            {
                // An assignment may have its value on the next line.
                if line.last?.text != "=" { titles.append(row(of: line[...])) }
            } else {
                return nil
            }
        }
        guard let list = lists.first else { return nil }
        if lists.count == 1 { return titles + rows(in: list) }
        let areFlat = lists.allSatisfy { !$0.isEmpty && $0.allSatisfy { $0.depth == 1 } }
        return areFlat ? titles + lists.map(row) : nil
    }

    private static func rows(in list: ArraySlice<Token>) -> [TableRow] {
        if list.contains(where: { $0.kind == .openingBracket }) {
            return list.split { $0.kind == .closingBracket }.map(row).filter { !$0.fields.isEmpty }
        }
        if list.first?.text.tupleComponents != nil {
            return list.filter { $0.kind == .word }.map {
                TableRow(fields: $0.text.tupleComponents?.parts ?? [$0.text], line: $0.line)
            }
        }
        // In MATLAB, a row ends with a semicolon or with its line.
        var rows: [TableRow] = []
        for piece in list.split(whereSeparator: { $0.text == ";" }) {
            var rest = piece
            while let first = rest.first {
                let tokens = rest.prefix { $0.line == first.line }
                rows.append(row(of: tokens))
                rest = rest[tokens.endIndex...]
            }
        }
        return rows.filter { !$0.fields.isEmpty }
    }

    private static func row(of tokens: ArraySlice<Token>) -> TableRow {
        let cells = tokens.filter { $0.kind == .word || $0.text == "-" }
        return TableRow(fields: cells.map(\.text), line: cells.first?.line ?? 0)
    }
}
