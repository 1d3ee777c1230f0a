/// The collection of finished values from the two sides of a `PairedRun`: the *changed* side, which
/// has a new setting and repeats the run that the user watches, and the *baseline*, which has the
/// old setting.
///
/// Each side keeps a `ValueRecord` for each of its values, oldest first. The baseline repeats the
/// requests of the changed side, so the records at the same index are those of the same value. Once
/// the oldest records are final on both sides, they are removed and become a `ValueGroup`. They
/// are omitted instead if one has met a fault, or if the baseline ended before their requests.
///
/// The first `costForecast.groupCount` groups are the *forecast*, from which the screen predicts
/// the messages per value.
///
/// Some members that only read are `mutating`, or an unoptimized build would copy the clusters.
extension PairedRun {
    /// Values that were requested in quick succession, with their final records on both sides. If
    /// nodes batch, clients may send values in bursts. A group enters a comparison as a whole, to
    /// keep a burst together.
    struct ValueGroup: Sendable {
        /// The records on each side; never empty, and oldest first.
        let records: Pair<[ValueRecord]>
        /// The cost of these and all earlier values, except those of the *warm-up*: the first
        /// groups under a rapid load, while the traffic is still building up. The last group of a
        /// run includes them, because it pays for the traffic as it ebbs.
        let cumulativeCosts: Pair<SpreadingCost>

        var start: Instant { records.changed[0].requestedAt }
        /// The time of the last delivery on the changed side.
        var lastDeliveryTime: Instant { records.changed.map(\.lastDeliveryAt).reduce(start, max) }
    }

    /// The longest time for which a group waits for the next value to begin.
    private static let longestGap = TimeSpan.seconds(60)

    /// Takes all groups that have finished by `now`, the end of a slice of simulated time.
    mutating func collectFinishedGroups(at now: Instant) {
        // A value may never reach all nodes. Make its record final once it has stopped or stalled.
        changed.giveUpIdleValues(at: now)
        baseline.giveUpIdleValues(at: now)
        while !isHalted, takeOldestGroup(at: now) {}

        // Tell the experiment how far the groups reach, so that it knows when to stop simulating.
        let oldestUncollected = changed.recorder.records.first?.requestedAt
        collectedUntil = oldestUncollected ?? now
        costForecast.isComplete = !canForecastGrow
    }

    /// Turns the oldest records into a group, or omits them. Returns false if they may yet change.
    private mutating func takeOldestGroup(at now: Instant) -> Bool {
        guard let start = changed.recorder.records.first?.requestedAt else { return false }

        // A group has the values that begin within a short span, usually that of one burst. Under a
        // heavy load the first span is longer, so that a comparison starts with enough values.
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
        let isWarmUp = isInWarmUp(start)
        extendForecastToNextGroup(isWarmUp: isWarmUp)

        var costs = valueGroups.last?.cumulativeCosts ?? Pair { _ in SpreadingCost() }
        var counted = isWarmUp ? [] : [records]
        let isLast = changed.recorder.records.isEmpty && !expectsRequests
        if isLast {
            costs = Pair { _ in SpreadingCost() }
            counted = valueGroups.map(\.records) + [records]
        }
        for group in counted {
            for record in group.baseline { costs.baseline.add(record.cost) }
            for record in group.changed { costs.changed.add(record.cost) }
        }

        valueGroups.append(ValueGroup(records: records, cumulativeCosts: costs))
        valueCount += records.changed.count
        isHalted = valueCount >= Self.limit.valueCount
    }

    /// Returns true if a group that begins at `start` belongs to the warm-up. Only a *stream* has
    /// one, a load whose values follow each other at a short fixed interval. It lasts until the
    /// first group has made its last delivery on both sides.
    private mutating func isInWarmUp(_ start: Instant) -> Bool {
        guard changed.recorder.conditions.isStream else { return false }
        guard let first = valueGroups.first else { return true }
        let firstRecords = first.records.both.joined()
        return firstRecords.contains { record in record.lastDeliveryAt > start }
    }

    /// True if requests are still to come that would add to the groups or to their costs.
    private var expectsRequests: Bool {
        mutating get {
            let phase = changed.cluster.simulation.phase

            // With requests at random times, the screen may show the cost per client request. Each
            // side may end its run with reads of its own, which are charged to the newest value.
            // So wait until both sides have finished.
            let awaitsFinalReads =
                changed.cluster.simulation.currentScenario.workload.sendsAtRandomTimes
            if awaitsFinalReads {
                return phase != .finished || baseline.cluster.simulation.phase != .finished
            }

            // Otherwise, only the clients of the changed side matter.
            return phase == .operating && changed.cluster.simulation.nextOperationTime != nil
        }
    }

    // MARK: The forecast

    /// True if the forecast may take another group. It has no room once it has enough values, or
    /// once simulating them has used up its allowance of `work` (events and messages).
    private var hasRoomInForecast: Bool {
        mutating get {
            let countedValues = valueGroups.last?.cumulativeCosts.changed.valueCount ?? 0
            return costForecast.hasRoom(afterValues: countedValues, work: work)
        }
    }

    /// Includes the group that is about to be appended in the forecast, if there is room.
    private mutating func extendForecastToNextGroup(isWarmUp: Bool) {
        // The costs of the warm-up are not counted, so neither is the work that it has taken.
        if isWarmUp { costForecast.renewWorkAllowance(workSoFar: work) }
        if hasRoomInForecast { costForecast.groupCount = valueGroups.count + 1 }
    }

    /// True if the forecast has room, and further values may come to fill it.
    private var canForecastGrow: Bool {
        mutating get {
            let hasUncollectedValues = !changed.recorder.records.isEmpty
            return hasRoomInForecast && (hasUncollectedValues || expectsRequests)
        }
    }
}
