/// The distribution of the latency of a message between nodes, drawn for each message.
///
/// As in Maelstrom, latencies are whole milliseconds: `uniform` is an integer in 0..<2*mean, and
/// `exponential` is rounded down. The exception is a mean with a fraction of a millisecond, such as
/// 200 µs. Its latencies are whole microseconds.
public struct LatencyModel: Hashable, Sendable {
    /// The form of the distribution, with the names of Maelstrom's `--latency-dist`.
    public enum Distribution: String, CaseIterable, Hashable, Sendable {
        /// Every message takes the mean latency.
        case constant
        /// Latencies are uniform in 0..<2*mean.
        case uniform
        /// Latencies are exponentially distributed.
        case exponential
    }

    /// The whole milliseconds of the mean; 0 or more. Setting them drops any fraction.
    public var meanMilliseconds: Int { didSet { extraMicroseconds = 0 } }
    /// The form of the distribution.
    public var distribution: Distribution
    /// The rest of the mean, below a millisecond.
    private var extraMicroseconds: Int64 = 0

    /// Creates a distribution with this mean.
    public init(meanMilliseconds: Int, distribution: Distribution = .constant) {
        self.meanMilliseconds = meanMilliseconds
        self.distribution = distribution
    }

    /// The exact mean, including the part below a millisecond.
    package var mean: TimeSpan {
        get { .microseconds(Int64(meanMilliseconds) * 1_000 + extraMicroseconds) }
        set {
            meanMilliseconds = Int(newValue.microseconds / 1_000)
            extraMicroseconds = newValue.microseconds % 1_000
        }
    }

    /// The latency of every message; nil if it is random.
    public var constant: TimeSpan? { distribution == .constant ? mean : nil }

    /// The longest possible latency; nil if there is no limit.
    public var longest: TimeSpan? {
        switch distribution {
        case .constant: mean
        // The range 0..<2*mean ends one unit below twice the mean.
        case .uniform: max(.zero, mean * 2 - .microseconds(microsecondsPerUnit))
        case .exponential: nil
        }
    }

    /// True if latencies are drawn in units of a millisecond; otherwise the unit is a microsecond.
    private var isInMilliseconds: Bool { extraMicroseconds == 0 }

    private var microsecondsPerUnit: Int64 { isInMilliseconds ? 1_000 : 1 }

    func draw(from random: inout RandomStream) -> TimeSpan {
        let meanUnits = isInMilliseconds ? meanMilliseconds : Int(mean.microseconds)
        let unitCount =
            switch distribution {
            case .constant: meanUnits
            case .uniform: random.integer(below: max(1, 2 * meanUnits))
            case .exponential: random.exponential(mean: meanUnits)
            }
        return .microseconds(Int64(unitCount) * microsecondsPerUnit)
    }
}
