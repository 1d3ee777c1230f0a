import Engine

/// Predicts the effects of changes to nodes that push values.
///
/// A set of changes, such as "use a star, and send batches", is a candidate if the nodes would then
/// survive partitions and keep the latency limits, and if their messages can be predicted.
/// `CostAdvisor` chooses among the candidates.
///
/// Properties such as `echoesToSender` and `hasAntiEntropy` describe the nodes in the measured run,
/// before any change.
extension PushDesign {
    /// The changes, the easiest first.
    private enum Change: CaseIterable {
        /// Resend a value only after a second without an acknowledgement.
        case waitBeforeRetry
        /// Do not send a value back to the node that it came from.
        case skipSender
        /// Keep sending whole sets, but every `repairInterval`, and forward their new values.
        case antiEntropy
        /// Link one node to all others, and use no other links.
        case star
        /// Acknowledge values, and resend them until then.
        case acknowledge
        /// Send batches, at the longest interval that keeps the latency limits.
        case batches
    }

    /// The interval of the recommended anti-entropy. The advice is to forward the new values of a
    /// whole set like any others, so the interval need not shrink for longer paths.
    private static let repairInterval = TimeSpan.seconds(2)

    /// The sets of changes that would keep the latency limits and survive partitions, the easiest
    /// first.
    var candidates: [Recommendation] {
        // Each possible change doubles the list: all sets so far, and the same with that change.
        // The changes A, B and C give {}, A, B, AB, C, AC, BC and ABC, so hard changes come late.
        var subsets: [Set<Change>] = [[]]
        for change in Change.allCases where isPossible(change) {
            subsets += subsets.map { $0.union([change]) }
        }

        return subsets.compactMap { changes in
            let changesSomething = !changes.isEmpty || !advisor.firstSteps.isEmpty
            guard changesSomething, isFaultTolerant(after: changes), isPredictable(after: changes)
            else { return nil }
            return recommendation(of: changes)
        }
    }

    /// Returns true if the nodes have the habit that `change` alters, or lack what it adds.
    /// Batches are always possible: nodes that have them already may get another interval.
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

        // Other messages, such as heartbeats or digests, are assumed to stay as they are. They may
        // depend on the links and the timers, so they must be few if either of those changes.
        let otherCount = Double(advisor.atFullLoad(audit.otherMessageCount))
        let areOthersNegligible = otherCount * 10 < predictedCount
        let keepsLinksAndTimers = changes.isDisjoint(with: [.star, .batches, .antiEntropy])
        guard areOthersNegligible || keepsLinksAndTimers else { return nil }

        // Without anti-entropy, only retries can repair losses.
        return Recommendation(
            steps: steps(for: changes, every: interval), messageCount: predictedCount + otherCount,
            reliesOnRetries: !hasAntiEntropy)
    }

    /// Returns the changes in the order of the advice.
    private func steps(for changes: Set<Change>, every interval: TimeSpan) -> [Recommendation.Step]
    {
        var steps: [Recommendation.Step] = []
        if changes.contains(.star) {
            // Users follow the advice literally, so the step for the star restates two habits that
            // the nodes must keep, if they have them.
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

    private var lacksRepair: Bool { !hasAcknowledgements && !hasAntiEntropy }

    /// True if pushes are acknowledged already, or must be because nothing else repairs losses.
    private var willAcknowledge: Bool { hasAcknowledgements || lacksRepair }

    private func isFaultTolerant(after changes: Set<Change>) -> Bool {
        // Nodes without any repair must add acknowledgements. The step for batches includes them.
        if lacksRepair { return changes.contains(.acknowledge) || changes.contains(.batches) }

        // Retries and the recommended anti-entropy are trusted. Only the nodes' own anti-entropy
        // needs a check, because it may be too slow.
        let keepsOwnAntiEntropy = hasAntiEntropy && !changes.contains(.antiEntropy)
        return keepsOwnAntiEntropy ? isOwnAntiEntropySufficient(after: changes) : true
    }

    private func isOwnAntiEntropySufficient(after changes: Set<Change>) -> Bool {
        // The time between whole sets is known only if they go evenly to the neighbours, and
        // are *lasting*: they continue in the recovery period.
        guard let antiEntropyInterval else {
            // Lasting sets to random peers suffice too, unless a star takes those peers away.
            return hasLastingAntiEntropy && !changes.contains(.star)
        }

        // A node may keep the values of a whole set until its own next round. The longest path
        // then takes one round for each hop, and must fit well within the recovery period.
        let repairTime =
            paths(after: changes).maxHops * (antiEntropyInterval + advisor.hopLatency).inSeconds
        let defaultRecoveryPeriod = Scenario().recovery.inSeconds
        let usableShare = 0.8
        return repairTime < usableShare * defaultRecoveryPeriod
    }

    // MARK: Predictability

    private func isPredictable(after changes: Set<Change>) -> Bool {
        !leavesUncountedMessages(changes) && !movesRapidBatchesToStar(changes)
            && !letsWholeSetsOvertake(changes) && !altersTimersOnUnknownPaths(changes)
    }

    /// Returns true if there would be messages that the prediction does not count: needless
    /// retries, or new acknowledgements of empty batches.
    private func leavesUncountedMessages(_ changes: Set<Change>) -> Bool {
        let replacesRetries = changes.contains(.waitBeforeRetry) || changes.contains(.batches)
        if retries == .needless && !replacesRetries { return true }
        return changes.contains(.acknowledge) && keepsEmptyBatches(after: changes)
    }

    /// Returns true if a star would keep a batch interval that is clearly shorter than a hop, such
    /// as 50 ms with hops of 100 ms.
    ///
    /// The prediction may then count twice the real batches. It assumes that values come at random
    /// times, but Maelstrom delivers queued messages in bunches, and a bunch fits in one batch.
    /// Nodes that also send empty batches stay predictable: they send one batch in every interval.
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

    /// Returns the time between batches after `changes`; nil if the nodes would be too slow.
    private func interval(after changes: Set<Change>) -> TimeSpan? {
        if changes.contains(.batches) {
            return advisor.longestInterval(along: paths(after: changes))
        }

        // The nodes keep their interval, which must be fast enough:
        // - With the same links, load and habits as before, the measured latency decides.
        // - Otherwise it is predicted from the interval. The prediction holds only if values have
        //   waited at nodes for nothing but the batch timer, or for replies, which the advice ends.
        let waitedForReplies = advisor.waitsForPeers && batchInterval == .zero
        let isFastEnough =
            if !changes.contains(.star) && advisor.firstSteps.isEmpty {
                advisor.isFastEnough
            } else {
                (waitedForReplies || advisor.timerExplainsWaits(batchInterval))
                    && advisor.isFastEnough(along: paths(after: changes), every: batchInterval)
            }
        return isFastEnough ? batchInterval : nil
    }

    // MARK: The number of messages

    /// Returns true if batches without values would still be sent. The recommended batches are
    /// never empty.
    private func keepsEmptyBatches(after changes: Set<Change>) -> Bool {
        sendsEmptyBatches && !changes.contains(.batches)
    }

    /// Returns the *load* of each one-way link: the number of different values pushed over it.
    private func loads(after changes: Set<Change>) -> [Int] {
        let skipsSender = changes.contains(.skipSender)
        if changes.contains(.star) { return loadsOfStar(echoes: echoesToSender && !skipsSender) }

        return links.map { link in
            let skipped = skipsSender ? link.learnedValues : ValueSet()
            return advisor.atFullLoad(link.pushedValues.subtracting(skipped).count)
        }
    }

    /// Returns the loads in a star. Each node sends its own values to the hub, and gets all others
    /// from it. If values are echoed, all go both ways.
    private func loadsOfStar(echoes: Bool) -> [Int] {
        let valueCount = advisor.valueCount
        let ownCount = valueCount / advisor.plan.nodeNames.count
        let loadToHub = echoes ? valueCount : ownCount
        let loadFromHub = echoes ? valueCount : valueCount - ownCount

        let spokeCount = advisor.starLinkCount / 2
        return Array(repeatElement([loadToHub, loadFromHub], count: spokeCount).joined())
    }

    /// Returns the number of pushes, with their retries and acknowledgements. `interval` is the
    /// time between batches, or zero if each value has a message of its own.
    ///
    ///     batches with values × messages per push + empty batches × messages per empty batch
    private func pushCount(after changes: Set<Change>, every interval: TimeSpan) -> Double {
        // A link carries one copy of each value. But some nodes repeat a value in each batch until
        // it is acknowledged, unless a change makes them wait for a time-out before a retry.
        var copiesByLink = loads(after: changes)
        let willWaitBeforeRetry = changes.contains(.waitBeforeRetry) || changes.contains(.batches)
        if !willWaitBeforeRetry, case .inEachBatch(let copiesPerValue) = retries {
            copiesByLink = copiesByLink.map { Int(Double($0) * copiesPerValue) }
        }

        // Estimate how many batches these copies fill. If each node sends straight to all others, a
        // link carries only its sender's own values, which share a batch less often than random
        // ones, because clients take turns. Their times are known only for the measured load.
        let areOwnValues =
            sendsDirectly && !changes.contains(.star) && advisor.fullOperationCount == nil
        let filledCount = batchCount(of: copiesByLink, areOwnValues: areOwnValues, every: interval)

        // On each link, every tick without values sends an empty batch.
        var emptyCount = 0.0
        if keepsEmptyBatches(after: changes) {
            emptyCount =
                Double(copiesByLink.count) * advisor.tickCount(every: interval) - filledCount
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
            // No interval was measured, as with whole sets to random peers. Their number stays.
            return Double(audit.directMessageCount(of: .sendingWholeSets)) * messagesPerSet
        }

        let linkCount = Double(changes.contains(.star) ? advisor.starLinkCount : links.count)
        return linkCount * advisor.tickCount(every: interval) * messagesPerSet
    }
}
