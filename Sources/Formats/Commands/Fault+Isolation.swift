package import Engine
import Text

extension Fault {
    /// Returns a note if this is a cut such as `n0-n9|*`, which looks like a partition in two. But
    /// `*` includes the listed nodes, so the cut also separates them from each other.
    package func isolationNote(in scenario: Scenario) -> String? {
        guard case .cut(let links) = self, links.isMutual else { return nil }
        let ends = [links.sources, links.destinations]
        guard ends.contains(.everyone),
            case .nodes(let nodes)? = ends.first(where: { $0 != .everyone }),
            nodes.count > 1, nodes.count < scenario.nodeCount
        else { return nil }

        let halves = scenario.disambiguatingNodeNames("partition \(NodeGroup.nodes(nodes))")
        let advice = halves.count <= 60 ? "write '\(halves)'" : "give the list to 'partition'"
        return
            "'*' includes the list, so this cut isolates each of \(nodes.count.groupedWithNoun("node")); for two sides, \(advice)"
    }
}

extension [LiveCommand] {
    /// Returns the `isolationNote` of the first command that has one.
    package func isolationNote(in scenario: Scenario) -> String? {
        for case .strike(let fault) in self {
            if let note = fault.isolationNote(in: scenario) { return note }
        }
        return nil
    }
}
