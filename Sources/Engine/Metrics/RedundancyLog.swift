/// The redundant copies of the newest values at each node: messages that brought the node a value
/// that it already had. `WatchLog` keeps them for the dashboard.
///
/// `countDelivery` first counts every copy as redundant, and `countUseful` takes a copy back when
/// the node learns the value from it. The counts are in two rings, in which `begin` gives the
/// place of the oldest value to a new value.
struct RedundancyLog: Sendable {
    /// The largest cluster in which copies are counted for each node.
    private static let maxNodeCount = 1_024
    /// The number of counters that are kept, for all values and nodes together.
    private static let capacity = 32_768
    /// The number of `newestValues`. Only these have `totals`, and are looked up in a message with
    /// a node's whole set.
    private static let fullSetDepth = 32

    private let nodeCount: Int
    /// The number of values that are kept; 0 in a large cluster.
    private let valueCapacity: Int
    /// A ring with a row of `nodeCount` counters for each value. A counter wraps on overflow.
    private var counts: [UInt16] = []
    /// A ring with the copies of each of the `newestValues` at all nodes together.
    private var totals = [Int](repeating: 0, count: fullSetDepth)
    /// The number of values so far.
    private var valueCount = 0

    init(nodeCount: Int) {
        self.nodeCount = nodeCount
        valueCapacity = (1...Self.maxNodeCount).contains(nodeCount) ? Self.capacity / nodeCount : 0
    }

    /// The numbers of the values that have a `total`.
    var newestValues: Range<Int> { max(0, valueCount - Self.fullSetDepth)..<valueCount }

    /// Makes room for a new value.
    mutating func begin(_ value: ValueID) {
        while valueCount <= value.index {
            defer { valueCount += 1 }
            totals[valueCount % Self.fullSetDepth] = 0
            guard valueCapacity > 0 else { continue }

            // Clear the value's row. Until the ring is full, `old` is empty and the row is added.
            let start = (valueCount % valueCapacity) * nodeCount
            let old = start..<min(start + nodeCount, counts.count)
            counts.replaceSubrange(old, with: repeatElement(0, count: nodeCount))
        }
    }

    /// Counts the values in a delivered message as redundant, until `countUseful` says otherwise.
    ///
    /// Anti-entropy repeats whole sets for ever, so these count only for the newest values.
    @inline(__always)
    mutating func countDelivery(of content: Message.Content, to node: NodeID) {
        switch content.payload {
        case .one(let value): count(value, at: node)
        case .batch(let values), .difference(let values, _):
            for value in values { count(value, at: node) }
        case .all(let values):
            for index in newestValues where values.contains(ValueID(index)) {
                count(ValueID(index), at: node)
            }
        case .digest: break
        }
    }

    /// Takes back the copy from which `node` has just learned `value`.
    @inline(__always)
    mutating func countUseful(_ value: ValueID, at node: NodeID) {
        addToTotal(-1, of: value)
        guard let start = start(of: value) else { return }
        let index = start + node.index
        if counts[index] > 0 { counts[index] -= 1 }
    }

    /// The redundant copies of `value`, by node; empty if they are not kept.
    subscript(value: ValueID) -> [Int] {
        guard let start = start(of: value) else { return [] }
        return counts[start..<start + nodeCount].map(Int.init)
    }

    /// Returns the redundant copies of one of the `newestValues` at all nodes.
    func total(of value: ValueID) -> Int { max(0, totals[value.index % Self.fullSetDepth]) }

    @inline(__always)
    private mutating func addToTotal(_ count: Int, of value: ValueID) {
        if newestValues.contains(value.index) { totals[value.index % Self.fullSetDepth] += count }
    }

    @inline(__always)
    private mutating func count(_ value: ValueID, at node: NodeID) {
        addToTotal(1, of: value)
        if let start = start(of: value) { counts[start + node.index] &+= 1 }
    }

    /// Returns the index of the first counter of `value`; nil if the value is not kept.
    @inline(__always)
    private func start(of value: ValueID) -> Int? {
        guard value.index < valueCount, value.index >= valueCount - valueCapacity else {
            return nil
        }
        return (value.index % valueCapacity) * nodeCount
    }
}
