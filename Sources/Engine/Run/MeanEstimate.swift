/// An estimate from a sample, with its 95 % confidence interval. It summarizes a metric over
/// several runs that differ only in their random seeds.
///
/// Depending on the initializer, `mean` is the arithmetic mean, the median, or a share of
/// successes.
public struct MeanEstimate: Hashable, Sendable {
    /// The size of the sample.
    public let count: Int
    /// The estimate; nil if the sample is empty, or if its median is infinite.
    public let mean: Double?
    /// The 95 % confidence interval; nil if `mean` is nil, or for the mean or median of a single
    /// element.
    public let interval: ClosedRange<Double>?

    /// Creates the mean of `sample` with Student's t confidence interval.
    ///
    /// It finds the mean first, and the squared deviations in a second pass. A single pass would
    /// lose precision if the numbers are large and their differences small.
    public init(of sample: [Double]) {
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
        let squares = sample.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
        let standardError = (squares / Double(count - 1) / Double(count)).squareRoot()
        let margin = StudentT.quantile975(degreesOfFreedom: count - 1) * standardError
        interval = mean - margin...mean + margin
    }

    /// Creates the median of `sample`, whose elements may be infinite, with a 95 % confidence
    /// interval between two of its elements. Fewer than six elements cannot give that confidence,
    /// and the interval is then their whole range.
    ///
    /// Unlike a mean, the median is hardly affected by a single run with an extreme result.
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
    /// Each element is below the true median with probability 1/2, so the number of such elements
    /// is binomial. The loop adds up its lower tail until that exceeds 2.5 %.
    private static func countOutsideMedianInterval(sampleSize: Int) -> Int {
        var rank = 0
        // The chances that exactly `rank`, and at most `rank`, elements are below the median. They
        // start at 2^-sampleSize, which may be too small for a `Double`, so their unit is 2^scale.
        var chanceOfRank = 1.0
        var chanceUpToRank = 1.0
        var scale = -sampleSize

        while chanceUpToRank * pow2(scale) <= 0.025, rank < sampleSize / 2 {
            rank += 1
            // From one binomial coefficient to the next: C(n, k) = C(n, k - 1) × (n - k + 1) / k.
            chanceOfRank *= Double(sampleSize - rank + 1) / Double(rank)
            chanceUpToRank += chanceOfRank

            // Move the growth into the unit, so that the numbers cannot overflow.
            let growth = chanceUpToRank.exponent
            chanceOfRank /= pow2(growth)
            chanceUpToRank /= pow2(growth)
            scale += growth
        }

        // If k elements are skipped, the true median lies below the interval whenever at most k
        // elements are below it. That chance must not exceed 2.5 %, and for k = `rank` it does.
        return max(0, rank - 1)
    }

    /// Creates the share of `total` trials that succeeded, with Wilson's interval; `total` is 0 or
    /// more.
    ///
    /// Student's interval would be a single point whenever all trials succeed, however few they
    /// are. (Wilson, "Probable inference, the law of succession, and statistical inference", 1927.)
    public init(successCount: Int, of total: Int) {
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

/// Returns 2 to the power of `exponent`.
private func pow2(_ exponent: Int) -> Double {
    Double(sign: .plus, exponent: exponent, significand: 1)
}

/// Quantiles of Student's t distribution for 95 % intervals.
enum StudentT {
    /// The 97.5 % quantile of the normal distribution.
    static let normal975 = 1.959963984540054

    /// The 97.5 % quantiles for 1, 2, 3 … degrees of freedom.
    private static let table = [
        12.7062047361747, 4.30265272974946, 3.18244630528371, 2.77644510519779, 2.57058183563632,
        2.44691185114497, 2.36462425159278, 2.30600413520417, 2.26215716279820, 2.22813885198627,
    ]

    /// Returns the 97.5 % quantile for 1 or more degrees of freedom, within 1e-5.
    ///
    /// Beyond the table it uses Fisher's expansion in powers of 1/`degreesOfFreedom` around the
    /// normal quantile (Abramowitz and Stegun, 26.7.5).
    static func quantile975(degreesOfFreedom: Int) -> Double {
        precondition(
            degreesOfFreedom >= 1,
            "Student's t needs 1 degree of freedom or more, not \(degreesOfFreedom)")
        if degreesOfFreedom <= table.count { return table[degreesOfFreedom - 1] }

        let z = normal975
        let square = z * z
        let terms = [
            (square + 1) / 4,
            ((5 * square + 16) * square + 3) / 96,
            (((3 * square + 19) * square + 17) * square - 15) / 384,
            ((((79 * square + 776) * square + 1_482) * square - 1_920) * square - 945) / 92_160,
        ]
        let inverse = 1 / Double(degreesOfFreedom)

        // Horner's rule for terms[0] × inverse + terms[1] × inverse² + …
        return z + z * terms.reversed().reduce(0) { ($0 + $1) * inverse }
    }
}
