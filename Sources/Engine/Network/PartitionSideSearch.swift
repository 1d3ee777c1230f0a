/// A search for the sides of a partition, for `BlockedLinks`. Nodes are on the same side if they
/// reach each other in both directions, so the sides are the strongly connected components of the
/// unblocked links.
///
/// The search first groups the nodes into *classes*. Nodes are in one class if they are blocked
/// from hearing the same senders, and from sending to the same receivers. It then searches the
/// graph of the classes. There are usually few, however large the cluster is:
///
///     blocked links              classes   sides
///     those between two halves   2         2
///     all                        1         one for each node
///
/// As the second row shows, the nodes of a class need not reach each other. Such a class is
/// *scattered*.
struct PartitionSideSearch {
    /// The sets of senders whose messages to some node are blocked. Nodes can share a set.
    private let blockedSenderSets: [NodeSet]
    /// For each node, the index in `blockedSenderSets` of the senders that it cannot hear; -1 if it
    /// hears all.
    private let setIndexOfReceiver: [Int32]
    /// The class of each node, numbered from 0 in order of the lowest node.
    private var classOfNode: [Int]
    private var classCount: Int

    private static let unnumbered = -1

    /// Creates a search with one node per entry of `sourceSetIndex`. The links from
    /// `sourceSets[sourceSetIndex[i]]` to node i are blocked; an index of -1 blocks nothing.
    init(sourceSets: [NodeSet], sourceSetIndex: [Int32]) {
        blockedSenderSets = sourceSets
        setIndexOfReceiver = sourceSetIndex
        classOfNode = Array(repeating: 0, count: sourceSetIndex.count)
        classCount = 1

        // All nodes start in one class. First separate those that differ as receivers: they have
        // different blocked senders. Adding 1 turns the index -1 into key 0.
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
    /// A component of the graph of classes is one side, unless it is a scattered class. Each node
    /// of such a class is a side of its own.
    var sides: [Int] {
        let representatives = findRepresentatives()
        let componentOfClass = StronglyConnectedComponents(vertexCount: classCount) {
            source, destination in
            areLinksOpen(
                fromClassOf: representatives[source], toClassOf: representatives[destination])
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
            return isOnlyClass && !areLinksOpen(withinClassOf: node)
        }
    }

    /// Returns the lowest node of each class. Any node can stand for its class in a test of links.
    private func findRepresentatives() -> [Int] {
        var representatives: [Int] = []
        for (node, nodeClass) in classOfNode.enumerated() {
            // Classes are numbered in order of their lowest node, so a new class has the next
            // number.
            if nodeClass == representatives.count { representatives.append(node) }
        }
        return representatives
    }

    private func areLinksOpen(withinClassOf node: Int) -> Bool {
        areLinksOpen(fromClassOf: node, toClassOf: node)
    }

    private func areLinksOpen(fromClassOf source: Int, toClassOf destination: Int) -> Bool {
        let index = setIndexOfReceiver[destination]
        let hearsAll = index < 0
        return hearsAll || !blockedSenderSets[Int(index)].contains(NodeID(source))
    }
}
