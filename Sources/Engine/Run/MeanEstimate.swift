/// An estimate from a sample, with its 95 % confidence interval. It summarizes a metric over
/// several runs that differ only in their random seeds.
///
/// Depending on the initializer, `mean` is the arithmetic mean, the median, or a share of
/// successes.
package struct MeanEstimate: Hashable, Sendable {
    /// The size of the sample.
    package let count: Int
    /// The estimate; nil if the sample is empty, or if its median is infinite.
    package let mean: Double?
    /// The 95 % confidence interval; nil if `mean` is nil, or for the mean or median of a single
    /// element.
    package let interval: ClosedRange<Double>?

    /// Creates the mean of `sample` with Student's t confidence interval.
    package init(of sample: [Double]) {
        count = sample.count
        guard let first = sample.first else {
            mean = nil
            interval = nil
            return
        }

        // Average the differences from the first element. If all elements are equal, the mean is
        // then exactly that element, without a rounding error.
        let excess = sample.reduce(0) { $0 + ($1 - first) } / Double(count)
        let mean = first + excess
        self.mean = mean

        guard count >= 2 else {
            interval = nil
            return
        }

        // The deviations get a pass of their own. Summing squares along with the mean would lose
        // precision if the numbers are large and their differences small.
        let squares = sample.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
        let standardError = (squares / Double(count - 1) / Double(count)).squareRoot()
        let margin = StudentT.quantile975(degreesOfFreedom: count - 1) * standardError
        interval = mean - margin...mean + margin
    }

    /// Creates the median of `sample`, whose elements may be infinite, with a 95 % confidence
    /// interval between two of its elements. Fewer than six elements cannot give that confidence,
    /// and the interval is then their whole range.
    ///
    /// Unlike a mean, the median is hardly affected by a single run with an extreme result. Of two
    /// middle elements, the higher is taken.
    package init(medianOf sample: [Double]) {
        count = sample.count
        let sorted = sample.sorted()
        guard count > 0, sorted[count / 2].isFinite else {
            mean = nil
            interval = nil
            return
        }
        mean = sorted[count / 2]

        let skipped = Self.countOutsideMedianInterval(sampleSize: count)
        interval = count < 2 ? nil : sorted[skipped]...sorted[count - 1 - skipped]
    }

    /// Returns the number of elements at each end of a sorted sample that lie outside the 95 %
    /// confidence interval of the median.
    ///
    /// If k elements are left out at the low end, the true median lies below the interval whenever
    /// at most k elements are below it. The result is the highest k for which that chance is at
    /// most 2.5 %, or 0 if there is none. For 10 elements, the chances for k = 0, 1 and 2 are
    /// 0.1 %, 1.1 % and 5.5 %, so the result is 1.
    private static func countOutsideMedianInterval(sampleSize: Int) -> Int {
        // Each element is below the true median with probability 1/2, like the toss of a coin.
        var tail = CoinTossTail(tossCount: sampleSize)
        while tail.probability <= 0.025, tail.maxHeads < sampleSize / 2 { tail.allowOneMoreHead() }

        // The loop has gone one step too far.
        return max(0, tail.maxHeads - 1)
    }

    /// Creates the share of `total` trials that succeeded, with Wilson's interval; `total` is 0 or
    /// more.
    ///
    /// Student's interval would be a single point whenever all trials succeed, however few they
    /// are. (Wilson, "Probable inference, the law of succession, and statistical inference", 1927.)
    package init(successCount: Int, of total: Int) {
        count = total
        guard total > 0 else {
            mean = nil
            interval = nil
            return
        }
        let trials = Double(total)
        let share = Double(successCount) / trials
        mean = share

        let z = StudentT.normal975
        let zSquared = z * z
        let spread = (share * (1 - share) / trials + zSquared / (4 * trials * trials)).squareRoot()
        let middle = (share + zSquared / (2 * trials)) / (1 + zSquared / trials)
        let margin = z * spread / (1 + zSquared / trials)

        // If all or none succeed, the share itself is one end of the interval.
        let low = successCount == 0 ? 0 : max(0, middle - margin)
        let high = successCount == total ? 1 : min(1, middle + margin)
        interval = low...high
    }
}

/// The chance of at most `maxHeads` heads in `tossCount` tosses of a fair coin: the lower tail of a
/// binomial distribution.
private struct CoinTossTail {
    private let tossCount: Int
    private(set) var maxHeads = 0

    // The chances of exactly, and of at most, `maxHeads` heads. They start at 2^-tossCount, which
    // may be too small for a `Double`, so they count in units of 2^unitExponent.
    private var exactly = 1.0
    private var atMost = 1.0
    private var unitExponent: Int

    init(tossCount: Int) {
        self.tossCount = tossCount
        unitExponent = -tossCount
    }

    var probability: Double { atMost * pow2(unitExponent) }

    mutating func allowOneMoreHead() {
        maxHeads += 1
        // From one binomial coefficient to the next: C(n, k) = C(n, k - 1) × (n - k + 1) / k.
        exactly *= Double(tossCount - maxHeads + 1) / Double(maxHeads)
        atMost += exactly

        // Move the growth into the unit, so that the numbers cannot overflow.
        let growth = atMost.exponent
        exactly /= pow2(growth)
        atMost /= pow2(growth)
        unitExponent += growth
    }
}

private func pow2(_ exponent: Int) -> Double {
    Double(sign: .plus, exponent: exponent, significand: 1)
}
