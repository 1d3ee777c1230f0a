import Engine

/// The input of a plan, and the types for its arcs and lines.
extension LinkPlan {
    struct Input: Equatable, Sendable {
        /// Entry i has the cells of node i. The boxes of services follow those of the nodes. If the
        /// picture shows groups of nodes, their frames take the place of the nodes.
        var boxes: [Rect]
        /// Entry i holds the nodes that node i sends to; empty to draw no links.
        var neighbors: [[NodeID]]
        var bounds: Rect
        var glyphs = GlyphSet.braille
        var names = NodeNames()
        /// The number of children per node, if the boxes form a tree in heap order: level by
        /// level, each from left to right.
        var arity: Int?
        /// Entry i is the place of node i in heap order, which differs from i after a node has been
        /// removed. If the array is empty, each node's place is its index.
        var placesInTree: [Int] = []
        /// True for the heap topology, in which node i sends to (2i+1) mod n and (2i+2) mod n. It
        /// counts as directed even if it is so small that each arc has a reverse.
        var isHeap = false
        /// True if the boxes form a chain that winds through the rows like a snake.
        var isSerpentine = false
        /// The arcs that edits of the topology have added. They are routed last, and get a line
        /// even where other arcs are left out.
        var addedArcs: Set<Arc> = []
        /// True while the nodes glide to a new layout. Then all lines are straight, and may pass
        /// behind nodes. This takes precedence over `linksMayChangeEachFrame`.
        var isMoving = false
        /// True if the links may change from frame to frame. The plan then makes no detours, whose
        /// course depends on the other lines, and would jump as those come and go.
        var linksMayChangeEachFrame = false
    }

    /// One direction of a link, between the nodes with these indices.
    struct Arc: Hashable, Sendable {
        let source: Int
        let destination: Int

        init(_ source: Int, _ destination: Int) {
            self.source = source
            self.destination = destination
        }

        init(from source: NodeID, to destination: NodeID) {
            self.init(source.index, destination.index)
        }
    }

    /// One line, for the arc from `source` to `destination` and perhaps the reverse arc.
    struct Link: Sendable {
        let source: NodeID
        let destination: NodeID
        /// True if the line also stands for the reverse arc.
        let isMutual: Bool
        let route: LinkRoute
        var isAdded = false

        /// Returns the route as seen from `end`, which is one of its two nodes.
        func route(from end: NodeID) -> LinkRoute {
            end == source ? route : LinkRoute(reversing: route)
        }
    }
}
