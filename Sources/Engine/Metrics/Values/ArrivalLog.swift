/// The arrivals of the newest values of a run: when and from whom each node learned them.
struct ArrivalLog: Sendable {
    /// The maximum number of arrivals kept. Beyond that, those of the oldest values are removed.
    /// A rewind to an earlier time brings back the arrivals that were kept at that time.
    private static let capacity = 200_000

    /// Entry i holds the arrivals of value i, in order. The slice keeps its indices when the oldest
    /// values are removed, so `startIndex` is the number of the oldest value that is kept.
    private var arrivals: ArraySlice<[ValueArrivals.Arrival]> = []
    /// The number of arrivals kept, for all values together.
    private var arrivalCount = 0

    /// Adds an arrival, unless the arrivals of `value` have been removed.
    mutating func recordArrival(_ value: ValueID, by arrival: ValueArrivals.Arrival) {
        guard value.index >= arrivals.startIndex else { return }
        while value.index >= arrivals.endIndex { arrivals.append([]) }
        arrivals[value.index].append(arrival)
        arrivalCount += 1

        // The newest value always stays.
        while arrivalCount > Self.capacity && arrivals.count > 1 {
            arrivalCount -= arrivals[arrivals.startIndex].count
            // `popFirst` only moves the start of the slice, and leaves the entry in its storage.
            // So empty the entry first, to free its memory now.
            arrivals[arrivals.startIndex] = []
            _ = arrivals.popFirst()
        }
    }

    /// Returns the bytes of the arrivals that are not shared with `previous`, an earlier copy of
    /// this log. Copies share their arrays until they change them. O(values kept).
    func bytes(notSharedWith previous: ArrivalLog) -> Int {
        arrivals.indices.reduce(0) { bytes, index in
            let existedBefore = index < previous.arrivals.endIndex
            let previousCount = existedBefore ? previous.arrivals[index].count : 0
            // Arrivals are only added, so an array of the same length is still shared.
            if arrivals[index].count == previousCount { return bytes }
            return bytes + arrivals[index].capacity * MemoryLayout<ValueArrivals.Arrival>.stride
        }
    }

    /// The arrivals of `value`; nil if no node has learned it, or if they have been removed.
    subscript(value: ValueID) -> ValueArrivals? {
        let index = value.index
        guard arrivals.indices.contains(index), !arrivals[index].isEmpty else { return nil }
        return ValueArrivals(of: value, arrivals[index])
    }
}
