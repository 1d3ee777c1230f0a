/// The arrival of a flood's messages, one by one or in bulk.
///
/// A `Relay` stands for all messages by which its `sender` forwards one value to its neighbours,
/// except to the `excludedNode`, from which the value came. A `RelayBatch` holds many relays that
/// arrive at the same instant.
///
/// Both ways of delivery leave the same `measurements`, and the same `digest`: the running hash of
/// the run's events, which shows whether a run has been repeated exactly. The digest *adds*
/// deliveries, in any order, and *folds* in other events, whose order matters.
extension Simulation {
    /// Delivers the next message of the relay batch that arrives now.
    mutating func deliverNextInBatch(to nodes: inout some ClusterNodes) {
        guard let message = relayBatches.arrivingBatch.next() else { return }
        eventCount += 1
        arrive(message, at: &nodes)
    }

    /// True if `deliverBatchInBulk` may deliver the arriving batch.
    var canDeliverBatchInBulk: Bool {
        // Three readers need to see each message: a trace (the list of events) that is kept instead
        // of only measured, the dashboard, and a pacer, which follows the latest value's spread.
        let needsSingleMessages = !isTraceMeasured || isObserved || pacer != nil
        if needsSingleMessages { return false }

        // Every node must be running, started (not dormant) and on the present settings.
        let areAllNodesReady =
            !outages.areAnyPausedOrDown && dormantNodes.isEmpty && nodesAwaitingSettings.isEmpty
        guard areAllNodesReady else { return false }

        // The protocol must be a plain flood, and no message that the network has duplicated may
        // need tracking.
        return currentScenario.broadcastProtocol.isUnbatchedFlood && measurements.duplicated.isEmpty
    }

    /// Delivers the rest of the arriving batch in a plain flood. This is equivalent to calling
    /// `deliverNextInBatch` for each message, but several times faster: it bypasses the nodes, and
    /// counts messages with the same value together.
    ///
    /// The messages that the receivers forward are due after `latency`.
    mutating func deliverBatchInBulk(after latency: TimeSpan) {
        let due = now + latency
        // The topology may have changed since the batch was sent. Its messages arrive over the old
        // `batchLinks`, and are forwarded over the present `links`.
        let batchLinks = relayBatches.arrivingBatch.links
        var arrivingNumber = relayBatches.arrivingBatch.nextMessageNumber
        eventCount += relayBatches.arrivingBatch.remainingCount

        // Consecutive relays often carry the same value. Its `row` in the table of which nodes hold
        // which values is looked up once for all of them, and their `counts` are recorded together.
        var value: ValueID?
        var row = Holdings.Row.none
        var counts = RelayCounts()
        while let (relay, linkIndices) = relayBatches.arrivingBatch.nextRelay() {
            if relay.value != value {
                if let value { measurements.record(counts, of: value, at: now) }
                counts = RelayCounts()
                value = relay.value
                row = holdings.row(of: relay.value)
            }

            for index in linkIndices {
                let receiver = batchLinks[index]
                if receiver == relay.excludedNode { continue }

                // 1. The message arrives, as in `deliver`.
                digest.addDelivery(arrivingNumber, from: relay.sender, to: receiver, at: now)
                arrivingNumber &+= 1
                counts.arrivedCount &+= 1

                // 2. The receiver learns the value if it is new, as in `learn`.
                guard holdings.insert(row, at: receiver) else { continue }
                counts.usefulCount &+= 1
                digest.foldLearning(of: relay.value, by: receiver, from: relay.sender, at: now)
                measurements.recordRelayLearning(of: relay.value, at: receiver, instant: now)

                // 3. The receiver forwards the value, as in `relay(_:excluding:)`. A message names
                //    its destination in decimal, so those digits count towards its size in bytes.
                let (count, digitCount) = links.countLinks(of: receiver, excluding: relay.sender)
                if count == 0 { continue }
                counts.sentCount &+= count
                counts.digitCount &+= digitCount

                // The new messages are numbered from `messageCount`, which `addToBatch` advances.
                digest.foldRelay(
                    of: relay.value, by: receiver, firstMessageNumber: messageCount, at: now)
                let onwardRelay = Relay(relay.value, by: receiver, excluding: relay.sender)
                addToBatch(onwardRelay, count, due: due)
            }
        }

        if let value { measurements.record(counts, of: value, at: now) }
        relayBatches.arrivingBatch.finish()
    }
}
