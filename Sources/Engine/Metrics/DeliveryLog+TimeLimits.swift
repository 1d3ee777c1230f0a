/// Setting the time limits after which the arrival of a value at a node counts as late.
///
/// A value's `Entry` has three limits. They are independent, and missing any of them is enough:
///
///     limit                 applies to                        is the time at which
///     droppedCopyDueTimes   the receiver of a dropped copy    that copy would have arrived
///     deadline              all nodes                         values usually have reached all
///     repairsAreLateAfter   all nodes, if a repair (such as   a dropped copy would have arrived,
///                           anti-entropy) brings the value    or the faults changed, if earlier
///
/// The last two are for *untraced* faults, of which the log cannot tell all the nodes that they
/// delay. It finds the nodes behind a cut by searching the usual paths of values, the `routes`, for
/// those that the cut blocks. That search is of no help in two cases:
///
/// * A message is lost at random. Its receiver is known, but no path is blocked, so the search does
///   not find the nodes beyond the receiver.
/// * The paths are not exactly known, as with random peers.
///
/// `accept` also sets a deadline for a value that begins while the cluster recovers from a fault.
extension DeliveryLog {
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
        let due = message.sentAt + latency + network.tolerance(onLinkOf: latency)
        let isUntraced = reason == .lost || !routes.areExact

        for value in values {
            update(value) {
                $0.droppedCopyDueTimes[receiver] = min($0.droppedCopyDueTimes[receiver] ?? due, due)
            }
            if isUntraced {
                setDeadline(of: ledger.spread(of: value))
                countRepairsAsLate(of: value, after: due)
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
    mutating func countRepairsAsLate(of value: ValueID, after instant: Instant) {
        // `routes` also records how the protocol normally spreads values. If it does so by periodic
        // exchanges alone, those are no repairs, and no sign of a delay.
        guard routes.hasRepairs else { return }
        update(value) { $0.repairsAreLateAfter = min($0.repairsAreLateAfter, instant) }
    }
}
