/// Maelstrom's checker of the broadcast workload, with the names and rules of Jepsen's set-full.
///
/// A value is *known* as soon as its broadcast, or a read that shows it, completes. The *last
/// absent* read is the last invoked read that lacked the value, and the *last present* read is the
/// last invoked read that showed it.
///
/// A node keeps its values until it crashes. For each value and node, only two reads therefore
/// matter: the last read before the node learned the value, and the last read of all. The work is
/// linear in the number of operations and learned values, except that a crash visits every value.
struct SetFullChecker: Sendable {
    /// Returns the nodes that hold a value.
    typealias Holders = (ValueID) -> NodeSet

    /// A value whose broadcast has not completed, and a node that holds it.
    private struct Holding: Sendable {
        let node: NodeID
        let value: ValueID
    }

    /// The reads of the client of one node.
    private struct Client: Sendable {
        /// The latest read that the client invoked: its time, and its index in the history.
        var invocation: (instant: Instant, historyIndex: Int32)?
        /// The latest completed read since the node last started.
        var latest: ValueReads.Read?
    }

    /// A record that a node learned a value, at an index in the history.
    private struct Learning: Sendable {
        let node: NodeID
        let value: ValueID
        let historyIndex: Int32
    }

    /// The number of invocations and completions so far.
    private var historyCount: Int32 = 0
    /// The decisive reads of each value, excluding the latest read of each node.
    private var values = ValueTable<ValueReads>()
    /// The client of each node.
    private var clients: [Client]
    /// The history index at which the latest read of each node completed; `.max` if there has been
    /// no read since the node last started.
    private var readIndices: [Int32]
    /// The values that nodes have learned since their latest reads, mixed with stale entries. One
    /// array for all nodes has better cache locality than an array per node.
    private var learnings: [Learning] = []
    /// The size of `learnings` at which stale entries are removed.
    private var learningLimit = 4_096
    /// Values that nodes hold, but clients do not know of yet.
    private var unknown: [Holding] = []
    /// The number of all values that clients do not know of yet.
    private var unknownCount = 0
    /// True if a client has ever got the reply to a read.
    private var hasReads = false

    init(nodeCount: Int) {
        clients = Array(repeating: Client(), count: nodeCount)
        readIndices = Array(repeating: .max, count: nodeCount)
    }

    /// Records that a client sent a request. Values are numbered in the order of their broadcasts.
    mutating func invoke(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        switch operation.action {
        case .broadcast:
            values.append(ValueReads(invocation: historyIndex))
            unknownCount += 1
        case .read: clients[operation.node.index].invocation = (instant, historyIndex)
        case .call: break
        }
    }

    /// Records that a client got its reply. The reply to a read showed all values that the node
    /// holds.
    mutating func complete(_ operation: ClientOperation, at instant: Instant) {
        let historyIndex = nextHistoryIndex()
        let node = operation.node
        switch operation.action {
        case .broadcast(let value):
            know(value, at: instant, historyIndex, reader: nil)
            unknown.removeAll { $0.value == value }
        case .read:
            guard let invocation = clients[node.index].invocation else { return }
            hasReads = true
            readIndices[node.index] = historyIndex
            clients[node.index].latest = ValueReads.Read(
                node: node, invokedAt: invocation.instant, completedAt: instant,
                invocation: invocation.historyIndex, completion: historyIndex)
            for holding in unknown where holding.node == node {
                know(holding.value, at: instant, historyIndex, reader: node)
            }
            unknown.removeAll { values[$0.value.index].known != nil }
        case .call: break
        }
    }

    /// Counts an event without any other effect: a client stopped waiting.
    mutating func skip() { _ = nextHistoryIndex() }

    /// The bytes of everything but the reads of each value, which copies share.
    var ownBytes: Int { learnings.capacity * MemoryLayout<Learning>.stride }

    /// Records that `node` got a value that it did not hold.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID) {
        // Before the first read, only values that no client knows matter.
        if hasReads || unknownCount > 0 { note(value, at: node) }
    }

    private mutating func note(_ value: ValueID, at node: NodeID) {
        let readIndex = readIndices[node.index]
        if readIndex < .max {
            if learnings.count == learningLimit { removeShownLearnings() }
            learnings.append(Learning(node: node, value: value, historyIndex: historyCount))
            // Most values are newer than the latest read.
            if values[value.index].isOlder(thanReadCompletedAt: readIndex),
                let latest = clients[node.index].latest
            {
                values.update(value.index) { $0.noteAbsence(latest) }
            }
        }
        if unknownCount > 0, values[value.index].known == nil {
            unknown.append(Holding(node: node, value: value))
        }
    }

    /// Records that clients know of `value`, unless they did before.
    private mutating func know(
        _ value: ValueID, at instant: Instant, _ historyIndex: Int32, reader: NodeID?
    ) {
        if values[value.index].known == nil { unknownCount -= 1 }
        values.update(value.index) { $0.know(at: instant, historyIndex, reader: reader) }
    }

    /// Records that `nodes` crashed and lost all values; `holders` still contains them.
    mutating func crash(_ nodes: NodeSet, holders: Holders) {
        let reads = LatestReads(of: nodes.compactMap { clients[$0.index].latest }, newValues)
        for index in values.indices {
            let holders = holders(ValueID(index))
            values.update(index) { $0.note(reads, of: ValueID(index), holders) }
        }
        for node in nodes {
            clients[node.index].latest = nil
            readIndices[node.index] = .max
        }
        unknown.removeAll { nodes.contains($0.node) }
    }

    /// The values that each node has learned since its latest read.
    private var newValues: [ValueSet] {
        var values = Array(repeating: ValueSet(), count: clients.count)
        for learning in learnings where isNew(learning) {
            _ = values[learning.node.index].insert(learning.value)
        }
        return values
    }

    /// True if no read of the node has completed since it learned the value.
    private func isNew(_ learning: Learning) -> Bool {
        readIndices[learning.node.index] < learning.historyIndex
    }

    private mutating func removeShownLearnings() {
        var count = 0
        for learning in learnings where isNew(learning) {
            learnings[count] = learning
            count += 1
        }
        learnings.removeLast(learnings.count - count)
        learningLimit = max(4_096, 2 * count)
    }

    /// Returns the decisive reads of each value so far. O(nodes × values).
    func reads(holders: Holders) -> [ValueReads] {
        let reads = LatestReads(of: clients.compactMap(\.latest), newValues)
        return values.indices.map { index in
            var value = values[index]
            value.note(reads, of: ValueID(index), holders(ValueID(index)))
            return value
        }
    }

    /// Returns the stable latency of a value that every live node holds. As in Maelstrom's report,
    /// it is rounded down to whole milliseconds.
    func stableLatency(ofComplete value: ValueID) -> TimeSpan {
        .milliseconds(values[value.index].latency.microseconds / 1_000)
    }

    /// Returns the results as if the run ended now. O(nodes × values).
    func results(holders: Holders) -> SetFullResults {
        var results = SetFullResults(attemptCount: values.count)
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

    private mutating func nextHistoryIndex() -> Int32 {
        defer { historyCount += 1 }
        return historyCount
    }
}

/// The client reads that determine the verdict on one value.
public struct ValueReads: Sendable {
    /// A completed read.
    public struct Read: Hashable, Sendable {
        /// The node that was asked.
        public let node: NodeID
        /// The time of the request.
        public let invokedAt: Instant
        /// The time of the reply, which showed the values that the node held then.
        public let completedAt: Instant
        /// The history indices of the request and the reply.
        fileprivate let invocation: Int32
        fileprivate let completion: Int32
    }

    /// The event by which a value became known to clients.
    public struct Knowledge: Hashable, Sendable {
        /// The time of that event.
        public let at: Instant
        /// The node whose read showed the value; nil if the broadcast completed first.
        public let reader: NodeID?
        /// The history index of the event.
        fileprivate let completion: Int32
    }

    /// Maelstrom's verdict on a value.
    public enum Verdict: Hashable, Sendable {
        /// Every read from some point on showed the value. The stable latency runs from when the
        /// value became known until the last read without it was invoked.
        case stable(TimeSpan)
        /// The value was known, but the latest read that could have shown it did not.
        case lost
        /// No read shows the value or proves that it was lost.
        case neverRead
    }

    /// The event by which the value became known; nil before.
    public private(set) var known: Knowledge?
    /// The read without the value that was invoked last; nil if there is none.
    public private(set) var lastAbsent: Read?
    /// The read with the value that was invoked last; nil if there is none.
    public private(set) var lastPresent: Read?
    /// The history index of the broadcast.
    private let invocation: Int32

    fileprivate init(invocation: Int32) { self.invocation = invocation }

    /// The reads of a value that was not broadcast.
    static let none = ValueReads(invocation: .max)

    /// Maelstrom's verdict at this moment.
    public var verdict: Verdict {
        let absent = lastAbsent?.invocation ?? -1
        if absent < lastPresent?.invocation ?? -1 { return .stable(latency) }
        if let known, known.completion < absent { return .lost }
        return .neverRead
    }

    /// The time from the moment when the value was known until the last read without it was
    /// invoked; zero if there is none.
    fileprivate var latency: TimeSpan {
        guard let known, let lastAbsent else { return .zero }
        return max(.zero, lastAbsent.invokedAt - known.at)
    }

    fileprivate mutating func know(at instant: Instant, _ historyIndex: Int32, reader: NodeID?) {
        known = known ?? Knowledge(at: instant, reader: reader, completion: historyIndex)
    }

    /// Records a read without the value. A read that ended before the broadcast began does not
    /// count.
    fileprivate mutating func noteAbsence(_ read: Read) {
        if read.completion > invocation, read.invocation > lastAbsent?.invocation ?? -1 {
            lastAbsent = read
        }
    }

    /// True if a read with its reply at `historyIndex` could have shown the value.
    fileprivate func isOlder(thanReadCompletedAt historyIndex: Int32) -> Bool {
        invocation < historyIndex
    }

    /// Records the latest reads of some nodes. They showed `value` if the node is one of its
    /// `holders` and did not learn it since.
    fileprivate mutating func note(
        _ latest: LatestReads, of value: ValueID, _ holders: NodeSet
    ) {
        // Nearly all values are everywhere.
        if holders.count == latest.newValues.count, !latest.allNewValues.contains(value) {
            if let newest = latest.newest { notePresence(newest) }
            return
        }
        for read in latest.reads {
            if holders.contains(read.node), !latest.newValues[read.node.index].contains(value) {
                notePresence(read)
            } else {
                noteAbsence(read)
            }
        }
    }

    private mutating func notePresence(_ read: Read) {
        if read.invocation > lastPresent?.invocation ?? -1 { lastPresent = read }
    }
}

/// The latest reads of some nodes.
private struct LatestReads {
    let reads: [ValueReads.Read]
    /// The values that each node of the cluster has learned since its latest read.
    let newValues: [ValueSet]
    /// The values in any of `newValues`.
    let allNewValues: ValueSet
    /// The read that was invoked last; nil if there is none.
    let newest: ValueReads.Read?

    init(of reads: [ValueReads.Read], _ newValues: [ValueSet]) {
        self.reads = reads
        self.newValues = newValues
        allNewValues = newValues.joined().reduce(into: ValueSet()) { _ = $0.insert($1) }
        newest = reads.max { $0.invocation < $1.invocation }
    }
}

/// Maelstrom's results of the broadcast workload, with its names.
public struct SetFullResults: Hashable, Sendable {
    /// The verdict on the workload.
    public enum Validity: Hashable, Sendable {
        /// No value was lost, and at least one value was stable.
        case valid
        /// A value was lost.
        case invalid
        /// No value was stable, so there is nothing to judge.
        case unknown
    }

    /// The number of broadcasts invoked.
    public var attemptCount: Int
    /// The values that were known, but missing from the latest read that could have shown them;
    /// ascending.
    public var lost: [ValueID] = []
    /// The number of values that no read showed or proved lost.
    public var neverReadCount = 0
    /// The stable latency of each stable value in whole milliseconds, ascending.
    public var stableLatencies: [Int] = []

    init(attemptCount: Int) {
        self.attemptCount = attemptCount
    }

    /// The number of stable values: values that every read from some point on showed.
    public var stableCount: Int { stableLatencies.count }

    /// The number of values that were lost.
    public var lostCount: Int { lost.count }

    /// The number of stable values that a read lacked although they were known.
    public var staleCount: Int { stableLatencies.lazy.filter { $0 > 0 }.count }

    /// Maelstrom's verdict.
    public var validity: Validity {
        if !lost.isEmpty { return .invalid }
        return stableCount == 0 ? .unknown : .valid
    }
}
