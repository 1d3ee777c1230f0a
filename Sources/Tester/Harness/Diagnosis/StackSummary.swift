import Engine
import Text

/// Similar stacks of several nodes, grouped by the first frame in the author's code.
struct StackSummary {
    /// The maximum number of groups that are shown, and of callers in each.
    private static let limits = (groups: 5, callers: 2)

    private var nodes: [String] = []
    /// The stacks of each node in each group. The key is a stack with only its first location.
    private var groups: [ThreadStack: [[ThreadStack]]] = [:]
    /// False if there may be more threads than were counted.
    private var isComplete = true

    /// Returns the summaries of the dumps of nodes, the most informative first.
    static func all(of dumps: [(node: String, dump: StackDump)]) -> [StackSummary] {
        var summaries: [StackSummary] = []
        for (node, dump) in dumps {
            let groups = Dictionary(grouping: ThreadStack.all(in: dump)) { stack in
                var key = stack
                key.locations = Array(stack.locations.prefix(1))
                return key
            }
            if groups.isEmpty { continue }
            let same = summaries.firstIndex { Set($0.groups.keys) == Set(groups.keys) }
            if same == nil { summaries.append(StackSummary()) }
            let index = same ?? summaries.count - 1
            summaries[index].nodes.append(node)
            summaries[index].groups.merge(groups.mapValues { [$0] }, uniquingKeysWith: +)
            if !dump.isComplete && !dump.text.isEmpty { summaries[index].isComplete = false }
        }
        return summaries.sorted { $0.rank < $1.rank }
    }

    private var rank: Int { groups.keys.map(\.activity.rank).min() ?? 0 }

    /// Returns the most informative group as a sentence, with the others as its evidence.
    func observation(at instant: Instant) -> Observation {
        let lines = groups.map { key, stacks in
            (key.activity.rank, -stacks.joined().count, line(about: key, stacks))
        }
        .sorted(by: <).map(\.2)
        let rest = lines.count - Self.limits.groups
        let more = rest > 0 ? ["and \(rest) more in the node's log"] : []
        let who = (nodes.count > 1 ? "each of " : "") + nodes.listed(atMost: 8, separator: ", ")
        return Observation(
            .stacks, at: instant, "in \(who), \(lines.first ?? "")",
            evidence: lines.prefix(Self.limits.groups).dropFirst() + more)
    }

    /// Returns a line such as `3 goroutines wait for the mutex at main.go:31`.
    private func line(about group: ThreadStack, _ stacks: [[ThreadStack]]) -> String {
        let (least, most) = (stacks.map(\.count).min() ?? 0, stacks.map(\.count).max() ?? 0)
        let isOne = isComplete ? most == 1 : least == 1
        let count =
            !isComplete ? "at least \(least)" : least < most ? "\(least) to \(most)" : "\(most)"
        var words = ["\(count) \(group.threadNoun)\(isOne ? "" : "s")"]
        if let name = group.name { words.append("(\(name))") }
        words.append(isOne ? group.activity.singular : group.activity.rawValue)
        if let location = group.locations.first { words.append("at \(location)") }
        if let detail = group.detail { words.append("(\(detail))") }
        // Only the callers that all stacks have in common.
        let chains = stacks.joined().map {
            Array($0.locations.dropFirst().prefix(Self.limits.callers))
        }
        let callers = chains.dropFirst().reduce(chains.first ?? []) { common, chain in
            zip(common, chain).prefix { $0 == $1 }.map(\.0)
        }
        let origin = callers.isEmpty ? "" : ", called from " + callers.joined(separator: ", from ")
        return words.joined(separator: " ") + origin
    }
}
