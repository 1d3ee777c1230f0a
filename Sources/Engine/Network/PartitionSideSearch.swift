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
        // different source sets. Adding 1 turns the index -1 into key 0.
        splitClasses(into: sourceSets.count + 1) { node in Int(sourceSetIndex[node]) + 1 }

        // Then separate those that differ as senders: one is in a set, and the other is not.
        for set in sourceSets {
            let isEachNodeAlone = classCount >= sourceSetIndex.count
            if isEachNodeAlone { break }
            splitClasses(into: 2) { node in set.contains(NodeID(node)) ? 1 : 0 }
        }
    }

    /// Splits every class, so that two nodes stay together only if they have the same key. `key`
    /// takes the index of a node, and returns a number in 0..<`keyCount`.
    private mutating func splitClasses(into keyCount: Int, by key: (Int) -> Int) {
        // A table of the new classes, with a row for each old class and a column for each key.
        var newClasses = [Int](repeating: Self.unnumbered, count: classCount * keyCount)
        classCount = 0
        for node in classOfNode.indices {
            let cell = classOfNode[node] * keyCount + key(node)
            if newClasses[cell] == Self.unnumbered {
                newClasses[cell] = classCount
                classCount += 1
            }
            classOfNode[node] = newClasses[cell]
        }
    }

    /// The side of each node, numbered from 0 in order of the lowest node. O(nodes + classes²).
    ///
    /// A component of the graph of classes is one side, unless it is a *scattered* class: a class
    /// whose nodes cannot reach each other. Each node of such a class is a side of its own.
    var sides: [Int] {
        let representatives = representatives
        let componentOfClass = StronglyConnectedComponents(vertexCount: classCount) {
            source, destination in
            isOpen(fromClassOf: representatives[source], toClassOf: representatives[destination])
        }.componentOfVertex
        let isScattered = findScatteredClasses(representatives, componentOfClass: componentOfClass)

        // Number the sides in the order in which their first nodes appear.
        var sideOfComponent = [Int](repeating: Self.unnumbered, count: classCount)
        var sideCount = 0
        return classOfNode.map { nodeClass in
            let component = componentOfClass[nodeClass]
            let startsNewSide =
                isScattered[nodeClass] || sideOfComponent[component] == Self.unnumbered
            if startsNewSide {
                sideOfComponent[component] = sideCount
                sideCount += 1
            }
            return sideOfComponent[component]
        }
    }

    /// Returns true for each class whose nodes reach each other neither directly nor through
    /// another class of their component.
    private func findScatteredClasses(_ representatives: [Int], componentOfClass: [Int]) -> [Bool] {
        var classCountOfComponent = [Int](repeating: 0, count: classCount)
        for component in componentOfClass { classCountOfComponent[component] += 1 }

        return zip(representatives, componentOfClass).map { node, component in
            let isOnlyClass = classCountOfComponent[component] == 1
            return isOnlyClass && !isOpen(fromClassOf: node, toClassOf: node)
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

    /// True if messages pass from the class of the node `source` to the class of the node
    /// `destination`. For one and the same class, it tests the links between its nodes.
    private func isOpen(fromClassOf source: Int, toClassOf destination: Int) -> Bool {
        let index = sourceSetIndex[destination]
        let hasBlockedSources = index >= 0
        return !hasBlockedSources || !sourceSets[Int(index)].contains(NodeID(source))
    }
}
