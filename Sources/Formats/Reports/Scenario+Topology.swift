package import Engine
import Text

/// The remarks of reports on the topology and its nodes.
extension Scenario {
    /// Returns `text` with the names of groups and nodes in place of `n0`, `n1` ….
    package func substitutingNames(_ text: String) -> String {
        overlay.nodeNames.naming(network.substitutingGroupNames(text))
    }

    /// All warnings before a run.
    package var warnings: [String] { topologyWarnings + settingWarnings }

    /// The warnings about settings that do not take effect as given.
    package var settingWarnings: [String] {
        let isolations = faults.filter { $0.share == nil }.map { $0.fault.isolationNote(in: self) }
        let adjustment = broadcastProtocol.traits.wording.adjustedSettingWarning?(
            broadcastProtocol.rule)
        return ([adjustment] + isolations).compactMap(\.self) + (script?.notes(in: self) ?? [])
    }

    /// The warnings about the topology's file, its edits, and a graph that is not connected.
    package var topologyWarnings: [String] {
        let ofFile = overlay.metadata.warnings
        let isTold = overlay.edits.isEmpty && ofFile.contains { $0.contains("connected") }
        return ofFile + latencyWarnings
            + [editWarning, isTold ? nil : connectivityWarning].compactMap(\.self)
    }

    /// The warnings about latencies in the topology's file or the latency map: those that are
    /// missing, or not used.
    package var latencyWarnings: [String] {
        let ofLinks = LinkLatencyReader(overlay)?.warnings(in: network) ?? []
        return ofLinks + [network.latencyMap?.warning].compactMap(\.self)
    }

    /// The values of `--link-latency` that the topology's file allows.
    package var linkLatencyChoices: [String] { LinkLatencyReader(overlay)?.choices ?? [] }

    /// A warning about the first edit of a link that changes nothing; otherwise nil. O(links).
    ///
    /// Such an edit is no error, because it may have an effect with another size or seed.
    package var editWarning: String? {
        let edits = overlay.ineffectiveEdits(nodeCount: nodeCount)
        guard let (edit, neighbors) = edits.first else { return nil }
        let node = "n\(edit.editNumbers[0])"
        let others = neighbors.map { "n\($0)" }.listed(atMost: 6)
        let reason =
            if case .link = edit {
                "the link exists, and '~\(edit.description.dropFirst())' would remove it"
            } else if neighbors.isEmpty {
                "\(node) has no links"
            } else {
                "\(node) has links only to \(others)"
            }
        let size =
            overlay.requiredNodeCount == nil ? " of \(nodeCount.groupedWithNoun("node"))" : ""
        let base = overlay.givenGraph == nil ? overlay.base.name : overlay.base.title
        let name = base + size + (overlay.isRandom ? " with seed \(seed)" : "")
        let more = (edits.count - 1).groupedWithNoun("more edit has", plural: "more edits have")
        return "'\(edit)' has no effect on \(name): \(reason)"
            + (edits.count > 1 ? "; \(more) no effect" : "")
    }

    /// A warning if the links do not lead from every node to every other; otherwise nil. O(links).
    package var connectivityWarning: String? {
        guard overlay.isRandom || overlay.givenGraph != nil || !overlay.edits.isEmpty else {
            return nil
        }
        let targets = overlay.neighbors(nodeCount: nodeCount)
        var sources = targets
        if !overlay.isUndirected {
            sources = Array(repeating: [], count: targets.count)
            for (index, list) in targets.enumerated() {
                for node in list { sources[node.index].append(NodeID(index)) }
            }
        }
        let name = overlay.title + (overlay.isRandom ? " with seed \(seed)" : "")
        let count = Self.searchCount(along: [targets, sources])
        if count > 1 { return "\(name) has \(count) parts that are not connected" }
        guard !overlay.isUndirected,
            Self.searchCount(along: [targets]) > 1 || Self.searchCount(along: [sources]) > 1
        else { return nil }
        return "the one-way links of \(name) do not lead from every node to every other"
    }

    /// The `connectivityWarning`, if the protocol sends values along the links.
    package var unreachableNodesWarning: String? {
        let spreading = broadcastProtocol
        return spreading.routing == .scenarioTopology || spreading.gossipsWithNeighbors
            ? connectivityWarning : nil
    }

    /// Returns the number of depth-first searches that it takes to visit all nodes.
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
