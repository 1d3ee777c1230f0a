/// Neighbour lists such as `a: b c`, `a -> b, c`, `a [b, c]`, YAML, or a dictionary as Python, Java
/// and Go print it.
///
/// This type turns the items of each `KeyedEntry` into neighbours. Dashes count as arrows in both
/// directions: `a -- b`, `a - b`. The same lines could be links (`a -> b`) or settings (`port:
/// 80`), so it also notes the evidence with which `RowFileParser` decides.
struct KeyedLists {
    private typealias Token = ListScanner.Token

    /// The most words in a neighbour's name, such as `Rio de Janeiro`, unless a key has that name.
    private static var maximumWordsInName: Int { 4 }
    /// The most bytes in a word of `NeighborList.noNeighborPlaceholders`.
    private static var maximumPlaceholderLength: Int { 5 }

    private(set) var lists: [NeighborList] = []
    /// The values in the titles above the first list, such as the `5` of `nodes: 5`.
    private(set) var titleRows: [TableRow] = []
    /// True if a line has a further arrow, as in `a: b -> c`. The line `0 -> 1 -> 2` may be a path,
    /// or the neighbours of 0.
    private(set) var hasChainedArrows = false
    /// True if some neighbour has a value, as `b` has in `a: {b: 3}`. That may be a link with its
    /// weight, or a nested setting.
    private(set) var hasNestedKeys = false

    /// The sign after the nodes, such as `:` or `->`; empty if a bracket follows them.
    private let sign: String
    /// True if a comma or a bracket shows that several neighbours may follow the sign.
    private let hasCommasOrBrackets: Bool

    /// True for lines such as `a: b`. No edge list looks like this.
    var hasColonAfterNodes: Bool { sign == ":" }

    /// True if the punctuation shows that the lines are lists, and not links with arrows.
    ///
    ///     a: b              true: the sign is no arrow
    ///     a -> b, c         true: the arrow leads to a list
    ///     a -> b            false
    ///     a -> b, c -> d    false: with a second arrow, the comma may separate two links
    var hasListNotation: Bool {
        let isSignAnArrow = EdgeListParser.arrows[sign] != nil
        guard isSignAnArrow else { return true }
        return hasCommasOrBrackets && !hasChainedArrows
    }

    /// The direction of the links. Only an arrow states it; with `a: b`, it has to be inferred.
    var direction: NeighborListGraph.Direction {
        guard let arrow = EdgeListParser.arrows[sign] else { return .inferredFromConnectivity }
        return arrow == .forward ? .oneWay : .bothWays
    }

    /// Nil if the text has another form.
    init?(_ bytes: [UInt8]) throws(GraphFileError) {
        guard var lineEntries = try KeyedEntry.entries(in: bytes) else { return nil }
        titleRows = Self.removeTitles(from: &lineEntries)

        guard let entries = KeyedEntry.joiningBlocks(in: lineEntries), let first = entries.first
        else { return nil }

        // All lists with items need the same sign, which must not be a backward arrow (`a <- b`).
        let haveSameSign = entries.allSatisfy { $0.sign == first.sign || $0.items.isEmpty }
        guard haveSameSign, EdgeListParser.arrows[first.sign] != .backward else { return nil }
        sign = first.sign
        hasCommasOrBrackets = entries.contains(where: Self.showsSeveralItems)

        let keys = Set(entries.compactMap(\.key))
        for entry in entries {
            var neighbors = readNeighbors(in: entry.items[...], keys: keys)
            // `a: None` has no neighbour, unless a node is called `None`.
            neighbors.removeAll { Self.isPlaceholder($0.name) && !keys.contains($0.name) }
            lists.append(
                NeighborList(node: entry.key ?? "", neighbors: neighbors, line: entry.line))
        }

        Self.matchNeighbors(in: &lists, of: entries)
        try Self.checkKeysAreNames(in: lists)
    }

    /// Returns true for `a [b c]` and `a: b, c`. A comma at the end of the line does not count.
    private static func showsSeveralItems(_ entry: KeyedEntry) -> Bool {
        entry.items.first?.kind == .openingBracket
            || entry.items.dropLast().contains { $0.kind == .comma && $0.depth == 0 }
    }

    /// Removes titles such as `Adjacency list:` and `nodes: 5` from the start of `entries`. Returns
    /// the words after their signs: no row for `Adjacency list:`, and the row `5` for `nodes: 5`.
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

    // MARK: Neighbours

    /// Reads the items after a key, such as `b c`, `New York, Boston` or `{b: 3, c: 5}`.
    ///
    /// It takes one *phrase* at a time: the words up to the next comma, bracket or sign.
    private mutating func readNeighbors(
        in items: ArraySlice<Token>, keys: Set<String>
    ) -> [NeighborList.Neighbor] {
        // A name may have spaces only if the file has a sign, and commas or brackets:
        //
        //     a: New York, Boston    two names
        //     a: b c                 two names, if no line has commas or brackets
        //     a [b c, d]             three names, since there is no sign
        //     a: [b c]               two names: Go prints a list with spaces in place of commas
        let isSpacedList =
            items.first?.kind == .openingBracket && !items.contains { $0.kind == .comma }
        let allowsSpacesInNames = hasCommasOrBrackets && !sign.isEmpty && !isSpacedList

        var neighbors: [NeighborList.Neighbor] = []
        var rest = items
        while let start = rest.firstIndex(where: { $0.kind == .word || $0.kind == .relationSymbol })
        {
            let words = rest[start...].prefix { $0.kind == .word }
            guard let lastWord = words.last else {
                // The token at `start` is no word but a further sign, as in `0 -> 1 -> 2`. The dash
                // in `a: -` is scanned as a sign too, but only says that `a` has no neighbours.
                let isLoneDash = items.count == 1 && items[start].text == "-"
                if !isLoneDash { hasChainedArrows = true }
                rest = rest[(start + 1)...]
                continue
            }
            rest = rest[words.endIndex...]

            // The phrase is one neighbour if it may be one name, or if it is a key: `New York` in a
            // file with a line `New York: …`. Otherwise, each of its words is a neighbour.
            let names = Self.names(in: words)
            let phrase = names.joined(separator: " ")
            let mayBeOneName = allowsSpacesInNames && names.count <= Self.maximumWordsInName
            let fitsName = phrase.utf8.count <= GraphBuilder.maximumNameLength
            if fitsName && (mayBeOneName || keys.contains(phrase)) {
                neighbors.append(NeighborList.Neighbor(phrase))
            } else {
                for name in names { neighbors.append(NeighborList.Neighbor(name)) }
            }

            // Attributes after the phrase belong to its last neighbour.
            neighbors[neighbors.count - 1].attributes = readAttributes(after: lastWord, from: &rest)
        }
        return neighbors
    }

    /// Returns the text of each word. A weight in parentheses stays with its name: `b (3)`.
    private static func names(in words: ArraySlice<Token>) -> [String] {
        var names: [String] = []
        for word in words {
            // A weight such as `(3)` is a tuple with one part and nothing before its parenthesis.
            // `(c, 3)` has two parts, and `c(3)` has the prefix `c`: both are further neighbours.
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

        // Brackets hold named attributes. Otherwise, the value of a key is the weight.
        if rest.first?.kind == .openingBracket {
            let contents = rest.dropFirst().prefix { $0.depth > name.depth }
            rest = rest[contents.endIndex...]
            return contents.attributes
        }
        guard isKey, let weight = rest.popFirst() else { return [] }
        return [("weight", weight.text)]
    }

    // MARK: Matching neighbours to keys

    /// Gives each node the same name as a neighbour and as a key, in two steps:
    ///
    /// 1. Neighbours lose the weights that are attached to their names: `b(3)` becomes `b`.
    /// 2. A neighbour that is several nodes is split: `(1, 2)` becomes `1` and `2`.
    ///
    /// Each list was read from one of `entries`.
    private static func matchNeighbors(in lists: inout [NeighborList], of entries: [KeyedEntry]) {
        if let weighted = lists.withAttachedWeights {
            // `(1, 2)` may be the neighbour 1 with the weight 2, or the neighbours 1 and 2:
            //
            //     0: (1, 2), (3, 4)    weights, because some list has several tuples
            //     0: (1, 2)            neighbours, if every list is one tuple or empty
            let areTuplesWholeLists = entries.allSatisfy(isEmptyOrOneTuple)
            if !areTuplesWholeLists { lists = weighted }
        }

        splitGroups(in: &lists)
    }

    private static func isEmptyOrOneTuple(_ entry: KeyedEntry) -> Bool {
        let items = entry.items.filter { $0.kind != .comma }
        return items.isEmpty || (items.count == 1 && items[0].text.hasPrefix("("))
    }

    /// Throws if the keys are like `Node 0` or `Neighbours of A`, whereas the lists have only `0`
    /// or `A`. Each node would otherwise become two.
    private static func checkKeysAreNames(in lists: [NeighborList]) throws(GraphFileError) {
        guard lists.count > 1 else { return }

        // The start that all keys share, up to a digit: `Node ` for `Node 10` and `Node 11`.
        var start = lists[0].node.prefix { !$0.isNumber }
        for list in lists {
            while !list.node.hasPrefix(start) { start = start.dropLast() }
        }
        guard !start.isEmpty else { return }

        // Text that is too long for a name is not even hashed.
        let names = lists.flatMap(\.neighbors).map(\.name)
        let neighbors = Set(names.filter { $0.utf8.count <= GraphBuilder.maximumNameLength })
        guard !lists.contains(where: { neighbors.contains($0.node) }) else { return }

        for list in lists {
            let name = String(list.node.dropFirst(start.count).prefix { $0 != " " })
            guard neighbors.contains(name) else { continue }
            throw GraphFileError(
                "\(list.node.quotedExcerpt) is called \(name.quotedExcerpt) in the lists: write "
                    + "each node with the same name everywhere, as in 'a: b, c'", line: list.line)
        }
    }

    /// Splits each neighbour that is several nodes, as in `0: (1, 2)`. A tuple stays whole if the
    /// keys are tuples too, as in `(0, 0): (0, 1), (1, 0)`.
    private static func splitGroups(in lists: inout [NeighborList]) {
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
        // Text that is too long for a name in parentheses is left whole.
        let maximumLength = GraphBuilder.maximumNameLength + "()".utf8.count
        guard name.utf8.count <= maximumLength else { return nil }

        // A group has a space or a parenthesis. A name with a list of its own is always one node.
        let hasSpaceOrParenthesis = name.utf8.contains(where: " (".utf8.contains)
        guard hasSpaceOrParenthesis, !keys.contains(name) else { return nil }

        // `(b, c)` is split, but not `f(b, c)`.
        if splitsTuples, let tuple = name.tupleComponents, tuple.prefix.isEmpty {
            return tuple.parts
        }

        // `b c` is split if each word is a key or a number. Otherwise it is a name like `New York`.
        let words = name.split(separator: " ").map(String.init)
        let areNodes = words.allSatisfy { keys.contains($0) || $0.looksLikeNumber }
        return areNodes ? words : nil
    }
}
