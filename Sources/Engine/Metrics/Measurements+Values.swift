/// The recording of how values spread: nodes learn them, and lose them in crashes.
///
/// The first node to learn a value *accepts* it from a client. A *delivery* is the value's first
/// arrival at any other node, and is *late* if a fault has held it up. A value is *complete* while
/// every live node holds it.
///
/// These methods update the following parts of the measurements:
///
///     ledger                the holders of each value
///     checker               the judge of the clients' reads
///     deliveryStopwatch     times each delivery from the acceptance of its value
///     periods               the latencies, collected between one change of settings and the next
///     lateDeliveryLog       the late deliveries; only in a watched run, as on the dashboard
///     timelyLatencyBuffer   the delivery latencies of a spreading value, while none is late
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

        // Update `lateDeliveryLog` and `timelyLatencyBuffer`. This asks the ledger whether the
        // value is new, so the ledger is updated last.
        if lateDeliveryLog != nil {
            sampleMissingValues(before: instant)
            trackLateness(of: value, at: node, from: source, instant: instant)
        }
        if let firstCompletionLatency = ledger.learn(value, at: node, instant: instant) {
            recordFirstCompletion(value, after: firstCompletionLatency, at: instant)
        }
    }

    /// Records the latency of `value` at `node`, unless the node accepted it or has held it before.
    mutating func recordDelivery(of value: ValueID, to node: NodeID, at instant: Instant) {
        let deliveryLatency = deliveryStopwatch.learn(value, at: node, instant: instant, faults)
        if let deliveryLatency { periods.recordDeliveries(1, of: value, after: deliveryLatency) }
    }

    /// Records a crash. A value that only the crashed nodes lacked is now complete.
    ///
    /// For speed, the ledger of an unobserved simulation counts the holders without naming them.
    /// The simulation must then pass `holdings`, its own table of which node holds which value.
    mutating func crash(_ nodes: NodeSet, at instant: Instant, _ holdings: Holdings? = nil) {
        sampleMissingValues(before: instant)
        recordInEpisode(.nodes(nodes, .killed), at: instant)
        crashCount += 1
        faults.record(.nodes(nodes, .killed), at: instant)
        disturbances.hasFaults = true

        // These steps need the values that the nodes held, which `ledger.crash` then removes.
        for node in nodes {
            deliveryStopwatch.crash(
                node, holding: holdings?.values(at: node) ?? ledger.values(at: node))
        }
        checker.crash(nodes, holders: holdings?.holders ?? ledger.holders)

        let firstCompletions = ledger.crash(nodes, at: instant, holdings)
        for (value, latency) in firstCompletions {
            recordFirstCompletion(value, after: latency, at: instant, isByCrash: true)
        }
        lateDeliveryLog?.record(.nodes(nodes, .killed), at: instant, ledger)
    }

    /// Records that every live node holds `value` for the first time. `isByCrash` is true if that
    /// is because the last nodes without it have crashed.
    mutating func recordFirstCompletion(
        _ value: ValueID, after latency: TimeSpan, at instant: Instant, isByCrash: Bool = false
    ) {
        advanceFirstPossiblyIncomplete()

        // The *stable latency* lasts until the last client read that lacked the value.
        let stable = checker.stableLatency(ofComplete: value)

        // A value is *timely* if none of its deliveries was late, and no crash has completed it.
        // Without a `lateDeliveryLog`, lateness is unknown, so no value is timely.
        let hasNoLateNodes = lateDeliveryLog?.lateNodes(of: value).isEmpty ?? false
        let isTimely = hasNoLateNodes && !isByCrash
        lateDeliveryLog?.forgetDueTimes(of: value)

        // The value leaves the buffer in any case, but its latencies count only if it is timely.
        let deliveryLatencies = timelyLatencyBuffer.take(value) ?? []
        periods.record(
            RunPeriod.Completion(value: value, latency: latency), stableLatency: stable,
            timelyLatencies: isTimely ? deliveryLatencies : nil, at: instant)

        // From timely values, the log learns how long a value takes under the present settings.
        let isOfCurrentPeriod = value.index >= periods.firstValue
        if isTimely, isOfCurrentPeriod {
            lateDeliveryLog?.recordCompletion(
                value, after: latency, over: periods.current.scenario.network)
        }
    }

    /// Moves `firstPossiblyIncompleteInPeriod` past the values that are complete now. The
    /// statistics begin their search for incomplete values there, and so skip these.
    @inline(__always)
    private mutating func advanceFirstPossiblyIncomplete() {
        while firstPossiblyIncompleteInPeriod < ledger.valueCount,
            ledger.isComplete(ValueID(firstPossiblyIncompleteInPeriod))
        {
            firstPossiblyIncompleteInPeriod += 1
        }
    }
}
