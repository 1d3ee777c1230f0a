/// The distribution of the latency of a message between nodes, drawn for each message.
///
/// Latencies are whole milliseconds, as in Maelstrom: `uniform` is an integer in 0..<2*mean, and
/// `exponential` is rounded down.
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

    /// The mean, in milliseconds; 0 or more.
    public var meanMilliseconds: Int
    /// The form of the distribution.
    public var distribution: Distribution
    /// The part of the mean below a millisecond. Only a latency from `LinkLatencies` has such a
    /// part, and its messages are then timed in microseconds.
    private var meanMicroseconds: Int64 = 0

    /// Creates a distribution with this mean.
    public init(meanMilliseconds: Int, distribution: Distribution = .constant) {
        self.meanMilliseconds = meanMilliseconds
        self.distribution = distribution
    }

    /// The exact mean, including the part below a millisecond.
    package var mean: TimeSpan {
        get { .microseconds(Int64(meanMilliseconds) * 1_000 + meanMicroseconds) }
        set {
            meanMilliseconds = Int(newValue.microseconds / 1_000)
            meanMicroseconds = newValue.microseconds % 1_000
        }
    }

    /// The latency of every message; nil if it is random.
    public var constant: TimeSpan? { distribution == .constant ? mean : nil }

    /// The longest possible latency; nil if there is no limit.
    public var longest: TimeSpan? {
        switch distribution {
        case .constant: mean
        case .uniform: max(.zero, mean * 2 - .microseconds(unit))
        case .exponential: nil
        }
    }

    /// The resolution of the latencies, in microseconds.
    private var unit: Int64 { meanMicroseconds == 0 ? 1_000 : 1 }

    /// Returns the latency of one message.
    func draw(from random: inout RandomStream) -> TimeSpan {
        // The latency is drawn as a whole number of `unit`s.
        let meanUnits = meanMicroseconds == 0 ? meanMilliseconds : Int(mean.microseconds)
        let unitCount =
            switch distribution {
            case .constant: meanUnits
            case .uniform: random.integer(below: max(1, 2 * meanUnits))
            case .exponential: random.exponential(mean: meanUnits)
            }
        return .microseconds(Int64(unitCount) * unit)
    }
}
