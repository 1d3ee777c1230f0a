import ArgumentParser
package import Engine

/// A parser for faults that take effect at once in a running cluster. They are written like those
/// of `--fault`, but without times: `cut n3|n7`, `loss 0.3 *|*`, `kill n3`, `heal`, `restart n3`.
package enum ImmediateFault {
    /// Returns the commands that `text` describes, for the cluster of `scenario`.
    ///
    /// Throws a `ValidationError` if `text` is invalid or names a node outside the cluster.
    package static func commands(
        in text: String, over scenario: Scenario
    ) throws -> [LiveCommand] {
        let nodeCount = scenario.nodeCount
        let statement = try FaultParser.statement(
            in: text, isImmediate: true, groups: .known(scenario.network.latencyMap?.division))
        try FaultBounds(nodeCount: nodeCount, timeLimit: nil).check(statement)
        switch statement.meaning {
        case .fault(let scheduled):
            if case .partition(let kind) = scheduled.fault { return [.partition(kind)] }
            return [.strike(scheduled.fault)]
        case .end(.heal(let links), _):
            return [links.map(LiveCommand.healLinks) ?? .heal]
        case .end(.restart(let target), _):
            return try nodes(of: target, nodeCount).map(LiveCommand.restart)
        case .end(.resume(let target), _):
            return try nodes(of: target, nodeCount).map(LiveCommand.resume)
        }
    }

    /// Returns the fault that begins with `text`; nil if `text` ends one.
    package static func fault(in text: String) throws -> Fault? {
        let meaning = try FaultParser.statement(in: text, isImmediate: true).meaning
        guard case .fault(let scheduled) = meaning else { return nil }
        return scheduled.fault
    }

    private static func nodes(of target: NodeTarget?, _ nodeCount: Int) throws -> [NodeID] {
        switch target {
        case nil, .nodes(.everyone): (0..<nodeCount).map(NodeID.init)
        case .nodes(.nodes(let nodes)): Array(nodes)
        default: throw ValidationError("name the nodes, such as n3 or n0-n4, or leave them out")
        }
    }
}
