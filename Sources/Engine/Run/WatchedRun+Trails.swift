/// A line that the dashboard's map briefly draws for a message that was too quick to be seen in
/// flight, because it took less than one frame.
///
/// The trails of repairs come from the `RepairLog`.
package struct MessageTrail: Hashable, Sendable {
    /// The fate of the message, most important first.
    package enum Result: CaseIterable, Hashable, Sendable {
        /// It was a repair, and brought values that a fault had delayed.
        case repaired
        /// It met a cut.
        case blockedByCut
        /// It brought its receiver a new value.
        case useful
        /// It brought its receiver nothing new.
        case redundant
        /// The network lost it, or its receiver was down.
        case lost
    }

    package let source: NodeID
    package let destination: NodeID
    package let kind: Message.Kind
    package let result: Result
    /// True if the message carried the value in focus.
    package var carriesFocusedValue = false
    /// The number of values that a repair has brought; 0 for any other result.
    package var repairedCount = 0

    /// Returns true if both trails count as the same line. Each direction between two nodes counts
    /// as two lines: one for spreading new values, and one for all other messages.
    fileprivate func hasSameLine(as other: MessageTrail) -> Bool {
        source == other.source && destination == other.destination
            && (kind == .dissemination) == (other.kind == .dissemination)
    }
}

/// The simulated times that decide which messages leave a trail, and for how long.
package struct TrailTimes: Hashable, Sendable {
    /// The simulated time of one frame. A message that takes at least this long is seen in flight,
    /// and leaves no trail.
    package let frameDuration: TimeSpan
    /// The time for which an ordinary trail stays after its message has arrived or was dropped.
    let life: TimeSpan

    package init(frame: TimeSpan, life: TimeSpan) {
        frameDuration = frame
        self.life = life
    }

    // The next two kinds of trails live longer, because they may have a caption that the user must
    // be able to read.

    /// The life of the trail of a repair that a cut has blocked.
    var blockedRepairLife: TimeSpan { life * 3 }
    /// The life of the trail of a repair that has brought delayed values.
    var usefulRepairLife: TimeSpan { life * 8 }
}

extension WatchedRun {
    /// The largest cluster that gets trails, which is the largest that the map lays out as a graph.
    private static let maxNodesWithTrails = 2_000

    /// Returns the trails at the present moment, at most one for each line (see `hasSameLine`).
    /// They are in order of importance, and then newest first.
    ///
    /// They come from the logs, so a moment has the same trails however the run has got there.
    package func trails(_ times: TrailTimes, following focus: ValueID?) -> [MessageTrail] {
        // The clock of a finished run stands still, so its trails would never fade.
        guard phase != .finished else { return [] }

        let scenario = currentScenario
        let network = scenario.network
        let areAllSeenInFlight =
            network.latency.distribution == .constant
            && network.meanLatencies.lowerBound >= times.frameDuration
        guard !areAllSeenInFlight, scenario.nodeCount <= Self.maxNodesWithTrails else { return [] }

        // Only the newest messages are examined: enough for a few floods of a sparse topology.
        // Those floods already use every link, so older messages would add few lines.
        let examinedCount = 64 + 8 * scenario.nodeCount
        let recent = recentTrails(among: examinedCount, times, following: focus)
        return Self.mostImportantPerLine(
            of: repairTrails(times) + recent, nodeCount: scenario.nodeCount)
    }

    /// Returns `trails` in order of importance, without those whose line an earlier trail in that
    /// order already has.
    private static func mostImportantPerLine(of trails: [MessageTrail], nodeCount: Int)
        -> [MessageTrail]
    {
        var kept: [MessageTrail] = []
        // Entry i holds the kept trails from node i. The services share the last entry.
        var keptBySender = [[MessageTrail]](repeating: [], count: nodeCount + 1)

        for result in MessageTrail.Result.allCases {
            for trail in trails where trail.result == result {
                let sender = min(trail.source.index, nodeCount)
                if keptBySender[sender].contains(where: trail.hasSameLine) { continue }
                keptBySender[sender].append(trail)
                kept.append(trail)
            }
        }
        return kept
    }

    /// Returns the trails of the newest `count` messages, newest first.
    private func recentTrails(among count: Int, _ times: TrailTimes, following focus: ValueID?)
        -> [MessageTrail]
    {
        // A message has a trail if it ended after `fadedUntil`, and took less than a frame.
        let fadedUntil = now - times.life
        let earliestSending = fadedUntil - times.frameDuration

        var trails: [MessageTrail] = []
        cluster.watchLog.messages.forEachNewest(count, since: earliestSending) { record in
            guard let end = record.endedAt else { return }
            let hasFaded = end <= fadedUntil
            let wasSeenInFlight = end - record.sentAt >= times.frameDuration
            if hasFaded || wasSeenInFlight || record.content.isEmptyBatch { return }

            var result = record.wasUseful ? MessageTrail.Result.useful : .redundant
            if case .dropped(let reason) = record.fate {
                guard isFast(from: record.source, to: record.destination, times) else { return }
                result = reason == .cut ? .blockedByCut : .lost
            }
            trails.append(
                MessageTrail(
                    source: record.source, destination: record.destination,
                    kind: record.content.kind, result: result,
                    carriesFocusedValue: focus.map(record.content.carries) ?? false))
        }
        return trails
    }

    /// Returns the trails of the repairs that met a cut, and then of those that brought delayed
    /// values. Each group is newest first.
    private func repairTrails(_ times: TrailTimes) -> [MessageTrail] {
        let log = cluster.watchLog.repairs
        let blocked = log.stopped.filter { repair in
            let isRecent = now - repair.endedAt < times.blockedRepairLife
            return isRecent && isFast(from: repair.source, to: repair.destination, times)
        }
        let repaired = log.useful.filter { repair in
            let isRecent = now - repair.endedAt < times.usefulRepairLife
            let wasTooQuick = repair.endedAt - repair.sentAt < times.frameDuration
            return isRecent && wasTooQuick && broughtDelayedValue(repair)
        }

        func trail(of repair: RepairLog.Entry, _ result: MessageTrail.Result) -> MessageTrail {
            MessageTrail(
                source: repair.source, destination: repair.destination, kind: .repair,
                result: result, repairedCount: repair.newValueCount)
        }
        return blocked.reversed().map { trail(of: $0, .blockedByCut) }
            + repaired.reversed().map { trail(of: $0, .repaired) }
    }

    private func broughtDelayedValue(_ repair: RepairLog.Entry) -> Bool {
        guard let value = repair.oldestNewValue,
            let lateNodes = cluster.measurements.lateDeliveryLog?.lateNodes(of: value)
        else { return false }
        return lateNodes.contains(repair.destination)
    }

    /// Returns true if a link is too fast for its messages to be seen.
    ///
    /// A dropped message gets a trail only on such a link. It may be dropped the moment that it is
    /// sent, so its own time in flight says nothing about the link.
    private func isFast(from source: NodeID, to destination: NodeID, _ times: TrailTimes) -> Bool {
        currentScenario.network.latency(from: source, to: destination).mean < times.frameDuration
    }
}
