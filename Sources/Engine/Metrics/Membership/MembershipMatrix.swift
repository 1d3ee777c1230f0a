/// The status that each node's failure detector gives to each other node, at one instant.
package struct MembershipMatrix: Hashable, Sendable {
    /// The membership list of one node. Any node that is in neither set counts as alive.
    package struct Row: Hashable, Sendable {
        package var suspects: NodeSet
        package var dead: NodeSet

        package init(suspects: NodeSet = NodeSet(), dead: NodeSet = NodeSet()) {
            self.suspects = suspects
            self.dead = dead
        }

        package func status(of node: NodeID) -> MemberStatus {
            if dead.contains(node) { return .dead }
            return suspects.contains(node) ? .suspect : .alive
        }
    }

    /// A probe whose ping has timed out, so that other nodes have been asked to ping the target.
    package struct IndirectProbe: Hashable, Sendable {
        package let source: NodeID
        package let target: NodeID
        package let helpers: [NodeID]
        /// The time at which the target becomes suspect unless it has answered.
        package let deadline: Instant
    }

    /// Entry i is the list of node i; nil if the node is down.
    package let rows: [Row?]
    /// The indirect probes of running nodes, earliest deadline first.
    package let probes: [IndirectProbe]
    /// The union of all rows: the nodes that at least one node suspects, or has declared dead.
    package let unionOfRows: Row
    /// The sides of a split brain; empty if there is none. Each side is ascending, and the sides
    /// are in the order of their first nodes.
    package let splitBrainSides: [[NodeID]]

    /// Creates the matrix. O(nodes²) in a split brain.
    package init(rows: [Row?], probes: [IndirectProbe] = []) {
        self.rows = rows
        self.probes = probes

        var union = Row()
        for case let row? in rows {
            if !row.suspects.isEmpty { union.suspects = union.suspects.union(row.suspects) }
            if !row.dead.isEmpty { union.dead = union.dead.union(row.dead) }
        }
        unionOfRows = union

        // If nobody is declared dead, all nodes are connected, so the search is not needed.
        let components = union.dead.isEmpty ? [] : Self.components(of: rows)
        let isSplitBrain = components.count > 1
        splitBrainSides = isSplitBrain ? components : []
    }

    /// True if no node suspects another node or has declared it dead.
    package var isAllAlive: Bool { unionOfRows.suspects.isEmpty && unionOfRows.dead.isEmpty }

    /// Returns the number of nodes that give `node` this status, without `node` itself.
    package func count(_ status: MemberStatus, of node: NodeID) -> Int {
        rows.indices.count { $0 != node.index && rows[$0]?.status(of: node) == status }
    }

    /// Returns the connected components of the live nodes, where two nodes are connected unless
    /// each has declared the other dead.
    private static func components(of rows: [Row?]) -> [[NodeID]] {
        var unassigned = rows.indices.filter { rows[$0] != nil }.map(NodeID.init)
        var components: [[NodeID]] = []
        while !unassigned.isEmpty {
            // A breadth-first search, in which `component[next...]` is the queue.
            var component = [unassigned.removeFirst()]
            var next = 0
            while next < component.count, !unassigned.isEmpty {
                let node = component[next]
                let deadToNode = rows[node.index]?.dead ?? NodeSet()
                // Move the nodes that are connected to `node` from `unassigned` to `component`, in
                // one pass: the closure appends each node that it tells `removeAll` to remove.
                unassigned.removeAll { other in
                    let areDeadToEachOther =
                        deadToNode.contains(other) && rows[other.index]?.status(of: node) == .dead
                    if areDeadToEachOther { return false }
                    component.append(other)
                    return true
                }
                next += 1
            }
            components.append(component.sorted())
        }
        return components
    }
}
