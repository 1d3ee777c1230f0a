import Text

/// The check of an edge list that has given at most two nodes. It may be a whole graph on one line,
/// such as `a-b b-c`, which was read as a link between `a-b` and `b-c`.
///
/// In a longer list, recurring names can confirm the reading. Here nothing does, so every part of
/// the line must be understood.
///
/// The examples show a line as its fields: `a b; b c` is split into ["a b", "b c"]. The *words* of
/// a field are its runs of letters and digits: `dc` and `1` for `dc-1`. A field has *nested
/// brackets* if two open before the first closes: `node[a[1]]`.
extension StrayTextDetector {
    /// Returns a warning unless each of `rows` is plainly one link, such as `a b 5 ms`. Throws if
    /// the two names are pieces of a list.
    static func checkIsSingleLink(
        _ rows: [TableRow]
    ) throws(GraphFileError) -> GraphFileError? {
        guard !rows.isEmpty else { return nil }
        let columns = EdgeListColumns(of: rows)
        let headingCount = columns.header?.fields.count ?? 0

        let firstLinkRows = rows.dropFirst(columns.firstLinkRowIndex).prefix(sampleSize)
        for row in firstLinkRows {
            let fields = row.nonEmptyIndices.map { row[$0] }
            guard fields.count > 1 else { continue }

            // Headings or an arrow already say what the fields are.
            let hasHeadingForEachField = row.fields.count <= headingCount
            let hasArrow = fields.contains(where: EdgeListParser.arrows.keys.contains)
            if hasHeadingForEachField || hasArrow { continue }

            if arePiecesOfList(fields) {
                throw refusal("there is more than one link here, or other text", line: row.line)
            }

            let mayBeList = fields.prefix(2).contains(where: hasNestedBrackets)
            let isDoubtful =
                mayBeList || mayBeLinks(fields[0], fields[1])
                || hasMoreThanAttributes(row, in: fields)
            guard isDoubtful else { continue }
            return GraphFileError(
                "this is read as one link, between \(fields[0].quotedExcerpt) and "
                    + "\(fields[1].quotedExcerpt): for more, write one link per line, as in 'a b'",
                line: row.line)
        }
        return nil
    }

    /// Returns true if the first two `fields` are no nodes, but parts of a longer list.
    private static func arePiecesOfList(_ fields: [String]) -> Bool {
        let names = fields.prefix(2)

        // Two links: ["a->b", "c->d"].
        if names.allSatisfy({ $0.contains("->") }) { return true }

        // A word beside a nested list: ["graph", "[[0,1],[1,2]]"]. If both names are nested lists,
        // this rule does not apply, and the caller only warns.
        let nestedListCount = names.count { name in
            let beginsWithBracket = openBracketCount(in: String(name.prefix(1))) > 0
            return beginsWithBracket && hasNestedBrackets(name)
        }
        if nestedListCount == 1 { return true }

        // Three or more pairs of names, all with the same punctuation: ["a b", "b c", "c a"]. Two
        // fields are not enough, because ["0 0", "0 1"] may link nodes named by their coordinates.
        let punctuations = fields.map { field in field.filter { !$0.isLetter && !$0.isNumber } }
        let haveSameForm = Set(punctuations).count == 1
        return fields.count > 2 && haveSameForm && fields.allSatisfy(isPairOfNames)
    }

    /// Returns true if the two names look like links themselves:
    ///
    ///     ["eu-west", "west-us"]    true: the second begins where the first ends
    ///     ["0-1", "0-2"]            true: pairs of names, with a hyphen
    ///     ["us-east", "eu-west"]    false
    private static func mayBeLinks(_ first: String, _ second: String) -> Bool {
        let firstEnds = words(in: first)
        let secondEnds = words(in: second)
        // As links, both would need two different ends.
        guard firstEnds.count == 2, firstEnds[0] != firstEnds[1],
            secondEnds.count == 2, secondEnds[0] != secondEnds[1]
        else { return false }

        let secondContinuesFirst = firstEnds[1] == secondEnds[0]
        let areBothPairs = isPairOfNames(first) && isPairOfNames(second)
        return secondContinuesFirst || (areBothPairs && first.contains("-"))
    }

    /// Returns true if `text` is two single letters (`a-b`), or two words that differ only in their
    /// digits (`n0-n1`, `0 1`). Returns false for `us-east`, and for `1.5` or `12:30`.
    private static func isPairOfNames(_ text: String) -> Bool {
        let pair = words(in: text)
        guard pair.count == 2, !text.contains("."), !text.contains(":") else { return false }

        let areSingleLetters = pair.allSatisfy { $0.count == 1 && $0.allSatisfy(\.isLetter) }
        let haveSameLetters = pair[0].filter(\.isLetter) == pair[1].filter(\.isLetter)
        return areSingleLetters || haveSameLetters
    }

    /// Returns true if `row` may have more after its two nodes than the attributes of one link.
    /// `fields` are its fields that are not empty.
    ///
    /// Attributes are plain columns, and then perhaps a dictionary: `a b 5 ms {'kind': 'fibre'}`.
    private static func hasMoreThanAttributes(_ row: TableRow, in fields: [String]) -> Bool {
        let afterNodes = fields.dropFirst(2)
        let plainColumns = afterNodes.prefix { !$0.hasPrefix("{") }

        // The dictionary is either the last fields or, if the reader of rows has already recognized
        // it and taken it out of the fields, `pythonDictionary`.
        let dictionary = afterNodes.dropFirst(plainColumns.count).joined() + row.pythonDictionary

        // `{'path': [1, 2]}` opens two brackets. A dictionary with more may hold a graph, as
        // `{'path': [[1, 2], [3, 4]]}` does.
        if dictionary.utf8.count(where: openingBrackets.contains) > 2 { return true }

        // Numbers and units, as in `a b 5 ms`, are attributes. Only the other columns are in doubt.
        let textColumns = plainColumns.filter { Double($0) == nil && !LatencyUnit.isUnit($0) }

        // A column with nested brackets may hold a graph too.
        if textColumns.contains(where: hasNestedBrackets) { return true }

        let nodeWords = fields.prefix(2).flatMap(words)
        let hasFurtherLink = textColumns.contains { mayBeFurtherLink($0, nodeWords: nodeWords) }
        if hasFurtherLink { return true }

        // Several more words suggest a sentence: `Graph with 4 nodes and 4 edges`.
        let isSplitAtSpaces = row.separator == nil
        return isSplitAtSpaces && textColumns.count { !$0.looksLikeNumber } > 1
    }

    /// Returns true if `text`, a field after the two nodes, may be another link or a part of one.
    /// `nodeWords` are the words of both nodes.
    ///
    /// The line ["dc-1", "dc-2", "link-1"] may be one link with a label. But it may also be three
    /// links: from `dc` to `1`, from `dc` to `2`, and from `link` to `1`. After these two nodes:
    ///
    ///     link-1    true: as a link, it shares its end `1` with `dc-1`
    ///     link-3    false: it shares no end
    ///     v1.2      false: a point does not join the ends of a link
    private static func mayBeFurtherLink(_ text: String, nodeWords: [Substring]) -> Bool {
        // A field such as `(2` is a piece of something longer, such as the link `(2, 3)`.
        let hasUnmatchedBracket = openBracketCount(in: text) != 0
        if hasUnmatchedBracket { return true }

        let textWords = words(in: text)
        let isPair = textWords.count == 2 && !text.contains(".")
        // Nodes of one word each, such as `a` and `b`, cannot be links themselves.
        let mayNodesBeLinks = nodeWords.count > 2
        return isPair && mayNodesBeLinks && textWords.contains(where: nodeWords.contains)
    }
}
