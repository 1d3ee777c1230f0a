import ArgumentParser
import Engine

/// The step that puts the faults of `--fault` into a scenario.
///
/// Each option is a `FaultStatement`, which may end earlier faults, so the statements take effect
/// together. They come after all other settings, which determine the nodes and the groups of nodes
/// that a statement may name.
extension GivenSettings {
    /// The time that is left after the last fault when the time limit is extended.
    private static var secondsAfterLastFault: Int64 { 10 }

    /// Puts the given faults into `scenario` and, if `knowsNodeCount`, checks them against its
    /// nodes and its time limit.
    ///
    /// A cluster of one node has no links. Its random faults of links are dropped if
    /// `skipsInactive`, and are otherwise an error.
    func applyFaults(to scenario: inout Scenario, knowsNodeCount: Bool, skipsInactive: Bool) throws
    {
        if skipsInactive && scenario.nodeCount == 1 {
            scenario.nemesis.families.removeAll(where: \.needsLinks)
        }

        let statements = try faultStatements(in: scenario)
        let isTimeLimitGiven = contains("time-limit")
        if !isTimeLimitGiven && scenario.detectsFailures {
            extendTimeLimit(beyond: statements, in: &scenario)
        }
        if knowsNodeCount {
            try checkNemesis(of: scenario)
            try checkBounds(of: statements, in: scenario)
        }

        guard !statements.isEmpty else { return }
        do {
            scenario.faults = try FaultSchedule(statements).faults
        } catch {
            throw ValidationError(scenario.network.substitutingGroupNames("\(error)"))
        }
    }

    /// Returns the given statements, with the names of nodes and groups resolved. Throws a
    /// `ValidationError` if one is wrong. For an unknown name, the error lists the known names.
    private func faultStatements(in scenario: Scenario) throws -> [FaultStatement] {
        guard !faultTexts.isEmpty else { return [] }
        let nodes = NodeResolver(scenario)
        let hasNamedGroups = scenario.network.latencyMap != nil
        let hasNamedNodes = !nodes.nodeNames.list.isEmpty
        let lacksNames = !hasNamedGroups && !hasNamedNodes

        return try faultTexts.map { text in
            do {
                return try FaultStatement(text, nodes: nodes)
            } catch {
                // An unknown word, as in `pause eu at 5s`, may be meant as a group. An error about
                // a share of the nodes, such as `120%`, has nothing to do with groups.
                let isAboutShare = "\(error)".contains("share")
                let mayMeanGroup = lacksNames && !isAboutShare
                let advice = mayMeanGroup ? "; groups have names only with '--latency-map'" : ""
                throw ValidationError("--fault '\(text)': \(error)\(advice)")
            }
        }
    }

    private func extendTimeLimit(beyond statements: [FaultStatement], in scenario: inout Scenario) {
        guard let limit = scenario.workload.timeLimit,
            let latestTime = statements.map(\.latestTime).max(), latestTime >= limit
        else { return }

        let wholeSeconds = Int64(latestTime.inSeconds.rounded(.up))
        scenario.workload.timeLimit = .seconds(wholeSeconds + Self.secondsAfterLastFault)
    }

    private func checkNemesis(of scenario: Scenario) throws {
        guard scenario.nodeCount == 1,
            let family = scenario.nemesis.families.first(where: \.needsLinks)
        else { return }
        throw ValidationError(
            "'--nemesis \(family.rawValue)' needs links, and one node has none: "
                + "raise '--node-count'.")
    }

    /// Checks the `given` statements against the nodes and the time limit of `scenario`.
    ///
    /// If none are given, the scenario keeps its own faults. They are checked again, because other
    /// settings may have changed the nodes or the time limit.
    private func checkBounds(of given: [FaultStatement], in scenario: Scenario) throws {
        let bounds = FaultBounds(
            nodeCount: scenario.nodeCount, timeLimit: scenario.workload.timeLimit,
            nodeNames: scenario.topology.nodeNames)
        let statements = given.isEmpty ? scenario.faults.map(FaultStatement.init) : given
        for statement in statements { try bounds.check(statement) }
    }
}

extension FaultStatement {
    /// The latest time in the statement: 6 s for `cut n3|* at 2s for 4s`.
    fileprivate var latestTime: TimeSpan {
        switch meaning {
        case .fault(let fault): max(fault.start, fault.end ?? .zero)
        case .end(_, let time): time
        }
    }
}

extension Nemesis.Family {
    fileprivate var needsLinks: Bool {
        switch self {
        case .partition, .loss, .duplicate, .clog: true
        case .kill, .pause: false
        }
    }
}
