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

    /// Creates a search with one node per entry of `sourceSetIndex`. The links from
    /// `sourceSets[sourceSetIndex[i]]` to node i are blocked; an index of -1 blocks nothing.
    init(sourceSets: [NodeSet], sourceSetIndex: [Int32]) {
        self.sourceSets = sourceSets
        self.sourceSetIndex = sourceSetIndex
        classOfNode = Array(repeating: 0, count: sourceSetIndex.count)
        classCount = 1

        // Two nodes are alike as receivers if they have the same set of blocked sources.
        splitClasses(into: sourceSets.count + 1) { Int(sourceSetIndex[$0]) + 1 }

        // They are alike as senders if they are in the same sets.
        for set in sourceSets {
            let isEachNodeAlone = classCount >= sourceSetIndex.count
            if isEachNodeAlone { break }
            splitClasses(into: 2) { set.contains(NodeID($0)) ? 1 : 0 }
        }
    }

    /// Splits every class by the value of `part` for its nodes, 0..<`partCount`.
    private mutating func splitClasses(into partCount: Int, by part: (Int) -> Int) {
        // Entry `key` is the new class for one pair of old class and part; -1 until a node has it.
        var newClasses = [Int](repeating: -1, count: classCount * partCount)
        classCount = 0
        for node in classOfNode.indices {
            let key = classOfNode[node] * partCount + part(node)
            if newClasses[key] < 0 {
                newClasses[key] = classCount
                classCount += 1
            }
            classOfNode[node] = newClasses[key]
        }
    }

    /// The side of each node, numbered from 0 in order of the lowest node. O(nodes + classes²).
    ///
    /// Nodes of one class reach each other through any other class of their component. If the class
    /// is alone in its component, they reach each other only if the links within the class are
    /// open.
    var sides: [Int] {
        let representatives = representatives
        let components = StronglyConnectedComponents(vertexCount: classCount) {
            source, destination in
            !isBlocked(from: representatives[source], to: representatives[destination])
        }

        // A class is divided if its nodes do not reach each other, so that each is a side of its
        // own.
        var classCountOfComponent = [Int](repeating: 0, count: classCount)
        for component in components.componentOfVertex { classCountOfComponent[component] += 1 }
        let isDivided = representatives.indices.map { nodeClass in
            let isAlone = classCountOfComponent[components.componentOfVertex[nodeClass]] == 1
            let node = representatives[nodeClass]
            return isAlone && isBlocked(from: node, to: node)
        }

        // Number the sides in the order in which their first nodes appear.
        var sideOfComponent = [Int](repeating: -1, count: classCount)
        var sideCount = 0
        return classOfNode.map { nodeClass in
            let component = components.componentOfVertex[nodeClass]
            if !isDivided[nodeClass] && sideOfComponent[component] >= 0 {
                return sideOfComponent[component]
            }
            sideOfComponent[component] = sideCount
            sideCount += 1
            return sideCount - 1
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
        return index >= 0 && sourceSets[Int(index)].contains(NodeID(source))
    }
}
