import Engine
import Text

/// The search for the node that failed to pass a value on, when no message took the value to a node
/// that lacks it.
///
/// A *holder* is a node that has got the value. If n0 gets 5 from a client and sends it only to the
/// hub n2, and n2 never sends anything to n4, then n0 and n2 are holders, and the omission is n2's.
/// A *relay* is a holder that has passed the value on, as n0 has. The *carriers* of a `ValueFlow`
/// are the messages that contain any values.
extension Diagnosis {
    /// Finds a holder of `value` that did not send it to a node that lacks it. Returns a clause
    /// about that holder, and the messages around the arrival of the value.
    ///
    /// 1. If a holder sends other values to such a node, the clause is about their link.
    /// 2. Otherwise it lists the receivers of the holder at which the value stopped.
    func describeOmission(
        of value: ValueID, addedBy addition: Message, in flow: ValueFlow
    ) -> TracedFact {
        let lackingNodes = Set(
            incompleteReads.filter { $0.missingValues.contains(value) }.map(\.node))
        let arrivals = arrivalsAtHolders(of: value, addedBy: addition, in: flow)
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

    /// Returns one message for each holder: of those that brought it the value, the first that was
    /// sent.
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

    /// Returns the arrival of a value at the holder where it stopped, by the first rule that
    /// applies:
    ///
    /// 1. The last holder that should have told a lacking node, preferring a relay. If n0 and the
    ///    lacking n4 both send values to the hub n2, which sends values only to n0, that is n2.
    /// 2. The last relay, if it told several nodes, and none of them passed the value on. These are
    ///    then taken for leaves, which have nobody to tell. If n0 told n1 and n2, that is n0.
    /// 3. The last holder. If n0 told only n1, that is n1.
    ///
    /// An arrival's `destination` is a holder, and its `sender` has told that holder the value.
    /// `sentByNode` has each node's messages with values.
    private func lastStop(
        among arrivals: [Message], lackingNodes: Set<String>, sentByNode: [String: [Message]]
    ) -> Message? {
        let arrivals = arrivals.sorted { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }
        guard let lastArrival = arrivals.last else { return nil }
        let relays = Set(arrivals.map(\.sender))
        let receiversByNode = sentByNode.mapValues { Set($0.map(\.destination)) }

        // 1. A holder that should have told a lacking node.
        let arrivalsAtSuspects = arrivals.filter { arrival in
            shouldHaveTold(
                anyOf: lackingNodes, holder: arrival.destination, receiversByNode: receiversByNode)
        }
        let arrivalAtRelay = arrivalsAtSuspects.last { relays.contains($0.destination) }
        if let arrival = arrivalAtRelay ?? arrivalsAtSuspects.last { return arrival }

        // 2. A relay that told only leaves.
        let lastRelay = lastArrival.sender
        let toldNodes = arrivals.filter { $0.sender == lastRelay }.map(\.destination)
        let areLeaves = toldNodes.count > 1 && relays.isDisjoint(with: toldNodes)
        if areLeaves { return arrivals.first { $0.destination == lastRelay } }

        // 3. The last holder.
        return lastArrival
    }

    /// Returns true if one of the `lackingNodes` sends values to `holder`, and `holder` exchanges
    /// values in both directions with some node. Like a hub, it is then expected to send values
    /// back to every node that sends it any.
    ///
    /// `receiversByNode` has the nodes to which each node has sent values.
    private func shouldHaveTold(
        anyOf lackingNodes: Set<String>, holder: String, receiversByNode: [String: Set<String>]
    ) -> Bool {
        func sendsToHolder(_ node: String) -> Bool {
            receiversByNode[node, default: []].contains(holder)
        }
        let hasMutualLink = receiversByNode[holder, default: []].contains(where: sendsToHolder)
        return hasMutualLink && lackingNodes.contains(where: sendsToHolder)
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
        let receivers = nodes + destinations.subtracting(nodeNames).sorted()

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

    /// Returns the neighbours that `topology` gave a node.
    private func neighborNames(of node: String) -> [String] {
        guard let neighbors, let index = nodeNames.firstIndex(of: node) else { return [] }
        return neighbors[index].map { nodeNames[$0.index] }
    }
}
