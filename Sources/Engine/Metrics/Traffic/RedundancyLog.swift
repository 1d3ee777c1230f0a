/// The redundant copies of the newest values at each node, for the dashboard.
///
/// When a message arrives, it is not known yet whether the node needs its values. So
/// `countDelivery` counts each copy as redundant, and `countUseful` takes a copy back when the node
/// learns the value from it.
///
/// The counts are in two rings. In each, `begin` gives the place of the oldest value to a new one:
///
///     countsByNode   a row for each of the last `rowCount` values, with a counter for each node
///     totals         one sum over all nodes for each of the `newestValues`
struct RedundancyLog: Sendable {
    /// The largest cluster in which copies are counted for each node.
    private static let maxNodeCount = 1_024
    /// The largest size of `countsByNode`. A larger cluster therefore has rows for fewer values.
    private static let maxCounterCount = 32_768
    private static let newestValueLimit = 32

    private let nodeCount: Int
    /// The number of values that are counted by node; 0 in a cluster beyond `maxNodeCount`.
    private let rowCount: Int
    /// A ring with a row of `nodeCount` counters for each value. A counter wraps on overflow.
    private var countsByNode: [UInt16] = []
    /// A ring with the copies of each of the `newestValues` at all nodes together.
    private var totals = [Int](repeating: 0, count: newestValueLimit)
    private var valueCount = 0

    init(nodeCount: Int) {
        self.nodeCount = nodeCount
        let countsEachNode = (1...Self.maxNodeCount).contains(nodeCount)
        rowCount = countsEachNode ? Self.maxCounterCount / nodeCount : 0
    }

    /// The numbers of the values that have a `total`.
    var newestValues: Range<Int> { max(0, valueCount - Self.newestValueLimit)..<valueCount }

    mutating func begin(_ value: ValueID) {
        while valueCount <= value.index {
            clearCounters(ofValue: valueCount)
            valueCount += 1
        }
    }

    private mutating func clearCounters(ofValue number: Int) {
        totals[number % Self.newestValueLimit] = 0
        guard rowCount > 0 else { return }

        let start = (number % rowCount) * nodeCount
        let zeros = repeatElement(UInt16(0), count: nodeCount)
        let isRingFull = number >= rowCount
        if isRingFull {
            countsByNode.replaceSubrange(start..<start + nodeCount, with: zeros)
        } else {
            countsByNode.append(contentsOf: zeros)
        }
    }

    /// Counts the values in a delivered message as redundant, until `countUseful` says otherwise.
    ///
    /// An anti-entropy message with a node's whole set repeats every old value, for as long as the
    /// run lasts. Of such a message, only the `newestValues` are counted.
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
        guard let start = rowStart(of: value) else { return }

        // The counter may be 0: an older value that came in a whole set was not counted.
        let index = start + node.index
        if countsByNode[index] > 0 { countsByNode[index] -= 1 }
    }

    /// The redundant copies of `value`, by node; empty if they are not kept.
    subscript(value: ValueID) -> [Int] {
        guard let start = rowStart(of: value) else { return [] }
        return countsByNode[start..<start + nodeCount].map(Int.init)
    }

    /// Returns the redundant copies of one of the `newestValues` at all nodes.
    func total(of value: ValueID) -> Int { max(0, totals[value.index % Self.newestValueLimit]) }

    @inline(__always)
    private mutating func addToTotal(_ count: Int, of value: ValueID) {
        if newestValues.contains(value.index) {
            totals[value.index % Self.newestValueLimit] += count
        }
    }

    @inline(__always)
    private mutating func count(_ value: ValueID, at node: NodeID) {
        addToTotal(1, of: value)
        if let start = rowStart(of: value) { countsByNode[start + node.index] &+= 1 }
    }

    /// Returns the index in `countsByNode` at which the row of `value` begins; nil if it has none.
    @inline(__always)
    private func rowStart(of value: ValueID) -> Int? {
        let oldestWithRow = valueCount - rowCount
        guard value.index < valueCount, value.index >= oldestWithRow else { return nil }
        return (value.index % rowCount) * nodeCount
    }
}
