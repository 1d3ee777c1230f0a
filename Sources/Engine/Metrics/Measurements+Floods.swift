/// The fast path for floods, which records many messages at once. A *relay* is a message in which a
/// node forwards a single value. It is *useful* if its receiver lacked that value.
///
/// The simulation calls `recordRelayLearning` for each useful relay, and then `record` once for the
/// whole group of relays.
///
/// A *delivery* is the first arrival of a value at a node. Until the first crash, each useful relay
/// is a delivery, so `record` adds all deliveries at once. After a crash, a node may learn a lost
/// value again, so `recordRelayLearning` checks and adds them one by one.
///
/// A watched run does not learn by this path, so `lateDeliveryLog` is not involved.
extension Measurements {
    /// Records that `node` has learned `value` from a relay.
    @inline(__always)
    mutating func recordRelayLearning(of value: ValueID, at node: NodeID, instant: Instant) {
        checker.learn(value, at: node)
        if crashCount != 0 { recordDelivery(of: value, to: node, at: instant) }
    }

    /// Records a group of relays of `value`.
    @inline(__always)
    mutating func record(_ relays: RelayCounts, of value: ValueID, at instant: Instant) {
        count(in: periods.periodID(of: value)) { [valueSize] in
            $0.countRelays(relays, of: value, valueSize: valueSize)
        }
        if relays.sentCount > 0 {
            sendRate.record(relays.sentCount, at: instant)
            ledger.countSent(relays.sentCount, towards: value, at: instant)
        }

        guard relays.usefulCount > 0 else { return }

        if crashCount == 0 {
            let latency = deliveryStopwatch.latency(of: value, at: instant)
            periods.recordDeliveries(relays.usefulCount, of: value, after: latency)
        }

        // The ledger returns a latency if every live node now holds the value for the first time.
        if let latency = ledger.learn(value, count: relays.usefulCount, instant: instant) {
            recordFirstCompletion(value, after: latency, at: instant)
        }
    }
}
