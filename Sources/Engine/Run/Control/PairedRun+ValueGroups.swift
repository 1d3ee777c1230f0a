/// The collection of finished values from the two sides of a `PairedRun`: the *changed* side, which
/// has a new setting and repeats the run that the user watches, and the *baseline*, which has the
/// old setting.
///
/// Each side keeps a `ValueRecord` for each of its values, oldest first. Once the oldest records
/// are final on both sides, they are removed and become a `ValueGroup`. If one of them has met a
/// fault, they are omitted instead.
///
/// The first groups form the `costForecast`, from which the screen predicts the messages per value
/// under each setting. The forecast has *room* for another group until it has enough values, or has
/// used up its *allowance* of `work`: simulated events and messages.
extension PairedRun {
    /// Values that began together, with their final records on both sides. If nodes batch, clients
    /// send values in bursts. A group enters a comparison as a whole, so that no burst is split.
    struct ValueGroup: Sendable {
        /// The records on each side; never empty, and oldest first.
        let records: Pair<[ValueRecord]>
        /// The cost of these and all earlier values, except those of the warm-up (`isInWarmUp`).
        let cumulativeCosts: Pair<SpreadingCost>

        var start: Instant { records.changed[0].requestedAt }
        /// The time of the last delivery on the changed side.
        var lastDeliveryTime: Instant { records.changed.map(\.lastDeliveryAt).reduce(start, max) }
    }

    /// The longest time for which a group waits for the next value to begin.
    private static let longestGap = TimeSpan.seconds(60)

    /// Takes all groups that have finished by `now`, the end of a slice of simulated time.
    mutating func collectFinishedGroups(at now: Instant) {
        changed.giveUpIdleValues(at: now)
        baseline.giveUpIdleValues(at: now)
        while !isHalted, takeOldestGroup(at: now) {}

        // The forecast is complete once it has no room, or there are no more values to wait for.
        if let oldestOpenRecord = changed.recorder.records.first {
            collectedUntil = oldestOpenRecord.requestedAt
            costForecast.isComplete = !hasRoomInForecast
        } else {
            collectedUntil = now
            costForecast.isComplete = !hasRoomInForecast || !expectsRequests
        }
    }

    /// Turns the oldest records into a group, or omits them. Returns false if they may yet change.
    private mutating func takeOldestGroup(at now: Instant) -> Bool {
        guard let start = changed.recorder.records.first?.requestedAt else { return false }

        // A group has the values that begin within a short span, usually that of one burst.
        let end = start + changed.valueGroupSpan(isFirstGroup: valueGroups.isEmpty)
        let count = changed.recorder.records.prefix { $0.requestedAt < end }.count

        // Periodic messages, such as those of anti-entropy, are charged to the newest value. So the
        // cost of a group keeps growing until a later value begins.
        let hasLaterValue = count < changed.recorder.records.count
        let hasWholeCost = hasLaterValue || !expectsRequests || now > start + Self.longestGap

        // Values have *settled* once they have stopped spreading, and their last nodes have had the
        // time to send their own batches.
        guard hasWholeCost, changed.haveOldestValuesSettled(count, at: now),
            baseline.haveOldestValuesSettled(count, at: now)
        else { return false }

        let records = Pair(
            baseline: baseline.takeRecords(count), changed: changed.takeRecords(count))
        let isDisturbed = records.both.joined().contains { $0.outcome == .disturbed }
        // The baseline has too few records if its run was over before a request came.
        let isBaselineShort = records.baseline.count != count
        if isDisturbed || isBaselineShort {
            firstOmissionTime = firstOmissionTime ?? start
        } else {
            addGroup(of: records, beginningAt: start)
        }
        return true
    }

    /// Appends a group, and counts it towards the costs, the forecast and the limit of values.
    private mutating func addGroup(of records: Pair<[ValueRecord]>, beginningAt start: Instant) {
        // The warm-up counts neither towards the costs nor against the forecast's allowance.
        var costs = valueGroups.last?.cumulativeCosts ?? Pair { _ in SpreadingCost() }
        if isInWarmUp(start) {
            costForecast.renewWorkAllowance(workSoFar: work)
        } else {
            for record in records.baseline { costs.baseline.add(record.cost) }
            for record in records.changed { costs.changed.add(record.cost) }
        }

        // If there is any room, the forecast extends to the whole of this group.
        if hasRoomInForecast { costForecast.groupCount = valueGroups.count + 1 }
        valueGroups.append(ValueGroup(records: records, cumulativeCosts: costs))
        valueCount += records.changed.count
        isHalted = valueCount >= Self.limit.valueCount
    }

    /// Returns true if the messages of a group that begins at `start` are not typical yet. A
    /// *stream*, in which values follow each other at a short fixed interval, reaches its steady
    /// rate of messages only once its first values have finished.
    private mutating func isInWarmUp(_ start: Instant) -> Bool {
        guard changed.recorder.conditions.isStream else { return false }
        guard let first = valueGroups.first else { return true }
        let firstRecords = first.records.both.joined()
        return firstRecords.contains { record in record.lastDeliveryAt > start }
    }

    /// True if the forecast has room for more values and more work.
    private var hasRoomInForecast: Bool {
        mutating get {
            let countedValues = valueGroups.last?.cumulativeCosts.changed.valueCount ?? 0
            return costForecast.hasRoom(afterValues: countedValues, work: work)
        }
    }

    /// True if requests are still to come that would add to the groups or to their costs.
    private var expectsRequests: Bool {
        mutating get {
            let phase = changed.cluster.simulation.phase

            // A run ends with *final reads*, which each side makes on its own. With requests at
            // random times, the screen may show the messages per operation, which counts those
            // reads.
            if changed.cluster.simulation.currentScenario.workload.sendsAtRandomTimes {
                return phase != .finished || baseline.cluster.simulation.phase != .finished
            }

            // The baseline copies all other requests from the changed side.
            return phase == .operating && changed.cluster.simulation.nextOperationTime != nil
        }
    }
}
