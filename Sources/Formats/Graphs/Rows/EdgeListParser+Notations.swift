/// Rewrites the rows of an edge list in an unusual notation, so that each node is one field.
///
/// For example, the single field `a->b` becomes `a`, `->` and `b`. Each step leaves the rows of any
/// other notation as they are. `row[i]` is field i, or empty if the row is shorter.
extension EdgeListParser {
    /// The symbols that may divide a single field, in the order in which they are tried. `-->` must
    /// come before `->`, which it contains.
    private static let dividers = ["<->", "-->", "->", "--", "→", ";", ",", "\t", "-", "–"]
    /// The words that may stand before the two nodes of a link.
    private static let linkKeywords = ["link", "edge", "connect"]

    /// Splits the rows if each is one field with a link in it: `a->b`, `a-b`, `(a, b)`, or a whole
    /// line of CSV that a spreadsheet has kept in one cell. An arrow becomes a field of its own.
    mutating func splitSingleFields() {
        guard rows.allSatisfy({ $0.fields.count == 1 }) else { return }
        let commonDivider = Self.dividers.first { divider in
            rows.allSatisfy { $0[0].contains(divider) }
        }
        guard let divider = commonDivider else { return }
        let isArrow = Self.arrows[divider] != nil
        let parts = rows.map { $0[0].split(separator: divider, omittingEmptySubsequences: false) }

        // With several hyphens in a row, some may belong to the names: `eu-west-us-east`.
        if divider == "-" && parts.contains(where: { $0.count != 2 }) { return }
        // Commas are removed below, which would turn the list in `0->1,2` into the name `12`.
        if isArrow && parts.joined().contains(where: { $0.split(separator: ",").count > 1 }) {
            return
        }

        for index in rows.indices {
            var fields: [String] = []
            fields.reserveCapacity(2 * parts[index].count)
            for part in parts[index] {
                if isArrow && !fields.isEmpty { fields.append(divider) }
                // `(a, b)` was cut into `(a` and ` b)`, so remove the punctuation and the padding.
                fields.append(part.filter { !"(),\"".contains($0) }.withSingleSpaces)
            }
            rows[index].fields = fields
        }
    }

    /// Splits rows such as `(0, 1)  2.5`, in which SciPy prints a sparse matrix, into `0`, `1` and
    /// `2.5`. Headings may stand above these rows, so it begins with the last row, and stops at the
    /// first row of another form.
    mutating func splitCoordinates() {
        for index in rows.indices.reversed() {
            let row = rows[index]
            // A tuple's `prefix` is the text before its parenthesis, as in `f(0, 1)`.
            guard row.fields.count == 2, let tuple = row[0].tupleComponents, tuple.prefix.isEmpty,
                tuple.parts.count == 2, Double(row[1]) != nil
            else { return }
            rows[index].fields = tuple.parts + [row[1]]
        }
    }

    /// Removes the word before the nodes in rows such as `link a b`. If two or more rows have such
    /// a keyword, all rows must have one.
    mutating func removeKeywords() throws(GraphFileError) {
        func hasKeyword(_ row: TableRow) -> Bool {
            row.fields.count > 2 && Self.linkKeywords.contains(row[0].lowercased())
        }
        guard rows.count(where: hasKeyword) > 1, let first = rows.first(where: hasKeyword) else {
            return
        }

        // `edge core 5` is a link from the node `edge` if another row is `access edge 3`.
        let isKeywordANode = rows.contains { $0[1] == first[0] }
        if isKeywordANode { return }

        if let row = rows.first(where: { !hasKeyword($0) }) {
            throw GraphFileError(
                "the links begin with a keyword, but this line is no link: keep only the links",
                line: row.line)
        }
        for index in rows.indices { rows[index].fields.removeFirst() }
    }
}
