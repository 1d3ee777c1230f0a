/// Batching: a node collects new values, and sends them together when its batch timer fires.
///
/// A link then carries at most one message per interval, however many values there are. In return,
/// a value waits up to one interval at each hop.
extension HostedNode {
    /// A value that waits for the next batch, and its sender; nil for a client.
    struct PendingValue: Hashable, Sendable {
        let value: ValueID
        let source: NodeID?
    }

    mutating func keepForBatch(_ value: ValueID, from source: NodeID?) {
        pending.append(PendingValue(value: value, source: source))
    }

    /// Sends each neighbour the collected values, except those that came from it.
    mutating func sendBatches(on host: inout some NodeHost) {
        guard case .every(_, let sendsEmpty) = protocolInUse.batching else { return }
        let excludesSource = protocolInUse.rule.floods
        for receiver in nextReceivers(among: host.neighbors) {
            var values: [ValueID] = []
            values.reserveCapacity(pending.count)
            for next in pending where !(excludesSource && next.source == receiver) {
                values.append(next.value)
            }
            if values.isEmpty && !sendsEmpty { continue }
            let content = Message.Content(kind: .dissemination, payload: .batch(values))
            host.send(content, to: receiver)
        }
        pending.removeAll(keepingCapacity: true)
    }

}
