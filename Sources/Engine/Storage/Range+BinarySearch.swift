extension Range<Int> {
    /// Returns the first index for which `isReached` is true, by binary search; `upperBound` if
    /// there is none. `isReached` must also be true for all later indices.
    @inline(__always)
    package func partitioningIndex(where isReached: (Int) -> Bool) -> Int {
        var low = lowerBound
        var high = upperBound
        while low < high {
            let middle = low + (high - low) / 2
            if isReached(middle) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
