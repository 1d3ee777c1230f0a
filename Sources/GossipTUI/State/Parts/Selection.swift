import Drawing
import Engine

/// The node and the value that the user looks at, and the link that is being drawn.
struct Selection: Hashable {
    /// A drag with the mouse. All members are nil while the button is up.
    struct Drag: Hashable {
        /// The node on which the button was pressed.
        var node: NodeID?
        /// The press, if it was in the cluster's picture.
        var start: Mouse?
        /// The pointer's cell in the picture while it is dragged from a node, and the node there.
        var pointer: Point?
        var target: NodeID?
    }

    /// The node that `b`, `x` and `z` act upon.
    var node: NodeID
    /// True once the user has selected a node or acted on it. Before that, no node is marked.
    var isMarked = false
    /// The value that the dashboard has chosen for the map; nil for none.
    var focus: ValueID?
    /// The value whose path the user has asked for; nil for none.
    var followedValue: ValueID?
    /// True if `followedValue` stays, instead of moving on with the focus.
    var isPinned = false
    /// The node that a key has marked as one end of a link; nil for none.
    var linkStart: NodeID?
    @Indirect var drag = Drag()

    /// Returns the part for a new run of `nodeCount` nodes, which keeps only the node.
    func next(nodeCount: Int) -> Selection {
        Selection(node: NodeID(min(node.index, nodeCount - 1)), isMarked: isMarked)
    }

    // MARK: Nodes

    /// The node that pictures mark; nil for none.
    var markedNode: NodeID? { isMarked ? node : nil }

    mutating func mark(_ node: NodeID) {
        self.node = node
        isMarked = true
    }

    /// The rubber band of the link that is being drawn; nil if none is.
    var linkDraft: LinkDraft? {
        if let source = drag.node, let pointer = drag.pointer {
            return LinkDraft(from: source, to: drag.target, pointer: pointer)
        }
        return linkStart.map { LinkDraft(from: $0, to: node) }
    }

    // MARK: Values

    /// The value that the map and the panes show; nil for none.
    var value: ValueID? { followedValue ?? focus }
}
