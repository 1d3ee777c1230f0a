import Engine

/// Nodes that push each new value to their peers, alone or in a batch. They may repair losses by
/// retries, or by anti-entropy with whole sets.
///
/// This file infers their habits from a run without faults, such as "a batch every 100 ms,
/// acknowledged, without anti-entropy". `PushDesign+Changes` predicts the effect of changes.
///
/// The evidence is the `TrafficAudit` of the run, which also defines the kinds of messages.
struct PushDesign {
    /// The way in which a value is pushed over the same link again.
    enum Retries: Equatable {
        /// Hardly any value was sent twice, as is right in a run without faults.
        case noneObserved
        /// Each batch repeats the unacknowledged values, so that a value is in this many batches.
        case inEachBatch(Double)
        /// Values were repeated in another way, for example after a time-out that is too short.
        case needless
    }

    let advisor: CostAdvisor
    /// The one-way links over which values are pushed.
    let links: [LinkHistory]
    /// True if values usually go back to the node that they came from.
    let echoesToSender: Bool
    /// True if there is more than one empty batch for ten pushes.
    let sendsEmptyBatches: Bool
    let hasAcknowledgements: Bool
    /// The time between batches; zero if each value has a message of its own.
    private(set) var batchInterval = TimeSpan.zero
    private(set) var retries = Retries.noneObserved

    var audit: TrafficAudit { advisor.audit }

    /// Describes the nodes of a run; nil if they spread values in another way, for example through
    /// a service such as the store `seq-kv`.
    init?(_ advisor: CostAdvisor) {
        let audit = advisor.audit
        let deliveries = audit.deliveries
        let areMostValuesPushed = deliveries.unpushedCount * 2 < deliveries.count
        guard areMostValuesPushed, !advisor.usesServices else { return nil }

        self.advisor = advisor
        // A *first push* has some value that was not pushed over its link before.
        links = audit.links.values.filter { $0.firstPushCount > 0 }
        guard !links.isEmpty else { return nil }

        // An *exchange* is a push with its acknowledgement, if it has one. A mean of 1.9 messages
        // per exchange means that 90 % of the pushes are acknowledged.
        hasAcknowledgements = audit.messagesPerExchange(of: .pushing) > 1.9

        let emptyBatchCount = audit.directMessageCount(of: .sendingEmptyBatches)
        sendsEmptyBatches = emptyBatchCount * 10 > audit.directMessageCount(of: .pushing)

        // An *echo* is a value that is pushed to the peer that it was learned from. A few happen by
        // accident, if two threads handle two copies at once. So echoing counts as a habit only if
        // there are echoes for more than half of the deliveries.
        var echoCount = 0
        for link in links {
            echoCount += link.learnedValues.intersection(link.pushedValues).count
        }
        echoesToSender = echoCount * 2 > deliveries.count

        // The interval comes first, because the retries are inferred from it.
        batchInterval = inferredInterval
        retries = inferredRetries

        // Nodes that repeat values without using acknowledgements follow a rule that is unknown,
        // unless they forward known values. The first steps of the advice end that habit.
        guard retries != .noneObserved, !hasAcknowledgements else { return }
        guard advisor.forwardsKnownValues else { return nil }
        retries = .noneObserved
    }

    private func total(_ count: (LinkHistory) -> Int) -> Double {
        Double(links.map(count).reduce(0, +))
    }

    // MARK: Batches

    /// True if values go straight from their origins to all nodes, apart from a few repairs: the
    /// mean path is shorter than 1.1 hops.
    var sendsDirectly: Bool { audit.deliveries.totalHops * 10 < audit.deliveries.count * 11 }

    /// Returns the expected number of batches that are not empty. `loads` has, for each link, the
    /// number of different values that are pushed over it. With an `interval` of zero, each value
    /// is a batch of its own.
    ///
    /// `areOwnValues` is true if each link carries only the values that clients gave to its sender.
    func batchCount(of loads: [Int], areOwnValues: Bool, every interval: TimeSpan) -> Double {
        let totalLoad = Double(loads.reduce(0, +))
        guard interval > .zero else { return totalLoad }

        // Clients take turns, so a node's own values share a batch less often than random ones. The
        // audit counts their batches from the actual times of the requests.
        if areOwnValues { return totalLoad * audit.batchesPerOwnValue(every: interval) }

        return batchCount(ofValuesAtRandomTimes: loads, every: interval)
    }

    /// Returns the expected number of batches if each value falls into a random *tick*, a firing of
    /// the node's timer, as the values of several origins do. A tick sends a batch unless all
    /// values of its link miss it.
    ///
    /// With 10 ticks, a value misses a given tick with the chance 0.9. On a link with 2 values,
    /// 0.9 × 0.9 = 81 % of the ticks are empty, which leaves 1.9 batches.
    private func batchCount(ofValuesAtRandomTimes loads: [Int], every interval: TimeSpan) -> Double
    {
        // Timers are not aligned with the clients' start, which adds one tick.
        let tickCount = advisor.operatingTime.inSeconds / interval.inSeconds + 1
        let chanceToMissTick = 1 - 1 / tickCount

        // Sorting fixes the order of the sum, and so its rounding.
        var count = 0.0
        for load in loads.sorted() {
            let shareOfEmptyTicks = repeatElement(chanceToMissTick, count: load).reduce(1, *)
            count += tickCount * (1 - shareOfEmptyTicks)
        }
        return count
    }

    /// The batch interval that explains the number of batches in the run; zero without batches.
    private var inferredInterval: TimeSpan {
        if sendsEmptyBatches {
            // Each tick then sends a message over each link.
            let messageCount =
                audit.directMessageCount(of: .pushing)
                + audit.directMessageCount(of: .sendingEmptyBatches)
            return advisor.runDuration * Int64(links.count) / Int64(messageCount)
        }

        // Even a timer of 1 ms puts a few percent of the values into shared batches. So with at
        // most 1.01 values per push, there is no timer.
        let observedBatchCount = total(\.firstPushCount)
        let joinsValues = total(\.pushedValues.count) > 1.01 * observedBatchCount
        guard joinsValues else { return .zero }

        // A longer interval makes fewer batches. So a binary search finds the shortest interval, up
        // to 10 s, that makes no more batches than were observed.
        let loads = links.map(\.pushedValues.count)
        let milliseconds = (1..<10_000).partitioningIndex { milliseconds in
            let interval = TimeSpan.milliseconds(Int64(milliseconds))
            let expected = batchCount(of: loads, areOwnValues: sendsDirectly, every: interval)
            return expected <= observedBatchCount
        }
        return .milliseconds(Int64(milliseconds))
    }

    private var inferredRetries: Retries {
        // Up to 5 % more copies than values count as no retries.
        let copiesPerValue = total(\.pushedCopyCount) / total(\.pushedValues.count)
        guard copiesPerValue > 1.05 else { return .noneObserved }

        // If each batch repeats the unacknowledged values, many pushes are *mixed*: they have both
        // old and new values. Require that of more than a fifth of the pushes with a new value.
        let oftenMixesValues = total(\.mixedPushCount) * 5 > total(\.firstPushCount)

        // A value is then in its first batch, and in those that leave before the reply is back:
        // 1 + 4 batches with a round trip of 200 ms and a batch every 50 ms. Allow 20 % more.
        // If there is latency but no timer, the quotient is infinite, and any count passes.
        let roundTripSeconds = 2 * advisor.hopLatency.inSeconds
        let expectedCopies = roundTripSeconds / batchInterval.inSeconds + 1
        let stopsAfterReply = copiesPerValue < 1.2 * expectedCopies

        return oftenMixesValues && stopsAfterReply ? .inEachBatch(copiesPerValue) : .needless
    }

    // MARK: Repair

    /// True if the nodes send whole sets. An early batch may look like a whole set, so the latest
    /// one must be from after the first half of the operating time.
    var hasAntiEntropy: Bool { audit.latestWholeSetTime.sinceStart > advisor.operatingTime / 2 }

    /// True if the anti-entropy goes on without new values, as it must after a late partition.
    /// The latest whole set must be from after the first third of the recovery period.
    var hasLastingAntiEntropy: Bool {
        let thirdOfRecovery = advisor.plan.scenario.recovery / 3
        return audit.latestWholeSetTime.sinceStart > advisor.operatingTime + thirdOfRecovery
    }

    /// The time between whole sets. It is nil unless they go on in the recovery period, all `links`
    /// carry about equally many (`areUniform`), and no other link carries any.
    var antiEntropyInterval: TimeSpan? {
        let countsByLink = links.map(\.wholeSetCount)
        let totalCount = audit.directMessageCount(of: .sendingWholeSets)
        let goesOnlyToNeighbors = countsByLink.reduce(0, +) == totalCount
        guard hasLastingAntiEntropy, countsByLink.areUniform, goesOnlyToNeighbors else {
            return nil
        }

        return advisor.runDuration * Int64(links.count) / Int64(totalCount)
    }

    /// True if the pushes alone make over 98 % of the deliveries, so that the paths are known.
    var arePushesComplete: Bool { audit.deliveries.unpushedCount * 50 < audit.deliveries.count }
}
