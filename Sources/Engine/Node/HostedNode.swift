/// A broadcast node as a deterministic state machine without I/O.
///
/// Its host supplies requests, messages and the time, stores its values, and performs its effects.
/// The same initial state and the same calls have the same effects on any host.
///
/// The node only routes those inputs to the article's three mechanisms, each a type in the folder
/// `Article`: flooding, batching and random gossip.
///
///     broadcast, receive -> learn -> forward -> Flood, or Batcher
///     batch timer        -> Batcher
///     anti-entropy timer -> RandomGossip
///
/// A protocol with its own messages and state, such as the hub, has a `DisseminationStrategy` in
/// place of the first two, and may have its own exchange in the third. To follow the article, skip
/// every line with `strategy`.
package struct HostedNode: Sendable {
    package private(set) var protocolInUse: BroadcastProtocol

    private var sampler: PeerSampler
    private(set) var batcher = Batcher()
    private var gossip = RandomGossip()
    var strategy: StrategyBox?

    package var id: NodeID { sampler.id }
    /// The number of nodes in the cluster, including this one.
    package var nodeCount: Int { sampler.nodeCount }

    /// Creates node `id` of `nodeCount`. `random` must be a stream that no other node uses.
    package init(id: NodeID, nodeCount: Int, protocol: BroadcastProtocol, random: RandomStream) {
        precondition(
            (0..<nodeCount).contains(id.index), "\(id) is not in a cluster of \(nodeCount) nodes")

        protocolInUse = `protocol`
        sampler = PeerSampler(id: id, nodeCount: nodeCount, random: random)
        createStrategy()
    }

    /// Starts the node. Call this exactly once, before any other method.
    package mutating func start(on host: inout some NodeHost) {
        strategy?.start(on: &host)

        // A durable node may have crashed before it passed these values on.
        for value in host.storedValues {
            learn(value, from: nil, relays: true, on: &host)
        }

        if protocolInUse.batchTimerInterval != nil {
            batcher.startTimer(under: protocolInUse, random: &sampler.random, on: &host)
        }
        if protocolInUse.antiEntropy != nil {
            gossip.startTimer(under: protocolInUse, using: &sampler, on: &host)
        }
    }

    // MARK: Inputs

    /// Accepts a value from a client.
    package mutating func broadcast(
        _ value: ValueID, _ request: RequestID, on host: inout some NodeHost
    ) {
        // Store first, so that a value that the client was refused never spreads.
        guard host.store(value, request) else { return }

        learn(value, from: nil, relays: true, on: &host)
        host.acknowledge(request)
    }

    /// Handles a message from another node, or from the node itself.
    package mutating func receive(
        _ message: Message.Content, from source: NodeID, on host: inout some NodeHost
    ) {
        if strategy != nil, let controlMessage = message.controlMessage {
            return passToStrategy(controlMessage, in: message, from: source, on: &host)
        }

        // Reply first, so that the peer does not get its own values back.
        if message.kind == .request {
            gossip.answer(message.payload, to: source, under: protocolInUse, on: &host)
        }

        let relays = message.kind == .dissemination || protocolInUse.relaysRepairs
        learn(valuesIn: message.payload, from: source, relays: relays, on: &host)
    }

    /// Handles the expiry of the timer with this number.
    package mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        switch NodeTimer(rawValue: timer) {
        case .batch:
            strategy?.flush(on: &host)
            batcher.send(under: protocolInUse, using: &sampler, on: &host)
            batcher.rearmTimer(random: &sampler.random, on: &host)

        case .antiEntropy:
            exchangeWithRandomPeers(on: &host)
            gossip.rearmTimer(using: &sampler, on: &host)

        case nil:
            precondition(timer >= firstStrategyTimer, "the node has no timer \(timer)")
            strategy?.fire(timer, on: &host)
        }
    }

    // MARK: Spreading values

    @inline(__always)
    private mutating func learn(
        valuesIn payload: Message.Payload, from source: NodeID, relays: Bool,
        on host: inout some NodeHost
    ) {
        switch payload {
        case .one(let value):
            learn(value, from: source, relays: relays, on: &host)

        case .batch(let values), .difference(let values, _):
            for value in values { learn(value, from: source, relays: relays, on: &host) }

        case .all(let values):
            // Nearly all are known, and a subtraction skips them 64 at a time.
            for value in values.subtracting(host.values) {
                learn(value, from: source, relays: relays, on: &host)
            }

        case .digest:
            break
        }
    }

    /// Adds a value to the node's set, and passes it on unless `relays` is false.
    @inline(__always)
    private mutating func learn(
        _ value: ValueID, from source: NodeID?, relays: Bool, on host: inout some NodeHost
    ) {
        // A known value stops here, or it would circle for ever.
        let isNew = host.learn(value, from: source)
        if isNew && relays { forward(value, from: source, on: &host) }
    }

    /// Passes on a value that the node has just learned from another node or, if `source` is nil,
    /// from a client or from its own earlier state.
    mutating func forward(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        if strategy != nil { return passToStrategy(value, from: source, on: &host) }

        // Where the origin sends to all nodes, there is nobody left to tell.
        if protocolInUse.rule.sendsToAll && source != nil { return }

        if case .every = protocolInUse.batching {
            batcher.add(value, from: source)
        } else if protocolInUse.rule.floods {
            // `relay` does what `Flood.forward` does, but a host may have a faster way.
            host.relay(value, excluding: source)
        } else {
            // The variants of the flood send to random nodes or to all.
            for receiver in sampler.receivers(under: protocolInUse, among: host.neighbors) {
                host.send(.disseminating(value), to: receiver)
            }
        }
    }

    private mutating func exchangeWithRandomPeers(on host: inout some NodeHost) {
        guard let mode = protocolInUse.antiEntropy?.mode,
            var peers = gossip.beginRound(under: protocolInUse, using: &sampler, on: &host)
        else { return }

        // A strategy may have an exchange of its own, or know that a peer is dead.
        if strategy?.exchange(with: peers, on: &host) == true { return }
        if let strategy { peers.removeAll { !strategy.base.mayExchange(with: $0) } }

        gossip.exchange(with: peers, mode: mode, on: &host)
    }
}

// MARK: - Strategies

extension HostedNode {
    /// Lets a node that has started again after a crash tell the others, if its protocol does that.
    package mutating func announceRestart(on host: inout some NodeHost) {
        strategy?.announceRestart(on: &host)
    }

    /// Tells the node that the run is over.
    package mutating func stop(on host: inout some NodeHost) {
        strategy?.stop(on: &host)
    }

    private mutating func createStrategy() {
        let created = protocolInUse.strategyType?.init(
            id: id, nodeCount: nodeCount, in: protocolInUse, random: &sampler.random)
        strategy = created.map(StrategyBox.init)
    }

    private mutating func passToStrategy(
        _ value: ValueID, from source: NodeID?, on host: inout some NodeHost
    ) {
        strategy?.take(value, from: source, on: &host)
        if protocolInUse.flushesAfterEachInput { strategy?.flush(on: &host) }
    }

    private mutating func passToStrategy(
        _ controlMessage: ControlMessage, in message: Message.Content, from source: NodeID,
        on host: inout some NodeHost
    ) {
        if case .all = message.payload {
            // The peer has sent its whole set of values, and the strategy gets only the control
            // message. The node learns the set afterwards, so that any reply leaves out the values
            // that are new to this node.
            strategy?.receive([], controlMessage, from: source, on: &host)
            let relays = protocolInUse.relaysRepairs
            learn(valuesIn: message.payload, from: source, relays: relays, on: &host)
        } else {
            // The strategy adds these values to the host itself.
            strategy?.receive(message.values, controlMessage, from: source, on: &host)
        }

        if protocolInUse.flushesAfterEachInput { strategy?.flush(on: &host) }
    }
}

// MARK: - Switching protocols

extension HostedNode {
    /// Changes the protocol of a running node, without losing the values that it has yet to send.
    package mutating func change(to newProtocol: BroadcastProtocol, on host: inout some NodeHost) {
        let change = ProtocolChange(old: protocolInUse, new: newProtocol)

        // The new protocol may never send a batch, so the old protocol sends what is waiting.
        if change.endsBatch && !batcher.pending.isEmpty {
            batcher.send(under: protocolInUse, using: &sampler, on: &host)
        }

        protocolInUse = newProtocol
        if change.affectsStrategy { changeStrategy(on: &host) }

        // A timer that the change does not affect keeps its phase.
        if change.affectsBatchTimer {
            batcher.startTimer(under: protocolInUse, random: &sampler.random, on: &host)
        }
        if change.affectsAntiEntropyTimer {
            gossip.startTimer(under: protocolInUse, using: &sampler, on: &host)
        }
    }

    /// Takes the random numbers and the batch phase of `twin`.
    ///
    /// To show the effect of a change of settings, the dashboard runs two copies of the cluster.
    /// This node is in the copy without the change, and `twin` is the same node in the copy with
    /// it. They are synchronized so that chance has less influence on which copy looks better.
    mutating func synchronize(with twin: HostedNode, on host: inout some NodeHost) {
        sampler = twin.sampler
        batcher.alignTimer(with: twin.batcher, on: &host)
    }

    private mutating func changeStrategy(on host: inout some NodeHost) {
        // A strategy that can adopt the new settings keeps its state, such as its mesh.
        if strategy?.change(to: protocolInUse, on: &host) == true { return }

        // Otherwise it sends what it can, and leaves the rest to its successor.
        strategy?.flush(on: &host)
        let leftovers = unsent
        createStrategy()
        strategy?.start(on: &host)

        if protocolInUse.keepsVersionVectors { exchangeEarlierValues(on: &host) }
        for value in leftovers { forward(value, from: nil, on: &host) }
    }

    /// Repairs losses from before a switch to a protocol with version vectors.
    ///
    /// A new strategy's vector starts empty, so it cannot show that an earlier value is missing.
    /// Each node therefore compares its actual values once with a common partner, n0. This is a
    /// best effort: the exchange is not repeated if n0 cannot be reached.
    private mutating func exchangeEarlierValues(on host: inout some NodeHost) {
        let partner = NodeID(0)
        if id != partner { gossip.exchange(with: [partner], mode: .pushPullDigest, on: &host) }
    }
}
