/// A priority queue of integers, least first, stored as a binary heap.
struct MinHeap {
    /// The items, level by level from the root. The children of the item at index i are at 2i+1 and
    /// 2i+2, and neither is less than it.
    private var items: [Int] = []

    /// O(log n).
    mutating func insert(_ item: Int) {
        // Sift the new item up from the end.
        var index = items.count
        items.append(item)
        while index > 0 && items[(index - 1) / 2] > item {
            items[index] = items[(index - 1) / 2]
            index = (index - 1) / 2
        }
        items[index] = item
    }

    /// Removes and returns the least item; nil if the heap is empty. O(log n).
    mutating func popMin() -> Int? {
        guard let last = items.popLast() else { return nil }
        guard let least = items.first else { return last }

        // Sift the last item down from the root.
        var index = 0
        var child = 1
        while child < items.count {
            if child + 1 < items.count && items[child + 1] < items[child] { child += 1 }
            if items[child] >= last { break }
            items[index] = items[child]
            index = child
            child = 2 * index + 1
        }
        items[index] = last
        return least
    }
}
