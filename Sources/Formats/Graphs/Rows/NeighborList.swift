/// A node with its neighbours, as one row of a file gives them: `a b c` or `a: b, c`.
struct NeighborList {
    /// A property of a link, such as `("weight", "3")`.
    typealias Attribute = (name: String, text: String)

    struct Neighbor {
        var name: String
        var attributes: [Attribute] = []

        init(_ name: String, weight: String? = nil) {
            self.name = name
            if let weight { attributes = [("weight", weight)] }
        }
    }

    /// The words that are no nodes: they mark an empty list, pad a row or end it, as in `0 1 -1`.
    static let noNeighborPlaceholders: Set = [
        "", "-", "-1", "None", "none", "NULL", "null", "nil", "NaN", "nan", "set()", "()", "~", "/",
    ]

    var node: String
    var neighbors: [Neighbor]
    let line: Int
    /// True if the weights were fields of their own, as in `a b 3 c 4`.
    fileprivate(set) var hasAlternatingWeights = false

    init(node: String, neighbors: [Neighbor], line: Int) {
        self.node = node
        self.neighbors = neighbors
        self.line = line
    }

    /// Creates the list of a row that begins with its node. In `0 1.0 2.0 -1`, the node `0` has the
    /// neighbours `1` and `2`.
    init(_ fields: [String], line: Int) {
        let names = fields.map { $0.wholeNumberText ?? $0 }
        let neighbors = names.dropFirst().filter { !Self.noNeighborPlaceholders.contains($0) }
        self.init(node: names.first ?? "", neighbors: neighbors.map { Neighbor($0) }, line: line)
    }

    /// The list as a row of names, with the node first.
    var row: TableRow { TableRow(fields: [node] + neighbors.map(\.name), line: line) }
}

/// The other ways to understand rows that were taken as a node and its neighbours. Each is nil if
/// the rows do not have that form.
extension [NeighborList] {
    /// The lists without the number of neighbours at their start: `a 2 b c`.
    var withoutDegrees: Self? {
        let haveDegrees = allSatisfy { $0.neighbors.first?.name == "\($0.neighbors.count - 1)" }
        guard haveDegrees else { return nil }

        return map {
            NeighborList(node: $0.node, neighbors: .init($0.neighbors.dropFirst()), line: $0.line)
        }
    }

    /// The lists in which a weight follows each neighbour: `a b 3 c 4`.
    var withAlternatingWeights: Self? {
        guard allSatisfy(Self.isEverySecondNeighborANumber) else { return nil }

        return map { list in
            let fields = list.neighbors
            let neighbors = stride(from: 0, to: fields.count, by: 2).map { index in
                NeighborList.Neighbor(fields[index].name, weight: fields[index + 1].name)
            }
            var weighted = NeighborList(node: list.node, neighbors: neighbors, line: list.line)
            weighted.hasAlternatingWeights = true
            return weighted
        }
    }

    private static func isEverySecondNeighborANumber(_ list: NeighborList) -> Bool {
        let fields = list.neighbors
        guard fields.count.isMultiple(of: 2) else { return false }
        return stride(from: 1, to: fields.count, by: 2).allSatisfy {
            fields[$0].name.looksLikeNumber
        }
    }

    /// The lists in which each neighbour includes its weight: `a b:3 c:5`. Nil unless every
    /// neighbour can be read as a name and a weight.
    var withAttachedWeights: Self? {
        guard let firstNeighbor = lazy.compactMap(\.neighbors.first).first?.name,
            Self.weightedNeighbor(in: firstNeighbor) != nil
        else { return nil }

        // In `Node 1` or `host:80`, the number is no weight. That shows if the first neighbour,
        // with its number, has a list of its own, or if the name of every node with a list has that
        // form too.
        let isNumberPartOfName =
            contains { $0.node == firstNeighbor }
            || allSatisfy { Self.weightedNeighbor(in: $0.node) != nil }
        guard !isNumberPartOfName else { return nil }

        var lists = self
        for index in indices {
            let weighted = self[index].neighbors.compactMap { Self.weightedNeighbor(in: $0.name) }
            guard weighted.count == self[index].neighbors.count else { return nil }
            lists[index].neighbors = weighted
        }
        return lists
    }

    /// Splits `b(3)`, `(b, 3)`, `b:3` or `b 3` into a name and a weight; nil for other text.
    private static func weightedNeighbor(in text: String) -> NeighborList.Neighbor? {
        var parts: [String] = []
        if let tuple = text.tupleComponents {
            // The name is inside the parentheses in `(b, 3)`, but before them (`prefix`) in `b(3)`.
            parts = tuple.prefix.isEmpty ? tuple.parts : [tuple.prefix] + tuple.parts
        }

        // Without parentheses, split at the last mark: `b:3` becomes `b` and `3`.
        let marksBeforeWeight = " :=,/".utf8
        if parts.isEmpty, let mark = text.utf8.lastIndex(where: marksBeforeWeight.contains) {
            parts = [text.utf8[..<mark], text.utf8[mark...].dropFirst()].map {
                String(decoding: $0, as: UTF8.self).withSingleSpaces
            }
        }

        guard parts.count == 2, parts[1].looksLikeNumber else { return nil }
        return NeighborList.Neighbor(parts[0], weight: parts[1])
    }

    /// Returns the lists of rows that have only neighbours, for the nodes from `first` upwards. If
    /// `first` is 0 and the first row is `1 2`, the node `0` has the neighbours `1` and `2`.
    func numbered(from first: Int) -> Self? {
        var lists: Self = []
        for (index, list) in enumerated() {
            // The field that was taken for the node is the first neighbour.
            guard list.node.looksLikeNumber else { return nil }
            let neighbors = [NeighborList.Neighbor(list.node)] + list.neighbors
            lists.append(
                NeighborList(node: "\(first + index)", neighbors: neighbors, line: list.line))
        }
        return lists
    }
}
