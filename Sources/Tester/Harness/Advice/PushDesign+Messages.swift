import Engine

/// Predicts how many messages a run would have needed after a set of changes to its nodes, such as
/// `[.star, .batches]`.
///
/// The nodes *push* values: they send them unasked, alone or in batches. They may also send their
/// *whole set* of values periodically (*anti-entropy*). In a *star*, one hub is every other node's
/// only neighbour. A value is *echoed* if it is sent back to the node that it came from.
///
/// `links`, `audit` and habits such as `sendsEmptyBatches` describe the measured run.
/// `audit.messagesPerExchange` is 2 for messages that are all acknowledged, and 1 if none is. A
/// *tick* is one firing of a timer, and `advisor.tickCount` counts one timer's ticks in the run.
extension PushDesign {
    /// Returns true if batches without values would still be sent. The recommended batches are
    /// never empty.
    func keepsEmptyBatches(after changes: Set<Change>) -> Bool {
        sendsEmptyBatches && !changes.contains(.batches)
    }

    /// Returns the *load* of each one-way link: the number of different values pushed over it.
    private func loads(after changes: Set<Change>) -> [Int] {
        let skipsSender = changes.contains(.skipSender)
        if changes.contains(.star) { return loadsOfStar(echoes: echoesToSender && !skipsSender) }

        // A link's `learnedValues` are those that its sender first got from its receiver.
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

        // Each node but the hub has one link to the hub, and one from it.
        let spokeCount = advisor.starLinkCount / 2
        return Array(repeatElement([loadToHub, loadFromHub], count: spokeCount).joined())
    }

    /// Returns the number of pushes, with their retries and acknowledgements. `interval` is the
    /// time between batches, or zero if each value has a message of its own.
    ///
    ///     batches with values × messages per push + empty batches × messages per empty batch
    func pushCount(after changes: Set<Change>, every interval: TimeSpan) -> Double {
        // A link carries one copy of each value. But some nodes repeat a value in each batch until
        // it is acknowledged, unless a change makes them wait for a time-out before a retry.
        var copiesByLink = loads(after: changes)
        let willWaitBeforeRetry = changes.contains(.waitBeforeRetry) || changes.contains(.batches)
        if !willWaitBeforeRetry, case .inEachBatch(let copiesPerValue) = retries {
            copiesByLink = copiesByLink.map { Int(Double($0) * copiesPerValue) }
        }

        // Estimate how many batches these copies fill. If each node sends straight to all others, a
        // link carries only its sender's own values, which share a batch less often than random
        // ones, because clients take turns.
        let areOwnValues = sendsDirectly && !changes.contains(.star)
        let filledCount = batchCount(of: copiesByLink, areOwnValues: areOwnValues, every: interval)

        // On each link, every tick without values sends an empty batch.
        var emptyCount = 0.0
        if keepsEmptyBatches(after: changes) {
            emptyCount =
                Double(copiesByLink.count) * advisor.tickCount(every: interval) - filledCount
        }

        // The nodes will acknowledge pushes if they do already, or if nothing else repairs losses.
        let messagesPerPush = willAcknowledge ? 2 : audit.messagesPerExchange(of: .pushing)
        let messagesPerEmptyBatch = audit.messagesPerExchange(of: .sendingEmptyBatches)
        return filledCount * messagesPerPush + emptyCount * messagesPerEmptyBatch
    }

    /// Returns the number of whole sets, with their acknowledgements.
    func wholeSetCount(after changes: Set<Change>) -> Double {
        guard hasAntiEntropy else { return 0 }
        let messagesPerSet = audit.messagesPerExchange(of: .sendingWholeSets)

        // The recommended interval, or else the measured one.
        let interval = changes.contains(.antiEntropy) ? Self.repairInterval : antiEntropyInterval
        guard let interval else {
            // No interval was measured, as with whole sets to random peers. Their number stays.
            return Double(audit.directMessageCount(of: .sendingWholeSets)) * messagesPerSet
        }

        let linkCount = Double(changes.contains(.star) ? advisor.starLinkCount : links.count)
        return linkCount * advisor.tickCount(every: interval) * messagesPerSet
    }
}
