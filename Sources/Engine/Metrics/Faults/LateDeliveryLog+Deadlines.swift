/// Setting a value's deadlines. The arrival of the value at a node counts as *late*, or delayed by
/// a fault, if it comes after any deadline that applies to it.
///
/// Suppose that a value travels along n0 → n1 → n2, and the message from n0 to n1 is lost:
///
///     Deadline               Applies to               Time
///     droppedCopyDeadlines   n1, the receiver         when the lost message would have arrived
///     overallDeadline        all nodes                when values usually have reached all nodes
///     repairDeadline         repairs, at all nodes    when the lost message would have arrived
///
/// A *repair* is a message that makes up for a loss, as in anti-entropy.
///
/// The loss delays n2 as well, but the log does not know that. The two deadlines for all nodes
/// catch such nodes: one because the value comes slowly, the other because it needs a repair.
extension LateDeliveryLog {
    /// Records that `message` will never arrive, and sets deadlines for those of its values that
    /// the receiver lacks.
    mutating func recordDrop(
        of message: Message, _ reason: DropReason, over network: NetworkModel,
        _ ledger: SpreadLedger
    ) {
        // Anti-entropy sends whole sets to random nodes, so no delivery depends on one of them.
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

        // The log finds the nodes behind a lasting fault, such as a cut, if it knows the exact
        // routes that values take. It does not search for those behind a random loss.
        let knowsDelayedNodes = routes.areExact && reason != .lost

        for value in values {
            setDroppedCopyDeadline(of: value, at: receiver, to: expectedArrival)
            if !knowsDelayedNodes {
                setOverallDeadline(of: ledger.spread(of: value))
                setRepairDeadline(of: value, to: expectedArrival)
            }
        }
    }

    // MARK: Setting one deadline
    //
    // Each of these methods keeps the existing deadline if that is earlier.

    /// Makes the arrival of `value` at `receiver` late if it comes after `deadline`.
    private mutating func setDroppedCopyDeadline(
        of value: ValueID, at receiver: NodeID, to deadline: Instant
    ) {
        update(value) { entry in
            let existing = entry.droppedCopyDeadlines[receiver] ?? deadline
            entry.droppedCopyDeadlines[receiver] = min(existing, deadline)
        }
    }

    /// Makes a value's arrivals late if they take longer than the `usualLatency`, if it is known.
    mutating func setOverallDeadline(of spread: ValueSpread) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread.value) { $0.overallDeadline = min($0.overallDeadline, deadline) }
    }

    /// Makes the arrivals of `value` late if a repair brings them after `deadline`.
    mutating func setRepairDeadline(of value: ValueID, to deadline: Instant) {
        // In some protocols, anti-entropy is the normal way to spread values, and no sign of delay.
        guard routes.countsAntiEntropyAsRepair else { return }
        update(value) { $0.repairDeadline = min($0.repairDeadline, deadline) }
    }
}
