/// The deadlines of the timers of all nodes. Each node numbers its timers from 0.
///
/// An event stays in the simulation's queue when its timer is changed or cancelled. `Simulation`
/// therefore checks the deadline here before it fires a timer.
struct Timers: Sendable {
    private let nodeCount: Int
    /// A table with one row for each timer number, and one column for each node, stored row by row.
    /// The deadline of timer t of node i is at index t * `nodeCount` + i.
    private var deadlines: [Instant] = []
    /// The entry of a timer that is not set.
    private static let unset = Instant.distantFuture

    init(nodeCount: Int) {
        self.nodeCount = nodeCount
    }

    /// The number of rows, which is one more than the highest timer number in use so far.
    var count: Int { deadlines.count / nodeCount }

    /// The deadline of a node's timer; nil if it is not set.
    subscript(timer: Int, of node: NodeID) -> Instant? {
        get {
            let index = timer * nodeCount + node.index
            guard index < deadlines.count, deadlines[index] != Self.unset else { return nil }
            return deadlines[index]
        }
        set {
            while count <= timer { deadlines += repeatElement(Self.unset, count: nodeCount) }
            deadlines[timer * nodeCount + node.index] = newValue ?? Self.unset
        }
    }
}
