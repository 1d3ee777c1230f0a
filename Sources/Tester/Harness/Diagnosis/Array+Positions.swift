/// Selects a stretch of a run from a list of its events, by their positions in the `TrafficLog`. Of
/// messages that were sent at the positions 2, 5 and 9, `messages.between(2, and: 9, by:
/// \.sendOrder)` has only the second.
extension Array {
    /// Returns the elements whose position is after `start` and before `end`. They must be sorted
    /// by position. O(log count).
    func between(_ start: Int, and end: Int, by position: (Element) -> Int) -> ArraySlice<Element> {
        func firstIndex(where isLate: (Int) -> Bool) -> Int {
            var low = 0
            var high = count
            while low < high {
                let middle = (low + high) / 2
                if isLate(position(self[middle])) { high = middle } else { low = middle + 1 }
            }
            return low
        }

        let lowerBound = firstIndex { $0 > start }
        let upperBound = firstIndex { $0 >= end }
        return self[lowerBound..<Swift.max(lowerBound, upperBound)]
    }
}
