/// The findings at the ends of rounds, in runs that compute a mean or wait for convergence.
struct ConvergenceLog: Sendable {
    /// The number of rounds that the dashboard can chart.
    static let historyLength = 480

    /// True if the end of a round is in the event queue.
    var isScheduled = false
    /// The time at which push-sum started or an input last changed.
    var since = Instant.zero
    var convergedAfter: Int?
    var history: [Averaging.Sample] = []
    var ending: EpidemicResults.Ending?
}

/// The ends of rounds, at which the simulation tests for convergence.
extension Simulation {
    /// The time between tests. A protocol without rounds is tested ten times a second.
    private var roundLength: TimeSpan {
        current.broadcastProtocol.roundInterval ?? .milliseconds(100)
    }

    private var computesMean: Bool { current.broadcastProtocol.traits.computesMean }

    /// Starts the tests and, in a run that waits for convergence, broadcasts its only value.
    mutating func startRounds(_ nodes: inout some ClusterNodes) {
        scheduleEndOfRound()
        guard scenario.endsAtConvergence, !computesMean, !isLive else { return }
        let origin = clients.choose(among: Array(0..<scenario.nodeCount))
        broadcastFromExtraClient(NodeID(origin), &nodes)
    }

    /// Schedules a test for the last microsecond of the round, if the run needs tests.
    mutating func scheduleEndOfRound() {
        guard !convergence.isScheduled, !isLive, scenario.endsAtConvergence || computesMean else {
            return
        }
        convergence.isScheduled = true
        let next = (now + .microseconds(1)).round(of: roundLength) + 1
        queue.insert(.endOfRound, at: .zero + (roundLength * next - .microseconds(1)))
    }

    mutating func endRound(_ nodes: inout some ClusterNodes) {
        convergence.isScheduled = false
        effort.roundCount += 1
        let ending = computesMean ? testEstimates(of: nodes) : testSpread(among: nodes)
        guard scenario.endsAtConvergence, phase == .operating, let ending else {
            return scheduleEndOfRound()
        }
        convergence.ending = ending
        endOperations(&nodes)
        if scenario.workload.hasFinalReads { queue.insert(.finalReads, at: now) }
    }

    /// Raises the input of `node` by the number of nodes, and so the true mean by 1, if the nodes
    /// compute a mean. The broadcast that opens a run changes nothing.
    mutating func raiseInput(of node: NodeID, _ nodes: inout some ClusterNodes) {
        guard computesMean, now > .zero, !outages.isStopped(node) else { return }
        nodes.raiseInput(of: node, by: Double(scenario.nodeCount))
        (convergence.since, convergence.convergedAfter) = (now, nil)
    }

    /// Starts the tests afresh after a switch to push-sum.
    mutating func adaptRounds(after previous: BroadcastProtocol) {
        if computesMean && !previous.traits.computesMean {
            (convergence.since, convergence.convergedAfter, convergence.history) = (now, nil, [])
        }
        scheduleEndOfRound()
    }

    private func testSpread(among nodes: some ClusterNodes) -> EpidemicResults.Ending? {
        let (value, spreading) = (ValueID(0), current.broadcastProtocol)
        let live = (0..<scenario.nodeCount).lazy.filter { outages.states[$0] != .down }
        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }
        if spreading.repairsLosses || spreading.batching != .eager {
            return isComplete ? .converged : nil
        }
        // The cost of a rumour includes the pushes after the last node has heard it.
        guard clients.extraOperationCount == 0,
            !live.contains(where: { nodes.isInfective(NodeID($0), with: value) }),
            messagesInFlight().messages.isEmpty
        else { return nil }
        return isComplete ? .converged : .diedOut
    }

    private mutating func testEstimates(of nodes: some ClusterNodes) -> EpidemicResults.Ending? {
        guard let sample = sample(of: nodes) else { return nil }
        if isObserved {
            if convergence.history.count == ConvergenceLog.historyLength {
                convergence.history.removeFirst()
            }
            convergence.history.append(sample)
        }
        guard sample.error <= Averaging.tolerance else { return sample.isSettled ? .shifted : nil }
        convergence.convergedAfter = convergence.convergedAfter ?? roundCount
        return .converged
    }

    private var roundCount: Int {
        Int(now.round(of: roundLength) - convergence.since.round(of: roundLength))
    }

    private func sample(of nodes: some ClusterNodes) -> Averaging.Sample? {
        var (lowest, highest, total) = (Double.infinity, -Double.infinity, 0.0)
        for index in 0..<scenario.nodeCount {
            let node = nodes.pushSum(at: NodeID(index))
            total += node?.input ?? Double(index + 1)
            guard let estimate = node?.mass.estimate, outages.states[index] != .down else {
                continue
            }
            (lowest, highest) = (min(lowest, estimate), max(highest, estimate))
        }
        guard lowest <= highest else { return nil }
        return Averaging.Sample(
            instant: now, estimates: lowest...highest, mean: total / Double(scenario.nodeCount))
    }

    /// Returns the state of push-sum; nil if the nodes run another protocol. O(nodes + messages).
    func averaging(of nodes: some ClusterNodes) -> Averaging? {
        guard computesMean else { return nil }
        var (held, total) = (PushSumMass(sum: 0, weight: 0), 0.0)
        var estimates = [Double?](repeating: nil, count: scenario.nodeCount)
        for index in estimates.indices {
            // A node that was stopped during the switch to push-sum has not adopted it yet.
            let node = nodes.pushSum(at: NodeID(index))
            let mass = node?.mass ?? PushSumMass(sum: Double(index + 1), weight: 1)
            total += node?.input ?? mass.sum
            guard outages.states[index] != .down else { continue }
            held.add(mass)
            estimates[index] = mass.estimate
        }
        for transfer in messagesInFlight().messages {
            if let share = transfer.message.content.controlMessage.flatMap(PushSumMass.init) {
                held.add(share)
            }
        }
        let count = Double(scenario.nodeCount)
        return Averaging(
            estimates: estimates, latest: sample(of: nodes), mean: total / count,
            lost: PushSumMass(sum: total - held.sum, weight: count - held.weight),
            limit: held.weight > 0 ? held.estimate : nil, roundCount: roundCount,
            convergedAfter: convergence.convergedAfter, history: convergence.history)
    }
}
