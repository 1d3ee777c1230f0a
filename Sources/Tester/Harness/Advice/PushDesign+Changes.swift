import Engine

/// Predicts the effects of changes to nodes that push values.
///
/// A set of changes, such as "use a star, and send batches", is a candidate if the nodes would then
/// survive partitions and keep the latency limits, and if their messages can be predicted.
/// `CostAdvisor` chooses among the candidates.
///
/// To *push* a value is to send it unasked, alone or in a batch. *Anti-entropy* sends a node's
/// *whole set* of values periodically. The present habits of the nodes, such as `batchInterval`,
/// are inferred from a run: `audit` has its messages by purpose, and `advisor` its plan and limits.
extension PushDesign {
    /// The changes, the easiest first.
    private enum Change: CaseIterable {
        /// Resend a value only after a second without an acknowledgement.
        case waitBeforeRetry
        /// Do not send a value back to the node that it came from.
        case skipSender
        /// Send the whole sets every `repairInterval`, and forward their new values.
        case antiEntropy
        /// Link one node to all others, and use no other links.
        case star
        /// Acknowledge values, and resend them until then.
        case acknowledge
        /// Send batches, at the longest interval that keeps the latency limits.
        case batches
    }

    /// The interval of the recommended anti-entropy. Its values are forwarded, so one round in the
    /// recovery period would suffice on paths of any length.
    private static let repairInterval = TimeSpan.seconds(2)

    /// The sets of changes that would keep the latency limits and survive partitions, the easiest
    /// first.
    var candidates: [Recommendation] {
        // Each possible change doubles the list: all sets so far, and the same with that change.
        var subsets: [Set<Change>] = [[]]
        for change in Change.allCases where isPossible(change) {
            subsets += subsets.map { $0.union([change]) }
        }

        return subsets.compactMap { changes in
            guard !changes.isEmpty, isFaultTolerant(after: changes), isPredictable(after: changes)
            else { return nil }
            return recommendation(of: changes)
        }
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

    /// Returns the steps and their cost; nil if the nodes would be too slow, or if the changes may
    /// affect many messages whose purpose is unknown.
    private func recommendation(of changes: Set<Change>) -> Recommendation? {
        guard let interval = interval(after: changes) else { return nil }
        let predictedCount =
            pushCount(after: changes, every: interval) + wholeSetCount(after: changes)

        // Heartbeats or digests may grow or shrink with the links and the timers.
        let otherCount = Double(audit.otherMessageCount)
        let areOthersNegligible = otherCount * 10 < predictedCount
        let keepsLinksAndTimers = changes.isDisjoint(with: [.star, .batches, .antiEntropy])
        guard areOthersNegligible || keepsLinksAndTimers else { return nil }

        return Recommendation(
            steps: steps(for: changes, every: interval), messageCount: predictedCount + otherCount,
            reliesOnRetries: !hasAntiEntropy)
    }

    /// Returns the changes in the order of the advice. `interval` is the time between batches.
    private func steps(for changes: Set<Change>, every interval: TimeSpan) -> [Recommendation.Step]
    {
        var steps: [Recommendation.Step] = []
        if changes.contains(.star) {
            // The step for the star restates the habits that the nodes already have.
            let skipsSender = !echoesToSender
            let keepsBatches = interval > .zero && !changes.contains(.batches)
            steps.append(
                .star(hub: advisor.hubName, skipsSender: skipsSender, keepsBatches: keepsBatches))
        }
        if changes.contains(.skipSender) { steps.append(.skipSender) }
        if changes.contains(.batches) {
            steps.append(.batches(every: interval, areAcknowledged: willAcknowledge))
        }
        if changes.contains(.acknowledge) { steps.append(.acknowledge) }
        if changes.contains(.waitBeforeRetry) { steps.append(.waitBeforeRetry) }
        if changes.contains(.antiEntropy) { steps.append(.antiEntropy(every: Self.repairInterval)) }
        return steps
    }

    // MARK: Safety

    /// True if the run shows nothing that would repair a lost message.
    private var lacksRepair: Bool { !hasAcknowledgements && !hasAntiEntropy }

    /// True if pushes are acknowledged already, or must be because nothing else repairs losses.
    private var willAcknowledge: Bool { hasAcknowledgements || lacksRepair }

    /// Returns true if the changed nodes would repair the losses of a partition in time.
    private func isFaultTolerant(after changes: Set<Change>) -> Bool {
        // The step for batches includes their acknowledgements.
        if lacksRepair { return changes.contains(.acknowledge) || changes.contains(.batches) }

        // Retries and the recommended anti-entropy are trusted. Other anti-entropy may be slow.
        let keepsOwnAntiEntropy = hasAntiEntropy && !changes.contains(.antiEntropy)
        guard keepsOwnAntiEntropy else { return true }

        guard let antiEntropyInterval else {
            // The whole sets do not go regularly to the neighbours, but to random peers, say. That
            // suffices if it goes on after the last new value, unless a star takes the peers away.
            return hasLastingAntiEntropy && !changes.contains(.star)
        }

        // Repaired values may not be forwarded, and then need a round for each hop.
        let repairTime =
            paths(after: changes).maxHops * (antiEntropyInterval + advisor.hopLatency).inSeconds
        let defaultRecoveryPeriod = Scenario().recovery.inSeconds
        let usableShare = 0.8
        return repairTime < usableShare * defaultRecoveryPeriod
    }

    // MARK: Predictability

    /// Returns false if the messages or the latency after `changes` cannot be predicted.
    private func isPredictable(after changes: Set<Change>) -> Bool {
        !leavesUncountedMessages(changes) && !movesRapidBatchesToStar(changes)
            && !letsWholeSetsOvertake(changes) && !altersTimersOnUnknownPaths(changes)
    }

    /// Returns true if there would be messages that `pushCount` does not count: needless retries,
    /// or new acknowledgements of empty batches.
    private func leavesUncountedMessages(_ changes: Set<Change>) -> Bool {
        let replacesRetries = changes.contains(.waitBeforeRetry) || changes.contains(.batches)
        if retries == .needless && !replacesRetries { return true }
        return changes.contains(.acknowledge) && keepsEmptyBatches(after: changes)
    }

    /// Returns true if a star would keep the present, short batch interval.
    ///
    /// `batchCount` assumes that values come at random times. But Maelstrom queues the messages to
    /// a node and releases them in bunches, so a short interval may need only half as many batches.
    private func movesRapidBatchesToStar(_ changes: Set<Change>) -> Bool {
        let hasShortInterval = batchInterval > .zero && batchInterval < advisor.hopLatency * 3 / 4
        let keepsIntervalInStar = changes.contains(.star) && !changes.contains(.batches)
        return hasShortInterval && keepsIntervalInStar && !sendsEmptyBatches
    }

    /// Returns true if the batches change while the nodes keep their own anti-entropy. A whole set
    /// can overtake a batch, and if its values are not forwarded, they are late.
    private func letsWholeSetsOvertake(_ changes: Set<Change>) -> Bool {
        let altersBatches =
            changes.contains(.batches) || (changes.contains(.star) && batchInterval > .zero)
        return hasAntiEntropy && altersBatches && !changes.contains(.antiEntropy)
    }

    /// Returns true if an interval changes although the paths of the values, on which its effect
    /// depends, are unknown. They are known in a star, or if pushes deliver nearly all values.
    private func altersTimersOnUnknownPaths(_ changes: Set<Change>) -> Bool {
        let altersTimers = changes.contains(.batches) || changes.contains(.antiEntropy)
        let arePathsKnown = arePushesComplete || changes.contains(.star)
        return altersTimers && !arePathsKnown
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

        // A star's latency is predicted from the present interval, so that interval must explain
        // how long values have waited at nodes.
        let isFastEnough =
            if changes.contains(.star) {
                advisor.timerExplainsWaits(batchInterval)
                    && advisor.isFastEnough(along: .star, every: batchInterval)
            } else {
                advisor.isFastEnough
            }
        return isFastEnough ? batchInterval : nil
    }

    // MARK: Messages

    private func keepsEmptyBatches(after changes: Set<Change>) -> Bool {
        sendsEmptyBatches && !changes.contains(.batches)
    }

    /// Returns the *load* of each one-way link: the number of different values pushed over it.
    private func loads(after changes: Set<Change>) -> [Int] {
        let skipsSender = changes.contains(.skipSender)
        if changes.contains(.star) { return loadsOfStar(echoes: echoesToSender && !skipsSender) }

        if skipsSender { return links.map { $0.pushedValues.subtracting($0.learnedValues).count } }
        return links.map(\.pushedValues.count)
    }

    /// Returns the loads in a star. Each node sends its own values to the hub, and gets all others
    /// from it. If values are echoed, all go both ways.
    private func loadsOfStar(echoes: Bool) -> [Int] {
        let valueCount = advisor.traffic.broadcastCount
        let ownCount = valueCount / advisor.plan.nodeNames.count
        let loadToHub = echoes ? valueCount : ownCount
        let loadFromHub = echoes ? valueCount : valueCount - ownCount

        let spokeCount = advisor.starLinkCount / 2
        return Array(repeatElement([loadToHub, loadFromHub], count: spokeCount).joined())
    }

    /// Returns the number of pushes, with their retries and acknowledgements.
    private func pushCount(after changes: Set<Change>, every interval: TimeSpan) -> Double {
        var loads = loads(after: changes)
        let keepsRetries = changes.isDisjoint(with: [.waitBeforeRetry, .batches])
        if keepsRetries, case .inEachBatch(let copiesPerValue) = retries {
            loads = loads.map { Int(Double($0) * copiesPerValue) }
        }

        let areOwnValues = sendsDirectly && !changes.contains(.star)
        let filledCount = batchCount(of: loads, areOwnValues: areOwnValues, every: interval)

        var emptyCount = 0.0
        if keepsEmptyBatches(after: changes) {
            emptyCount = Double(loads.count) * advisor.tickCount(every: interval) - filledCount
        }

        let messagesPerPush = willAcknowledge ? 2 : audit.messagesPerExchange(of: .pushing)
        let messagesPerEmptyBatch = audit.messagesPerExchange(of: .sendingEmptyBatches)
        return filledCount * messagesPerPush + emptyCount * messagesPerEmptyBatch
    }

    /// Returns the number of whole sets, with their acknowledgements.
    private func wholeSetCount(after changes: Set<Change>) -> Double {
        guard hasAntiEntropy else { return 0 }
        let messagesPerSet = audit.messagesPerExchange(of: .sendingWholeSets)

        let interval = changes.contains(.antiEntropy) ? Self.repairInterval : antiEntropyInterval
        guard let interval else {
            // Anti-entropy with random peers stays as it is.
            return Double(audit.directMessageCount(of: .sendingWholeSets)) * messagesPerSet
        }

        let linkCount = Double(changes.contains(.star) ? advisor.starLinkCount : links.count)
        return linkCount * advisor.tickCount(every: interval) * messagesPerSet
    }
}
