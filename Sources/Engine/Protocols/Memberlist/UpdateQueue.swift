/// The membership updates that a `SWIMNode` has yet to gossip, each in a limited number of packets.
///
/// A packet takes the least-sent updates first, then the longest, then the newest. Updates have
/// two sizes: `alive` is long, and any other is short. So that no packet needs a sort, the updates
/// are kept in rows in that order:
///
///     row 0: long, never sent      row 2: long, sent once      …
///     row 1: short, never sent     row 3: short, sent once     …
///
/// A packet takes updates from the ends of the rows, and each of them then moves on by two rows.
struct UpdateQueue: Sendable {
    private struct Item: Sendable {
        let update: MembershipUpdate
        /// The number of updates inserted before this update, so a newer update has a higher value.
        let serial: Int
    }

    private static let rowsPerSend = 2
    private static let rowOfNewLongUpdates = 0
    private static let rowOfNewShortUpdates = 1

    /// The updates. Within a row, all have the same size, and the newest come last.
    private var rows: [[Item]] = []
    private var count = 0
    private var insertionCount = 0

    var isEmpty: Bool { count == 0 }

    var estimatedBytes: Int { rows.reduce(rows.bufferBytes) { $0 + $1.bufferBytes } }

    /// Adds an update, which replaces any older update about the same node. O(updates).
    mutating func insert(_ update: MembershipUpdate) {
        // Remove the older update. The queue has at most one for each node.
        for row in rows.indices {
            guard let index = rows[row].lastIndex(where: { $0.update.node == update.node }) else {
                continue
            }
            rows[row].remove(at: index)
            count -= 1
            break
        }

        while rows.count < Self.rowsPerSend { rows.append([]) }
        let row = update.status == .alive ? Self.rowOfNewLongUpdates : Self.rowOfNewShortUpdates
        rows[row].append(Item(update: update, serial: insertionCount))
        insertionCount += 1
        count += 1
    }

    /// Returns the updates for a packet with `room` bytes. An update leaves the queue when it has
    /// been sent `limit` times.
    mutating func takeForPacket(room: Int, limit: Int) -> [MembershipUpdate] {
        if isEmpty { return [] }

        // 1. Take as many updates from the end of each row as still fit.
        var room = room
        var taken: [MembershipUpdate] = []
        var moves: [(row: Int, items: [Item])] = []
        for row in rows.indices {
            guard let size = rows[row].last?.update.size, size <= room else { continue }
            let items = Array(rows[row].suffix(room / size))
            // An emptied row gets a new array, because `removeLast` would not free its memory.
            if items.count == rows[row].count {
                rows[row] = []
            } else {
                rows[row].removeLast(items.count)
            }
            room -= size * items.count
            taken += items.reversed().lazy.map(\.update)
            moves.append((row + Self.rowsPerSend, items))
        }

        // 2. Count them as sent by moving them on. Had step 1 done so, it could have met them
        // again in their new rows, and put them in the packet twice.
        for (row, items) in moves { merge(items, into: row) }

        // 3. Drop the rows of the updates that have reached the limit.
        while rows.count > Self.rowsPerSend * limit { count -= rows.removeLast().count }
        return taken
    }

    /// Merges `items` into `row`. Both are sorted by `serial`, and the row stays sorted.
    ///
    /// Items that belong in the same gap of the row, which usually all do, are inserted at once.
    /// For the row `1 5 9`, the items `2 3 7` are inserted as the runs `2 3` and `7`.
    private mutating func merge(_ items: [Item], into row: Int) {
        while rows.count <= row { rows.append([]) }

        var rest = items[...]
        var index = 0
        while let first = rest.first {
            // Find the gap for `first`, and then all the items that belong in that gap.
            while index < rows[row].count && rows[row][index].serial < first.serial { index += 1 }
            let serialAfterGap = index < rows[row].count ? rows[row][index].serial : .max
            let run = rest.prefix { $0.serial < serialAfterGap }
            rows[row].insert(contentsOf: run, at: index)
            rest.removeFirst(run.count)
        }
    }
}
