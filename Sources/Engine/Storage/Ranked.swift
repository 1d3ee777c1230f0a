/// An entry of a heap of future events or timers, which is ordered by time, and then by rank.
///
/// A heap alone returns entries with equal times in no particular order. The rank makes them leave
/// in the order in which they were inserted.
struct Ranked<Entry: Sendable>: Comparable, Sendable {
    let entry: Entry
    /// The time at which the entry is due, in microseconds.
    let time: Int64
    /// The value of a counter of insertions. It is unique in a heap, so it also decides equality.
    let rank: Int

    static func < (left: Self, right: Self) -> Bool {
        (left.time, left.rank) < (right.time, right.rank)
    }

    static func == (left: Self, right: Self) -> Bool { left.rank == right.rank }
}
