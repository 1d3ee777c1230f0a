package import Engine

/// The text of faults and commands, with the scenario's own names for its groups and nodes.
extension Scenario {
    /// Returns the text of a fault with the names of groups, such as `pause asia` for
    /// `pause n17-n24`, unless a name has another meaning in faults, such as `one`.
    func text(of fault: ScheduledFault) -> String {
        let textWithGroups = network.substitutingGroupNames("\(fault)")

        var nodes = NodeResolver(nodeCount: nodeCount, groups: network.latencyMap?.namedGroups)
        nodes.seed = seed
        let readBack = try? FaultStatement(textWithGroups, nodes: nodes)
        let keepsMeaning = readBack?.meaning == .fault(fault)

        return disambiguatingNodeNames(keepsMeaning ? textWithGroups : "\(fault)")
    }

    /// Returns a fault or command with the nodes' names if `n0`, `n1` … would be misunderstood,
    /// because the name of one node looks like the position of another.
    package func disambiguatingNodeNames(_ line: String) -> String {
        NodeResolver(self).unambiguous(line)
    }
}
