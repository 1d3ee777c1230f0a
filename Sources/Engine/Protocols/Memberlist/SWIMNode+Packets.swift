/// The packets that a SWIM node receives and sends, including its periodic gossip.
///
/// A packet is a `SWIMMessage`, such as a ping, with a `Piggyback`: the queued membership updates
/// and values that fit beside the message. A packet of gossip is sent only for its piggyback.
/// "Like memberlist" marks a detail that is copied from HashiCorp's library of that name.
extension SWIMNode {
    /// The bytes that remain in a UDP packet beside a ping.
    private static let piggybackRoom = 1_320
    /// The limit on the draws of `randomMembers`, per node of the cluster.
    private static let maxDrawsPerNode = 3

    // MARK: Receiving

    /// Handles a packet from another node.
    mutating func receivePacket(
        _ controlMessage: ControlMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        guard let (message, updates) = SWIMMessage.decode(controlMessage, nodeCount: nodeCount)
        else { return }

        switch message {
        case .ping(let number):
            send(.ack(sequenceNumber: number), to: source, on: &host)
        case .ack(let number):
            receiveAck(to: number, on: &host)
        case .pingRequest(let number, let target):
            ping(target, for: source, requesterSequenceNumber: number, on: &host)
        case .nack(let number):
            if probe?.sequenceNumber == number { probe?.nackCount += 1 }
        case .gossip:
            break
        case .pushPull, .pushPullReply:
            // Here the updates are the peer's whole member list.
            if message == .pushPull { sendState(.pushPullReply, to: source, on: &host) }
            merge(updates, on: &host)
            return setTimer(on: &host)
        }

        // Like memberlist, apply the `alive` updates first, and each group in reverse order.
        for update in updates.reversed() where update.status == .alive { apply(update, on: &host) }
        for update in updates.reversed() where update.status != .alive { apply(update, on: &host) }
        setTimer(on: &host)
    }

    /// Pings `target` on behalf of `requester`, and notes the request so as to pass the `ack` on.
    private mutating func ping(
        _ target: NodeID, for requester: NodeID, requesterSequenceNumber: Int,
        on host: inout some NodeHost
    ) {
        lastSequenceNumber += 1
        pingRequests.append(
            PingRequest(
                sequenceNumber: lastSequenceNumber, requester: requester,
                requesterSequenceNumber: requesterSequenceNumber,
                deadline: host.now + settings.probeTimeout))
        send(.ping(sequenceNumber: lastSequenceNumber), to: target, on: &host)
    }

    /// Passes an `ack` on to the node that requested the ping, or counts it for this node's probe.
    private mutating func receiveAck(to number: Int, on host: inout some NodeHost) {
        if let index = pingRequests.firstIndex(where: { $0.sequenceNumber == number }) {
            let request = pingRequests.remove(at: index)
            send(
                .ack(sequenceNumber: request.requesterSequenceNumber), to: request.requester,
                on: &host)
            return
        }

        // Ignore an `ack` to an earlier probe, and an `ack` that comes too late.
        guard let current = probe, current.sequenceNumber == number else { return }
        guard host.now < current.deadline else { return }

        let isAwaited = current.step == .awaitingAck || current.step == .awaitingIndirectAck
        if isAwaited { finishSuccessfulProbe(on: &host) } else { probe?.isAcknowledged = true }
    }

    // MARK: Sending

    /// Sends `message` with the next updates and values from the queues.
    mutating func send(
        _ message: SWIMMessage, to destination: NodeID, on host: inout some NodeHost
    ) {
        let piggyback = nextPiggyback(on: &host)
        send(message, with: piggyback, to: destination, on: &host)
    }

    /// Sends one packet, and counts it as `traffic` of the failure detector.
    mutating func send(
        _ message: SWIMMessage, with piggyback: Piggyback, to destination: NodeID,
        on host: inout some NodeHost
    ) {
        traffic.packets += 1
        traffic.bytes += message.size + piggyback.updates.size

        // In the statistics, a packet without values counts as repair.
        let kind: Message.Kind = piggyback.values.isEmpty ? .repair : .dissemination
        host.send(
            message.encoded(with: piggyback.updates), kind, carrying: piggyback.values,
            to: destination)
    }

    /// Sends a packet of gossip. Without updates, it is a plain batch of values, which does not
    /// count as `traffic` of the failure detector.
    mutating func sendGossipPacket(
        _ piggyback: Piggyback, to destination: NodeID, on host: inout some NodeHost
    ) {
        if piggyback.updates.isEmpty {
            let content = Message.Content(kind: .dissemination, payload: .batch(piggyback.values))
            return host.send(content, to: destination)
        }
        send(.gossip, with: piggyback, to: destination, on: &host)
    }

    /// Returns the updates and values to piggyback on a packet, and counts them as sent. Updates
    /// take priority over values.
    mutating func nextPiggyback(on host: inout some NodeHost) -> Piggyback {
        let updates = updateQueue.takeForPacket(
            room: Self.piggybackRoom,
            limit: gossipSettings.retransmitLimit(nodeCount: memberList.count))

        // If each packet has its own TCP connection, it may be larger than a UDP datagram. That
        // extra room is only for values, which also get the room that the updates have left.
        let extraRoom = host.packetSize - MemberlistNode.datagramSize
        let valueRoom = extraRoom + Self.piggybackRoom - updates.size
        let values = valueQueue.takeForPacket(room: valueRoom, size: host.valueSize)
        valueQueue.removeFullyTransmitted()
        return Piggyback(updates: updates, values: values)
    }

    // MARK: Gossip

    /// True if updates or values wait to be gossiped.
    var hasQueuedGossip: Bool { !updateQueue.isEmpty || !valueQueue.isEmpty }

    /// Sends the queued updates and values to a few random members.
    mutating func sendGossip(on host: inout some NodeHost) {
        guard hasQueuedGossip else { return }
        let peers = randomGossipPeers(at: host.now)
        sendGossipPackets(to: peers[...], on: &host)
    }

    /// The time for which dead nodes still receive gossip. After that, they can be forgotten.
    /// The legacy model, which replays old runs, has no separate setting for it.
    var gossipToDeadTime: TimeSpan {
        gossipSettings.isLegacy ? gossipSettings.exchangeInterval : settings.gossipToDeadTime
    }

    /// Chooses the receivers of a round of gossip. They may include the recently dead, which can
    /// then refute their death.
    mutating func randomGossipPeers(at now: Instant) -> [NodeID] {
        let gossipToDeadTime = gossipToDeadTime
        return randomMembers(count: gossipSettings.fanout) { _, entry in
            entry.status != .dead || now - entry.since <= gossipToDeadTime
        }
    }

    /// Returns true if some node was declared dead so recently that it may still receive gossip.
    func gossipsToDead(at now: Instant) -> Bool {
        memberList.updatedEntries.contains {
            $0.entry.status == .dead && now - $0.entry.since <= gossipToDeadTime
        }
    }

    /// Sends a packet to each of `peers`, until the queues have nothing more to send.
    mutating func sendGossipPackets(to peers: ArraySlice<NodeID>, on host: inout some NodeHost) {
        for peer in peers {
            let piggyback = nextPiggyback(on: &host)
            if piggyback.isEmpty { return }
            sendGossipPacket(piggyback, to: peer, on: &host)
        }
    }

    /// Returns up to `count` different random peers from the member list that satisfy `isWanted`.
    /// Like memberlist, it gives up after a limited number of draws, and may miss some.
    mutating func randomMembers(
        count: Int, where isWanted: (NodeID, MemberList.Entry) -> Bool
    ) -> [NodeID] {
        var chosen: [NodeID] = []
        for _ in 0..<Self.maxDrawsPerNode * nodeCount {
            if chosen.count >= count { break }
            let node = NodeID(random.integer(below: nodeCount))
            let entry = memberList[node]
            if node != id && entry.isKnown && isWanted(node, entry) && !chosen.contains(node) {
                chosen.append(node)
            }
        }
        return chosen
    }
}
