import ArgumentParser
package import Engine

/// The faults of `--fault`, which take effect together, after all other settings.
extension GivenSettings {
    /// Puts the given faults into `scenario`, and checks them against its nodes and its time limit.
    func applyFaults(to scenario: inout Scenario, knowsNodeCount: Bool, skipsInactive: Bool) throws
    {
        if skipsInactive && scenario.nodeCount == 1 {
            scenario.nemesis.families.removeAll(where: \.needsLinks)
        }
        let faults = try statements(in: scenario)
        if !contains("time-limit") && scenario.detectsFailures {
            extendTimeLimit(for: faults, in: &scenario)
        }
        try schedule(faults, in: &scenario, knowsNodeCount: knowsNodeCount)
    }

    /// Returns the faults, with the names of nodes and groups resolved. Throws a `ValidationError`
    /// that lists the names if a fault has an unknown one.
    private func statements(in scenario: Scenario) throws -> [FaultStatement] {
        guard !faultTexts.isEmpty else { return [] }
        let nodes = NodeResolver(scenario)
        let hasNames = scenario.network.latencyMap != nil || !nodes.nodeNames.list.isEmpty
        return try faultTexts.map { text in
            do {
                return try FaultStatement(text, nodes: nodes)
            } catch {
                let isAboutShare = "\(error)".contains("share")
                let advice =
                    hasNames || isAboutShare ? "" : "; groups have names only with '--latency-map'"
                throw ValidationError("--fault '\(text)': \(error)\(advice)")
            }
        }
    }

    /// Extends the time limit beyond the last fault, because failure detection takes longer than
    /// the default limit.
    private func extendTimeLimit(for faults: [FaultStatement], in scenario: inout Scenario) {
        guard let limit = scenario.workload.timeLimit else { return }
        let times = faults.map { statement in
            switch statement.meaning {
            case .fault(let fault): max(fault.start, fault.end ?? .zero)
            case .end(_, let time): time
            }
        }
        guard let last = times.max(), last >= limit else { return }
        scenario.workload.timeLimit = .seconds(Int64(last.inSeconds.rounded(.up)) + 10)
    }

    /// Puts the faults into `scenario`. The scenario's own faults are checked again, because its
    /// cluster and its clients may have changed.
    private func schedule(
        _ faults: [FaultStatement], in scenario: inout Scenario, knowsNodeCount: Bool
    ) throws {
        if knowsNodeCount {
            if scenario.nodeCount == 1,
                let idle = scenario.nemesis.families.first(where: \.needsLinks)
            {
                throw ValidationError(
                    "'--nemesis \(idle.rawValue)' needs links, and one node has none: "
                        + "raise '--node-count'.")
            }
            let bounds = FaultBounds(
                nodeCount: scenario.nodeCount, timeLimit: scenario.workload.timeLimit,
                nodeNames: scenario.overlay.nodeNames)
            let statements = faults.isEmpty ? scenario.faults.map(FaultStatement.init) : faults
            for statement in statements { try bounds.check(statement) }
        }
        guard !faults.isEmpty else { return }
        do {
            scenario.faults = try FaultSchedule(faults).faults
        } catch {
            throw ValidationError(scenario.network.substitutingGroupNames("\(error)"))
        }
    }
}

extension Nemesis.Family {
    /// True if its faults affect links.
    fileprivate var needsLinks: Bool {
        switch self {
        case .partition, .loss, .duplicate, .clog: true
        case .kill, .pause: false
        }
    }
}

extension Scenario {
    /// Returns the text of a fault with the names of groups, unless a name has another meaning in
    /// faults, such as `one`.
    func text(of fault: ScheduledFault) -> String {
        let text = network.substitutingGroupNames("\(fault)")
        var nodes = NodeResolver(nodeCount: nodeCount, groups: network.latencyMap?.namedGroups)
        nodes.seed = seed
        let statement = try? FaultStatement(text, nodes: nodes)
        return disambiguatingNodeNames(statement?.meaning == .fault(fault) ? text : "\(fault)")
    }

    /// Returns a fault or command with the nodes' names if `n0`, `n1` … would be misunderstood.
    package func disambiguatingNodeNames(_ line: String) -> String {
        NodeResolver(self).unambiguous(line)
    }
}
