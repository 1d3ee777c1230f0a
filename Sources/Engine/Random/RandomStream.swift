/// A seeded pseudorandom number generator (PRNG) that gives the same numbers on every platform.
///
/// The algorithm is SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom number
/// generators", 2014). Its state is only eight bytes, so every node of a large cluster can have its
/// own stream. Streams with the same seed but a different purpose or index start at unrelated
/// points of the sequence.
public struct RandomStream: RandomNumberGenerator, Hashable, Sendable {
    /// The use of a stream. Each purpose has its own stream, so a change in one part of a run does
    /// not change the random numbers of the others.
    public enum Purpose: UInt64, Sendable {
        /// The latency and loss of messages.
        case network = 1
        /// The times and kinds of client operations.
        case workload
        /// The kinds, times and targets of faults.
        case faults
        /// A node's own choices, such as peers and timer phases.
        case node
        /// The loss and duplication on impaired links.
        case impairment
        /// The scheduling delays that imitate Maelstrom's network.
        case delay
        /// The behaviour of the services, such as `seq-kv`.
        case service
    }

    /// A counter that grows by `increment` with each draw. The draw is the counter, scrambled by
    /// `mix`.
    private var state: UInt64

    /// Creates the stream of `seed` for one `purpose`. `index` distinguishes streams of the same
    /// purpose, such as the streams of different nodes.
    public init(seed: UInt64, purpose: Purpose, index: Int = 0) {
        var mixed = Self.mix(seed &+ Self.increment)
        mixed = Self.mix(mixed ^ (purpose.rawValue &* Self.increment))
        state = Self.mix(mixed &+ UInt64(truncatingIfNeeded: index) &* Self.indexMultiplier)
    }

    init(state: UInt64) {
        self.state = state
    }

    /// Returns 64 uniformly distributed random bits.
    public mutating func next() -> UInt64 {
        state &+= Self.increment
        return Self.mix(state)
    }

    /// Returns a uniform integer in `0..<bound`, without bias (Lemire, "Fast random integer
    /// generation in an interval", 2019).
    public mutating func integer(below bound: Int) -> Int {
        precondition(bound > 0, "a random integer needs a positive bound, not \(bound)")
        let range = UInt64(bound)

        // Read a random word as a fraction of 2^64, and multiply it by `range`. The high word of
        // the 128-bit product is then the whole part, which is in `0..<range`.
        var product = next().multipliedFullWidth(by: range)

        // The 2^64 words may not divide evenly among the results: 2^64 mod `range` words are left
        // over, and would make some results likelier. Drawing again whenever the low word is below
        // that threshold rejects exactly the surplus. The threshold is less than `range`, so the
        // outer test nearly always saves the slow division.
        if product.low < range {
            // `0 &- range` wraps around to 2^64 - `range`, which has the same remainder as 2^64.
            let threshold = (0 &- range) % range
            while product.low < threshold { product = next().multipliedFullWidth(by: range) }
        }
        return Int(product.high)
    }

    /// Returns true or false with equal probability.
    public mutating func coin() -> Bool { next() >> 63 == 1 }

    /// Returns a uniform time span in `0..<bound`; zero if `bound` is zero.
    public mutating func span(below bound: TimeSpan) -> TimeSpan {
        if bound == .zero { return .zero }
        return TimeSpan(microseconds: Int64(integer(below: Int(bound.microseconds))))
    }

    /// Shuffles `elements` uniformly (Fisher and Yates).
    public mutating func shuffle<Element>(_ elements: inout [Element]) {
        for last in stride(from: elements.count - 1, to: 0, by: -1) {
            elements.swapAt(last, integer(below: last + 1))
        }
    }

    /// SplitMix64's step: 2^64 divided by the golden ratio.
    private static let increment: UInt64 = 0x9E37_79B9_7F4A_7C15

    /// A large odd factor, which turns neighbouring indices into very different words.
    private static let indexMultiplier: UInt64 = 0xD134_2543_DE82_EF95

    /// Scrambles a word, so that similar inputs give unrelated outputs.
    private static func mix(_ input: UInt64) -> UInt64 {
        var word = input
        word = (word ^ (word >> 30)) &* 0xBF58_476D_1CE4_E5B9
        word = (word ^ (word >> 27)) &* 0x94D0_49BB_1331_11EB
        return word ^ (word >> 31)
    }
}

extension RandomStream {
    /// Returns an exponentially distributed whole number with the given `mean`, rounded down.
    ///
    /// Von Neumann's method ("Various techniques used in connection with random digits", 1951)
    /// needs only uniform draws and comparisons. It avoids logarithms, whose last bit could differ
    /// between platforms. It finds a number with mean 1 as a whole part and a fraction:
    ///
    /// 1. Draw a candidate for the fraction, uniform in `0..<1`.
    /// 2. Keep drawing as long as each number is smaller than the previous number.
    /// 3. If that descending run, including the candidate, has an odd length, accept the candidate.
    ///    For a candidate x, this has the probability e^-x.
    /// 4. Otherwise add 1 to the whole part, and start again.
    public mutating func exponential(mean: Int) -> Int {
        precondition(mean >= 0, "the mean of an exponential number must be 0 or more, not \(mean)")

        // For speed, draw from a local copy, which the compiler can keep in a register.
        var random = self
        defer { self = random }

        var whole: UInt64 = 0
        while true {
            // Fractions have 32 bits, and count in units of 2^-32.
            let candidate = random.next() >> 32

            var previous = candidate
            var isRunLengthOdd = true
            while true {
                let draw = random.next() >> 32
                if draw >= previous { break }
                previous = draw
                isRunLengthOdd.toggle()
            }

            if isRunLengthOdd {
                return Self.scale(whole: whole, fraction: candidate, by: UInt64(mean))
            }
            whole += 1
        }
    }

    /// Returns `(whole + fraction / 2^32) * factor`, rounded down.
    private static func scale(whole: UInt64, fraction: UInt64, by factor: UInt64) -> Int {
        let fixedPoint = (whole << 32) | fraction
        let product = fixedPoint.multipliedFullWidth(by: factor)

        // Shifting the 128-bit product right by 32 bits drops its fraction.
        return Int((product.high << 32) | (product.low >> 32))
    }
}

/// The scheduling delays of a machine that runs Maelstrom. They are exponential, with means taken
/// from a recorded run.
extension RandomStream {
    /// Returns the delay with which a thread wakes up after a sleep; 0.5 ms on average.
    mutating func threadDelay() -> TimeSpan { .microseconds(Int64(exponential(mean: 500))) }

    /// Returns the time that a node takes to process a message; 0.74 ms on average.
    mutating func nodeDelay() -> TimeSpan { .microseconds(Int64(exponential(mean: 740))) }
}
