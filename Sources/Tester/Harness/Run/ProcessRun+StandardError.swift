import Engine
import Text

/// The observations from the nodes' standard error, such as
/// `n0 (and similarly n1, n2) printed to standard error`, and from their stack dumps.
///
/// Lines are *similar* if they have the same *key*, their `ErrorLog.deduplicationKey`, as `retry 3`
/// and `retry 17` do.
extension ProcessRun {
    private static let observationLimit = 3
    /// The number of bytes that are read at each end of a long log.
    private static let logPartLength: Int64 = 1 << 17

    /// Returns the last lines on standard error of the nodes at `nodeIndices`. If `isFailure` says
    /// that the test has failed, adds the errors and warnings of all other nodes.
    ///
    /// Nodes with similar lines share an observation. Lines are left out if the report already
    /// quotes them for a node's mistake.
    func stderrObservations(ofNodesAt nodeIndices: [Int], isFailure: Bool) -> [Observation] {
        let quotedText = textOfReportedMistakes

        let (endings, shownKeys) = lastLines(ofNodesAt: nodeIndices, excluding: quotedText)

        let otherIndices =
            isFailure ? plan.nodeNames.indices.filter { !nodeIndices.contains($0) } : []
        let errors = errorsAndWarnings(
            ofNodesAt: otherIndices, unlike: shownKeys, excluding: quotedText)

        let excerpts = (endings.excerpts + errors.excerpts).prefix(Self.observationLimit)
        return excerpts.map { excerpt in
            Observation(
                .standardError, at: clock.timeOfRun, "\(excerpt.subject) printed to standard error",
                evidence: excerpt.lines)
        }
    }

    private func lastLines(ofNodesAt nodeIndices: [Int], excluding quotedText: String)
        -> (excerpts: SharedExcerpts, keys: Set<LineKey>)
    {
        var excerpts = SharedExcerpts()
        var keys: Set<LineKey> = []
        for nodeIndex in Set(nodeIndices).sorted() {
            let log = errorLog(of: nodeIndex)
            let lineIndices = log.lastLineIndices(excluding: quotedText)
            for index in lineIndices {
                keys.insert(ErrorLog.deduplicationKey(of: log.lines[index]))
            }
            excerpts.add(log.text(of: lineIndices), of: plan.nodeNames[nodeIndex])
        }
        return (excerpts, keys)
    }

    private func errorsAndWarnings(
        ofNodesAt nodeIndices: [Int], unlike shownKeys: Set<LineKey>, excluding quotedText: String
    ) -> SharedExcerpts {
        var excerpts = SharedExcerpts()
        for nodeIndex in nodeIndices {
            let log = errorLog(of: nodeIndex)
            let newEntries = log.distinctEntries.filter { entry in
                !shownKeys.contains(log.deduplicationKey(of: entry))
            }

            for entry in newEntries.prefix(Self.observationLimit) {
                let lines = log.text(of: log.excerptIndices(of: entry, excluding: quotedText))
                let key = [log.deduplicationKey(of: entry)]
                excerpts.add(lines, of: plan.nodeNames[nodeIndex], key: key)
            }
        }
        return excerpts
    }

    /// The text that the report is sure to show about the nodes' mistakes.
    ///
    /// The report has the first mistake of each kind. But it may leave out a kind that can be a
    /// consequence of another mistake, unless that kind is the worst that occurred.
    private var textOfReportedMistakes: String {
        // The kinds are declared with the worst first.
        let worstKind = Mistake.Kind.allCases.first { reporter.firstMistakes[$0] != nil }

        var lines: [String] = []
        for mistake in reporter.firstMistakes.values {
            let mayBeLeftOut = mistake.kind.isConsequence && mistake.kind != worstKind
            if mayBeLeftOut { continue }
            lines.append(mistake.finding)
            lines += mistake.shownEvidence
        }
        return lines.joined(separator: "\n")
    }

    /// Returns the end of a node's log, plus its start if the log is long, because many errors
    /// appear only once.
    private func errorLog(of nodeIndex: Int) -> ErrorLog {
        let path = programs.stderrPath(of: nodeIndex)
        let lastLines = StderrLines(endOf: path, length: Self.logPartLength).lines

        // Count the bytes before those last lines. A stack dump that the tester has appended to the
        // log does not count.
        let remainingLength = NodeLogs.lengthWithoutStacks(of: path) - Self.logPartLength
        guard remainingLength > 0 else { return ErrorLog(lastLines) }

        // The last line of the start may be cut off.
        let start = FilePart(of: path, atMost: min(Self.logPartLength, remainingLength))
        let firstLines = StderrLines(start.bytes).lines.dropLast()
        return ErrorLog(firstLines + lastLines)
    }

    // MARK: Stacks

    private static let stackObservationLimit = 3
    private static let stackRequestLimit = 32

    /// Collects the stacks of those nodes at `nodeIndices` that still run, and kills these nodes.
    /// Nodes with similar stacks share an observation.
    func takeStackObservations(ofNodesAt nodeIndices: [Int]) -> [Observation] {
        // If the tester has paused a node or does not read its output, its stack would show that,
        // and not the node's own bug.
        let candidates = Set(nodeIndices).sorted().filter { nodeIndex in
            guard let program = programs[nodeIndex] else { return false }
            let isRunning = program.termination == nil
            return isRunning && !isBlockedByTester(program, at: nodeIndex)
        }
        let askedIndices = Array(candidates.prefix(Self.stackRequestLimit))
        if askedIndices.isEmpty { return [] }

        let instant = clock.timeOfRun
        let dumps = machine.takeStacks(of: askedIndices)
        let namedDumps = askedIndices.compactMap { nodeIndex in
            dumps[nodeIndex].map { dump in (plan.nodeNames[nodeIndex], dump) }
        }

        let summaries = StackSummary.all(of: namedDumps).prefix(Self.stackObservationLimit)
        return summaries.map { $0.observation(at: instant) }
    }
}

private typealias LineKey = [UInt8]

private struct SharedExcerpts {
    struct Excerpt {
        let key: [LineKey]
        /// The lines of the first of the nodes.
        let lines: [String]
        var nodes: [String]

        /// The nodes in words, such as `n0 (and similarly n1, n2)`.
        var subject: String {
            let others = nodes.dropFirst().listed(atMost: 7, separator: ", ")
            return nodes[0] + (others.isEmpty ? "" : " (and similarly \(others))")
        }
    }

    private(set) var excerpts: [Excerpt] = []

    /// Adds lines of a node. Without a `key`, the key is the `deduplicationKey` of each line.
    mutating func add(_ lines: [String], of node: String, key: [LineKey]? = nil) {
        if lines.isEmpty { return }
        let key = key ?? lines.map { ErrorLog.deduplicationKey(of: $0[...]) }
        if let index = excerpts.firstIndex(where: { $0.key == key }) {
            excerpts[index].nodes.append(node)
        } else {
            excerpts.append(Excerpt(key: key, lines: lines, nodes: [node]))
        }
    }
}
