import ArgumentParser
import Engine
import Formats
import Text

/// The runs in which an attempt must meet the goal.
///
/// There is a run for each combination of a seed, a fault and an origin. For example, 6 nodes with
/// `broadcast any` and `survive: any crash` need 36 runs: 6 origins without a fault, and 5 origins
/// for each of 6 crashes.
extension Puzzle {
    private static let maxRunCount = 2_000

    /// A fault to survive, or the absence of any.
    private struct FaultCase {
        /// The words for the name of a run: `n3 crashes`; nil if there is no fault.
        var description: String?
        var cues: [Chapter.Cue] = []
    }

    // MARK: Scenes

    /// Returns the runs for `attempt`, ordered by seed, then fault, then origin. There is at least
    /// one.
    ///
    /// Throws a `ValidationError` if there are too many, or if `budget` does not even suffice for
    /// building their links.
    func scenes(for attempt: Attempt, within budget: WorkBudget) throws -> [Chapter.Scene] {
        let playerMoves = attempt.commands.map { Chapter.Cue(time: .zero, command: $0) }
        let nodeCount = attempt.scenario.nodeCount

        // Preparing the runs is charged to the budget too, by a rough estimate from the numbers of
        // cues and nodes.
        var scenes: [Chapter.Scene] = []
        for seedOffset in 0..<seedCount {
            let scenario = attempt.scenario.seeded(attempt.scenario.seed &+ UInt64(seedOffset))
            for fault in try faultCases(in: scenario) {
                let cues = playerMoves.merging(fault.cues).merging(initialScene.cues)
                try budget.spend(cues.count + nodeCount / 10)

                for origin in originsToTry(with: cues, nodeCount: nodeCount) {
                    try budget.spend(2 * cues.count)
                    let scene = Chapter.Scene(
                        name: sceneName(origin: origin, fault: fault, in: scenario),
                        scenario: scenario, cues: Self.movingBroadcasts(in: cues, to: origin))
                    scenes.append(scene)
                    try Self.check(runCount: scenes.count)
                }
            }
        }
        // There are no scenes if every node that could be an origin is down.
        guard !scenes.isEmpty else { throw ValidationError("leave a node to get the value") }

        // Each run will build its links, so refuse now what many runs could not afford.
        if scenes.count > 1 {
            let workForLinks = attempt.scenario.topology.work(nodeCount: nodeCount)
            try budget.checkCanAfford(scenes.count * workForLinks / budget.otherWorkFactor)
        }
        return scenes
    }

    /// Returns a name such as `from n0, n1 crashes, seed 2`, without the parts that do not apply.
    private func sceneName(origin: NodeID?, fault: FaultCase, in scenario: Scenario) -> String {
        var parts: [String] = []
        if let origin { parts.append("from \(origin)") }
        if let description = fault.description { parts.append(description) }
        if seedCount > 1 { parts.append("seed \(scenario.seed)") }
        return scenario.substitutingNames(parts.joined(separator: ", "))
    }

    private static func check(runCount: Int) throws {
        guard runCount > maxRunCount else { return }
        throw ValidationError(
            "this takes more than \(maxRunCount.grouped) runs: "
                + "use fewer nodes, links, faults or seeds")
    }

    // MARK: Origins

    /// Returns the origin of each run. A single nil stands for the origins that `cues` name.
    private func originsToTry(with cues: [Chapter.Cue], nodeCount: Int) -> [NodeID?] {
        guard triesEveryOrigin else { return [nil] }

        let down = Self.nodesDown(beforeBroadcastIn: cues)
        let liveNodes: [NodeID] = (0..<nodeCount).map(NodeID.init).filter { !down.contains($0) }
        return liveNodes
    }

    /// Returns `cues` with all broadcasts at `origin`; unchanged if that is nil.
    private static func movingBroadcasts(in cues: [Chapter.Cue], to origin: NodeID?)
        -> [Chapter.Cue]
    {
        guard let origin else { return cues }
        return cues.map { cue in
            guard case .broadcast = cue.command else { return cue }
            return Chapter.Cue(time: cue.time, command: .broadcast(at: origin))
        }
    }

    /// Returns the nodes that are down at the first broadcast, and so cannot be its origin.
    private static func nodesDown(beforeBroadcastIn cues: [Chapter.Cue]) -> NodeSet {
        var down = NodeSet()
        for cue in cues {
            switch cue.command {
            case .broadcast: return down
            // A kill of listed nodes, as in `kill n1,n3`, and not of a random choice or all nodes.
            case .strike(.kill(.nodes(.nodes(let nodes)))): down = down.union(nodes)
            case .restart(let node): down.remove(node)
            default: break
            }
        }
        return down
    }

    // MARK: Faults

    private func faultCases(in scenario: Scenario) throws -> [FaultCase] {
        var cases = [FaultCase()]
        for requirement in faultRequirements {
            try Self.check(runCount: cases.count)
            switch requirement {
            case .commands(let text, let cues):
                cases.append(FaultCase(description: text, cues: cues))
            case .crashes(let count):
                cases += try crashes(ofAny: count, in: scenario)
            case .cutLink:
                cases += try Self.linkFailures(in: scenario)
            }
        }
        return cases
    }

    /// Returns a case such as `n1 and n3 crash` for each choice of `count` nodes, which is 1 or 2.
    /// An origin that the puzzle names never crashes.
    private func crashes(ofAny count: Int, in scenario: Scenario) throws -> [FaultCase] {
        let spared = NodeSet(origins)
        let nodes = (0..<scenario.nodeCount).map(NodeID.init).filter { !spared.contains($0) }
        let pairCount = nodes.count * (nodes.count - 1) / 2
        try Self.check(runCount: count == 1 ? nodes.count : pairCount)

        let verb = count == 1 ? "crashes" : "crash"
        return Self.combinations(of: count, among: nodes).map { victims in
            let names = victims.map(\.description).joined(separator: " and ")
            let kills = victims.map { Chapter.Cue(time: .zero, command: .kill($0)) }
            return FaultCase(description: "\(names) \(verb)", cues: kills)
        }
    }

    /// Returns each choice of `count` different `nodes`, as an ascending list.
    private static func combinations(of count: Int, among nodes: [NodeID]) -> [[NodeID]] {
        var combinations: [[NodeID]] = [[]]
        for _ in 0..<count {
            var extended: [[NodeID]] = []
            for chosen in combinations {
                for node in nodes where chosen.allSatisfy({ $0 < node }) {
                    extended.append(chosen + [node])
                }
            }
            combinations = extended
        }
        return combinations
    }

    /// Returns a case such as `the link from n0 to n1 fails` for each link.
    private static func linkFailures(in scenario: Scenario) throws -> [FaultCase] {
        let neighbors = scenario.topology.neighbors(nodeCount: scenario.nodeCount)
        let directedLinkCount = neighbors.reduce(0) { $0 + $1.count }
        try check(runCount: directedLinkCount / 2)

        var cases: [FaultCase] = []
        for node in neighbors.indices.map(NodeID.init) {
            for neighbor in neighbors[node.index] {
                // A two-way link is in the lists of both ends, and counts only at the lower end.
                let isUpperEndOfTwoWayLink =
                    node >= neighbor && neighbors[neighbor.index].contains(node)
                if isUpperEndOfTwoWayLink { continue }

                let link = LinkGroup(
                    from: .nodes(NodeSet([node])), to: .nodes(NodeSet([neighbor])), isMutual: true)
                let cut = Chapter.Cue(time: .zero, command: .strike(.cut(link)))
                let description = "the link from \(node) to \(neighbor) fails"
                cases.append(FaultCase(description: description, cues: [cut]))
            }
        }
        return cases
    }
}
