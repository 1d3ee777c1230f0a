/// A node with its neighbours, as one row of a file gives them.
struct NeighborList {
    typealias Attribute = (name: String, text: String)

    struct Neighbor {
        var name: String
        var attributes: [Attribute] = []

        init(_ name: String, weight: String? = nil) {
            self.name = name
            if let weight { attributes = [("weight", weight)] }
        }
    }

    /// The words that stand for no neighbour, pad a row or end it.
    static let noNeighborPlaceholders: Set = [
        "", "-", "-1", "None", "none", "NULL", "null", "nil", "NaN", "nan", "set()", "()", "~", "/",
    ]

    var node: String
    var neighbors: [Neighbor]
    let line: Int

    init(node: String, neighbors: [Neighbor], line: Int) {
        (self.node, self.neighbors, self.line) = (node, neighbors, line)
    }

    /// Creates the list of a row that begins with its node.
    init(_ fields: [String], line: Int) {
        let names = fields.map { $0.wholeNumberText ?? $0 }
        let neighbors = names.dropFirst().filter { !Self.noNeighborPlaceholders.contains($0) }
        self.init(node: names.first ?? "", neighbors: neighbors.map { Neighbor($0) }, line: line)
    }

    var row: TableRow { TableRow(fields: [node] + neighbors.map(\.name), line: line) }
}

/// The other ways to understand rows that were taken as a node and its neighbours. Each is nil if
/// the rows do not have that form.
extension [NeighborList] {
    /// The lists without the number of neighbours at their start.
    var withoutDegrees: Self? {
        let haveDegrees = allSatisfy { $0.neighbors.first?.name == "\($0.neighbors.count - 1)" }
        guard haveDegrees else { return nil }
        return map {
            NeighborList(node: $0.node, neighbors: .init($0.neighbors.dropFirst()), line: $0.line)
        }
    }

    /// The lists in which a weight follows each neighbour: `a b 3 c 4`.
    var withAlternatingWeights: Self? {
        let alternate = allSatisfy { list in
            list.neighbors.count % 2 == 0
                && list.neighbors.indices.allSatisfy {
                    $0 % 2 == 0 || list.neighbors[$0].name.looksLikeNumber
                }
        }
        guard alternate else { return nil }
        return map { list in
            let neighbors = stride(from: 0, to: list.neighbors.count, by: 2).map {
                NeighborList.Neighbor(list.neighbors[$0].name, weight: list.neighbors[$0 + 1].name)
            }
            return NeighborList(node: list.node, neighbors: neighbors, line: list.line)
        }
    }

    /// The lists in which each neighbour includes its weight: `b:3`, `b(3)`, `(b, 3)` or `b 3`.
    var withAttachedWeights: Self? {
        let first = lazy.compactMap(\.neighbors.first).first?.name
        guard let first, Self.weighted(first) != nil, !contains(where: { $0.node == first }),
            // Names such as 'Node 1' or 'host:80' end in a number by themselves.
            !allSatisfy({ Self.weighted($0.node) != nil })
        else { return nil }
        var lists = self
        for index in indices {
            lists[index].neighbors = self[index].neighbors.compactMap { Self.weighted($0.name) }
            guard lists[index].neighbors.count == self[index].neighbors.count else { return nil }
        }
        return lists
    }

    private static func weighted(_ text: String) -> NeighborList.Neighbor? {
        var parts =
            text.tupleComponents.map { ($0.prefix.isEmpty ? [] : [$0.prefix]) + $0.parts } ?? []
        if parts.isEmpty, let mark = text.utf8.lastIndex(where: " :=,/".utf8.contains) {
            parts = [text.utf8[..<mark], text.utf8[mark...].dropFirst()].map {
                String(decoding: $0, as: UTF8.self).withSingleSpaces
            }
        }
        guard parts.count == 2, parts[1].looksLikeNumber else { return nil }
        return NeighborList.Neighbor(parts[0], weight: parts[1])
    }

    /// Returns the lists of rows that have only neighbours, for the nodes from `first` upwards.
    func numbered(from first: Int) -> Self? {
        var lists: Self = []
        for (index, list) in enumerated() {
            let neighbors = [NeighborList.Neighbor(list.node)] + list.neighbors
            guard neighbors[0].name.looksLikeNumber else { return nil }
            lists.append(
                NeighborList(node: "\(first + index)", neighbors: neighbors, line: list.line))
        }
        return lists
    }
}
