/// The mark of a message that was too quick to be seen in flight.
package struct MessageTrail: Hashable, Sendable {
    /// The end of the message, most important first.
    package enum Result: Int, Hashable, Sendable {
        /// It was a repair, and brought values that a fault had held up.
        case repaired
        /// A cut stopped it.
        case stopped
        /// It brought its receiver a new value.
        case useful
        case redundant
        /// The network lost it, or its receiver was down.
        case lost
    }

    package let source: NodeID
    package let destination: NodeID
    package let content: Message.Content
    package let result: Result
    /// The number of values that were new to the receiver.
    package let newValueCount: Int
}

/// The simulated times that decide which messages leave a trail, and for how long.
package struct TrailTimes: Hashable, Sendable {
    /// A message that takes at least this long is seen in flight, and leaves no trail.
    package let frame: TimeSpan
    /// The life of an ordinary trail.
    let life: TimeSpan

    package init(frame: TimeSpan, life: TimeSpan) {
        self.frame = frame
        self.life = life
    }

    /// Returns the life of a trail. Anti-entropy that meets a fault is rare, and has words that
    /// must be read.
    func life(of result: MessageTrail.Result, isRepair: Bool) -> TimeSpan {
        switch result {
        case .repaired: longestLife
        case .stopped where isRepair: life * 3
        default: life
        }
    }

    var longestLife: TimeSpan { life * 8 }
}

extension WatchedRun {
    /// The numbers of the newest messages that are enough to light up every link of a picture.
    private static let maxTrails = (spreading: 256, others: 64)

    /// Returns the trails at the present moment, newest first. They come from the log of messages,
    /// so a moment has the same trails however the run has got there.
    package func trails(_ times: TrailTimes) -> [MessageTrail] {
        let network = currentScenario.network
        let areAllSlow =
            network.latency.distribution == .constant
            && network.meanLatencies.lowerBound >= times.frame
        guard !areAllSlow else { return [] }

        func hasTrail(_ record: MessageRecord) -> Bool {
            guard let end = record.endedAt, record.number != nil,
                duration(of: record, on: network) < times.frame
            else { return false }
            let isRepair = record.content.kind != .dissemination && record.content.valueCount > 0
            return now - end < times.life(of: result(of: record), isRepair: isRepair)
        }

        // Under load, the flood would crowd out the rarer messages, so these have their own limit.
        let log = cluster.watchLog.messages
        let spreading = log.records(
            Self.maxTrails.spreading, before: .max, since: now - times.life - times.frame
        ) { $0.content.kind == .dissemination && hasTrail($0) }
        let others = log.records(
            Self.maxTrails.others, before: .max, since: now - times.longestLife - times.frame
        ) { $0.content.kind != .dissemination && hasTrail($0) }

        let records = spreading + others + log.discardedRepairs.filter(hasTrail)
        return records.sorted { $0.event > $1.event }.map { record in
            MessageTrail(
                source: record.source, destination: record.destination, content: record.content,
                result: result(of: record), newValueCount: record.newValues.count)
        }
    }

    /// Returns the time that a message took. A message that was dropped counts as slow on a slow
    /// link, so that it does not stand out among those that are seen in flight.
    private func duration(of record: MessageRecord, on network: NetworkModel) -> TimeSpan {
        let taken = (record.endedAt ?? now) - record.sentAt
        guard case .dropped = record.fate else { return taken }
        return max(taken, network.latency(from: record.source, to: record.destination).mean)
    }

    private func result(of record: MessageRecord) -> MessageTrail.Result {
        if case .dropped(let reason) = record.fate { return reason == .cut ? .stopped : .lost }
        guard record.wasUseful else { return .redundant }
        guard record.content.kind != .dissemination, let log = cluster.measurements.deliveryLog
        else { return .useful }

        let wasLate = record.newValues.contains {
            log.lateNodes(of: $0).contains(record.destination)
        }
        return wasLate ? .repaired : .useful
    }
}
