import Checkers
import Engine
import Maelstrom
import Text
import Workloads

/// Rules about nodes that spread values.
extension Diagnosis {
    /// The rules of set workloads. They look at the final reads, whatever the verdict is.
    var setRules: [() -> Mistake?] {
        [
            findLossByRestart, findReplacedSet, findMissingRelay, findMissingRetry,
            findMissingRetryTimer, findEndlessRetransmission,
            findForwardingLoop, findUndersizedBatches,
        ]
    }

    func findMissingReplication() -> Mistake? {
        guard nodeNames.count > 1, workload.needsReplication, trafficLog.isComplete,
            nonClientMessages.isEmpty,
            // Nodes that hang may not have reached the point of replicating.
            !trafficLog.messages.contains(where: \.hasTimedOut),
            // Reads alone give the nodes nothing to replicate.
            !completedCalls("broadcast", "add", "send", "write", "cas", "txn").isEmpty,
            !isDataShared
        else { return nil }
        return Mistake(
            .noReplication, of: Mistake.allNodes, at: .zero,
            "sent nothing to each other or to a service, so each has data of its own",
            advice: workload.replicationAdvice)
    }

    /// True if a reply shows data that only other nodes were given. The nodes may share a file.
    private var isDataShared: Bool {
        switch workload.kind {
        case .independent: false
        case .set: valueFlow?.hasSpread ?? false
        case .counter: findings.validity == .valid
        case .log:
            polls.contains { poll in
                poll.messages.contains { _, message in
                    sendsByKeyAndMessage[poll.key]?[message].map { $0.node != poll.call.node }
                        ?? false
                }
            }
        case .register:
            keyOperations.reads.contains { read in
                let changes = keyOperations.changes[read.key] ?? []
                return (read.value.arrayOrEmpty + [read.value]).contains { value in
                    let writers = changes.filter { $0.value == value }.map(\.node)
                    return !writers.isEmpty && !writers.contains(read.node)
                }
            }
        }
    }

    // MARK: Forgotten values

    /// A node that was killed, and permanently lost a value.
    func findLossByRestart() -> Mistake? {
        for gap in incompleteReads {
            let reads = successfulReads(of: gap.node)
            for call in completedCalls("add", "broadcast", by: gap.node) where call.answer.isOk {
                guard let value = call.request.addedValue, gap.missingValues.contains(value),
                    let kill = trafficLog.firstKill(of: gap.node, after: call.end),
                    let after = reads.first(where: { $0.start > kill }),
                    reads.contains(where: { $0.start > call.end && $0.end < kill }),
                    // The value was not missing before the kill, and did not come back after it.
                    reads.allSatisfy({
                        $0.start < call.end
                            || $0.answer.shownValues.contains(value) == ($0.end < kill)
                    })
                else { continue }
                return after.mistake(
                    .forgetting,
                    "acknowledged \(value) and was killed, and the value was gone after its restart",
                    shownBy: [call.request, after.answer],
                    advice: "What is only in memory does not survive a kill. Write each value to a "
                        + "file before the reply, and read that file at the start.")
            }
        }
        return nil
    }

    /// A node that replaces its set with each received set instead of merging the two.
    func findReplacedSet() -> Mistake? {
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads else {
            return nil
        }
        for gap in incompleteReads {
            let arrivals = flow.carriers.filter {
                $0.message.destination == gap.node && $0.message.arrivalOrder != nil
            }.sorted { $0.message.arrivalOrder ?? 0 < $1.message.arrivalOrder ?? 0 }
            let additions = calls(to: gap.node, ["add", "broadcast"]).map(\.request)
            var previous: CompletedCall?
            var example: (value: ValueID, had: Message, list: Message)?
            let isConsistent = successfulReads(of: gap.node).allSatisfy { read in
                defer { previous = read }
                let shown = read.answer.shownValues
                guard
                    let last = arrivals.between(
                        -1, and: read.start, by: { $0.message.arrivalOrder ?? 0 }
                    ).last
                else { return true }
                // Messages that arrive together may be handled in any order.
                let since = last.message.time - .milliseconds(20)
                let recent = arrivals.between(
                    -1, and: read.end, by: { $0.message.arrivalOrder ?? 0 }
                )
                .reversed().prefix { $0.message.time >= since }
                var possible = ValueSet(
                    additions.filter { $0.sentAt >= since }.compactMap(\.addedValue))
                for carrier in recent { possible.formUnion(carrier.values) }
                if let previous, previous.end < last.message.arrivalOrder ?? 0,
                    let value = previous.answer.shownValues.subtracting(shown).min()
                {
                    example = example ?? (value, previous.answer, last.message)
                }
                return shown.isSubset(of: possible)
            }
            guard isConsistent, let example, !trafficLog.wasKilled(gap.node, from: 0, to: .max)
            else { continue }
            return Mistake(
                .forgetting, of: gap.node, at: example.list.time,
                "had \(example.value), and forgot it when \(example.list.source) sent its values: "
                    + "each set that arrives replaces the one that \(gap.node) has",
                evidence: [example.had.line, example.list.line],
                advice: "Merge what others send into the set: take the union.")
        }
        return nil
    }

    // MARK: Values that do not get through

    /// Nodes that never forward what other nodes send, although they do not all talk to each other.
    func findMissingRelay() -> Mistake? {
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads,
            flow.carriers.allSatisfy({
                isNode($0.message.destination) && $0.message.dropReason == nil
            })
        else { return nil }
        var links: Set<[String]> = []
        for carrier in flow.carriers {
            let message = carrier.message
            links.insert([message.sender, message.destination])
            // An acknowledgement may list the values that it acknowledges.
            let isRelay = carrier.values.contains { value in
                let origin = flow.additions[value]?.destination
                return origin != message.sender && origin != message.destination
            }
            if isRelay { return nil }
        }
        for carrier in flow.carriers {
            let (message, node) = (carrier.message, carrier.message.destination)
            guard let arrival = message.arrivalOrder,
                let value = carrier.values.first(where: {
                    flow.additions[$0]?.destination == message.sender
                }),
                !incompleteReads.contains(where: {
                    $0.node == node && $0.missingValues.contains(value)
                }),
                let lacking = incompleteReads.first(where: {
                    $0.missingValues.contains(value) && links.contains([node, $0.node])
                        && !links.contains([message.sender, $0.node])
                }),
                // The node kept sending over that link, so it does not hang.
                flow.carriers.contains(where: {
                    $0.message.sender == node && $0.message.destination == lacking.node
                        && $0.message.sendOrder > arrival
                })
            else { continue }
            return Mistake(
                .noRelay, of: node, at: message.time,
                "got \(value) from \(message.source), and did not forward it to \(lacking.node): in "
                    + "the whole run, nodes pass on only what clients send",
                evidence: [message.line], advice: "Forward each value that is new, whoever sent it."
            )
        }
        return nil
    }

    /// Nodes that never retransmit, in a run in which only dropped messages explain the losses.
    func findMissingRetry() -> Mistake? {
        guard !incompleteReads.isEmpty, let flow = valueFlow, flow.explainsAllReads else {
            return nil
        }
        var dropped: [[String]: ValueSet] = [:]
        var allDropped = ValueSet()
        for carrier in flow.carriers {
            let link = [carrier.message.sender, carrier.message.destination]
            if !carrier.values.intersection(dropped[link] ?? ValueSet()).isEmpty { return nil }
            guard carrier.message.dropReason != nil else { continue }
            dropped[link, default: ValueSet()].formUnion(carrier.values)
            allDropped.formUnion(carrier.values)
        }
        guard incompleteReads.allSatisfy({ $0.missingValues.isSubset(of: allDropped) }) else {
            return nil
        }
        for carrier in flow.carriers {
            let message = carrier.message
            guard let loss = message.dropReason,
                let gap = incompleteReads.first(where: { $0.node == message.destination }),
                let value = carrier.values.intersection(gap.missingValues).min(),
                // A sender that is stuck on that request has another problem.
                flow.carriers.contains(where: {
                    $0.message.sender == message.sender && $0.message.destination == gap.node
                        && $0.message.sendOrder > message.sendOrder
                }) || message.id == nil
            else { continue }
            return Mistake(
                .noRetry, of: message.sender, at: message.sentAt,
                "sent \(value) to \(gap.node) only once, when "
                    + "\(loss.clause(about: "the message", to: gap.node)): in the whole run, no value "
                    + "of a dropped message is sent again",
                evidence: [message.line], advice: "Repeat a message until its reply comes.")
        }
        return nil
    }

    /// Nodes that are silent while no client asks, and send missing values at their final reads.
    func findMissingRetryTimer() -> Mistake? {
        guard !incompleteReads.isEmpty, let flow = valueFlow,
            let start = trafficLog.timing.finalReadsStart,
            let lastRequest = requestsByNode.values.joined().map(\.sentAt).filter({ $0 < start })
                .max()
        else { return nil }

        // The last request may cause messages for a while, but only a timer goes on for long.
        let quietTime = start - lastRequest
        let silence = (lastRequest + quietTime / 4)..<start
        let hasTimer = peerMessages.contains { silence.contains($0.sentAt) }
        guard quietTime >= .seconds(1), !hasTimer else { return nil }

        for carrier in flow.carriers where carrier.message.sentAt >= start {
            let message = carrier.message
            guard let gap = incompleteReads.first(where: { $0.node == message.destination }),
                let value = carrier.values.intersection(gap.missingValues).min(),
                let read = requestsByNode[message.sender]?.last, read.sendOrder < message.sendOrder,
                message.sentAt - read.time < .milliseconds(100)
            else { continue }

            let hadArrived = flow.carriers.contains {
                $0.message.destination == gap.node && $0.values.contains(value)
                    && $0.message.arrivedAt ?? start < start
            }
            guard !hadArrived else { return nil }
            return Mistake(
                .noTimer, of: message.sender, at: message.sentAt,
                "still owed \(value) to \(gap.node) when the clients stopped, and sent it only "
                    + "when it was read itself, \(quietTime.inSeconds.fixed(0)) s later",
                evidence: Message.timeline([read, message]),
                advice: "Retry unacknowledged values on a timer, not only when a request arrives.")
        }
        return nil
    }

    // MARK: Endless messages

    /// The number of copies at which a repetition is not accidental.
    private static let retransmissionThreshold = 10

    /// Nodes that retry requests until the run ends, because the replies lack `in_reply_to`.
    func findEndlessRetransmission() -> Mistake? {
        guard let retransmission = retransmission, let first = retransmission.copies.first,
            first.id != nil,
            retransmission.copies.count >= Self.retransmissionThreshold / 2
        else { return nil }
        let replies = peerMessages.filter { $0.type == first.type + "_ok" }
        guard replies.allSatisfy({ $0.requestIndex == nil }),
            let reply = replies.first(where: {
                $0.source == first.destination && $0.destination == first.source
            })
        else { return nil }
        let number = reply.inReplyTo.map { "with in_reply_to \($0)" } ?? "without in_reply_to"
        return Mistake(
            .endlessRetransmission, of: reply.source, at: reply.sentAt,
            "answers \(first.source) \(number): no \(reply.type) names its request, and "
                + "\(first.source) has sent one message \(retransmission.copies.count) times",
            evidence: [first.line, reply.line],
            advice: "Send the request's 'msg_id' as 'in_reply_to' with each \(reply.type).")
    }

    /// Nodes that forward a value each time it arrives, even if they already have it.
    func findForwardingLoop() -> Mistake? {
        // A cheap test first, since this rule is tried on valid runs.
        guard !workload.valueKeys.isEmpty, let retransmission = retransmission,
            retransmission.copies.count >= Self.retransmissionThreshold, let flow = valueFlow,
            let value = flow.carriers.first(where: {
                $0.message.sendOrder == retransmission.copies[0].sendOrder
            })?
            .values.min(), let addition = flow.additions[value]
        else { return nil }
        let copies = flow.carriers.filter { $0.values.contains(value) && !$0.message.isOk }
            .map(\.message)
        let arrivals = Dictionary(grouping: [addition] + copies, by: \.destination)
            .mapValues { $0.compactMap(\.arrivalOrder).sorted() }
        var counts: [[String]: Int] = [:]
        // A timer would send at least one copy that no arrival triggered.
        for copy in copies {
            counts[[copy.sender, copy.destination], default: 0] += 1
            let arrived = arrivals[copy.sender]?.between(-1, and: copy.sendOrder, by: \.self).count
            if counts[[copy.sender, copy.destination], default: 0] > arrived ?? 0 { return nil }
        }
        // The timers of several nodes can produce the same pattern, but they are slower than the
        // network.
        let link = Array(retransmission.copies.prefix(Self.retransmissionThreshold))
        let gap = zip(link.dropFirst(), link).map { $0.sentAt - $1.sentAt }.median ?? .zero
        let latency = link.map { $0.time - $0.sentAt }.median ?? .zero
        guard gap <= latency * 4 + .milliseconds(20) else { return nil }
        // Timers also delay a new value, instead of forwarding it as soon as it arrives.
        let isPrompt = { (message: Message, value: ValueID) in
            flow.carriers.contains {
                $0.message.sender == message.destination && $0.values == ValueSet([value])
                    && $0.message.sendOrder > message.arrivalOrder ?? .max
                    && $0.message.sentAt - message.time < .milliseconds(20)
            }
        }
        let triggers = ([addition] + copies.filter { $0.arrivalOrder != nil }).prefix(
            Self.retransmissionThreshold)
        guard triggers.count(where: { isPrompt($0, value) }) * 2 > triggers.count,
            flow.additions.keys.sorted().prefix(3).allSatisfy({ value in
                flow.additions[value].map { isPrompt($0, value) } ?? false
            })
        else { return nil }
        return Mistake(
            .forwardingLoop, of: link[0].source, at: link[1].sentAt,
            "forwards a value each time it arrives, also when it knows it: it has sent \(value) to "
                + "\(link[0].destination) \(retransmission.copies.count) times, and values circulate for ever",
            evidence: [link[0].line], advice: "Forward only what is new.")
    }
}
