/// Setting the time limits after which the arrival of a value at a node counts as late.
///
/// The log normally finds the nodes that a fault delays by searching the `routes`, which describe
/// how the protocol spreads values without faults. A fault is *untraced* if that search can miss
/// some of the delayed nodes. There are two cases:
///
/// * A message is lost at random. No path is blocked, so the search does not find the nodes beyond
///   the receiver.
/// * The paths are not exactly known, as with random peers.
///
/// A value's `Entry` has three limits. An arrival after any one of them is late:
///
/// * `droppedCopyDueTimes` is for the receiver of a dropped copy. It is the time by which that copy
///   would have arrived.
/// * `deadline` is for all nodes, after an untraced fault. It is the time by which values usually
///   have reached every node. `accept` also sets it while the cluster recovers from a fault.
/// * `repairDeadline` is for all nodes too, after an untraced fault, but only if a *repair*
///   such as anti-entropy brings the value. It is the earliest time passed to `setRepairDeadline`.
///   `recordDrop` passes a copy's due time; `markBlockedNodes` the time at which the faults change.
extension LateDeliveryLog {
    /// Records that `message` will never arrive. Each of its values that the receiver lacks becomes
    /// due there at the time by which the message would have arrived.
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
        let due = message.sentAt + latency + network.tolerance(onLinkOf: latency)
        let isUntraced = reason == .lost || !routes.areExact

        for value in values {
            update(value) {
                $0.droppedCopyDueTimes[receiver] = min($0.droppedCopyDueTimes[receiver] ?? due, due)
            }
            if isUntraced {
                setDeadline(of: ledger.spread(of: value))
                setRepairDeadline(of: value, after: due)
            }
        }
    }

    /// Records that a value has met an untraced fault. Its deliveries are then late if they take
    /// longer than the `usualLatency`, provided that this is known by now.
    mutating func setDeadline(of spread: ValueSpread) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread.value) { $0.deadline = min($0.deadline, deadline) }
    }

    /// Makes deliveries of `value` late if a repair brings them after `instant`.
    mutating func setRepairDeadline(of value: ValueID, after instant: Instant) {
        // Some protocols spread values by anti-entropy alone. An arrival by anti-entropy is then
        // the normal route, and no sign of a delay, so `exchangesAreRepairs` is false.
        guard routes.exchangesAreRepairs else { return }
        update(value) { $0.repairDeadline = min($0.repairDeadline, instant) }
    }
}
