import Text

/// The map. It can *feature* one of the recorded numbers, and then shows each node's number below
/// the node's name.
extension FileMonitor {
    /// The live nodes' part of the map.
    struct NodeMap {
        /// The nodes, grouped by mark, and the numbers that are shown below their names.
        var marking: Marking
        /// Entry i holds the links of node i, and is empty if it is down or has chosen none. Nil if
        /// no live node has set its links.
        var links: [[NodeID]]?
    }

    /// The shades (colours) that marks get, in the order in which the marks first appear. Negative
    /// shades are blue, 0 is green, and positive shades are orange. Further from 0 is darker.
    private static let palette = [-3, 3, 0, -1, 1, -4, 4, -2, 2]

    /// Returns the mark and the links of each live node, and its number with the name of
    /// `featured`. The order of `marksSeen` decides the shades of the marks.
    func nodeMap(
        of cluster: MonitoredCluster, census: NodeCensus, marksSeen: [Unicode.Scalar],
        featuring featured: NodeCensus.Summary?
    ) -> NodeMap {
        let nodeCount = cluster.nodes.count

        let emptyGroups = shaded(census.marks, among: marksSeen).map { markCount in
            let legend = markCount.count.groupedWithNoun("node")
            return Marking.Group(mark: NodeMark(markCount.symbol, shade: markCount.shade, legend))
        }
        var marking = Marking(groups: emptyGroups)
        if featured != nil { marking.numbers = Array(repeating: nil, count: nodeCount) }
        var links: [[NodeID]]?

        for (id, node) in cluster.liveNodes(running: FileNode.self) {
            if let chosen = node.links {
                if links == nil { links = Array(repeating: [], count: nodeCount) }
                links?[id.index] = chosen
            }
            if let featured {
                marking.numbers[id.index] = node.records.first { $0.name == featured.name }?.number
            }
            if let place = marking.groups.firstIndex(where: { $0.mark.symbol == node.mark }) {
                marking.groups[place].nodes.insert(id)
            }
        }
        return NodeMap(marking: marking, links: links)
    }

    // MARK: Colours

    /// Returns the marks in `history` and `census`, in the order in which they first appear there.
    func marksSeenSoFar(including census: NodeCensus) -> [Unicode.Scalar] {
        var seen: [Unicode.Scalar] = []
        for markCount in (history + [census]).flatMap(\.marks) {
            if !seen.contains(markCount.symbol) { seen.append(markCount.symbol) }
        }
        return seen
    }

    /// Gives each count of nodes the shade of its mark. `marksSeen` must include those marks.
    func shaded(_ markCounts: [ProtocolChart.Part], among marksSeen: [Unicode.Scalar])
        -> [ProtocolChart.Part]
    {
        markCounts.map { markCount in
            // With more marks than shades, the shades repeat.
            let place = marksSeen.firstIndex(of: markCount.symbol) ?? 0
            let shade = Self.palette[place % Self.palette.count]
            return ProtocolChart.Part(
                symbol: markCount.symbol, count: markCount.count, shade: shade)
        }
    }

    /// Colours the nodes by the featured number, on a scale from its lowest to its highest so far.
    func colorOnScale(_ marking: inout Marking, by featured: NodeCensus.Summary) {
        let ranges = history.compactMap { $0[featured.name]?.range }
        let low = ranges.reduce(featured.range.lowerBound) { min($0, $1.lowerBound) }
        let high = ranges.reduce(featured.range.upperBound) { max($0, $1.upperBound) }

        // There is one group of nodes for each step of the scale.
        marking.groups = Marking.scaleGroups
        for (index, number) in marking.numbers.enumerated() {
            guard let number else { continue }

            // 0 is the low end of the scale, and 1 the high end. If both are equal, use the middle.
            let position = high > low ? (number - low) / (high - low) : 0.5
            let step = Int((position * Double(marking.groups.count - 1)).rounded())
            marking.groups[step].nodes.insert(NodeID(index))
        }

        marking.scale = Marking.Scale(
            low: "\(featured.name) \(low.significant())", middle: ((low + high) / 2).significant(),
            high: high.significant())
    }
}
