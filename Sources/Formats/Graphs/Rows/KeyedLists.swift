/// Neighbour lists with a sign after each node: `a: b c`, `a -> b, c`, `a [b, c]`, YAML, or a
/// dictionary as Python, Java and Go print it.
///
/// `KeyedEntry` divides the file into *keys*, which are the nodes, and the *items* after each key.
/// This type turns the items into neighbours. The same lines could be links (`a -> b`) or settings
/// (`port: 80`), so it also notes the evidence with which `RowFileParser` decides.
struct KeyedLists {
    private typealias Token = ListScanner.Token

    /// The most words that are taken for one name, although no key has that name.
    private static var maximumWordsInName: Int { 4 }
    /// The most bytes in a word of `NeighborList.noNeighborPlaceholders`.
    private static var maximumPlaceholderLength: Int { 5 }

    private(set) var lists: [NeighborList] = []
    /// The rows above the first list.
    private(set) var titleRows: [TableRow] = []
    /// True if a line has several arrows, as a path has, and as a linked list has.
    private(set) var hasChainedArrows = false
    /// True if some neighbour is the key of a dictionary, which may also be a setting.
    private(set) var hasNestedKeys = false

    /// The sign after the nodes; empty if a bracket follows them.
    private let sign: String
    /// True if a comma or a bracket shows that several neighbours may follow the sign.
    private let hasCommasOrBrackets: Bool

    /// True for lines such as `a: b`. No edge list looks like this.
    var hasColonAfterNodes: Bool { sign == ":" }

    /// True if the lines cannot be single links with an arrow.
    var hasListNotation: Bool {
        EdgeListParser.arrows[sign] == nil || (hasCommasOrBrackets && !hasChainedArrows)
    }

    var direction: NeighborListGraph.Direction {
        guard let arrow = EdgeListParser.arrows[sign] else { return .inferredFromConnectivity }
        return arrow == .forward ? .oneWay : .bothWays
    }

    /// Reads the lists; nil if the text has another form.
    init?(_ bytes: [UInt8]) throws(GraphFileError) {
        guard var lines = try KeyedEntry.entries(in: bytes) else { return nil }
        titleRows = Self.removeTitles(from: &lines)
        guard let entries = KeyedEntry.joiningBlocks(in: lines), let first = entries.first else {
            return nil
        }

        // All lists need the same sign, which must not point from the neighbours to the node.
        let haveSameSign = entries.allSatisfy { $0.sign == first.sign || $0.items.isEmpty }
        guard haveSameSign, EdgeListParser.arrows[first.sign] != .backward else { return nil }
        sign = first.sign
        hasCommasOrBrackets = entries.contains { entry in
            entry.items.first?.kind == .openingBracket
                || entry.items.dropLast().contains { $0.kind == .comma && $0.depth == 0 }
        }

        let keys = Set(entries.compactMap(\.key))
        for entry in entries {
            var neighbors = readNeighbors(in: entry.items[...], keys: keys)
            neighbors.removeAll { Self.isPlaceholder($0.name) && !keys.contains($0.name) }
            lists.append(
                NeighborList(node: entry.key ?? "", neighbors: neighbors, line: entry.line))
        }

        shortenKeys(keys)
        // A single tuple, as in `0: (1, 2)`, is two neighbours, and not one with its weight.
        if let weighted = lists.withAttachedWeights, !entries.allSatisfy(Self.isEmptyOrOneTuple) {
            lists = weighted
        }
        splitGroups()
    }

    /// Removes the titles at the start of `entries`, and returns those that have words as items.
    private static func removeTitles(from entries: inout [KeyedEntry]) -> [TableRow] {
        var titles: [TableRow] = []
        while entries.count > 1, titles.count < RowFileParser.maximumTitleRowCount,
            entries[0].isTitle(above: entries.dropFirst())
        {
            let title = entries.removeFirst()
            let words = title.items.filter { $0.kind == .word }.map(\.text)
            if !words.isEmpty { titles.append(TableRow(fields: words, line: title.line)) }
        }
        return titles
    }

    /// Returns true for a word that stands for no neighbour, such as `NULL`.
    private static func isPlaceholder(_ name: String) -> Bool {
        name.utf8.count <= maximumPlaceholderLength
            && NeighborList.noNeighborPlaceholders.contains(name)
    }

    private static func isEmptyOrOneTuple(_ entry: KeyedEntry) -> Bool {
        let items = entry.items.filter { $0.kind != .comma }
        return items.isEmpty || (items.count == 1 && items[0].text.hasPrefix("("))
    }

    // MARK: Neighbours

    /// Reads the items after a key, such as `b c`, `New York, Boston` or `{b: 3, c: 5}`.
    ///
    /// It takes one *phrase* at a time: the words up to the next comma, bracket or sign.
    private mutating func readNeighbors(
        in items: ArraySlice<Token>, keys: Set<String>
    ) -> [NeighborList.Neighbor] {
        // If commas or brackets delimit the names, a name may have spaces. But Go prints `[b c]`
        // for two names.
        let isSpacedList =
            items.first?.kind == .openingBracket && !items.contains { $0.kind == .comma }
        let allowsSpacesInNames = hasCommasOrBrackets && !sign.isEmpty && !isSpacedList

        var neighbors: [NeighborList.Neighbor] = []
        var rest = items
        while let start = rest.firstIndex(where: { $0.kind == .word || $0.kind == .relationSymbol })
        {
            let words = rest[start...].prefix { $0.kind == .word }
            guard let lastWord = words.last else {
                // A further sign, as in `0 -> 1 -> 2`. A dash alone stands for no neighbours.
                let isLoneDash = items.count == 1 && items[start].text == "-"
                if !isLoneDash { hasChainedArrows = true }
                rest = rest[(start + 1)...]
                continue
            }
            rest = rest[words.endIndex...]

            let names = Self.names(in: words)
            let phrase = names.joined(separator: " ")
            let mayBeOneName = allowsSpacesInNames && names.count <= Self.maximumWordsInName
            let fitsName = phrase.utf8.count <= GraphBuilder.maximumNameLength
            if fitsName && (mayBeOneName || keys.contains(phrase)) {
                neighbors.append(NeighborList.Neighbor(phrase))
            } else {
                for name in names { neighbors.append(NeighborList.Neighbor(name)) }
            }
            neighbors[neighbors.count - 1].attributes = readAttributes(after: lastWord, from: &rest)
        }
        return neighbors
    }

    /// Returns the text of each word. A weight in parentheses stays with its name: `b (3)`.
    private static func names(in words: ArraySlice<Token>) -> [String] {
        var names: [String] = []
        for word in words {
            if !names.isEmpty, let tuple = word.text.tupleComponents, tuple.prefix.isEmpty,
                tuple.parts.count == 1
            {
                names[names.count - 1] += " " + word.text
            } else {
                names.append(word.text)
            }
        }
        return names
    }

    /// Reads what follows the neighbour `b` in `b: 3`, `b: {delay: 3}` or `b [delay=3]`, and
    /// removes it from `rest`.
    private mutating func readAttributes(
        after name: Token, from rest: inout ArraySlice<Token>
    ) -> [NeighborList.Attribute] {
        let isKey = rest.first?.isMemberSign ?? false
        if isKey {
            hasNestedKeys = true
            rest = rest.dropFirst()
        }

        if rest.first?.kind == .openingBracket {
            let contents = rest.dropFirst().prefix { $0.depth > name.depth }
            rest = rest[contents.endIndex...]
            return contents.attributes
        }
        guard isKey, let weight = rest.popFirst() else { return [] }
        return [("weight", weight.text)]
    }

    // MARK: Matching keys and neighbours

    /// Shortens keys such as `Node 0` or `Neighbours of A` if the lists have only `0` or `A`.
    private mutating func shortenKeys(_ keys: Set<String>) {
        guard keys.count > 1, !Self.hasNeighbor(among: keys, in: lists) else { return }

        let shortKeys = Self.withoutCommonEnds(lists.map(\.node))
        let shortKeySet = Set(shortKeys)
        let areNeighbors =
            Self.hasNeighbor(among: shortKeySet, in: lists)
            || Self.hasNeighbor(among: shortKeySet, in: lists.withAttachedWeights ?? [])
        guard areNeighbors else { return }

        for index in lists.indices { lists[index].node = shortKeys[index] }
    }

    private static func hasNeighbor(among names: Set<String>, in lists: [NeighborList]) -> Bool {
        lists.contains { list in
            list.neighbors.contains {
                $0.name.utf8.count <= GraphBuilder.maximumNameLength && names.contains($0.name)
            }
        }
    }

    /// Returns the keys without the start and the end that all of them share.
    private static func withoutCommonEnds(_ keys: [String]) -> [String] {
        let scalars = keys.map { Array($0.unicodeScalars) }
        let prefixLength = commonPrefixLength(of: scalars)
        let remainders = scalars.map { Array($0.dropFirst(prefixLength)) }
        let suffixLength = commonPrefixLength(of: remainders.map { $0.reversed() })
        return remainders.map { String(String.UnicodeScalarView($0.dropLast(suffixLength))) }
    }

    /// Returns the length of the start that all `texts` share. It ends before any digit, and before
    /// the last character of any text.
    private static func commonPrefixLength(of texts: [[Unicode.Scalar]]) -> Int {
        let lengths = texts.map { text in
            let shared = zip(text.dropLast(), texts[0]).prefix { own, other in
                own == other && !("0"..."9").contains(own)
            }
            return shared.count
        }
        return lengths.min() ?? 0
    }

    /// Splits the tuples and phrases that are several nodes.
    private mutating func splitGroups() {
        let keys = Set(lists.map(\.node))
        let areKeysTuples = lists.first?.node.tupleComponents != nil
        for index in lists.indices {
            lists[index].neighbors = lists[index].neighbors.flatMap { neighbor in
                let members = Self.members(
                    of: neighbor.name, keys: keys, splitsTuples: !areKeysTuples)
                return members?.map { NeighborList.Neighbor($0) } ?? [neighbor]
            }
        }
    }

    /// Returns the nodes in a group such as `(b, c)` or `b c`; nil if `name` is one node.
    private static func members(
        of name: String, keys: Set<String>, splitsTuples: Bool
    ) -> [String]? {
        let maximumLength = GraphBuilder.maximumNameLength + "()".utf8.count
        guard name.utf8.count <= maximumLength, name.utf8.contains(where: " (".utf8.contains),
            !keys.contains(name)
        else { return nil }

        if splitsTuples, let tuple = name.tupleComponents, tuple.prefix.isEmpty {
            return tuple.parts
        }
        let words = name.split(separator: " ").map(String.init)
        let areNodes = words.allSatisfy { keys.contains($0) || $0.looksLikeNumber }
        return areNodes ? words : nil
    }
}
