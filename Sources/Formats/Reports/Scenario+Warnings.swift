package import Engine
import Text

/// The warnings that are printed before a run, most of which are about the topology:
/// `'~n0-n24' has no effect on grid of 25 nodes: n0 has links only to n1 n5`.
extension Scenario {
    /// Returns `text` with the names of groups and nodes in place of `n0`, `n1` ….
    package func substitutingNames(_ text: String) -> String {
        topology.nodeNames.naming(network.substitutingGroupNames(text))
    }

    package var warnings: [String] { topologyWarnings + settingWarnings }

    /// The warning if the protocol adjusts a setting: `'--d-out 5' is at most 3 here: …`.
    var adjustedSettingWarning: String? {
        broadcastProtocol.traits.wording.adjustedSettingWarning?(broadcastProtocol.rule)
    }

    /// The warnings about settings that do not take effect as given.
    package var settingWarnings: [String] {
        var warnings: [String] = []

        if let adjustedSettingWarning { warnings.append(adjustedSettingWarning) }

        // The `isolationNote` advises `partition n0-n9` for the cut `n0-n9|*`. It is left out for a
        // cut such as `20%|*`; `partition` takes no percentage.
        let faultsWithoutPercentage = faults.filter { $0.share == nil }
        warnings += faultsWithoutPercentage.compactMap { $0.fault.isolationNote(in: self) }

        if let script { warnings += script.notes(in: self) }
        return warnings
    }

    /// The warnings about the topology's file, its edits, and a graph that is not connected.
    package var topologyWarnings: [String] {
        let fileWarnings = topology.metadata.warnings
        var warnings = fileWarnings + latencyWarnings
        if let editWarning { warnings.append(editWarning) }

        // The file's warnings may already say "not connected" or "not strongly connected". They
        // describe the graph before any edits, so an edited graph is checked again.
        let hasWarnedOfConnectivity =
            topology.edits.isEmpty && fileWarnings.contains { $0.contains("connected") }
        if !hasWarnedOfConnectivity, let connectivityWarning {
            warnings.append(connectivityWarning)
        }
        return warnings
    }

    /// The warnings about latencies in the topology's file or the latency map: those that are
    /// missing, or not used.
    package var latencyWarnings: [String] {
        let linkWarning = LinkLatencyReader(topology)?.warning(in: network)
        return [linkWarning].compactMap(\.self) + (network.latencyMap?.warnings ?? [])
    }

    /// The values of `--link-latency` that the topology's file allows.
    package var linkLatencyChoices: [String] { LinkLatencyReader(topology)?.choices ?? [] }

    // MARK: Edits

    /// A warning about the first edit of a link that changes nothing; otherwise nil. O(links).
    ///
    /// Such an edit is no error, because it may have an effect with another size or seed.
    package var editWarning: String? {
        let edits = topology.ineffectiveEdits(nodeCount: nodeCount)
        guard let (edit, neighbors) = edits.first else { return nil }

        let reason = Self.reasonForNoEffect(of: edit, neighbors: neighbors)
        var warning = "'\(edit)' has no effect on \(uneditedTopologyPhrase): \(reason)"

        let otherCount = edits.count - 1
        if otherCount > 0 {
            let othersHave = otherCount.groupedWithNoun("more edit has", plural: "more edits have")
            warning += "; \(othersHave) no effect"
        }
        return warning
    }

    /// Returns a clause such as `n0 has links only to n1 n5`. `neighbors` are those of the first
    /// node that `edit` names.
    private static func reasonForNoEffect(of edit: TopologyEdit, neighbors: [Int]) -> String {
        if case .link = edit {
            // `+n0-n1` becomes `~n0-n1`.
            let removal = "~\(edit.description.dropFirst())"
            return "the link exists, and '\(removal)' would remove it"
        }

        // The edit removes a link that does not exist.
        let firstNodeNumber = edit.editNumbers[0]
        let node = "n\(firstNodeNumber)"
        if neighbors.isEmpty { return "\(node) has no links" }

        let neighborList = neighbors.map { "n\($0)" }.listed(atMost: 6)
        return "\(node) has links only to \(neighborList)"
    }

    /// The topology without its edits, with the size and the seed if its links depend on them:
    /// `grid of 25 nodes`.
    private var uneditedTopologyPhrase: String {
        let isUsersGraph = topology.givenGraph != nil
        let fitsSeveralSizes = topology.requiredNodeCount == nil

        let unedited = topology.base
        var phrase = isUsersGraph ? unedited.title : unedited.name
        if fitsSeveralSizes { phrase += " of \(nodeCount.groupedWithNoun("node"))" }
        return phrase + seedSuffixIfRandom
    }

    /// The words after the name of a random topology, such as ` with seed 42`; otherwise empty.
    private var seedSuffixIfRandom: String { topology.isRandom ? " with seed \(seed)" : "" }

    // MARK: Connectivity

    /// A warning if the links do not lead from every node to every other, such as `… has 2 parts
    /// that are not connected`; otherwise nil. O(links).
    package var connectivityWarning: String? {
        // A topology with a regular shape, such as a grid, is checked only if it has edits.
        let isUsersGraph = topology.givenGraph != nil
        let mayBeDisconnected = topology.isRandom || isUsersGraph || !topology.edits.isEmpty
        guard mayBeDisconnected else { return nil }

        let outgoing = topology.neighbors(nodeCount: nodeCount)
        let incoming = topology.isUndirected ? outgoing : Self.reversingLinks(outgoing)
        let name = topology.title + seedSuffixIfRandom

        // A search that follows links in both directions visits one whole part of the graph.
        let partCount = Self.searchCount(along: [outgoing, incoming])
        if partCount > 1 { return "\(name) has \(partCount) parts that are not connected" }
        if topology.isUndirected { return nil }

        // Every node reaches every other if the first node reaches all, and all reach the first.
        let isStronglyConnected =
            Self.searchCount(along: [outgoing]) <= 1 && Self.searchCount(along: [incoming]) <= 1
        if isStronglyConnected { return nil }
        return "the one-way links of \(name) do not lead from every node to every other"
    }

    /// The `connectivityWarning`, if the protocol sends values along the links or draws its random
    /// peers from a node's neighbours; otherwise nil.
    package var unreachableNodesWarning: String? {
        let followsLinks =
            broadcastProtocol.routing == .scenarioTopology || broadcastProtocol.gossipsWithNeighbors
        return followsLinks ? connectivityWarning : nil
    }

    private static func reversingLinks(_ outgoing: [[NodeID]]) -> [[NodeID]] {
        var incoming = [[NodeID]](repeating: [], count: outgoing.count)
        for (source, targets) in outgoing.enumerated() {
            for target in targets { incoming[target.index].append(NodeID(source)) }
        }
        return incoming
    }

    /// Returns the number of depth-first searches that it takes to visit all nodes. A search may
    /// follow the links of any of `graphs`, each of which has a list of neighbours per node.
    private static func searchCount(along graphs: [[[NodeID]]]) -> Int {
        var isVisited = [Bool](repeating: false, count: graphs[0].count)
        var count = 0
        for start in isVisited.indices where !isVisited[start] {
            count += 1

            isVisited[start] = true
            var stack = [start]
            while let node = stack.popLast() {
                for graph in graphs {
                    for next in graph[node] where !isVisited[next.index] {
                        isVisited[next.index] = true
                        stack.append(next.index)
                    }
                }
            }
        }
        return count
    }
}
