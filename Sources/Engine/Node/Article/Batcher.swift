/// Batching: a node collects new values, and sends them together when its batch timer fires.
///
/// A link then carries at most one message per interval, however many values there are. In return,
/// a value waits up to one interval at each hop. Each `HostedNode` has one batcher.
struct Batcher: Sendable {
    /// A value that waits for the next batch.
    struct PendingValue: Hashable, Sendable {
        let value: ValueID
        /// The node that sent the value; nil if a client did.
        let source: NodeID?
    }

    private(set) var pending: [PendingValue] = []
    /// The schedule of the batches; nil if the node has no batch timer.
    private var ticker: Ticker?

    /// Keeps a new value for the next batch.
    mutating func add(_ value: ValueID, from source: NodeID?) {
        pending.append(PendingValue(value: value, source: source))
    }

    /// Sends the collected values to the receivers that the protocol's rule names: the neighbours
    /// in a flood, and random nodes or all nodes in its variants.
    mutating func send(
        under settings: BroadcastProtocol, using sampler: inout PeerSampler,
        on host: inout some NodeHost
    ) {
        guard case .every(_, let sendsEmpty) = settings.batching else { return }

        for receiver in sampler.receivers(under: settings, among: host.neighbors) {
            // As without batches, a flood does not send a value back to where it came from.
            let values = settings.rule.floods ? values(notFrom: receiver) : pending.map(\.value)

            // With `sendsEmpty`, even an empty batch is sent, as in the article. The number of
            // messages then does not depend on the load.
            guard sendsEmpty || !values.isEmpty else { continue }
            host.send(Message.Content(kind: .dissemination, payload: .batch(values)), to: receiver)
        }

        pending.removeAll(keepingCapacity: true)
    }

    private func values(notFrom node: NodeID) -> [ValueID] {
        var values: [ValueID] = []
        values.reserveCapacity(pending.count)
        for next in pending where next.source != node { values.append(next.value) }
        return values
    }

    // MARK: Timer

    /// Sets the timer for the first batch, or cancels it if the protocol needs none.
    mutating func startTimer(
        under settings: BroadcastProtocol, random: inout RandomStream,
        on host: inout some NodeHost
    ) {
        ticker = settings.batchTimerInterval.map {
            Ticker(every: $0, clock: settings.batchClock, start: host.now, random: &random)
        }
        host.set(NodeTimer.batch.rawValue, at: ticker?.deadline)
    }

    /// Moves the timer, so that it fires together with that of `other` as often as it can.
    ///
    /// `other` belongs to the same node in a copy of the run with other settings. With unrelated
    /// timers, one copy could look faster merely because its next batch happens to be due sooner.
    mutating func alignTimer(with other: Batcher, on host: inout some NodeHost) {
        guard let old = ticker, let otherTicker = other.ticker else { return }
        ticker?.align(with: otherTicker, after: host.now)
        if ticker != old { host.set(NodeTimer.batch.rawValue, at: ticker?.deadline) }
    }

    /// Sets the timer for the next batch.
    mutating func rearmTimer(random: inout RandomStream, on host: inout some NodeHost) {
        ticker?.rearm(.batch, random: &random, on: &host)
    }
}
