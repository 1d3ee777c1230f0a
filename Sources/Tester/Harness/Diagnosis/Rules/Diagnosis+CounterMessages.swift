import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a wrong counter whose nodes keep the sum in memory, and send each other numbers.
///
/// Say a client adds the delta 4 at n1, and n1 sends n0 the update `{"type":"share","by":4}`. The 4
/// is an entry of the field `by`, and its owner is n1.
///
/// The *adding model* is the guess that a node adds up all entries of one field. `fitCounterModel`
/// returns it only if it reproduces all reads of the nodes that end up wrong.
extension Diagnosis {
    /// Returns two observations on the node of a wrong final `read`: what has reached it, and what
    /// went wrong first. Either may be nil.
    ///
    /// For each of the two, the first choice needs the adding model. The fallbacks fit any node.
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

    // MARK: Nodes that add up the numbers they get

    /// Returns what the updates had brought to the node of a wrong final `read`; nil if the adding
    /// model does not fit, or if no update to that node has the model's field.
    ///
    ///     every read of n0 equals its own clients' adds plus each "by" that had reached it
    ///         40 messages brought 85; the other nodes' clients added 91
    ///         lost on the way: 3 messages with 6
    private func observationOfAddedNumbers(
        before read: CounterFailure.Read, _ counter: CounterFailure
    ) -> Observation? {
        guard let model = fitCounterModel(.adding) else { return nil }
        let updates = (counterUpdates[read.node] ?? []).filter { !model.entries(of: $0).isEmpty }
        guard !updates.isEmpty else { return nil }

        func messageCount(_ updates: [CounterModel.Update]) -> String {
            updates.count.withNoun("message")
        }
        // The numbers come from the nodes' messages and may be of any size, so the sum wraps.
        func total(_ updates: [CounterModel.Update]) -> Int {
            updates.flatMap(model.entries).reduce(0) { $0 &+ $1.number }
        }

        let arrived = updates.filter { ($0.message.arrivalOrder ?? .max) < read.call.end }
        let addedElsewhere = nodeNames.filter { $0 != read.node }.map(counter.total).reduce(0, +)
        var evidence = [
            "\(messageCount(arrived)) brought \(total(arrived)); the other nodes' clients added "
                + "\(addedElsewhere)"
        ]

        let lost = updates.filter { $0.message.dropReason != nil }
        if !lost.isEmpty {
            evidence.append("lost on the way: \(messageCount(lost)) with \(total(lost))")
        }

        let withLostReply = arrived.filter { trafficLog.answer(to: $0.message)?.dropReason != nil }
        if !withLostReply.isEmpty {
            evidence.append(
                "arrived, but the reply was lost: \(messageCount(withLostReply)) with "
                    + "\(total(withLostReply))")
        }

        return Observation(
            .wrongResult, at: read.call.answer.sentAt,
            "every read of \(read.node) equals its own clients' adds plus each \"\(model.field)\" "
                + "that had reached it", evidence: evidence)
    }

    /// Returns the first delta that reached a node more often than clients had added it; nil if
    /// there is none, or unless the adding model fits and its field holds single deltas.
    ///
    ///     by 1.300 s, the delta 4 of n1 had been sent to n0 3 times, and clients had added it
    ///     there 2 times
    private func observationOfRepeatedDelta(to node: String, _ counter: CounterFailure)
        -> Observation?
    {
        guard let model = fitCounterModel(.adding) else { return nil }

        // The messages so far, by the owner of a delta and by the delta.
        var copies: [String: [Int: [Message]]] = [:]
        for update in counterUpdates[node] ?? [] where update.message.arrivalOrder != nil {
            let message = update.message
            for entry in model.entries(of: update) where entry.number != 0 {
                let addCount = (counter.addsByNode[entry.owner] ?? []).count {
                    $0.delta == entry.number && $0.start < message.sendOrder
                }
                // No such add at the owner: the field does not seem to hold single deltas.
                guard addCount > 0 else { return nil }

                let messages = (copies[entry.owner]?[entry.number] ?? []) + [message]
                copies[entry.owner, default: [:]][entry.number] = messages
                guard messages.count > addCount else { continue }

                return Observation(
                    .wrongResult, at: message.sentAt,
                    "by \(message.sentAt.secondsText), the delta \(entry.number) of \(entry.owner) "
                        + "had been sent to \(node) \(messages.count.times), and clients had added "
                        + "it there \(addCount.times)",
                    evidence: messages.suffix(3).map(traceLine))
            }
        }
        return nil
    }
}

extension CounterFailure.Read {
    fileprivate func showsDecrease(since earlier: Self) -> Bool {
        earlier.call.end < call.start && value < earlier.value
    }
}
