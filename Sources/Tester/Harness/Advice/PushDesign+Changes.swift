import Engine

/// The changes of nodes that push values, and their effects.
extension PushDesign {
    /// The changes, the easiest first.
    private enum Change: CaseIterable {
        case waitBeforeRetry, skipSender, antiEntropy, star, acknowledge, batches
    }

    /// The interval of the recommended anti-entropy. Its values are forwarded, so one round in the
    /// recovery period would suffice on paths of any length.
    private static let repairInterval = TimeSpan.seconds(2)

    /// The sets of changes that would keep the latency limits and survive partitions, the easiest
    /// first.
    var candidates: [Recommendation] {
        var sets: [Set<Change>] = [[]]
        for change in Change.allCases where isPossible(change) {
            sets += sets.map { $0.union([change]) }
        }
        return sets.dropFirst().filter { isFaultTolerant(after: $0) && isPredictable(after: $0) }
            .compactMap(recommendation)
    }

    private func isPossible(_ change: Change) -> Bool {
        switch change {
        case .waitBeforeRetry: retries != .noneObserved
        case .skipSender: echoesToSender
        case .antiEntropy: hasAntiEntropy
        case .star: !advisor.isStar
        case .acknowledge: lacksRepair
        case .batches: true
        }
    }

    private func recommendation(of changes: Set<Change>) -> Recommendation? {
        guard let interval = interval(after: changes) else { return nil }
        let count = pushCount(after: changes, every: interval) + wholeSetCount(after: changes)

        // Heartbeats or digests may grow or shrink with the links and the timers.
        let otherCount = Double(audit.otherMessageCount)
        guard otherCount * 10 < count || changes.isDisjoint(with: [.star, .batches, .antiEntropy])
        else { return nil }

        let keepsBatches = interval > .zero && !changes.contains(.batches)
        let steps: [(change: Change, step: Recommendation.Step)] = [
            (
                .star,
                .star(
                    hub: advisor.hubName, skipsSender: !echoesToSender, keepsBatches: keepsBatches)
            ),
            (.skipSender, .skipSender),
            (.batches, .batches(every: interval, areAcknowledged: willAcknowledge)),
            (.acknowledge, .acknowledge),
            (.waitBeforeRetry, .waitBeforeRetry),
            (.antiEntropy, .antiEntropy(every: Self.repairInterval)),
        ]
        return Recommendation(
            steps: steps.filter { changes.contains($0.change) }.map(\.step),
            messageCount: count + otherCount, reliesOnRetries: !hasAntiEntropy)
    }

    // MARK: Safety

    /// True if the run shows nothing that would repair a lost message.
    private var lacksRepair: Bool { !hasAcknowledgements && !hasAntiEntropy }

    private var willAcknowledge: Bool { hasAcknowledgements || lacksRepair }

    private func isFaultTolerant(after changes: Set<Change>) -> Bool {
        // The step for batches includes their acknowledgements.
        if lacksRepair { return changes.contains(.acknowledge) || changes.contains(.batches) }
        guard hasAntiEntropy, !changes.contains(.antiEntropy) else { return true }

        // Anti-entropy with random peers stays as it is, unless a star takes those peers away.
        guard let antiEntropyInterval else {
            return hasLastingAntiEntropy && !changes.contains(.star)
        }

        // Repaired values may not be forwarded, and then need a round for each hop.
        let repairTime =
            paths(after: changes).maxHops * (antiEntropyInterval + advisor.hopLatency).inSeconds
        return repairTime < 0.8 * Scenario().recovery.inSeconds
    }

    private func isPredictable(after changes: Set<Change>) -> Bool {
        let setsRetries = changes.contains(.waitBeforeRetry) || changes.contains(.batches)
        if retries == .needless && !setsRetries { return false }
        if changes.contains(.acknowledge) && keepsEmptyBatches(after: changes) { return false }

        // Maelstrom's inboxes release requests in bunches, so that short intervals may need only
        // half of the expected batches.
        let hasShortInterval = batchInterval > .zero && batchInterval < advisor.hopLatency * 3 / 4
        let movesBatches = changes.contains(.star) && !changes.contains(.batches)
        if hasShortInterval && movesBatches && !sendsEmptyBatches { return false }

        // A whole set can overtake a batch. If its values are not forwarded, they are late.
        let altersBatches =
            changes.contains(.batches) || (changes.contains(.star) && batchInterval > .zero)
        if hasAntiEntropy && altersBatches && !changes.contains(.antiEntropy) { return false }

        let altersTimers = changes.contains(.batches) || changes.contains(.antiEntropy)
        return arePushesComplete || changes.contains(.star) || !altersTimers
    }

    // MARK: Latency

    private func paths(after changes: Set<Change>) -> CostAdvisor.PathLengths {
        changes.contains(.star) ? .star : advisor.pathLengths
    }

    /// Returns the time between batches; nil if the nodes would be too slow.
    private func interval(after changes: Set<Change>) -> TimeSpan? {
        if changes.contains(.batches) {
            return advisor.longestInterval(along: paths(after: changes))
        }

        let isFastEnough =
            changes.contains(.star)
            ? advisor.explainsWaits(batchInterval)
                && advisor.isFastEnough(along: .star, every: batchInterval)
            : advisor.isFastEnough
        return isFastEnough ? batchInterval : nil
    }

    // MARK: Messages

    private func keepsEmptyBatches(after changes: Set<Change>) -> Bool {
        sendsEmptyBatches && !changes.contains(.batches)
    }

    private func loads(after changes: Set<Change>) -> [Int] {
        let skipsSender = changes.contains(.skipSender)
        guard changes.contains(.star) else {
            return links.map {
                skipsSender
                    ? $0.pushedValues.subtracting($0.learnedValues).count : $0.pushedValues.count
            }
        }

        let all = advisor.traffic.broadcastCount
        let own = all / advisor.plan.nodeNames.count
        let loadsOfSpoke = echoesToSender && !skipsSender ? [all, all] : [own, all - own]
        return Array(repeatElement(loadsOfSpoke, count: advisor.starLinkCount / 2).joined())
    }

    /// Returns the number of pushes, with their retries and acknowledgements.
    private func pushCount(after changes: Set<Change>, every interval: TimeSpan) -> Double {
        var loads = loads(after: changes)
        if case .inEachBatch(let copyCount) = retries,
            changes.isDisjoint(with: [.waitBeforeRetry, .batches])
        {
            loads = loads.map { Int(Double($0) * copyCount) }
        }

        let areOwn = sendsDirectly && !changes.contains(.star)
        let count = batchCount(of: loads, areOwnValues: areOwn, every: interval)
        let emptyCount =
            keepsEmptyBatches(after: changes)
            ? Double(loads.count) * advisor.tickCount(every: interval) - count : 0
        return count * (willAcknowledge ? 2 : audit.messagesPerExchange(of: .pushing))
            + emptyCount * audit.messagesPerExchange(of: .sendingEmptyBatches)
    }

    /// Returns the number of whole sets, with their acknowledgements.
    private func wholeSetCount(after changes: Set<Change>) -> Double {
        guard hasAntiEntropy else { return 0 }
        let linkCount = Double(changes.contains(.star) ? advisor.starLinkCount : links.count)
        let interval = changes.contains(.antiEntropy) ? Self.repairInterval : antiEntropyInterval

        let count =
            interval.map { linkCount * advisor.tickCount(every: $0) }
            ?? Double(audit.directMessageCount(of: .sendingWholeSets))
        return count * audit.messagesPerExchange(of: .sendingWholeSets)
    }
}
