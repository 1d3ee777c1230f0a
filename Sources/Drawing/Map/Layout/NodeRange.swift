import Engine

/// Consecutive values that one node holds, such as the `0-4` in its value set `{0-4 7}`.
///
/// The cluster records its values the other way round, in each `HeldRange`.
struct NodeRange {
    var values: ClosedRange<Int>
    /// True if the node is only presumed to hold the values: it is a real node that has received
    /// them in a message, but has not yet returned them to a client.
    let isPresumed: Bool
}

extension [HeldRange] {
    /// Returns the values of `node` in as few ranges as possible, ascending. With
    /// `separatesPresumed`, the values that it is only presumed to hold have their own ranges.
    func values(of node: NodeID, separatesPresumed: Bool) -> [NodeRange] {
        var held: [NodeRange] = []
        for range in self where range.holders.contains(node) {
            let isPresumed = separatesPresumed && range.presumedHolders.contains(node)
            if let last = held.last, last.isPresumed == isPresumed,
                last.values.upperBound + 1 == range.values.lowerBound
            {
                held[held.count - 1].values = last.values.lowerBound...range.values.upperBound
            } else {
                held.append(NodeRange(values: range.values, isPresumed: isPresumed))
            }
        }
        return held
    }
}
