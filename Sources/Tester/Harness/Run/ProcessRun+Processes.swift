import Engine
import Text

/// The observations that come from the nodes' processes: their standard error, and their stacks.
extension ProcessRun {
    /// The maximum number of observations of each kind.
    private static let observationLimit = 3
    /// The maximum number of nodes that are asked for their stacks.
    private static let stackRequestLimit = 32

    /// Collects the stacks of running nodes, and kills them. Nodes with similar stacks share an
    /// observation.
    func takeStackObservations(ofNodesAt nodeIndices: [Int]) -> [Observation] {
        // A node whose output is ignored is blocked by the tester, not by its own bug.
        let running = Set(nodeIndices).sorted().filter { nodeIndex in
            guard let program = programs[nodeIndex] else { return false }
            return program.termination == nil && program.isOutputRead
                && !messageBodies.isBackpressured(nodeIndex)
                && !pausedNodes.contains(NodeID(nodeIndex))
        }
        .prefix(Self.stackRequestLimit)
        if running.isEmpty { return [] }
        let instant = timeOfRun
        let dumps = machine.takeStacks(of: Array(running))
        let named = running.compactMap { nodeIndex in
            dumps[nodeIndex].map { (plan.nodeNames[nodeIndex], $0) }
        }
        return StackSummary.all(of: named).prefix(Self.observationLimit)
            .map { $0.observation(at: instant) }
    }

    /// Returns the last lines on standard error of the nodes at `nodeIndices` and, if `isFailure`
    /// is true, the errors and warnings of all other nodes. Nodes with similar lines share an
    /// observation, and lines that a mistake quotes are left out.
    func stderrObservations(ofNodesAt nodeIndices: [Int], isFailure: Bool) -> [Observation] {
        // A report has the first mistake of each kind, and may leave out mere consequences.
        let worst = Mistake.Kind.allCases.first { firstMistakes[$0] != nil }
        let shown = firstMistakes.values.filter { !$0.kind.isConsequence || $0.kind == worst }
            .flatMap { [$0.finding] + $0.shownEvidence }.joined(separator: "\n")
        var (endings, errors) = (SharedExcerpts(), SharedExcerpts())
        var told: Set<[UInt8]> = []
        for nodeIndex in Set(nodeIndices).sorted() {
            let log = errorLog(of: nodeIndex)
            let lines = log.lastLineIndices(excluding: shown)
            told.formUnion(lines.map { ErrorLog.deduplicationKey(of: log.lines[$0]) })
            endings.add(log.text(of: lines), of: plan.nodeNames[nodeIndex])
        }
        for nodeIndex in plan.nodeNames.indices where isFailure && !nodeIndices.contains(nodeIndex)
        {
            let log = errorLog(of: nodeIndex)
            let entries = log.distinctEntries.filter {
                !told.contains(log.deduplicationKey(of: $0))
            }
            for entry in entries.prefix(Self.observationLimit) {
                let lines = log.text(of: log.excerptIndices(of: entry, excluding: shown))
                errors.add(
                    lines, of: plan.nodeNames[nodeIndex], key: [log.deduplicationKey(of: entry)])
            }
        }
        return (endings.excerpts + errors.excerpts).prefix(Self.observationLimit).map { excerpt in
            Observation(
                .standardError, at: timeOfRun, "\(excerpt.who) printed to standard error",
                evidence: excerpt.lines)
        }
    }

    /// Returns the end of a node's log, plus its start if the log is long, because many errors
    /// appear only once.
    private func errorLog(of nodeIndex: Int) -> ErrorLog {
        let (path, length) = (stderrPath(of: nodeIndex), Int64(1 << 17))
        let end = StderrLines(endOf: path, length: length).lines
        let earlier = min(length, NodeLogs.lengthWithoutStacks(of: path) - length)
        guard earlier > 0 else { return ErrorLog(end) }
        return ErrorLog(
            StderrLines(FilePart(of: path, atMost: earlier).bytes).lines.dropLast() + end)
    }
}

/// Excerpts from the nodes' logs. Nodes with similar lines share an excerpt.
private struct SharedExcerpts {
    struct Excerpt {
        let key: [[UInt8]]
        /// The lines of the first of the nodes.
        let lines: [String]
        var nodes: [String]

        /// The nodes in words, such as `n0 (and similarly n1, n2)`.
        var who: String {
            let others = nodes.dropFirst().listed(atMost: 7, separator: ", ")
            return nodes[0] + (others.isEmpty ? "" : " (and similarly \(others))")
        }
    }

    private(set) var excerpts: [Excerpt] = []

    /// Adds lines of a node. Without a `key`, they are compared by their patterns.
    mutating func add(_ lines: [String], of node: String, key: [[UInt8]]? = nil) {
        if lines.isEmpty { return }
        let key = key ?? lines.map { ErrorLog.deduplicationKey(of: $0[...]) }
        if let index = excerpts.firstIndex(where: { $0.key == key }) {
            excerpts[index].nodes.append(node)
        } else {
            excerpts.append(Excerpt(key: key, lines: lines, nodes: [node]))
        }
    }
}
