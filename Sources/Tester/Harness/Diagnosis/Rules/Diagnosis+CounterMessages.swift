import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a wrong counter whose nodes keep the sum in memory, and send each other numbers.
///
/// A *delta* is the number that a client adds. An *update* is a message from another node, such as
/// `{"type":"share","by":4}`, and its `entries` are the numbers in it. `counterUpdates` has the
/// updates that were sent to each node.
///
/// `sendOrder` and `arrivalOrder` are a message's positions in the order of all sends and arrivals.
/// The `start` and `end` of an add or a read are the positions of its request and its reply.
extension Diagnosis {
    /// Returns two observations on the node of a wrong final `read`: what has reached it, and what
    /// went wrong first. Either may be nil.
    ///
    /// For each of the two, the first choice comes from `Diagnosis+AddingModel`, and applies only
    /// to nodes that add up the numbers they get. The fallbacks are in this file, and fit any node.
    func observationsOfPeerMessages(
        before read: CounterFailure.Read, _ counter: CounterFailure
    ) -> [Observation?] {
        let whatArrived =
            observationOfAddedNumbers(before: read, counter) ?? lastMessages(before: read, counter)
        let firstError =
            observationOfRepeatedDelta(to: read.node, counter) ?? firstImpossibleRead(counter)
        return [whatArrived, firstError]
    }

    // MARK: Reads that the adds cannot explain

    /// The number of reads, from the start of the run, that are searched for an impossible one.
    private static var maxSearchedCounterReads: Int { 3_000 }

    /// Returns the first impossible read of a node whose final read is wrong. A read is impossible
    /// if it is outside `possibleSums`, or if it shows a decrease although no delta is negative.
    private func firstImpossibleRead(_ counter: CounterFailure) -> Observation? {
        let adds = counter.allAdds
        let wrongNodes = Set(counter.wrongReads.map(\.node))
        let isGrowOnly = counter.isGrowOnly

        var latestReads: [String: CounterFailure.Read] = [:]
        for read in counter.reads.prefix(Self.maxSearchedCounterReads) {
            guard wrongNodes.contains(read.node) else { continue }
            let previous = latestReads.updateValue(read, forKey: read.node)
            let (lowest, highest) = possibleSums(for: read, adds)

            let objection: String
            if read.value > highest {
                objection = "the adds until then allow at most \(highest)"
            } else if isGrowOnly, let previous, read.showsDecrease(since: previous) {
                objection = "it had answered \(previous.value) before"
            } else if read.value < lowest {
                objection = "the adds that it had acknowledged make at least \(lowest)"
            } else {
                continue
            }
            return observation(ofImpossibleRead: read, after: previous, objection: objection)
        }
        return nil
    }

    /// Returns the lowest and the highest sum that a read may return. `adds` are in order.
    ///
    /// The sum must include the adds that the read's own node had acknowledged, and may include any
    /// other add that began before the reply. With a required 5, and an optional 3 and -2, the
    /// bounds are 3 and 8.
    private func possibleSums(
        for read: CounterFailure.Read, _ adds: [CounterFailure.Add]
    ) -> (lowest: Int, highest: Int) {
        var lowest = 0
        var highest = 0
        for add in adds.between(TrafficLog.positionBeforeStart, and: read.call.end, by: \.start) {
            let isRequired =
                add.node == read.node && add.isAcknowledged && add.end < read.call.start
            if isRequired || add.delta < 0 { lowest += add.delta }
            if isRequired || add.delta > 0 { highest += add.delta }
        }
        return (lowest, highest)
    }

    /// Returns an impossible read, with the last messages that its node had received before it.
    ///
    ///     at 2.100 s, n0 answered a read with 2, although it had answered 31 before. Since its
    ///     read of 31, it had been killed and restarted, and received 1 message with adds or from
    ///     nodes
    private func observation(
        ofImpossibleRead read: CounterFailure.Read, after previous: CounterFailure.Read?,
        objection: String
    ) -> Observation {
        let start = previous?.call.start ?? TrafficLog.positionBeforeStart
        let arrivals = trafficLog.arrivals(at: read.node)
            .between(start, and: read.call.end) { $0.arrivalOrder ?? 0 }
            .filter { isNode($0.sender) || $0.type == "add" }
        let wasKilled = trafficLog.wasKilled(read.node, from: start, to: read.call.end)

        let answeredAt = read.call.answer.sentAt
        let since = previous.map { "its read of \($0.value)" } ?? "the start"
        let restart = wasKilled ? "been killed and restarted, and " : ""
        return Observation(
            .wrongResult, at: answeredAt,
            "at \(answeredAt.secondsText), \(read.node) answered a read with \(read.value), "
                + "although \(objection). Since \(since), it had \(restart)received "
                + "\(arrivals.count.withNoun("message")) with adds or from nodes",
            evidence: arrivals.suffix(4).map { "\($0.time.secondsText)  \($0.line)" })
    }

    // MARK: The last messages between nodes

    /// Returns the last messages from up to four other nodes to a node with a wrong final read.
    ///
    ///     other nodes sent n0 52 messages before its final read, of which 9 got lost. The last
    ///     ones were these
    private func lastMessages(
        before read: CounterFailure.Read, _ counter: CounterFailure
    ) -> Observation? {
        let doNodesMessageEachOther = !peerMessages.isEmpty
        guard doNodesMessageEachOther else { return nil }

        let updates = (counterUpdates[read.node] ?? []).filter {
            $0.message.sendOrder < read.call.end
        }
        let peers = nodeNames.filter { $0 != read.node }.prefix(4)
        let evidence = peers.flatMap { linesAboutLastMessage(from: $0, among: updates, counter) }

        let lostCount = updates.count { $0.message.dropReason != nil }
        let lost = lostCount == 0 ? "none" : "\(lostCount)"
        return Observation(
            .wrongResult, at: read.call.answer.sentAt,
            "other nodes sent \(read.node) \(updates.count.withNoun("message")) before its final "
                + "read, of which \(lost) got lost. The last ones were these", evidence: evidence)
    }

    /// Returns a line about a peer's last message with numbers or, if it sent none, its last
    /// message:
    ///
    ///     2.100 s  n1 → n0: {"type":"share","by":4}; n1's clients added 31, the last at 2.300 s
    ///
    /// If that message was lost or overtaken, a second line shows the last one with numbers that
    /// arrived.
    private func linesAboutLastMessage(
        from peer: String, among updates: [CounterModel.Update], _ counter: CounterFailure
    ) -> [String] {
        let fromPeer = updates.filter { $0.message.source == peer }
        let withNumbers = fromPeer.filter { !$0.entries.isEmpty }.map(\.message)
        guard let lastSent = withNumbers.last ?? fromPeer.last?.message else {
            return ["\(peer), whose clients added \(counter.total(at: peer)), sent it nothing"]
        }

        // Mention an add that came after the message, since the message cannot include that add.
        var line = "\(traceLine(of: lastSent)); \(peer)'s clients added \(counter.total(at: peer))"
        let lastAdd = counter.addsByNode[peer]?.last { $0.delta != 0 }
        if let lastAdd, lastAdd.request.time > lastSent.sentAt {
            line += ", the last at \(lastAdd.request.time.secondsText)"
        }

        let arrived = withNumbers.filter { $0.arrivalOrder != nil }
        let lastArrived = arrived.max { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
        guard let lastArrived, lastArrived.sendOrder != lastSent.sendOrder else { return [line] }
        return [line, "\(traceLine(of: lastArrived)) (the last to arrive)"]
    }
}

extension CounterFailure.Read {
    /// Returns true if this read began after `earlier` had ended, and returned less.
    fileprivate func showsDecrease(since earlier: Self) -> Bool {
        earlier.call.end < call.start && value < earlier.value
    }
}
