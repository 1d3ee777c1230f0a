/// A log-linear histogram of latencies: buckets widen with the latency, so it is small and has the
/// same relative precision everywhere.
///
/// Every power of two is divided into the same number of buckets, 128 by default. Latencies below
/// 256 us then have buckets of one microsecond. A bucket is represented by the mean of its
/// latencies, which is exact if they are all equal. The minimum and the maximum are always exact.
/// The design follows HdrHistogram (Tene).
///
///     latency in us    0..<256    256..<512    512..<1024
///     bucket width     1          2            4
///
/// An *exact* histogram also keeps its first latencies in a sorted list, and takes its quantiles
/// from that list until there are too many.
public struct LatencyHistogram: Hashable, Sendable {
    /// Each power of two is divided into 2^`precision` buckets.
    private let precision: Int

    private struct Bucket: Hashable, Sendable {
        var count = 0
        /// The sum of the latencies in the bucket, in microseconds.
        var sum = 0

        var mean: Int { sum / count }

        mutating func add(_ microseconds: Int, count repeats: Int) {
            count += repeats
            sum += microseconds * repeats
        }
    }

    /// The number of latencies up to which an exact histogram keeps them all.
    private static let exactLimit = 4_096

    private var buckets: [Bucket] = []
    /// All latencies, ascending. Nil if the histogram is not exact, or is no longer exact because
    /// it has more than `exactLimit` latencies.
    private var exactLatencies: [TimeSpan]?
    private var isExact: Bool { exactLatencies != nil }
    /// The number of latencies recorded.
    public private(set) var count = 0
    /// The smallest latency recorded; nil if there is none.
    public private(set) var minimum: TimeSpan?
    /// The largest latency recorded; nil if there is none.
    public private(set) var maximum: TimeSpan?

    /// Creates an empty histogram whose quantiles have a relative error of at most 1 in
    /// 2^`precision`.
    ///
    /// `precision` is in 1...20. With 13, buckets below 8 s are at most 512 us wide, so whole
    /// milliseconds never share a bucket there. The buckets up to 8 s take about 1.4 megabytes.
    public init(precision: Int = 7) {
        precondition(
            (1...20).contains(precision),
            "the precision of a histogram must be in 1...20, not \(precision)")
        self.precision = precision
    }

    /// Creates an empty histogram. If `isExact`, its quantiles have no error as long as it has at
    /// most `exactLimit` latencies.
    init(isExact: Bool) {
        self.init()
        exactLatencies = isExact ? [] : nil
    }

    /// Adds a latency; 0 or more.
    public mutating func record(_ latency: TimeSpan) {
        record(latency, count: 1)
        if isExact { insertExactLatency(latency) }
    }

    /// Adds a latency `repeats` times. It does not update `exactLatencies`, so on its own it suits
    /// only a histogram that is not exact.
    @inline(__always)
    mutating func record(_ latency: TimeSpan, count repeats: Int) {
        precondition(latency >= .zero, "a latency must be 0 or more, not \(latency)")
        let bucket = bucket(of: Int(latency.microseconds))
        if bucket >= buckets.count { grow(to: bucket) }
        buckets[bucket].add(Int(latency.microseconds), count: repeats)
        count += repeats
        minimum = min(minimum ?? latency, latency)
        maximum = max(maximum ?? latency, latency)
    }

    @inline(never)
    private mutating func grow(to bucket: Int) {
        // In an unoptimized build, an array is many times faster here than `repeatElement`.
        buckets += [Bucket](repeating: Bucket(), count: bucket + 1 - buckets.count)
    }

    /// Returns the latencies of both histograms, which must have the same precision. The sum of two
    /// histograms that are not empty is not exact.
    func adding(_ other: LatencyHistogram) -> LatencyHistogram {
        // Only an empty histogram lacks a minimum and a maximum.
        guard let minimum, let maximum else { return other }

        // The loop below adds these buckets to those of `other`, which must have at least as many.
        // If it has fewer, swap the two roles.
        guard buckets.count <= other.buckets.count else { return other.adding(self) }
        var sum = other
        sum.exactLatencies = nil
        for index in buckets.indices {
            sum.buckets[index].count += buckets[index].count
            sum.buckets[index].sum += buckets[index].sum
        }
        sum.count += count
        sum.minimum = min(minimum, other.minimum ?? minimum)
        sum.maximum = max(maximum, other.maximum ?? maximum)
        return sum
    }

    /// The exact mean; nil if the histogram is empty. O(buckets).
    package var meanMilliseconds: Double? {
        guard count > 0 else { return nil }
        let totalMicroseconds: Double = buckets.reduce(0) { $0 + Double($1.sum) }
        return totalMicroseconds / Double(count * 1_000)
    }

    private mutating func insertExactLatency(_ latency: TimeSpan) {
        // `take` moves the list out of the property, so that the insertion does not copy it.
        guard count <= Self.exactLimit, var kept = exactLatencies.take() else {
            exactLatencies = nil
            return
        }

        // Binary search for the first latency that is greater.
        var low = 0
        var high = kept.count
        while low < high {
            let middle = (low + high) / 2
            if kept[middle] <= latency { low = middle + 1 } else { high = middle }
        }
        kept.insert(latency, at: low)
        exactLatencies = kept
    }

    /// Returns a quantile, such as the median for a `share` of 0.5. It follows Maelstrom's rule: of
    /// the n sorted latencies, take index min(n - 1, floor(n * share)).
    ///
    /// `share` is in 0...1. Returns nil if the histogram is empty. O(buckets).
    public func quantile(_ share: Double) -> TimeSpan? {
        precondition(
            (0...1).contains(share), "the share of a quantile must be in 0...1, not \(share)")
        guard let minimum, let maximum else { return nil }
        let rank = min(count - 1, Int(Double(count) * share))
        if let exactLatencies { return exactLatencies[rank] }
        if rank == 0 { return minimum }
        if rank == count - 1 { return maximum }

        var seen = 0
        for bucket in buckets {
            seen += bucket.count
            if seen > rank { return .microseconds(Int64(bucket.mean)) }
        }
        return maximum
    }

    /// Returns the number of latencies in each bar of a chart. `bar` returns the index of the bar
    /// for a latency, in 0..<barCount. Each bucket is counted at its mean. O(buckets).
    public func bars(count barCount: Int, of bar: (TimeSpan) -> Int) -> [Int] {
        var bars = [Int](repeating: 0, count: barCount)
        for bucket in buckets where bucket.count > 0 {
            bars[bar(.microseconds(Int64(bucket.mean)))] += bucket.count
        }
        return bars
    }

    @inline(__always)
    private func bucket(of microseconds: Int) -> Int {
        // Below 2 * 2^precision, which is 256 by default, each microsecond has its own bucket.
        let hasOwnBucket = (microseconds &>> precision) < 2
        if hasOwnBucket { return microseconds }

        // Above, only the highest precision + 1 bits count, and the others are dropped. Each
        // dropped bit stands for one more power of two, and so moves the index by 2^precision.
        // For 1000 us at precision 7, two bits are dropped: the index is 2 * 128 + 1000 / 4 = 506.
        let highestBit = Int.bitWidth - 1 - microseconds.leadingZeroBitCount
        let droppedBitCount = highestBit - precision
        return (droppedBitCount &<< precision) + (microseconds &>> droppedBitCount)
    }
}

extension LatencyHistogram {
    /// Creates a histogram of latencies in whole milliseconds, whose quantiles are exact below 8 s.
    /// The challenges need that precision, because a latency may be only a millisecond below its
    /// limit.
    public init(ofMilliseconds latencies: [Int]) {
        self.init(precision: 13)
        for latency in latencies { record(.milliseconds(Int64(latency))) }
    }
}
