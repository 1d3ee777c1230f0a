import Engine
import Text

/// The names of a cluster's nodes for a narrow chart. If they are long, they lose the words that
/// they all start or end with: `gossip-eu-1.example.org` becomes `eu-1`. Since every name loses the
/// same text, different names stay different.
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

    private struct Key: Equatable {
        let names: NodeNames
        /// The topology, whose graph file may give the nodes labels.
        let topology: ClusterTopology
        let nodeCount: Int
    }

    private static let cache = Cache<Key, ShortNames>()

    /// The largest cluster whose nodes are named in a chart.
    static let maxNodeCount = 2_000

    /// Returns the short names of the snapshot's nodes; nil if there are no nodes, or more than
    /// `maxNodeCount`.
    static func of(_ snapshot: ClusterSnapshot) -> ShortNames? {
        let nodeCount = snapshot.nodeStates.count
        guard (1...maxNodeCount).contains(nodeCount) else { return nil }

        let key = Key(names: snapshot.names, topology: snapshot.topology, nodeCount: nodeCount)
        return cache.value(for: key) {
            ShortNames((0..<nodeCount).map { wholeName(of: NodeID($0), in: snapshot) })
        }
    }

    private static func wholeName(of node: NodeID, in snapshot: ClusterSnapshot) -> String {
        // `label(of:)` is meant for sentences, so it turns the bare number `14` into `node 14`. In
        // a list of names, the number alone is clear.
        let name = snapshot.names[node]
        let label = snapshot.label(of: node)
        return label == "node \(name)" ? name : label
    }

    /// Shortens all the names if there are several, and any is longer than `maxWholeColumns`.
    init(_ whole: [String]) {
        let needsShortening =
            whole.count > 1 && whole.contains { $0.displayWidth > Self.maxWholeColumns }
        names = needsShortening ? Self.removingSharedWords(from: whole) : whole
        columns = names.reduce(0) { max($0, $1.displayWidth) }
        areConsecutive = Self.haveConsecutiveNumbers(names)
    }

    private static func removingSharedWords(from names: [String]) -> [String] {
        // Remove the shared words at the start. But if that would leave a name that starts with a
        // number, the last of these words stays: `eu-1`, and not `1`.
        var wordEnds = sharedWordEnds(of: names.map { Array($0) })
        if let lastWordEnd = wordEnds.last {
            let wouldStartWithNumber = names.contains {
                $0.dropFirst(lastWordEnd).first?.isNumber ?? false
            }
            if wouldStartWithNumber { wordEnds.removeLast() }
        }
        let prefixLength = wordEnds.last ?? 0
        let rests = names.map { $0.dropFirst(prefixLength) }

        // The shared words at the end are those at the start of the reversed names.
        let suffixLength = sharedWordEnds(of: rests.map { Array($0.reversed()) }).last ?? 0
        return rests.map { String($0.dropLast(suffixLength)) }
    }

    /// Returns true if all names are the same stem and a number, which grows by one each time.
    private static func haveConsecutiveNumbers(_ names: [String]) -> Bool {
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
        // The offsets of the characters that all names start with, short of any name's last one.
        let sharedOffsets = first.indices.prefix { index in
            names.allSatisfy { index + 1 < $0.count && $0[index] == first[index] }
        }
        let separatorOffsets = sharedOffsets.filter { !first[$0].isLetter && !first[$0].isNumber }
        return separatorOffsets.map { $0 + 1 }
    }
}
