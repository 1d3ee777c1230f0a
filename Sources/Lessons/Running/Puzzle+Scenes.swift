import ArgumentParser
import Engine
import Formats
import Text

extension Puzzle {
    private static let maxRunCount = 2_000

    /// A fault to survive, with its description.
    private struct Fault {
        var words: String?
        var cues: [Chapter.Cue] = []
    }

    /// Returns the runs in which `attempt` must meet the goal: each seed with each fault and each
    /// origin. There is at least one.
    ///
    /// Throws a `ValidationError` if `budget` does not even suffice for building their links.
    func scenes(for attempt: Attempt, within budget: WorkBudget) throws -> [Chapter.Scene] {
        let moves = attempt.commands.map { Chapter.Cue(time: .zero, command: $0) }
        let nodes = (0..<attempt.scenario.nodeCount).map(NodeID.init)
        var scenes: [Chapter.Scene] = []
        for offset in 0..<seedCount {
            let scenario = attempt.scenario.seeded(attempt.scenario.seed &+ UInt64(offset))
            for fault in try faults(in: scenario) {
                let commands = moves.merging(fault.cues).merging(initialScene.cues)
                try budget.spend(commands.count + nodes.count / 10)
                let down = Self.nodesDown(beforeBroadcastIn: commands)
                let live = nodes.lazy.filter { !down.contains($0) }
                let origins: [NodeID?] = triesEveryOrigin ? live.map { $0 } : [nil]
                for origin in origins {
                    try budget.spend(2 * commands.count)
                    let cues = commands.map { cue in
                        guard let origin, case .broadcast = cue.command else { return cue }
                        return Chapter.Cue(time: cue.time, command: .broadcast(at: origin))
                    }
                    let words: [String?] = [
                        origin.map { "from \($0)" }, fault.words,
                        seedCount > 1 ? "seed \(scenario.seed)" : nil,
                    ]
                    scenes.append(
                        Chapter.Scene(
                            name: scenario.substitutingNames(
                                words.compactMap(\.self).joined(separator: ", ")),
                            scenario: scenario, cues: cues))
                    try Self.check(runCount: scenes.count)
                }
            }
        }
        guard !scenes.isEmpty else { throw ValidationError("leave a node to get the value") }
        if scenes.count > 1 {
            let work = attempt.scenario.overlay.work(nodeCount: nodes.count)
            try budget.checkCanAfford(scenes.count * work / budget.otherWorkFactor)
        }
        return scenes
    }

    /// Returns the nodes that are down at the first broadcast, which they could not accept.
    private static func nodesDown(beforeBroadcastIn cues: [Chapter.Cue]) -> NodeSet {
        var down = NodeSet()
        for cue in cues {
            switch cue.command {
            case .broadcast: return down
            case .strike(.kill(.nodes(.nodes(let nodes)))): down = down.union(nodes)
            case .restart(let node): down.remove(node)
            default: break
            }
        }
        return down
    }

    private static func check(runCount: Int) throws {
        guard runCount > maxRunCount else { return }
        throw ValidationError(
            "this takes more than \(maxRunCount.grouped) runs: use fewer nodes, links, faults or seeds"
        )
    }

    /// Returns the faults to survive, after the absence of any.
    private func faults(in scenario: Scenario) throws -> [Fault] {
        var faults = [Fault()]
        let origins = NodeSet(origins)
        for adversity in faultRequirements {
            try Self.check(runCount: faults.count)
            switch adversity {
            case .commands(let text, let cues): faults.append(Fault(words: text, cues: cues))
            case .crashes(let count):
                let nodes = (0..<scenario.nodeCount).map(NodeID.init).filter {
                    !origins.contains($0)
                }
                try Self.check(
                    runCount: count == 1 ? nodes.count : nodes.count * (nodes.count - 1) / 2)
                var choices: [[NodeID]] = [[]]
                for _ in 0..<count {
                    choices = choices.flatMap { chosen in
                        nodes.filter { node in chosen.allSatisfy { $0 < node } }.map {
                            chosen + [$0]
                        }
                    }
                }
                faults += choices.map { chosen in
                    Fault(
                        words: chosen.map { "\($0)" }.joined(separator: " and ")
                            + (count == 1 ? " crashes" : " crash"),
                        cues: chosen.map { Chapter.Cue(time: .zero, command: .kill($0)) })
                }
            case .cutLink: faults += try Self.cuts(in: scenario)
            }
        }
        return faults
    }

    private static func cuts(in scenario: Scenario) throws -> [Fault] {
        let neighbors = scenario.overlay.neighbors(nodeCount: scenario.nodeCount)
        try check(runCount: neighbors.reduce(0) { $0 + $1.count } / 2)
        return neighbors.indices.map(NodeID.init).flatMap { one in
            neighbors[one.index].filter { one < $0 || !neighbors[$0.index].contains(one) }.map {
                let link = LinkGroup(
                    from: .nodes(NodeSet([one])), to: .nodes(NodeSet([$0])), isMutual: true)
                return Fault(
                    words: "the link from \(one) to \($0) fails",
                    cues: [Chapter.Cue(time: .zero, command: .strike(.cut(link)))])
            }
        }
    }
}
