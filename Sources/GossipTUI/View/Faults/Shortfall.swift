import Drawing
import Engine
import Text

/// The words for who is missing which values, or who got them late.
///
///     Value 2 is missing at 10 nodes.
///     89 values were late: 72 at n4, and up to 17 at each of 4 other nodes.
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
        countsByNode = late.countsByNode
        nodes = NodeSet(
            late.countsByNode.indices.filter { late.countsByNode[$0] > 0 }.map(NodeID.init))
    }

    /// The sentence in several lengths, longest first.
    var wordings: [String] {
        let short = "\(subject) \(state.rawValue) \(place)."
        let shortest = "\(state.rawValue.withCapitalInitial) \(place)."
        return details.map { "\(fact)\($0)." } + ["\(clause).", short, shortest]
    }

    /// The sentence without details, and without its full stop.
    var clause: String { "\(fact) \(place)" }

    private var subject: String {
        guard valueCount == 1, let firstValue else { return "\(valueCount.grouped) values" }
        return "Value \(firstValue)"
    }

    private var fact: String { "\(subject) \(state.verb(count: valueCount)) \(state.rawValue)" }

    private var place: String { "at \(snapshot.phrase(for: nodes))" }

    /// The words on how the values divide among the nodes; empty if each concerns all of them.
    private var details: [String] {
        guard valueCount > 1, !countsByNode.isEmpty, nodes.count > 1 else { return [] }

        // A node that has crashed twice can get the same value late twice.
        func count(at node: NodeID) -> Int { min(valueCount, countsByNode[node.index]) }
        guard let worst = nodes.max(by: { count(at: $0) < count(at: $1) }) else { return [] }
        let most = count(at: worst)
        let others = nodes.filter { $0 != worst }.map(count)
        let fewest = others.min() ?? most
        let secondMost = others.max() ?? most
        guard fewest < valueCount else { return [] }

        let standsOut = 2 * most > 3 * secondMost
        guard standsOut || others.count == 1 else {
            let range = fewest == most ? most.grouped : "\(fewest.grouped) to \(most.grouped)"
            return [": \(range) at each of \(nodes.count.grouped) nodes", ", \(range) per node"]
        }

        let first = "\(most.grouped) at \(snapshot.names[worst])"
        let amount = (fewest == secondMost ? "" : "up to ") + secondMost.grouped
        var otherNodes = nodes
        otherNodes.remove(worst)
        let rest =
            others.count == 1
            ? snapshot.phrase(for: otherNodes) : "each of \(others.count.grouped) other nodes"
        return [": \(first), and \(amount) at \(rest)", ": \(first), and \(amount) at the others"]
    }
}
