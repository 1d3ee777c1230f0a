import Charts
import Engine
import Text

/// The clauses that say why a value was delayed on one hop of its path, such as `n7 first sent the
/// value to 6 other peers`. `PathCause` builds its sentences from them.
///
/// A value is *pushed* if the protocol's usual forwarding brings it. Otherwise a *repair* does,
/// such as anti-entropy, the periodic gossip between nodes. Gossip that spreads all values by
/// itself does not count as a repair.
extension PathCause {
    /// Returns a clause that says why the message of `hop` stood in a queue.
    func causeOfQueue(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        // With a bandwidth per node, all messages of a sender share a queue. Otherwise each link
        // has its own.
        let hasQueuePerNode = snapshot.scenario.network.nodeBandwidth != nil
        guard hasQueuePerNode else {
            return "the link from \(source) to \(name(hop.destination)) was busy"
        }

        // The sender may have queued copies of the value for other peers just before this message.
        // They explain the wait only if their uploads take over three quarters of it.
        let copyCount = hop.earlierCopyCount
        let timeOfCopies = hop.times[.upload] * Int64(copyCount)
        let copiesExplainQueue = timeOfCopies * 4 > hop.times[.queue] * 3
        return copiesExplainQueue
            ? "\(source) first sent the value to \(copyCount.groupedWithNoun("other peer"))"
            : "\(source) was still sending earlier messages"
    }

    /// Returns a clause that says why the value waited before `hop`: because of a fault, for a
    /// repair, or for the next round or batch. The first cause that applies is named.
    func causeOfWait(before hop: ValuePath.Hop) -> String {
        let source = name(hop.source)
        let destination = name(hop.destination)

        if let cause = endedFault(before: hop) { return cause }

        if !hop.isPushed, !spreadsByGossipAlone {
            let repair = broadcastProtocol.repair?.name ?? "repair"
            return
                "\(destination) got no push in time, and \(source) supplied the value (\(repair))"
        }

        let wait = "\(source) kept the value for \(millisecondsText(hop.times[.waiting])) ms"
        let sendsInRounds = broadcastProtocol.intervalIfOnlyRounds != nil || spreadsByGossipAlone
        if sendsInRounds { return "\(wait), until a round of gossip" }
        return sendsBatches ? "\(wait), until its next batch" : wait
    }

    /// Returns a clause about the fault that held up `hop`; nil if there was none, or if it is
    /// still in effect, and so has no end to name.
    private func endedFault(before hop: ValuePath.Hop) -> String? {
        guard let fault = hop.fault, fault.period.end != .distantFuture else { return nil }
        let source = name(hop.source)
        let destination = name(hop.destination)
        let until = "until \(fault.period.end.timestamp) s"

        let wasOnlyLinkCut = fault.node == nil
        if wasOnlyLinkCut { return "\(source) could not reach \(destination) \(until)" }

        // One of the two nodes was crashed, paused or cut off.
        let state = "was \(fault.period.obstacle.adjective) \(until)"
        guard fault.node == hop.destination else { return "\(source) \(state)" }

        // In a recovery, the receiver gets a value again that it had before its crash.
        let loss = fault.isRecovery ? " lost the value in a crash," : ""
        return "\(destination)\(loss) \(state), and then got it from \(source)"
    }
}
