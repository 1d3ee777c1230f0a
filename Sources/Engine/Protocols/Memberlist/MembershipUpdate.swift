/// A gossiped claim about the status of a node.
struct MembershipUpdate: Hashable, Sendable {
    let status: MemberStatus
    let node: NodeID
    /// The incarnation number, which orders claims about the node. Only the node itself increases
    /// it, to refute a suspicion.
    let incarnation: Int
    /// The node that makes the claim.
    let source: NodeID

    /// The size in a memberlist packet in bytes, assuming node names of nine characters.
    var size: Int { status == .alive ? 67 : 47 }
}

extension [MembershipUpdate] {
    /// Decodes updates from the numbers of a control message; nil if they are malformed.
    init?(_ numbers: ArraySlice<Int>, nodeCount: Int) {
        guard numbers.count.isMultiple(of: 4) else { return nil }
        self = []
        reserveCapacity(numbers.count / 4)
        for index in stride(from: numbers.startIndex, to: numbers.endIndex, by: 4) {
            guard let status = MemberStatus(rawValue: numbers[index]),
                (0..<nodeCount).contains(numbers[index + 1]),
                (0..<Int.max).contains(numbers[index + 2]),
                (0..<nodeCount).contains(numbers[index + 3])
            else { return nil }
            append(
                MembershipUpdate(
                    status: status, node: NodeID(numbers[index + 1]),
                    incarnation: numbers[index + 2], source: NodeID(numbers[index + 3])))
        }
    }

    /// The updates, encoded as the numbers of a control message.
    var numbers: [Int] {
        var numbers: [Int] = []
        numbers.reserveCapacity(4 * count)
        for update in self {
            numbers.append(update.status.rawValue)
            numbers.append(update.node.index)
            numbers.append(update.incarnation)
            numbers.append(update.source.index)
        }
        return numbers
    }

    /// The bytes in a packet.
    var size: Int { reduce(0) { $0 + $1.size } }
}

/// The membership updates that wait to be gossiped, each up to the retransmit limit.
struct UpdateQueue: Sendable {
    private struct Item: Sendable {
        let update: MembershipUpdate
        /// The number of updates inserted before this update.
        let number: Int
    }

    /// The updates, bucketed by priority so that no packet needs a sort. Row 2k has the long
    /// (`alive`) updates that were sent k times, and row 2k + 1 the short updates. The newest come
    /// last.
    private var rows: [[Item]] = []
    private var count = 0
    private var insertionCount = 0

    var isEmpty: Bool { count == 0 }

    var estimatedBytes: Int { rows.reduce(rows.bufferBytes) { $0 + $1.bufferBytes } }

    /// Adds an update, which replaces any older update about the same node. O(updates).
    mutating func insert(_ update: MembershipUpdate) {
        for row in rows.indices {
            guard let index = rows[row].lastIndex(where: { $0.update.node == update.node }) else {
                continue
            }
            rows[row].remove(at: index)
            count -= 1
            break
        }
        while rows.count < 2 { rows.append([]) }
        rows[update.status == .alive ? 0 : 1].append(Item(update: update, number: insertionCount))
        insertionCount += 1
        count += 1
    }

    /// Returns the updates for a packet with `room` bytes: least-sent first, then longest, then
    /// newest. An update leaves the queue when it has been sent `limit` times.
    mutating func next(room: Int, limit: Int) -> [MembershipUpdate] {
        if isEmpty { return [] }
        var room = room
        var taken: [MembershipUpdate] = []
        var moves: [(row: Int, items: [Item])] = []
        for row in rows.indices {
            guard let size = rows[row].last?.update.size, size <= room else { continue }
            let items = Array(rows[row].suffix(room / size))
            // Replace an emptied row, or it would keep its peak capacity.
            if items.count == rows[row].count {
                rows[row] = []
            } else {
                rows[row].removeLast(items.count)
            }
            room -= size * items.count
            taken += items.reversed().lazy.map(\.update)
            moves.append((row + 2, items))
        }
        for (row, items) in moves { merge(items, into: row) }
        while rows.count > 2 * limit { count -= rows.removeLast().count }
        return taken
    }

    /// Merges `items`, which are sorted like a row, into `row`. They usually form a single run.
    private mutating func merge(_ items: [Item], into row: Int) {
        while rows.count <= row { rows.append([]) }
        var rest = items[...]
        var index = 0
        while let first = rest.first {
            while index < rows[row].count && rows[row][index].number < first.number { index += 1 }
            let limit = index < rows[row].count ? rows[row][index].number : .max
            let run = rest.prefix { $0.number < limit }
            rows[row].insert(contentsOf: run, at: index)
            rest.removeFirst(run.count)
        }
    }
}
