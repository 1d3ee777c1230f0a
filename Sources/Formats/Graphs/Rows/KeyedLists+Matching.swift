/// Corrects the names in neighbour lists, so that a node has the same name as a neighbour and as a
/// *key*, the owner of a list (`NeighborList.node`). For example, the key in `Node 0: 1, 2` is the
/// neighbour `0` in `Node 1: 0`.
///
/// A *tuple* is text in parentheses, such as `(1, 2)`, which the scanner has kept as one word.
extension KeyedLists {
    /// Corrects `lists` in three steps:
    ///
    /// 1. Keys lose the words that neighbours lack: `Node 0` becomes `0`.
    /// 2. Neighbours lose the weights that are attached to their names: `b(3)` becomes `b`.
    /// 3. A neighbour that is several nodes is split: `(1, 2)` becomes `1` and `2`.
    ///
    /// Each list was read from one of `entries`, whose `items` are the tokens after the key. `keys`
    /// are the keys of all lists, as the file spells them.
    static func matchNeighbors(
        in lists: inout [NeighborList], toKeys keys: Set<String>, of entries: [KeyedEntry]
    ) {
        shortenKeys(keys, in: &lists)

        // `withAttachedWeights` is nil unless every neighbour can be read as a name and a weight.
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

    // MARK: Keys

    /// Shortens keys such as `Node 0` or `Neighbours of A` if the lists have only `0` or `A`.
    private static func shortenKeys(_ keys: Set<String>, in lists: inout [NeighborList]) {
        // A single key has no words in common with another. And if some neighbour is spelled like
        // a key, the names match already.
        guard keys.count > 1, !hasNeighbor(among: keys, in: lists) else { return }

        let shortKeys = withoutCommonEnds(lists.map(\.node))
        let shortKeySet = Set(shortKeys)

        // Use the short keys only if one of them appears as a neighbour. The neighbours may still
        // have their weights here, as in `Node A: B(5)`, so look without the weights too.
        let isShortKeyNeighbor =
            hasNeighbor(among: shortKeySet, in: lists)
            || hasNeighbor(among: shortKeySet, in: lists.withAttachedWeights ?? [])
        guard isShortKeyNeighbor else { return }

        for index in lists.indices { lists[index].node = shortKeys[index] }
    }

    /// Returns true if some neighbour in `lists` has one of `names`.
    private static func hasNeighbor(among names: Set<String>, in lists: [NeighborList]) -> Bool {
        lists.contains { list in
            list.neighbors.contains {
                // Text that is too long for a name is not even hashed.
                $0.name.utf8.count <= GraphBuilder.maximumNameLength && names.contains($0.name)
            }
        }
    }

    /// Returns the keys without the start and the end that all of them share: `A` and `B` for
    /// `Node A has` and `Node B has`.
    private static func withoutCommonEnds(_ keys: [String]) -> [String] {
        let scalars = keys.map { Array($0.unicodeScalars) }
        let prefixLength = commonPrefixLength(of: scalars)
        let remainders = scalars.map { Array($0.dropFirst(prefixLength)) }
        // The common end is the common start of the reversed texts.
        let suffixLength = commonPrefixLength(of: remainders.map { $0.reversed() })
        return remainders.map { String(String.UnicodeScalarView($0.dropLast(suffixLength))) }
    }

    /// Returns the length of the start that all `texts` share. That start never includes a digit,
    /// so numbers stay whole: `Node 10` and `Node 11` share only `Node `. It never includes the
    /// last character of a text either, so no key becomes empty.
    private static func commonPrefixLength(of texts: [[Unicode.Scalar]]) -> Int {
        let lengths = texts.map { text in
            let shared = zip(text.dropLast(), texts[0]).prefix { own, other in
                own == other && !("0"..."9").contains(own)
            }
            return shared.count
        }
        return lengths.min() ?? 0
    }

    // MARK: Groups

    /// Splits each neighbour that is several nodes, as in `0: (1, 2)`. A tuple stays whole if the
    /// keys are tuples too, as in `(0, 0): (0, 1), (1, 0)`.
    private static func splitGroups(in lists: inout [NeighborList]) {
        // Collect the keys again, because `shortenKeys` may have changed them.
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

        // `(b, c)` is split, but not `f(b, c)`, whose `prefix` is `f`.
        if splitsTuples, let tuple = name.tupleComponents, tuple.prefix.isEmpty {
            return tuple.parts
        }

        // `b c` is split if each word is a key or a number. Otherwise it is a name like `New York`.
        let words = name.split(separator: " ").map(String.init)
        let areNodes = words.allSatisfy { keys.contains($0) || $0.looksLikeNumber }
        return areNodes ? words : nil
    }
}
