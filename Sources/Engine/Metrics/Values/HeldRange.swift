/// Consecutive values that the same nodes hold. The dashboard gets the holders of many values as a
/// list of such ranges, such as "0...41 at all nodes, 42...45 at n0 and n1".
package struct HeldRange: Hashable, Sendable {
    /// The numbers of the values.
    package var values: ClosedRange<Int>
    package let holders: NodeSet
    /// The holders that are only presumed to have the values: their messages suggest it, but no
    /// read has confirmed it. Always empty for simulated nodes.
    package let presumedHolders: NodeSet

    package init(values: ClosedRange<Int>, holders: NodeSet, presumedHolders: NodeSet = NodeSet()) {
        self.values = values
        self.holders = holders
        self.presumedHolders = presumedHolders
    }
}

extension [HeldRange] {
    /// Adds a value that is newer than all others, extending the last range if possible.
    package mutating func add(_ spread: ValueSpread) {
        let index = spread.value.index
        if let last, last.values.upperBound == index - 1, last.holders == spread.holders,
            last.presumedHolders == spread.presumedHolders
        {
            self[count - 1].values = last.values.lowerBound...index
        } else {
            append(
                HeldRange(
                    values: index...index, holders: spread.holders,
                    presumedHolders: spread.presumedHolders))
        }
    }
}
