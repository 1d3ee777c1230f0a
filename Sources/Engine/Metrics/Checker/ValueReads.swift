/// The client reads that determine Maelstrom's verdict on one value. `SetFullChecker` explains the
/// rules, and why it records just a node's latest read:
///
/// * with `recordAbsence` when the node learns the value, since that read was its last without it;
/// * with `recordLatestReads` when the node crashes, or when verdicts are needed.
package struct ValueReads: Sendable {
    /// A completed read.
    package struct Read: Hashable, Sendable {
        /// The node that was asked.
        package let node: NodeID
        /// The time of the request.
        package let invokedAt: Instant
        /// The time of the reply, which showed the values that the node held then.
        package let completedAt: Instant
        /// The history indices of the request and the reply.
        let invocation: Int32
        let completion: Int32
    }

    /// The event by which a value became known to clients.
    package struct Knowledge: Hashable, Sendable {
        /// The time of that event.
        package let at: Instant
        /// The node whose read showed the value; nil if the broadcast completed first.
        package let reader: NodeID?
        /// The history index of the event.
        fileprivate let completion: Int32
    }

    /// Maelstrom's verdict on a value.
    package enum Verdict: Hashable, Sendable {
        /// Every read from some point on showed the value. The stable latency runs from when the
        /// value became known until the last read without it was invoked.
        case stable(TimeSpan)
        /// The value was known, but the latest read that could have shown it did not.
        case lost
        /// No read shows the value or proves that it was lost.
        case neverRead
    }

    /// The event by which the value became known; nil before.
    package private(set) var known: Knowledge?
    /// The read without the value that was invoked last; nil if there is none.
    package private(set) var lastAbsent: Read?
    /// The read with the value that was invoked last; nil if there is none.
    package private(set) var lastPresent: Read?
    /// The history index at which a client invoked the broadcast of the value.
    private let broadcastIndex: Int32

    /// Creates the record of a value whose broadcast began at the history index `invocation`.
    init(invocation: Int32) { broadcastIndex = invocation }

    /// The reads of a value that was not broadcast, as if its broadcast came after all events.
    static let none = ValueReads(invocation: .max)

    var isKnown: Bool { known != nil }

    // The history indices at which `lastAbsent` and `lastPresent` were invoked. A read that does
    // not exist counts as earlier than all events.
    private var lastAbsentIndex: Int32 { lastAbsent?.invocation ?? Self.beforeAllEvents }
    private var lastPresentIndex: Int32 { lastPresent?.invocation ?? Self.beforeAllEvents }
    private static var beforeAllEvents: Int32 { -1 }

    /// Maelstrom's verdict at this moment.
    package var verdict: Verdict {
        let isInLastRead = lastPresentIndex > lastAbsentIndex
        if isInLastRead { return .stable(stableLatency) }

        // A read without the value proves a loss only if it began after the value was known.
        if let known, known.completion < lastAbsentIndex { return .lost }
        return .neverRead
    }

    /// The time from the moment when the value was known until the last read without it was
    /// invoked; zero if there is none.
    var stableLatency: TimeSpan {
        guard let known, let lastAbsent else { return .zero }
        return max(.zero, lastAbsent.invokedAt - known.at)
    }

    // MARK: Recording

    mutating func markKnown(at instant: Instant, _ historyIndex: Int32, reader: NodeID?) {
        known = known ?? Knowledge(at: instant, reader: reader, completion: historyIndex)
    }

    /// Records a read without the value. A read that ended before the broadcast began does not
    /// count.
    mutating func recordAbsence(_ read: Read) {
        if wasBroadcast(before: read.completion), read.invocation > lastAbsentIndex {
            lastAbsent = read
        }
    }

    func wasBroadcast(before historyIndex: Int32) -> Bool { broadcastIndex < historyIndex }

    /// Records each of the `latest` reads as present or absent. A node's read showed `value` if the
    /// node is one of the `holders`, and has not learned the value since that read.
    ///
    /// A holder's last read without the value is already recorded, from when it learned the value.
    mutating func recordLatestReads(_ latest: LatestReads, of value: ValueID, holders: NodeSet) {
        // Usually all of these reads showed the value. Then only the newest can be `lastPresent`.
        let isHeldByAllNodes = holders.count == latest.nodeCount
        if isHeldByAllNodes, !latest.learnedSinceReadAtAnyNode.contains(value) {
            if let newest = latest.newest { recordPresence(newest) }
            return
        }

        for read in latest.reads {
            if holders.contains(read.node), !latest.wasLearned(value, after: read) {
                recordPresence(read)
            } else {
                recordAbsence(read)
            }
        }
    }

    private mutating func recordPresence(_ read: Read) {
        if read.invocation > lastPresentIndex { lastPresent = read }
    }
}

extension ValueReads {
    /// The latest read of each node that crashes, or of every node, with the facts that tell which
    /// values those reads showed.
    struct LatestReads {
        let reads: [ValueReads.Read]
        /// Entry i holds the values that node i has learned since its latest read. There is an
        /// entry for every node of the cluster.
        let learnedSinceRead: [ValueSet]
        let learnedSinceReadAtAnyNode: ValueSet
        /// The read that was invoked last; nil if there is none.
        let newest: ValueReads.Read?

        var nodeCount: Int { learnedSinceRead.count }

        init(of reads: [ValueReads.Read], learnedSinceRead: [ValueSet]) {
            self.reads = reads
            self.learnedSinceRead = learnedSinceRead
            var union = ValueSet()
            for value in learnedSinceRead.joined() { _ = union.insert(value) }
            learnedSinceReadAtAnyNode = union
            newest = reads.max { $0.invocation < $1.invocation }
        }

        /// True if the node of `read`, one of the `reads`, has learned `value` since that read.
        @inline(__always)
        func wasLearned(_ value: ValueID, after read: ValueReads.Read) -> Bool {
            learnedSinceRead[read.node.index].contains(value)
        }
    }
}
