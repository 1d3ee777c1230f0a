/// An entry of a heap that is ordered by time, and then by rank.
///
/// A heap alone returns entries with equal times in no particular order. The rank makes them leave
/// in the order in which they were inserted.
struct Ranked<Entry: Sendable>: Comparable, Sendable {
    let entry: Entry
    /// The time at which the entry is due, in microseconds.
    let time: Int64
    /// A number that grows with each insertion. No two entries of a heap have the same rank, so the
    /// rank alone decides equality.
    let rank: Int

    static func < (left: Self, right: Self) -> Bool {
        (left.time, left.rank) < (right.time, right.rank)
    }

    static func == (left: Self, right: Self) -> Bool { left.rank == right.rank }
}
