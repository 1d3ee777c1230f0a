/// The deliveries that faults have held up, which only the dashboard shows.
extension Measurements {
    @inline(never)
    mutating func recordHoldUps(by event: RunEvent, at instant: Instant) {
        switch event {
        case .changed(let change) where change.changesLoad: break
        case .changed: if periods.current.start == instant { deliveryLog?.beginPeriod() }
        case .dropped(let message, let reason):
            deliveryLog?.recordDrop(
                of: message, reason, over: periods.current.scenario.network, ledger)
        // `crash` has recorded it.
        case .nodes(_, .killed): break
        default: deliveryLog?.record(event, at: instant, ledger)
        }
    }

    /// Records whether a delivery is late, before the ledger has it.
    @inline(never)
    mutating func judgeDelivery(
        of value: ValueID, to node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        guard value.index < ledger.valueCount, ledger.isAccepted(value) else {
            let spread = ValueSpread(
                value: value, origin: node, acceptedAt: instant, holders: NodeSet([node]))
            deliveryLog?.accept(spread, ledger)
            undisturbedLatencies.begin(value, nodeCount: ledger.nodeCount)
            return
        }

        let spread = ledger.spread(of: value)
        let latency = max(.zero, instant - spread.acceptedAt)
        let isLate =
            deliveryLog?.deliver(spread, to: node, from: source, at: instant, faults) == true
        undisturbedLatencies.record(latency, of: value, isLate: isLate)
        periods.judgeDelivery(of: value, after: latency, isLate: isLate)
    }
}
