/// Setting a value's deadlines. The arrival of the value at a node counts as *late*, or delayed by
/// a fault, if it comes after any deadline that applies to it.
///
/// Suppose that a value travels along n0 → n1 → n2, and the message from n0 to n1 is dropped. The
/// receiver, n1, gets a deadline: that message's expected arrival, plus a tolerance.
///
/// The drop delays n2 as well. The log accounts for that in one of two ways:
///
/// * If the cause is a lasting fault, such as a cut, and the log knows the exact routes that values
///   take, n2 needs no deadline. `markBlockedNodes` finds it by following the routes.
/// * If the message was randomly lost, or the exact routes are unknown, the log falls back on two
///   deadlines for all nodes. The *overall deadline* is the time when the value would usually have
///   reached them all. The *repair deadline* is the same time as n1's deadline, but applies only to
///   *repairs*: messages that make up for a loss, as in anti-entropy.
///
/// If nodes send to random peers, n2 never depended on n1. It is late only if n1 passes the value
/// on to it.
extension LateDeliveryLog {
    /// Records that `message` will never arrive, and sets deadlines for those of its values that
    /// the receiver lacks.
    mutating func recordDrop(
        of message: Message, _ reason: DropReason, over network: NetworkModel,
        _ ledger: SpreadLedger
    ) {
        // Ignore a node's whole set, as in anti-entropy: a later round usually makes up for it.
        if case .all = message.content.payload { return }
        let receiver = message.destination
        // Services, such as a key-value store, are numbered after the nodes.
        let isBetweenNodes = max(message.source, receiver).index < nodeCount
        guard isBetweenNodes else { return }

        let values = message.content.values.filter {
            $0.index < ledger.valueCount && !ledger.holders(of: $0).contains(receiver)
        }
        guard !values.isEmpty else { return }

        let latency = network.latency(
            from: message.source, to: receiver, routes: &latencyCache
        ).mean
        // The tolerance allows for a message that is somewhat slower than the link's mean latency.
        let expectedArrival = message.sentAt + latency + network.tolerance(onLinkOf: latency)

        let isRandomLoss = reason == .lost
        let needsDeadlinesForAllNodes = routes.hasKnownLinks && (isRandomLoss || !routes.areExact)

        for value in values {
            let spread = ledger.spread(of: value)
            setDroppedCopyDeadline(of: spread, at: receiver, to: expectedArrival)
            if needsDeadlinesForAllNodes {
                setOverallDeadline(of: spread)
                setRepairDeadline(of: spread, to: expectedArrival)
            }
        }
    }

    // MARK: Setting one deadline
    //
    // Each of these methods keeps the existing deadline if that is earlier.

    /// Makes the arrival of a value at `receiver` late if it comes after `deadline`.
    private mutating func setDroppedCopyDeadline(
        of spread: ValueSpread, at receiver: NodeID, to deadline: Instant
    ) {
        update(spread) { entry in
            let existing = entry.droppedCopyDeadlines[receiver] ?? deadline
            entry.droppedCopyDeadlines[receiver] = min(existing, deadline)
        }
    }

    /// Makes a value's arrivals late if they take longer than the `usualLatency`, the time in which
    /// values reach all nodes without faults. While that time is unknown, there is no limit. For a
    /// predictable flood, the due times alone decide.
    mutating func setOverallDeadline(of spread: ValueSpread) {
        let allowance = routes.arePredictable ? .zero : usualLatency
        let deadline = allowance.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread) { $0.overallDeadline = min($0.overallDeadline, deadline) }
    }

    /// Makes the arrivals of a value late if a repair brings them after `deadline`.
    mutating func setRepairDeadline(of spread: ValueSpread, to deadline: Instant) {
        // In some protocols, anti-entropy is the normal way to spread values, and no sign of delay.
        guard routes.countsAntiEntropyAsRepair else { return }
        update(spread) { $0.repairDeadline = min($0.repairDeadline, deadline) }
    }
}
