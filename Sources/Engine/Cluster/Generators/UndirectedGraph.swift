/// An undirected graph under construction, without self-loops and parallel links.
struct UndirectedGraph {
    private(set) var neighbors: [[NodeID]]

    init(nodeCount: Int) { neighbors = Array(repeating: [], count: nodeCount) }

    init(neighbors: [[NodeID]]) { self.neighbors = neighbors }

    /// The finished graph, with ascending lists.
    var graph: TopologyGraph { TopologyGraph(neighbors: neighbors.map { $0.sorted() }) }

    /// Returns true if the nodes differ and have no link yet. O(degree of `one`).
    func canLink(_ one: Int, _ other: Int) -> Bool {
        one != other && !neighbors[one].contains(NodeID(other))
    }

    /// Links two different nodes that have no link yet.
    mutating func link(_ one: Int, _ other: Int) {
        neighbors[one].append(NodeID(other))
        neighbors[other].append(NodeID(one))
    }

    mutating func linkIfPossible(_ one: Int, _ other: Int) {
        if canLink(one, other) { link(one, other) }
    }

    mutating func unlink(_ one: Int, _ other: Int) {
        neighbors[one].removeAll { $0.index == other }
        neighbors[other].removeAll { $0.index == one }
    }
}
