/// The estimates and the mass of a push-sum cluster at one instant, as `PushSumMonitor` sees them.
///
/// In push-sum, the nodes estimate the mean of their inputs. Each holds a mass, which is a sum and
/// a weight, and estimates sum / weight. Messages only move mass around, so the sums should add up
/// to the total of the inputs, and the weights to the number of nodes. The shortfall is `lost`.
///
/// Three numbers are easy to confuse: `mean` is the right answer, `limit` is the answer that the
/// nodes are heading for, and `meanOfAll` would be the right answer if no node were down.
struct Averaging {
    /// The range of the estimates at one instant.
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

        /// True if the estimates are so close to each other that they will hardly change again:
        /// they differ by at most a tenth of the tolerance.
        var isSettled: Bool {
            estimates.upperBound - estimates.lowerBound <= mean * Averaging.tolerance / 10
        }
    }

    /// The relative error up to which an estimate counts as right: 0.1 %.
    static let tolerance = 0.001

    /// The lost weight, and the lost sum as a share of the mean, that count as a rounding error.
    private static let roundingError = 1e-6

    /// Entry i is the estimate of node i; nil if the node is down.
    private(set) var estimates: [Double?] = []
    /// The present range of the estimates; nil if no live node runs push-sum.
    let latest: Sample?
    /// The true mean: that of the live nodes' inputs. It is `meanOfAll` if no node is live, or if
    /// the cluster `countsDownNodes` in its results.
    let mean: Double
    /// The mean of all inputs, including those of nodes that are down.
    let meanOfAll: Double
    /// The number of nodes that are down; 0 if the cluster `countsDownNodes` like live nodes.
    let downCount: Int
    /// The mass that neither a live node nor a message holds. It is negative if duplicates have
    /// added more than was lost.
    let lost: PushSumMass
    /// The value that the estimates approach if no more mass is lost; nil if none is left.
    let limit: Double?

    /// True if mass was lost or added, beyond rounding errors.
    var isMassChanged: Bool {
        abs(lost.weight) > Self.roundingError || abs(lost.sum) > mean * Self.roundingError
    }

    /// Adds up the mass of the nodes of `cluster` and of `messages`. O(nodes + messages).
    init(_ cluster: MonitoredCluster, messages: [Message]) {
        // 1. Add up the inputs of all nodes, and the mass of the live nodes.
        var held = PushSumMass(sum: 0, weight: 0)
        var inputTotal = 0.0
        var downInputTotal = 0.0
        var downCount = 0
        var lowest = Double.infinity
        var highest = -Double.infinity
        estimates = Array(repeating: nil, count: cluster.nodes.count)
        for index in cluster.nodes.indices {
            // A node that was stopped when the cluster switched protocols does not run push-sum
            // yet. It counts with the mass that it will start with, in which node i has the input
            // i + 1, but it is left out of the range of the estimates.
            let node = cluster.nodes[index].strategy(as: PushSumNode.self)
            let runsPushSum = node != nil
            let mass = node?.mass ?? PushSumMass(sum: Double(index + 1), weight: 1)
            let input = node?.input ?? mass.sum
            inputTotal += input
            guard cluster.nodeStates[index] != .down else {
                downInputTotal += input
                downCount += 1
                continue
            }

            held.add(mass)
            estimates[index] = mass.estimate
            if runsPushSum {
                lowest = min(lowest, mass.estimate)
                highest = max(highest, mass.estimate)
            }
        }

        // With `--legacy-convergence`, the true mean includes the inputs of nodes that are down.
        if cluster.countsDownNodes { downCount = 0 }

        // 2. Add the mass in flight, unless it goes to a node that the true mean leaves out.
        let leavesOutDownNodes = downCount > 0
        for message in messages {
            if leavesOutDownNodes, cluster.nodeStates[message.destination.index] == .down {
                continue
            }
            if let share = message.content.controlMessage.flatMap(PushSumShare.init) {
                held.add(share.mass)
            }
        }

        // 3. Derive the results.
        let count = Double(cluster.nodes.count)
        self.downCount = downCount
        meanOfAll = inputTotal / count
        let usesAllInputs = downCount == 0 || downCount == cluster.nodes.count
        mean =
            usesAllInputs ? meanOfAll : (inputTotal - downInputTotal) / (count - Double(downCount))
        let hasEstimates = lowest <= highest
        latest =
            hasEstimates
            ? Sample(instant: cluster.now, estimates: lowest...highest, mean: mean) : nil
        lost = PushSumMass(sum: inputTotal - held.sum, weight: count - held.weight)
        limit = held.weight > 0 ? held.estimate : nil
    }
}

extension Averaging {
    /// Returns true if the estimates in `part`, a connected group of nodes, will hardly change
    /// again. Only nodes with enough weight to send count. They must either agree, or all be
    /// dormant: restarted, and idle until a message arrives.
    func isSettled(_ part: [NodeID], of cluster: MonitoredCluster) -> Bool {
        let senders = part.filter { id in
            guard let node = cluster.nodes[id.index].strategy(as: PushSumNode.self) else {
                return false
            }
            return node.mass.isDivisible
        }
        let estimates = senders.compactMap { self.estimates[$0.index] }
        guard let lowest = estimates.min(), let highest = estimates.max() else { return true }

        let sample = Sample(instant: cluster.now, estimates: lowest...highest, mean: mean)
        return sample.isSettled || senders.allSatisfy(cluster.dormantNodes.contains)
    }
}
