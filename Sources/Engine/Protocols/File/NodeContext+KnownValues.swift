/// The upkeep of `knownValueCount`, a node's estimate of the number of values so far. The
/// `RunawayLimits` grow with it, so that a protocol file may do more work in a run with more
/// values.
///
/// Values are numbered from 0, and the count is one more than the highest number that the node has
/// heard of, even if a message only named that value.
extension NodeContext {
    mutating func raiseKnownValueCount(for value: ValueID) {
        knownValueCount = max(knownValueCount, value.index + 1)
    }

    /// Raises the count for the `values` that a message carries, and for those that it only names.
    mutating func raiseKnownValueCount(for values: [ValueID], _ control: ControlMessage?) {
        for value in values { raiseKnownValueCount(for: value) }
        for value in control?.namedValues ?? [] { raiseKnownValueCount(for: value) }
    }
}
