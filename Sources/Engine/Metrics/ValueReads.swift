/// The client reads that determine Maelstrom's verdict on one value. `SetFullChecker` keeps them
/// for each value.
///
/// A value is *known* once its broadcast, or a read that shows it, has completed. Events are
/// ordered by their *history index*: their position among all requests and replies of clients.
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
        let invocation: Int32
        let completion: Int32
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

    init(invocation: Int32) { self.invocation = invocation }

    /// The reads of a value that was not broadcast.
    static let none = ValueReads(invocation: .max)

    /// Maelstrom's verdict at this moment.
    public var verdict: Verdict {
        // A read that does not exist counts as earlier than all events.
        let lastAbsentIndex = lastAbsent?.invocation ?? -1
        let lastPresentIndex = lastPresent?.invocation ?? -1
        if lastAbsentIndex < lastPresentIndex { return .stable(latency) }
        if let known, known.completion < lastAbsentIndex { return .lost }
        return .neverRead
    }

    /// The time from the moment when the value was known until the last read without it was
    /// invoked; zero if there is none.
    var latency: TimeSpan {
        guard let known, let lastAbsent else { return .zero }
        return max(.zero, lastAbsent.invokedAt - known.at)
    }

    /// Records that the value is known, unless it was known before.
    mutating func know(at instant: Instant, _ historyIndex: Int32, reader: NodeID?) {
        known = known ?? Knowledge(at: instant, reader: reader, completion: historyIndex)
    }

    /// Records a read without the value. A read that ended before the broadcast began does not
    /// count.
    mutating func noteAbsence(_ read: Read) {
        if read.completion > invocation, read.invocation > (lastAbsent?.invocation ?? -1) {
            lastAbsent = read
        }
    }

    /// True if a read with its reply at `historyIndex` could have shown the value.
    func isOlder(thanReadCompletedAt historyIndex: Int32) -> Bool {
        invocation < historyIndex
    }

    /// Records the latest reads of some nodes. They showed `value` if the node is one of its
    /// `holders` and did not learn it since.
    mutating func note(_ latest: LatestReads, of value: ValueID, _ holders: NodeSet) {
        // Nearly all values are at every node and in every read. Then only the newest read matters.
        let nodeCount = latest.newValues.count
        if holders.count == nodeCount, !latest.allNewValues.contains(value) {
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
        if read.invocation > (lastPresent?.invocation ?? -1) { lastPresent = read }
    }
}

extension ValueReads {
    /// The latest reads of some nodes.
    struct LatestReads {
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
}
