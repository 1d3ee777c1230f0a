/// The headings of a table with a link in each row.
extension TableRow {
    static let sourceWords: Set = [
        "source", "src", "from", "origin", "start", "sender", "parent", "tail", "von", "quelle",
        "origen", "origem", "origine",
    ]
    private static let targetWords: Set = [
        "target", "tgt", "dst", "dest", "destination", "to", "end", "receiver", "recipient",
        "child", "head", "sink", "neighbor", "neighbour", "nach", "ziel", "destino", "cible",
    ]
    static let nodeWords: Set = [
        "node", "id", "name", "vertex", "host", "site", "city", "router", "station", "airport",
    ]

    /// The columns whose headings name the two ends of a link; nil if there are none.
    var linkColumns: (source: Int, target: Int)? {
        guard let source = column(for: Self.sourceWords),
            let target = column(for: Self.targetWords), source != target
        else { return nil }
        return (source, target)
    }

    /// Returns the column with a heading such as `Source`, `from_node` or `FromNodeId`.
    private func column(for words: Set<String>) -> Int? {
        let headings = fields.prefix(100).map { field in
            String(decoding: field.utf8.prefix(40), as: UTF8.self).lowercased().filter {
                $0.isLetter || $0.isNumber
            }
        }
        return headings.firstIndex(where: words.contains)
            ?? headings.firstIndex { heading in
                words.contains { word in
                    guard heading.hasPrefix(word) || heading.hasSuffix(word) else { return false }
                    let rest =
                        heading.hasPrefix(word)
                        ? heading.dropFirst(word.count) : heading.dropLast(word.count)
                    return Self.nodeWords.contains(String(rest)) || rest == "nodeid" || rest == "ip"
                }
            }
    }

}
