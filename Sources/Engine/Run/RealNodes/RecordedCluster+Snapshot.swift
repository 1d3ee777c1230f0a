/// The state of a cluster of real nodes, in the form that the dashboard draws.
///
/// The cluster replays a recording of the nodes' messages and replies. Real nodes cannot be
/// inspected, so the *holders* of a value, the nodes that have it, are inferred from that
/// recording. A value's *spread* lists its holders, and the `ledger` keeps the spreads.
extension RecordedCluster {
    /// The values that some live node lacks. It is unknown whether a real node will still send a
    /// value, so the entries name only the holders.
    var valueStates: ValueStates {
        let ledger = measurements.ledger
        return ValueStates(
            ledger.incompleteSpreads().map { ValueStates.Entry($0.value, holders: $0.holders) },
            acceptedCount: ledger.acceptedCount)
    }

    /// Returns the spread of `value`. Holders that have not shown it to a client are only presumed.
    func spread(of value: ValueID) -> ValueSpread {
        var spread = measurements.ledger.spread(of: value)
        let confirmed =
            value.index < confirmedHolders.count ? confirmedHolders[value.index] : NodeSet()
        spread.presumedHolders = spread.holders.intersection(
            confirmed.complement(nodeCount: scenario.nodeCount))
        return spread
    }

    /// Returns what the dashboard draws, with the spreads of the `newest` most recent values.
    func snapshot(newest: Int) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            of: self, valueStates, nodeStates: nodeStates, blockedLinks: blockedLinks,
            newest: newest)

        let oldestInFlight = inFlight.values.sorted { $0.message.number < $1.message.number }
            .prefix(ClusterSnapshot.mostMessages)
        snapshot.setMessagesInFlight(
            oldestInFlight.map { expectedTransfer(of: $0.message) }, measurements.ledger)
        snapshot.omittedMessageCount = inFlight.count - oldestInFlight.count

        // The recording has the full list of active faults only for its latest moment. For an
        // earlier moment, we list the impairments, which its events name.
        let isLatest = eventCount == recording.events.count
        snapshot.faults = isLatest ? recording.faults : impairments
        snapshot.isHealable = isLatest && recording.isHealable

        let shownLinks = usedLinks.linksToDraw(at: now)
        snapshot.neighbors = shownLinks.neighbors
        snapshot.observedOverlay = shownLinks.observedOverlay
        snapshot.ignoresTopology = ignoresTopology
        snapshot.names = recording.names
        snapshot.names.groups = current.network.latencyMap?.namedGroups

        snapshot.arrivedMessages = Array(arrivals.messages)
        snapshot.services = services.usedServices
        snapshot.serviceMessages = services.messages(at: now) { expectedTransfer(of: $0).arrivesAt }

        let showsRepliesInsteadOfValues = !recording.hasValues
        if showsRepliesInsteadOfValues { snapshot.answers = answers }
        snapshot.hasHiddenValues = hasHiddenValues
        snapshot.areOutcomesKnown = areOutcomesKnown
        return snapshot
    }

    /// Returns the message with the arrival time that the mean latency of its link predicts.
    func expectedTransfer(of message: Message) -> Transfer {
        let latency = current.network.latency(from: message.source, to: message.destination)
        let due = message.sentAt + latency.mean

        // An overdue message is taken to have crossed its link, and to wait at its receiver, which
        // may be paused. Cutting the link would then no longer stop it.
        let isStillOnLink = now < due
        return Transfer(message: message, arrivesAt: due, canBeCut: isStillOnLink)
    }
}
