/// The checker with which Maelstrom judges a broadcast run. It has the names and rules of Jepsen's
/// "set-full", and judges by the clients' reads, each of which returns all values of one node.
///
/// A value is *known* to the clients once its broadcast, or a read that shows it, has completed.
/// The reads at all nodes together, in the order of their invocations, give the verdict:
///
/// * *stable* if the last read shows the value;
/// * *lost* if the last read lacks it, although it was known before that read began;
/// * *never read* otherwise.
///
/// So three facts about a value suffice, and its `ValueReads` keeps them: when it became known, the
/// last read that lacked it, and the last read that showed it.
///
///     ── broadcast ── known ────────────── last absent ── present ── last present ──▶ time
///                       └─ stable latency ─┘
///
/// The first fact is recorded at the reply that makes the value known. For the other two, comparing
/// each read with each value would be slow. But a node keeps its values until it crashes, so its
/// reads first lack a value, and then show it. Only the last of each kind, in capitals, counts:
///
///     a node that learns the value:   absent  ABSENT  (learns it)  present  PRESENT
///     a node that does not:           absent  absent  absent  ABSENT
///
/// So the checker keeps the latest read of each node, and records it for a value on two occasions:
///
/// * The node learns the value. Its latest read is then the ABSENT of the first line.
/// * The node crashes, or results are requested. Its latest read is then PRESENT if the node held
///   the value at that read, and otherwise ABSENT.
///
/// Recording is thus linear in the number of operations and learned values, except that a crash
/// visits every value.
///
/// The *history* is the sequence of the clients' invocations (requests) and completions (replies).
/// A *history index* is a position in it.
struct SetFullChecker: Sendable {
    typealias Holders = (ValueID) -> NodeSet

    private struct Holding: Sendable {
        let node: NodeID
        let value: ValueID
    }

    /// The state of reading at one node. Its clients are not told apart: if two reads overlap, a
    /// reply is paired with the node's latest invocation.
    private struct ReadState: Sendable {
        /// The time and the history index of the latest invocation of a read.
        var invocation: (instant: Instant, historyIndex: Int32)?
        /// The latest completed read since the node last started.
        var latestRead: ValueReads.Read?
    }

    /// The number of invocations and completions so far.
    private var historyCount: Int32 = 0
    /// The three facts of each value, as far as they have been recorded: an entry may lack each
    /// node's latest read, which `reads(holders:)` adds. Recording a read twice is harmless.
    private var readsByValue = ValueTable<ValueReads>()
    private var readStates: [ReadState]
    /// True if a client has ever got the reply to a read.
    private var hasReads = false
    private var learnedSinceRead: UnreadLog

    /// The values that clients do not know yet, each paired with every node that holds it. A read
    /// at such a node makes the value known.
    private var holdingsOfUnknownValues: [Holding] = []
    /// The number of broadcast values that are not known yet, with or without a holder.
    private var unknownValueCount = 0

    init(nodeCount: Int) {
        readStates = Array(repeating: ReadState(), count: nodeCount)
        learnedSinceRead = UnreadLog(nodeCount: nodeCount)
    }

    // MARK: Requests and replies

    /// Records that a client sent a request. Values are numbered in the order of their broadcasts.
    mutating func recordRequest(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        switch operation.action {
        case .broadcast:
            readsByValue.append(ValueReads(invocation: historyIndex))
            unknownValueCount += 1
        case .read: readStates[operation.node.index].invocation = (instant, historyIndex)
        case .call: break
        }
    }

    /// The reply to a read has shown all values that the node holds.
    mutating func recordReply(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        let node = operation.node
        switch operation.action {
        case .broadcast(let value):
            markKnown(value, at: instant, historyIndex, reader: nil)
            holdingsOfUnknownValues.removeAll { $0.value == value }
        case .read:
            guard let invocation = readStates[node.index].invocation else { return }
            hasReads = true
            learnedSinceRead.recordRead(at: node, completion: historyIndex)
            readStates[node.index].latestRead = ValueReads.Read(
                node: node, invokedAt: invocation.instant, completedAt: instant,
                invocation: invocation.historyIndex, completion: historyIndex)

            for holding in holdingsOfUnknownValues where holding.node == node {
                markKnown(holding.value, at: instant, historyIndex, reader: node)
            }
            holdingsOfUnknownValues.removeAll { readsByValue[$0.value.index].isKnown }
        case .call: break
        }
    }

    /// Advances the history by an event that has no other effect, such as a client's time-out.
    mutating func skipHistoryEvent() { historyCount += 1 }

    private mutating func nextHistoryIndex() -> Int32 {
        defer { historyCount += 1 }
        return historyCount
    }

    /// Records that clients know of `value`, unless they did before. `reader` is the node whose
    /// read has shown the value; nil if its broadcast has completed.
    private mutating func markKnown(
        _ value: ValueID, at instant: Instant, _ historyIndex: Int32, reader: NodeID?
    ) {
        if !readsByValue[value.index].isKnown { unknownValueCount -= 1 }
        readsByValue.update(value.index) { $0.markKnown(at: instant, historyIndex, reader: reader) }
    }

    // MARK: Learning and crashes

    /// Records that `node` got a value that it did not hold.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID) {
        if hasReads || unknownValueCount > 0 { recordLearning(of: value, at: node) }
    }

    /// Records that the node's latest read lacked `value`, and that its next read will show it.
    private mutating func recordLearning(of value: ValueID, at node: NodeID) {
        if let readCompletion = learnedSinceRead.latestReadCompletion(at: node) {
            learnedSinceRead.recordLearning(of: value, at: node, historyCount: historyCount)

            // A read that completed before the broadcast began does not count as an absence.
            if readsByValue[value.index].wasBroadcast(before: readCompletion) {
                recordAbsence(of: value, fromLatestReadAt: node)
            }
        }

        // If no client knows of the value yet, the node's next read makes it known.
        if unknownValueCount > 0, !readsByValue[value.index].isKnown {
            holdingsOfUnknownValues.append(Holding(node: node, value: value))
        }
    }

    @inline(__always)
    private mutating func recordAbsence(of value: ValueID, fromLatestReadAt node: NodeID) {
        guard let read = readStates[node.index].latestRead else { return }
        readsByValue.update(value.index) { $0.recordAbsence(read) }
    }

    /// Records that `nodes` crashed and lost all values. `holders` must give the holders as they
    /// were before the crash.
    mutating func crash(_ nodes: NodeSet, holders: Holders) {
        // Record the latest reads of these nodes now, while `holders` still tells what they held.
        let latestReads = ValueReads.LatestReads(
            of: nodes.compactMap { readStates[$0.index].latestRead },
            learnedSinceRead: learnedSinceRead.valuesByNode)
        for index in readsByValue.indices {
            let value = ValueID(index)
            let holdersOfValue = holders(value)
            readsByValue.update(index) {
                $0.recordLatestReads(latestReads, of: value, holders: holdersOfValue)
            }
        }

        for node in nodes {
            readStates[node.index].latestRead = nil
            learnedSinceRead.recordCrash(of: node)
        }
        holdingsOfUnknownValues.removeAll { nodes.contains($0.node) }
    }

    // MARK: Queries

    private func latestReadsOfAllNodes() -> ValueReads.LatestReads {
        ValueReads.LatestReads(
            of: readStates.compactMap(\.latestRead), learnedSinceRead: learnedSinceRead.valuesByNode
        )
    }

    /// An estimate of the bytes that each copy of the checker needs for itself. It leaves out
    /// `readsByValue`, which copies share.
    var unsharedBytes: Int { learnedSinceRead.estimatedBytes }

    /// Returns the `ValueReads` of each value as of now. `holders` gives the nodes that hold a
    /// value, which tells if their latest reads showed it. O(nodes × values).
    func reads(holders: Holders) -> [ValueReads] {
        let latestReads = latestReadsOfAllNodes()
        return readsByValue.indices.map { index in
            var reads = readsByValue[index]
            let value = ValueID(index)
            reads.recordLatestReads(latestReads, of: value, holders: holders(value))
            return reads
        }
    }

    /// Returns the stable latency of a value that every live node holds. As in Maelstrom's report,
    /// it is rounded down to whole milliseconds.
    ///
    /// Only reads that lacked the value affect the latency. Each node's last such read is already
    /// recorded, since the node has either learned the value or crashed.
    func stableLatency(ofComplete value: ValueID) -> TimeSpan {
        .milliseconds(readsByValue[value.index].stableLatency.microseconds / 1_000)
    }

    /// Returns the results as if the run ended now. O(nodes × values).
    func results(holders: Holders) -> SetFullResults {
        var results = SetFullResults(attemptCount: readsByValue.count)
        for (index, reads) in reads(holders: holders).enumerated() {
            switch reads.verdict {
            case .stable(let latency):
                results.stableLatencies.append(Int(latency.microseconds / 1_000))
            case .lost: results.lost.append(ValueID(index))
            case .neverRead: results.neverReadCount += 1
            }
        }
        results.stableLatencies.sort()
        return results
    }
}

extension SetFullChecker {
    /// The *unread* values of each node: those that it has learned since it last answered a read.
    /// The checker stores no replies, and needs this log to infer what that read showed: the
    /// values that the node holds now, without its unread values.
    ///
    /// The history serves as the clock that tells whether a read or a learning came first.
    private struct UnreadLog: Sendable {
        private struct Learning: Sendable {
            let node: NodeID
            let value: ValueID
            /// The length of the history at that moment. If it is 5, the events 0 to 4 came before
            /// the learning.
            let historyCount: Int32
        }

        /// Entry i is the history index of the latest reply to a read at node i, or `noRead`.
        private var readCompletions: [Int32]
        /// A compact substitute for nil in `readCompletions`.
        private static var noRead: Int32 { .max }

        /// The learnings at all nodes; one array has better cache locality than one per node. A
        /// read or a crash makes the node's entries obsolete, but they are removed only later.
        private var learnings: [Learning] = []
        /// The size of `learnings` at which obsolete entries are removed.
        private var learningLimit = UnreadLog.smallestLearningLimit
        private static var smallestLearningLimit: Int { 4_096 }

        init(nodeCount: Int) { readCompletions = Array(repeating: Self.noRead, count: nodeCount) }

        var estimatedBytes: Int { learnings.capacity * MemoryLayout<Learning>.stride }

        /// Entry i holds the unread values of node i.
        var valuesByNode: [ValueSet] {
            var values = Array(repeating: ValueSet(), count: readCompletions.count)
            for learning in learnings where isUnread(learning) {
                _ = values[learning.node.index].insert(learning.value)
            }
            return values
        }

        /// Returns the history index of the latest reply to a read at `node`; nil if the node has
        /// answered no read since it last started.
        @inline(__always)
        func latestReadCompletion(at node: NodeID) -> Int32? {
            let index = readCompletions[node.index]
            return index == Self.noRead ? nil : index
        }

        @inline(__always)
        mutating func recordRead(at node: NodeID, completion: Int32) {
            readCompletions[node.index] = completion
        }

        /// Forgets the latest read of `node`, and with it the node's unread values.
        mutating func recordCrash(of node: NodeID) { readCompletions[node.index] = Self.noRead }

        /// Records that `node` has learned `value` after the first `historyCount` events.
        @inline(__always)
        mutating func recordLearning(of value: ValueID, at node: NodeID, historyCount: Int32) {
            if learnings.count == learningLimit { removeObsoleteLearnings() }
            learnings.append(Learning(node: node, value: value, historyCount: historyCount))
        }

        /// Returns true if the node's latest read came before the learning.
        @inline(__always)
        private func isUnread(_ learning: Learning) -> Bool {
            guard let completion = latestReadCompletion(at: learning.node) else { return false }
            return completion < learning.historyCount
        }

        private mutating func removeObsoleteLearnings() {
            var keptCount = 0
            for learning in learnings where isUnread(learning) {
                learnings[keptCount] = learning
                keptCount += 1
            }
            learnings.removeLast(learnings.count - keptCount)

            // Let the list double before the next pass, so that all passes take linear time.
            learningLimit = max(Self.smallestLearningLimit, 2 * keptCount)
        }
    }
}
