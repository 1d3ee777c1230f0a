package import Engine

/// The text of faults and commands, with the scenario's own names for its groups and nodes.
extension Scenario {
    /// Returns the text of a fault with the names that the latency map gives to groups of nodes,
    /// such as `pause asia` for `pause n17-n24`.
    ///
    /// The names are used only if the text is read back as the same fault. That fails for a group
    /// called `one`, for example, because the word has another meaning in faults.
    func text(of fault: ScheduledFault) -> String {
        let textWithGroups = network.substitutingGroupNames("\(fault)")

        var nodes = NodeResolver(nodeCount: nodeCount, groups: network.latencyMap?.namedGroups)
        nodes.seed = seed
        let readBack = try? FaultStatement(textWithGroups, nodes: nodes)
        let keepsMeaning = readBack?.meaning == .fault(fault)

        return disambiguatingNodeNames(keepsMeaning ? textWithGroups : "\(fault)")
    }

    /// Returns a fault or command with the nodes' names in place of their positions (`n0`, `n1` …),
    /// if a position could be taken for a name. For nodes that are called `n1`, `n2` …, `kill n0`
    /// becomes `kill n1`.
    package func disambiguatingNodeNames(_ line: String) -> String {
        NodeResolver(self).unambiguous(line)
    }
}
