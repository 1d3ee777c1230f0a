/// The recording of how values spread: nodes learn them, and lose them in crashes.
///
/// The first node to learn a value *accepts* it from a client. A *delivery* is the value's first
/// arrival at any other node, and is *late* if a fault has held it up. A value is *complete* while
/// every live node holds it.
///
/// The `ledger` tracks the holders of each value, the `checker` judges the clients' reads, and the
/// `periods` collect the latencies between one change of settings and the next.
extension Measurements {
    /// Records that `node` has learned `value`: from the message that arrived last or, if `source`
    /// is nil, from a client.
    mutating func learn(
        _ value: ValueID, at node: NodeID, from source: NodeID?, instant: Instant
    ) {
        let isFromMessage = source != nil
        if isFromMessage {
            count(in: periods.periodID(of: value)) { $0.usefulCopies += 1 }
            setLatestOutcome(.useful)
        }

        checker.learn(value, at: node)
        recordDelivery(of: value, to: node, at: instant)

        // Lateness is judged by the holders before this learning, so the ledger is updated last.
        if lateDeliveryLog != nil {
            trackLateness(of: value, at: node, from: source, instant: instant)
        }
        if let latency = ledger.learn(value, at: node, instant: instant) {
            recordFirstCompletion(value, after: latency, at: instant)
        }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        guard let latency = deliveryLatencies.learn(value, at: node, instant: instant, faults)
        else {
            return
        }
        periods.recordDeliveries(1, of: value, after: latency)
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// If the ledger only counts the holders of values, pass the simulation's `holdings`, which
    /// tell which nodes they are.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // These steps need the values that the nodes held, which `ledger.crash` then removes.
        for node in nodes {
            deliveryLatencies.crash(
                node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)

        for (value, latency) in ledger.crash(nodes, at: instant, holdings) {
            recordFirstCompletion(value, after: latency, at: instant, isByCrash: true)
        }
        lateDeliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

    /// Records that every live node holds `value` for the first time. `isByCrash` is true if that
    /// is because the last nodes without it have crashed.
    mutating func recordFirstCompletion(
        _ value: ValueID, after latency: TimeSpan, at instant: Instant, isByCrash: Bool = false
    ) {
        // Move the bound past the values that are complete now.
        while firstPossiblyIncompleteInPeriod < ledger.valueCount,
            ledger.isComplete(ValueID(firstPossiblyIncompleteInPeriod))
        {
            firstPossiblyIncompleteInPeriod += 1
        }

        // The *stable latency* lasts until the last client read that lacked the value.
        let stable = checker.stableLatency(ofComplete: value)

        // A value is *timely* if none of its deliveries was late, and no crash has completed it.
        // Without a `lateDeliveryLog`, lateness is unknown, so no value is timely.
        let hasNoLateNodes = lateDeliveryLog?.lateNodes(of: value).isEmpty ?? false
        let isTimely = hasNoLateNodes && !isByCrash

        // The value's collected latencies are removed in any case, but only used if it is timely.
        let latencies = timelyLatencyBuffer.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? latencies : nil, at: instant)

        // Timely values show how long a value usually takes. A value of an earlier period began
        // under other settings, so it is left out.
        if isTimely, value.index >= periods.firstValue {
            lateDeliveryLog?.recordCompletion(
                value, after: latency, over: periods.current.scenario.network)
        }
    }
}
