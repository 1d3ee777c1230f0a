/// One node with its neighbours in a graph file: a line, or a member of a dictionary.
///
/// In `a: b, c`, the *key* is `a`, the *sign* is the colon, and the *items* are the three tokens
/// after it: `b`, the comma and `c`. A sign may also be `=` or an arrow, or be missing before a
/// bracket: `a [b, c]`. While a bracket is open, a *line* continues across line breaks.
///
/// A *block* is a line such as `a:` with its items on indented lines below it, as in YAML. A
/// *title* is a line above the first node, such as `Adjacency list:`.
struct KeyedEntry {
    typealias Token = ListScanner.Token

    /// The `sign` that is recorded for `a:b,c`, which has no space after its colon. It differs from
    /// `:` because such a line is weaker evidence of a list: it may be an address with a port.
    private static let tightColonSign = "::"
    private static let bullets = ["-", "*", "•"]
    /// The words that suggest that a key is a title.
    private static let titleWords: Set = [
        "adjacency", "edges", "graph", "links", "list", "name", "network", "node", "nodes",
        "topology", "vertex", "vertices",
    ]

    /// The text before the sign; nil if the line has no key, or if `key(of:)` finds it too long.
    private(set) var key: String?
    /// Empty if there is none, as in `a [b, c]`.
    private(set) var sign = ""
    private(set) var items: [Token]
    let line: Int
    /// The column at which the line begins; one more if it begins with a bullet.
    private let indent: Int

    /// True for a line such as `a:`.
    private var opensBlock: Bool { sign == ":" && items.isEmpty }

    // MARK: Reading

    /// Returns the entries of a file in one of two forms:
    ///
    ///     {a: [b], b: [a]}    a dictionary that ends the file, perhaps below a title:
    ///                         an entry for each member
    ///     a: b                any other lists: an entry for each line
    ///     b: a
    ///
    /// Returns nil as soon as a line shows that the file has another form, such as a matrix. Throws
    /// if the file is clearly meant to have one of these forms, but has a mistake.
    static func entries(in bytes: [UInt8]) throws(GraphFileError) -> [KeyedEntry]? {
        var scanner = ListScanner(bytes)
        var entries: [KeyedEntry] = []
        var hasBlock = false
        while let line = scanner.nextLine() {
            let isNearTop = entries.count < RowFileParser.maximumTitleRowCount

            // 1. A dictionary near the top, such as `graph = {a: [b]}`, may be the whole graph.
            if isNearTop, let members = members(ofDictionary: line[...]),
                mayBeWholeGraph(line[...], below: entries)
            {
                var lookahead = scanner
                guard let nextLine = lookahead.nextLine() else { return members }

                // A line follows. That is an error after a bare `{a: [b]}`. But `a = {b: 3}` may be
                // the first of many lists, and is read below like any other line.
                let isBareDictionary = line[0].kind == .openingBracket
                if isBareDictionary {
                    throw GraphFileError(
                        "expected nothing after the dictionary", line: nextLine[0].line)
                }
            }

            let isYAMLDocumentStart = line.count == 1 && line[0].text == "---"
            if isYAMLDocumentStart { continue }

            // 2. The file has ended inside a bracket. That is an error in `a: [b, c` and in
            // `{0: [1`. Any other such line may belong to another form.
            let entry = entry(ofLine: line[...])
            if scanner.bracketDepth > 0 {
                let isListOrDictionary = entry.sign == ":" || line[0].text == "{"
                guard isListOrDictionary else { return nil }
                throw GraphFileError("a bracket is not closed", line: entry.line)
            }

            if entry.opensBlock { hasBlock = true }

            // 3. A line without a key must be a title (near the top), an item of a block (`- b`
            // below `a:`), or a node without neighbours (`c` below `a: b`).
            if entry.key == nil {
                let isLoneNode = line.count == 1 && entries.last?.key != nil
                guard isNearTop || hasBlock || isLoneNode else { return nil }
            }
            entries.append(entry)
        }
        return entries
    }

    /// Returns the members of a line such as `{0: [1, 2], 1: [0]}`; nil if it is no dictionary.
    private static func members(ofDictionary line: ArraySlice<Token>) -> [KeyedEntry]? {
        guard let tokens = line.collectionLiteralContents else { return nil }

        // Each sign directly within the brackets must be a member sign. The token before it must be
        // a word, which is its key. The first key must be the first token.
        var keyIndices: [Int] = []
        var earliestKeyIndex = tokens.startIndex
        for index in tokens.indices
        where tokens[index].depth == 1 && tokens[index].kind == .relationSymbol {
            let keyIndex = index - 1
            guard keyIndex >= earliestKeyIndex, tokens[keyIndex].kind == .word,
                tokens[index].isMemberSign
            else { return nil }
            keyIndices.append(keyIndex)
            earliestKeyIndex = index + 1
        }
        guard keyIndices.first == tokens.startIndex else { return nil }

        // A value lasts from after the sign until the next key.
        let valueEnds = keyIndices.dropFirst() + [tokens.endIndex]
        return zip(keyIndices, valueEnds).map { keyIndex, valueEnd in
            let key = tokens[keyIndex]
            let items = Array(tokens[(keyIndex + 2)..<valueEnd])
            return KeyedEntry(key: key.text, sign: ":", items: items, line: key.line, indent: 0)
        }
    }

    /// Returns true if `line`, a dictionary, may be the whole graph, so that the lines `above` are
    /// only titles or other code. Returns false if `line` is the list of one more node.
    ///
    ///     above         line                result
    ///     n = 5         graph = {a: [b]}    true: there are no neighbours above
    ///     0 = {2: 3}    1 = {0: 3}          false: a number is a node, not a variable
    ///     a = {b: 3}    b = {a: 3}          false: each neighbour has a line of its own
    ///     x = [p, q]    graph = {a: [b]}    true: `p`, `q` and `a` have no lines
    private static func mayBeWholeGraph(
        _ line: ArraySlice<Token>, below above: [KeyedEntry]
    ) -> Bool {
        if above.isEmpty { return true }

        let entry = entry(ofLine: line)
        let listsAbove = above.filter { $0.sign == entry.sign }
        let neighborsAbove = listsAbove.flatMap(\.bracketedNames)
        // Only a key and lists of neighbours above it can show that `line` is a node's list.
        guard let key = entry.key, !neighborsAbove.isEmpty else { return true }

        let isKeyNumber = Int(key) != nil
        if isKeyNumber { return false }

        let keys = Set(listsAbove.compactMap(\.key) + [key])
        let areAllNeighborsKeys =
            keys.isSuperset(of: neighborsAbove) && keys.isSuperset(of: entry.bracketedNames)
        return !areAllNeighborsKeys
    }

    /// The names within the outermost brackets: `b` and `c` for `[b, c]` or `{b: 3, c: 5}`.
    private var bracketedNames: [String] {
        zip(items, items.dropFirst()).compactMap { previous, token in
            // A word after `:`, `=` or `=>` is a value, such as the 3 in `b: 3`.
            let isName = token.kind == .word && token.depth == 1 && !previous.isMemberSign
            return isName ? token.text : nil
        }
    }

    /// Divides a line such as `a: b, c`. A line of no known form has only items.
    private static func entry(ofLine line: ArraySlice<Token>) -> KeyedEntry {
        let first = line[line.startIndex]
        let hasBullet = bullets.contains(first.text)
        let tokens = hasBullet ? line.dropFirst() : line
        // YAML allows `- b` directly below `a:`, so the bullet itself counts as indentation.
        let indent = hasBullet ? first.column + 1 : first.column
        var entry = KeyedEntry(items: Array(tokens), line: first.line, indent: indent)

        // The words at the start are the key if a sign or a list in brackets follows them.
        let words = tokens.prefix { $0.kind == .word }
        guard !words.isEmpty else { return entry }
        let rest = tokens[words.endIndex...]

        if let sign = rest.first, sign.kind == .relationSymbol {
            // `New York: Boston` or `a -> b, c`
            entry.key = key(of: words)
            entry.sign = sign.text
            entry.items = Array(rest.dropFirst())
        } else if words.count == 1 && isBracketedList(rest) {
            // `a [b, c]`
            entry.key = key(of: words)
            entry.items = Array(rest)
        } else {
            // `a:b,c`, or a line without a key
            entry.splitAtTightColon()
        }
        return entry
    }

    /// Returns the words as one name; nil if that is too long.
    private static func key(of words: ArraySlice<Token>) -> String? {
        let key = words.map(\.text).joined(separator: " ")
        return key.utf8.count <= GraphBuilder.maximumNameLength ? key : nil
    }

    /// Returns true for `[b, c]`, but not for `[b] c`.
    private static func isBracketedList(_ tokens: ArraySlice<Token>) -> Bool {
        tokens.first?.kind == .openingBracket && tokens.collectionLiteralContents != nil
            && tokens.last?.kind != .word
    }

    /// Splits the first word of `a:b,c`, which is `a:b`, into the key and the first item. Does
    /// nothing if a later item has a colon too, as in `host:80 host:81`.
    private mutating func splitAtTightColon() {
        let halves = items[0].text.utf8.split(separator: UInt8(ascii: ":"))
        guard halves.count == 2, !items.dropFirst().contains(where: { $0.text.contains(":") })
        else { return }

        key = String(Substring(halves[0]))
        sign = Self.tightColonSign
        items[0].text = String(Substring(halves[1]))
    }

    // MARK: Titles

    /// Returns true for a first line such as `5`, `Adjacency list:` or `nodes: 5`. The first rule
    /// that applies decides:
    ///
    /// 1. A line without a key is a title.
    /// 2. A key that is among the items below is a node.
    /// 3. A key without items is a title if all other lines are indented below it.
    /// 4. A key is a title if it has one of `titleWords` that the file's last key lacks. So
    ///    `Node 0` is no title above `Node 1`.
    func isTitle(above rest: ArraySlice<KeyedEntry>) -> Bool {
        guard let key else { return true }

        let isNeighbor = rest.contains { entry in entry.items.contains { $0.text == key } }
        if isNeighbor { return false }

        // Rule 3, as for `peers:` above an indented `a: b`. It does not apply to the node `a:`
        // above `- b`, whose next line has no key. Nor does it apply above an unindented `- b: 3`,
        // whose bullet alone adds 1 to `indent`.
        let enclosesRest =
            items.isEmpty && rest.first?.key != nil && rest.allSatisfy { $0.indent > indent + 1 }
        if enclosesRest { return true }

        // Rule 4.
        let ownWords = Self.words(in: key).subtracting(Self.words(in: rest.last?.key ?? ""))
        return !ownWords.isDisjoint(with: Self.titleWords)
    }

    private static func words(in key: String) -> Set<String> {
        Set(key.lowercased().split(separator: " ").map(String.init))
    }

    // MARK: Blocks

    /// Returns one entry per node, each with a key; nil if a line belongs to no node.
    ///
    /// The lines of a block become items of the line that opens it: `a:` above `- b` and `- c`
    /// becomes `a: b, c,`. Outside a block, a single word is a node without neighbours.
    static func joiningBlocks(in entries: [KeyedEntry]) -> [KeyedEntry]? {
        var joined: [KeyedEntry] = []
        // The indent of the line that opened the current block; nil outside a block.
        var blockIndent: Int?
        for var entry in entries {
            if let blockIndent, entry.indent > blockIndent {
                joined[joined.count - 1].items += entry.tokensInBlock
                continue
            }

            // Outside a block, a line without a key must be a single word, and not the first line.
            if entry.key == nil {
                guard !joined.isEmpty, let name = entry.singleName else { return nil }
                entry.key = name
                entry.items = []
            }
            blockIndent = entry.opensBlock ? entry.indent : nil
            joined.append(entry)
        }

        // `KeyedLists` takes the first entry's sign for that of the file. But an empty first list,
        // such as `a:` above `b -> a, c`, may have another sign, so it gets that of the first
        // list with items.
        if let firstFilled = joined.first(where: { !$0.items.isEmpty }) {
            joined[0].sign = firstFilled.sign
        }
        return joined
    }

    /// The only item, if it is a word that is short enough for a name.
    private var singleName: String? {
        guard items.count == 1, items[0].kind == .word else { return nil }
        let name = items[0].text
        return name.utf8.count <= GraphBuilder.maximumNameLength ? name : nil
    }

    /// A line of a block as items of the line that opens the block: `b,` for `- b`, and `b: 3,` for
    /// `b: 3`.
    private var tokensInBlock: [Token] {
        func token(_ kind: Token.Kind, _ text: String) -> Token {
            Token(kind: kind, text: text, line: line, column: 0, depth: 0)
        }

        var tokens: [Token] = []
        if let key { tokens = [token(.word, key), token(.relationSymbol, ":")] }
        tokens += items
        tokens.append(token(.comma, ","))
        return tokens
    }
}
