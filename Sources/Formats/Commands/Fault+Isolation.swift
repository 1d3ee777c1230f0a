package import Engine
import Text

/// A note for a user who writes `cut n0-n9|*` and may expect a partition in two. That command cuts
/// the links between n0 to n9 and `*`, all nodes. But `*` includes the listed nodes, so the cut
/// also separates them from each other.
extension Fault {
    /// The length of the longest `partition` command that the note quotes.
    private static var maxQuotedLength: Int { 60 }

    /// Returns the note if this is a cut between `*` and several, but not all, nodes:
    ///
    ///     '*' includes the list, so this cut isolates each of 10 nodes; for two sides, write
    ///     'partition n0-n9'
    package func isolationNote(in scenario: Scenario) -> String? {
        guard let nodes = nodesCutFromEveryone, nodes.count > 1, nodes.count < scenario.nodeCount
        else { return nil }

        let partition = scenario.disambiguatingNodeNames("partition \(NodeGroup.nodes(nodes))")
        let isShort = partition.count <= Self.maxQuotedLength
        let advice = isShort ? "write '\(partition)'" : "give the list to 'partition'"
        return "'*' includes the list, so this cut isolates each of "
            + "\(nodes.count.groupedWithNoun("node")); for two sides, \(advice)"
    }

    /// The nodes of `cut NODES|*` or `cut *|NODES`; nil for any other fault.
    private var nodesCutFromEveryone: NodeSet? {
        guard case .cut(let links) = self, links.isMutual else { return nil }
        switch (links.sources, links.destinations) {
        case (.nodes(let nodes), .everyone), (.everyone, .nodes(let nodes)): return nodes
        default: return nil
        }
    }
}

extension [ClusterCommand] {
    /// Returns the `isolationNote` of the first command that has one.
    package func isolationNote(in scenario: Scenario) -> String? {
        for case .strike(let fault) in self {
            if let note = fault.isolationNote(in: scenario) { return note }
        }
        return nil
    }
}
