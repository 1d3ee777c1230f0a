import Checkers
import Engine
import Maelstrom
import Workloads

/// Rules about nodes that do not replicate their data, or that forget values of a set.
///
/// The other rules about sets are in `Diagnosis+Forwarding`, `Diagnosis+EndlessMessages` and
/// `Diagnosis+Backlog`.
extension Diagnosis {
    /// The rules of set workloads, in the order in which they are tried. They run even if the
    /// checker has accepted the run.
    var setWorkloadRules: [() -> Mistake?] {
        [
            findLossByRestart, findReplacedSet, findMissingRelay, findMissingRetry,
            findMissingRetryTimer, findEndlessRetransmission,
            findForwardingLoop, findUndersizedBatches,
        ]
    }

    /// The flow of values, if a final read lacks values and the flow `explainsAllReads`.
    var flowBehindIncompleteReads: ValueFlow? {
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads else {
            return nil
        }
        return flow
    }

    // MARK: No replication

    /// Finds nodes that keep their data to themselves, in any workload that needs replication.
    ///
    /// - Symptom: several nodes sent nothing to each other or to a service in the whole run.
    /// - Evidence: they answered updates. Reads alone give them nothing to replicate.
    /// - Ruled out: if a request timed out, or if the nodes share data in another way. A traffic
    ///   log that has discarded its oldest messages proves nothing either.
    func findMissingReplication() -> Mistake? {
        guard nodeNames.count > 1, workload.needsReplication, trafficLog.isComplete,
            nonClientMessages.isEmpty
        else { return nil }

        let updates = completedCalls("broadcast", "add", "send", "write", "cas", "txn")
        guard !updates.isEmpty else { return nil }

        // Nodes that hang may not have reached the point of replicating.
        if trafficLog.messages.contains(where: \.hasTimedOut) { return nil }
        if isDataShared { return nil }

        return Mistake(
            .noReplication, of: Mistake.allNodes, at: .zero,
            "sent nothing to each other or to a service, so each has data of its own",
            advice: workload.replicationAdvice)
    }

    /// True if a reply shows data that only other nodes were given. The nodes may share a file.
    private var isDataShared: Bool {
        switch workload.kind {
        case .independent: false  // Such as `echo`, which has no data to share.
        case .set: valueFlow?.hasSpread ?? false  // A read shows a value added at another node.
        case .counter: findings.validity == .valid  // The sums include the other nodes' adds.
        case .log: polls.contains(where: showsMessageOfOtherNode)
        case .register: keyOperations.reads.contains(where: showsValueOfOtherNode)
        }
    }

    /// Returns true if a poll of a Kafka-style log returned an entry that a client had sent to
    /// another node.
    private func showsMessageOfOtherNode(_ poll: LogPoll) -> Bool {
        poll.messages.contains { entry in
            guard let send = sendsByKeyAndMessage[poll.key]?[entry.message] else { return false }
            return send.node != poll.call.node
        }
    }

    /// Returns true if a read of a key returned a value that clients wrote only at other nodes.
    private func showsValueOfOtherNode(_ read: KeyOperation) -> Bool {
        let changes = keyOperations.changes[read.key] ?? []
        // A read returns either a list of appended values, or a single value.
        let values = read.value.arrayOrEmpty + [read.value]
        return values.contains { value in
            let writers = changes.filter { $0.value == value }.map(\.node)
            return !writers.isEmpty && !writers.contains(read.node)
        }
    }

    // MARK: Values that a restart erases

    /// Finds a node that keeps its values only in memory:
    /// `n0 acknowledged 7 and was killed, and the value was gone after its restart`.
    ///
    /// - Symptom: a node's final read lacks a value that the node acknowledged.
    /// - Evidence: the node was killed afterwards, and was read both before and after the kill.
    /// - Ruled out: if the value was missing before the kill, or came back after it.
    func findLossByRestart() -> Mistake? {
        let topologyAdvice =
            workload.hasTopology
            ? " Store the neighbours too: a restarted node gets no 'topology'." : ""

        for incomplete in incompleteReads {
            let node = incomplete.node
            let reads = successfulReads(of: node)
            for add in completedCalls("add", "broadcast", by: node) where add.answer.isOk {
                guard let value = add.request.addedValue, incomplete.missingValues.contains(value)
                else { continue }

                guard let kill = trafficLog.firstKill(of: node, after: add.end),
                    let readAfterKill = reads.first(where: { $0.start > kill })
                else { continue }
                let wasReadBeforeKill = reads.contains { $0.start > add.end && $0.end < kill }
                guard wasReadBeforeKill, isShown(value, by: reads, from: add.end, onlyUntil: kill)
                else { continue }

                return readAfterKill.mistake(
                    .forgetting,
                    "acknowledged \(value) and was killed, and the value was gone after its restart",
                    shownBy: [add.request, readAfterKill.answer],
                    advice: "What is only in memory does not survive a kill. Write each value to a "
                        + "file before the reply, and read that file at the start.\(topologyAdvice)"
                )
            }
        }
        return nil
    }

    /// Returns true if every read between `start` and `kill` shows `value`, and no read that ends
    /// after `kill` shows it. Reads that began before `start` are ignored.
    private func isShown(
        _ value: ValueID, by reads: [CompletedCall], from start: Int, onlyUntil kill: Int
    ) -> Bool {
        reads.allSatisfy { read in
            if read.start < start { return true }
            let showsValue = read.answer.shownValues.contains(value)
            return read.end < kill ? showsValue : !showsValue
        }
    }

    // MARK: Values that another set replaces

    /// A value that a node showed in one read, and no longer showed after a carrier had arrived.
    private struct ReplacedValue {
        let value: ValueID
        /// The reply that still showed the value.
        let earlierReply: Message
        let carrier: Message
    }

    /// Finds a node that replaces its set instead of merging: `n0 had 7, and forgot it when n1 sent
    /// its values: each set that arrives replaces the one that n0 has`.
    ///
    /// - Symptom: a node's final read lacks values.
    /// - Evidence: a value disappeared between two reads, between which a carrier arrived.
    /// - Ruled out: if a read of that node shows a value that a replacement would have erased, or
    ///   if the node was killed.
    func findReplacedSet() -> Mistake? {
        guard let flow = flowBehindIncompleteReads else { return nil }

        for node in incompleteReads.map(\.node) {
            guard let loss = firstReplacedValue(at: node, in: flow) else { continue }
            let wasEverKilled = trafficLog.wasKilled(node, from: 0, to: .max)
            if wasEverKilled { continue }

            return Mistake(
                .forgetting, of: node, at: loss.carrier.time,
                "had \(loss.value), and forgot it when \(loss.carrier.source) sent its values: "
                    + "each set that arrives replaces the one that \(node) has",
                evidence: [loss.earlierReply.line, loss.carrier.line],
                advice: "Merge what others send into the set: take the union.")
        }
        return nil
    }

    /// Returns the first value that a node forgot when a carrier arrived; nil if there is none, or
    /// if a read contradicts that each carrier replaces the node's set.
    private func firstReplacedValue(at node: String, in flow: ValueFlow) -> ReplacedValue? {
        func arrival(of carrier: ValueFlow.Carrier) -> Int { carrier.message.arrivalOrder ?? 0 }
        let received = flow.carriers
            .filter { $0.message.destination == node && $0.message.arrivalOrder != nil }
            .sorted { arrival(of: $0) < arrival(of: $1) }
        func carriers(before position: Int) -> ArraySlice<ValueFlow.Carrier> {
            received.between(TrafficLog.positionBeforeStart, and: position, by: arrival)
        }
        let additions = calls(to: node, ["add", "broadcast"]).map(\.request)

        var firstLoss: ReplacedValue?
        var previousRead: CompletedCall?
        for read in successfulReads(of: node) {
            defer { previousRead = read }
            guard let latestCarrier = carriers(before: read.start).last else { continue }
            let shown = read.answer.shownValues

            // Evidence: since the previous read, a carrier has arrived and a value has gone.
            if firstLoss == nil, let previousRead, previousRead.end < arrival(of: latestCarrier),
                let value = previousRead.answer.shownValues.subtracting(shown).min()
            {
                firstLoss = ReplacedValue(
                    value: value, earlierReply: previousRead.answer, carrier: latestCarrier.message)
            }

            // Ruled out: the read shows more than a replacement leaves.
            let possibleValues = valuesLeft(
                byReplacementAt: latestCarrier.message.time, carriers: carriers(before: read.end),
                additions: additions)
            guard shown.isSubset(of: possibleValues) else { return nil }
        }
        return firstLoss
    }

    /// Returns the values that a node may have if a carrier replaced its set at `time`: those of
    /// that carrier, and of the `carriers` and clients' `additions` that came after it. `carriers`
    /// are in the order of their arrival.
    private func valuesLeft(
        byReplacementAt time: Instant, carriers: ArraySlice<ValueFlow.Carrier>, additions: [Message]
    ) -> ValueSet {
        // Messages that arrive together may be handled in any order, so there is a margin.
        let since = time - .milliseconds(20)
        let recentAdditions = additions.filter { $0.sentAt >= since }
        let recentCarriers = carriers.reversed().prefix { $0.message.time >= since }

        var values = ValueSet(recentAdditions.compactMap(\.addedValue))
        for carrier in recentCarriers { values.formUnion(carrier.values) }
        return values
    }
}
