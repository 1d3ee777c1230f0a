/// The state of a push-sum cluster at one instant, as `PushSumMonitor` sees it.
///
/// Push-sum computes the mean of the nodes' *inputs*. Each node has a *mass*: a sum, which begins
/// as its input, and a weight, which begins as 1. In each round, it sends half of both to a peer.
/// Its *estimate* of the mean is its sum divided by its weight.
///
/// Messages only move mass around, so the sums should add up to the total of the inputs, and the
/// weights to the number of nodes. The shortfall is `lostMass`.
struct PushSumSnapshot {
    struct EstimateRange: Hashable, Sendable {
        let instant: Instant
        let estimates: ClosedRange<Double>
        /// The true mean at that time.
        let trueMean: Double

        /// The largest error of an estimate, relative to the true mean.
        var error: Double {
            max(trueMean - estimates.lowerBound, estimates.upperBound - trueMean) / trueMean
        }

        var middle: Double { (estimates.lowerBound + estimates.upperBound) / 2 }

        var isWithinTolerance: Bool { error <= PushSumSnapshot.tolerance }

        /// True if the estimates are so close to each other that they will hardly change again:
        /// they differ by at most a tenth of the tolerance.
        var isSettled: Bool {
            estimates.upperBound - estimates.lowerBound <= trueMean * PushSumSnapshot.tolerance / 10
        }
    }

    /// The relative error up to which an estimate counts as right.
    static let tolerance = 0.001

    /// The lost weight, and the lost sum as a share of the mean, that count as a rounding error.
    private static let roundingError = 1e-6

    /// Entry i is the estimate of node i; nil if the node is down.
    let estimates: [Double?]
    /// The present range of the estimates; nil if no live node runs push-sum.
    let latest: EstimateRange?
    /// The mean of the live nodes' inputs. It is `meanOfAll` if no node is live.
    let trueMean: Double
    /// The mean of all inputs, including those of nodes that are down.
    let meanOfAll: Double
    /// The number of nodes that the results leave out because they are down.
    let excludedDownCount: Int
    /// The mass that neither a live node nor a message holds. It is negative if duplicates have
    /// added more than was lost.
    let lostMass: PushSumMass
    /// The value that the estimates approach if no more mass is lost; nil if none is left.
    let eventualEstimate: Double?

    /// True if mass was lost or added, beyond rounding errors.
    var isMassChanged: Bool {
        abs(lostMass.weight) > Self.roundingError
            || abs(lostMass.sum) > trueMean * Self.roundingError
    }

    /// Adds up the mass of the nodes of `cluster` and of `messages`. O(nodes + messages).
    init(_ cluster: MonitoredCluster, messages: [Message]) {
        let totals = NodeTotals(of: cluster)
        let nodeCount = Double(cluster.nodes.count)
        estimates = totals.estimates

        // 1. The true mean, which leaves out the inputs of the excluded nodes.
        excludedDownCount = totals.downCount
        let leavesOutDownNodes = excludedDownCount > 0
        let leavesOutAllNodes = excludedDownCount == cluster.nodes.count
        meanOfAll = totals.inputs / nodeCount
        if leavesOutDownNodes && !leavesOutAllNodes {
            trueMean =
                (totals.inputs - totals.inputsOfDownNodes) / (nodeCount - Double(excludedDownCount))
        } else {
            trueMean = meanOfAll
        }

        if let range = totals.estimateRange {
            latest = EstimateRange(instant: cluster.now, estimates: range, trueMean: trueMean)
        } else {
            latest = nil
        }

        // 2. The remaining mass: at live nodes, and in flight to any node that is not left out.
        var remaining = totals.liveMass
        for message in messages {
            if leavesOutDownNodes, cluster.nodeStates[message.destination.index] == .down {
                continue
            }
            if let share = message.content.controlMessage.flatMap(PushSumShare.init) {
                remaining.add(share.mass)
            }
        }
        lostMass = PushSumMass(
            sum: totals.inputs - remaining.sum, weight: nodeCount - remaining.weight)
        eventualEstimate = remaining.weight > 0 ? remaining.estimate : nil
    }

    /// Returns true if `part`, a connected group of nodes, counts as settled. Only a *sender*, a
    /// node with enough weight left to halve, can change the estimates of others. So it is enough
    /// that the senders agree, or that all of them are *dormant*: restarted, and idle until a
    /// message arrives.
    func isSettled(_ part: [NodeID], of cluster: MonitoredCluster) -> Bool {
        let senders = part.filter { id in
            guard let node = cluster.nodes[id.index].strategy(as: PushSumNode.self) else {
                return false
            }
            return node.mass.isDivisible
        }
        let sendersEstimates = senders.compactMap { estimates[$0.index] }
        guard let lowest = sendersEstimates.min(), let highest = sendersEstimates.max() else {
            return true
        }

        let range = EstimateRange(
            instant: cluster.now, estimates: lowest...highest, trueMean: trueMean)
        return range.isSettled || senders.allSatisfy(cluster.dormantNodes.contains)
    }
}

/// The inputs, the mass and the estimates of the nodes of a cluster, collected in one pass.
private struct NodeTotals {
    /// The total of the inputs of all nodes, including those that are down.
    private(set) var inputs = 0.0
    private(set) var inputsOfDownNodes = 0.0
    private(set) var downCount = 0
    private(set) var liveMass = PushSumMass(sum: 0, weight: 0)
    /// Entry i is the estimate of node i; nil if the node is down.
    private(set) var estimates: [Double?]
    /// The range of the estimates of the live nodes that run push-sum; nil if there are none.
    private(set) var estimateRange: ClosedRange<Double>?

    init(of cluster: MonitoredCluster) {
        estimates = Array(repeating: nil, count: cluster.nodes.count)
        var lowest = Double.infinity
        var highest = -Double.infinity
        for index in cluster.nodes.indices {
            // A node that was stopped when the cluster switched protocols does not run push-sum
            // yet. It counts with the input and the mass that it will start with.
            let node = cluster.nodes[index].strategy(as: PushSumNode.self)
            let runsPushSum = node != nil
            let initialInput = PushSumNode.initialInput(of: NodeID(index))
            let input = node?.input ?? initialInput
            let mass = node?.mass ?? PushSumMass(sum: initialInput, weight: 1)

            inputs += input
            if cluster.nodeStates[index] == .down {
                inputsOfDownNodes += input
                downCount += 1
                continue
            }

            liveMass.add(mass)
            estimates[index] = mass.estimate
            if runsPushSum {
                lowest = min(lowest, mass.estimate)
                highest = max(highest, mass.estimate)
            }
        }

        let hasFoundEstimates = lowest <= highest
        if hasFoundEstimates { estimateRange = lowest...highest }
    }
}
