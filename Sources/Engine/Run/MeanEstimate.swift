/// An estimate from a sample, with its 95 % confidence interval. It summarizes a metric over
/// several runs that differ only in their random seeds.
///
/// Depending on the initializer, `mean` is the arithmetic mean or a share of successes.
package struct MeanEstimate: Hashable, Sendable {
    /// The size of the sample.
    package let count: Int
    /// The estimate; nil if the sample is empty.
    package let mean: Double?
    /// The 95 % confidence interval; nil if `mean` is nil, or for the mean of a single element.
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
