/// The calls that feed the `DeliveryLog`, which decides whether a fault has made the arrival of a
/// value at a node *late*. Only a run that the dashboard shows has that log.
extension Measurements {
    /// Passes a fault, a dropped message or a change of settings to the delivery log.
    @inline(never)
    mutating func recordHoldUps(by event: RunEvent, at instant: Instant) {
        switch event {
        case .changed(let change):
            let hasNewSettings = !change.changesLoad && periods.current.start == instant
            if hasNewSettings { deliveryLog?.beginPeriod() }
        case .dropped(let message, let reason):
            deliveryLog?.recordDrop(
                of: message, reason, over: periods.current.scenario.network, ledger)
        // `Measurements.crash` has already passed it to the log.
        case .nodes(_, .killed): break
        default: deliveryLog?.record(event, at: instant, ledger)
        }
    }

    /// Records whether the arrival of `value` at `node` is late. Call it before the ledger records
    /// the arrival.
    @inline(never)
    mutating func judgeDelivery(
        of value: ValueID, to node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        guard value.index < ledger.valueCount, ledger.isAccepted(value) else {
            // The first node to learn a value is its origin, so this is no delivery.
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
