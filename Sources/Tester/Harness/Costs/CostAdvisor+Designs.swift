import Engine
import Text

/// The savings from another topology or from batches.
///
/// A design is described by its *loads*: the number of values that cross each one-way link.
extension CostAdvisor {
    /// The batch intervals that advice may suggest.
    private static let intervals = [25, 50, 100, 150, 200, 300, 500, 1_000].map {
        TimeSpan.milliseconds($0)
    }

    /// The number of pairs of nodes that push to each other, now and in a tree.
    private var linkCount: Int {
        Set(pushLinks.keys.map { Set([$0.source, $0.destination]) }).count
    }
    private var treeLinkCount: Int { scenario.nodeCount - 1 }

    // MARK: Savings

    /// A star in place of links that are not a tree.
    var star: Saving? {
        guard linkCount > treeLinkCount else { return nil }

        let interval = isBatched ? intervalOfStar : nil
        return Saving(
            finding: "Values travel over \(linkCount) links, and a tree has \(treeLinkCount)",
            fix: "Use a star, in which one node forwards everything"
                + (interval.map { ", with a batch every \($0.spaced)" } ?? ""),
            remainingCount: remainingCount(with: loadsOfStar(sendsBack: sendsBack), every: interval)
        )
    }

    /// Batches, or longer batches, on the same links.
    var batches: Saving? {
        let deliveries = audit.deliveries
        let meanHops = Double(deliveries.totalHops) / Double(max(1, deliveries.count))
        guard let interval = longestInterval(meanHops: meanHops, maxHops: deliveries.maxHops) else {
            return nil
        }

        let loads = audit.links.values.map(\.pushed.count).filter { $0 > 0 }
        let verb = isBatched ? "Send each neighbour a batch only" : "Send each neighbour one batch"
        return Saving(
            finding: isBatched
                ? "Batches are sent more often than the latency limits of \(limits.shortName) require"
                : "Each value travels in a message of its own",
            fix: "\(verb) every \(interval.spaced)",
            remainingCount: remainingCount(with: loads, every: interval),
            // Where values have several paths, timers may keep favouring one, and idle the others.
            isUpperBound: linkCount > treeLinkCount)
    }

    /// Pushes over a star, in place of all that the nodes send now.
    var pushing: Saving? {
        guard let interval = intervalOfStar else { return nil }
        let loads = loadsOfStar(sendsBack: false)
        let isStar = audit.links.count == loads.count && audit.deliveries.maxHops == 2
        let route = isStar ? "over your star" : "through one central node"
        return Saving(
            finding: "Most values arrive in a whole set or in a reply",
            fix: "Instead, push new values \(route), in unacknowledged batches "
                + "every \(interval.spaced), and send whole sets over those links every "
                + Self.repairInterval.spaced,
            remainingCount: batchCount(of: loads, every: interval) + repairCount(on: loads.count))
    }

    // MARK: Messages

    private var firstPushCount: Int { audit.links.values.reduce(0) { $0 + $1.firstPushCount } }

    private var sendsEmptyBatches: Bool { matters(audit.fullCount(of: .sendingEmptyBatches)) }

    /// True if values wait for a timer. Even a timer of 1 ms joins a few percent of them.
    private var isBatched: Bool {
        let copyCount = audit.links.values.reduce(0) { $0 + $1.pushed.count }
        return sendsEmptyBatches || copyCount * 100 > firstPushCount * 101
    }

    private func loadsOfStar(sendsBack: Bool) -> [Int] {
        let all = traffic.broadcastCount
        let own = all / scenario.nodeCount
        let loadsOfSpoke = sendsBack ? [all, all] : [own, all - own]
        return Array(repeatElement(loadsOfSpoke, count: scenario.nodeCount - 1).joined())
    }

    /// Returns the number of all messages if the nodes change their design, and keep their habits.
    /// Without an `interval`, each value travels alone.
    private func remainingCount(with loads: [Int], every interval: TimeSpan?) -> Int {
        let pushCount = audit.fullCount(of: .pushing)
        if let interval, sendsEmptyBatches {
            let tickCount = loads.count * Int(wholeTime.microseconds / interval.microseconds)
            return total - pushCount - audit.fullCount(of: .sendingEmptyBatches)
                + withAcknowledgements(tickCount, of: .sendingEmptyBatches)
        }

        // Retries and acknowledgements stay in proportion to the first pushes.
        let newCount = interval.map { batchCount(of: loads, every: $0) } ?? loads.reduce(0, +)
        return total - pushCount + newCount * pushCount / max(1, firstPushCount)
    }

    /// Returns the expected number of batches that are not empty, if values come at random times.
    private func batchCount(of loads: [Int], every interval: TimeSpan) -> Int {
        // Timers are not aligned with the clients' start, which adds one tick.
        let tickCount = busyTime.inSeconds / interval.inSeconds + 1
        let counts = loads.sorted().map { load in
            let emptyShare = repeatElement(1 - 1 / tickCount, count: load).reduce(1, *)
            return tickCount * (1 - emptyShare)
        }
        return Int(counts.reduce(0, +))
    }

    // MARK: Latency

    private var intervalOfStar: TimeSpan? { longestInterval(meanHops: 2, maxHops: 2) }

    /// Returns the longest batch interval that should keep the latency limits; nil if none does.
    private func longestInterval(meanHops: Double, maxHops: Int) -> TimeSpan? {
        let hop = scenario.network.latency.mean
        // A stable latency ends with the last read that misses a value, at one of the farther
        // nodes.
        let medianHops = (meanHops + Double(maxHops)) / 2

        return Self.intervals.last { interval in
            // The mean wait is half an interval, but more if the nodes' timers fire together.
            let median = medianHops * (hop.inSeconds + 0.75 * interval.inSeconds)
            let maximum = (hop + interval) * Int64(maxHops)
            return median < limits.median.inSeconds && maximum < limits.maximum
        }
    }
}
