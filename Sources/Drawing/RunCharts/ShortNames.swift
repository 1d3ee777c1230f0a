import Engine
import Text

/// The names of a cluster's nodes for a narrow chart. Long names lose the words that they all start
/// or end with, so no two nodes get the same name: `gossip-eu-1.example.org` becomes `eu-1`.
struct ShortNames: Sendable {
    /// Entry i is the name of node i.
    let names: [String]
    /// The width of the longest name.
    let columns: Int
    /// True if the names differ only in a number that counts up, so that a few stand for all.
    let areConsecutive: Bool

    /// The width up to which names stay whole.
    private static let maxWholeColumns = 12

    private struct Key: Equatable {
        let names: NodeNames
        let overlay: Overlay
        let count: Int
    }

    private static let cache = Cache<Key, ShortNames>()

    /// The largest cluster whose nodes are named in a chart.
    static let maxNodeCount = 2_000

    /// Returns the names that the map has for the nodes; nil for a larger cluster.
    static func of(_ snapshot: ClusterSnapshot) -> ShortNames? {
        let count = snapshot.nodeStates.count
        guard (1...maxNodeCount).contains(count) else { return nil }
        return cache.value(for: Key(names: snapshot.names, overlay: snapshot.overlay, count: count))
        {
            ShortNames(
                (0..<count).map(NodeID.init).map { node in
                    // Among other names, a number needs no `node` before it.
                    let (name, label) = (snapshot.names[node], snapshot.label(of: node))
                    return label == "node \(name)" ? name : label
                })
        }
    }

    init(_ whole: [String]) {
        var names = whole
        if whole.count > 1, whole.contains(where: { $0.columns > Self.maxWholeColumns }) {
            let starts = Self.sharedWordEnds(of: whole.map { Array($0) })
            // A number keeps the word before it.
            let hasNumbers = whole.contains {
                $0.dropFirst(starts.last ?? 0).first?.isNumber ?? false
            }
            let start = starts.dropLast(hasNumbers ? 1 : 0).last ?? 0
            let rests = whole.map { $0.dropFirst(start) }
            let end = Self.sharedWordEnds(of: rests.map { Array($0.reversed()) }).last ?? 0
            names = rests.map { String($0.dropLast(end)) }
        }
        self.names = names
        columns = names.reduce(0) { max($0, $1.columns) }
        let stem = names.first?.prefix { !$0.isNumber } ?? ""
        let numbers = names.map { $0.hasPrefix(stem) ? UInt32($0.dropFirst(stem.count)) : nil }
            .compactMap { $0.map(Int.init) }
        areConsecutive =
            numbers.count == names.count
            && zip(numbers, numbers.dropFirst()).allSatisfy { $0 + 1 == $1 }
    }

    /// Returns the offsets after each word and its separator that all names start with. No name
    /// ends at one of them.
    private static func sharedWordEnds(of names: [[Character]]) -> [Int] {
        let first = names[0]
        let shared = first.indices.prefix { index in
            names.allSatisfy { index + 1 < $0.count && $0[index] == first[index] }
        }
        return shared.filter { !first[$0].isLetter && !first[$0].isNumber }.map { $0 + 1 }
    }
}
