package import Engine

/// A way to shrink a failing scenario. All strategies are applied repeatedly until none makes
/// progress.
private enum ShrinkStrategy: CaseIterable, Sendable {
    /// Fewer faults, or a single simple one in place of random ones.
    case faults
    /// Less time for clients.
    case time
    case nodes
    /// Fewer requests.
    case requests
    /// A lower, constant latency.
    case latency
    /// Shorter faults.
    case faultLength

    /// Returns the smaller versions of `scenario`, the smallest first.
    func candidates(from scenario: Scenario) -> [Scenario] {
        guard let timeLimit = scenario.workload.timeLimit else { return [] }
        let smaller: [Scenario]
        switch self {
        case .faults:
            smaller = Self.withFewerFaults(scenario, timeLimit)
        case .time:
            let lengths = [
                TimeSpan.milliseconds(100), .milliseconds(500), .seconds(2), .seconds(5),
            ]
            smaller = lengths.filter { $0 * 2 <= timeLimit }.map { scenario.withTimeLimit($0) }
        case .nodes:
            smaller = [1, 2, 3, 5, 9].filter { $0 < scenario.nodeCount }.compactMap {
                scenario.withNodeCount($0)
            }
        case .requests:
            if scenario.workload.isPaced { return [] }
            let count = scenario.workload.rate * timeLimit.inSeconds
            smaller = [2, 5, 10, 20, 50].filter { Double($0) * 1.5 <= count }.map { requests in
                scenario.changed { $0.workload.rate = Double(requests) / timeLimit.inSeconds }
            }
        case .latency:
            smaller = [0, 10].filter { $0 < scenario.network.latency.meanMilliseconds }.map {
                mean in
                scenario.changed {
                    $0.network.latency = LatencyModel(meanMilliseconds: mean)
                    $0.network.removePerLinkLatencies()
                }
            }
        case .faultLength:
            smaller = scenario.faults.indices.compactMap { index in
                guard let end = scenario.faults[index].end else { return nil }
                let length = (end - scenario.faults[index].start).microseconds
                guard length > 200_000 else { return nil }
                return scenario.changed {
                    $0.faults[index].end = $0.faults[index].start + .microseconds(length / 2)
                }
            }
        }
        return smaller.filter { $0 != scenario }
    }

    private static func withFewerFaults(
        _ scenario: Scenario, _ timeLimit: TimeSpan
    ) -> [Scenario] {
        let withoutFaults = scenario.withoutFaults
        var smaller = [withoutFaults]
        let families = scenario.nemesis.families
        smaller += families.map { family in
            let start = TimeSpan.microseconds(timeLimit.microseconds / 4)
            return withoutFaults.changed {
                $0.faults = [ScheduledFault(family.simplest, from: start, to: start * 3)]
            }
        }
        if families.count > 1 {
            smaller += families.map { family in
                withoutFaults.changed { $0.nemesis.families = [family] }
            }
        }
        if !families.isEmpty || scenario.faults.count > 1 {
            smaller += scenario.faults.map { fault in withoutFaults.changed { $0.faults = [fault] }
            }
        }
        return smaller
    }
}

extension Nemesis.Family {
    /// The simplest fault of the family.
    fileprivate var simplest: Fault {
        let first = NodeGroup.nodes(NodeSet([NodeID(0)]))
        let links = LinkGroup(from: first, to: .everyone, isMutual: true)
        return switch self {
        case .partition: .cut(links)
        case .kill: .kill(.nodes(first))
        case .pause: .pause(.nodes(first))
        case .loss: .loss(links, share: 0.5)
        case .duplicate: .duplication(links, share: 0.5)
        case .clog: .clog(links, by: .milliseconds(500))
        }
    }
}

extension Scenario {
    func changed(_ change: (inout Scenario) -> Void) -> Scenario {
        var scenario = self
        change(&scenario)
        return scenario
    }

    /// Returns the scenario with a shorter time limit, and with its schedule scaled to match.
    fileprivate func withTimeLimit(_ length: TimeSpan) -> Scenario {
        guard let timeLimit = workload.timeLimit else { return self }
        let scaled = { (time: TimeSpan) in
            TimeSpan.milliseconds(
                time.microseconds * length.microseconds / timeLimit.microseconds / 1_000)
        }
        return changed { scenario in
            scenario.workload.timeLimit = length
            scenario.workload.warmUp = scaled(workload.warmUp)
            scenario.workload.valueInterval = workload.valueInterval.map {
                max(.milliseconds(1), scaled($0))
            }
            scenario.faults = faults.compactMap { fault in
                let (start, end) = (scaled(fault.start), fault.end.map(scaled))
                return end.map { $0 > start } ?? true
                    ? ScheduledFault(fault.fault, from: start, to: end) : nil
            }
        }
    }

    /// Returns the scenario with `count` nodes; nil if its faults or its topology need more.
    fileprivate func withNodeCount(_ count: Int) -> Scenario? {
        let groups = faults.flatMap { fault -> [NodeGroup] in
            if let links = fault.fault.links { return [links.sources, links.destinations] }
            switch fault.fault {
            case .kill(.nodes(let nodes)), .pause(.nodes(let nodes)): return [nodes]
            default: return []
            }
        }
        let areThere = groups.allSatisfy { group in
            guard case .nodes(let nodes) = group else { return true }
            return nodes.allSatisfy { $0.index < count }
        }
        guard areThere, count >= overlay.nodeCounts.lowerBound, count > 1 || faults.isEmpty else {
            return nil
        }
        return changed {
            $0.nodeCount = count
            $0.network.removePerLinkLatencies()
            $0.broadcastProtocol.rule.fanout = $0.broadcastProtocol.rule.fanout.map {
                min($0, max(1, count - 1))
            }
            if let fanout = $0.broadcastProtocol.antiEntropy?.fanout {
                $0.broadcastProtocol.antiEntropy?.fanout = min(fanout, max(1, count - 1))
            }
            if count == 1 { $0.nemesis.families = [] }
        }
    }
}

/// Shrinking: the search for a minimal failing scenario.
extension Scenario {
    /// Shrinks a failing scenario until no smaller candidate fails, or `shouldContinue` returns
    /// false.
    ///
    /// `firstFailing` runs several scenarios, and returns the first that fails, with the failing
    /// seed, or nil if none does.
    package func shrunk(while shouldContinue: () -> Bool, firstFailing: ([Scenario]) -> Scenario?)
        -> Scenario
    {
        var (smallest, isSmaller) = (self, true)
        while isSmaller {
            isSmaller = false
            for strategy in ShrinkStrategy.allCases where shouldContinue() {
                let candidates = strategy.candidates(from: smallest)
                guard !candidates.isEmpty, let failing = firstFailing(candidates) else { continue }
                (smallest, isSmaller) = (failing, true)
            }
        }
        return smallest
    }

    /// Returns the smallest scenario like this one in which simulated nodes lose a value with one
    /// of ten seeds; nil if none does, or if `shouldContinue` returned false before one was found.
    /// It is called on several threads. The scenario must have a time limit.
    package func smallestFailing(while shouldContinue: @escaping @Sendable () -> Bool) -> Scenario?
    {
        func firstFailing(of scenarios: [Scenario]) -> Scenario? {
            let runs = scenarios.flatMap { scenario in
                (0..<10).map { scenario.seeded(scenario.seed &+ $0) }
            }
            let outcomes = RunPool(scenarios: runs).outcomes { _ in shouldContinue() }
            return zip(runs, outcomes).first { !$1.isValid }?.0
        }
        return firstFailing(of: [self])?.shrunk(while: shouldContinue, firstFailing: firstFailing)
    }
}
