/// The recognition of the rows in a graph file that are neither nodes nor links, but introduce
/// them: counts such as `5 4`, and headings such as `Nodes`.
extension TableRow {
    /// The numbers of a row such as `5 4`, which may declare five nodes and four links; nil unless
    /// the row consists of one to three whole numbers.
    var declaredCounts: [Int]? {
        guard fields.count <= 3 else { return nil }

        // In a file with commas between its fields, `5 4` is one field.
        let words = fields.flatMap { $0.utf8.split(separator: UInt8(ascii: " "), maxSplits: 3) }
        let numbers = words.compactMap { Int(Substring($0)) }
        return numbers.count == words.count && (1...3).contains(words.count) ? numbers : nil
    }

    /// Returns true if the row is just one of `words`, ignoring letter case and all characters but
    /// letters: `*Nodes:` is the heading `nodes`.
    func isSectionHeading(among words: Set<String>) -> Bool {
        fields.count == 1 && words.contains(Self.lowercaseLetters(of: self[0]))
    }

    /// Returns true if the row begins a second table in a file: it is a title such as
    /// `Links: ( 2 )`, and `previous` is a row of the first table, such as `2 905 260`.
    func beginsSecondTable(after previous: TableRow) -> Bool {
        guard !self[0].looksLikeNumber, previous.fields.count > 1, previous[0].looksLikeNumber
        else { return false }

        // In a file with tabs or commas between its fields, the whole title is one field.
        let words = fields.flatMap { $0.split(separator: " ") }

        // The title has several words, and a `:`, `(` or `=`. The link `links b` is no title.
        guard words.count > 1, words.joined().contains(where: ":(=".contains) else { return false }

        let firstWord = Self.lowercaseLetters(of: words[0])
        return ["links", "edges", "arcs", "nodes", "vertices"].contains(firstWord)
    }

    /// Returns the letters among the first 20 characters, in lower case: `links` for `Links:`.
    private static func lowercaseLetters(of text: some StringProtocol) -> String {
        text.prefix(20).lowercased().filter(\.isLetter)
    }
}
