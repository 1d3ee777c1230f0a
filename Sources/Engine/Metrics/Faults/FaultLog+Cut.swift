/// The record of one *cut*, a set of blocked links. To explain a blocked link to the user, it picks
/// the end of the link that is better described as "cut off".
extension FaultLog {
    /// The number of nodes from which a cut must separate a node, for that node to be described as
    /// cut off: half of the cluster, or all other nodes.
    package enum Isolation: Sendable {
        case fromHalf
        case fromAll
    }

    /// A set of blocked links with its time.
    ///
    /// `BlockedLinks` stores, for each destination, the set of sources that cannot reach it. Many
    /// destinations share such a set: `sourceSets` lists the different sets, and
    /// `sourceSetIndex[node]` is the index of the node's set, or -1 if it has none.
    package struct Cut: Sendable {
        package let links: BlockedLinks
        package internal(set) var period: Period
        /// Entry i is the number of destinations whose blocked sources are `links.sourceSets[i]`.
        private var destinationCounts: [Int]

        init(_ links: BlockedLinks, from start: Instant) {
            self.links = links
            period = Period(obstacle: .cut, start: start)
            destinationCounts = Array(repeating: 0, count: links.sourceSets.count)
            for index in links.sourceSetIndex where index >= 0 {
                destinationCounts[Int(index)] += 1
            }
        }

        /// Returns the end of a blocked link that should be described as cut off: the end that is
        /// separated from more nodes or, in a tie, the destination. Returns nil if neither end is
        /// separated from as many nodes as `isolation` requires.
        func isolatedEnd(from source: NodeID, to destination: NodeID, _ isolation: Isolation)
            -> NodeID?
        {
            let nodeCount = links.sourceSetIndex.count
            let destinationSeparation = countOfNodes(unableToReach: destination)
            let sourceSeparation = countOfNodes(unreachableFrom: source)

            switch isolation {
            case .fromAll:
                let otherNodeCount = nodeCount - 1
                if destinationSeparation >= otherNodeCount { return destination }
                return sourceSeparation >= otherNodeCount ? source : nil
            case .fromHalf:
                let half = (nodeCount + 1) / 2
                guard max(destinationSeparation, sourceSeparation) >= half else { return nil }

                // The halves of an odd number of nodes differ by one node, which counts as a tie.
                let isSourceMoreIsolated = sourceSeparation > destinationSeparation + 1
                return isSourceMoreIsolated ? source : destination
            }
        }

        /// Returns the number of blocked links into `destination`, which must have at least one.
        private func countOfNodes(unableToReach destination: NodeID) -> Int {
            links.sourceSets[Int(links.sourceSetIndex[destination.index])].count
        }

        /// Returns the number of blocked links out of `source`.
        private func countOfNodes(unreachableFrom source: NodeID) -> Int {
            var count = 0
            for (sources, destinationCount) in zip(links.sourceSets, destinationCounts) {
                if sources.contains(source) { count += destinationCount }
            }
            return count
        }
    }
}
