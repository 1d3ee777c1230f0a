/// The entries, batches and answers of a spoke whose arrival is not certain yet.
///
/// A spoke has a single time-out for all of them, which assumes the best. An answer cancels it,
/// although that proves nothing about later messages. An acknowledged entry restarts it, although
/// an answer may still be missing:
///
///     spoke ── report 1, with a request ──▶ hub      spoke ── report 1, with a request ──╳
///     spoke ── report 2 ──╳                          spoke ── report 2 ──▶ hub
///     spoke ◀─ answer to report 1 ───────── hub      spoke ◀─ batch ────── hub
///
/// Usually the other message is just on its way, and a retry would be wasted. So this type watches
/// what the time-out has left behind. If that is overdue, the spoke compares with the hub again.
///
/// The spoke checks whenever a batch with values arrives, and needs no timer. An idle hub sends
/// heartbeats instead, whose fingerprints reveal the same losses.
struct PendingConfirmations: Sendable {
    private enum Subject: Equatable {
        /// An entry that has to reach the hub.
        case entry(SequencedValue)
        /// A batch that has to arrive here, by its number.
        case batch(Int)
        /// An answer from any node.
        case answer
        /// Losses that only a comparison with the hub can find.
        case unknownGaps
    }

    private struct Item {
        let subject: Subject
        /// The time at which the item was recorded. A comparison from then on covers it.
        let since: Instant
        /// True once the time-out no longer covers the item. Only then can it be overdue.
        var isWatched = false
    }

    /// The time from a request for a comparison until the hub has answered the latest request.
    private struct OpenComparison {
        var latestRequestTime: Instant
        /// The entries of the batches in that time. A batch can overtake the answer, which then
        /// requests entries that the hub has got since, and will not relay again.
        var relayed = VersionVector()
    }

    /// The items, oldest first.
    private var items: [Item] = []
    /// The highest number of a batch that has arrived; nil once the hub has restarted, and so uses
    /// numbers again.
    private var highestBatch: Int? = -1
    private var comparison: OpenComparison?
    private var waits = ConfirmationTimes()

    var isEmpty: Bool { items.isEmpty && comparison == nil }

    var estimatedBytes: Int { items.bufferBytes + (comparison?.relayed.estimatedBytes ?? 0) }

    // MARK: Recording

    mutating func expectHubToGet(_ entry: SequencedValue, at now: Instant) {
        items.append(Item(subject: .entry(entry), since: now))
    }

    mutating func recordRequest(at now: Instant) {
        let relayed = comparison?.relayed ?? VersionVector()
        comparison = OpenComparison(latestRequestTime: now, relayed: relayed)
    }

    mutating func expectAnswer(at now: Instant) {
        if items.contains(where: { $0.subject == .answer }) { return }
        items.append(Item(subject: .answer, since: now, isWatched: true))
    }

    /// Records the arrival of batch `number`, and the batches that `BatchGaps` has found `skipped`
    /// before it.
    mutating func recordArrival(ofBatch number: Int, skipped: Range<Int>, at now: Instant) {
        items.removeAll { $0.subject == .batch(number) }

        // `BatchGaps` takes a very late batch for a restart of the hub, and then misses batches
        // that have long arrived.
        let firstNew = highestBatch.map { $0 + 1 } ?? 0
        let missed = skipped.clamped(to: firstNew..<Int.max)
        highestBatch = highestBatch.map { max($0, number) }

        if missed.count > BatchGaps.largestGap {
            items.append(Item(subject: .unknownGaps, since: now))
        } else {
            for number in missed { items.append(Item(subject: .batch(number), since: now)) }
        }
    }

    /// Forgets the previous hub. Only a comparison can show what the new hub has.
    mutating func recordChangeOfHub(at now: Instant) {
        items = [Item(subject: .unknownGaps, since: now)]
        highestBatch = -1
        comparison = nil
    }

    /// Records that the hub has restarted, and may have lost any entry.
    mutating func recordRestartOfHub(at now: Instant) {
        items.append(Item(subject: .unknownGaps, since: now))
        highestBatch = nil
        comparison?.relayed = VersionVector()
    }

    // MARK: Confirming

    /// Confirms the `entries` of a batch, whose vector is `relayed`.
    mutating func confirm(_ entries: [SequencedValue], relayed: VersionVector, at now: Instant) {
        for entry in entries { _ = comparison?.relayed.insert(entry.number, of: entry.origin) }

        guard let oldest = items.first(where: { Self.isEntry($0, in: relayed) }) else { return }
        waits.record(now - oldest.since)
        forget(relayed)
    }

    /// Removes `entries` without a confirmation.
    mutating func forget(_ entries: VersionVector) {
        items.removeAll { Self.isEntry($0, in: entries) }
    }

    /// Stops watching the awaited answer, because the time-out has noticed its absence after all.
    mutating func forgetAnswer() { items.removeAll { $0.subject == .answer } }

    /// Records the answer to the report that was sent at `reportTime`, and watches all items that
    /// it does not confirm. Another spoke's answer says nothing about the hub.
    mutating func recordAnswer(toReportAt reportTime: Instant, isFromHub: Bool, at now: Instant) {
        waits.recordAnswer(after: now - reportTime, isFromHub: isFromHub)
        items.removeAll { $0.subject == .answer || (isFromHub && $0.since <= reportTime) }
        for index in items.indices { items[index].isWatched = true }
    }

    /// Records the `entries` that the hub requests in its answer to the report from `reportTime`,
    /// unless they are recorded already, or the hub has got them in the meantime.
    mutating func recordRequestOfHub(
        for entries: [SequencedValue], answering reportTime: Instant, at now: Instant
    ) {
        // Without an open comparison, a later answer has overtaken this one.
        guard let open = comparison else { return }
        if reportTime >= open.latestRequestTime { comparison = nil }

        let recorded = VersionVector(of: Self.entries(of: items))
        for entry in entries where !recorded.contains(entry) && !open.relayed.contains(entry) {
            expectHubToGet(entry, at: now)
        }
    }

    /// Records that the spoke has the entries that the hub had at the heartbeat with this `number`.
    mutating func confirm(upToHeartbeat number: Int) {
        items.removeAll {
            guard case .batch(let missed) = $0.subject else { return true }
            return missed < number
        }
    }

    // MARK: Overdue items

    /// Returns the watched entries, to be reported again, if an item is overdue; nil if none is. An
    /// item may take as long as earlier confirmations suggest, and a further `slack`.
    ///
    /// The caller must compare with the hub now, which covers all items. That comparison is watched
    /// in turn. Its repetitions carry no entries, so they stay small behind a lasting cut.
    mutating func takeEntriesIfOverdue(at now: Instant, slack: TimeSpan) -> [SequencedValue]? {
        guard let oldest = items.first(where: \.isWatched),
            now - oldest.since > waits.patience + slack
        else { return nil }

        // The younger entries were probably in the same lost report.
        let watched = Self.entries(of: items.filter(\.isWatched))
        items = [Item(subject: .unknownGaps, since: now, isWatched: true)]
        // Begin afresh, or the gaps in `relayed` would pile up behind a lasting cut.
        comparison = OpenComparison(latestRequestTime: now)
        return watched
    }

    private static func isEntry(_ item: Item, in entries: VersionVector) -> Bool {
        guard case .entry(let entry) = item.subject else { return false }
        return entries.contains(entry)
    }

    private static func entries(of items: [Item]) -> [SequencedValue] {
        items.compactMap { item in
            guard case .entry(let entry) = item.subject else { return nil }
            return entry
        }
    }
}
