import Engine
import Maelstrom
import Text

/// Rules about values of a set that do not get through, because nodes fail to forward or to resend
/// them. For example, on a line n0 – n1 – n2, a value of n0 reaches n2 only if n1 forwards it.
extension Diagnosis {
    // MARK: No relay

    /// Finds nodes that never forward what other nodes send: `n1 got 7 from n0, and did not forward
    /// it to n2: in the whole run, nodes pass on only what clients send`.
    ///
    ///     origin n0 ──7──▶ relay n1 ──other values──▶ dependent n2
    ///
    /// - Symptom: the dependent's final read lacks a value, although all carriers go to nodes, and
    ///   none was dropped.
    /// - Evidence: no node ever passes on another node's value. The relay got the value from its
    ///   origin, and kept it. The relay sends values to the dependent, but the origin does not.
    /// - Ruled out: if the relay sent no carrier to the dependent after it got the value, as it
    ///   may simply have hung.
    func findMissingRelay() -> Mistake? {
        guard let flow = flowBehindIncompleteReads else { return nil }
        let isNetworkBlameless = flow.carriers.allSatisfy {
            isNode($0.message.destination) && $0.message.dropReason == nil
        }
        guard isNetworkBlameless, !flow.carriers.contains(where: flow.relaysValue) else {
            return nil
        }

        let links = Set(flow.carriers.map(\.directedLink))
        for carrier in flow.carriers {
            // Take a value that this carrier brought from its origin to a relay.
            let message = carrier.message
            let origin = message.sender
            let relay = message.destination
            guard let arrival = message.arrivalOrder,
                let value = carrier.values.first(where: { flow.originNode(of: $0) == origin }),
                !finalRead(of: relay, lacks: value)
            else { continue }

            // Find a node that lacks the value, and hears from the relay but not from the origin.
            let dependentRead = incompleteReads.first { read in
                read.missingValues.contains(value)
                    && links.contains(DirectedLink(from: relay, to: read.node))
                    && !links.contains(DirectedLink(from: origin, to: read.node))
            }
            guard let dependent = dependentRead?.node else { continue }

            let onwardLink = DirectedLink(from: relay, to: dependent)
            guard flow.hasCarrier(on: onwardLink, sentAfter: arrival) else { continue }

            // The report quotes the message's `src`. That is the origin, unless the origin passed
            // the request on in its client's name.
            return Mistake(
                .noRelay, of: relay, at: message.time,
                "got \(value) from \(message.source), and did not forward it to "
                    + "\(dependent): in the whole run, nodes pass on only what clients send",
                evidence: [message.line],
                advice: "Forward each value that is new, whoever sent it.")
        }
        return nil
    }

    private func finalRead(of node: String, lacks value: ValueID) -> Bool {
        incompleteReads.contains { $0.node == node && $0.missingValues.contains(value) }
    }

    // MARK: No retry

    /// Finds nodes that never retransmit: `n0 sent 3 to n1 only once, when the link was cut: in the
    /// whole run, no value of a dropped message is sent again`.
    ///
    /// - Symptom: a final read lacks a value.
    /// - Evidence: no dropped value is sent over its link again, and every missing value was in a
    ///   dropped message.
    /// - Ruled out: if the sender may be stuck waiting for the reply, which is another problem.
    func findMissingRetry() -> Mistake? {
        guard let flow = flowBehindIncompleteReads else { return nil }

        guard let dropped = flow.droppedValuesIfNeverResent(),
            incompleteReads.allSatisfy({ $0.missingValues.isSubset(of: dropped) })
        else { return nil }

        for carrier in flow.carriers {
            let message = carrier.message
            guard let reason = message.dropReason, let value = firstValueMissed(in: carrier) else {
                continue
            }

            // A sender that asked for a reply, and sent no further carrier on the link, may still
            // be waiting for that reply.
            let expectsReply = message.id != nil
            let mayBeStuck =
                expectsReply
                && !flow.hasCarrier(on: carrier.directedLink, sentAfter: message.sendOrder)
            if mayBeStuck { continue }

            let receiver = message.destination
            return Mistake(
                .noRetry, of: message.sender, at: message.sentAt,
                "sent \(value) to \(receiver) only once, when "
                    + "\(reason.clause(about: "the message", to: receiver)): in the whole run, no "
                    + "value of a dropped message is sent again",
                evidence: [message.line],
                advice: "Repeat a message until its reply comes, about once a second.")
        }
        return nil
    }

    /// Returns the smallest value of a carrier that the final read of its receiver lacks.
    private func firstValueMissed(in carrier: ValueFlow.Carrier) -> ValueID? {
        guard let read = incompleteReads.first(where: { $0.node == carrier.message.destination })
        else { return nil }
        return carrier.values.intersection(read.missingValues).min()
    }

    // MARK: No timer

    /// Finds nodes that retry only when a request arrives: `n2 still owed 9 to n0 when the clients
    /// stopped, and sent it only when it was read itself, 10 s later`.
    ///
    /// - Symptom: a final read lacks a value, and the nodes fell silent when the clients stopped.
    /// - Evidence: another node sent the missing value right after its own final read.
    /// - Ruled out: if the value had reached the node that lacks it before the final reads.
    func findMissingRetryTimer() -> Mistake? {
        guard !incompleteReads.isEmpty, let flow = valueFlow,
            let finalReadsStart = trafficLog.timing.finalReadsStart,
            let quietTime = quietTimeWithoutTimers(before: finalReadsStart)
        else { return nil }

        for carrier in flow.carriers where carrier.message.sentAt >= finalReadsStart {
            let message = carrier.message
            guard let value = firstValueMissed(in: carrier) else { continue }

            // The last request that a node gets from a client is taken for its final read.
            guard let ownFinalRead = requestsByNode[message.sender]?.last else { continue }
            let isPromptedByRead =
                ownFinalRead.sendOrder < message.sendOrder
                && message.sentAt - ownFinalRead.time < .milliseconds(100)
            guard isPromptedByRead else { continue }

            let receiver = message.destination
            if flow.hasDelivered(value, to: receiver, before: finalReadsStart) { return nil }

            return Mistake(
                .noTimer, of: message.sender, at: message.sentAt,
                "still owed \(value) to \(receiver) when the clients stopped, and sent it only "
                    + "when it was read itself, \(quietTime.inSeconds.fixed(0)) s later",
                evidence: Message.timeline([ownFinalRead, message]),
                advice: "Retry unacknowledged values on a timer, not only when a request arrives.")
        }
        return nil
    }

    /// Returns the time from the clients' last request to the final reads; nil if it is less than a
    /// second, or if the messages in that time suggest a timer.
    private func quietTimeWithoutTimers(before finalReadsStart: Instant) -> TimeSpan? {
        let requestTimes = requestsByNode.values.joined().map(\.sentAt)
        guard let lastRequest = requestTimes.filter({ $0 < finalReadsStart }).max() else {
            return nil
        }

        // The last request may cause messages between nodes for a while. Those after the first
        // quarter of the quiet time are put down to a timer.
        let quietTime = finalReadsStart - lastRequest
        let expectedSilence = (lastRequest + quietTime / 4)..<finalReadsStart
        let hasTimer = peerMessages.contains { expectedSilence.contains($0.sentAt) }
        guard quietTime >= .seconds(1), !hasTimer else { return nil }
        return quietTime
    }
}

private struct DirectedLink: Hashable {
    let from: String
    let to: String
}

extension ValueFlow.Carrier {
    fileprivate var directedLink: DirectedLink {
        DirectedLink(from: message.sender, to: message.destination)
    }
}

extension ValueFlow {
    fileprivate func originNode(of value: ValueID) -> String? { additions[value]?.destination }

    /// Returns true if a carrier has a value that originated at neither of its ends.
    fileprivate func relaysValue(_ carrier: Carrier) -> Bool {
        carrier.values.contains { value in
            // An acknowledgement may list the values that it acknowledges, so a value that returns
            // to its origin does not count.
            let origin = originNode(of: value)
            return origin != carrier.message.sender && origin != carrier.message.destination
        }
    }

    fileprivate func hasCarrier(on link: DirectedLink, sentAfter position: Int) -> Bool {
        carriers.contains {
            $0.message.sender == link.from && $0.message.destination == link.to
                && $0.message.sendOrder > position
        }
    }

    fileprivate func hasDelivered(_ value: ValueID, to node: String, before time: Instant) -> Bool {
        carriers.contains { carrier in
            guard carrier.message.destination == node, carrier.values.contains(value),
                let arrival = carrier.message.arrivedAt
            else { return false }
            return arrival < time
        }
    }

    /// Returns the values in dropped messages; nil if any was sent over the same link again.
    fileprivate func droppedValuesIfNeverResent() -> ValueSet? {
        var droppedByLink: [DirectedLink: ValueSet] = [:]
        var allDropped = ValueSet()
        for carrier in carriers {
            let link = carrier.directedLink
            let resent = carrier.values.intersection(droppedByLink[link] ?? ValueSet())
            guard resent.isEmpty else { return nil }

            if carrier.message.dropReason != nil {
                droppedByLink[link, default: ValueSet()].formUnion(carrier.values)
                allDropped.formUnion(carrier.values)
            }
        }
        return allDropped
    }
}
