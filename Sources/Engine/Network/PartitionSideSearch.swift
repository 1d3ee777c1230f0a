/// A search for the sides of a partition, for `BlockedLinks`. Nodes are on the same side if they
/// reach each other in both directions, so the sides are the strongly connected components of the
/// unblocked links.
///
/// It works on equivalence classes of nodes that the blocked links treat alike, and searches the
/// graph of those classes. There are usually few classes, however large the cluster is: a cut
/// between two halves has two.
struct PartitionSideSearch {
    /// For each node, the index in `sourceSets` of its blocked sources; -1 for none.
    private let sourceSetIndex: [Int32]
    private let sourceSets: [NodeSet]
    /// The class of each node, numbered from 0 in order of the lowest node.
    private var classOfNode: [Int]
    private var classCount: Int

    /// The placeholder for a class or a side that has no number yet.
    private static let unnumbered = -1

    /// Creates a search with one node per entry of `sourceSetIndex`. The links from
    /// `sourceSets[sourceSetIndex[i]]` to node i are blocked; an index of -1 blocks nothing.
    init(sourceSets: [NodeSet], sourceSetIndex: [Int32]) {
        self.sourceSets = sourceSets
        self.sourceSetIndex = sourceSetIndex
        classOfNode = Array(repeating: 0, count: sourceSetIndex.count)
        classCount = 1

        // All nodes start in one class. First separate those that differ as receivers: they have
        // different sets of blocked sources. Adding 1 turns the index -1 into part 0.
        splitClasses(into: sourceSets.count + 1) { Int(sourceSetIndex[$0]) + 1 }

        // Then separate those that differ as senders: one is in a set, and the other is not.
        for set in sourceSets {
            let isEachNodeAlone = classCount >= sourceSetIndex.count
            if isEachNodeAlone { break }
            splitClasses(into: 2) { set.contains(NodeID($0)) ? 1 : 0 }
        }
    }

    /// Splits every class, so that two nodes stay together only if `part` returns the same number
    /// for both. `part` takes the index of a node, and returns a number in 0..<`partCount`.
    private mutating func splitClasses(into partCount: Int, by part: (Int) -> Int) {
        // A table of the new classes, with a row for each old class and a column for each part.
        var newClasses = [Int](repeating: Self.unnumbered, count: classCount * partCount)
        classCount = 0
        for node in classOfNode.indices {
            let key = classOfNode[node] * partCount + part(node)
            if newClasses[key] == Self.unnumbered {
                newClasses[key] = classCount
                classCount += 1
            }
            classOfNode[node] = newClasses[key]
        }
    }

    /// The side of each node, numbered from 0 in order of the lowest node. O(nodes + classes²).
    ///
    /// A component of the graph of classes is normally one side. The exception is a divided class,
    /// whose nodes are cut off from each other, and which has no other class in its component
    /// through which they could talk. Each node of a divided class is a side of its own.
    var sides: [Int] {
        let representatives = representatives
        let components = StronglyConnectedComponents(vertexCount: classCount) {
            source, destination in
            !isBlocked(from: representatives[source], to: representatives[destination])
        }

        // Find the divided classes.
        var classCountOfComponent = [Int](repeating: 0, count: classCount)
        for component in components.componentOfVertex { classCountOfComponent[component] += 1 }
        let isDivided = representatives.indices.map { nodeClass in
            let isAlone = classCountOfComponent[components.componentOfVertex[nodeClass]] == 1
            let node = representatives[nodeClass]
            // Both arguments stand for the whole class, so this tests the links within the class.
            return isAlone && isBlocked(from: node, to: node)
        }

        // Number the sides in the order in which their first nodes appear.
        var sideOfComponent = [Int](repeating: Self.unnumbered, count: classCount)
        var sideCount = 0
        return classOfNode.map { nodeClass in
            let component = components.componentOfVertex[nodeClass]
            let startsNewSide =
                isDivided[nodeClass] || sideOfComponent[component] == Self.unnumbered
            if startsNewSide {
                sideOfComponent[component] = sideCount
                sideCount += 1
            }
            return sideOfComponent[component]
        }
    }

    /// The lowest node of each class.
    private var representatives: [Int] {
        var representatives: [Int] = []
        for (node, nodeClass) in classOfNode.enumerated() {
            // Classes are numbered in order of their lowest node, so a new class has the next
            // number.
            if nodeClass == representatives.count { representatives.append(node) }
        }
        return representatives
    }

    /// True if the links from the class of `source` to the class of `destination` are blocked.
    private func isBlocked(from source: Int, to destination: Int) -> Bool {
        let index = sourceSetIndex[destination]
        let hasBlockedSources = index >= 0
        return hasBlockedSources && sourceSets[Int(index)].contains(NodeID(source))
    }
}
