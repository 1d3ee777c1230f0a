import Engine
import Text

/// The names of a cluster's nodes for a narrow chart. Long names lose the words that they all start
/// or end with, so no two nodes get the same name: `gossip-eu-1.example.org` becomes `eu-1`.
/// `ValueSetChart` labels its rows and columns with them.
struct ShortNames: Sendable {
    /// Entry i is the name of node i.
    let names: [String]
    /// The width of the longest name.
    let columns: Int
    /// True if the names differ only in a number that counts up, as in `n0`, `n1`, `n2`. A chart
    /// can then label only some of the nodes.
    let areConsecutive: Bool

    /// The width up to which names stay whole.
    private static let maxWholeColumns = 12

    /// The parts of a snapshot that identify its names in the cache.
    private struct Key: Equatable {
        let names: NodeNames
        let overlay: Overlay
        let count: Int
    }

    private static let cache = Cache<Key, ShortNames>()

    /// The largest cluster whose nodes are named in a chart.
    static let maxNodeCount = 2_000

    /// Returns the short forms of the nodes' labels; nil if there are no nodes, or more than
    /// `maxNodeCount`.
    static func of(_ snapshot: ClusterSnapshot) -> ShortNames? {
        let count = snapshot.nodeStates.count
        guard (1...maxNodeCount).contains(count) else { return nil }

        let key = Key(names: snapshot.names, overlay: snapshot.overlay, count: count)
        return cache.value(for: key) {
            ShortNames(
                (0..<count).map(NodeID.init).map { node in
                    // Among other names, a number needs no `node` before it.
                    let name = snapshot.names[node]
                    let label = snapshot.label(of: node)
                    return label == "node \(name)" ? name : label
                })
        }
    }

    /// Shortens all the names if any of them is longer than `maxWholeColumns`.
    init(_ whole: [String]) {
        let needsShortening =
            whole.count > 1 && whole.contains { $0.columns > Self.maxWholeColumns }
        names = needsShortening ? Self.removingSharedWords(from: whole) : whole
        columns = names.reduce(0) { max($0, $1.columns) }
        areConsecutive = Self.countUp(names)
    }

    /// Returns the names without the words that they all start or end with.
    private static func removingSharedWords(from names: [String]) -> [String] {
        let wordEnds = sharedWordEnds(of: names.map { Array($0) })
        // A number keeps the word before it: `eu-1`, and not `1`.
        let wouldStartWithNumber = names.contains {
            $0.dropFirst(wordEnds.last ?? 0).first?.isNumber ?? false
        }
        let prefixLength = wordEnds.dropLast(wouldStartWithNumber ? 1 : 0).last ?? 0
        let rests = names.map { $0.dropFirst(prefixLength) }

        // The shared words at the end are those at the start of the reversed names.
        let suffixLength = sharedWordEnds(of: rests.map { Array($0.reversed()) }).last ?? 0
        return rests.map { String($0.dropLast(suffixLength)) }
    }

    /// Returns true if all names are the same stem and a number, which grows by one each time.
    private static func countUp(_ names: [String]) -> Bool {
        let stem = names.first?.prefix { !$0.isNumber } ?? ""
        let numbers = names.compactMap { name -> Int? in
            guard name.hasPrefix(stem), let number = UInt32(name.dropFirst(stem.count)) else {
                return nil
            }
            return Int(number)
        }
        return numbers.count == names.count
            && zip(numbers, numbers.dropFirst()).allSatisfy { $0 + 1 == $1 }
    }

    /// Returns the offset after each word, with its separator, that all names start with: 7 and 10
    /// for `gossip-eu-1` and `gossip-eu-2`. Every name is longer than these offsets.
    private static func sharedWordEnds(of names: [[Character]]) -> [Int] {
        let first = names[0]
        let shared = first.indices.prefix { index in
            names.allSatisfy { index + 1 < $0.count && $0[index] == first[index] }
        }
        return shared.filter { !first[$0].isLetter && !first[$0].isNumber }.map { $0 + 1 }
    }
}
