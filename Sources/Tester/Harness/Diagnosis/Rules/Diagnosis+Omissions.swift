import Engine
import Text

/// The search for the node that failed to pass a value on, when no message took the value to a node
/// that lacks it.
///
/// If n0 gets 5 from a client and sends it only to the hub n2, and n2 never sends anything to n4,
/// then n0 and n2 are holders, and the omission is n2's. A *relay* is a holder that has passed the
/// value on, as n0 has. A *lacking node* is a node whose last read lacks the value, here n4.
///
/// An *arrival* is the message that brought the value to a holder, so its `destination` is that
/// holder.
extension Diagnosis {
    /// Finds a holder of `value` that did not send it to a node that lacks it. Returns a clause
    /// about that holder, and the messages around the arrival of the value. `addition` is the
    /// client's request that added the value.
    ///
    /// 1. If a holder sends other values to a lacking node, the clause is about their link.
    /// 2. Otherwise it lists the receivers of the holder at which the value stopped.
    func describeOmission(
        of value: ValueID, addedBy addition: Message, in flow: ValueFlow
    ) -> TracedFact {
        let lackingNodes = Set(
            incompleteReads.filter { $0.missingValues.contains(value) }.map(\.node))
        let arrivals = arrivalsAtHolders(of: value, addedBy: addition, in: flow)
        // A message such as `gossip_ack` may repeat values, but does not count as passing them on.
        let valueMessages = flow.carriers.map(\.message).filter { !$0.isBareAcknowledgement }
        let sentByNode = Dictionary(grouping: valueMessages, by: \.sender)

        for arrival in arrivals {
            let sent = sentByNode[arrival.destination] ?? []
            if let toLackingNode = sent.first(where: { lackingNodes.contains($0.destination) }) {
                let link = sent.filter { $0.destination == toLackingNode.destination }
                return describeLink(link, thatOmitted: value, after: arrival)
            }
        }

        let arrival =
            lastStop(among: arrivals, lackingNodes: lackingNodes, sentByNode: sentByNode)
            ?? addition
        let sent = sentByNode[arrival.destination] ?? []
        return describeReceivers(of: sent, thatOmitted: value, after: arrival)
    }

    /// Returns one arrival for each holder. If several messages brought a holder the value, the
    /// message that was sent first counts.
    private func arrivalsAtHolders(
        of value: ValueID, addedBy addition: Message, in flow: ValueFlow
    ) -> [Message] {
        let copies = flow.carriers.filter { $0.values.contains(value) }.map(\.message)

        var holders: Set<String> = []
        var arrivals: [Message] = []
        for message in [addition] + copies {
            guard message.arrivalOrder != nil, isNode(message.destination) else { continue }
            if holders.insert(message.destination).inserted { arrivals.append(message) }
        }
        return arrivals
    }

    // MARK: A link that omitted the value

    /// Describes what a holder sent to a node that lacks the value. `link` has the holder's
    /// messages with values to that node, in order, and is not empty.
    ///
    ///     n0 got 3 at 1.000 s, between a request to n2 and its reply, and sent n2 other values, in
    ///     5 messages
    private func describeLink(
        _ link: [Message], thatOmitted value: ValueID, after arrival: Message
    ) -> TracedFact {
        let holder = arrival.destination
        let receiver = link[0].destination
        let position = arrival.arrivalOrder ?? 0

        // The holder's messages to the receiver just before and just after the value arrived.
        let previous = peerMessages.last {
            $0.sender == holder && $0.destination == receiver && $0.type == link[0].type
                && $0.sendOrder < position
        }
        let next = link.first { $0.sendOrder > position }

        var text = "\(holder) got \(value) at \(arrival.time.secondsText)"
        var messages = [previous, arrival, next]

        // The reply matters if the value came while the node waited for it.
        if let reply = previous.flatMap(trafficLog.answer), (reply.arrivalOrder ?? 0) > position {
            text += ", between a request to \(receiver) and its reply"
            messages.append(reply)
        }

        if next == nil {
            text += ", and sent \(receiver) no value after that"
        } else {
            text += ", and sent \(receiver) other values, in \(link.count.withNoun("message"))"
        }
        return TracedFact(text: text, messages: messages)
    }

    // MARK: A link that is missing

    /// Returns the arrival at the holder where the value stopped, by the first rule that applies:
    ///
    /// 1. The last hub that should have told a lacking node; see `arrivalAtSilentHub`.
    /// 2. The last relay, if it told several nodes, and none of them passed the value on. These are
    ///    then taken for leaves of a tree, with nobody to tell. If n0 told n1 and n2, it is n0.
    /// 3. The last holder. If n0 told only n1, it is n1.
    ///
    /// `sentByNode` has each node's messages with values.
    private func lastStop(
        among arrivals: [Message], lackingNodes: Set<String>, sentByNode: [String: [Message]]
    ) -> Message? {
        let arrivals = arrivals.sorted { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
        guard let lastArrival = arrivals.last else { return nil }
        let relays = Set(arrivals.map(\.sender))

        let atHub = arrivalAtSilentHub(
            among: arrivals, relays: relays, lackingNodes: lackingNodes, sentByNode: sentByNode)
        if let atHub { return atHub }

        let lastRelay = lastArrival.sender
        let toldNodes = arrivals.filter { $0.sender == lastRelay }.map(\.destination)
        let areLeaves = toldNodes.count > 1 && relays.isDisjoint(with: toldNodes)
        if areLeaves { return arrivals.first { $0.destination == lastRelay } }

        return lastArrival
    }

    /// Returns the last of the `arrivals` at a hub that should have told a lacking node, preferring
    /// a hub that is a relay; nil if there is no such hub.
    ///
    /// A holder counts as a *hub* if it exchanges values in both directions with some node. It is
    /// then expected to send values back to every node that sends it any. If n0 and the lacking n4
    /// both send values to n2, which sends values only to n0, then n2 should have told n4.
    private func arrivalAtSilentHub(
        among arrivals: [Message], relays: Set<String>, lackingNodes: Set<String>,
        sentByNode: [String: [Message]]
    ) -> Message? {
        let receiversByNode = sentByNode.mapValues { Set($0.map(\.destination)) }

        let arrivalsAtHubs = arrivals.filter { arrival in
            let holder = arrival.destination
            func sendsToHolder(_ node: String) -> Bool {
                receiversByNode[node, default: []].contains(holder)
            }
            let isHub = receiversByNode[holder, default: []].contains(where: sendsToHolder)
            return isHub && lackingNodes.contains(where: sendsToHolder)
        }
        let arrivalAtRelay = arrivalsAtHubs.last { relays.contains($0.destination) }
        return arrivalAtRelay ?? arrivalsAtHubs.last
    }

    /// Describes to whom a holder has `sent` its messages with values.
    ///
    ///     n2 got 5, and in the whole run sent values only to n0, n1; 'topology' gave it n1, n4
    private func describeReceivers(
        of sent: [Message], thatOmitted value: ValueID, after arrival: Message
    ) -> TracedFact {
        let holder = arrival.destination
        let destinations = Set(sent.map(\.destination))
        let nodes = nodeNames.filter(destinations.contains)
        let services = destinations.subtracting(nodeNames).sorted()
        let receivers = nodes + services

        var text = "\(holder) got \(value), and in the whole run sent values "
        if receivers.isEmpty {
            text += "to nobody"
        } else {
            text += "only to \(receivers.listed(atMost: 5, separator: ", "))"
        }

        let givenNeighbors = neighborNames(of: holder)
        if !givenNeighbors.isEmpty {
            text += "; 'topology' gave it \(givenNeighbors.listed(atMost: 5, separator: ", "))"
        }

        let next = sent.first { $0.sendOrder > (arrival.arrivalOrder ?? 0) }
        return TracedFact(text: text, messages: [arrival, next])
    }

    private func neighborNames(of node: String) -> [String] {
        guard let neighbors, let index = nodeNames.firstIndex(of: node) else { return [] }
        return neighbors[index].map { nodeNames[$0.index] }
    }
}
