/// The collection of finished values from the two sides of a `PairedRun`: the *changed* side, which
/// has a new setting and repeats the run that the user watches, and the *baseline*, which has the
/// old setting.
///
/// Each side keeps a `ValueRecord` for each of its values, oldest first. Once the oldest records
/// are final on both sides, they are removed and become a `ValueGroup`. If one of them has met a
/// fault, they are omitted instead.
///
/// The first samples form the `costForecast`, from which the screen predicts the messages per value
/// under each setting. To fill it, the sides are simulated ahead of the user's clock. The forecast
/// has *room* for another sample while both of these hold:
///
/// * The samples so far count fewer than 250 values towards the costs.
/// * The sides have not used up an *allowance* of `work`: simulated events and messages.
///
/// Work can go into values that do not count, such as those omitted during a partition. So the
/// allowance starts afresh at each command other than a broadcast, since a command may end the
/// partition. A forecast that had run out of work then keeps its samples, and grows again.
extension PairedRun {
    /// Values that began together, with their final records on both sides. If nodes batch, clients
    /// send values in bursts. A sample enters a comparison as a whole, so that no burst is split.
    struct ValueGroup: Sendable {
        /// The records on each side; never empty, and oldest first.
        let records: Pair<[ValueRecord]>
        /// The cost of these and all earlier values, except those for which `isInWarmUp` was true.
        let cumulativeCosts: Pair<SpreadingCost>

        var start: Instant { records.changed[0].requestedAt }
        /// The time of the last delivery on the changed side.
        var lastDeliveryTime: Instant { records.changed.map(\.lastDeliveryAt).reduce(start, max) }
    }

    /// The longest time for which a sample waits for the next value (see `takeSample`).
    private static let longestGap = TimeSpan.seconds(60)

    /// Takes all samples that have finished by `now`, the end of a slice of simulated time.
    mutating func collectFinishedGroups(at now: Instant) {
        // Close the records of values that have long reached no new node, as stopped or stalled.
        changed.giveUpIdleValues(at: now)
        baseline.giveUpIdleValues(at: now)
        while !isHalted, takeSample(at: now) {}

        // The screen shows costs only while the forecast is *complete*: it has no room, or there
        // are no more values to wait for. It then stays as it is, unless the user gives a command.
        if let oldestOpenRecord = changed.recorder.records.first {
            collectedUntil = oldestOpenRecord.requestedAt
            costForecast.isComplete = !hasRoomInForecast
        } else {
            collectedUntil = now
            costForecast.isComplete = !hasRoomInForecast || !expectsRequests
        }
    }

    /// Turns the oldest records into a sample, or omits them. Returns false if they may yet change.
    private mutating func takeSample(at now: Instant) -> Bool {
        guard let start = changed.recorder.records.first?.requestedAt else { return false }

        // A sample has the values that begin within a short span, usually that of one burst. Under
        // a heavy load the first span is longer, so that the first result rests on enough values.
        let end = start + changed.valueGroupSpan(isFirstSample: valueGroups.isEmpty)
        let count = changed.recorder.records.prefix { $0.requestedAt < end }.count

        // Periodic messages, such as those of anti-entropy, are charged to the newest value. So the
        // cost of a sample keeps growing until a later value begins.
        let hasLaterValue = count < changed.recorder.records.count
        let hasWholeCost = hasLaterValue || !expectsRequests || now > start + Self.longestGap

        // Values have *settled* once they have stopped spreading, and their last nodes have had the
        // time to send their own batches.
        guard hasWholeCost, changed.hasSettled(count, at: now), baseline.hasSettled(count, at: now)
        else { return false }

        // Omit the sample if it has met a fault on either side. Also omit it if the baseline has
        // too few records, as when its run was over before a request came. In both cases, the
        // records are removed from both sides.
        let records = Pair(
            baseline: baseline.takeRecords(count), changed: changed.takeRecords(count))
        let isDisturbed = records.both.joined().contains { $0.outcome == .disturbed }
        guard !isDisturbed, records.baseline.count == count else {
            firstOmissionTime = firstOmissionTime ?? start
            return true
        }
        addSample(of: records, beginningAt: start)
        return true
    }

    /// Appends a sample, and counts it towards the costs, the forecast and the limit of values.
    private mutating func addSample(of records: Pair<[ValueRecord]>, beginningAt start: Instant) {
        // The messages of a *warm-up* (see `isInWarmUp`) are not typical. Such a sample counts
        // neither towards the totals and the 250 values, nor against the allowance of work.
        var totals = valueGroups.last?.cumulativeCosts ?? Pair { _ in SpreadingCost() }
        if isInWarmUp(start) {
            costForecast.renewWorkAllowance(at: work)
        } else {
            for record in records.baseline { totals.baseline.add(record.cost) }
            for record in records.changed { totals.changed.add(record.cost) }
        }

        // Room is tested before the sample is appended, so the forecast's last sample may take it
        // past 250 values. The forecast is the first `groupCount` samples, so it takes in all
        // earlier samples too, even those from before a command.
        if hasRoomInForecast { costForecast.groupCount = valueGroups.count + 1 }
        valueGroups.append(ValueGroup(records: records, cumulativeCosts: totals))
        valueCount += records.changed.count
        isHalted = valueCount >= Self.limit.valueCount
    }

    /// Returns true if the messages of a sample that begins at `start` are not typical yet. A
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

    /// True if requests are still to come that would add to the samples or to their costs.
    private var expectsRequests: Bool {
        mutating get {
            let phase = changed.cluster.simulation.phase

            // A run ends with *final reads*, which each side makes on its own. If clients send
            // requests at a rate, the screen may show the messages per operation. The final reads
            // are operations, so wait until both sides have finished.
            if changed.cluster.simulation.currentScenario.workload.sendsAtRandomTimes {
                return phase != .finished || baseline.cluster.simulation.phase != .finished
            }

            // Otherwise, do not wait for the final reads. The baseline copies all other requests
            // from the changed side, so it is enough to look at that side.
            return phase == .operating && changed.cluster.simulation.nextOperationTime != nil
        }
    }
}
