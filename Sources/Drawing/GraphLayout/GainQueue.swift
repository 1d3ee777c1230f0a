/// A binary heap of nodes with the highest gain on top, and among equal gains the entry that was
/// inserted last. The children of entry i are the entries 2i + 1 and 2i + 2. `GraphCut` defines the
/// gains.
struct GainQueue {
    struct Entry {
        let gain: Int
        /// The number of entries that were inserted before this one.
        let sequenceNumber: Int
        let node: Int
    }

    private var entries: [Entry] = []
    private var insertedCount = 0

    var top: Entry? { entries.first }

    mutating func insert(_ node: Int, gain: Int) {
        var index = entries.count
        entries.append(Entry(gain: gain, sequenceNumber: insertedCount, node: node))
        insertedCount += 1

        // Sift the new entry up.
        while index > 0 {
            let parent = (index - 1) / 2
            guard belongsAbove(index, parent) else { return }
            entries.swapAt(index, parent)
            index = parent
        }
    }

    mutating func removeTop() {
        entries.swapAt(0, entries.count - 1)
        entries.removeLast()

        // Sift down the entry that has taken the place of the top.
        var index = 0
        while true {
            let left = 2 * index + 1
            let right = left + 1
            guard left < entries.count else { return }
            let child = right < entries.count && belongsAbove(right, left) ? right : left
            guard belongsAbove(child, index) else { return }
            entries.swapAt(index, child)
            index = child
        }
    }

    private func belongsAbove(_ first: Int, _ second: Int) -> Bool {
        (entries[first].gain, entries[first].sequenceNumber)
            > (entries[second].gain, entries[second].sequenceNumber)
    }
}
