/// The estimates and the mass of a push-sum cluster at one instant.
struct Averaging {
    /// The range of the estimates.
    struct Sample: Hashable, Sendable {
        let instant: Instant
        let estimates: ClosedRange<Double>
        /// The true mean at that time.
        let mean: Double

        /// The largest error of an estimate, relative to the true mean.
        var error: Double { max(mean - estimates.lowerBound, estimates.upperBound - mean) / mean }

        /// The middle of the range.
        var middle: Double { (estimates.lowerBound + estimates.upperBound) / 2 }

        /// True if every estimate is within the tolerance.
        var isRight: Bool { error <= Averaging.tolerance }

        /// True if the estimates are so close to each other that they will hardly change again.
        var isSettled: Bool {
            estimates.upperBound - estimates.lowerBound <= mean * Averaging.tolerance / 10
        }
    }

    /// The relative error up to which an estimate counts as right: 0.1 %.
    static let tolerance = 0.001

    /// Entry i is the estimate of node i; nil if the node is down.
    private(set) var estimates: [Double?] = []
    /// The present range of the estimates; nil if all nodes are down.
    let latest: Sample?
    /// The true mean: that of the live nodes' inputs, or of all inputs if no node is live.
    let mean: Double
    /// The mean of all inputs, including those of nodes that are down.
    let meanOfAll: Double
    /// The number of nodes that the true mean leaves out.
    let downCount: Int
    /// The mass that neither a live node nor a message holds. It is negative if duplicates have
    /// added more than was lost.
    let lost: PushSumMass
    /// The value that the estimates approach if no more mass is lost; nil if none is left.
    let limit: Double?

    /// True if mass was lost or added, beyond rounding errors.
    var isMassChanged: Bool { abs(lost.weight) > 1e-6 || abs(lost.sum) > mean * 1e-6 }

    /// Adds up the mass of the nodes of `cluster` and of `messages`. O(nodes + messages).
    init(_ cluster: MonitoredCluster, messages: [Message]) {
        var (held, total) = (PushSumMass(sum: 0, weight: 0), 0.0)
        var (downTotal, downCount) = (0.0, 0)
        var (lowest, highest) = (Double.infinity, -Double.infinity)
        estimates = Array(repeating: nil, count: cluster.nodes.count)
        for index in cluster.nodes.indices {
            // A node that was stopped during the switch to push-sum has not adopted it yet.
            let node = cluster.nodes[index].strategy(as: PushSumNode.self)
            let mass = node?.mass ?? PushSumMass(sum: Double(index + 1), weight: 1)
            total += node?.input ?? mass.sum
            guard cluster.nodeStates[index] != .down else {
                downTotal += node?.input ?? mass.sum
                downCount += 1
                continue
            }
            held.add(mass)
            estimates[index] = mass.estimate
            guard node != nil else { continue }
            (lowest, highest) = (min(lowest, mass.estimate), max(highest, mass.estimate))
        }
        if cluster.countsDownNodes { downCount = 0 }
        for message in messages
        where downCount == 0 || cluster.nodeStates[message.destination.index] != .down {
            if let share = message.content.controlMessage.flatMap(PushSumShare.init)?.mass {
                held.add(share)
            }
        }
        let count = Double(cluster.nodes.count)
        self.downCount = downCount
        meanOfAll = total / count
        let areAlike = downCount == 0 || downCount == cluster.nodes.count
        mean = areAlike ? meanOfAll : (total - downTotal) / (count - Double(downCount))
        latest =
            lowest <= highest
            ? Sample(instant: cluster.now, estimates: lowest...highest, mean: mean) : nil
        lost = PushSumMass(sum: total - held.sum, weight: count - held.weight)
        limit = held.weight > 0 ? held.estimate : nil
    }
}

extension Averaging {
    /// Returns true if the estimates in `part` of `cluster` will hardly change again: the nodes
    /// that can still divide their mass agree, or all of those are dormant.
    func isSettled(_ part: [NodeID], of cluster: MonitoredCluster) -> Bool {
        let active = part.filter {
            cluster.nodes[$0.index].strategy(as: PushSumNode.self)?.mass.isDivisible == true
        }
        let estimates = active.compactMap { self.estimates[$0.index] }
        guard let lowest = estimates.min(), let highest = estimates.max() else { return true }
        return Sample(instant: cluster.now, estimates: lowest...highest, mean: mean).isSettled
            || active.allSatisfy(cluster.dormantNodes.contains)
    }
}
