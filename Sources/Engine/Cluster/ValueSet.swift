/// A set of broadcast values, such as those that a node holds. It stores one bit per `ValueID`, and
/// iterates in ascending order. Copies share storage until one of them changes.
public struct ValueSet: Hashable, Sendable, Sequence {
    /// An iterator over the values in ascending order.
    public struct Iterator: IteratorProtocol {
        fileprivate var numbers: BitSet.Iterator

        /// Returns the next value; nil after the last value.
        public mutating func next() -> ValueID? { numbers.next().map(ValueID.init) }
    }

    private var bits = BitSet()

    /// Creates an empty set.
    public init() {}

    /// Creates a set of `values`.
    public init(_ values: some Sequence<ValueID>) {
        for value in values { _ = insert(value) }
    }

    init(_ bits: BitSet) { self.bits = bits }

    /// The number of values in the set. O(highest value / 64).
    public var count: Int { bits.count }

    /// Returns the number of values below `limit`, which is 0 or more. O(limit / 64).
    public func count(below limit: Int) -> Int { bits.count(below: limit) }

    var bufferBytes: Int { bits.bufferBytes }

    /// The set as 64-bit words. Bit i of word w is value 64 * w + i.
    var words: [UInt64] { bits.words }

    /// True if the set is empty.
    public var isEmpty: Bool { bits.isEmpty }

    /// True if the set contains `value`.
    public func contains(_ value: ValueID) -> Bool { bits.contains(value.index) }

    /// Adds `value`; returns true if the set did not contain it.
    @inline(__always)
    public mutating func insert(_ value: ValueID) -> Bool { bits.insert(value.index) }

    mutating func remove(_ value: ValueID) { bits.remove(value.index) }

    /// Returns the values that are in this set but not in `other`. O(highest value / 64).
    public func subtracting(_ other: ValueSet) -> ValueSet {
        ValueSet(bits.combined(other.bits) { $0 & ~$1 })
    }

    /// Returns an iterator over the values in ascending order.
    public func makeIterator() -> Iterator { Iterator(numbers: BitSet.Iterator(bits)) }
}
