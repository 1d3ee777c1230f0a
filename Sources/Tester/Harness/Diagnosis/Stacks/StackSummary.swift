import Engine
import Text

/// The stacks of one or more nodes, condensed into a few lines that show where the nodes are stuck:
///
/// ```
/// in each of n1, n2, 2 to 5 goroutines wait for the mutex at main.go:31, called from main.go:48
/// 1 goroutine waits for input at main.go:57
/// ```
///
/// Each line describes a *group*: the stacks with the same activity at the same innermost frame in
/// the author's code, whatever its callers are. Nodes that have the same groups share a summary.
struct StackSummary {
    /// The stacks of a group. Element i has those of `nodes[i]`.
    private typealias StacksByNode = [[ThreadStack]]

    /// The text about one group. Lines sort with the most informative activity first, and then with
    /// the largest group first.
    private struct Line: Comparable {
        let rank: Int
        let stackCount: Int
        let text: String

        static func < (left: Line, right: Line) -> Bool {
            if left.rank != right.rank { return left.rank < right.rank }
            if left.stackCount != right.stackCount { return left.stackCount > right.stackCount }
            return left.text < right.text
        }
    }

    private static let maxShownNodes = 8
    private static let maxShownGroups = 5
    private static let maxShownCallers = 2

    private var nodes: [String] = []
    /// The groups. The key is a stack with only its innermost location.
    private var groups: [ThreadStack: StacksByNode] = [:]
    /// False if there may be more threads than were counted.
    private var isComplete = true

    // MARK: Grouping

    /// Returns the summaries of the dumps of nodes, the most informative first.
    static func all(of dumps: [(node: String, dump: StackDump)]) -> [StackSummary] {
        var summaries: [StackSummary] = []
        for (node, dump) in dumps {
            let groups = Dictionary(grouping: ThreadStack.all(in: dump), by: groupKey(of:))
            if groups.isEmpty { continue }

            // If the runtime has printed no text, the stacks come from the kernel's list of
            // threads. That list is whole even if the dump is marked as incomplete.
            let isCutOff = !dump.isComplete && !dump.text.isEmpty

            let keys = Set(groups.keys)
            if let index = summaries.firstIndex(where: { Set($0.groups.keys) == keys }) {
                summaries[index].add(groups, of: node, isCutOff: isCutOff)
            } else {
                var summary = StackSummary()
                summary.add(groups, of: node, isCutOff: isCutOff)
                summaries.append(summary)
            }
        }
        return summaries.sorted { $0.rank < $1.rank }
    }

    private static func groupKey(of stack: ThreadStack) -> ThreadStack {
        var key = stack
        key.locations = Array(stack.locations.prefix(1))
        return key
    }

    private mutating func add(
        _ nodeGroups: [ThreadStack: [ThreadStack]], of node: String, isCutOff: Bool
    ) {
        nodes.append(node)
        for (key, stacks) in nodeGroups { groups[key, default: []].append(stacks) }
        if isCutOff { isComplete = false }
    }

    private var rank: Int { groups.keys.map(\.activity.rank).min() ?? 0 }

    // MARK: Text

    /// Returns the most informative group as a sentence, with the others as its evidence.
    func observation(at instant: Instant) -> Observation {
        let lines = groups.map { key, stacks in
            Line(
                rank: key.activity.rank, stackCount: stacks.joined().count,
                text: text(ofGroup: key, stacks))
        }
        let shown = lines.sorted().prefix(Self.maxShownGroups).map(\.text)

        var evidence = Array(shown.dropFirst())
        let omittedCount = lines.count - shown.count
        if omittedCount > 0 { evidence.append("and \(omittedCount) more in the node's log") }

        let names = nodes.listed(atMost: Self.maxShownNodes, separator: ", ")
        let place = nodes.count > 1 ? "in each of \(names)" : "in \(names)"
        return Observation(
            .stacks, at: instant, "\(place), \(shown.first ?? "")", evidence: evidence)
    }

    /// Returns a line such as `3 goroutines wait for the mutex at main.go:31`.
    private func text(ofGroup key: ThreadStack, _ stacks: StacksByNode) -> String {
        let (count, isSingular) = threadsPerNode(in: stacks)
        let noun = isSingular ? key.threadNoun : "\(key.threadNoun)s"

        var words = [count, noun]
        if let threadName = key.name { words.append("(\(threadName))") }
        let pluralActivity = key.activity.rawValue
        words.append(isSingular ? key.activity.singular : pluralActivity)
        if let location = key.locations.first { words.append("at \(location)") }
        if let calleeOrCode = key.detail { words.append("(\(calleeOrCode))") }
        let text = words.joined(separator: " ")

        let callers = Self.commonCallers(of: stacks)
        if callers.isEmpty { return text }
        return "\(text), called from \(callers.joined(separator: ", from "))"
    }

    /// Returns the size of a group in each node: `3`, `2 to 5` or `at least 2`.
    private func threadsPerNode(in stacks: StacksByNode) -> (text: String, isSingular: Bool) {
        let counts = stacks.map(\.count)
        let least = counts.min() ?? 0
        let most = counts.max() ?? 0

        if !isComplete { return ("at least \(least)", isSingular: least == 1) }
        return (least < most ? "\(least) to \(most)" : "\(most)", isSingular: most == 1)
    }

    /// Returns the nearest callers of a group's location, as far as all its stacks agree on them.
    private static func commonCallers(of stacks: StacksByNode) -> [String] {
        let callerLists = stacks.joined().map { $0.locations.dropFirst().prefix(maxShownCallers) }
        guard var common = callerLists.first else { return [] }

        for callers in callerLists {
            while !callers.starts(with: common) { common.removeLast() }
        }
        return Array(common)
    }
}
