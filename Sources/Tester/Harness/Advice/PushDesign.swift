import Engine

/// Nodes that push each new value, alone or in a batch, and may repair losses by retries or by
/// anti-entropy.
///
/// This file infers their habits from a run. `PushDesign+Changes` predicts the effect of changes.
/// The *load* of a one-way link is the number of different values that are pushed over it.
struct PushDesign {
    enum Retries: Equatable {
        /// No value was sent twice, as is right in a run without faults.
        case noneObserved
        /// Each batch repeats the unacknowledged values, so that a value is in this many batches.
        case inEachBatch(Double)
        case needless
    }

    let advisor: CostAdvisor
    /// The links over which values are pushed.
    let links: [LinkHistory]
    let echoesToSender: Bool
    let sendsEmptyBatches: Bool
    let hasAcknowledgements: Bool
    /// The time between batches; zero if each value has a message of its own.
    private(set) var batchInterval = TimeSpan.zero
    private(set) var retries = Retries.noneObserved

    var audit: TrafficAudit { advisor.audit }

    /// Describes the nodes of a run; nil if they spread values in another way.
    init?(_ advisor: CostAdvisor) {
        let audit = advisor.audit
        guard audit.deliveries.unpushedCount * 2 < audit.deliveries.count, !advisor.usesServices
        else { return nil }

        self.advisor = advisor
        links = audit.links.values.filter { $0.firstPushCount > 0 }
        guard !links.isEmpty else { return nil }

        hasAcknowledgements = audit.messagesPerExchange(of: .pushing) > 1.9
        sendsEmptyBatches =
            audit.directMessageCount(of: .sendingEmptyBatches) * 10
            > audit.directMessageCount(of: .pushing)

        // A few values go back by accident, if two threads handle two copies at the same time.
        let backCount = links.reduce(0) {
            $0 + $1.learnedValues.intersection($1.pushedValues).count
        }
        echoesToSender = backCount * 2 > audit.deliveries.count

        batchInterval = inferredInterval
        retries = inferredRetries
        // Without acknowledgements, the repetitions follow a rule that is not known here.
        guard hasAcknowledgements || retries == .noneObserved else { return nil }
    }

    private func total(_ count: (LinkHistory) -> Int) -> Double {
        Double(links.reduce(0) { $0 + count($1) })
    }

    // MARK: Batches

    /// True if values go straight from their origins to all nodes, apart from a few repairs.
    var sendsDirectly: Bool { audit.deliveries.totalHops * 10 < audit.deliveries.count * 11 }

    /// Returns the expected number of batches that are not empty. `areOwn` is true if each link
    /// carries only the values that clients gave to its sender.
    func batchCount(of loads: [Int], areOwnValues areOwn: Bool, every interval: TimeSpan) -> Double
    {
        let total = Double(loads.reduce(0, +))
        guard interval > .zero else { return total }

        // Clients take turns, so a node's own values share a batch less often than random ones.
        guard !areOwn else { return total * audit.batchesPerOwnValue(every: interval) }

        // The values of several origins come at random times. Timers are not aligned with the
        // clients' start, which adds one tick.
        let tickCount = advisor.operatingTime.inSeconds / interval.inSeconds + 1
        return loads.sorted().reduce(0) { count, load in
            let emptyShare = repeatElement(1 - 1 / tickCount, count: load).reduce(1, *)
            return count + tickCount * (1 - emptyShare)
        }
    }

    /// The interval for which `batchCount` is the number of batches in the run.
    private var inferredInterval: TimeSpan {
        if sendsEmptyBatches {
            let count =
                audit.directMessageCount(of: .pushing)
                + audit.directMessageCount(of: .sendingEmptyBatches)
            return advisor.runDuration * Int64(links.count) / Int64(count)
        }

        // Even a timer of 1 ms joins a few percent of the values.
        let count = total(\.firstPushCount)
        guard total(\.pushedValues.count) > 1.01 * count else { return .zero }

        let loads = links.map(\.pushedValues.count)
        let milliseconds = (1..<10_000).partitioningIndex {
            batchCount(of: loads, areOwnValues: sendsDirectly, every: .milliseconds(Int64($0)))
                <= count
        }
        return .milliseconds(Int64(milliseconds))
    }

    private var inferredRetries: Retries {
        let copyCount = total(\.pushedCopyCount) / total(\.pushedValues.count)
        guard copyCount > 1.05 else { return .noneObserved }

        let joinsRetries = total(\.mixedPushCount) * 5 > total(\.firstPushCount)
        let ticksUntilReply = 2 * advisor.hopLatency.inSeconds / batchInterval.inSeconds + 1
        return joinsRetries && copyCount < 1.2 * ticksUntilReply
            ? .inEachBatch(copyCount) : .needless
    }

    // MARK: Repair

    /// True if the nodes send whole sets. At the start of a run, a batch may look like one.
    var hasAntiEntropy: Bool { audit.latestWholeSetTime.sinceStart > advisor.operatingTime / 2 }

    /// True if the anti-entropy goes on without new values, as it must after a late partition.
    var hasLastingAntiEntropy: Bool {
        audit.latestWholeSetTime.sinceStart > advisor.operatingTime + advisor.plan.scenario.recovery
            / 3
    }

    /// The time between whole sets; nil unless each neighbour, and no other node, keeps getting
    /// them.
    var antiEntropyInterval: TimeSpan? {
        let counts = links.map(\.wholeSetCount)
        let count = audit.directMessageCount(of: .sendingWholeSets)
        guard hasLastingAntiEntropy, counts.areUniform, counts.reduce(0, +) == count else {
            return nil
        }
        return advisor.runDuration * Int64(links.count) / Int64(count)
    }

    /// True if the pushes alone deliver nearly all values, so that their paths are known.
    var arePushesComplete: Bool { audit.deliveries.unpushedCount * 50 < audit.deliveries.count }
}
