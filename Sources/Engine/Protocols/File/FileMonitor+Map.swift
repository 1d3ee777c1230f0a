import Text

/// The map of a protocol file, a user's Python code. There, a node can record named numbers, and
/// choose its links and its mark. A mark has a symbol, its character, and a shade, its colour.
///
/// A census (`NodeCensus`) sums up the numbers and marks at one instant, and `history` holds the
/// earlier censuses.
extension FileMonitor {
    /// The live nodes' part of the map.
    struct NodeMap {
        /// The nodes, grouped by mark, and the numbers that are shown below their names.
        var marking: Marking
        /// Entry i holds the links of node i, and is empty if it is down or has chosen none. Nil if
        /// no live node has set its links.
        var links: [[NodeID]]?
    }

    /// The shades that marks get, in the order in which the marks first appear. The first three are
    /// blue, orange and green; see `NodeMark.shade`.
    private static let palette = [-3, 3, 0, -1, 1, -4, 4, -2, 2]

    /// Returns the mark, the links and the `featured` number of each live node. `symbols` holds the
    /// marks that have appeared so far.
    func readMarkingAndLinks(
        of cluster: MonitoredCluster, _ census: NodeCensus, _ symbols: [Unicode.Scalar],
        featuring featured: NodeCensus.Summary?
    ) -> NodeMap {
        let nodeCount = cluster.nodes.count
        let emptyGroups = shaded(census.marks, among: symbols).map { mark in
            let legend = mark.count.grouped("node")
            return Marking.Group(mark: NodeMark(mark.symbol, shade: mark.shade, legend))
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

    /// Returns the symbols of all marks so far, in the order in which they first appeared.
    func markSymbolsSoFar(including census: NodeCensus) -> [Unicode.Scalar] {
        var symbols: [Unicode.Scalar] = []
        for mark in (history + [census]).flatMap(\.marks) where !symbols.contains(mark.symbol) {
            symbols.append(mark.symbol)
        }
        return symbols
    }

    /// Returns `marks`, the count of nodes for each mark, with the shade that each mark has by its
    /// place in `symbols`.
    func shaded(_ marks: [ProtocolChart.Part], among symbols: [Unicode.Scalar])
        -> [ProtocolChart.Part]
    {
        marks.map { mark in
            // `symbols` has every mark. With more marks than shades, the shades repeat.
            let place = symbols.firstIndex(of: mark.symbol) ?? 0
            let shade = Self.palette[place % Self.palette.count]
            return ProtocolChart.Part(symbol: mark.symbol, count: mark.count, shade: shade)
        }
    }

    /// Colours the nodes by their numbers, on a scale from the lowest to the highest so far.
    func colorOnScale(_ marking: inout Marking, by summary: NodeCensus.Summary) {
        let ranges = history.compactMap { $0[summary.name]?.range }
        let low = ranges.reduce(summary.range.lowerBound) { min($0, $1.lowerBound) }
        let high = ranges.reduce(summary.range.upperBound) { max($0, $1.upperBound) }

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
            low: "\(summary.name) \(low.significant())", middle: ((low + high) / 2).significant(),
            high: high.significant())
    }
}
