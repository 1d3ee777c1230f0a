package import Engine

/// Shrinking: the search for a minimal failing scenario.
///
/// A failure among 25 nodes with random partitions may also occur among 3 nodes with a single cut,
/// where it is easier to understand. Each `ShrinkStrategy` proposes smaller scenarios, the
/// *candidates*, and the search goes on from the first candidate that still fails.
extension Scenario {
    /// Shrinks a failing scenario until no smaller candidate fails, or `shouldContinue` returns
    /// false.
    ///
    /// `firstFailing` runs several scenarios, and returns the first that fails, with the failing
    /// seed, or nil if none does.
    package func shrunk(
        while shouldContinue: () -> Bool, firstFailing: ([Scenario]) -> Scenario?
    ) -> Scenario {
        var smallest = self
        var hasShrunk: Bool
        repeat {
            hasShrunk = false
            for strategy in ShrinkStrategy.allCases where shouldContinue() {
                let candidates = strategy.candidates(from: smallest)
                guard !candidates.isEmpty, let failing = firstFailing(candidates) else { continue }
                smallest = failing
                hasShrunk = true
            }
        } while hasShrunk
        return smallest
    }

    /// Shrinks this scenario in the simulator, where a scenario fails if its run is invalid
    /// with one of ten seeds. Returns nil if this scenario does not fail, or if the search was
    /// stopped before a failure was found.
    ///
    /// `shouldContinue` is called on several threads. The scenario must have a time limit.
    package func smallestFailing(
        while shouldContinue: @escaping @Sendable () -> Bool
    ) -> Scenario? {
        let seedCount: UInt64 = 10

        func firstFailing(of scenarios: [Scenario]) -> Scenario? {
            let runs = scenarios.flatMap { scenario in
                (0..<seedCount).map { offset in scenario.seeded(scenario.seed &+ offset) }
            }
            let outcomes = RunPool(scenarios: runs).outcomes { _ in shouldContinue() }
            return outcomes.firstIndex { !$0.isValid }.map { runs[$0] }
        }

        guard let failing = firstFailing(of: [self]) else { return nil }
        return failing.shrunk(while: shouldContinue, firstFailing: firstFailing)
    }
}

/// A way to shrink a failing scenario. The strategies are applied in this order, again and again
/// until none makes progress.
private enum ShrinkStrategy: CaseIterable, Sendable {
    /// Fewer faults, or a single simple one in place of random ones.
    case fewerFaults
    /// Less time for clients.
    case lessTime
    case fewerNodes
    case fewerRequests
    /// A lower, constant latency.
    case lowerLatency
    case shorterFaults

    /// Returns the smaller versions of `scenario`, the smallest first; none if it has no time
    /// limit.
    func candidates(from scenario: Scenario) -> [Scenario] {
        guard let timeLimit = scenario.workload.timeLimit else { return [] }

        let candidates =
            switch self {
            case .fewerFaults: scenario.versionsWithFewerFaults(timeLimit: timeLimit)
            case .lessTime: scenario.versionsWithLessTime(than: timeLimit)
            case .fewerNodes: scenario.versionsWithFewerNodes()
            case .fewerRequests: scenario.versionsWithFewerRequests(timeLimit: timeLimit)
            case .lowerLatency: scenario.versionsWithLowerLatency()
            case .shorterFaults: scenario.versionsWithShorterFault()
            }

        // An unchanged scenario would fail again and count as progress, without end.
        return candidates.filter { $0 != scenario }
    }
}

/// The candidates of each `ShrinkStrategy`.
extension Scenario {
    private func changed(_ change: (inout Scenario) -> Void) -> Scenario {
        var scenario = self
        change(&scenario)
        return scenario
    }

    // MARK: Faults

    fileprivate func versionsWithFewerFaults(timeLimit: TimeSpan) -> [Scenario] {
        let families = nemesis.families

        // 1. No faults at all.
        let faultless = withoutFaults
        var versions = [faultless]

        // 2. The simplest fault of one family, during the middle half of the time limit.
        let quarter = TimeSpan.microseconds(timeLimit.microseconds / 4)
        for family in families {
            let fault = ScheduledFault(family.simplestFault, from: quarter, to: quarter * 3)
            versions.append(faultless.changed { $0.faults = [fault] })
        }

        // 3. The random faults of one family, if there are several families.
        if families.count > 1 {
            for family in families {
                versions.append(faultless.changed { $0.nemesis.families = [family] })
            }
        }

        // 4. One of the scheduled faults, unless it is the only fault already.
        let hasRandomFaults = !families.isEmpty
        if hasRandomFaults || faults.count > 1 {
            for fault in faults {
                versions.append(faultless.changed { $0.faults = [fault] })
            }
        }
        return versions
    }

    /// Returns a version for each scheduled fault of more than 200 ms, in which that fault lasts
    /// half as long. A fault without an end is not shortened.
    fileprivate func versionsWithShorterFault() -> [Scenario] {
        var versions: [Scenario] = []
        for (index, fault) in faults.enumerated() {
            guard let end = fault.end else { continue }
            let length = end - fault.start
            guard length > .milliseconds(200) else { continue }

            let earlierEnd = fault.start + .microseconds(length.microseconds / 2)
            versions.append(changed { $0.faults[index].end = earlierEnd })
        }
        return versions
    }

    // MARK: Time

    /// Returns versions with at most half the time limit.
    fileprivate func versionsWithLessTime(than timeLimit: TimeSpan) -> [Scenario] {
        let limits: [TimeSpan] = [.milliseconds(100), .milliseconds(500), .seconds(2), .seconds(5)]
        return limits.filter { $0 * 2 <= timeLimit }.map { scalingTime(from: timeLimit, to: $0) }
    }

    /// Returns the scenario with a shorter time limit, and with its schedule scaled to match. From
    /// 20 s to 2 s, a fault at 5 s moves to 500 ms.
    private func scalingTime(from oldLimit: TimeSpan, to newLimit: TimeSpan) -> Scenario {
        /// Rounds down to whole milliseconds.
        func scaled(_ time: TimeSpan) -> TimeSpan {
            let microseconds = time.microseconds * newLimit.microseconds / oldLimit.microseconds
            return .milliseconds(microseconds / 1_000)
        }

        var scenario = self
        scenario.workload.timeLimit = newLimit
        scenario.workload.warmUp = scaled(workload.warmUp)
        // Clients that broadcast at a fixed interval do so more often in the shorter time.
        scenario.workload.valueInterval = workload.valueInterval.map { interval in
            max(.milliseconds(1), scaled(interval))
        }
        scenario.faults = faults.compactMap { scheduled in
            let start = scaled(scheduled.start)
            let end = scheduled.end.map(scaled)

            // Rounding may leave a short fault without any length.
            if let end, end <= start { return nil }
            return ScheduledFault(scheduled.fault, from: start, to: end)
        }
        return scenario
    }

    // MARK: Nodes

    fileprivate func versionsWithFewerNodes() -> [Scenario] {
        let counts = [1, 2, 3, 5, 9].filter { $0 < nodeCount && allowsNodeCount($0) }
        return counts.map(withNodeCount)
    }

    /// Returns false if the topology or the scheduled faults need more than `count` nodes. A fault
    /// that names n4 needs five nodes, and a single node is allowed no scheduled fault at all.
    private func allowsNodeCount(_ count: Int) -> Bool {
        let minCountForTopology = topology.nodeCounts.lowerBound
        guard count >= minCountForTopology else { return false }
        if count == 1 { return faults.isEmpty }

        for case .nodes(let namedNodes) in faults.flatMap(\.fault.affectedGroups) {
            if namedNodes.contains(where: { $0.index >= count }) { return false }
        }
        return true
    }

    /// Returns the scenario with `count` nodes, one mean latency for all links, and fan-outs that
    /// fit. A single node gets no random faults.
    private func withNodeCount(_ count: Int) -> Scenario {
        var scenario = self
        scenario.nodeCount = count
        scenario.network.removePerLinkLatencies()

        let maxFanout = max(1, count - 1)
        let ruleFanout = scenario.broadcastProtocol.rule.fanout
        scenario.broadcastProtocol.rule.fanout = ruleFanout.map { min($0, maxFanout) }
        if let fanout = scenario.broadcastProtocol.antiEntropy?.fanout {
            scenario.broadcastProtocol.antiEntropy?.fanout = min(fanout, maxFanout)
        }

        if count == 1 { scenario.nemesis.families = [] }
        return scenario
    }

    // MARK: Requests and latency

    /// Returns versions whose rate gives at most two thirds as many requests.
    fileprivate func versionsWithFewerRequests(timeLimit: TimeSpan) -> [Scenario] {
        // Paced clients broadcast by a schedule, and not at the rate.
        if workload.isPaced { return [] }

        let currentCount = workload.rate * timeLimit.inSeconds
        let requestCounts: [Double] = [2, 5, 10, 20, 50]
        return requestCounts.filter { $0 * 1.5 <= currentCount }.map { count in
            changed { $0.workload.rate = count / timeLimit.inSeconds }
        }
    }

    fileprivate func versionsWithLowerLatency() -> [Scenario] {
        let latencies = [0, 10].filter { $0 < network.latency.meanMilliseconds }
        return latencies.map { milliseconds in
            changed { scenario in
                scenario.network.latency = LatencyModel(meanMilliseconds: milliseconds)
                scenario.network.removePerLinkLatencies()
            }
        }
    }
}

extension Nemesis.Family {
    /// The simplest fault of the family, which affects the first node or all its links.
    fileprivate var simplestFault: Fault {
        let firstNode = NodeGroup.nodes(NodeSet([NodeID(0)]))
        let links = LinkGroup(from: firstNode, to: .everyone, isMutual: true)
        return switch self {
        case .partition: .cut(links)
        case .kill: .kill(.nodes(firstNode))
        case .pause: .pause(.nodes(firstNode))
        case .loss: .loss(links, share: 0.5)
        case .duplicate: .duplication(links, share: 0.5)
        case .clog: .clog(links, by: .milliseconds(500))  // Delays every message.
        }
    }
}

extension Fault {
    /// The groups at the two ends of the faulty links, or the group that is killed or paused; empty
    /// if the fault names no group.
    fileprivate var affectedGroups: [NodeGroup] {
        if let links { return [links.sources, links.destinations] }
        switch self {
        case .kill(.nodes(let group)), .pause(.nodes(let group)): return [group]
        default: return []
        }
    }
}
