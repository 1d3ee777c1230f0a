/// Derives which transactions must precede which from the order of the elements in a key's list.
///
/// That *version order* is the longest list that was read from the key. If it is `[3, 4]`, these
/// edges are added to `anomalies.graph`:
///
///     kind         from                  to                    version
///     writeWrite   the appender of 3     the appender of 4     4
///     writeRead    the appender of 3     a reader of [3]       3
///     readWrite    a reader of [3]       the appender of 4     4
///
/// An edge's `version` is the element that a report names to explain the edge. `graph.add` adds
/// one edge, and `graph.connect` an edge from each of several sources to each of several targets.
///
/// Transactions and elements are `Int32` numbers. `log.elements` stores all lists that were read,
/// and `read.elements` is the range of one list.
extension ListAnalysis {
    /// The version order of one key.
    private struct ElementOrder {
        let elements: ArraySlice<Int32>
        /// The index of each element in the slice `elements`, which need not count from 0; the last
        /// index if it occurs twice.
        let positions: [Int32: Int]
        /// The appends of elements that are not in `elements`, and so come after all of them.
        let unseenWrites: [TransactionLog.Write]
    }

    /// Adds all dependencies that follow from one key, whose version order is `elements`.
    /// `appended` has every element that was appended to the key, whether or not it was read.
    mutating func addDependencies(
        of elements: ArraySlice<Int32>, appended: [Int32], reads: [Read]
    ) {
        let positions = Dictionary(zip(elements, elements.indices)) { _, last in last }
        var unseenWrites: [TransactionLog.Write] = []
        for element in appended {
            let isUnseen = positions[element] == nil
            guard isUnseen, let writer = appenderUnlessFailed(of: element) else { continue }
            unseenWrites.append((transaction: writer, version: element))
        }

        let order = ElementOrder(
            elements: elements, positions: positions, unseenWrites: unseenWrites)
        addWriteDependencies(in: order)
        addReadDependencies(of: reads, in: order)
    }

    /// Orders the appender of each element before the appender of the next, and the last appender
    /// before the unseen writes.
    private mutating func addWriteDependencies(in order: ElementOrder) {
        for (element, next) in zip(order.elements, order.elements.dropFirst()) {
            // An element that occurs twice counts only at its last position. In `[1, 2, 1]`, the
            // pair (2, 1) is adjacent, and the pair (1, 2) is not.
            let areAdjacent = order.positions[next] == order.positions[element, default: 0] + 1
            guard areAdjacent, let writer = appenderUnlessFailed(of: element),
                let nextWriter = appenderUnlessFailed(of: next)
            else { continue }
            anomalies.graph.add(.writeWrite, from: writer, to: nextWriter, version: next)
        }

        if let last = order.elements.last, let lastWriter = appenderUnlessFailed(of: last) {
            anomalies.graph.connect(.writeWrite, from: [lastWriter], to: order.unseenWrites)
        }
    }

    /// Orders each reader after the appender of its last element, and before the appender of the
    /// first element that it missed. A reader of the whole order missed only the unseen writes.
    private mutating func addReadDependencies(of reads: [Read], in order: ElementOrder) {
        var readersOfWholeOrder: [Int32] = []
        for read in reads {
            let reader = read.transaction

            // A reader of an empty list missed the very first element.
            var firstMissedPosition = order.elements.startIndex
            if let last = log.elements[read.elements].last {
                if let writer = appenderUnlessFailed(of: last) {
                    anomalies.graph.add(.writeRead, from: writer, to: reader, version: last)
                }
                // If the last element is not in the version order, its successor is unknown.
                guard let position = order.positions[last] else { continue }
                firstMissedPosition = position + 1
            }

            guard firstMissedPosition < order.elements.endIndex else {
                readersOfWholeOrder.append(reader)
                continue
            }
            let missed = order.elements[firstMissedPosition]
            if let writer = appenderUnlessFailed(of: missed) {
                anomalies.graph.add(.readWrite, from: reader, to: writer, version: missed)
            }
        }
        anomalies.graph.connect(.readWrite, from: readersOfWholeOrder, to: order.unseenWrites)
    }
}
