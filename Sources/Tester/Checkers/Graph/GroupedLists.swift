/// Lists indexed by a group number, stored in two flat arrays.
///
/// The lists `[a, b]`, `[]` and `[c]` have the `members` `[a, b, c]` and the `starts`
/// `[0, 2, 2, 3]`.
struct GroupedLists<Member> {
    /// The index of each list's first member, followed by the number of members.
    let starts: [Int32]
    /// All members, list by list.
    let members: [Member]

    /// Groups `members` by a number below `count`, with a counting sort. O(members + count).
    init(_ members: [Member], count: Int, by group: (Member) -> Int32) {
        // A list starts at the total size of the lists before it.
        var starts = [Int32](repeating: 0, count: count + 1)
        for member in members { starts[Int(group(member)) + 1] += 1 }
        for number in 0..<count { starts[number + 1] += starts[number] }

        var nextFreeIndex = starts
        var sorted = members
        for member in members {
            let number = Int(group(member))
            sorted[Int(nextFreeIndex[number])] = member
            nextFreeIndex[number] += 1
        }

        self.starts = starts
        self.members = sorted
    }

    /// The members of a group, in their original order.
    subscript(group: Int32) -> [Member] {
        Array(members[Int(starts[Int(group)])..<Int(starts[Int(group) + 1])])
    }
}
