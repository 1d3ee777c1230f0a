/// The membership updates that a `SWIMNode` has yet to gossip, each up to the retransmit limit.
///
/// A packet takes the least-sent updates first, then the longest, then the newest. So that no
/// packet needs a sort, the updates are kept in rows in that order:
///
///     row 0: long (`alive`), never sent     row 2: long, sent once      …
///     row 1: short, never sent              row 3: short, sent once     …
///
/// A packet takes updates from the ends of the rows, and each of them then moves down two rows.
struct UpdateQueue: Sendable {
    private struct Item: Sendable {
        let update: MembershipUpdate
        /// The number of updates inserted before this update.
        let number: Int
    }

    /// The number of rows for each number of sends: one for long updates, and one for short.
    private static let rowsPerSend = 2

    /// The updates. Within a row, all have the same size, and the newest come last.
    private var rows: [[Item]] = []
    /// The number of updates in all rows.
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

        while rows.count < Self.rowsPerSend { rows.append([]) }
        let row = update.status == .alive ? 0 : 1
        rows[row].append(Item(update: update, number: insertionCount))
        insertionCount += 1
        count += 1
    }

    /// Returns the updates for a packet with `room` bytes: least-sent first, then longest, then
    /// newest. An update leaves the queue when it has been sent `limit` times.
    mutating func next(room: Int, limit: Int) -> [MembershipUpdate] {
        if isEmpty { return [] }

        // 1. Take as many updates from the end of each row as still fit.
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
            moves.append((row + Self.rowsPerSend, items))
        }

        // 2. Count them as sent. Moving them during the loop could put them in the packet twice.
        for (row, items) in moves { merge(items, into: row) }

        // 3. Drop the rows of the updates that have reached the limit.
        while rows.count > Self.rowsPerSend * limit { count -= rows.removeLast().count }
        return taken
    }

    /// Merges `items`, which are sorted like a row, into `row`. They usually form a single run.
    private mutating func merge(_ items: [Item], into row: Int) {
        while rows.count <= row { rows.append([]) }

        var rest = items[...]
        var index = 0
        while let first = rest.first {
            // Find the place of `first`. All items that are older than the item there go with it.
            while index < rows[row].count && rows[row][index].number < first.number { index += 1 }
            let nextInRow = index < rows[row].count ? rows[row][index].number : .max
            let run = rest.prefix { $0.number < nextInRow }
            rows[row].insert(contentsOf: run, at: index)
            rest.removeFirst(run.count)
        }
    }
}
