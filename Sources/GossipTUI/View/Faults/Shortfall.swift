import Drawing
import Engine
import Text

/// The words for who is missing which values, or who got them late.
///
///     Value 2 is missing at 10 nodes.
///     72 values were late at n4, and 17 at each of n0-n3.
///
/// A sentence with a number for each group of nodes, like the second, has no total of the values.
/// Readers would take it for the sum of those numbers, but one value can be missing at several
/// nodes.
struct Shortfall {
    private enum State: String {
        case missing, late

        func verb(count: Int) -> String {
            switch self {
            case .missing: count == 1 ? "is" : "are"
            case .late: count == 1 ? "was" : "were"
            }
        }
    }

    private let state: State
    @Indirect private var snapshot: ClusterSnapshot
    private let valueCount: Int
    private let firstValue: ValueID?
    /// The nodes that any of the values concerns.
    private let nodes: NodeSet
    /// Entry i is the number of values that concern node i; empty if they were not counted.
    private let countsByNode: [Int]

    /// The most pairs of a value and a node that are counted for one frame.
    private static let maxCountedPairs = 200_000

    init(missingIn snapshot: ClusterSnapshot) {
        let entries = snapshot.missingEntries
        state = .missing
        self.snapshot = snapshot
        valueCount = entries.count
        firstValue = entries.first?.value
        nodes = snapshot.outdatedNodes
        let isCounted = entries.count > 1 && entries.count * nodes.count <= Self.maxCountedPairs
        countsByNode = isCounted ? snapshot.missingCountsByNode : []
    }

    init(_ late: LateDeliveries, in snapshot: ClusterSnapshot) {
        state = .late
        self.snapshot = snapshot
        valueCount = late.values.count
        firstValue = late.values.first { _ in true }
        nodes = late.nodes
        countsByNode = late.countsByNode
    }

    var wordings: [String] {
        let shortest = "\(state.rawValue.withCapitalInitial) \(place)."
        guard valueCount > 1, nodes.count > 1 else {
            return ["\(clause).", "\(subject) \(state.rawValue) \(place).", shortest]
        }
        guard !countsByNode.isEmpty else {
            return [
                "\(statement(subject, count: valueCount)), each at some of \(nodeCount).", shortest,
            ]
        }
        return wordingsByNode + [shortest]
    }

    /// The sentence for a single value or a single node, without its full stop.
    var clause: String { "\(statement(subject, count: valueCount)) \(place)" }

    private var subject: String {
        guard valueCount == 1, let firstValue else { return valueCount.groupedWithNoun("value") }
        return "Value \(firstValue)"
    }

    private var place: String { "at \(snapshot.phrase(for: nodes))" }
    private var nodeCount: String { nodes.count.groupedWithNoun("node") }

    private func statement(_ subject: String, count: Int) -> String {
        "\(subject) \(state.verb(count: count)) \(state.rawValue)"
    }

    /// Returns the number of values of `node`. One that has crashed twice can get a value late
    /// twice.
    private func count(at node: NodeID) -> Int { min(valueCount, countsByNode[node.index]) }

    /// The wordings that say how the values divide among the nodes, in one of these forms:
    ///
    ///     17 values were late at each of n0-n4.                  all nodes are alike
    ///     72 values were late at n4, and 17 at each of n0-n3.    there are two groups
    ///     9 to 17 values were late at each of n0-n4.             otherwise
    private var wordingsByNode: [String] {
        let counts = nodes.map(count)
        let fewest = counts.min() ?? 0
        let most = counts.max() ?? 0
        let secondMost = counts.lazy.filter { $0 < most }.max() ?? most

        let range = fewest == most ? most.grouped : "\(fewest.grouped) to \(most.grouped)"
        let amount = "\(range) \(most == 1 ? "value" : "values")"
        let briefRange = fewest == most ? range : "\(fewest.grouped)-\(most.grouped)"
        let brief = [nodeCount, nodes.count.grouped].map {
            "\(briefRange) \(state.rawValue) at each of \($0)."
        }
        let worst = NodeSet(nodes.lazy.filter { count(at: $0) == most })
        let rest = nodes.subtracting(worst)

        // Two groups are named: the sides of a partition, or one node that stands out and the rest.
        // A node stands out with over 1.5 times the values of the next.
        let standsOut = worst.count == 1 && 2 * most > 3 * secondMost
        guard fewest < most, secondMost == fewest || standsOut else {
            return ["\(statement(amount, count: most)) at \(phrase(forEachOf: nodes))."] + brief
        }

        let first = statement(most.groupedWithNoun("value"), count: most)
        let second = (secondMost == fewest ? "" : "up to ") + secondMost.grouped
        let others = rest.count.groupedWithNoun("other")
        let worstPlace = phrase(forEachOf: worst)
        let restPlace = phrase(forEachOf: rest, noun: "other")
        return [
            "\(first) at \(worstPlace), and \(second) at \(restPlace).",
            "\(most.grouped) \(state.rawValue) at \(worstPlace), \(second) at \(others).",
        ] + brief
    }

    /// Returns the name of a single node, or words such as `each of n0-n9` and `each of 12 nodes`.
    private func phrase(forEachOf group: NodeSet, noun: String = "node") -> String {
        guard group.count > 1 else { return snapshot.phrase(for: group) }
        let number = group.count.groupedWithNoun(noun)
        guard group.count < snapshot.nodeStates.count, group.count <= Self.maxListedNodes else {
            return "each of \(number)"
        }

        let list = snapshot.names.naming("\(NodeGroup.nodes(group))")
        return "each of \(list.displayWidth <= PartitionSides.maxListColumns ? list : number)"
    }

    /// The largest group for which a list of names is tried.
    private static let maxListedNodes = 1_000
}
