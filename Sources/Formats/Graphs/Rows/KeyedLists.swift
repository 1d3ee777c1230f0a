/// Neighbour lists with a sign after each node: `a: b c`, `a -> b, c`, `a [b, c]`, YAML, or a
/// dictionary as Python, Java and Go print it.
struct KeyedLists {
    private typealias Token = ListScanner.Token

    /// A line, or a member of a dictionary.
    private struct Entry {
        /// The text before the sign; nil if there is no sign.
        var key: String?
        var sign = ""
        var items: [Token]
        let line: Int
        let indent: Int
    }

    /// The sign of an entry such as `a:b,c`, which may also be an address with a port.
    private static let tightColon = "::"
    private static let titleWords: Set = [
        "adjacency", "edges", "graph", "links", "list", "name", "network", "node", "nodes",
        "topology", "vertex", "vertices",
    ]

    private(set) var lists: [NeighborList] = []
    /// The rows above the first list.
    private(set) var titleRows: [TableRow] = []
    /// The sign after the nodes; empty if a bracket follows them.
    private let sign: String
    /// True if a comma or a bracket shows that several neighbours may follow the sign.
    private var hasListSyntax = false
    /// True if a line has several arrows, as a path has, and as a linked list has.
    private(set) var hasChainedArrows = false
    /// True if some neighbour is the key of a dictionary, which may also be a setting.
    private(set) var hasNestedKeys = false

    /// True if no edge list looks like this.
    var hasColonAfterNodes: Bool { sign == ":" }

    /// True if the lines cannot be single links with an arrow.
    var hasListNotation: Bool {
        EdgeListParser.arrows[sign] == nil || hasListSyntax && !hasChainedArrows
    }

    var direction: NeighborListGraph.Direction {
        EdgeListParser.arrows[sign].map { $0.backward ? .bothWays : .oneWay }
            ?? .inferredFromConnectivity
    }

    /// Reads the lists; nil if the text has another form.
    init?(_ bytes: [UInt8]) throws(GraphFileError) {
        guard var entries = try Self.entries(in: bytes) else { return nil }
        while entries.count > 1, titleRows.count < RowFileParser.maximumTitleRowCount,
            Self.isTitle(entries[0], above: entries.dropFirst())
        {
            let title = entries.removeFirst()
            let words = title.items.filter { $0.kind == .word }.map(\.text)
            if !words.isEmpty { titleRows.append(TableRow(fields: words, line: title.line)) }
        }
        guard let nested = Self.nested(entries), let first = nested.first,
            nested.allSatisfy({ $0.sign == first.sign || $0.items.isEmpty }),
            EdgeListParser.arrows[first.sign]?.forward != false
        else { return nil }
        sign = first.sign
        hasListSyntax = nested.contains { entry in
            entry.items.first?.kind == .openingBracket
                || entry.items.dropLast().contains { $0.kind == .comma && $0.depth == 0 }
        }
        let keys = Set(nested.compactMap(\.key))
        for entry in nested {
            let neighbors = neighbors(in: entry.items[...], keys: keys).filter {
                $0.name.utf8.count > 5 || !NeighborList.noNeighborPlaceholders.contains($0.name)
                    || keys.contains($0.name)
            }
            lists.append(
                NeighborList(node: entry.key ?? "", neighbors: neighbors, line: entry.line))
        }
        removeCommonWords(of: keys)
        lists = lists.withAttachedWeights.flatMap { areTuplesLists(nested) ? nil : $0 } ?? lists
        splitGroups()
    }

    // MARK: Entries

    /// Returns the entries; nil as soon as a line shows that the file has another form.
    private static func entries(in bytes: [UInt8]) throws(GraphFileError) -> [Entry]? {
        var scanner = ListScanner(bytes)
        var entries: [Entry] = []
        var opensBlock = false
        while let line = scanner.nextLine() {
            if entries.count < RowFileParser.maximumTitleRowCount,
                let members = members(of: line[...])
            {
                var rest = scanner
                guard let next = rest.nextLine() else { return members }
                if line[0].kind == .openingBracket {
                    throw GraphFileError(
                        "expected nothing after the dictionary", line: next[0].line)
                }
            }
            if line.count == 1 && line[0].text == "---" { continue }
            let entry = Self.entry(of: line[...])
            guard scanner.bracketDepth == 0 else {
                guard entry.sign == ":" || line[0].text == "{" else { return nil }
                throw GraphFileError("a bracket is not closed", line: entry.line)
            }
            opensBlock = opensBlock || entry.sign == ":" && entry.items.isEmpty
            guard
                entry.key != nil || entries.count < RowFileParser.maximumTitleRowCount || opensBlock
                    || line.count == 1 && entries.last?.key != nil
            else { return nil }
            entries.append(entry)
        }
        return entries
    }

    /// Returns the members of the dictionary that the line is; nil if it is none.
    private static func members(of line: ArraySlice<Token>) -> [Entry]? {
        guard let tokens = line.collectionLiteralContents else { return nil }
        var signs: [Int] = []
        for index in tokens.indices
        where tokens[index].depth == 1 && tokens[index].kind == .relationSymbol {
            guard index > signs.last.map({ $0 + 1 }) ?? tokens.startIndex,
                [":", "=", "=>"].contains(tokens[index].text), tokens[index - 1].kind == .word
            else { return nil }
            signs.append(index)
        }
        guard signs.first == tokens.startIndex + 1 else { return nil }
        return zip(signs, signs.dropFirst() + [tokens.endIndex + 1]).map { sign, next in
            let key = tokens[sign - 1]
            let items = Array(tokens[(sign + 1)..<(next - 1)])
            return Entry(key: key.text, sign: ":", items: items, line: key.line, indent: 0)
        }
    }

    private static func entry(of line: ArraySlice<Token>) -> Entry {
        let first = line[line.startIndex]
        let tokens = ["-", "*", "•"].contains(first.text) ? line.dropFirst() : line
        // The items of a YAML list need not be indented.
        let indent = first.column + (tokens.count < line.count ? 1 : 0)
        var entry = Entry(items: Array(tokens), line: first.line, indent: indent)
        let words = tokens.prefix { $0.kind == .word }
        guard var word = words.first else { return entry }
        let rest = tokens[words.endIndex...]
        let halves = word.text.utf8.split(separator: 0x3A).map { String(Substring($0)) }
        if let next = rest.first, next.kind == .relationSymbol {
            (entry.sign, entry.items) = (next.text, Array(rest.dropFirst()))
        } else if words.count == 1, rest.first?.kind == .openingBracket,
            rest.collectionLiteralContents != nil,
            rest.last?.kind != .word
        {
            entry.items = Array(rest)
        } else if halves.count == 2, !tokens.dropFirst().contains(where: { $0.text.contains(":") })
        {
            word.text = halves[1]
            entry.items[0] = word
            (entry.key, entry.sign) = (halves[0], tightColon)
            return entry
        } else {
            return entry
        }
        let key = words.map(\.text).joined(separator: " ")
        if key.utf8.count <= GraphBuilder.maximumNameLength { entry.key = key }
        return entry
    }

    /// Returns true for a first line such as `5`, `Adjacency list:` or `nodes: 5`.
    private static func isTitle(_ entry: Entry, above rest: ArraySlice<Entry>) -> Bool {
        guard let key = entry.key else { return true }
        guard !rest.contains(where: { $0.items.contains { $0.text == key } }) else { return false }
        if entry.items.isEmpty && rest.first?.key != nil
            && rest.allSatisfy({ $0.indent > entry.indent + 1 })
        {
            return true
        }
        let words = { (key: String?) in
            Set((key ?? "").lowercased().split(separator: " ").map(String.init))
        }
        return !words(key).subtracting(words(rest.last?.key)).isDisjoint(with: titleWords)
    }

    /// Returns the entries with the lines that are indented below them; nil if a line is left.
    private static func nested(_ entries: [Entry]) -> [Entry]? {
        var result: [Entry] = []
        var blockIndent: Int?
        for var entry in entries {
            let token = { [line = entry.line] (kind: Token.Kind, text: String) in
                Token(kind: kind, text: text, line: line, column: 0, depth: 0)
            }
            if let blockIndent, entry.indent > blockIndent {
                let member =
                    entry.key.map { [token(.word, $0), token(.relationSymbol, ":")] } ?? []
                result[result.count - 1].items += member + entry.items + [token(.comma, ",")]
                continue
            }
            if entry.key == nil {
                guard entry.items.count == 1, entry.items[0].kind == .word, !result.isEmpty,
                    entry.items[0].text.utf8.count <= GraphBuilder.maximumNameLength
                else { return nil }
                (entry.key, entry.items) = (entry.items[0].text, [])
            }
            blockIndent = entry.sign == ":" && entry.items.isEmpty ? entry.indent : nil
            result.append(entry)
        }
        // An empty list says nothing about the signs in the other lines.
        if result.first?.items.isEmpty == true,
            let other = result.first(where: { !$0.items.isEmpty })
        {
            result[0].sign = other.sign
        }
        return result
    }

    // MARK: Neighbours

    private mutating func neighbors(
        in items: ArraySlice<Token>, keys: Set<String>
    ) -> [NeighborList.Neighbor] {
        var neighbors: [NeighborList.Neighbor] = []
        var rest = items
        let hasCommas = items.contains { $0.kind == .comma }
        while let start = rest.firstIndex(where: { $0.kind == .word || $0.kind == .relationSymbol })
        {
            let words = rest[start...].prefix { $0.kind == .word }
            rest = rest[max(words.endIndex, start + 1)...]
            guard let last = words.last else {
                hasChainedArrows = hasChainedArrows || items[start].text != "-" || items.count > 1
                continue
            }
            var names: [String] = []
            for word in words {
                // A weight may follow in parentheses.
                if !names.isEmpty, let tuple = word.text.tupleComponents, tuple.prefix.isEmpty,
                    tuple.parts.count == 1
                {
                    names[names.count - 1] += " " + word.text
                } else {
                    names.append(word.text)
                }
            }
            let phrase = names.joined(separator: " ")
            let isOneName =
                phrase.utf8.count <= GraphBuilder.maximumNameLength
                && (keys.contains(phrase)
                    || hasListSyntax && sign != "" && names.count < 5
                        && (hasCommas || items.first?.kind != .openingBracket))
            neighbors += (isOneName ? [phrase] : names).map { NeighborList.Neighbor($0) }
            let isMember =
                rest.first?.kind == .relationSymbol && [":", "=", "=>"].contains(rest.first?.text)
            hasNestedKeys = hasNestedKeys || isMember
            if isMember { rest = rest.dropFirst() }
            if rest.first?.kind == .openingBracket {
                let inner = rest.dropFirst().prefix { $0.depth > last.depth }
                neighbors[neighbors.count - 1].attributes = inner.attributes
                rest = rest[inner.endIndex...]
            } else if isMember, let weight = rest.popFirst() {
                neighbors[neighbors.count - 1].attributes = [("weight", weight.text)]
            }
        }
        return neighbors
    }

    /// Returns true if each entry has just one tuple, as in `0: (1, 2)`, and no brackets around it.
    private func areTuplesLists(_ entries: [Entry]) -> Bool {
        entries.allSatisfy { entry in
            let items = entry.items.filter { $0.kind != .comma }
            return items.isEmpty || items.count == 1 && items[0].text.hasPrefix("(")
        }
    }

    /// Shortens keys such as `Node 0` or `Neighbours of A` if the lists have only `0` or `A`.
    private mutating func removeCommonWords(of keys: Set<String>) {
        guard keys.count > 1, !hasNeighbor(in: keys) else { return }
        let scalars = lists.map { Array($0.node.unicodeScalars) }
        func commonCount(_ texts: [[Unicode.Scalar]]) -> Int {
            texts.map { text in
                zip(text.dropLast(), texts[0]).prefix { $0 == $1 && !("0"..."9").contains($0) }
                    .count
            }.min() ?? 0
        }
        let rests = scalars.map { [count = commonCount(scalars)] in Array($0.dropFirst(count)) }
        let suffixCount = commonCount(rests.map { $0.reversed() })
        let short = rests.map { String(String.UnicodeScalarView($0.dropLast(suffixCount))) }
        let weighted = lists.withAttachedWeights ?? []
        guard hasNeighbor(in: Set(short)) || hasNeighbor(in: Set(short), of: weighted) else {
            return
        }
        for index in lists.indices { lists[index].node = short[index] }
    }

    private func hasNeighbor(in names: Set<String>, of lists: [NeighborList]? = nil) -> Bool {
        (lists ?? self.lists).contains { list in
            list.neighbors.contains {
                $0.name.utf8.count <= GraphBuilder.maximumNameLength && names.contains($0.name)
            }
        }
    }

    /// Splits the tuples and phrases that are several nodes.
    private mutating func splitGroups() {
        let keys = Set(lists.map(\.node))
        let areKeysTuples = lists.first?.node.tupleComponents != nil
        for index in lists.indices {
            lists[index].neighbors = lists[index].neighbors.flatMap { neighbor in
                guard neighbor.name.utf8.count <= GraphBuilder.maximumNameLength + 2,
                    neighbor.name.utf8.contains(where: " (".utf8.contains),
                    !keys.contains(neighbor.name)
                else { return [neighbor] }
                if let tuple = neighbor.name.tupleComponents, tuple.prefix.isEmpty, !areKeysTuples {
                    return tuple.parts.map { NeighborList.Neighbor($0) }
                }
                let words = neighbor.name.split(separator: " ").map(String.init)
                return words.allSatisfy { keys.contains($0) || $0.looksLikeNumber }
                    ? words.map { NeighborList.Neighbor($0) } : [neighbor]
            }
        }
    }
}
