/// Direct and indirect probes, their acknowledgements, and the packets that carry them.
extension SWIMNode {
    /// The time for which dead nodes still receive gossip.
    var gossipToDeadTime: TimeSpan {
        gossip.isLegacy ? gossip.exchangeInterval : settings.gossipToDeadTime
    }

    mutating func beginRound(at now: Instant) {
        list.forget(at: now, after: gossipToDeadTime)
        order = ProbeOrder(nodeCount: nodeCount, key: random.next())
        nextProbeIndex = 0
    }

    mutating func beginProbe(on host: inout some NodeHost) {
        for _ in 0...2 * nodeCount {
            if nextProbeIndex >= nodeCount { beginRound(at: host.now) }
            let node = order[nextProbeIndex]
            nextProbeIndex += 1
            let entry = list[node]
            if node == id || entry.status == .dead { continue }
            probeCount += 1
            probe = Probe(
                number: probeCount, node: node,
                deadline: host.now + settings.probeInterval * Int64(health + 1), entry: entry)
            if !isStalled { sendPing(on: &host) }
            return
        }
    }

    mutating func sendPing(on host: inout some NodeHost) {
        guard let started = probe else { return }
        // Buddy system: the ping carries the suspicion, so that the target can refute it at once.
        let entry = started.entry
        let piggyback =
            entry.status == .alive || !settings.usesBuddySystem
            ? nextPiggyback(on: &host)
            : Piggyback(updates: [makeUpdate(.suspect, of: started.node, entry.incarnation)])
        send(.ping(sequenceNumber: started.number), with: piggyback, to: started.node, on: &host)
        probe?.step = .waiting
        probe?.timeout = min(started.deadline, host.now + settings.probeTimeout)
    }

    mutating func beginIndirectProbe(on host: inout some NodeHost) {
        guard let silent = probe else { return }
        probe?.timeout = .distantFuture
        if isStalled {
            probe?.step = .asking
            return
        }
        probe?.step = .watching
        if silent.isAcknowledged { return finishProbe(health: -1, on: &host) }
        let helpers = randomMembers(count: settings.indirectProbeCount) {
            $0 != silent.node && $1.status == .alive
        }
        probe?.helpers = helpers
        let request = SWIMMessage.pingRequest(sequenceNumber: silent.number, target: silent.node)
        for helper in helpers { send(request, to: helper, on: &host) }

        // The TCP fallback adds nothing if every packet already uses TCP, as in dskit.
        if gossip.isLegacy || !host.opensConnections { probe?.stream.start(at: host.now) }
        tryStreams(on: &host)
    }

    /// Ends a probe that has reached its deadline, and suspects the target if it never
    /// acknowledged.
    mutating func endProbe(on host: inout some NodeHost) {
        guard let ended = probe else { return }
        if ended.isAcknowledged { return finishProbe(health: -1, on: &host) }
        take(makeUpdate(.suspect, of: ended.node, ended.entry.incarnation), on: &host)
        // A nack shows that this node can still receive, so only missing nacks count against its
        // health.
        finishProbe(
            health: ended.helpers.isEmpty ? 1 : ended.helpers.count - ended.nackCount,
            on: &host)
    }

    mutating func finishProbe(health change: Int, on host: inout some NodeHost) {
        adjustHealth(by: change)
        probe = nil
        if hasMissedTick {
            hasMissedTick = false
            beginProbe(on: &host)
        }
    }

    mutating func adjustHealth(by change: Int) {
        health = min(settings.maxHealthMultiplier - 1, max(0, health + change))
    }

    mutating func sendNack(_ request: Request, on host: inout some NodeHost) {
        send(.nack(sequenceNumber: request.sourceNumber), to: request.source, on: &host)
    }

    // MARK: Packets

    /// Handles a packet from another node.
    mutating func receive(
        _ controlMessage: ControlMessage, from source: NodeID, on host: inout some NodeHost
    ) {
        guard let (message, received) = SWIMMessage.decode(controlMessage, nodeCount: nodeCount)
        else { return }

        switch message {
        case .ping(let number):
            send(.ack(sequenceNumber: number), to: source, on: &host)
        case .ack(let number):
            receiveAck(to: number, on: &host)
        case .pingRequest(let number, let target):
            probeCount += 1
            requests.append(
                Request(
                    number: probeCount, source: source, sourceNumber: number,
                    deadline: host.now + settings.probeTimeout))
            send(.ping(sequenceNumber: probeCount), to: target, on: &host)
        case .nack(let number):
            if probe?.number == number { probe?.nackCount += 1 }
        case .gossip:
            break
        case .pushPull, .pushPullReply:
            if message == .pushPull { sendState(.pushPullReply, to: source, on: &host) }
            merge(received, on: &host)
            return sleep(on: &host)
        }

        // Like memberlist, apply the `alive` updates first, and each group newest first.
        for update in received.reversed() where update.status == .alive { take(update, on: &host) }
        for update in received.reversed() where update.status != .alive { take(update, on: &host) }
        sleep(on: &host)
    }

    mutating func receiveAck(to number: Int, on host: inout some NodeHost) {
        if let index = requests.firstIndex(where: { $0.number == number }) {
            let request = requests.remove(at: index)
            send(.ack(sequenceNumber: request.sourceNumber), to: request.source, on: &host)
        } else if let current = probe, current.number == number, host.now < current.deadline {
            if current.step == .waiting || current.step == .watching {
                finishProbe(health: -1, on: &host)
            } else {
                probe?.isAcknowledged = true
            }
        }
    }

    /// Sends a packet with the `given` updates and values or, by default, with the next in the
    /// queues.
    mutating func send(
        _ message: SWIMMessage, with given: Piggyback? = nil, to destination: NodeID,
        on host: inout some NodeHost
    ) {
        let piggyback = given ?? nextPiggyback(on: &host)
        traffic.packets += 1
        traffic.bytes += message.size + piggyback.updates.size

        host.send(
            message.encoded(with: piggyback.updates),
            piggyback.values.isEmpty ? .repair : .dissemination, carrying: piggyback.values,
            to: destination)
    }

    /// Sends a packet of gossip.
    mutating func send(_ piggyback: Piggyback, to destination: NodeID, on host: inout some NodeHost)
    {
        if piggyback.updates.isEmpty {
            let content = Message.Content(kind: .dissemination, payload: .batch(piggyback.values))
            return host.send(content, to: destination)
        }
        send(.gossip, with: piggyback, to: destination, on: &host)
    }

    /// Returns the updates and values to piggyback on a packet, and counts them as sent. Updates
    /// take priority over values.
    mutating func nextPiggyback(on host: inout some NodeHost) -> Piggyback {
        let updates = updateQueue.next(
            room: Self.room, limit: gossip.retransmitLimit(nodeCount: list.count))
        let room = host.packetSize - MemberlistNode.datagramSize + Self.room - updates.size
        let values = values.next(room: room, size: host.valueSize)
        self.values.removeSent()
        return Piggyback(updates: updates, values: values)
    }

    /// The bytes that remain in a packet beside a ping.
    static let room = 1_320
}
