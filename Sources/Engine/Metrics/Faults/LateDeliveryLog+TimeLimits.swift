/// Setting the time limits after which the arrival of a value at a node counts as late.
///
/// The log normally finds the nodes that a fault delays by searching the `routes`, the paths that
/// values take without faults. A fault is *untraced* if that search can miss some of them: when a
/// message is lost at random, or when the paths are not exactly known, as with random peers.
///
/// A value's `Entry` has three limits, of which the last two make up for untraced faults:
///
/// * `droppedCopyDueTimes`, for the receiver of a dropped copy: when that copy would have arrived.
/// * `deadline`, for all nodes: when values usually have reached every node.
/// * `repairDeadline`, for all nodes, but only if a *repair* such as anti-entropy brings the value.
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

    /// Makes a value's deliveries late if they take longer than the `usualLatency`, if it is known.
    mutating func setDeadline(of spread: ValueSpread) {
        let deadline = usualLatency.map { spread.acceptedAt + $0 } ?? .distantFuture
        update(spread.value) { $0.deadline = min($0.deadline, deadline) }
    }

    /// Makes deliveries of `value` late if a repair brings them after `instant`.
    mutating func setRepairDeadline(of value: ValueID, after instant: Instant) {
        // In some protocols, anti-entropy is the normal way to spread values, and no sign of delay.
        guard routes.exchangesAreRepairs else { return }
        update(value) { $0.repairDeadline = min($0.repairDeadline, instant) }
    }
}
