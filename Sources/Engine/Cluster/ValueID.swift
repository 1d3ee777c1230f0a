/// The number of a broadcast value, counted from 0 in order of appearance.
///
/// The engine knows values only by this number. A program that exchanges real messages maps the
/// number to the value's JSON.
public struct ValueID: Hashable, Comparable, Sendable {
    /// The number in 32 bits, to save memory.
    public let rawValue: Int32

    /// Creates the identifier of the value with this number.
    public init(_ index: Int) {
        rawValue = Int32(index)
    }

    /// The number as an index for arrays with one entry per value.
    public var index: Int { Int(rawValue) }

    /// Returns true if `left` has the lower number.
    public static func < (left: ValueID, right: ValueID) -> Bool { left.rawValue < right.rawValue }
}

extension ValueID: CustomStringConvertible {
    /// The value's number as text.
    public var description: String { "\(rawValue)" }
}
