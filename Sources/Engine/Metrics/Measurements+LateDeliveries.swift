/// The calls that feed the `lateDeliveryLog` and the `timelyLatencyBuffer`.
extension Measurements {
    /// Passes a change of settings, a dropped message or a fault to the log; crashes do not come
    /// this way. Call it after the ledger and the periods have recorded the event.
    @inline(never)
    mutating func passToLateDeliveryLog(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .changed(let change):
            // The log keeps how long values usually take. That no longer holds in a new period,
            // unless only the load has changed.
            let hasPeriodJustBegun = periods.current.start == instant
            if hasPeriodJustBegun, !change.changesLoad { lateDeliveryLog?.resetUsualLatency() }
        case .dropped(let message, let reason):
            lateDeliveryLog?.recordDrop(
                of: message, reason, over: periods.current.scenario.network, ledger)
        default:
            lateDeliveryLog?.record(event, at: instant, ledger)
        }
    }

    /// Records that `node` has learned `value`. Call it before the ledger records the new holder.
    @inline(never)
    mutating func trackLateness(
        of value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        if ledger.hasOrigin(value) {
            classifyDelivery(of: value, to: node, from: source, at: instant)
        } else {
            recordAcceptance(of: value, at: node, instant: instant)
        }
    }

    private mutating func recordAcceptance(of value: ValueID, at node: NodeID, instant: Instant) {
        let spread = ValueSpread(
            value: value, origin: node, acceptedAt: instant, holders: NodeSet([node]))
        lateDeliveryLog?.recordAcceptance(spread, ledger)
        timelyLatencyBuffer.begin(value, nodeCount: ledger.nodeCount)
    }

    private mutating func classifyDelivery(
        of value: ValueID, to node: NodeID, from source: NodeID?, at instant: Instant
    ) {
        let spread = ledger.spread(of: value)
        // Events come in the order of time, so `max` is only a safeguard.
        let latency = max(.zero, instant - spread.acceptedAt)
        let means = lateDeliveryLog?.classifyDelivery(
            spread, to: node, from: source, at: instant, faults)
        timelyLatencyBuffer.record(latency, of: value, isLate: means != nil)

        guard let means else { return periods.recordTimelyDelivery(of: value, after: latency) }
        periods.record(
            LateDeliveries.Delivery(value: value, node: node, instant: instant, means: means))
        if means == .repair { missingCurve.recordRepair() }
    }

    func hasMetFault(_ value: ValueID) -> Bool {
        lateDeliveryLog?.isAffectedByFault(value) ?? false
    }
}
