/// A broadcast node as a deterministic state machine without I/O.
///
/// Its host supplies messages, requests and the time, stores its values, and performs its effects.
/// The same initial state and the same calls have the same effects on any host. The article's
/// algorithm is in `Flood.swift`, `Batching.swift` and `AntiEntropy.swift`; a strategy replaces the
/// first two.
package struct HostedNode: Sendable {
    /// The node's index in the cluster.
    package let id: NodeID
    /// The number of nodes in the cluster, including this one.
    package let nodeCount: Int
    /// The protocol by which it spreads values.
    package private(set) var protocolInUse: BroadcastProtocol

    /// The values that wait for the next batch.
    var pending: [PendingValue] = []
    /// The node's strategy, if any. An array keeps the node small: there may be a million nodes,
    /// and most rules need no strategy.
    var strategy: [any DisseminationStrategy] = []
    private var batchTicker: Ticker?
    private var antiEntropyTicker: Ticker?
    /// The values that the node held at its latest exchange; kept only for strict rounds.
    var valuesAtRoundStart = ValueSet()
    private var random: RandomStream

    /// Creates node `id` of `nodeCount`. `random` must be a stream that no other node uses.
    package init(
        id: NodeID, nodeCount: Int, protocol: BroadcastProtocol, random: RandomStream
    ) {
        precondition(
            (0..<nodeCount).contains(id.index), "\(id) is not in a cluster of \(nodeCount) nodes")
        self.id = id
        self.nodeCount = nodeCount
        self.protocolInUse = `protocol`
        self.random = random
        adoptStrategy()
    }

    /// The values that the node's strategy has yet to send, or to send again.
    var unsent: [ValueID] { strategy.first?.unsent ?? [] }

    /// Everything that the node's timers will do for single values, apart from anti-entropy.
    var plannedSends: [PlannedSend] {
        let event: AwaitedEvent = protocolInUse.rule.roundInterval == nil ? .batch : .round
        return strategy.first?.plannedSends(awaiting: event) ?? [
            PlannedSend(pending.map(\.value), awaiting: event)
        ]
    }

    /// True if a timer may yet send values that are not `unsent`.
    var maySendLater: Bool { strategy.first?.maySendLater ?? false }

    /// The length of the lists that the node searches for each message.
    var backlog: Int { strategy.first?.backlog ?? pending.count }

    /// The number of values that wait for the next batch.
    var waitingCount: Int { strategy.first?.unsent.count ?? pending.count }

    /// The approximate size of the node's protocol state in bytes.
    var estimatedBytes: Int { pending.bufferBytes + (strategy.first?.estimatedBytes ?? 0) }

    private mutating func adoptStrategy() {
        strategy =
            protocolInUse.strategyType.map {
                [$0.init(id: id, nodeCount: nodeCount, in: protocolInUse, random: &random)]
            } ?? []
    }

    /// Starts the node. Call this exactly once, before any other method.
    ///
    /// A restarted node disseminates the values that it persisted before its crash.
    package mutating func start(at now: Instant, on host: inout some NodeHost) {
        if !strategy.isEmpty { strategy[0].start(on: &host) }
        for value in host.storedValues {
            learn(value, from: nil, relays: true, on: &host)
        }
        if protocolInUse.batchTick != nil { start(.batch, at: now, on: &host) }
        if protocolInUse.antiEntropy != nil { start(.antiEntropy, at: now, on: &host) }
    }

    /// Lets a node that has started again after a crash tell the others, if its protocol does that.
    package mutating func announceRestart(on host: inout some NodeHost) {
        if !strategy.isEmpty { strategy[0].announceRestart(on: &host) }
    }

    /// Stops sending and receiving, while the timers keep running.
    mutating func stall() { if !strategy.isEmpty { strategy[0].stall() } }

    /// Resumes after a pause.
    mutating func resume(on host: inout some NodeHost) {
        if !strategy.isEmpty { strategy[0].resume(on: &host) }
    }

    /// Tells the node that the run is over.
    package mutating func stop(on host: inout some NodeHost) {
        if !strategy.isEmpty { strategy[0].stop(on: &host) }
    }

    /// Returns the node's strategy; nil if it has another type, or none.
    func strategy<Strategy: DisseminationStrategy>(as type: Strategy.Type) -> Strategy? {
        strategy.first as? Strategy
    }

    /// Returns the node's fields and chosen links.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        strategy.first?.report(neighbors: neighbors) ?? NodeReport()
    }

    /// Tells the node that the user has broadcast its latest value by hand.
    mutating func handleManualBroadcast() {
        if !strategy.isEmpty { strategy[0].handleManualBroadcast() }
    }

    // MARK: Learning

    /// Accepts a value from a client, and acknowledges it once it is stored.
    package mutating func broadcast(
        _ value: ValueID, _ request: RequestID, on host: inout some NodeHost
    ) {
        guard host.store(value, request) else { return }
        learn(value, from: nil, relays: true, on: &host)
        host.acknowledge(request)
    }

    /// Handles a message from another node, or from the node itself.
    package mutating func receive(
        _ message: Message.Content, from source: NodeID, on host: inout some NodeHost
    ) {
        if let controlMessage = message.controlMessage, !strategy.isEmpty {
            if case .all(let all) = message.payload {
                // Reply first, so that the reply has only the values that the node held before.
                strategy[0].receive([], controlMessage, from: source, on: &host)
                let relays = protocolInUse.antiEntropy?.relays ?? true
                for value in all.subtracting(host.values) {
                    learn(value, from: source, relays: relays, on: &host)
                }
            } else {
                strategy[0].receive(message.values, controlMessage, from: source, on: &host)
            }
            if protocolInUse.flushesAtOnce { strategy[0].flush(on: &host) }
            return
        }
        var relays = true
        if message.kind != .dissemination {
            relays = protocolInUse.antiEntropy?.relays ?? true
            if message.kind == .request { answer(message.payload, to: source, on: &host) }
        }
        switch message.payload {
        case .one(let value):
            learn(value, from: source, relays: relays, on: &host)
        case .batch(let batch), .difference(let batch, _):
            for value in batch { learn(value, from: source, relays: relays, on: &host) }
        case .all(let all):
            for value in all.subtracting(host.values) {
                learn(value, from: source, relays: relays, on: &host)
            }
        case .digest:
            break
        }
    }

    /// Passes on a value that the node has just learned from another node or, if `source` is nil,
    /// from a client.
    mutating func forward(
        _ value: ValueID, from source: NodeID?, on host: inout some NodeHost
    ) {
        if !strategy.isEmpty {
            strategy[0].take(value, from: source, on: &host)
            if protocolInUse.flushesAtOnce { strategy[0].flush(on: &host) }
            return
        }
        flood(value, from: source, on: &host)
    }

    // MARK: Sending

    /// Returns the nodes that get the next value or batch.
    mutating func nextReceivers(
        among neighbors: ArraySlice<NodeID>
    ) -> ArraySlice<NodeID> {
        switch protocolInUse.rule.receivers {
        case .nobody: []
        case .neighbors: neighbors
        case .random: randomPeers(count: protocolInUse.rule.fanout ?? .max, among: neighbors)[...]
        case .all: random.peers(count: .max, of: id, nodeCount: nodeCount)[...]
        }
    }

    /// Returns `count` different peers, drawn uniformly, or all of them if there are fewer.
    mutating func randomPeers(count: Int, among neighbors: ArraySlice<NodeID>) -> [NodeID] {
        protocolInUse.gossipsWithNeighbors
            ? random.peers(count: count, of: id, among: neighbors)
            : random.peers(count: count, of: id, nodeCount: nodeCount)
    }

    // MARK: Timers

    /// Handles the expiry of the timer with this number.
    package mutating func fire(_ timer: Int, at now: Instant, on host: inout some NodeHost) {
        switch NodeTimer(rawValue: timer) {
        case .batch:
            if !strategy.isEmpty { strategy[0].flush(on: &host) }
            sendBatches(on: &host)
            Self.rearm(.batch, &batchTicker, at: now, &random, on: &host)
        case .antiEntropy:
            exchange(on: &host)
            Self.rearm(.antiEntropy, &antiEntropyTicker, at: now, &random, on: &host)
        case nil:
            precondition(timer >= firstStrategyTimer, "the node has no timer \(timer)")
            // The strategy may have changed since the timer was set.
            if !strategy.isEmpty { strategy[0].fire(timer, on: &host) }
        }
    }

    private mutating func start(
        _ timer: NodeTimer, at now: Instant, on host: inout some NodeHost
    ) {
        let ticker: Ticker?
        switch timer {
        case .batch:
            ticker = protocolInUse.batchTick.map {
                Ticker(every: $0, clock: protocolInUse.batchClock, start: now, random: &random)
            }
            batchTicker = ticker
        case .antiEntropy:
            ticker = protocolInUse.antiEntropy.map {
                let interval = protocolInUse.exchangeInterval(nodeCount: nodeCount) ?? $0.interval
                return Ticker(every: interval, clock: $0.clock, start: now, random: &random)
            }
            antiEntropyTicker = ticker
        }
        host.set(timer.rawValue, at: ticker?.deadline)
    }

    private static func rearm(
        _ timer: NodeTimer, _ ticker: inout Ticker?, at now: Instant,
        _ random: inout RandomStream, on host: inout some NodeHost
    ) {
        ticker?.advance(past: now, random: &random)
        if let deadline = ticker?.deadline { host.set(timer.rawValue, at: deadline) }
    }

    /// Changes the protocol. Values that wait for a batch are sent first, so that none are lost. A
    /// ticker keeps its phase if its interval and clock stay the same.
    package mutating func change(
        to newProtocol: BroadcastProtocol, at now: Instant, on host: inout some NodeHost
    ) {
        let previous = protocolInUse
        let hasNewPeers =
            previous.gossipsWithNeighbors != newProtocol.gossipsWithNeighbors
            && newProtocol.rule.roundInterval != nil
        let isNewRule = previous.rule != newProtocol.rule || hasNewPeers
        let isNewBatching = previous.batching != newProtocol.batching
        if !pending.isEmpty, isNewRule || isNewBatching { sendBatches(on: &host) }
        protocolInUse = newProtocol
        let isNewTime = isNewBatching || previous.antiEntropy != newProtocol.antiEntropy
        switch (previous.strategyType, newProtocol.strategyType) {
        case (nil, nil): break
        case (_?, let strategyType?)
        where !isNewRule && !(strategyType.dependsOnBatching && isNewTime): break
        default: changeStrategy(on: &host)
        }
        if previous.batchTick != newProtocol.batchTick
            || previous.batchClock != newProtocol.batchClock
        {
            start(.batch, at: now, on: &host)
        }
        if previous.antiEntropy?.interval != newProtocol.antiEntropy?.interval
            || previous.antiEntropy?.clock != newProtocol.antiEntropy?.clock
        {
            start(.antiEntropy, at: now, on: &host)
        }
    }
}

extension HostedNode {
    /// Switches to the strategy of the current protocol, and hands it the values that the previous
    /// strategy had not sent.
    private mutating func changeStrategy(on host: inout some NodeHost) {
        if !strategy.isEmpty, strategy[0].change(to: protocolInUse, on: &host) { return }
        if !strategy.isEmpty { strategy[0].flush(on: &host) }
        let unsent = unsent
        adoptStrategy()
        if !strategy.isEmpty { strategy[0].start(on: &host) }
        if protocolInUse.usesVectors, id != NodeID(0) {
            // Version vectors do not cover earlier values, so n0 collects those.
            let held = Message.Content(kind: .request, payload: .digest(host.values))
            host.send(held, to: NodeID(0))
        }
        for value in unsent { forward(value, from: nil, on: &host) }
    }
}
